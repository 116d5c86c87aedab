package org.ordeal.campaigns.gate;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.model.run.RunSpec;

/** The rule that tells a new failure from one that a baseline has too. In doubt, it is new. */
final class Regression {
  private Regression() {}

  /**
   * Returns how a failed run is worse than the baseline. It is not if one like run of the baseline
   * has all of its harm, at least as much of each, and like runs fail no more often than there.
   */
  static Optional<String> of(JudgedRun failed, List<JudgedRun> release, List<JudgedRun> baseline) {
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
            .map(run -> excess(harm(failed), harm(run)))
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
        .filter(run -> !longer(run, one) && !longer(one, run))
        .toList();
  }

  /** A longer run does more harm, and fails more often. The seed changes the length a little. */
  private static boolean longer(JudgedRun run, JudgedRun other) {
    return run.info().spec().load().time().toMillis()
        > 1.5 * other.info().spec().load().time().toMillis();
  }

  private static List<Object> conditions(JudgedRun run) {
    RunSpec spec = run.info().spec();
    return List.of(
        run.stored().kind(),
        spec.cluster(),
        spec.load().shape(),
        spec.faults().rounds().size(),
        spec.requirement(),
        Objects.requireNonNullElse(spec.load().rate(), 0));
  }

  /** Returns the amount of each kind of harm. */
  private static Map<String, Long> harm(JudgedRun run) {
    Map<String, Long> harm = new TreeMap<>();
    for (Failure failure : run.results().failures()) {
      String known = AcceptedDefect.id(failure);
      String cause = known.isEmpty() ? "" : " by " + known;
      failure.anomalies().forEach((kind, count) -> harm.merge(kind.id() + cause, count, Long::sum));
      harm.merge("unrecovered" + cause, (long) failure.unrecovered().size(), Long::sum);
    }
    run.failedFaults().forEach(fault -> harm.merge("failures under " + fault, 1L, Long::sum));
    harm.put("missing messages", run.missingMessages() - run.results().followerOnly());
    harm.put("messages on a slave only", run.results().followerOnly());
    return harm;
  }

  private static List<String> excess(Map<String, Long> now, Map<String, Long> before) {
    return now.entrySet().stream()
        .filter(harm -> harm.getValue() > before.getOrDefault(harm.getKey(), 0L))
        .map(
            harm ->
                "%s %d, not %d"
                    .formatted(
                        harm.getKey(), harm.getValue(), before.getOrDefault(harm.getKey(), 0L)))
        .toList();
  }
}
