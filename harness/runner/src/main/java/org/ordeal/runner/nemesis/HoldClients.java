package org.ordeal.runner.nemesis;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.model.configuration.Topology;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.workloads.control.Request;

/**
 * Has the clients make the requests of a {@link HoldTrial} around its fault. A step that fails is
 * logged, and the verdict finds its requests missing. Called by the threads of the faults.
 *
 * @param groups names of the broker groups
 */
public record HoldClients(RunPlan plan, Fleet fleet, List<String> groups, Consumer<String> log) {
  /** Bound on a client's own waits in one step. */
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

  /** A broker may wait several of its timeouts before it answers. */
  private static final int MAX_TIMEOUTS = 4;

  /** Pauses the load and makes the controls; returns whether the brokers acknowledge at all. */
  boolean before(FaultAction hold) throws InterruptedException {
    HoldTrial trial = HoldTrial.of(hold.entry.attributes());
    fleet.hold(true);
    List<RequestKind> kinds =
        plan.traits().requests(plan.configuration()).stream()
            .filter(trial.kinds()::contains)
            .toList();
    return ask(
        hold, new Request.BeforeHold(groups, kinds, plan.request().faults().recovery().toMillis()));
  }

  /** Makes the requests, and returns when the hold may end. */
  void during(FaultAction hold) throws InterruptedException {
    HoldTrial trial = HoldTrial.of(hold.entry.attributes());
    log.accept(
        "hold %d of %d: %s"
            .formatted(
                hold.number + 1,
                plan.schedule().faults().size(),
                trial.kinds().size() == 1
                    ? trial.kinds().getFirst().describe()
                    : "all kinds of request"));
    // A deposed Raft leader never answers; any other master is waited for until it does.
    int times = plan.configuration().topology() == Topology.DLEDGER ? 1 : MAX_TIMEOUTS;
    long millis = trial.beyondTimeouts() ? times * plan.longTimeout().toMillis() : 0;
    ask(hold, new Request.DuringHold(millis));
  }

  /** Pauses the load, and makes no request. */
  void pause() throws InterruptedException {
    fleet.hold(true);
  }

  /** Resumes the load. */
  void after() throws InterruptedException {
    fleet.hold(false);
  }

  private boolean ask(FaultAction hold, Request request) throws InterruptedException {
    try {
      fleet.askFirst(request, STEP_TIMEOUT.plus(plan.request().faults().recovery()));
      return true;
    } catch (IOException failed) {
      String why = "The requests of the hold were not made: " + failed.getMessage();
      hold.trouble = why;
      log.accept(why);
      return false;
    }
  }
}
