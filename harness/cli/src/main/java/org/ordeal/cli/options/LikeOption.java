package org.ordeal.cli.options;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Testbed;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.lint.Lint;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option {@code --like}: a cluster like the one that the user's files describe. */
public final class LikeOption {

  @Spec private CommandSpec spec;

  @Option(
      names = "--like",
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "Your property files, or a folder of them. Topology, flush mode, size and settings are"
              + " taken from them; differences are printed.")
  public List<Path> files = List.of();

  @Nullable ConfigDiff diff;

  /**
   * Sets the options of a cluster to what the files describe, if there are any.
   *
   * @param workload its name; empty for a cluster without one
   * @param time length of the load
   * @return the properties of the files, and those of the command line laid over them
   * @throws org.ordeal.model.failure.UsageException where the files cannot be read, or the command
   *     line contradicts them
   */
  public Map<String, String> adopt(
      SystemOptions tested, SizeOptions size, String workload, Duration time) {
    Optional<Workload> chosen =
        Workloads.all().stream().filter(known -> known.name().equals(workload)).findFirst();
    return adopt(
        tested,
        size,
        chosen.map(Workload::brokerProperties).orElse(Map.of()),
        chosen.filter(Workload::speaksGrpc).isPresent() || workload.isEmpty(),
        time);
  }

  /**
   * Does the same for one broker of the cluster.
   *
   * @param own properties that the caller sets itself; those of the files are left out
   */
  public Map<String, String> adoptOne(SystemOptions tested, Map<String, String> own) {
    SizeOptions size = new SizeOptions();
    size.nameServers = 1;
    Map<String, String> properties = adopt(tested, size, own, false, Duration.ZERO);
    properties.keySet().removeAll(own.keySet());
    properties.putAll(tested.properties());
    return properties;
  }

  private Map<String, String> adopt(
      SystemOptions tested,
      SizeOptions size,
      Map<String, String> needed,
      boolean grpc,
      Duration time) {
    Map<String, String> properties = new TreeMap<>();
    if (!files.isEmpty()) {
      diff =
          ConfigDiff.adopt(
              files, tested, size, spec.commandLine().getParseResult(), needed, grpc, time);
      properties.putAll(diff.properties());
    }
    properties.putAll(tested.properties());
    return properties;
  }

  /** Returns what the cluster has in common with the files, and harmless differences. */
  public List<String> messages() {
    return diff == null ? List.of() : diff.messages();
  }

  /** Returns the reasons why a result may not hold for the cluster of the files. */
  public List<String> caveats() {
    return diff == null ? List.of() : diff.caveats();
  }

  /**
   * Returns the reasons why a verdict may not hold for the cluster of {@code --like}.
   *
   * @param settings what the servers of the run are told
   */
  public List<Note> notes(RunPlan plan, Map<String, String> settings) {
    return diff == null
        ? Testbed.untestedFeatures(settings)
        : diff.caveats(plan, settings).stream()
            .map(message -> new Note(NoteKind.UNLIKE_FILES, message))
            .toList();
  }

  /** Returns what lint finds in some files, or in none, for a release that it may not know. */
  public static Stream<LintIssue> lint(List<Path> paths, String release) {
    Lint lint = new Lint(release.matches("[45](\\.\\d+)*") ? release : "");
    return paths.isEmpty()
        ? Stream.empty()
        : lint.check(paths).stream().flatMap(report -> report.issues().stream());
  }
}
