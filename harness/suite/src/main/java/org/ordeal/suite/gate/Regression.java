package org.ordeal.suite.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable.AckCell;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;

/** The ways in which a build can be worse than its baseline. In doubt, a failure is new. */
final class Regression {
  private Regression() {}

  /**
   * Returns how a failed run is worse than the baseline. It is not if one like run of the baseline
   * has all of its causes and all of its harm, and like runs fail no more often than there.
   *
   * @param factor the most of each harm, as a multiple of the baseline's
   */
  static Optional<String> of(
      JudgedRun failed, List<JudgedRun> release, List<JudgedRun> baseline, double factor) {
    List<JudgedRun> before = like(failed, baseline);
    List<JudgedRun> old = before.stream().filter(run -> run.is(Verdict.FAIL)).toList();
    if (old.isEmpty()) {
      return Optional.of(
          before.isEmpty()
              ? "the baseline has no such run"
              : "new, the baseline passes " + Plurals.counted(before.size(), "such run"));
    }
    if (failed.results().failures().isEmpty()
        || failed.results().failures().stream()
            .anyMatch(
                failure -> failure.anomalies().isEmpty() && failure.unrecovered().isEmpty())) {
      return Optional.of("it names no anomaly to compare with the baseline");
    }
    List<String> excess =
        old.stream()
            .map(run -> excess(failed, run, factor))
            .min(Comparator.comparingInt(List::size))
            .orElseThrow();
    if (!excess.isEmpty()) {
      return Optional.of("worse than the baseline: " + String.join(", ", excess));
    }
    List<JudgedRun> now = like(failed, release);
    long failures = now.stream().filter(run -> run.is(Verdict.FAIL)).count();
    return failures * before.size() > (long) old.size() * now.size()
        ? Optional.of(
            "%d of %d such runs fail, in the baseline %d of %d"
                .formatted(failures, now.size(), old.size(), before.size()))
        : Optional.empty();
  }

  /** Returns the runs with a verdict that differ from one only in their build and their seed. */
  private static List<JudgedRun> like(JudgedRun one, List<JudgedRun> runs) {
    return runs.stream()
        .filter(run -> !run.is(Verdict.UNKNOWN) && conditions(run).equals(conditions(one)))
        .filter(
            run ->
                run.stored().job().equals(one.stored().job())
                    || (!larger(run, one) && !larger(one, run)))
        .toList();
  }

  /**
   * A larger run does more harm, and fails more often. Seed and machine change length and rate a
   * little.
   */
  private static boolean larger(JudgedRun run, JudgedRun other) {
    LoadSpec load = run.info().spec().load();
    LoadSpec than = other.info().spec().load();
    return load.time().toMillis() > 1.5 * than.time().toMillis()
        || Objects.requireNonNullElse(load.rate(), 0)
            > 1.5 * Objects.requireNonNullElse(than.rate(), 0);
  }

  private static List<Object> conditions(JudgedRun run) {
    RunSpec spec = run.info().spec();
    return List.of(
        run.stored().kind(),
        spec.cluster(),
        spec.load().shape(),
        spec.faults().rounds().size(),
        spec.requirement());
  }

  /** Returns the amount of each kind of harm. */
  private static Map<String, Long> harm(JudgedRun run) {
    Map<String, Long> harm = new TreeMap<>();
    for (Failure failure : run.results().failures()) {
      String known = AcceptedDefect.id(failure);
      String cause = known.isEmpty() ? "" : " by " + known;
      failure.anomalies().forEach((kind, count) -> harm.merge(kind.id() + cause, count, Long::sum));
      // Many damaged queues are worse than one, even if they have no more messages.
      if (failure.anomalies().containsKey(AnomalyKind.DAMAGED_STORE)) {
        long places = failure.evidence().incidents().size();
        harm.merge("damaged queues or files" + cause, places, Long::sum);
      }
      harm.merge("unrecovered" + cause, (long) failure.unrecovered().size(), Long::sum);
    }
    run.withoutFact().forEach((id, count) -> harm.put("messages without the fact of " + id, count));
    run.failedFaults().forEach(fault -> harm.merge("failures under " + fault, 1L, Long::sum));
    harm.put("missing messages", run.results().missingMessages() - run.results().followerOnly());
    harm.put("messages on a slave only", run.results().followerOnly());
    return harm;
  }

  private static List<String> excess(JudgedRun failed, JudgedRun old, double factor) {
    Map<String, Long> before = harm(old);
    List<String> excess = new ArrayList<>();
    harm(failed)
        .forEach(
            (kind, amount) -> {
              if (amount > factor * before.getOrDefault(kind, 0L)) {
                excess.add("%s %d, not %d".formatted(kind, amount, before.getOrDefault(kind, 0L)));
              }
            });
    if (!failed.results().failures().stream()
        .allMatch(now -> old.results().failures().stream().anyMatch(now::hasSameCauseAs))) {
      excess.add("no evidence of the same cause");
    }
    return excess;
  }

  /**
   * Returns a result for each cluster of which both builds have a table. A cell that the baseline
   * always waited for must be "yes" in some run of the release, and "no" in none. Only the workload
   * {@code acknowledgements} counts: in other runs, a request may have waited by chance.
   */
  static List<RuleResult> ofTables(List<JudgedRun> release, List<JudgedRun> baseline) {
    Map<Servers, List<JudgedRun>> earlier = byCluster(baseline);
    List<RuleResult> ruleResults = new ArrayList<>();
    for (var runs : byCluster(release).entrySet()) {
      Servers cluster = runs.getKey();
      List<JudgedRun> before = earlier.getOrDefault(cluster, List.of());
      Set<String> bound = Sets.difference(cells(before, AckCell::binds), cells(before, Waits.NO));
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
    return cells(runs, cell -> cell.waits() == waits);
  }

  private static Set<String> cells(List<JudgedRun> runs, Predicate<AckCell> wanted) {
    return runs.stream()
        .flatMap(run -> run.results().acknowledgements().cells().stream())
        .filter(wanted)
        .map(cell -> "%s (%s)".formatted(cell.request().describe(), cell.awaited().describe()))
        .collect(toCollection(TreeSet::new));
  }
}
