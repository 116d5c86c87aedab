package org.ordeal.campaigns.gate;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.gate.Gate.Finding;
import org.ordeal.campaigns.gate.KnownFindings.Answer;
import org.ordeal.history.Verdict;

/**
 * Checks runs against single demands of a policy.
 *
 * @param known failures that do not close the gate
 * @param findings takes the outcome of each demand
 */
record DemandReview(KnownFindings known, List<Finding> findings) {

  void promise(Policy.Demand demand, List<StoredRun> runs, List<StoredRun> baseline) {
    String what = demand.scope().words();
    List<StoredRun> counting = new ArrayList<>();
    List<StoredRun> passed = new ArrayList<>();
    int before = findings.size();
    for (StoredRun run : runs) {
      boolean accepted =
          (run.results().verdict() == Verdict.PASS || refuse(demand.line(), what, run))
              && decided(demand.line(), what, run);
      if (run.promisesToKeep() && accepted) {
        counting.add(run);
        if (run.results().verdict() == Verdict.PASS) {
          passed.add(run);
        }
      }
      for (String fault : demand.scope().faults()) {
        if (!run.hadFault(fault)) {
          add(
              demand.lineOf("faults"),
              false,
              what + ": the fault " + fault + " left no evidence.",
              run);
        }
      }
    }
    boolean sound = findings.subList(before, findings.size()).stream().allMatch(Finding::held);
    atLeast(
        demand,
        "runs",
        counting.size(),
        demand.least().runs(),
        "runs that keep their promise",
        uncounted(runs));
    atLeast(
        demand,
        "seeds",
        counting.stream().mapToLong(run -> run.info().seed()).distinct().count(),
        demand.least().seeds(),
        "different seeds",
        "");
    atLeast(
        demand,
        "acknowledged",
        acknowledged(counting),
        demand.least().acknowledged(),
        "acknowledged messages",
        "");
    int excused = counting.size() - passed.size();
    demand.limits().bound().ifPresent(bound -> bound(demand, bound, passed.size(), excused));
    new LimitReview(demand, counting, findings).review(baseline);
    if (sound && !passed.isEmpty()) {
      add(
          demand.line(),
          true,
          "%s: %s kept every one of %d acknowledged messages. %s"
              .formatted(
                  what,
                  runs(passed.size()),
                  acknowledged(passed),
                  Confidence.sentence(passed.size(), excused)),
          null);
    }
  }

  /**
   * Rejects a run that cannot tell whether messages were lost, if the demand is about losses.
   * Messages on nodes that a known finding leaves unrecovered are exempt.
   */
  private boolean decided(int line, String what, StoredRun run) {
    long undecided = run.results().messages().undecided();
    if (undecided == 0 || !run.promisesToKeep() || !run.results().unrecovered().isEmpty()) {
      return true;
    }
    add(
        line,
        false,
        "%s: the run cannot tell whether %d acknowledged messages are lost."
            .formatted(what, undecided),
        run);
    return false;
  }

  private static long acknowledged(List<StoredRun> runs) {
    return runs.stream().mapToLong(run -> run.results().messages().acknowledged()).sum();
  }

  static String runs(int number) {
    return number + (number == 1 ? " run" : " runs");
  }

  /** Names the runs that show nothing, since they were allowed to lose messages. */
  private static String uncounted(List<StoredRun> runs) {
    List<StoredRun> free = runs.stream().filter(run -> !run.promisesToKeep()).toList();
    if (free.isEmpty()) {
      return "";
    }
    TreeSet<String> promises = new TreeSet<>();
    free.forEach(run -> promises.add(run.weakPromise()));
    return " %s more %s not count, since no promise to keep messages was at stake: %s"
        .formatted(free.size(), free.size() == 1 ? "does" : "do", promises.first());
  }

  private void bound(Policy.Demand demand, double bound, int passed, int known) {
    boolean held = Confidence.share(passed) < bound;
    add(
        demand.lineOf("bound"),
        held,
        "%s: %s%s"
            .formatted(
                demand.scope().words(),
                Confidence.sentence(passed, known),
                held
                    ? ""
                    : " For less than %s, %d are needed."
                        .formatted(Confidence.percent(bound), Confidence.runs(bound))),
        null);
  }

  /**
   * Reports a run that did not pass.
   *
   * @return whether all that failed in it is known
   */
  boolean refuse(int line, String what, StoredRun run) {
    Answer answer =
        run.results().verdict() == Verdict.FAIL ? known.of(run) : new Answer(false, List.of());
    String outcome =
        run.results().verdict() == Verdict.FAIL ? "a promise was broken" : "a run is inconclusive";
    // The log lines that may follow are in the run's own report.
    String reason = run.results().reason().lines().findFirst().orElse("");
    String sentence = "%s: %s: %s".formatted(what, outcome, reason);
    if (answer.accepted()) {
      findings.add(
          new Finding(
              line, true, sentence, run.path().toString(), String.join(" ", answer.sentences())));
    } else {
      add(
          line,
          false,
          answer.sentences().isEmpty()
              ? sentence
              : "%s Not among the known findings: %s."
                  .formatted(sentence, String.join("; ", answer.sentences())),
          run);
    }
    return answer.accepted();
  }

  private void atLeast(
      Policy.Demand demand, String key, long found, long wanted, String what, String more) {
    add(
        demand.lineOf(key),
        found >= wanted,
        "%s: %d of at least %d %s.%s".formatted(demand.scope().words(), found, wanted, what, more),
        null);
  }

  private void add(int line, boolean held, String sentence, @Nullable StoredRun run) {
    findings.add(
        new Finding(line, held, sentence, run == null ? null : run.path().toString(), null));
  }

  /**
   * Returns whether a run can serve as a positive control. It may fail only because of {@code
   * --require keeps}; a run that breaks its documented promise is a real failure.
   */
  private static boolean mayBeControl(StoredRun run) {
    return switch (run.results().verdict()) {
      case PASS -> true;
      case FAIL -> run.passesAsDocumented();
      case UNKNOWN -> false;
    };
  }

  void control(Policy.Demand demand, List<StoredRun> runs) {
    String what = "control " + demand.scope().words();
    for (StoredRun run : runs) {
      if (!mayBeControl(run)) {
        refuse(demand.line(), what, run);
      }
    }
    atLeast(demand, "runs", runs.size(), demand.least().runs(), "runs of a positive control", "");
    long lost = runs.stream().mapToLong(run -> run.results().messages().lost()).sum();
    long wanted = demand.least().lost().orElse(1);
    add(
        demand.lineOf("lost"),
        lost >= wanted,
        lost >= wanted
            ? "%s: shown, %d acknowledged messages lost where that is permitted."
                .formatted(what, lost)
            : "%s: not shown: %d of at least %d messages lost, so the harness was too weak."
                .formatted(what, lost, wanted),
        null);
  }
}
