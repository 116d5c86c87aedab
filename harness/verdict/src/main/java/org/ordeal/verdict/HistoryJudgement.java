package org.ordeal.verdict;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.checks.log.EarlierReads;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.HistorySource;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Unpromised;
import org.ordeal.verdict.evidence.Causes;
import org.ordeal.verdict.evidence.Exposure;
import org.ordeal.verdict.evidence.MissingMessages;
import org.ordeal.verdict.promise.Excuses;

/**
 * The judgement of a run with its history at hand: the same when the run ends and when its
 * directory is checked again.
 */
public final class HistoryJudgement {

  /** The check whose verdict rests on consumers that were served. */
  private static final String CONSUMPTION = "consumption";

  /**
   * Evidence beside the history.
   *
   * @param excuses findings that break no promise
   * @param faults every planned fault
   * @param unrecovered nodes and groups that never came back
   * @param doubts of the harness
   */
  public record Known(
      Excuses excuses, List<FaultRecord> faults, List<String> unrecovered, List<Doubt> doubts) {}

  private HistoryJudgement() {}

  /**
   * Judges.
   *
   * @param known what is known beside the history
   * @param checks results of the checks of this history, by name
   * @param floor number of sends below which nothing can be said of a phase
   */
  public static Judgement of(
      HistorySource history, Known known, Map<String, CheckResult> checks, long floor) {
    Map<String, CheckResult> judged = withLateReads(history, known.excuses(), checks);
    List<Doubt> doubts = new ArrayList<>(known.doubts());
    MissingMessages missing = new MissingMessages(Map.of());
    Excuses excuses = known.excuses();
    try {
      Exposure exposure = Exposure.of(history, known.faults());
      excuses = excuses.in(exposure.groups());
      exposure
          .truncated()
          .ifPresent(told -> doubts.add(new Doubt(Doubt.Kind.INCOMPLETE_HISTORY, told)));
      // Where the harness has failed, that explains what was not at stake.
      if (doubts.isEmpty()) {
        doubts.addAll(exposure.doubts(floor, checks.containsKey(CONSUMPTION)));
      }
      if (checks.values().stream().anyMatch(WorkloadChecks::missesMessages)) {
        missing = MissingMessages.in(history);
      }
    } catch (IOException | HistoryFormatException unreadable) {
      doubts.add(
          new Doubt(
              Doubt.Kind.HARNESS,
              "The history cannot be read: %s".formatted(unreadable.getMessage())));
    }
    return Judgement.of(
        new Judgement.Evidence(
            excuses, judged, known.faults(), known.unrecovered(), missing, doubts));
  }

  /**
   * Judges a second time what failed over reads, where the system may answer them with what it held
   * a moment ago: what remains is more than that. Where that cannot be decided, nothing but late
   * answers proves no failure.
   */
  private static Map<String, CheckResult> withLateReads(
      HistorySource history, Excuses excuses, Map<String, CheckResult> checks) {
    Map<String, CheckResult> judged = new TreeMap<>(checks);
    for (CheckResult result : checks.values()) {
      Unpromised entry = excuses.ofReads(result.check()).orElse(null);
      if (entry == null || result.verdict() != Verdict.FAIL) {
        continue;
      }
      CheckResult again =
          new WorkloadChecks(List.of(result.check()), HistoryChecks.byName())
              .judge(
                  new EarlierReads(history, entry.afterAcknowledgement().orElse(Duration.ZERO)),
                  CheckBudget.standard())
              .get(result.check());
      if (again != null && again.verdict() == Verdict.PASS) {
        judged.put(
            result.check(),
            result
                .with(
                    Verdict.PASS,
                    "%s This is permitted: %s".formatted(result.reason(), entry.reason()))
                .inDoubt(null));
      } else if (again != null
          && (again.verdict() == Verdict.FAIL
              || entry.anomalies().containsAll(Causes.anomalies(result)))) {
        judged.put(result.check(), again);
      }
    }
    return judged;
  }
}
