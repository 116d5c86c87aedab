package org.ordeal.runner.run;

import java.time.Duration;
import org.ordeal.history.ClusterEvent.LoadCarried;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.load.RateFit;
import org.ordeal.runner.nemesis.Nemesis;
import org.ordeal.runner.nemesis.NemesisJournal;
import org.ordeal.runner.nemesis.RunEvents;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;

/** Polls the counters of a load, and passes them on to all who wait for them. For one thread. */
final class LoadWatch {

  /** Longest wait for a cold cluster to carry the load. */
  static final Duration COLD_START = Duration.ofSeconds(30);

  /** Time for which a cluster must keep up with the load to carry it. */
  private static final Duration SAMPLE = Duration.ofMillis(500);

  private final Fleet fleet;
  private final Nemesis nemesis;
  private final RunEvents events;
  private final RunFacts facts;
  private final Progress progress;
  private final RunClock clock;
  private final Request.Load order;
  private final RateFit fit;
  private boolean fits;
  private long startNanos;
  private long ended;
  private long lookedNanos;

  /** Watches a load that was just ordered. */
  LoadWatch(
      Fleet fleet,
      Nemesis nemesis,
      RunEvents events,
      RunFacts facts,
      Progress progress,
      Request.Load order) {
    this.fleet = fleet;
    this.nemesis = nemesis;
    this.events = events;
    this.facts = facts;
    this.progress = progress;
    this.clock = events.clock();
    this.order = order;
    this.fit = new RateFit(order.ratePerSecond(), order.startNanos());
    this.startNanos = order.startNanos();
    this.lookedNanos = startNanos;
  }

  /**
   * Waits until the cluster carries the load, and returns since when it does: the schedule's clock
   * starts then. If it never does, its cold start counts against its service.
   *
   * @param mayLower whether to lower a rate that is too high for this machine, until the first
   *     fault
   */
  long awaitCarried(NemesisJournal journal, boolean mayLower) throws InterruptedException {
    fits = mayLower;
    long deadline = startNanos + COLD_START.toNanos();
    clock.sleep(Duration.ofNanos(Math.max(0, startNanos - clock.nanos())));
    for (LoadProgress from = fleet.progress(); startNanos < deadline; ) {
      clock.sleep(SAMPLE);
      LoadProgress to = fleet.progress();
      facts.progress(to);
      if (!fitRate(to) && carries(from, to)) {
        journal.write(new LoadCarried());
        break;
      }
      startNanos = clock.nanos();
      from = to;
    }
    return startNanos;
  }

  /** Leaves the rate as it is from now on. */
  void keepRate() {
    fits = false;
  }

  /** Lowers the rate if that is due, and returns whether the load is too high just now. */
  private boolean fitRate(LoadProgress now) throws InterruptedException {
    double before = rate();
    fits = fits && nemesis.progress().isEmpty();
    boolean tooHigh =
        fits && fit.sample(clock.nanos(), now.outstanding() + now.waiting(), events.starved());
    if (rate() < before) {
      progress.log(
          "this machine is too busy for the load: lowering it to %.0f operations a second (--rate sets it)"
              .formatted(rate()));
      fleet.setRate(rate());
    }
    return tooHigh;
  }

  /** Returns the operations a second of all clients. */
  double rate() {
    return fit.rate();
  }

  /** Returns the time in which each client uses both features of each queue. */
  long sweepNanos() {
    return (long) (2e9 * order.layout().queues().size() * fleet.directories().size() / rate());
  }

  /** Returns whether two thirds of the operations succeeded; some, such as a cas, may fail. */
  private static boolean carries(LoadProgress from, LoadProgress to) {
    long due = Math.max(from.outstanding(), to.attempted() - from.attempted() + to.waiting());
    return to.acknowledged() > from.acknowledged() && 3 * (to.ok() - from.ok()) >= 2 * due;
  }

  /**
   * Returns the counters after a pause.
   *
   * @param pauseMillis at most
   * @param endNanos expected end of the load
   */
  LoadProgress look(long pauseMillis, long endNanos) throws InterruptedException {
    clock.sleep(Duration.ofMillis(Math.clamp(pauseMillis, 1, events.pollInterval().toMillis())));
    LoadProgress now = fleet.progress();
    events.acknowledged(now.ok());
    facts.progress(now);
    fitRate(now);
    long before = ended;
    ended = now.attempted() - now.outstanding();
    long nanos = clock.nanos();
    double total = (Math.max(endNanos, nanos) - startNanos) / 1e9; // a load may outlast its plan
    progress.tick(
        Math.clamp((nanos - startNanos) / 1e9, 0, total),
        total,
        now.attempted(),
        now.ok(),
        (ended - before) * 1e9 / Math.max(1, nanos - lookedNanos),
        nemesis.active());
    lookedNanos = nanos;
    return now;
  }
}
