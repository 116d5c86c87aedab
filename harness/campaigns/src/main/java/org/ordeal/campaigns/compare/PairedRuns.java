package org.ordeal.campaigns.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Output;
import org.ordeal.campaigns.Trials;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunCost;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.RunOutcome;

/**
 * Runs two systems in turns under the same load and faults. An inconclusive run is not repeated:
 * that would leave out the runs in which a system was slowest.
 *
 * @param before the run of the system to compare with, with the seed of the first pair
 * @param after the same run of the system that may be slower
 * @param pairs runs of each system
 * @param margin factor within which two systems count as equally fast
 */
public record PairedRuns(RunSpec before, RunSpec after, int pairs, double margin) {

  /**
   * Runs all pairs and prints the comparison.
   *
   * @throws InterruptedException where the user asked to stop
   */
  public ExitCode run(Trials trials, Invocation invocation) throws InterruptedException {
    Output output = trials.output();
    List<RunCost> earlier = new ArrayList<>();
    List<RunCost> later = new ArrayList<>();
    Integer rate = before.load().rate();
    boolean faults = false;
    boolean broken = false;
    boolean proven = true;
    for (int pair = 0; pair < pairs; pair++) {
      // In turns, so that neither always has the machine in the state that the other left.
      for (boolean isAfter : pair % 2 == 0 ? List.of(false, true) : List.of(true, false)) {
        RunPlan plan = plan(isAfter, before.seed() + pair, rate);
        RunOutcome outcome = trials.run(plan, invocation);
        trials.stopIfAsked(); // A run that was cut short has a verdict at most, and no times.
        faults |= !plan.schedule().faults().isEmpty();
        proven &= outcome.results().verdict() != Verdict.UNKNOWN;
        broken |= isAfter && outcome.results().verdict() == Verdict.FAIL;
        RunCost cost = RunCost.of(outcome.directory(), outcome.results());
        (isAfter ? later : earlier).add(cost);
        output.say(line(plan.request().system(), cost, outcome));
        Integer measured = outcome.directory().info().spec().load().rate();
        if (rate == null && measured != null) {
          rate = measured;
          output.say("All further runs have its rate, %d operations a second.".formatted(rate));
        }
      }
    }
    Comparison comparison = Comparison.of(earlier, later, faults, margin);
    comparison.lines().forEach(output::result);
    output.result(
        "%s compared with %s: %s"
            .formatted(
                after.system(),
                before.system(),
                comparison.change().name().toLowerCase(Locale.ROOT)));
    if (!proven) {
      output.result("Not every run proved something, so the comparison does not either.");
    }
    return exitCode(comparison.change(), broken, proven);
  }

  /**
   * Plans a run with the faults of its pair: as long as the system that reacts later needs them.
   */
  RunPlan plan(boolean isAfter, long seed, @Nullable Integer rate) {
    RunPlan own =
        Trials.plan((isAfter ? after : before).withSeed(seed).withRate(rate).withFullLoad(true));
    Schedule other = Trials.plan((isAfter ? before : after).withSeed(seed)).schedule();
    return other.durationMillis() <= own.schedule().durationMillis()
        ? own
        : Trials.plan(own.request().withSchedule(other));
  }

  /**
   * Returns the exit code.
   *
   * @param broken whether a run of the second system broke a promise
   * @param proven whether no run was inconclusive
   */
  static ExitCode exitCode(Ratio.Change change, boolean broken, boolean proven) {
    if (broken) {
      return ExitCode.BROKEN;
    }
    if (!proven || change == Ratio.Change.UNKNOWN) {
      return ExitCode.INCONCLUSIVE;
    }
    return change == Ratio.Change.SLOWER ? ExitCode.BROKEN : ExitCode.PASS;
  }

  private static String line(String system, RunCost cost, RunOutcome outcome) {
    Double latency = cost.sendP99Millis();
    return String.format(
        Locale.ROOT,
        "%s: 99 %% of sends within %s, longest outage %.1f s, %s, %s",
        system,
        latency == null ? "an unknown time" : String.format(Locale.ROOT, "%.1f ms", latency),
        cost.outageMillis() / 1_000,
        outcome.results().verdict().label(),
        outcome.directory().path());
  }
}
