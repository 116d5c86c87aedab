package org.ordeal.checks.delivery;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.checks.explanation.Risk;
import org.ordeal.checks.explanation.RiskInterval;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.text.Plurals;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.Sighting;

/**
 * Finds the further copies of messages that a broker held back. A broker first moves such a message
 * to its queue and then stores its progress, so a fault in between makes a copy. A transactional
 * message never has more copies than commits were sent.
 */
final class Duplicates {
  /**
   * Time after which a broker gives up a write and repeats it: DLedger's {@code maxWaitAckTimeMs}.
   */
  private static final long WRITE_TIMEOUT_NANOS = 2_500_000_000L;

  /** One restart can repeat both steps of a timer: into the wheel, and out of it. */
  private static final int COPIES_PER_FAULT = 2;

  private Duplicates() {}

  /** Reports each message of which the final read returned a further copy. */
  static void report(History history, AnomalyCollector anomalies, AnomalyJudge judge) {
    Map<QueueOffset, Long> overtaken = overtaken(history);
    for (IndexedMessage message : history.messages()) {
      SendOp send = history.send(message);
      if (send == null || history.finalPlaces(message).size() < 2) {
        continue;
      }
      Set<QueueOffset> places = new HashSet<>(history.finalPlaces(message));
      List<Sighting> copies =
          history
              .sightings(message)
              .filter(seen -> seen.isDirect() && places.remove(seen.place()))
              .toList();
      for (int i = 1; i < copies.size(); i++) {
        Sighting seen = copies.get(i);
        long commits =
            message
                .decided(TransactionDecision.COMMIT)
                .filter(commit -> commit.invokedAt() < seen.completedAt())
                .count();
        boolean tooMany = commits > 0 && commits <= i;
        long since = commits > 0 ? 0 : overtaken.getOrDefault(seen.place(), 0L);
        if (tooMany || !judge.waives(risks(send, copies, i, commits > 0, since))) {
          String why =
              tooMany
                  ? "as copy %d after %s".formatted(i + 1, Plurals.counted(commits, "commit"))
                  : "which no waiver covers";
          long seconds = (seen.endNanos() - copies.get(i - 1).endNanos()) / GroupModel.SECOND;
          anomalies.add(
              AnomalyKind.DUPLICATE,
              seen.key(),
              "Message %s came to its queue again after %d s, %s.".formatted(message, seconds, why),
              AnomalyDetails.of(message.value()),
              copies.get(i - 1).witness(),
              seen.witness());
          break;
        }
      }
    }
  }

  /**
   * Returns for each place when the newest message was sent that stands before it, in its queue and
   * with its delay level; all timers are one level. A broker replays a level before it goes on,
   * however slow it or its reader is.
   */
  private static Map<QueueOffset, Long> overtaken(History history) {
    Map<QueueOffset, Long> overtaken = new HashMap<>();
    Map<List<?>, Long> newest = new HashMap<>();
    Stream<Sighting> stored = history.finalReads().flatMap(read -> read.sightings().stream());
    for (Sighting seen : stored.sorted(Comparator.comparingLong(Sighting::offset)).toList()) {
      SendOp send = history.send(seen.message());
      if (send != null) {
        long level = send.delayMillis() % 1_000 == 0 ? send.delayMillis() : -1;
        long sent = newest.merge(List.of(seen.key(), level), send.startNanos(), Math::max);
        overtaken.put(seen.place(), sent);
      }
    }
    return overtaken;
  }

  /**
   * The cause of a copy was not over at {@code since}, but for the lateness that any delayed
   * message may have.
   */
  private static RiskInterval[] risks(
      SendOp send, List<Sighting> copies, int copy, boolean committed, long since) {
    long recent = since - DelayCheck.LATE_TIMEOUT.toNanos();
    long overdue = copies.get(0).endNanos() - send.startNanos() - send.delayMillis() * 1_000_000;
    long replays = committed ? 1 : Math.max(1, copy - Math.max(0, overdue) / WRITE_TIMEOUT_NANOS);
    return Stream.of(Risk.HELD_MESSAGE, committed ? Risk.REPEATED_COMMIT : Risk.DELAY_PROGRESS)
        .map(risk -> risk.during(send.startNanos(), copies.get(copy).endNanos()))
        .map(risk -> risk.changedAt(copies.get(copy - 1).endNanos()).in(copies.get(copy).key()))
        .map(risk -> risk.times(1 + (replays - 1) / COPIES_PER_FAULT))
        .map(at -> at.and(at.risk().during(recent, at.toNanos()).of(at.subject())))
        .toArray(RiskInterval[]::new);
  }
}
