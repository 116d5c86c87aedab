package org.ordeal.campaigns.coverage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.faults.Fault;
import org.ordeal.history.Schedule.Role;
import org.ordeal.model.configuration.Flush;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/**
 * Number of pairs of properties of a situation that were tested.
 *
 * @param tested pairs that a fault with evidence has shown
 * @param possible all pairs; a fault and a role that it cannot hit do not count
 */
public record Coverage(int tested, int possible) {

  /** Two properties with their values; the number of a property is its place in a situation. */
  private record Pair(int first, Object firstValue, int second, Object secondValue) {}

  /** Returns the coverage of the workloads and faults on the class path. */
  public static Coverage of(Collection<Situation> situations) {
    return of(
        situations,
        Workloads.all().stream().map(Workload::name).toList(),
        FaultCatalogue.ofClassPath().faults());
  }

  static Coverage of(Collection<Situation> situations, List<String> workloads, List<Fault> faults) {
    Set<Pair> possible = new HashSet<>();
    for (Fault fault : faults) {
      fault.targets().stream()
          .flatMap(target -> target.roles().stream())
          .distinct()
          .flatMap(role -> all(workloads, fault.name(), role))
          .forEach(situation -> possible.addAll(pairs(situation)));
    }
    Set<Pair> tested = new HashSet<>();
    situations.forEach(situation -> tested.addAll(pairs(situation)));
    tested.retainAll(possible);
    return new Coverage(tested.size(), possible.size());
  }

  private static Stream<Situation> all(List<String> workloads, String fault, Role role) {
    return workloads.stream()
        .flatMap(
            workload ->
                Stream.of(Moment.values())
                    .flatMap(
                        moment ->
                            Stream.of(Flush.values())
                                .map(
                                    flush -> new Situation(workload, fault, role, moment, flush))));
  }

  private static List<Pair> pairs(Situation situation) {
    List<Object> values = situation.values();
    List<Pair> pairs = new ArrayList<>();
    for (int first = 0; first < values.size(); first++) {
      for (int second = first + 1; second < values.size(); second++) {
        pairs.add(new Pair(first, values.get(first), second, values.get(second)));
      }
    }
    return pairs;
  }

  /** Returns the numbers in a sentence. */
  public String sentence() {
    return "%d of %d pairs of workload, fault, role, moment and flush mode were tested with evidence."
        .formatted(tested, possible);
  }
}
