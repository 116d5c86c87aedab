package org.ordeal.campaigns.events;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.ordeal.campaigns.Testbed;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.verdict.findings.KnownDefect;
import org.ordeal.verdict.findings.KnownDefects;
import org.ordeal.verdict.guarantee.FaultImpact;

/**
 * An event that operators fear; its faults are in the schedule file {@code events/NAME.json}. Those
 * that may leave a cluster damaged come last.
 */
public enum TestEvent {
  KILL("master killed", FaultImpact.KILL_ONE),
  CUT_OFF("master cut off", FaultImpact.FAIL_OVER),
  RESTART("rolling restart", FaultImpact.KILL_ONE),
  POWER_ONE("master loses power", FaultImpact.POWER_ONE),
  POWER_ALL("all lose power", FaultImpact.POWER_MANY),
  DISK("master loses its disk", FaultImpact.DISK_LOST);

  /** Nominal length of an event's load, which decides the fault-free time before the event. */
  public static final Duration LOAD = Duration.ofSeconds(21);

  private final String title;

  private final FaultImpact impact;

  TestEvent(String title, FaultImpact impact) {
    this.impact = impact;
    this.title = title;
  }

  /** Returns the event in an operator's words. */
  public String title() {
    return title;
  }

  /** Returns the known defects by which the cluster of a plan may lose messages in this event. */
  List<DefectMatch> risks(RunPlan plan) {
    return KnownDefects.losing(plan.traits(), plan.configuration(), impact).stream()
        .map(KnownDefect::known)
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
    FaultScript script =
        ScheduleFile.builtIn("events/" + this + (this == CUT_OFF && alone ? "-alone" : ""));
    FaultSpec faults = FaultSpec.of(script, cluster.faults().recovery(), Pace.EAGER);
    return Testbed.plan(cluster.withFaults(faults).withTime(LOAD));
  }

  /** Returns the name on the command line, such as {@code cut-off}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
