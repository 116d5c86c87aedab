package org.ordeal.runner.load;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Operation;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Sighting;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.recorder.HistoryMerge;

/**
 * The wait for delayed messages, open transactions and consumer groups. It ends by what the clients
 * have recorded, since each store keeps such messages in another way.
 */
final class HeldMessages {

  /** Twice the longest delay of a workload, for a run whose own timeout is shorter. */
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(20);

  private static final Duration PAUSE = Duration.ofMillis(700);

  private HeldMessages() {}

  /**
   * Waits until no message is awaited, or none has come for long. Clients follow meanwhile.
   *
   * @param events of the nemesis
   * @param dropped values that a broker has logged as dropped. They are judged as any other
   * @param timeout the run's time for a recovery. It does not pass while a clock is wrong
   */
  static void await(
      List<Path> clients, Iterable<Operation> events, Set<String> dropped, Duration timeout)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    long changed = start;
    long took = 0;
    for (long before = -1; before != 0; ) {
      // Reading the logs must leave processor time to the cluster, also where it takes no time.
      Thread.sleep(PAUSE.plusNanos(Math.max(took, (System.nanoTime() - start) / 4)));
      long begun = System.nanoTime();
      History history = History.of(HistoryMerge.open(clients, events.iterator()));
      Duration waited = Duration.ofNanos(begun - start);
      long ofGroups = mayCome(GroupsCheck.awaited(history), dropped, waited);
      long left = ofGroups + mayCome(awaited(history), dropped, waited);
      long now = System.nanoTime();
      took = now - begun;
      long limit =
          Math.max(
              timeout.toNanos(), (ofGroups > 0 ? Stalls.GROUP_TIMEOUT : MIN_TIMEOUT).toNanos());
      boolean skewed = now - start < FinalRead.MAX_TIMEOUTS * limit && hasWrongClock(history);
      changed = left == before && !skewed ? changed : now;
      before = left;
      if (now - changed > limit) {
        return;
      }
    }
  }

  /**
   * Returns the held messages that were acknowledged, and neither rolled back, nor received since
   * the last time that their queue was read from its beginning.
   */
  static List<String> awaited(History history) {
    // A fault may have taken what an earlier reader had.
    Map<String, Integer> rereadAt = new HashMap<>();
    history
        .all(PollOp.class)
        .filter(poll -> poll.from() == 0)
        .forEach(poll -> rereadAt.merge(poll.key(), poll.invokedAt(), Math::max));
    Predicate<Sighting> counts =
        seen ->
            seen.path() == ReadPath.POLL
                && seen.completedAt() > rereadAt.getOrDefault(seen.key(), -1);
    return history
        .ok(SendOp.class)
        .filter(SendOp::held)
        .map(SendOp::message)
        .filter(message -> message.decided(TransactionDecision.ROLLBACK).findAny().isEmpty())
        .filter(message -> history.sightings(message).noneMatch(counts))
        .map(IndexedMessage::value)
        .toList();
  }

  /** Counts the messages that are worth a longer wait. */
  static long mayCome(List<String> awaited, Set<String> dropped, Duration waited) {
    return awaited.stream()
        .filter(one -> waited.compareTo(MIN_TIMEOUT) < 0 || !dropped.contains(one))
        .count();
  }

  private static boolean hasWrongClock(History history) {
    long since = history.all(Op.class).mapToLong(Op::endNanos).max().orElse(0);
    return FaultTimeline.of(history).during(Disruption.CLOCK_SKEW).overlaps(since, Long.MAX_VALUE);
  }
}
