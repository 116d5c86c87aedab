package org.ordeal.reports.summary;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.configuration.Flush;
import org.ordeal.reports.html.Figures;

/** The counts of one cluster in one flush mode, added up over its runs. */
record FlushMode(String cluster, String flush, List<Results> runs) {
  static final List<String> HEADINGS =
      List.of("linearizable", "acknowledged", "lost", "OK before any disk", "runs");

  /** Returns the modes by cluster, in the order of {@link #variants}. */
  static List<FlushMode> of(List<SummaryRun> runs) {
    List<String> variants = variants(runs);
    var order =
        Comparator.comparing(SummaryRun::title)
            .thenComparingInt(run -> variants.indexOf(run.flush()));
    Map<SummaryRun, List<Results>> alike = new TreeMap<>(order);
    runs.forEach(run -> alike.computeIfAbsent(run, _ -> new ArrayList<>()).add(run.results()));
    return alike.entrySet().stream()
        .map(one -> new FlushMode(one.getKey().title(), one.getKey().flush(), one.getValue()))
        .toList();
  }

  /** Returns the names of the modes: SYNC_FLUSH first, then the others as they come. */
  static List<String> variants(List<SummaryRun> runs) {
    return runs.stream()
        .map(SummaryRun::flush)
        .distinct()
        .sorted(Comparator.comparing(name -> !name.equals(Flush.SYNC.property())))
        .toList();
  }

  /** Returns a text for each of the {@link #HEADINGS}. */
  public List<String> cells() {
    return List.of(
        linearizable(),
        Figures.count(acknowledged()),
        lost(),
        exposed(),
        Figures.count(runs.size()));
  }

  long acknowledged() {
    return total(run -> run.messages().acknowledged());
  }

  private String exposed() {
    List<TimeToDurable> times =
        runs.stream().flatMap(run -> run.exposure().oneCopy().stream()).toList();
    long measured = times.stream().mapToLong(TimeToDurable::messages).sum();
    if (measured == 0) {
      return "not measured";
    }
    return Figures.count(times.stream().mapToLong(TimeToDurable::exposed).sum())
        + (measured == acknowledged() ? "" : " of %s measured".formatted(Figures.count(measured)));
  }

  /** A check passes if its anomalies are waived, but its history is not linearizable. */
  String linearizable() {
    List<CheckResult> checks = runs.stream().flatMap(FlushMode::linearizability).toList();
    if (checks.isEmpty()) {
      return "not checked";
    }
    Verdict worst = checks.stream().map(CheckResult::verdict).reduce(Verdict.PASS, Verdict::and);
    if (worst == Verdict.FAIL
        || checks.stream()
            .anyMatch(one -> !one.violations().isEmpty() || !one.waived().isEmpty())) {
      long stale = total(Results::staleReads);
      return (stale == 0 ? "no" : "no, " + Plurals.counted(stale, "stale read"))
          + (worst == Verdict.PASS ? " (permitted)" : "");
    }
    if (worst == Verdict.UNKNOWN || checks.stream().anyMatch(one -> one.inconclusive() != null)) {
      return "unknown";
    }
    long checked = runs.stream().filter(FlushMode::checksLinearizability).count();
    return checked == runs.size()
        ? "yes"
        : "yes (%d of %d runs checked)".formatted(checked, runs.size());
  }

  static boolean checksLinearizability(Results run) {
    return linearizability(run).findAny().isPresent();
  }

  private static Stream<CheckResult> linearizability(Results run) {
    return run.checks().values().stream().filter(one -> one.check().startsWith("linearizable-"));
  }

  String lost() {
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
