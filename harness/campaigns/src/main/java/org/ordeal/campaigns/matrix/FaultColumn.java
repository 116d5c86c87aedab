package org.ordeal.campaigns.matrix;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ordeal.history.Verdict;

/**
 * A column of the overview in a {@link ConfigurationGuide}: faults that a reader takes for one
 * event.
 *
 * @param title the event in plain words, or the fault's own name
 * @param faults as in {@link MatrixCell#fault}
 */
record FaultColumn(String title, Set<String> faults) {

  /** Titles of the usual faults, from the mildest event to the worst. */
  private static final List<Map.Entry<String, String>> EVENTS =
      List.of(
          Map.entry("master killed", "kill:leaders?"),
          Map.entry("master cut off", "partition:(leader|leader-site|(to|from)-controllers)"),
          Map.entry("master loses power", "power-loss:leader"),
          Map.entry("all lose power", "power-loss:all"),
          Map.entry("master loses disk", "disk-loss:leader"));

  FaultColumn {
    faults = Set.copyOf(faults);
  }

  /** Returns columns that have each of the faults once. */
  static List<FaultColumn> of(Set<String> faults) {
    List<FaultColumn> columns = new ArrayList<>();
    Set<String> left = new LinkedHashSet<>(faults);
    for (Map.Entry<String, String> event : EVENTS) {
      Set<String> alike =
          left.stream()
              .filter(fault -> fault.matches(event.getValue() + "(@[^+]*)?"))
              .collect(Collectors.toSet());
      if (left.removeAll(alike)) {
        columns.add(new FaultColumn(event.getKey(), alike));
      }
    }
    left.forEach(fault -> columns.add(new FaultColumn("`" + fault + "`", Set.of(fault))));
    return columns;
  }

  /** Returns the worst that these faults did to one configuration, in a few words. */
  String cell(List<MatrixEntry> line) {
    List<MatrixEntry> entries =
        line.stream().filter(entry -> faults.contains(entry.cell().fault())).toList();
    List<MatrixEntry> settled =
        entries.stream().filter(entry -> entry.verdict() != Verdict.UNKNOWN).toList();
    List<MatrixEntry> runs = settled.stream().filter(entry -> entry.verdict() != null).toList();
    boolean complete =
        settled.stream().map(entry -> entry.cell().fault()).distinct().count() == faults.size();
    if (runs.isEmpty()) {
      if (settled.size() < entries.size()) {
        return "inconclusive";
      }
      return complete ? "n/a" : "not measured";
    }
    return worst(runs) + (complete && settled.size() == entries.size() ? "" : " (in part)");
  }

  private static String worst(List<MatrixEntry> runs) {
    List<MatrixEntry> failed = runs.stream().filter(run -> run.verdict() == Verdict.FAIL).toList();
    List<String> harm = new ArrayList<>();
    long lost = runs.stream().mapToLong(MatrixEntry::lost).max().orElse(0);
    if (lost > 0) {
      boolean broken = failed.stream().anyMatch(run -> run.lost() > 0 && run.keeps());
      harm.add(String.format(Locale.ROOT, broken ? "**lost %,d**" : "lost %,d", lost));
    }
    long knownFollowerOnly =
        runs.stream().mapToLong(MatrixEntry::knownFollowerOnly).max().orElse(0);
    if (knownFollowerOnly > 0) {
      harm.add(String.format(Locale.ROOT, "%,d on a slave only", knownFollowerOnly));
    }
    if (failed.stream().anyMatch(run -> run.unrecovered() > 0)) {
      harm.add("**did not recover**");
    }
    if (failed.stream()
        .anyMatch(run -> run.unrecovered() == 0 && (run.lost() == 0 || !run.keeps()))) {
      harm.add("**anomaly**");
    }
    failed.stream()
        .flatMap(run -> run.findings().stream())
        .distinct()
        .forEach(id -> harm.add("`" + id + "`"));
    if (!harm.isEmpty()) {
      return String.join(", ", harm);
    }
    return (runs.stream().allMatch(MatrixEntry::keeps) ? "kept" : "may lose")
        + (runs.stream().allMatch(run -> Boolean.FALSE.equals(run.failedOver()))
            ? ", no fail-over"
            : "");
  }
}
