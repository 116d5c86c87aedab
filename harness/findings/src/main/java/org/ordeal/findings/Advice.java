package org.ordeal.findings;

import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.verdict.guarantee.FaultImpact;

/**
 * The remedy for a group that may lose messages to some faults: the fewest settings that help, then
 * a release, then another topology. {@code lint} and {@code test} both take it from here.
 * Immutable.
 *
 * @param settings lines of a property file; empty where no setting helps
 * @param repairs by defect that remains with these settings: the first release without it
 * @param instead the lines of a master with a slave, if only such a group keeps everything
 */
public record Advice(
    Map<String, String> settings, Map<String, String> repairs, Map<String, String> instead) {

  /** The key of the only setting that slaves do not share with their master. */
  public static final String ROLE = "brokerRole";

  public static final String FLUSH = "flushDiskType";

  public Advice {
    settings = Collections.unmodifiableMap(new TreeMap<>(settings));
    repairs = Collections.unmodifiableMap(new TreeMap<>(repairs));
    instead = Collections.unmodifiableMap(new TreeMap<>(instead));
  }

  /**
   * Returns the advice against some faults. Its settings never need another broker.
   *
   * @param brokers size of the group
   */
  public static Advice of(LossForecast now, int brokers, Collection<FaultImpact> faults) {
    List<Map<String, String>> steps = steps(now, brokers);
    long best = guaranteed(changed(now, join(steps)), faults);
    for (Map<String, String> step : List.copyOf(steps)) {
      List<Map<String, String>> fewer = steps.stream().filter(kept -> !kept.equals(step)).toList();
      steps = guaranteed(changed(now, join(fewer)), faults) == best ? fewer : steps;
    }
    Map<String, String> settings = join(steps);
    changed(now, settings)
        .defects(faults)
        .forEach(bug -> settings.putAll(bug.remedy().properties()));
    settings.entrySet().removeIf(line -> has(now.configuration(), line));

    LossForecast then = changed(now, settings);
    Map<String, String> repairs = new TreeMap<>();
    boolean solved = faults.stream().allMatch(then::guarantees);
    for (KnownDefect defect : then.defects(faults)) {
      String release = defect.releases(then.configuration().topology()).repaired();
      if (release == null) {
        solved = false;
      } else {
        repairs.put(defect.id(), release);
      }
    }
    return new Advice(settings, repairs, solved ? Map.of() : masterWithSlave(now, faults));
  }

  /** Returns the changes that may strengthen a guarantee, the dearest first. */
  private static List<Map<String, String>> steps(LossForecast now, int brokers) {
    Configuration present = now.configuration();
    List<Map<String, String>> steps = new ArrayList<>();
    if (!present.sync()) {
      steps.add(Map.of(FLUSH, Flush.SYNC.property()));
    }
    if (brokers > 1) {
      Map<String, String> copies =
          present.topology() == Topology.ASYNC_MASTER
              ? waitingForSlave(now)
              : new TreeMap<>(isFour(now) ? Map.of() : present.topology().hardened());
      if (present.topology().hasFixedMaster() && present.degradesToOneCopy()) {
        copies.put("minInSyncReplicas", "2");
      }
      copies.entrySet().removeIf(line -> has(present, line));
      steps.add(copies);
    }
    Stream.of(Configuration.UNCLEAN_ELECTION, "transientStorePoolEnable", "duplicationEnable")
        .filter(present::on)
        .forEach(key -> steps.add(Map.of(key, "false")));
    return steps;
  }

  private static Map<String, String> waitingForSlave(LossForecast now) {
    Map<String, String> lines =
        new TreeMap<>(isFour(now) ? Map.of() : Topology.SYNC_MASTER.hardened());
    lines.put(ROLE, "SYNC_MASTER");
    return lines;
  }

  /** Returns the lines of such a group; none if it would lose messages to these faults too. */
  private static Map<String, String> masterWithSlave(
      LossForecast now, Collection<FaultImpact> faults) {
    Map<String, String> lines = waitingForSlave(now);
    lines.put(FLUSH, Flush.SYNC.property());
    LossForecast fresh =
        changed(new LossForecast(now.system(), Configuration.of(Topology.SINGLE, Map.of())), lines);
    return faults.stream().allMatch(fresh::guarantees) ? lines : Map.of();
  }

  /** Returns whether the release has no keys for the number of copies: it waits for one slave. */
  private static boolean isFour(LossForecast now) {
    return now.system().release().startsWith("4.");
  }

  private static LossForecast changed(LossForecast now, Map<String, String> settings) {
    Configuration present = now.configuration();
    Topology topology = settings.containsKey(ROLE) ? Topology.SYNC_MASTER : present.topology();
    Map<String, String> properties = new TreeMap<>(present.properties());
    properties.putAll(settings);
    if (isFour(now) && topology == Topology.SYNC_MASTER) {
      properties.putAll(topology.hardened());
    }
    Flush flush = settings.containsKey(FLUSH) ? Flush.SYNC : present.flush();
    return new LossForecast(now.system(), new Configuration(topology, flush, properties));
  }

  private static long guaranteed(LossForecast group, Collection<FaultImpact> faults) {
    return faults.stream().filter(group::guarantees).count();
  }

  /** Returns whether a configuration has a line's value already, or a larger number. */
  public static boolean has(Configuration present, Map.Entry<String, String> line) {
    String value = line.getValue();
    return value.equals(present.properties().get(line.getKey()))
        || (value.matches("\\d{1,2}")
            && present.number(line.getKey(), 0) > Integer.parseInt(value));
  }

  private static Map<String, String> join(List<Map<String, String>> steps) {
    Map<String, String> all = new TreeMap<>();
    steps.forEach(all::putAll);
    return all;
  }

  /** Returns the whole advice; nothing where the group keeps everything. */
  public List<String> sentences() {
    Stream<String> change =
        settings.isEmpty()
            ? Stream.empty()
            : Stream.of("To keep more, set %s.".formatted(listed(settings)));
    return Stream.concat(change, beyondSettings().stream()).toList();
  }

  /** Returns the sentences on the release and the topology, for the losses that remain. */
  public List<String> beyondSettings() {
    List<String> sentences = new ArrayList<>();
    if (!repairs.isEmpty()) {
      sentences.add(
          "RocketMQ %s repairs %s."
              .formatted(
                  Collections.max(repairs.values().stream().map(Version::parse).toList()),
                  Plurals.listed(List.copyOf(repairs.keySet()), "and", "")));
    }
    if (!instead.isEmpty()) {
      sentences.add(
          "No setting prevents %s; a master with a slave does, with %s, but has no automatic fail-over."
              .formatted(
                  settings.isEmpty() && repairs.isEmpty() ? "these losses" : "the other losses",
                  listed(instead)));
    }
    return sentences;
  }

  private static String listed(Map<String, String> lines) {
    return Plurals.listed(
        lines.entrySet().stream()
            .map(line -> line + (line.getKey().equals(ROLE) ? " (masters only)" : ""))
            .toList(),
        "and",
        "");
  }
}
