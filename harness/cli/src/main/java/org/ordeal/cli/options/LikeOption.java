package org.ordeal.cli.options;

import static org.ordeal.history.Note.NoteKind.LINT;
import static org.ordeal.history.Note.NoteKind.UNLIKE_FILES;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.Systems;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Note;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.history.settings.HarnessSetting.Need;
import org.ordeal.lint.Lint;
import org.ordeal.lint.rules.LintIssue;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.runner.plan.NodeSettings;
import org.ordeal.runner.plan.SettingChanges;
import org.ordeal.suite.Testbed;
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
          "Your property files, or their folder. They give the release, topology, size and settings.")
  public List<Path> files = List.of();

  @Nullable ConfigDiff diff;

  /** The options with which the files were read; null before that. */
  private @Nullable SystemOptions reader;

  /**
   * Sets the options of a cluster to what the files describe, if there are any.
   *
   * @param workload its name; empty for a cluster without one
   * @return the servers of the files and of the command line, as processes
   * @throws org.ordeal.model.failure.UsageException where the files cannot be read, or the command
   *     line contradicts them
   */
  public Servers adopt(SystemOptions tested, SizeOptions size, String workload) {
    return adopt(tested, size, workload, false);
  }

  private Servers adopt(SystemOptions tested, SizeOptions size, String workload, boolean oneGroup) {
    if (files.isEmpty()) {
      return size.cluster(tested, tested.properties());
    }
    reader = tested;
    boolean grpc =
        workload.isEmpty()
            || Workloads.all().stream()
                .anyMatch(one -> one.name().equals(workload) && one.speaksGrpc());
    diff =
        ConfigDiff.adopt(files, tested, size, spec.commandLine().getParseResult(), grpc, oneGroup);
    return diff.servers();
  }

  /** Returns the servers with one set of properties for all: that of the weakest master. */
  public Servers adoptOne(SystemOptions tested) {
    Servers servers = adopt(tested, new SizeOptions(), HoldTrial.NAME, true);
    if (diff == null) {
      return servers;
    }
    SystemTraits system = Systems.traits(tested.system);
    Map<String, String> untuned = new TreeMap<>();
    Stream.of(HarnessSetting.values())
        .filter(row -> row.kind() == NodeKind.BROKER && row.need() == Need.TUNING)
        // A key with a blank describes what the harness does, and is no property.
        .filter(row -> system.lineage() == Lineage.APACHE && !row.key().contains(" "))
        .forEach(row -> untuned.putAll(row.apacheDefaults()));
    ClusterSpec cluster =
        new NodeSettings(servers, system, untuned).cluster(0, JvmProfile.LIGHT_LOAD);
    Map<String, String> properties = new TreeMap<>(cluster.nameServerProperties());
    properties.putAll(cluster.brokerProperties());
    properties.remove("flushDiskType");
    if (properties.keySet().stream().anyMatch(AccessSettings::isSwitch)) {
      diff.caveats().add("Crash exploration and conformance run without access control and TLS.");
    }
    if (servers.groups() * servers.groupSize() > 1) {
      diff.caveats().add(servers.names().in("Only the settings of n0 are tested."));
    }
    return servers.withFiles(Map.of(), false).withProperties(properties);
  }

  /** Returns what the cluster has in common with the files, and harmless differences. */
  public List<String> messages() {
    return diff == null ? List.of() : diff.messages();
  }

  /** Returns all differences from the files, for a command that plans no single run. */
  public List<String> caveats(String system) {
    if (diff == null) {
      return List.of();
    }
    SystemTraits traits = Systems.traits(system);
    ClusterSpec cluster =
        new NodeSettings(diff.servers(), traits, Map.of()).cluster(0, JvmProfile.LIGHT_LOAD);
    List<String> all = new ArrayList<>(diff.caveats());
    all.addAll(Testbed.untestedFeatures(diff.servers()));
    all.addAll(new SettingChanges(diff.servers(), cluster, traits, cluster::properties).list());
    return all;
  }

  /** Returns the reasons why a verdict may not hold for the cluster of the files. */
  public List<Note> notes() {
    return diff == null
        ? List.of()
        : diff.caveats().stream()
            .map(one -> new Note(one.startsWith(ConfigDiff.ERRORS) ? LINT : UNLIKE_FILES, one))
            .toList();
  }

  /** Returns lint's errors in the files that a command has begun to read, if it has any. */
  public static List<LintIssue> errorsOf(CommandSpec command) {
    if (command.userObject() instanceof LikeOption like) {
      return like.errors();
    }
    return command.mixins().values().stream().flatMap(mixin -> errorsOf(mixin).stream()).toList();
  }

  private List<LintIssue> errors() {
    // A pipe cannot be read again.
    if (reader == null
        || !files.stream().allMatch(file -> Files.isRegularFile(file) || Files.isDirectory(file))) {
      return List.of();
    }
    try {
      return lint(files, Systems.traits(reader.system).release())
          .filter(issue -> issue.severity() == LintIssue.Severity.ERROR)
          .toList();
    } catch (OrdealException unreadable) {
      return List.of(); // The command has failed for the same reason, and says so.
    }
  }

  /** Returns what lint finds in some files, or in none, for a release that it may not know. */
  public static Stream<LintIssue> lint(List<Path> paths, String release) {
    Lint lint = new Lint(release.matches("[45](\\.\\d+)*") ? release : "");
    return paths.isEmpty()
        ? Stream.empty()
        : lint.check(paths).stream().flatMap(report -> report.issues().stream());
  }
}
