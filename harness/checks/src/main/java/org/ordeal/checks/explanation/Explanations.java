package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Explanation;
import org.ordeal.history.Explanation.Suspect;

/** Counts explained occurrences by anomaly, and by the faults and facts that explain them. */
public final class Explanations {

  private record Occurrence(
      AnomalyKind anomaly, List<Suspects> needed, Consumer<Explanation> then) {}

  private record CauseKey(AnomalyKind anomaly, List<List<Suspect>> needed) {}

  private final List<Occurrence> occurrences = new ArrayList<>();

  /**
   * Counts one occurrence.
   *
   * @param suspects of {@link FaultTimeline#explain}
   * @param then is given its explanation by {@link #list}, if it has any
   */
  public void add(AnomalyKind anomaly, Suspects suspects, Consumer<Explanation> then) {
    if (!suspects.isEmpty()) {
      occurrences.add(new Occurrence(anomaly, List.of(suspects), then));
    }
  }

  /** Counts one occurrence that takes a fault of each set, such as a register set back twice. */
  public void addJoint(AnomalyKind anomaly, List<Suspects> needed, Consumer<Explanation> then) {
    occurrences.add(new Occurrence(anomaly, needed, then));
  }

  /** Returns the explanations of a result. Without an occurrence, it needs no timeline. */
  public List<Explanation> list(Supplier<FaultTimeline> faults) {
    Map<CauseKey, List<Occurrence>> alike = new LinkedHashMap<>();
    for (Occurrence one : occurrences) {
      List<List<Suspect>> needed =
          one.needed.stream().map(some -> faults.get().candidates(one.anomaly, some)).toList();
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
          all.forEach(one -> one.then.accept(why));
        });
    return list;
  }
}
