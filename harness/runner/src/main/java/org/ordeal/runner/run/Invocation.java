package org.ordeal.runner.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.RunSpec;

/**
 * The command that asks for a run, and the place for its directory.
 *
 * @param command word by word; the values of secret properties are taken out
 */
public record Invocation(List<String> command, Path store) {

  public Invocation {
    command = Secrets.hidden(command);
  }

  /** Returns the {@code ordeal run} that draws a run from the same faults and seed. */
  public static Invocation of(RunSpec spec, Path store) {
    List<String> words = words(spec);
    spec.faults().requests().forEach(fault -> option(words, "--faults", fault));
    option(words, "--faults", spec.faults().requests().isEmpty() ? "none" : null);
    option(words, "--time", spec.load().time().toMillis() + "ms");
    option(words, "--seed", spec.seed());
    new TreeMap<>(spec.cluster().properties())
        .forEach((name, value) -> option(words, "--property", name + "=" + value));
    return new Invocation(words, store);
  }

  /** Returns the command of a run without its faults, time, seed and properties, to add to. */
  public static List<String> words(RunSpec spec) {
    RunSpec.Cluster cluster = spec.cluster();
    RunSpec.Load load = spec.load();
    List<String> words = new ArrayList<>(List.of("ordeal", "run", load.workload()));
    option(words, "--system", spec.system());
    option(words, "--topology", cluster.topology());
    option(words, "--flush", cluster.flush());
    option(words, "--nodes", cluster.nodes());
    option(words, "--groups", cluster.groups());
    option(words, "--nameservers", cluster.nameServers());
    option(words, "--proxies", cluster.proxies() == 0 ? null : cluster.proxies());
    option(words, "--clients", load.clients());
    option(words, "--rate", load.rate());
    if (load.full() && load.rate() == null) {
      words.add("--full-load");
    }
    option(words, "--topics", load.shape().topics());
    option(words, "--queues", load.shape().queues());
    option(words, "--message-size", load.shape().messageBytes());
    option(words, "--runtime", cluster.runtime());
    option(words, "--require", spec.requirement());
    option(words, "--recovery", spec.faults().recovery().toMillis() + "ms");
    return words;
  }

  private static void option(List<String> words, String name, @Nullable Object value) {
    if (value != null) {
      words.addAll(List.of(name, value.toString()));
    }
  }
}
