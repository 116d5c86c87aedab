package org.ordeal.campaigns.gate;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultProof;
import org.ordeal.history.LossCause;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;

/**
 * A failure that a release accepts until a date, up to a bound.
 *
 * @param anomalies names of anomalies, or {@value #UNRECOVERED}
 * @param system {@code rocketmq} fits {@code rocketmq:5.1.0}; empty for any
 * @param faults those that lead to the failure; empty for runs without faults
 * @param messages most occurrences of the anomaly; of nodes that stay down, undecided messages
 * @param windowMillis longest time in which the missing messages were acknowledged, and their age
 *     when the fault began. At least one of the two bounds is present
 * @param expires the last day on which the failure is accepted
 */
record KnownFinding(
    int line,
    List<String> anomalies,
    String system,
    List<DemandedFault> faults,
    Optional<Long> messages,
    Optional<Double> windowMillis,
    String reason,
    LocalDate expires) {

  static final List<String> KEYS =
      List.of("anomaly", "system", "fault", "messages", "window", "reason", "expires");

  /** Stands among the anomalies for nodes that do not come back. */
  private static final String UNRECOVERED = "unrecovered";

  static KnownFinding of(PolicyEntry entry) {
    Stream<String> kinds =
        Stream.of(AnomalyKind.values()).filter(k -> k != AnomalyKind.OTHER).map(AnomalyKind::id);
    List<String> anomalies =
        entry.list(
            "anomaly", PolicyEntry.among("anomaly", Stream.concat(kinds, Stream.of(UNRECOVERED))));
    entry.require("anomaly", "fault", "reason", "expires");
    LocalDate expires = entry.value("expires", LocalDate::parse).orElseThrow();
    if (entry.count("messages").isEmpty() && entry.millis("window").isEmpty()) {
      throw entry.error(
          "A known finding needs a bound, such as 'messages: 100' or 'window: 2s'; without one it would accept the loss of everything.");
    }
    boolean none = entry.list("fault", name -> name).equals(List.of("none"));
    return new KnownFinding(
        entry.line(),
        anomalies,
        Scope.system(entry),
        none ? List.of() : entry.list("fault", DemandedFault::parse),
        entry.count("messages"),
        entry.millis("window"),
        entry.value("reason", text -> text).orElseThrow(),
        expires);
  }

  /** Returns the anomaly that the others of a failure follow from; empty where none is named. */
  static Optional<String> cause(Failure failure) {
    return failure.unrecovered().isEmpty()
        ? worst(failure).map(anomaly -> anomaly.getKey().id())
        : Optional.of(UNRECOVERED);
  }

  private static Optional<Map.Entry<AnomalyKind, Long>> worst(Failure failure) {
    return failure.anomalies().entrySet().stream().min(Comparator.comparing(Map.Entry::getKey));
  }

  boolean isAbout(Failure failure, JudgedRun run) {
    return run.stored().isOf(system) && cause(failure).filter(anomalies::contains).isPresent();
  }

  /** Returns why this finding does not cover a failure that it is about; empty if it does. */
  Optional<String> objection(Failure failure, JudgedRun run, LocalDate today) {
    if (today.isAfter(expires)) {
      return Optional.of("expired on " + expires);
    }
    List<FaultProof> own =
        faults.stream()
            .flatMap(fault -> fault.in(run).stream())
            .filter(proof -> run.record(proof).took())
            .toList();
    if (!blames(own, failure, run)) {
      return Optional.of("does not name every fault that may have caused it");
    }
    long size =
        worst(failure).map(Map.Entry::getValue).orElse(run.results().messages().undecided());
    if (messages.filter(most -> size > most).isPresent()) {
      return Optional.of("accepts %d messages, not %d".formatted(messages.get(), size));
    }
    return windowMillis
        .filter(millis -> size > 0 && !within((long) (millis * 1e6), failure, own, run))
        .map(
            millis -> "accepts only messages of the last %.0f ms before a fault".formatted(millis));
  }

  /**
   * Returns whether the named faults, and no others, caused a failure. A loss must be attributed to
   * them. Any other failure may come from each fault that can take messages.
   */
  private boolean blames(List<FaultProof> own, Failure failure, JudgedRun run) {
    if (faults.isEmpty()) {
      return run.results().faults().isEmpty();
    }
    if (failure.anomalies().containsKey(AnomalyKind.LOST)) {
      long attributed = own.stream().mapToLong(proof -> lost(proof.exposed())).sum();
      // A round of a series may show a loss that the whole history does not.
      long all = run.results().proven().stream().mapToLong(proof -> lost(proof.exposed())).sum();
      return attributed >= Math.max(1, Math.max(all, lost(run.results().obligations())));
    }
    return own.stream().flatMap(p -> p.nodes().stream()).anyMatch(hit -> !hit.group().isEmpty())
        && run.results().proven().stream()
            .filter(p -> !own.contains(p))
            .noneMatch(
                p -> p.verdict() == Verdict.FAIL || p.traits().takes(LossCause.UNREPLICATED));
  }

  private static long lost(Obligations obligations) {
    return obligations.only(c -> c.reason().equals(AnomalyKind.LOST.id())).count(State.BROKEN);
  }

  private static boolean within(long nanos, Failure failure, List<FaultProof> own, JudgedRun run) {
    Failure.Span span = failure.acknowledged();
    return span != null
        && span.toNanos() - span.fromNanos() <= nanos
        && own.stream()
            .anyMatch(
                proof -> Math.abs(run.record(proof).startNanos() - span.fromNanos()) <= nanos);
  }

  String words() {
    return "%s (line %d, until %s): %s"
        .formatted(String.join(", ", anomalies), line, expires, reason);
  }
}
