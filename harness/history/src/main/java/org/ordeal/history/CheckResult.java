package org.ordeal.history;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Result of one check of a history.
 *
 * @param check name of the check, such as {@code durability}
 * @param verdict its verdict
 * @param reason one sentence that says why
 * @param operations how many operations it judged
 * @param seconds how long it took
 * @param counts how often each anomaly (or other counted thing) occurred, also beyond those listed
 * @param anomalies the anomalies with their witnesses; at most a bounded number of each name
 * @param details further data of the check (a linearization, a table per queue); plain data
 * @param explanations faults that explain occurrences of anomalies
 * @param inconclusive why there may be more anomalies than it found, as a sentence; null where it
 *     judged everything. A failure that is waived is inconclusive then, and no pass
 * @param waived numbers of the anomalies that the judge has waived, by row of its table
 * @param statuses the obligations that it has ended; null for none. Not stored
 * @param found the anomalies of which {@code anomalies} are the first. Not stored: null stands for
 *     those examples
 */
public record CheckResult(
    String check,
    Verdict verdict,
    String reason,
    long operations,
    double seconds,
    Map<String, Long> counts,
    List<Anomaly> anomalies,
    Map<String, Object> details,
    List<Explanation> explanations,
    @JsonProperty("doubt") @JsonInclude(NON_NULL) @Nullable String inconclusive,
    @JsonInclude(NON_EMPTY) Map<String, Long> waived,
    @JsonIgnore @Nullable ObligationLog statuses,
    @JsonIgnore List<Anomaly> found) {

  /** Number of anomalies of one kind that are stored as examples. */
  public static final int KEPT = 10;

  public CheckResult {
    counts = Map.copyOf(counts);
    anomalies = List.copyOf(anomalies);
    found = found == null ? anomalies : List.copyOf(found);
    details = Map.copyOf(details);
    explanations = List.copyOf(explanations);

    waived = waived == null ? Map.of() : Map.copyOf(waived);
  }

  /** Makes a result of a check that judged everything, and in which no fault explains anything. */
  public CheckResult(
      String check,
      Verdict verdict,
      String reason,
      long operations,
      double seconds,
      Map<String, Long> counts,
      List<Anomaly> anomalies,
      Map<String, Object> details) {
    this(
        check,
        verdict,
        reason,
        operations,
        seconds,
        counts,
        anomalies,
        details,
        List.of(),
        null,
        Map.of(),
        null,
        anomalies);
  }

  /** Returns the result of a check that could not judge anything; {@code reason} is a sentence. */
  public static CheckResult unknown(String check, String reason) {
    return new CheckResult(check, Verdict.UNKNOWN, reason, 0, 0, Map.of(), List.of(), Map.of());
  }

  /** Returns how often an anomaly occurred. */
  public long count(AnomalyKind anomaly) {
    return counts.getOrDefault(anomaly.id(), 0L);
  }

  /**
   * Returns a new set of the kinds of anomaly that were found, except those that clients caused.
   */
  public Set<AnomalyKind> violations() {
    Set<AnomalyKind> kinds = EnumSet.allOf(AnomalyKind.class);
    kinds.removeIf(kind -> count(kind) == 0);
    anomalies.forEach(anomaly -> kinds.add(anomaly.kind()));
    kinds.remove(AnomalyKind.DUPLICATE_BY_CLIENT);
    return kinds;
  }

  /** Returns the same result with another verdict and reason. */
  public CheckResult with(Verdict other, String why) {
    return copy(other, why, inconclusive, waived, statuses, found);
  }

  /**
   * Returns the same result for a check that may not have found all anomalies.
   *
   * @param why as a sentence; null where it judged everything
   */
  public CheckResult withInconclusive(@Nullable String why) {
    return copy(verdict, reason, why, waived, statuses, found);
  }

  /**
   * Returns the same result with the obligations that the check has ended; null drops all that is
   * not stored.
   */
  public CheckResult withStatuses(@Nullable ObligationLog ended) {
    return copy(verdict, reason, inconclusive, waived, ended, ended == null ? anomalies : found);
  }

  /** Returns the same result with the numbers of its waived anomalies, by row of the table. */
  public CheckResult withWaived(Map<String, Long> rows) {
    return copy(verdict, reason, inconclusive, rows, statuses, found);
  }

  private CheckResult copy(
      Verdict other,
      String why,
      @Nullable String whyInconclusive,
      Map<String, Long> rows,
      @Nullable ObligationLog ended,
      List<Anomaly> all) {
    return new CheckResult(
        check,
        other,
        why,
        operations,
        seconds,
        counts,
        anomalies,
        details,
        explanations,
        whyInconclusive,
        rows,
        ended,
        all);
  }

  /**
   * Returns the same result with other anomalies in place of {@link #found}, and counts that
   * follow.
   */
  public CheckResult withFound(List<Anomaly> others) {
    Map<String, Long> numbers = new HashMap<>(counts);
    found.forEach(
        one ->
            numbers.computeIfPresent(one.kind().id(), (id, count) -> count > 1 ? count - 1 : null));
    others.forEach(one -> numbers.merge(one.kind().id(), 1L, Long::sum));
    return listing(others, numbers);
  }

  /**
   * Returns the same result with all the anomalies that it has counted; the examples and the
   * explanations follow from them.
   */
  public CheckResult listing(List<Anomaly> all) {
    return listing(all, counts);
  }

  private CheckResult listing(List<Anomaly> all, Map<String, Long> numbers) {
    Map<AnomalyKind, Integer> listed = new HashMap<>();
    Map<Explanation, Long> explained = new LinkedHashMap<>();
    List<Anomaly> examples = new ArrayList<>();
    for (Anomaly one : all) {
      if (listed.merge(one.kind(), 1, Integer::sum) <= KEPT) {
        examples.add(one.explainedBy(null));
      }
      if (one.explanation() != null) {
        explained.merge(one.explanation(), 1L, Long::sum);
      }
    }
    List<Explanation> sums = new ArrayList<>();
    explained.forEach(
        (why, n) -> sums.add(new Explanation(why.anomaly(), n, why.faults(), why.alsoNeeded())));
    return new CheckResult(
        check,
        verdict,
        reason,
        operations,
        seconds,
        numbers,
        examples,
        details,
        sums,
        inconclusive,
        waived,
        statuses,
        all);
  }
}
