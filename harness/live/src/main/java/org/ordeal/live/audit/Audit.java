package org.ordeal.live.audit;

import java.io.IOException;
import java.time.Duration;
import org.ordeal.live.audit.AuditRequest.AuditLoad;
import org.ordeal.live.audit.AuditedBrokers.AuditRecord;
import org.ordeal.live.audit.AuditedBrokers.AuditedState;
import org.ordeal.live.audit.AuditedBrokers.LoadEnd;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.runner.run.RunResults;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.ProcessLog;
import org.ordeal.workloads.ProcessLog.AutoClosing;
import org.ordeal.workloads.control.Reply.LoadProgress;

/**
 * One audit, from its first message to the report.
 *
 * <p>The load goes on until its time is over, the cluster is healthy again, and enough was sent
 * since then. An unreadable message is undecided, never lost: the cluster's operators may not have
 * repaired it yet.
 *
 * @param progress receives the audit's progress
 * @param interruption ends it early
 * @param clock counts from the start of the audit
 */
record Audit(AuditRequest request, Progress progress, Interruption interruption, RunClock clock) {
  /** Name of the file in which the breaker command may record its faults. */
  static final String FAULT_LOG = "faults.log";

  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /** Acknowledgements needed before the breaker command starts, and after the last disturbance. */
  private static final long MIN_ACKNOWLEDGED = 40;

  /**
   * Audits a cluster on the calling thread, and closes the subject.
   *
   * @throws EnvironmentException if the audit's own client or directory fails, or no message goes
   *     through at first
   */
  RunOutcome execute(AuditedBrokers subject) {
    RunDirectory run = subject.directory();
    LoadEnd end = LoadEnd.INTERRUPTED;
    try (AutoClosing _ = ProcessLog.to(run.file("harness.log"))) {
      try (subject) {
        interruption.runBy(Thread.currentThread());
        end = load(subject, subject.start());
        progress.phase("final read");
        subject.finalRead();
      } catch (InterruptedException ended) {
        subject.notRead("The audit was interrupted before the messages were read back.");
      } finally {
        interruption.done(Thread.currentThread());
        Thread.interrupted(); // files cannot be written by a thread that is interrupted
      }
      AuditRecord observed = subject.conclude(end);
      return RunResults.of(run, progress).conclude(observed.history(), observed.evidence());
    } catch (IOException ours) {
      throw new EnvironmentException(
          "The audit was aborted: %s. What was acknowledged is in %s; 'ordeal audit resume' reads it back."
              .formatted(ours.getMessage(), run.path()),
          ours);
    }
  }

  /** Sends until the time is over, all faults have ended, and the cluster has recovered. */
  private LoadEnd load(AuditedBrokers subject, AuditClient sends)
      throws IOException, InterruptedException {
    progress.phase("load");
    AuditLoad load = request.load();
    RunDirectory run = subject.directory();
    String command = request.breaker().command();
    BreakerCommand breaker = null;
    long start = clock.nanos();
    boolean wasHealthy = true;
    try {
      for (long beforeRecovery = 0; ; clock.sleep(POLL_INTERVAL)) {
        // First: the command must not start until an observation has followed enough messages.
        LoadProgress now = sends.progress();
        AuditedState state = subject.observe();
        boolean healthy = state != AuditedState.DISTURBED;
        Duration elapsed = Duration.ofNanos(clock.nanos() - start);
        tick(elapsed, now, healthy);
        // Some of the acknowledgements at the first healthy observation are from before it.
        beforeRecovery = healthy && wasHealthy ? beforeRecovery : now.acknowledged();
        wasHealthy = healthy;
        if (command != null && breaker == null && now.acknowledged() >= MIN_ACKNOWLEDGED) {
          progress.log("run " + command);
          breaker =
              BreakerCommand.start(
                  command, run.file("during.log"), run.file(FAULT_LOG), System.getenv());
        }
        boolean last = elapsed.compareTo(load.time().plus(load.recovery())) >= 0;
        boolean emptied = state == AuditedState.EMPTIED;
        boolean recovered = emptied || now.acknowledged() - beforeRecovery >= MIN_ACKNOWLEDGED;
        // A command that is ended too early may leave brokers stopped.
        boolean done = recovered && (breaker == null || !breaker.running());
        if (last || (done && elapsed.compareTo(load.time()) >= 0)) {
          String failure = breaker == null ? "" : breaker.failure().orElse("");
          long acknowledged = sends.stop(2 * MarkedSends.SEND_TIMEOUT.toMillis()).acknowledged();
          return new LoadEnd(clock.nanos(), acknowledged, failure);
        }
      }
    } finally {
      progress.end();
      if (breaker != null) {
        breaker.close();
      }
    }
  }

  private void tick(Duration elapsed, LoadProgress now, boolean healthy) {
    double seconds = elapsed.toMillis() / 1e3;
    double total = Math.max(seconds, request.load().time().toMillis() / 1e3);
    double rate = now.attempted() / Math.max(1, seconds);
    progress.tick(
        seconds, total, now.attempted(), now.ok(), rate, healthy ? "" : "cluster disturbed");
  }
}
