package org.ordeal.cli.options;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.process.UpgradeFault;
import org.ordeal.history.Note;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that say what a run is made of; shared by the commands that make runs. */
public final class RunOptions {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Mixin public SystemOptions tested;

  @Mixin private SizeOptions size;

  @Mixin public TrialOptions trial;

  @Mixin private LikeOption like;

  @Option(
      names = "--faults",
      paramLabel = "FAULT",
      split = ",",
      description =
          "Faults to inject, each as NAME[:TARGET][@ATTRIBUTE=VALUE], such as kill:master,power-loss:all@keep=0.5; see 'ordeal help faults'. Or none; or mixed, which draws from all that a sound cluster must survive. Default: mixed.")
  @Nullable List<String> faults;

  @Option(
      names = "--upgrade-to",
      paramLabel = "SYSTEM",
      description = "Version or build that the fault upgrade changes to, written as for --system.")
  @Nullable String upgradeTo;

  @Option(
      names = "--schedule",
      paramLabel = "FILE",
      description =
          "Faults and targets in the format of executed.json. Those that follow one another come as soon as the cluster is ready, unless --exact is given.")
  @Nullable Path schedule;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Inject N faults in a row, each as soon as the cluster has recovered, in place of --time.")
  @Nullable Integer rounds;

  @Option(
      names = "--exact",
      description =
          "Inject faults at their planned times, whatever the state of the cluster, and judge only at the end.")
  boolean exact;

  @Option(
      names = "--time",
      paramLabel = "DURATION",
      defaultValue = "60s",
      description =
          "Planned time of the load. It lasts longer where faults and recoveries need it: some minutes under mixed. Default: ${DEFAULT-VALUE}.")
  Duration time;

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Client nodes (a JVM each). Default: the workload's own.")
  @Nullable Integer clients;

  @Option(
      names = "--features",
      paramLabel = "LIST",
      description =
          "Features of the workload application: only these (pop,timers), or more and fewer"
              + " (+pop,-churn). Default: all that the system has; even seeds leave some out.")
  @Nullable String features;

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
      description =
          "Length of every message's body. Default: mostly short, a few up to the broker's limit.")
  @Nullable Integer messageBytes;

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

  /**
   * Returns the run that the options describe.
   *
   * @param seed null to draw one
   * @throws UsageException where a file is missing or corrupt, or options exclude each other
   */
  public RunSpec request(String workload, @Nullable Long seed) {
    RunSpec.Pace pace =
        exact ? RunSpec.Pace.EXACT : schedule == null ? RunSpec.Pace.PLANNED : RunSpec.Pace.EAGER;
    RunSpec.Faults given =
        schedule == null ? null : ScheduleFile.faults(schedule, trial.recovery, pace);
    List<String> named = faults != null ? faults : List.of(given == null ? "mixed" : "none");
    if (named.isEmpty()) {
      throw new UsageException("--faults is empty; write --faults none for a run without faults.");
    }
    List<FaultRequest> requests = upgrading(FaultRequest.parse(named));
    if (given != null && !requests.isEmpty()) {
      throw new UsageException(
          "--schedule and --faults cannot be combined: the schedule already names the faults.");
    }
    if (rounds != null
        && (exact
            || faults == null
            || requests.isEmpty()
            || spec.commandLine().getParseResult().hasMatchedOption("--time"))) {
      throw new UsageException(
          "--rounds needs --faults, and cannot be combined with --time, --exact or --schedule.");
    }
    Map<String, String> properties = like.adopt(tested, size, workload, time);
    long drawn =
        seed != null
            ? seed
            : given != null && given.schedule() instanceof Schedule timed
                ? timed.seed()
                : new SecureRandom().nextLong(1L << 48);
    return new RunSpec(
        tested.system,
        size.cluster(tested, trial.runtime, properties),
        new RunSpec.Load(
            workload,
            time,
            trial.rate,
            clients,
            new LoadShape(topics, queues, messageBytes, features),
            trial.fullLoad),
        given != null
            ? given
            : new RunSpec.Faults(requests, null, trial.recovery, pace, List.of(), null, rounds),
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

  /** Returns what the cluster of {@code --like} has in common with the files, and what not. */
  public List<String> likeness() {
    return like.sentences();
  }

  /**
   * Returns the reasons why a verdict may not hold for the cluster of {@code --like}.
   *
   * @param settings what the servers of the run are told
   */
  public List<Note> caveats(RunPlan plan, Map<String, String> settings) {
    return like.notes(plan, settings);
  }
}
