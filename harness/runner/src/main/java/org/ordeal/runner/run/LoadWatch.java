package org.ordeal.runner.run;

import java.time.Duration;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.Fleet;
import org.ordeal.runner.nemesis.Nemesis;
import org.ordeal.runner.nemesis.RunEvents;
import org.ordeal.workloads.control.Reply;

/** Polls the counters of a load, and passes them on to all who wait for them. For one thread. */
final class LoadWatch {

  private final Fleet fleet;
  private final Nemesis nemesis;
  private final RunEvents events;
  private final RunFindings findings;
  private final Progress progress;
  private final RunClock clock;
  private final long startNanos;
  private long ended;
  private long lookedNanos;

  /** Watches a load that starts at a time, in nanoseconds since the start of the run. */
  LoadWatch(
      Fleet fleet,
      Nemesis nemesis,
      RunEvents events,
      RunFindings findings,
      Progress progress,
      long startNanos) {
    this.fleet = fleet;
    this.nemesis = nemesis;
    this.events = events;
    this.findings = findings;
    this.progress = progress;
    this.clock = events.clock();
    this.startNanos = startNanos;
    this.lookedNanos = startNanos;
  }

  /**
   * Returns the counters after a pause.
   *
   * @param pauseMillis at most
   * @param endNanos expected end of the load
   */
  Reply.Progress look(long pauseMillis, long endNanos) throws InterruptedException {
    clock.sleep(Duration.ofMillis(Math.clamp(pauseMillis, 1, events.pollInterval().toMillis())));
    Reply.Progress now = fleet.progress();
    events.acknowledged(now.ok());
    findings.progress(now);
    long before = ended;
    ended = now.ok() + now.failed() + now.indeterminate();
    long nanos = clock.nanos();
    double total = (endNanos - startNanos) / 1e9;
    progress.tick(
        Math.clamp((nanos - startNanos) / 1e9, 0, total),
        total,
        now.attempted(),
        now.ok(),
        (ended - before) * 1e9 / Math.max(1, nanos - lookedNanos),
        nemesis.inForce());
    lookedNanos = nanos;
    return now;
  }
}
