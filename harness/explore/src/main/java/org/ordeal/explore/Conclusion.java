package org.ordeal.explore;

import static org.ordeal.history.Obligations.ObligationState.SATISFIED;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.ordeal.explore.results.ExplorationResults.Effort;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.FailureGroup.Confirmation;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Verdict;

/** The verdict of an exploration, and its reason as a sentence. */
record Conclusion(Verdict verdict, String reason) {

  /** Fewer images prove nothing. A broker without a fast way takes a second or more for each. */
  static final int MIN_IMAGES = 20;

  private static final int MIN_MESSAGES = 1000;

  /**
   * Concludes from what was tried and found.
   *
   * @param inconclusive sentences, each of which rules out a pass
   */
  static Conclusion of(Effort effort, List<FailureGroup> groups, List<String> inconclusive) {
    if (groups.stream()
        .anyMatch(g -> g.fails() && g.anomaly().kind() == AnomalyKind.STORED_ELSEWHERE)) {
      return new Conclusion(
          Verdict.UNKNOWN,
          "The broker keeps messages outside storePathRootDir, so the images are not its store.");
    }
    List<FailureGroup> failed = groups.stream().filter(FailureGroup::fails).toList();
    if (!failed.isEmpty()) {
      String more =
          failed.size() == 1 ? "" : " %d causes of failure in all.".formatted(failed.size());
      return new Conclusion(Verdict.FAIL, failed.getFirst().message() + more);
    }
    List<String> open = new ArrayList<>(inconclusive);
    groups.stream()
        .filter(group -> group.standing() == Confirmation.PROPOSED && !group.anomaly().waived())
        .forEach(group -> open.add("No process has tried this proposal: " + group.message()));
    long served = effort.obligations().only(c -> c.kind() == Category.SEND).count(SATISFIED);
    if (effort.images() < MIN_IMAGES || served < MIN_MESSAGES || effort.byProcess() == 0) {
      open.add(
          "Too little was recovered: %d images, %d starts of a process, %d messages served. Give more --time."
              .formatted(effort.images(), effort.byProcess(), served));
    }
    if (!open.isEmpty()) {
      return new Conclusion(Verdict.UNKNOWN, open.getFirst());
    }
    boolean lost = groups.stream().anyMatch(group -> group.anomaly().waived());
    return new Conclusion(
        Verdict.PASS,
        String.format(
            Locale.ROOT,
            "The broker kept its guarantees in %,d different stores that a power loss could leave%s.",
            effort.images(),
            lost ? "; it lost only what it may lose" : ""));
  }
}
