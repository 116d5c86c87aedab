package org.ordeal.runner.run;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalDouble;
import org.ordeal.model.run.RunInfo.WarmUpFigures;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.load.SteadyRate;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.workloads.control.Layout;

/**
 * Finds a rate for a full load: warms the cluster up with the workload itself until its rate stops
 * rising, and takes half of what it carried then, at most the workload's own rate. On a saturated
 * cluster a fault shows little: messages wait in queues of their own, and a leader may be too busy
 * to say that it leads. A run that measures speed warms up until a steady state, whatever its rate.
 */
public record RateCalibration(RunPlan plan, Fleet fleet, RunClock clock, Progress progress) {

  private static final Duration MAX_DURATION = Duration.ofSeconds(15);
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);
  private static final Duration STOP_GRACE = Duration.ofSeconds(5);

  /** Processes per queue: enough to keep two processors busy; more would only wait. */
  private static final int PROCESSES_PER_QUEUE = 4;

  /** Share of what the cluster carries that a load uses. */
  private static final double SHARE = 0.5;

  /** Lowest rate: fewer operations a second would prove nothing in a short run. */
  private static final int MIN_PER_SECOND = 20;

  /** Workloads with a lower rate of their own do not serve to measure throughput. */
  private static final int HEAVY_PER_SECOND = 1_000;

  /** Prefix of the topics that it writes to; no check looks at them. */
  private static final String TOPICS = Run.TOPICS + "-warm-up";

  /**
   * Returns the rate of the load, in operations a second. One that was measured is written to the
   * run's {@code run.json}, so that a replay uses it too.
   */
  double rate(RunDirectory run, Layout layout, Duration setUpTimeout)
      throws IOException, InterruptedException {
    boolean given = plan.request().load().rate() != null || !plan.request().load().full();
    // The rate of a recorded run was carried by warm JVMs, and would saturate cold ones.
    boolean recorded =
        plan.ratePerSecond() > RunPlan.MODEST_RATE
            && plan.schedule().faults().stream().anyMatch(entry -> !entry.roles().isEmpty());
    boolean speed = plan.request().load().measuresSpeed();
    if (given && !recorded && !speed) {
      return plan.ratePerSecond();
    }
    progress.phase("warm up");
    SteadyRate seen;
    try {
      seen = warmUp(layout, setUpTimeout);
    } catch (IOException brokeOff) {
      progress.log(
          "the warm-up was aborted, so the load has the workload's own rate: %s"
              .formatted(brokeOff.getMessage()));
      return plan.ratePerSecond();
    }
    var warmUp = new WarmUpFigures(seen.nanos() / 1_000_000, Math.round(seen.lastThirdPerSecond()));
    run.write(run.info().warmed(warmUp));
    OptionalDouble steady = seen.steadyPerSecond();
    long carried = Math.round(steady.orElse(seen.perSecond()));
    double rate =
        given ? plan.ratePerSecond() : (double) rateFor((double) carried, plan.ratePerSecond());
    if (speed
        ? steady.isPresent()
        : !given && !sufficesForLightLoad(seen.perSecond(), plan.ratePerSecond())) {
      run.write(run.info().measured(carried, (int) rate));
    }
    if (speed) {
      progress.log(
          steady.isPresent()
              ? "steady state: the cluster carries %d operations a second on this machine"
                  .formatted(carried)
              : "no steady state, so a gate does not use this speed: give a longer --warm-up, or use a quieter machine");
    }
    progress.detail(
        "the warm-up ended at %.0f operations a second; the load is %.0f (--rate sets it)"
            .formatted(seen.perSecond(), rate));
    return rate;
  }

  /**
   * @param carried operations a second that the warm cluster carried
   * @param max the workload's own rate
   */
  public static long rateFor(double carried, double max) {
    return Math.round(Math.min(max, Math.max(MIN_PER_SECOND, carried * SHARE)));
  }

  /**
   * Returns whether a light workload gets its full rate already, so that warming up further would
   * not change the load.
   */
  public static boolean sufficesForLightLoad(double carried, double max) {
    return max < HEAVY_PER_SECOND && carried * SHARE >= max;
  }

  private SteadyRate warmUp(Layout layout, Duration setUpTimeout)
      throws IOException, InterruptedException {
    int processes = Math.min(PROCESSES_PER_QUEUE, plan.workload().defaults().processesPerQueue());
    Layout apart = plan.layout(TOPICS, layout.groups());
    fleet.setUp(plan.program(), apart, setUpTimeout);
    long seed = plan.request().seed();
    Duration max = Objects.requireNonNullElse(plan.request().load().warmUp(), MAX_DURATION);
    fleet.warmUp(
        plan.load(apart, seed, plan.ratePerSecond(), processes, clock.nanos(), max.toMillis()));
    SteadyRate rate = new SteadyRate();
    long end = clock.nanos() + max.toNanos();
    while (!isWarm(rate) && clock.nanos() < end) {
      clock.sleep(SAMPLE_INTERVAL);
      long done = fleet.progress().ok();
      rate.add(clock.nanos(), done);
    }
    fleet.stop(STOP_GRACE);
    return rate;
  }

  private boolean isWarm(SteadyRate rate) {
    return plan.request().load().measuresSpeed()
        ? rate.steadyPerSecond().isPresent()
        : rate.levelled()
            || (rate.spansPeriod() && sufficesForLightLoad(rate.perSecond(), plan.ratePerSecond()));
  }
}
