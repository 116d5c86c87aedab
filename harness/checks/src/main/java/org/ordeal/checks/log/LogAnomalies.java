package org.ordeal.checks.log;

import com.carrotsearch.hppc.LongArrayList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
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
import org.ordeal.history.OperationStream;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.format.HistorySource;

/**
 * Counts anomalies by name, and keeps the first of each name with the positions of its witnesses.
 */
final class LogAnomalies {

  /** Number of anomalies of one name that are kept with witnesses. */
  static final int KEPT = 10;

  private final Map<String, Long> counts = new TreeMap<>();
  private final Map<String, Long> consequences = new TreeMap<>();
  private final Map<AnomalyKind, List<Kept>> kept = new LinkedHashMap<>();
  private final Explanations explanations = new Explanations();
  private final OccurrenceTimes times = new OccurrenceTimes();
  final Endings endings = new Endings();

  /** Positions of the last witnesses of all occurrences whose time counts. */
  private final Map<AnomalyKind, LongArrayList> shown = new EnumMap<>(AnomalyKind.class);

  private record Kept(
      AnomalyKind name,
      String key,
      String summary,
      TreeSet<Integer> positions,
      AnomalyDetails details) {}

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
    if (Occurrences.timed(name)) {
      shown
          .computeIfAbsent(name, n -> new LongArrayList())
          .add(Arrays.stream(positions).max().orElse(ValueRecords.NONE));
    }
    List<Kept> ofName = kept.computeIfAbsent(name, n -> new ArrayList<>());
    if (ofName.size() < KEPT) {
      TreeSet<Integer> witnesses = new TreeSet<>();
      Arrays.stream(positions).filter(position -> position >= 0).forEach(witnesses::add);
      ofName.add(new Kept(name, key, summary.get(), witnesses, details));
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

  /** Returns when anomalies showed, once {@link #anomalies} has read the history. */
  List<Occurrences> occurrences() {
    return times.list();
  }

  /** Reads the witnesses from the history; call it once. */
  List<Anomaly> anomalies(HistorySource history) throws IOException {
    TreeSet<Integer> wanted = new TreeSet<>();
    kept.values().forEach(list -> list.forEach(anomaly -> wanted.addAll(anomaly.positions)));
    Map<Long, List<AnomalyKind>> timed = new HashMap<>();
    shown.forEach(
        (kind, positions) -> {
          for (int i = 0; i < positions.size(); i++) {
            timed.computeIfAbsent(positions.get(i), p -> new ArrayList<>()).add(kind);
          }
        });
    Map<Integer, Operation> found = fetch(history, wanted, timed);
    List<Anomaly> anomalies = new ArrayList<>();
    for (List<Kept> ofName : kept.values()) {
      for (Kept anomaly : ofName) {
        List<Operation> operations =
            anomaly.positions.stream()
                .map(found::get)
                .filter(Objects::nonNull)
                .map(operation -> trim(operation, anomaly.details.offset()))
                .toList();
        anomalies.add(
            new Anomaly(anomaly.name, anomaly.key, anomaly.summary, operations, anomaly.details));
      }
    }
    return anomalies;
  }

  private Map<Integer, Operation> fetch(
      HistorySource history, NavigableSet<Integer> wanted, Map<Long, List<AnomalyKind>> timed)
      throws IOException {
    Map<Integer, Operation> found = new HashMap<>();
    if (wanted.isEmpty()) {
      return found;
    }
    long last = timed.keySet().stream().mapToLong(Long::longValue).max().orElse(0);
    last = Math.max(last, wanted.last());
    try (OperationStream operations = history.open()) {
      for (int position = 0; position <= last && operations.hasNext(); position++) {
        Operation operation = operations.next();
        if (wanted.contains(position)) {
          found.put(position, operation);
        }
        timed.getOrDefault((long) position, List.of()).forEach(kind -> times.add(kind, operation));
      }
    }
    return found;
  }

  /** Of a drain or a poll with hundreds of messages only the one that matters. */
  private static Operation trim(Operation operation, @Nullable Long offset) {
    if (!(operation.value() instanceof List<?> list) || list.size() <= 2 || offset == null) {
      return operation;
    }
    List<Object> matching = new ArrayList<>();
    for (Object entry : list) {
      if (entry instanceof List<?> pair && !pair.isEmpty() && offset.equals(pair.get(0))) {
        matching.add(pair);
      }
    }
    return operation.withValue(matching);
  }
}
