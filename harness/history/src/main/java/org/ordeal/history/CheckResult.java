package org.ordeal.history;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.HashMap;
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
 * @param occurrences when anomalies showed, where an excuse may depend on it
 * @param doubt why there may be more anomalies than it found, as a sentence; null where it judged
 *     everything. A failure that is excused is in doubt then, and no pass
 * @param endings the obligations that it has ended; null for none. Not stored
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
    List<Occurrences> occurrences,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String doubt,
    @JsonIgnore @Nullable Endings endings) {

  public CheckResult {
    counts = Map.copyOf(counts);
    anomalies = List.copyOf(anomalies);
    details = Map.copyOf(details);
    explanations = List.copyOf(explanations);
    occurrences = List.copyOf(occurrences);
    assert explainsNoMore(counts, explanations) : check + ": " + counts + ", " + explanations;
  }

  /** An occurrence that was explained twice would excuse another one that has no explanation. */
  private static boolean explainsNoMore(Map<String, Long> counts, List<Explanation> explanations) {
    Map<String, Long> explained = new HashMap<>();
    explanations.forEach(
        explanation -> explained.merge(explanation.anomaly().id(), explanation.count(), Long::sum));
    return explained.entrySet().stream()
        .allMatch(entry -> entry.getValue() <= counts.getOrDefault(entry.getKey(), 0L));
  }

  /** Makes a result of a check that ends no obligation. */
  public CheckResult(
      String check,
      Verdict verdict,
      String reason,
      long operations,
      double seconds,
      Map<String, Long> counts,
      List<Anomaly> anomalies,
      Map<String, Object> details,
      List<Explanation> explanations,
      List<Occurrences> occurrences,
      @Nullable String doubt) {
    this(
        check,
        verdict,
        reason,
        operations,
        seconds,
        counts,
        anomalies,
        details,
        explanations,
        occurrences,
        doubt,
        null);
  }

  /** Makes a result of a check that judged everything. */
  public CheckResult(
      String check,
      Verdict verdict,
      String reason,
      long operations,
      double seconds,
      Map<String, Long> counts,
      List<Anomaly> anomalies,
      Map<String, Object> details,
      List<Explanation> explanations,
      List<Occurrences> occurrences) {
    this(
        check,
        verdict,
        reason,
        operations,
        seconds,
        counts,
        anomalies,
        details,
        explanations,
        occurrences,
        null);
  }

  /** Makes a result in which no anomaly has a time. */
  public CheckResult(
      String check,
      Verdict verdict,
      String reason,
      long operations,
      double seconds,
      Map<String, Long> counts,
      List<Anomaly> anomalies,
      Map<String, Object> details,
      List<Explanation> explanations) {
    this(
        check,
        verdict,
        reason,
        operations,
        seconds,
        counts,
        anomalies,
        details,
        explanations,
        List.of());
  }

  /** Makes a result in which no fault explains anything. */
  public CheckResult(
      String check,
      Verdict verdict,
      String reason,
      long operations,
      double seconds,
      Map<String, Long> counts,
      List<Anomaly> anomalies,
      Map<String, Object> details) {
    this(check, verdict, reason, operations, seconds, counts, anomalies, details, List.of());
  }

  /** Returns how often an anomaly occurred. */
  public long count(AnomalyKind anomaly) {
    return counts.getOrDefault(anomaly.id(), 0L);
  }

  /** Returns the same findings with another verdict and reason. */
  public CheckResult with(Verdict other, String why) {
    return copy(other, why, doubt, endings);
  }

  /**
   * Returns the same findings of a check that may not have found all of them.
   *
   * @param why as a sentence; null where it judged everything
   */
  public CheckResult inDoubt(@Nullable String why) {
    return copy(verdict, reason, why, endings);
  }

  /** Returns the same findings with the obligations that the check has ended. */
  public CheckResult ending(@Nullable Endings ended) {
    return copy(verdict, reason, doubt, ended);
  }

  private CheckResult copy(
      Verdict other, String why, @Nullable String doubted, @Nullable Endings ended) {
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
        occurrences,
        doubted,
        ended);
  }

  /** Returns the same result without anomalies of other kinds. */
  public CheckResult only(Set<AnomalyKind> kinds) {
    Map<String, Long> kept = new HashMap<>(counts);
    kept.keySet().removeIf(name -> !AnomalyKind.named(name).map(kinds::contains).orElse(true));
    return new CheckResult(
        check,
        verdict,
        reason,
        operations,
        seconds,
        kept,
        anomalies.stream().filter(found -> kinds.contains(found.kind())).toList(),
        details,
        explanations.stream().filter(found -> kinds.contains(found.anomaly())).toList(),
        occurrences.stream().filter(found -> kinds.contains(found.anomaly())).toList(),
        doubt,
        endings);
  }
}
