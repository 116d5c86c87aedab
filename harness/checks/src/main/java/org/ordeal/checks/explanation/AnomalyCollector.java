package org.ordeal.checks.explanation;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.ObligationLog;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Operation;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Sighting;

/**
 * Collects the anomalies of one check: the judge gets all of them, and results store the first of
 * each kind. Not thread-safe.
 */
public final class AnomalyCollector {

  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<AnomalyKind, List<Anomaly>> kept = new LinkedHashMap<>();

  private final ObligationLog statuses = new ObligationLog();
  private final long startNanos = System.nanoTime();
  private final History history;

  /** Creates it when the check of a history begins; the result has the time since then. */
  public AnomalyCollector(History history) {
    this.history = history;
  }

  /** Returns the obligations that the check has ended, to which the caller may add. */
  public ObligationLog statuses() {
    return statuses;
  }

  /** Ends the obligation of an acknowledgement; nothing happens for null. */
  public void end(@Nullable Operation acknowledgement, ObligationStatus status) {
    if (acknowledgement != null) {
      statuses.end(acknowledgement.index(), status);
    }
  }

  /** Returns why the obligations that were ended prove nothing. */
  public Optional<String> untested() {
    return statuses.whyInconclusive();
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
    List<Operation> given =
        Arrays.stream(witnesses)
            .filter(Objects::nonNull)
            .sorted(Comparator.comparingLong(Operation::index))
            .toList();
    add(new Anomaly(kind, key, summary, given, details));
  }

  /** Notes an anomaly whose witnesses are given by position; negative ones are left out. */
  public void add(
      AnomalyKind kind, String key, AnomalyDetails details, String summary, int... positions) {
    add(describe(kind, key, details, summary, positions));
  }

  /** Notes an anomaly. */
  public void add(Anomaly anomaly) {
    count(anomaly.kind().id(), 1);
    kept.computeIfAbsent(anomaly.kind(), kind -> new ArrayList<>()).add(anomaly);
  }

  /** Returns an anomaly with the witnesses at some positions, and does not note it. */
  public Anomaly describe(
      AnomalyKind kind, String key, AnomalyDetails details, String summary, int... positions) {
    var shown = Arrays.stream(positions).filter(at -> at >= 0).sorted().distinct();
    var witnesses = shown.mapToObj(at -> witness(at, details.offset())).toList();
    return new Anomaly(kind, key, summary, witnesses, details);
  }

  /** Cuts a read of hundreds of messages down to the one at an offset. */
  private Operation witness(int position, @Nullable Long offset) {
    Op op = history.op(position);
    return position != op.completedAt() || op.sightings().size() <= 2 || offset == null
        ? history.line(position)
        : op.completion()
            .withValue(
                op.sightings().stream()
                    .filter(seen -> seen.offset() == offset)
                    .map(Sighting::pair)
                    .toList());
  }

  /**
   * Notes the faults that explain the anomaly just added.
   *
   * @param faults of {@link FaultTimeline#explain}; an empty set explains nothing
   * @param violated the acknowledgement whose obligation it breaks, if any
   */
  public void explain(AnomalyKind kind, Suspects faults, @Nullable Operation... violated) {
    List<Operation> acknowledgements = Arrays.stream(violated).filter(Objects::nonNull).toList();
    acknowledgements.forEach(one -> end(one, ObligationStatus.violated(kind)));
    Explanation why = FaultTimeline.of(history).explanation(kind, List.of(faults));
    if (why != null) {
      acknowledgements.forEach(one -> statuses.explain(one.index(), why));
      List<Anomaly> ofKind = Objects.requireNonNull(kept.get(kind));
      ofKind.add(ofKind.remove(ofKind.size() - 1).explainedBy(why));
    }
  }

  /** Returns whether nothing was found that fails the check. */
  public boolean none() {
    return failures().isEmpty();
  }

  /** Lists the counts of anomalies by name, without those that clients caused. */
  public String failures() {
    return kept.keySet().stream()
        .filter(kind -> kind != AnomalyKind.DUPLICATE_BY_CLIENT)
        .map(AnomalyKind::id)
        .sorted()
        .map(id -> count(id) + " " + id)
        .collect(joining(", "));
  }

  /** Counts something that is no anomaly. */
  public void count(String name, long times) {
    if (times > 0) {
      counts.merge(name, times, Long::sum);
    }
  }

  public long count(String name) {
    return counts.getOrDefault(name, 0L);
  }

  /**
   * The result: a failure where anything was found, unknown where there is an inconclusive reason,
   * else a pass.
   *
   * @param inconclusive why the history proves nothing, or null
   * @param passed the reason of a pass
   * @param extra further counts, of things that are no anomalies
   */
  public CheckResult result(
      String check,
      @Nullable String inconclusive,
      String passed,
      long operations,
      Map<String, Long> extra) {
    extra.forEach(counts::putIfAbsent);
    Verdict verdict = Verdict.of(!none(), inconclusive != null);
    String reason =
        switch (verdict) {
          case FAIL -> all().get(0).summary() + " In all: " + failures() + ".";
          case UNKNOWN -> String.valueOf(inconclusive);
          case PASS -> passed;
        };
    return resultWith(check, verdict, reason, operations, Map.of()).withInconclusive(inconclusive);
  }

  /** Returns the result of a check that decides its verdict itself; see {@link CheckResult}. */
  public CheckResult resultWith(
      String check, Verdict verdict, String reason, long operations, Map<String, Object> details) {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return new CheckResult(check, verdict, reason, operations, seconds, counts, List.of(), details)
        .withStatuses(statuses)
        .listing(all());
  }

  private List<Anomaly> all() {
    return kept.values().stream().flatMap(List::stream).toList();
  }
}
