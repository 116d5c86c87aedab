package org.ordeal.verdict;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;

/**
 * The checks that a workload names.
 *
 * @param names of the checks
 * @param known every check on the class path, by name
 */
public record WorkloadChecks(List<String> names, Map<String, HistoryCheck> known) {

  /** Runs every check; one that cannot judge the history is unknown and says why. */
  public Map<String, CheckResult> judge(HistorySource history, CheckBudget budget) {
    Map<String, CheckResult> results = new TreeMap<>();
    names.forEach(name -> results.put(name, judgeOrUnknown(name, history, budget)));
    return results;
  }

  CheckResult judgeOrUnknown(String name, HistorySource history, CheckBudget budget) {
    try {
      return judge(name, history, budget);
    } catch (IOException | HistoryFormatException | IllegalArgumentException corrupt) {
      return CheckResult.unknown(name, "It could not judge the history: " + corrupt.getMessage());
    }
  }

  /**
   * Judges a history by one check. A check that throws, or that passes a history of which it judged
   * nothing, is unknown.
   *
   * @throws IOException if the history cannot be read
   * @throws HistoryFormatException if it is corrupt
   */
  CheckResult judge(String name, HistorySource history, CheckBudget budget) throws IOException {
    HistoryCheck check = known.get(name);
    if (check == null) {
      return CheckResult.unknown(name, "There is no check of that name on the class path.");
    }
    try {
      CheckResult result = check.check(history, budget);
      return result.verdict() == Verdict.PASS && result.operations() == 0
          ? result.with(Verdict.UNKNOWN, "It had nothing to judge. " + result.reason())
          : result;
    } catch (HistoryFormatException | IllegalArgumentException corrupt) {
      throw corrupt;
    } catch (RuntimeException | AssertionError | StackOverflowError broken) {
      return CheckResult.unknown(name, "The check itself broke: %s.".formatted(broken));
    } catch (OutOfMemoryError tooLarge) {
      return CheckResult.unknown(
          name, "It ran out of memory; give the harness more, such as ORDEAL_JAVA_OPTIONS=-Xmx4g.");
    }
  }

  /** Returns whether a check found acknowledged messages that no final read returned. */
  public static boolean missesMessages(CheckResult result) {
    return result.count(AnomalyKind.LOST) > 0 || result.count(AnomalyKind.UNREADABLE) > 0;
  }
}
