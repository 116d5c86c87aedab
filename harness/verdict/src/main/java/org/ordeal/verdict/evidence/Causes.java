package org.ordeal.verdict.evidence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.Results.Failure;
import org.ordeal.verdict.evidence.Accounts.Violation;

/**
 * Groups the anomalies of failed checks by cause, a sentence each. What follows from a loss, such
 * as an offset that is given out again, gets no separate entry. Immutable.
 */
public record Causes(List<FaultRecord> faults, List<Violation> violations) {

  /** Anomalies that follow from a loss of the same messages, in any check. */
  private static final Set<AnomalyKind> DETAILS_OF_LOSS =
      EnumSet.of(AnomalyKind.TRUNCATED, AnomalyKind.CONSUMED_THEN_LOST);

  /** Anomalies that follow from a loss as often as there are missing messages. */
  private static final Set<AnomalyKind> ONE_FOR_EACH_MISSING =
      EnumSet.of(AnomalyKind.NEVER_DELIVERED, AnomalyKind.COMMITTED_MISSING);

  /** Anomalies that only a final read shows, whichever operations prove them. */
  private static final Set<AnomalyKind> SHOWN_BY_FINAL_READ =
      EnumSet.of(
          AnomalyKind.TRUNCATED,
          AnomalyKind.CONSUMED_THEN_LOST,
          AnomalyKind.OFFSET_GAP,
          AnomalyKind.DIVERGENCE,
          AnomalyKind.NEVER_DELIVERED,
          AnomalyKind.COMMITTED_MISSING,
          AnomalyKind.NEVER_ASKED);

  /** The value that clients record for a message of another queue. */
  private static final Pattern MISPLACED = Pattern.compile("misplaced:(\\S+/\\d+):([\\w#]+)");

  /**
   * Prepares the analysis of a run.
   *
   * @param faults of the run, in order of the schedule
   * @param violations its obligations that did not hold
   */
  public Causes {
    faults = List.copyOf(faults);
  }

  /** Returns whether only a final read shows an anomaly, so that its operations do not date it. */
  public static boolean shownByFinalRead(AnomalyKind kind) {
    return SHOWN_BY_FINAL_READ.contains(kind);
  }

  /**
   * Returns a failure where nodes or groups did not come back.
   *
   * @param unrecovered their names; may be empty
   */
  public List<Failure> ofUnrecovered(List<String> unrecovered) {
    if (unrecovered.isEmpty()) {
      return List.of();
    }
    String cause =
        faults.stream()
            .filter(
                fault ->
                    fault.tookEffect() && fault.nodes().stream().anyMatch(unrecovered::contains))
            .max(Comparator.comparingLong(FaultRecord::startNanos))
            .map(fault -> FaultText.message(fault) + " ")
            .orElse("");
    return List.of(
        new Failure(
            "%s%s did not recover after all faults were healed."
                .formatted(cause, FaultText.names(unrecovered)),
            Map.of(),
            unrecovered));
  }

  /** Returns a failure for each cause; empty where nothing failed. */
  public List<Failure> of(Collection<CheckResult> failed) {
    Map<AnomalyKind, Long> found = new EnumMap<>(AnomalyKind.class);
    Map<AnomalyKind, Long> explained = new EnumMap<>(AnomalyKind.class);
    Map<AnomalyKind, Anomaly> examples = new EnumMap<>(AnomalyKind.class);
    List<Failure> failures = new ArrayList<>();
    for (CheckResult check : failed) {
      check.anomalies().forEach(anomaly -> examples.putIfAbsent(anomaly.kind(), anomaly));
      Set<AnomalyKind> kinds = check.violations();
      for (AnomalyKind kind : kinds) {
        // Two checks may see the same messages.
        found.merge(kind, Math.max(1, check.count(kind)), Math::max);
        explained.merge(kind, explained(check, kind), Math::max);
      }
      if (kinds.isEmpty()) {
        failures.add(new Failure(check.check() + ": " + asSentence(check.reason()), Map.of()));
      }
    }
    failures.addAll(0, missing(found, explained, failed));
    found.forEach(
        (kind, count) -> {
          Anomaly example = examples.get(kind);
          if (count > 0) {
            String message =
                example == null
                    ? "%s was found %d times: %s".formatted(kind.id(), count, kind.meaning())
                    : cause(kind) + describe(example, count);
            failures.add(new Failure(message, Map.of(kind, count)));
          }
        });
    return failures;
  }

  /**
   * Takes missing messages out of what was found, with everything that follows from them.
   *
   * @param found occurrences by anomaly; those that are reported here are taken away
   * @param explained occurrences that a fault explains
   */
  private List<Failure> missing(
      Map<AnomalyKind, Long> found,
      Map<AnomalyKind, Long> explained,
      Collection<CheckResult> failed) {
    Losses losses = new Losses(faults, violations);
    List<Failure> failures = new ArrayList<>();
    for (AnomalyKind kind : List.of(AnomalyKind.LOST, AnomalyKind.UNREADABLE)) {
      Long count = found.remove(kind);
      if (count != null) {
        failures.addAll(losses.of(kind, count));
      }
    }
    if (failures.isEmpty()) {
      return failures;
    }
    long gone =
        failures.stream()
            .flatMap(failure -> failure.anomalies().values().stream())
            .mapToLong(Long::longValue)
            .sum();
    Failure first = failures.getFirst();
    Map<AnomalyKind, Long> all = new EnumMap<>(first.anomalies());
    found.replaceAll(
        (kind, count) -> {
          long byFaults = explained.getOrDefault(kind, 0L);
          long alsoGone = Math.min(gone, count - most(failed, kind.inQueue()));
          long following =
              DETAILS_OF_LOSS.contains(kind)
                  ? count
                  : Math.min(
                      count,
                      ONE_FOR_EACH_MISSING.contains(kind)
                          ? Math.max(byFaults, alsoGone)
                          : byFaults);
          if (following > 0) {
            all.put(kind, following);
          }
          return count - following;
        });
    failures.set(0, new Failure(first.message(), all, List.of(), first.acknowledged(), null));
    return failures;
  }

  private static long most(Collection<CheckResult> checks, String count) {
    return checks.stream()
        .mapToLong(check -> check.counts().getOrDefault(count, 0L))
        .max()
        .orElse(0);
  }

  /**
   * Returns the sentence of the fault that took a message which is missing in the end, or nothing.
   */
  private String cause(AnomalyKind kind) {
    return violations.stream()
        .filter(violation -> violation.anomaly() == kind && SHOWN_BY_FINAL_READ.contains(kind))
        .flatMap(violation -> Losses.cause(violation).stream())
        .findFirst()
        .map(fault -> FaultText.message(fault) + " ")
        .orElse("");
  }

  /** Counts the occurrences that a fault explains which has also taken messages. */
  private long explained(CheckResult check, AnomalyKind kind) {
    Set<String> missing = Set.of(AnomalyKind.LOST.id(), AnomalyKind.UNREADABLE.id());
    List<Optional<FaultRecord>> losing =
        violations.stream()
            .filter(violation -> missing.contains(violation.count().reason()))
            .map(Losses::cause)
            .distinct()
            .toList();
    return check.explanations().stream()
        .filter(explanation -> explanation.anomaly() == kind)
        .filter(
            why ->
                violations.isEmpty()
                    || why.faults().stream()
                        .anyMatch(fault -> losing.contains(fault.among(faults))))
        .mapToLong(Explanation::count)
        .sum();
  }

  private String describe(Anomaly example, long count) {
    return "%s%s%s"
        .formatted(
            circumstances(example),
            asSentence(MISPLACED.matcher(example.summary()).replaceAll("$2 of another queue ($1)")),
            count > 1 ? " (%s: %d times.)".formatted(example.kind().id(), count) : "");
  }

  /** Returns when an anomaly showed, and the fault that was active or had been the last. */
  private String circumstances(Anomaly example) {
    Optional<Operation> shown =
        example.operations().stream().max(Comparator.comparingLong(Operation::time));
    if (shown.isEmpty()) {
      return "";
    }
    Operation operation = shown.get();
    if (SHOWN_BY_FINAL_READ.contains(example.kind())
        || operation.f().equals(LogOperations.FINAL_READ)
        || operation.f().equals(LogOperations.FINAL_READ_END)
        || LogOperations.inspects(operation.f())) {
      return "When the queues were read in the end: ";
    }
    String when = "At " + FaultText.seconds(operation.time());
    Optional<FaultRecord> last =
        faults.stream()
            .filter(fault -> fault.tookEffect() && fault.startNanos() <= operation.time())
            .max(Comparator.comparingLong(FaultRecord::startNanos));
    return last.map(fault -> "%s %s: ".formatted(FaultText.message(fault), when))
        .orElse("%s, before any fault: ".formatted(when));
  }

  /** Returns words with a full stop at their end. */
  public static String asSentence(String text) {
    return text.endsWith(".") ? text : text + ".";
  }
}
