package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Endings;
import org.ordeal.history.Explanation;

/** Counts explained occurrences by anomaly and by the faults that explain them. */
public final class Explanations {

  private final Map<AnomalyKind, Map<List<BitSet>, Long>> counts = new EnumMap<>(AnomalyKind.class);

  /** By anomaly and sets of faults: the acknowledgements whose obligations the anomaly breaks. */
  private final Map<List<?>, List<Long>> broken = new LinkedHashMap<>();

  /**
   * Counts one occurrence.
   *
   * @param candidates of {@link FaultTimeline#explain}; an empty set explains nothing and is not
   *     counted
   * @param acknowledgements indexes of those whose obligations it breaks
   */
  public void add(AnomalyKind anomaly, BitSet candidates, long... acknowledgements) {
    addJoint(anomaly, List.of(candidates));
    for (long index : acknowledgements) {
      broken
          .computeIfAbsent(List.of(anomaly, List.of(candidates)), same -> new ArrayList<>())
          .add(index);
    }
  }

  /** Counts one occurrence that takes a fault of each set, such as a register set back twice. */
  public void addJoint(AnomalyKind anomaly, List<BitSet> candidates) {
    if (!candidates.isEmpty() && candidates.stream().noneMatch(BitSet::isEmpty)) {
      counts.computeIfAbsent(anomaly, a -> new LinkedHashMap<>()).merge(candidates, 1L, Long::sum);
    }
  }

  /** Returns the explanations of a result. */
  public List<Explanation> list(FaultTimeline faults) {
    return list(faults, new Endings());
  }

  /** Returns the explanations of a result, and adds each to the obligations that it is about. */
  public List<Explanation> list(FaultTimeline faults, Endings endings) {
    List<Explanation> list = new ArrayList<>();
    counts.forEach(
        (anomaly, bySet) ->
            bySet.forEach(
                (sets, count) -> {
                  List<List<Explanation.Candidate>> needed =
                      sets.stream().map(set -> faults.candidates(anomaly, set)).toList();
                  if (needed.stream().noneMatch(List::isEmpty)) {
                    list.add(
                        new Explanation(
                            anomaly, count, needed.get(0), needed.subList(1, needed.size())));
                    broken
                        .getOrDefault(List.of(anomaly, sets), List.of())
                        .forEach(index -> endings.explain(index, list.get(list.size() - 1)));
                  }
                }));
    return list;
  }
}
