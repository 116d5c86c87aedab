package org.ordeal.checks.log;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.QueueOffset;

/**
 * Final reads of a history, for checks whose messages are no plain log: tells whether every replica
 * was read to its end, and how they differ.
 *
 * <p>Not thread-safe.
 */
public final class ReplicaFinalReads {

  private final LogPass pass;

  /** Reads the final read of a history. */
  public ReplicaFinalReads(History history) {
    pass = new LogPass(history, Op::isFinalRead);
  }

  /** Returns why not every replica was read to its end; empty where each was. */
  public Optional<String> incomplete() {
    return lacking(queue -> true, QueueLog::complete);
  }

  /**
   * Returns why it is not known of every message of some queues if any replica serves it. Replicas
   * that end a queue before others do are not complete, but say so much.
   */
  public Optional<String> undecided(Predicate<String> queues) {
    return lacking(queues, QueueLog::decided);
  }

  private Optional<String> lacking(Predicate<String> keys, Predicate<QueueLog> enough) {

    List<QueueLog> queues =
        pass.queues.values().stream().filter(queue -> keys.test(queue.key)).toList();
    return queues.isEmpty()
        ? Optional.of("no final read")
        : queues.stream().filter(enough.negate()).findFirst().map(QueueLog::whyIncomplete);
  }

  /**
   * Returns whether each replica of a queue returned a value at an offset in its last final read.
   */
  public boolean onEveryReplica(String queue, long offset, IndexedMessage message) {
    QueueLog log = pass.queues.get(queue);
    return log != null
        && log.reads()
            .allMatch(read -> read.serves(offset, message) || pass.expiry.on(read, offset, -1));
  }

  /**
   * Returns whether a message at an unknown place may have expired: it is old enough, and a node
   * has deleted the beginning of a queue.
   *
   * @param sentAt position of its send in the history
   */
  public boolean mayHaveExpired(long sentAt) {
    return pass.expiry.isOld(sentAt)
        && pass.queues.values().stream()
            .flatMap(QueueLog::reads)
            .anyMatch(finalRead -> pass.expiry.on(finalRead, 0, sentAt));
  }

  /** Returns whether some replica begins a queue behind an offset. */
  public boolean beginsBehind(QueueOffset place) {
    QueueLog log = pass.queues.get(place.queue());
    return log != null && log.reads().anyMatch(read -> place.offset() < read.min);
  }

  /** Compares the replicas of every queue; call it once. */
  public void compare(AnomalyCollector differences) {
    pass.queues.values().forEach(new ReplicaComparison(pass, differences)::compare);
  }
}
