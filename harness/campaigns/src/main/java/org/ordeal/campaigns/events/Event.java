package org.ordeal.campaigns.events;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.ordeal.campaigns.Trials;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Results.KnownDefect;
import org.ordeal.history.Schedule;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.verdict.findings.Finding;
import org.ordeal.verdict.findings.KnownFindings;
import org.ordeal.verdict.promise.FaultImpact;

/** An event that operators fear. Those that may leave a cluster damaged come last. */
public enum Event {
  KILL("master killed", "kill:leader", FaultImpact.KILL_ONE),
  /** Some clients stay with the master, since only they can get a false acknowledgement. */
  CUT_OFF("master cut off", "partition:leader-site", FaultImpact.FAIL_OVER),
  RESTART("rolling restart", "rolling-restart:all", FaultImpact.KILL_ONE),
  POWER_ONE("master loses power", "power-loss:leader@setup=durable", FaultImpact.POWER_ONE),
  POWER_ALL("all lose power", "power-loss:all@setup=durable", FaultImpact.POWER_MANY),
  DISK("master loses its disk", "disk-loss:leader", FaultImpact.DISK_LOST);

  /** A load in which the planner places exactly one fault, after the disks' first write-back. */
  public static final Duration LOAD = Duration.ofSeconds(21);

  /** Time for which brokers stay down if nobody can take their place. */
  private static final long DOWN_MILLIS = 2_000;

  private final String title;
  private final String fault;

  private final FaultImpact impact;

  Event(String title, String fault, FaultImpact impact) {
    this.impact = impact;
    this.title = title;
    this.fault = fault;
  }

  /** Returns the event in an operator's words. */
  public String title() {
    return title;
  }

  /** Returns the known defects by which the cluster of a plan may lose messages in this event. */
  List<KnownDefect> risks(RunPlan plan) {
    return KnownFindings.losing(plan.traits(), plan.configuration(), impact).stream()
        .map(Finding::known)
        .toList();
  }

  /**
   * Plans a run that has only this event.
   *
   * @throws ImpossibleException where the system cannot have it
   * @throws EnvironmentException where this machine cannot inject it
   */
  RunPlan plan(RunSpec cluster) {
    boolean alone =
        cluster.cluster().topology() == Topology.SINGLE
            || Integer.valueOf(1).equals(cluster.cluster().nodes());
    String word = this == CUT_OFF && alone ? "blackhole:leader" : fault;
    RunPlan drawn = Trials.plan(cluster.withFaults(FaultRequest.parse(List.of(word)), LOAD));
    Schedule.Entry entry = drawn.schedule().faults().getFirst();
    if (entry.target() != FaultTarget.ALL && drawn.canFailOver()) {
      // The round ends sooner where it sees the fail-over.
      Duration reaction =
          drawn.traits().reactionToSilence(drawn.configuration()).orElse(Duration.ZERO);
      entry = entry.lasting(Math.max(entry.durationMillis(), reaction.toMillis()));
    } else if (this != CUT_OFF) {
      entry = entry.lasting(Math.min(entry.durationMillis(), DOWN_MILLIS));
    }
    long millis = entry.durationMillis() + LOAD.toMillis();
    return Trials.plan(cluster.withSchedule(new Schedule(cluster.seed(), millis, List.of(entry))));
  }

  /** Returns the name on the command line, such as {@code cut-off}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
