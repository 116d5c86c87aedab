package org.ordeal.runner.run;

import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.Op.JoinOp;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.Stalls;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.SettingChanges;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * Sees a cluster that takes messages again catch up, and records {@link CaughtUp}. No fault
 * explains what happens to later messages. For one thread.
 */
final class CatchUp {
  /** The longest time for which a workload asks a broker to hold a message back. */
  private static final Duration MAX_DELAY = Duration.ofSeconds(10);

  private static final long PAUSE_NANOS = 400_000_000L;
  private static final long TURN_NANOS = 5_000_000_000L;

  private final RunPlan plan;
  private final RunClock clock;
  private final Recovery recovery;
  private final RunFacts facts;
  private List<Subscription> groups = List.of();
  private boolean held;

  CatchUp(RunPlan plan, RunClock clock, Recovery recovery, RunFacts facts) {
    this.plan = plan;
    this.clock = clock;
    this.recovery = recovery;
    this.facts = facts;
  }

  /** Has the load use every feature on every queue, and returns what clients record from now on. */
  HistoryMerge.Tail begin() throws IOException, InterruptedException {
    HistoryMerge.Tail since = HistoryMerge.fromNow(recovery.fleet().directories());
    recovery.fleet().sweep();
    if (groups.isEmpty() && plan.workload().holdsMessages()) {
      groups =
          facts
              .history(0)
              .only(line -> line.f().equals(DeliveryOperations.JOIN))
              .ok(JoinOp.class)
              .map(JoinOp::subscription)
              .filter(group -> !group.group().equals(Feature.BACKLOG.group()))
              .distinct()
              .toList();
    }
    return since;
  }

  /**
   * Waits until no {@link Stalls} are left and each group has one leader. The timeout counts from
   * the last progress. A stall makes the run unknown, unless a check fails it. A cluster that still
   * gains when the run gives up has not recovered.
   *
   * @param look shows the progress of the load, and takes a moment
   * @return why the cluster is unfit for another fault; null if it is fit
   */
  @Nullable String await(HistoryMerge.Tail since, RunClock.Task look)
      throws IOException, InterruptedException {
    String unfit = watch(since, look);
    hold(false);
    return unfit;
  }

  /** Makes the run unknown, and returns the reason. Only a stuck cluster is judged as recovered. */
  String giveUp(String why, boolean stuck) throws InterruptedException {
    if (stuck) {
      FailureAnalysis.dumpThreads(recovery.cluster(), recovery.journal());
    } else {
      recovery.journal().write(new RecoveryEnded(false, List.of(), why));
    }
    facts.addInconclusive(NOT_SERVING, "With no fault active, %s.".formatted(why));
    return why;
  }

  private void hold(boolean wanted) throws InterruptedException {
    if (held != wanted) {
      held = wanted;
      recovery.fleet().hold(wanted);
      recovery.fleet().sweep();
    }
  }

  private @Nullable String watch(HistoryMerge.Tail since, RunClock.Task look)
      throws IOException, InterruptedException {
    Duration timeout = plan.request().faults().recovery();

    long begun = clock.nanos();
    long progressed = begun;
    long told = begun;
    for (int progress = 0; ; ) {
      long now = clock.nanos();
      Stalls stalls = new Stalls(since.read(), groups);
      long next =
          clock.nanos() + Math.max(PAUSE_NANOS, 5 * (clock.nanos() - now)); // spares the processor
      List<String> stalled = new ArrayList<>(stalls.ofBrokers());
      if (stalled.isEmpty() && recovery.hasTwoLeaders()) {
        stalled.add("the demotion of a former master");
      }
      if (stalled.isEmpty() && stalls.ofGroups().isEmpty()) {
        if (SettingChanges.registersFollowers(plan.spec(), plan.traits())) {
          recovery.cluster().registerFollowers();
        }
        recovery.journal().write(new CaughtUp());
        return null;
      }
      progressed = stalls.progress() > progress ? now : progressed;
      progress = stalls.progress();
      String what = String.join(", ", stalled.isEmpty() ? stalls.ofGroups() : stalled);
      long stallNanos =
          Math.max(
              timeout.plus(MAX_DELAY).toNanos(),
              stalled.isEmpty() ? Stalls.GROUP_TIMEOUT.toNanos() : 0);
      boolean stuck = now - progressed > stallNanos;
      if (stuck || now - begun > FinalRead.MAX_TIMEOUTS * stallNanos || recovery.nodeEnded()) {
        facts.recovered(recovery.await(timeout)); // starts a node that has ended
        String why =
            "the cluster %s with %s"
                .formatted(stuck ? "made no progress" : "did not catch up", what);
        return giveUp(why, stuck);
      }
      if (now - told > MAX_DELAY.toNanos() / 2) {
        recovery.progress().detail("waiting for " + what);
        recovery.fleet().sweep(); // a filter may pass few messages of a queue
        told = now + (now - begun);
      }
      // A busy machine clears no backlog under the whole load, which then runs one turn in three.
      long turn = (now - begun) / TURN_NANOS;
      hold(!stalled.isEmpty() && progressed > begun + TURN_NANOS && turn > 3 && turn % 3 > 0);
      while (clock.nanos() < next) {
        look.run();
      }
    }
  }
}
