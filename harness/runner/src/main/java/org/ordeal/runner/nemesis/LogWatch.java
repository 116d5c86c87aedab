package org.ordeal.runner.nemesis;

import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.FILLS_DISK;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.STOPS_WRITES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.runner.clock.RepeatedTask;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.load.CommitLogTail;
import org.ordeal.runner.plan.FaultCatalogue;

/**
 * Measures the facts that waivers rest on: which messages each broker has in its files.
 *
 * <p>No fact may depend on a broker's own recovery. So the logs are followed all the time, and what
 * a follower had is known before it takes over. The files that a fault has harmed are read before
 * the broker is started on them. The history gets a {@link LogRead} then, at each new leader, and
 * at the end of each fault.
 */
public final class LogWatch implements AutoCloseable {

  /** Far shorter than an election, in which a follower gets no messages. */
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final RunningCluster cluster;
  private final NemesisJournal journal;
  private final RunClock clock;
  private final List<FaultAction> actions;
  private final FaultCatalogue catalogue;
  private final Map<String, CommitLogTail> logs = new TreeMap<>();
  private volatile boolean closed;
  private @Nullable RepeatedTask readings;
  private volatile long reportedTurns;

  LogWatch(
      RunningCluster cluster,
      NemesisJournal journal,
      RunClock clock,
      List<FaultAction> actions,
      FaultCatalogue catalogue) {
    this.cluster = cluster;
    this.journal = journal;
    this.clock = clock;
    this.actions = actions;
    this.catalogue = catalogue;
  }

  /** Watches until {@link #close}. Call it once, before the first fault. */
  public void start() {
    for (ClusterNode node : cluster.brokerNodes()) {
      logs.put(node.name(), new CommitLogTail(node.name(), node.store(), clock::nanos));
    }
    cluster.claims().beforeStart(this::beforeStart);
    readings = new RepeatedTask(clock, "logs", () -> INTERVAL, this::followAll);
  }

  private void followAll() {
    long turns = journal.turns();
    boolean due = (closed || turns > reportedTurns) && faulted();
    reportedTurns = turns;
    logs.forEach((node, log) -> follow(node, log, due));
  }

  private boolean faulted() {
    return actions.stream().anyMatch(one -> one.stage != null);
  }

  private void follow(String node, CommitLogTail log, boolean report) {
    log.attend(faulted());
    try {
      if (!cluster.claims().isDown(node)) {
        requireReadable(node, "");
        log.follow(report, () -> !cluster.claims().isDown(node));
        write(log, node, report);
      }
    } catch (IOException | UncheckedIOException unreadable) {
      if (report) {
        journal.write(unread(node, false, unreadable));
      }
    }
  }

  /** Events must be written in the order in which they were made: each builds on the last. */
  private void write(CommitLogTail log, String node, boolean report) {
    synchronized (log) {
      if (report && !cluster.claims().isDown(node)) {
        journal.write(log.report());
      }
    }
  }

  private void beforeStart(String node, String order, Map<String, Long> dropped) {
    CommitLogTail log = logs.get(node);
    FaultAction fault =
        actions.stream().filter(one -> one.id().equals(order)).findAny().orElse(null);
    if (closed || log == null || fault == null || !fault.entry.traits().destroys()) {
      return;
    }
    Injection injection = fault.injection;
    Map<String, Long> damaged = injection == null ? null : injection.damaged().get(node);
    Map<String, Long> damage = new HashMap<>(dropped);
    try {
      requireReadable(node, order);
      if (damaged != null) {
        damaged.forEach((file, offset) -> damage.merge(file, offset, Math::min));
      } else if (fault.entry.traits().has(DAMAGES_FILES)) {
        throw new IOException("The fault does not tell which bytes it has damaged.");
      }
      synchronized (log) {
        journal.write(log.afterLoss(damage));
      }
    } catch (IOException | UncheckedIOException unreadable) {
      journal.write(unread(node, true, unreadable));
    }
  }

  /** Refuses a disk on which a read might hang, or count as evidence of the fault. */
  void requireReadable(String node, String except) throws IOException {
    for (FaultAction fault : actions) {
      FaultTraits traits = fault.entry.traits();
      if (fault.stage != null
          && !fault.finished
          && !fault.id().equals(except)
          && (fault.nodes().isEmpty() || fault.nodes().contains(node))
          && !traits.has(SLOWS_SYNCS, FILLS_DISK, STOPS_WRITES, DROPS_UNSYNCED)
          && !traits.has(DAMAGES_FILES, ROLLS_BACK_FILES)
          && catalogue.named(fault.entry.fault()).needs().contains(FaultRequirement.DISK)) {
        throw new IOException("Its disk is under the fault %s.".formatted(fault.entry.fault()));
      }
    }
  }

  private static LogRead unread(String node, boolean afterLoss, Exception why) {
    return new LogRead(
        node, afterLoss, new MessageSet(), new MessageSet(), String.valueOf(why.getMessage()));
  }

  /** Returns once the last reading is in the history. */
  @Override
  public void close() {
    if (readings != null) {
      readings.close();
      closed = true;
      new RepeatedTask(clock, "last logs", () -> INTERVAL, this::followAll).close();
    }
  }
}
