package org.ordeal.suite.gate;

import static org.ordeal.history.AnomalyKind.DAMAGED_STORE;
import static org.ordeal.history.AnomalyKind.GONE_AFTER_RESTART;
import static org.ordeal.history.AnomalyKind.LOST;
import static org.ordeal.history.AnomalyKind.UNREADABLE;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Results.DefectMatch;
import org.ordeal.history.Results.Failure;
import org.ordeal.verdict.findings.KnownDefects;

/**
 * A known defect that a policy accepts.
 *
 * @param defectId its id
 * @param messages most acknowledged messages that it may cost one run; 0 unless the policy says so
 * @param anomalies most anomalies of one run that follow from no such loss; 0 likewise
 * @param expires the last day on which it is accepted
 */
record AcceptedDefect(int line, String defectId, long messages, long anomalies, LocalDate expires) {
  static final List<String> KEYS = List.of("finding", "messages", "anomalies", "expires");

  static AcceptedDefect of(PolicyEntry entry) {
    Stream<String> ids = KnownDefects.all().stream().map(defectId -> defectId.id());
    return new AcceptedDefect(
        entry.line(),
        entry
            .value("finding", PolicyEntry.among("finding", ids))
            .orElseThrow(() -> entry.error("A known finding needs its id, as in 'finding: ID'.")),
        entry.count("messages").orElse(0L),
        entry.count("anomalies").orElse(0L),
        entry.value("expires", LocalDate::parse).orElse(LocalDate.MAX));
  }

  /** Returns the id of the defect that a failure shows; empty for a new failure. */
  static String id(Failure failure) {
    return Optional.ofNullable(failure.known()).map(DefectMatch::id).orElse("");
  }

  /** Returns the id of the defect that crash images show; empty for a new failure. */
  static String id(FailureGroup group) {
    return Optional.ofNullable(group.known()).map(DefectMatch::id).orElse("");
  }

  /** Returns why a failure with this id is not accepted, given its messages and anomalies. */
  Optional<String> objection(long cost, long found, LocalDate today) {
    String entry = "line %d (%s)".formatted(line, defectId);
    if (today.isAfter(expires)) {
      return Optional.of("%s expired on %s".formatted(entry, expires));
    }
    if (found > anomalies) {
      return Optional.of("%s accepts %d anomalies, not %d".formatted(entry, anomalies, found));
    }
    return cost > messages
        ? Optional.of("%s accepts %d missing messages, not %d".formatted(entry, messages, cost))
        : Optional.empty();
  }

  /**
   * Returns the missing messages of a run that neither a waiver nor another defect accounts for. If
   * there are any, the stores may show more of them than the clients have seen.
   */
  static long messages(String id, JudgedRun run) {
    long own = 0;
    // The repetition of a spoiled run decides what this run could not read.
    long others =
        run.results().waivedMissing() + (run.spoiled() ? run.results().messages().undecided() : 0);
    // Skips count for the loss that they follow from. Any other undelivered message is an anomaly.
    if (run.results().failures().stream()
        .filter(failure -> id(failure).equals(id) && count(failure, LOST, UNREADABLE) > 0)
        .allMatch(failure -> count(failure, AnomalyKind.SKIPPED) == 0)) {
      others += run.results().undelivered().count(Obligations.ObligationState.VIOLATED);
    }
    for (Failure failure : run.results().failures()) {
      long missing = count(failure, LOST, UNREADABLE, GONE_AFTER_RESTART);
      // The totals of a run count a held message that never came as lost or unreadable.
      missing +=
          failure.evidence().incidents().stream()
              .filter(
                  one ->
                      one.kind() == AnomalyKind.NEVER_ASKED
                          || (one.kind() == AnomalyKind.NEVER_DELIVERED
                              && one.check().equals("delay")))
              .count();
      own += id(failure).equals(id) ? missing : 0;
      others += id(failure).equals(id) ? 0 : missing;
    }
    long missing = Math.max(own, run.results().missingMessages() - others);
    return missing == 0 ? 0 : Math.max(missing, count(id, run, DAMAGED_STORE));
  }

  /** Returns the anomalies of a defect in a run that follow from no missing message. */
  static long anomalies(String id, JudgedRun run) {
    long ofMessages = messages(id, run) == 0 ? 0 : count(id, run, DAMAGED_STORE);
    return count(id, run, AnomalyKind.values()) - ofMessages;
  }

  /** Counts some kinds of anomaly in those failures of a defect that have lost no message. */
  private static long count(String id, JudgedRun run, AnomalyKind... kinds) {
    return run.results().failures().stream()
        .filter(failure -> id(failure).equals(id) && count(failure, LOST, UNREADABLE) == 0)
        .mapToLong(failure -> count(failure, kinds))
        .sum();
  }

  private static long count(Failure failure, AnomalyKind... kinds) {
    return Stream.of(kinds).mapToLong(kind -> failure.anomalies().getOrDefault(kind, 0L)).sum();
  }
}
