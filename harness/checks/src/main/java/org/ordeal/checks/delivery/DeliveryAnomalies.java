package org.ordeal.checks.delivery;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Explanations;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.OccurrenceTimes;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Endings;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.Operation;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;

/**
 * The anomalies that a check has met: counted by name, the first of each name kept. Not
 * thread-safe.
 */
public final class DeliveryAnomalies {

  /** Number of anomalies of one kind that are kept with witnesses. */
  static final int KEPT = 10;

  private final Map<String, Long> counts = new TreeMap<>();
  private final List<Anomaly> kept = new ArrayList<>();
  private final Explanations explanations = new Explanations();
  private final OccurrenceTimes times = new OccurrenceTimes();
  private final Endings endings = new Endings();

  /** Ends the obligation of an acknowledgement; nothing happens for null. */
  public void end(@Nullable Operation acknowledgement, Ending ending) {
    if (acknowledgement != null) {
      endings.end(acknowledgement.index(), ending);
    }
  }

  /** Returns why the obligations that were ended prove nothing. */
  public Optional<String> untested() {
    return endings.doubt();
  }

  /**
   * Notes an anomaly.
   *
   * @param witnesses the operations that show it; null ones are left out
   */
  public void add(
      AnomalyKind kind,
      @Nullable String key,
      String summary,
      AnomalyDetails details,
      @Nullable Operation... witnesses) {
    List<Operation> given = Arrays.stream(witnesses).filter(Objects::nonNull).toList();
    given.stream()
        .max(Comparator.comparingLong(Operation::time))
        .ifPresent(shown -> times.add(kind, shown));
    if (counts.merge(kind.id(), 1L, Long::sum) <= KEPT) {
      List<Operation> operations =
          given.stream().sorted(Comparator.comparingLong(Operation::index)).toList();
      kept.add(new Anomaly(kind, key, summary, operations, details));
    }
  }

  /**
   * Notes the faults that explain the anomaly just added.
   *
   * @param faults of {@link FaultTimeline#explain}; an empty set explains nothing
   * @param broken the acknowledgement whose obligation it breaks, if any
   */
  public void explain(AnomalyKind kind, Suspects faults, @Nullable Operation... broken) {
    Arrays.stream(broken).forEach(acknowledgement -> end(acknowledgement, Ending.broken(kind)));
    explanations.add(
        kind,
        faults,
        Arrays.stream(broken).filter(Objects::nonNull).mapToLong(Operation::index).toArray());
  }

  /** Adds what another part of the check has found, and counted by name. */
  public void addAll(Map<String, Long> counted, List<Anomaly> anomalies) {
    counted.forEach((name, count) -> counts.merge(name, count, Long::sum));
    kept.addAll(anomalies);
  }

  public boolean none() {
    return counts.isEmpty();
  }

  /** Counts by name. */
  public Map<String, Long> counts() {
    return Map.copyOf(counts);
  }

  /** The result of a check that explains nothing by faults. */
  public CheckResult result(
      String check,
      @Nullable String doubt,
      String passed,
      long operations,
      long startNanos,
      Map<String, Long> extra) {
    return result(check, doubt, passed, operations, startNanos, extra, new FaultTimeline());
  }

  /**
   * The result: a failure where anything was met, unknown where there is a doubt, else a pass.
   *
   * @param doubt why the history proves nothing, or null
   * @param passed the reason of a pass
   * @param extra further counts, of things that are no anomalies
   * @param faults the faults of the history
   */
  public CheckResult result(
      String check,
      @Nullable String doubt,
      String passed,
      long operations,
      long startNanos,
      Map<String, Long> extra,
      FaultTimeline faults) {
    Verdict verdict = !none() ? Verdict.FAIL : doubt != null ? Verdict.UNKNOWN : Verdict.PASS;
    String reason =
        switch (verdict) {
          case FAIL -> kept.get(0).summary() + " In all: " + counts + ".";
          case UNKNOWN -> String.valueOf(doubt);
          case PASS -> passed;
        };
    Map<String, Long> all = new TreeMap<>(extra);
    all.putAll(counts);
    return new CheckResult(
        check,
        verdict,
        reason,
        operations,
        (System.nanoTime() - startNanos) / 1e9,
        all,
        kept,
        Map.of(),
        explanations.list(faults, endings),
        times.list(),
        doubt,
        Map.of(),
        endings);
  }

  /** An operation with one of its many values only, so that a witness can be read. */
  public static Operation only(Operation operation, Object value) {
    return operation.withValue(value);
  }
}
