package org.ordeal.cli.options;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.faults.process.UpgradeFault;
import org.ordeal.history.Note;
import org.ordeal.history.Schedule;
import org.ordeal.lint.Lint;
import org.ordeal.lint.deployment.Deployment;
import org.ordeal.lint.rules.Finding;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that say what a run is made of; shared by the commands that make runs. */
public final class RunOptions {

  /** More groups do the same on one machine, and need more memory. */
  private static final int MOST_GROUPS = 2;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin public SystemOptions tested;

  @Mixin private SizeOptions size;

  private final List<String> likeness = new ArrayList<>();

  private final List<String> caveats = new ArrayList<>();

  @Option(
      names = "--faults",
      paramLabel = "FAULT[:TARGET][@NAME=VALUE]",
      split = ",",
      defaultValue = "none",
      description =
          "Faults to inject, such as kill:leader,partition:one-way; mixed for patterns that are known to break brokers; or none; @ sets attributes, as"
              + " in power-loss:all@keep=0.5@metadata=strict. See 'ordeal list faults'. Default:"
              + " ${DEFAULT-VALUE}.")
  List<String> faults;

  @Option(
      names = "--upgrade-to",
      paramLabel = "SYSTEM",
      description = "Version or build that the fault upgrade changes to, written as for --system.")
  @Nullable String upgradeTo;

  @Option(
      names = "--schedule",
      paramLabel = "FILE",
      description = "A schedule with exact times and targets, in the format of executed.json.")
  @Nullable Path schedule;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "60s",
      converter = Durations.class,
      description =
          "How long the load runs; on Apache RocketMQ longer if a partition or pause needs more time to be noticed. Default: ${DEFAULT-VALUE}.")
  Duration time;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Operations a second, all clients together. Default: half of what the cluster carries in a"
              + " warm-up, at most the workload's own rate.")
  public @Nullable Integer rate;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Client nodes (a JVM each). Default: the workload's own.")
  @Nullable Integer clients;

  @Option(
      names = "--topics",
      paramLabel = "N",
      description = "Topics. Default: the workload's own.")
  @Nullable Integer topics;

  @Option(
      names = "--queues",
      paramLabel = "N",
      description = "Queues of each topic in each group. Default: the workload's own.")
  @Nullable Integer queues;

  @Option(
      names = "--message-size",
      paramLabel = "BYTES",
      description = "Length of a message's body. Default: 128.")
  @Nullable Integer messageBytes;

  @Option(
      names = "--runtime",
      paramLabel = "RUNTIME",
      defaultValue = "process",
      description = "process or container. Default: ${DEFAULT-VALUE}.")
  public String runtime;

  @Option(
      names = "--like",
      paramLabel = "FILE",
      arity = "1..*",
      description =
          "Your own property files, or a folder of them: topology, flush mode and settings are taken"
              + " from them, and differences are printed. Cannot be combined with --topology, --flush,"
              + " --groups or --nodes.")
  List<Path> like = List.of();

  @Option(
      names = "--require",
      paramLabel = "PROMISE",
      description =
          "Which losses of acknowledged messages fail the run: documented (those that the"
              + " configuration promises to prevent), keeps (all), none. Default:"
              + " ${DEFAULT-VALUE}.")
  Requirement require = Requirement.DOCUMENTED;

  @Option(
      names = "--store",
      paramLabel = "DIR",
      defaultValue = "store",
      description = "Where run directories go. Default: ${DEFAULT-VALUE}.")
  public Path store;

  @Option(
      names = "--recovery",
      paramLabel = "DURATION",
      defaultValue = "60s",
      converter = Durations.class,
      description =
          "Time that the cluster may take to recover after all faults are healed. Default:"
              + " ${DEFAULT-VALUE}.")
  Duration recovery;

  /**
   * Turns the words into values.
   *
   * @param seed null to draw one
   * @throws UsageException where a file is missing or corrupt, or options exclude each other
   */
  public RunSpec request(String workload, @Nullable Long seed) {
    Schedule given = schedule == null ? null : ScheduleFile.read(schedule);
    if (faults.isEmpty()) {
      throw new UsageException("--faults is empty; write --faults none for a run without faults.");
    }
    List<FaultRequest> requests = upgrading(FaultRequest.parse(faults));
    if (given != null && !requests.isEmpty()) {
      throw new UsageException(
          "--schedule and --faults cannot be combined: the schedule already names the faults.");
    }
    Map<String, String> properties = new TreeMap<>();
    if (!like.isEmpty()) {
      properties.putAll(takeOver(workload));
    }
    properties.putAll(tested.properties());
    long drawn =
        seed != null ? seed : given != null ? given.seed() : new SecureRandom().nextLong(1L << 48);
    return new RunSpec(
        tested.system,
        new RunSpec.Cluster(
            tested.topology,
            tested.flush,
            size.nodes,
            size.groups,
            size.nameServers,
            runtime,
            properties),
        new RunSpec.Load(
            workload, time, rate, clients, new LoadShape(topics, queues, messageBytes)),
        new RunSpec.Faults(requests, given, recovery),
        require,
        drawn);
  }

  /** Tells the fault {@code upgrade} what to change to. */
  private List<FaultRequest> upgrading(List<FaultRequest> requests) {
    String system = upgradeTo;
    if (system == null) {
      return requests;
    }
    if (requests.stream().noneMatch(request -> request.fault().equals(UpgradeFault.NAME))) {
      throw new UsageException(
          "--upgrade-to changes nothing without the fault upgrade: add --faults upgrade.");
    }
    return requests.stream()
        .map(
            request ->
                request.fault().equals(UpgradeFault.NAME)
                    ? request.with(UpgradeFault.TO, system)
                    : request)
        .toList();
  }

  /** Makes the cluster that the files of {@code --like} describe; returns its properties. */
  private Map<String, String> takeOver(String workload) {
    for (String option : List.of("--topology", "--flush", "--groups", "--nodes")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw new UsageException(
            "--like and %s cannot be combined: the files already describe the cluster."
                .formatted(option));
      }
    }
    likeness.clear();
    caveats.clear();
    String version =
        tested.system.startsWith("rocketmq:") ? tested.system.substring("rocketmq:".length()) : "";
    Deployment files = Deployment.read(like, version);
    tested.topology = files.topology();
    tested.flush = files.flush();
    size.nodes = files.nodes();
    size.groups = Math.min(files.groups(), MOST_GROUPS);
    // A run has as many NameServers as controllers, whose number decides what they survive.
    int servers = files.controllerCount() > 0 ? files.controllerCount() : files.nameServers();
    boolean chosen = spec.commandLine().getParseResult().hasMatchedOption("--nameservers");
    if (servers > 0 && !chosen) {
      size.nameServers = Math.min(servers, ClusterSpec.MAX_NAME_SERVERS);
    }
    AdoptedProperties adopted =
        AdoptedProperties.of(
            files,
            Workloads.all().stream()
                .filter(known -> known.name().equals(workload))
                .findFirst()
                .map(Workload::brokerProperties)
                .orElse(Map.of()),
            time);
    likeness.add(
        "From your files: %s with %s, %d of %d groups of %d brokers%s."
            .formatted(
                tested.topology,
                files.flush().property(),
                size.groups,
                files.groups(),
                files.nodes(),
                servers == 0 ? "" : ", %d NameServers".formatted(size.nameServers)));
    if (tested.system.equals("reference")) {
      caveats.add(
          "This is Ordeal's reference broker, which keeps more than Apache RocketMQ; a system such as rocketmq:5.5.0 is closer to yours.");
    }
    tellSizes(files, servers == 0 && !chosen);
    caveats.addAll(AdoptedProperties.assumptions(files));
    tellErrors(version);
    likeness.addAll(caveats);
    likeness.addAll(adopted.changes());
    return adopted.properties();
  }

  private void tellSizes(Deployment files, boolean serversAreAssumed) {
    if (serversAreAssumed) {
      caveats.add(
          "The files do not tell the number of NameServers; here there are %d."
              .formatted(size.nameServers));
    }
    if (files.controllerCount() > 0 && files.controllerCount() != size.nameServers) {
      caveats.add(
          "You have %d controllers; here there are %d."
              .formatted(files.controllerCount(), size.nameServers));
    }
    if (files.nameServers() > 0 && files.nameServers() != size.nameServers) {
      caveats.add(
          "You have %d NameServers; here there are %d."
              .formatted(files.nameServers(), size.nameServers));
    }
    if (files.sizes().stream().anyMatch(brokers -> brokers != files.nodes())) {
      caveats.add(
          "Your groups have %s brokers; here each has %d.".formatted(files.sizes(), files.nodes()));
    }
  }

  /** A new layout mends what is wrong with names, addresses and paths, and hides it. */
  private void tellErrors(String version) {
    List<Finding> errors =
        new Lint(version.matches("[45](\\.\\d+)*") ? version : "")
            .check(like).stream()
                .flatMap(report -> report.findings().stream())
                .filter(finding -> finding.severity() == Finding.Severity.ERROR)
                .toList();
    if (!errors.isEmpty()) {
      caveats.add(
          "Your files have errors, so your cluster may not work where this one does: see 'ordeal lint' on %s."
              .formatted(String.join(", ", errors.stream().map(Finding::key).distinct().toList())));
    }
  }

  /** Returns what the cluster of {@code --like} has in common with the files, and what not. */
  public List<String> likeness() {
    return List.copyOf(likeness);
  }

  /** Returns the reasons why a verdict may not hold for the cluster of {@code --like}. */
  public List<Note> caveats() {
    return caveats.stream().map(sentence -> new Note(Note.Kind.UNLIKE_FILES, sentence)).toList();
  }
}
