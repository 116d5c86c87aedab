package org.ordeal.checks.log;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Explanations;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.OccurrenceTimes;
import org.ordeal.checks.explanation.Suspects;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Endings;
import org.ordeal.history.Explanation;
import org.ordeal.history.Occurrences;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Sighting;

/**
 * Counts anomalies by name, and keeps the first of each name with the positions of its witnesses.
 */
final class LogAnomalies {

  /** Number of anomalies of one name that are kept with witnesses. */
  static final int KEPT = 10;

  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<String, Long> consequences = new TreeMap<>();
  private final Map<AnomalyKind, List<Anomaly>> kept = new LinkedHashMap<>();
  private final Explanations explanations = new Explanations();
  private final OccurrenceTimes times = new OccurrenceTimes();
  final Endings endings = new Endings();

  private final History history;

  LogAnomalies(History history) {
    this.history = history;
  }

  /**
   * Notes an anomaly.
   *
   * @param summary called only for anomalies that are kept
   * @param positions of its witnesses in the history; {@link ValueRecords#NONE} is skipped
   */
  void add(
      AnomalyKind name,
      String key,
      AnomalyDetails details,
      Supplier<String> summary,
      int... positions) {
    counts.merge(name.id(), 1L, Long::sum);
    int[] shown = Arrays.stream(positions).filter(at -> at >= 0).sorted().distinct().toArray();
    if (shown.length > 0) {
      times.add(name, history.line(shown[shown.length - 1]));
    }
    List<Anomaly> ofName = kept.computeIfAbsent(name, n -> new ArrayList<>());
    if (ofName.size() < KEPT) {
      List<Operation> witnesses =
          Arrays.stream(shown).mapToObj(at -> witness(at, details.offset())).toList();
      ofName.add(new Anomaly(name, key, summary.get(), witnesses, details));
    }
  }

  /**
   * Notes the faults that explain the anomaly just added.
   *
   * @param faults of {@link FaultTimeline#explain}; an empty set explains nothing
   * @param acknowledgements indexes of those whose obligations it breaks
   */
  void explain(AnomalyKind name, Suspects faults, long... acknowledgements) {
    explanations.add(name, faults, acknowledgements);
  }

  /** Returns the explanations of all anomalies. */
  List<Explanation> explanations(FaultTimeline faults) {
    return explanations.list(faults, endings);
  }

  /** Counts an anomaly that is only a consequence of a loss, which is reported by itself. */
  void consequence(AnomalyKind name) {
    consequences.merge(name.id(), 1L, Long::sum);
  }

  /** Returns how many anomalies of each name are only consequences of reported losses. */
  Map<String, Long> consequences() {
    return consequences;
  }

  /** Returns the anomalies that break a promise, by name; those of clients themselves do not. */
  Map<String, Long> failures() {
    Map<String, Long> failures = new TreeMap<>();
    for (AnomalyKind kind : kept.keySet()) {
      if (kind != AnomalyKind.DUPLICATE_BY_CLIENT) {
        failures.put(kind.id(), count(kind.id()));
      }
    }
    return failures;
  }

  /** Counts something that is no anomaly. */
  void count(String name, long times) {
    if (times > 0) {
      counts.merge(name, times, Long::sum);
    }
  }

  long count(String name) {
    return counts.getOrDefault(name, 0L);
  }

  Map<String, Long> counts() {
    return counts;
  }

  /** Returns when anomalies showed. */
  List<Occurrences> occurrences() {
    return times.list();
  }

  /** Returns the anomalies that were kept. */
  List<Anomaly> anomalies() {
    return kept.values().stream().flatMap(List::stream).toList();
  }

  /** Of a drain or a poll with hundreds of messages only the one that matters. */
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
}
