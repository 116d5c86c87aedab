package org.ordeal.cli.options;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.explore.Member;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Topology;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that describe one broker, which may be a member of a group. */
public final class MemberOptions {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin public SystemOptions tested = new SystemOptions();

  @Option(
      names = "--like",
      paramLabel = "FILE",
      arity = "1..*",
      description = "Your own property files, or a folder of them, as for 'ordeal run'.")
  private List<Path> like = List.of();

  private final List<String> sentences = new ArrayList<>();
  private final List<String> caveats = new ArrayList<>();

  public MemberOptions() {
    tested.topology = Topology.SINGLE;
  }

  /** Returns the configuration of the broker's group; reads the files of {@code --like}. */
  public Configuration configuration() {
    Map<String, String> properties = new TreeMap<>();
    if (!like.isEmpty()) {
      SizeOptions size = new SizeOptions();
      size.nameServers = 1;
      Likeness likeness =
          Likeness.adopt(
              like,
              tested,
              size,
              spec.commandLine().getParseResult(),
              Member.SMALL_STORE,
              false,
              Duration.ZERO);
      properties.putAll(likeness.properties());
      properties.keySet().removeAll(Member.SMALL_STORE.keySet());
      sentences.add(
          "From your files: %s with %s.".formatted(tested.topology, tested.flush.property()));
      caveats.addAll(likeness.caveats());
    }
    properties.putAll(tested.properties());
    return new Configuration(tested.topology, tested.flush, properties);
  }

  /** Returns what was taken from the files of {@code --like}. */
  public List<String> likeness() {
    return List.copyOf(sentences);
  }

  /** Returns the reasons why a verdict may not hold for the cluster of {@code --like}. */
  public List<String> caveats() {
    return List.copyOf(caveats);
  }
}
