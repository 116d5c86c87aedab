package org.ordeal.reports.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.history.text.Plurals;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.timeline.LatencySummary;

/**
 * The figures of one cluster in one flush mode, added up over its runs.
 *
 * @param latency of acknowledged sends before the first fault
 * @param exposure from the acknowledgement of a message until one disk had it
 */
record FlushMode(
    String cluster, String flush, List<Results> runs, TimeChart latency, TimeChart exposure) {
  static final List<String> HEADINGS =
      List.of(
          "linearizable", "acknowledged", "lost", "OK before any disk", "p99", "longest outage");

  private static final String NOT_MEASURED = "not measured";

  /** Reads the latency logs, and returns the modes by cluster, SYNC_FLUSH first. */
  static List<FlushMode> of(List<SummaryRun> runs) {
    var order =
        Comparator.comparing(SummaryRun::cluster)
            .thenComparing(SummaryRun::flush, Comparator.reverseOrder());
    Map<SummaryRun, List<SummaryRun>> alike = new TreeMap<>(order);
    runs.forEach(run -> alike.computeIfAbsent(run, _ -> new ArrayList<>()).add(run));
    return alike.values().stream().map(FlushMode::sum).toList();
  }

  private static FlushMode sum(List<SummaryRun> runs) {
    Histogram latency = new Histogram(3);
    Histogram exposure = new Histogram(3);
    long never = 0;
    for (SummaryRun run : runs) {
      latency.add(LatencySummary.read(run.directory().resolve("latency.hlog")).acknowledgedSends());
      Optional<TimeToDurable> times = run.results().exposure().oneCopy();
      times.map(TimeToDurable::histogram).ifPresent(exposure::add);
      never += times.map(TimeToDurable::never).orElse(0L);
    }
    return new FlushMode(
        runs.getFirst().cluster(),
        runs.getFirst().flush(),
        runs.stream().map(SummaryRun::results).toList(),
        new TimeChart(latency, 0),
        new TimeChart(exposure, never));
  }

  /** Returns a text for each of the {@link #HEADINGS}. */
  public List<String> cells() {
    long acknowledged = total(run -> run.messages().acknowledged());
    String exposed =
        Figures.count(exposure.total() - exposure.nanos().getCountAtValue(0))
            + (exposure.total() == acknowledged
                ? ""
                : " of %s measured".formatted(Figures.count(exposure.total())));
    double outage =
        runs.stream()
            .filter(run -> !hasOnlyHolds(run))
            .mapToDouble(Results::longestOutageMillis)
            .max()
            .orElse(0);
    boolean watched = runs.stream().anyMatch(run -> run.checks().containsKey("availability"));
    return List.of(
        linearizable(),
        Figures.count(acknowledged),
        lost(),
        exposure.total() == 0 ? NOT_MEASURED : exposed,
        latency.total() == 0 ? NOT_MEASURED : latency.at(99),
        outage > 0 ? Figures.duration(outage * 1e6) : watched ? "none" : NOT_MEASURED);
  }

  /** In such a run, Ordeal itself keeps the broker from answering for as long as it chooses. */
  private static boolean hasOnlyHolds(Results run) {
    return !run.faults().isEmpty()
        && run.faults().stream().allMatch(one -> one.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS));
  }

  /** A check passes if its anomalies are waived, but its history is not linearizable. */
  private String linearizable() {
    List<CheckResult> checks = runs.stream().flatMap(FlushMode::linearizability).toList();
    if (checks.isEmpty()) {
      return "not checked";
    }
    Verdict worst = checks.stream().map(CheckResult::verdict).reduce(Verdict.PASS, Verdict::and);
    if (worst == Verdict.FAIL
        || checks.stream()
            .anyMatch(one -> !one.violations().isEmpty() || !one.waived().isEmpty())) {
      long stale = total(Results::staleReads);
      return (stale == 0 ? "no" : "not linearizable: " + Plurals.counted(stale, "stale read"))
          + (worst == Verdict.PASS ? " (permitted)" : "");
    }
    if (worst == Verdict.UNKNOWN || checks.stream().anyMatch(one -> one.inconclusive() != null)) {
      return "unknown";
    }
    long checked = runs.stream().filter(run -> linearizability(run).findAny().isPresent()).count();
    return checked == runs.size()
        ? "yes"
        : "yes (%d of %d runs checked)".formatted(checked, runs.size());
  }

  private static Stream<CheckResult> linearizability(Results run) {
    return run.checks().values().stream().filter(one -> one.check().startsWith("linearizable-"));
  }

  private String lost() {
    long unknown = total(run -> run.messages().undecided());
    long lost = total(Results::missingMessages) - unknown;
    long permitted = total(FlushMode::permitted);
    return Figures.count(lost)
        + unlessZero(permitted == lost ? " (permitted)" : " (%s permitted)", permitted)
        + unlessZero(", of which a slave has %s", total(Results::followerOnly))
        + unlessZero("; %s unknown", unknown);
  }

  private static long permitted(Results run) {
    long lost = run.missingMessages() - run.messages().undecided();
    return run.verdict() == Verdict.PASS ? lost : Math.min(lost, run.waivedLosses());
  }

  private static String unlessZero(String text, long count) {
    return count == 0 ? "" : text.replace("%s", Figures.count(count));
  }

  private long total(ToLongFunction<Results> count) {
    return runs.stream().mapToLong(count).sum();
  }
}
