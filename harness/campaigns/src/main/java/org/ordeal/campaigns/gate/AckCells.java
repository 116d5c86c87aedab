package org.ordeal.campaigns.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.ordeal.campaigns.gate.Gate.RuleResult;
import org.ordeal.campaigns.gate.Gate.Status;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.model.run.RunSpec.Servers;

/**
 * Holds the tables of acknowledgements of a release to those of its baseline. Only the workload
 * {@code acknowledgements} counts: in other runs, a request may have waited by chance.
 */
final class AckCells {

  private AckCells() {}

  /**
   * Returns a result for each cluster of which both builds have a table. A cell that the baseline
   * always waited for must be "yes" in some run of the release, and "no" in none.
   */
  static List<RuleResult> compare(List<JudgedRun> release, List<JudgedRun> baseline) {
    Map<Servers, List<JudgedRun>> earlier = byCluster(baseline);
    List<RuleResult> ruleResults = new ArrayList<>();
    for (var runs : byCluster(release).entrySet()) {
      Servers cluster = runs.getKey();
      List<JudgedRun> before = earlier.getOrDefault(cluster, List.of());
      Set<String> bound = Sets.difference(cells(before, Waits.YES), cells(before, Waits.NO));
      Set<String> lost = Sets.intersection(bound, cells(runs.getValue(), Waits.NO));
      Set<String> untested = Sets.difference(bound, cells(runs.getValue(), Waits.YES));
      Status status = !lost.isEmpty() ? Status.FAIL : untested.isEmpty() ? Status.OK : Status.UNMET;
      String build =
          switch (status) {
            case FAIL -> "does not: " + String.join(", ", lost);
            case UNMET -> "was not tested: " + String.join(", ", untested);
            default -> "does too, in all %d cells".formatted(bound.size());
          };
      String message =
          "%s %s: the baseline waits before it says OK, and this build %s."
              .formatted(cluster.topology(), cluster.flush(), build);
      if (!bound.isEmpty()) {
        ruleResults.add(runs.getValue().getLast().result(0, status, message));
      }
    }
    return ruleResults;
  }

  /** Returns the runs that have a table, by those parts of their cluster that decide it. */
  static Map<Servers, List<JudgedRun>> byCluster(List<JudgedRun> runs) {
    return runs.stream()
        .filter(run -> run.hasTable() && !run.results().acknowledgements().cells().isEmpty())
        .collect(
            groupingBy(
                run -> run.info().spec().cluster().withNameServers(1).withRuntime(""),
                LinkedHashMap::new,
                toList()));
  }

  private static Set<String> cells(List<JudgedRun> runs, Waits waits) {
    return runs.stream()
        .flatMap(run -> run.results().acknowledgements().cells().stream())
        .filter(cell -> cell.waits() == waits)
        .map(cell -> "%s (%s)".formatted(cell.request().describe(), cell.awaited().describe()))
        .collect(toCollection(TreeSet::new));
  }
}
