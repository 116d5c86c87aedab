package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Explanation;
import org.ordeal.history.Explanation.Suspect;
import org.ordeal.history.ObligationLog;

/** Counts explained occurrences by anomaly, and by the faults and facts that explain them. */
public final class Explanations {

  private record Occurrence(AnomalyKind anomaly, List<Suspects> needed, List<Long> violated) {}

  private record CauseKey(AnomalyKind anomaly, List<List<Suspect>> needed) {}

  private final List<Occurrence> occurrences = new ArrayList<>();

  /**
   * Counts one occurrence.
   *
   * @param suspects of {@link FaultTimeline#explain}
   * @param acknowledgements indexes of those whose obligations it breaks
   */
  public void add(AnomalyKind anomaly, Suspects suspects, long... acknowledgements) {
    if (!suspects.isEmpty()) {
      List<Long> violated = Arrays.stream(acknowledgements).boxed().toList();
      occurrences.add(new Occurrence(anomaly, List.of(suspects), violated));
    }
  }

  /** Counts one occurrence that takes a fault of each set, such as a register set back twice. */
  public void addJoint(AnomalyKind anomaly, List<Suspects> needed) {
    occurrences.add(new Occurrence(anomaly, needed, List.of()));
  }

  /** Returns the explanations of a result. */
  public List<Explanation> list(FaultTimeline faults) {
    return list(faults, new ObligationLog());
  }

  /** Returns the explanations of a result, and adds each to the obligations that it is about. */
  public List<Explanation> list(FaultTimeline faults, ObligationLog statuses) {
    Map<CauseKey, List<Occurrence>> alike = new LinkedHashMap<>();
    for (Occurrence one : occurrences) {
      List<List<Suspect>> needed =
          one.needed.stream().map(suspects -> faults.candidates(one.anomaly, suspects)).toList();
      if (!needed.isEmpty() && needed.stream().noneMatch(List::isEmpty)) {
        alike.computeIfAbsent(new CauseKey(one.anomaly, needed), any -> new ArrayList<>()).add(one);
      }
    }
    List<Explanation> list = new ArrayList<>();
    alike.forEach(
        (reason, all) -> {
          List<List<Suspect>> more = reason.needed.subList(1, reason.needed.size());
          Explanation why = new Explanation(reason.anomaly, all.size(), reason.needed.get(0), more);
          list.add(why);
          all.forEach(one -> one.violated.forEach(index -> statuses.explain(index, why)));
        });
    return list;
  }
}
