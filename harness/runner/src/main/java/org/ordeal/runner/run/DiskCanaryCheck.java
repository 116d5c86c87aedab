package org.ordeal.runner.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.faults.disk.daemon.DiskCanary;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Verdict;

/**
 * Result of the fault disks' canaries, as a check beside the others. There is no verdict without
 * canaries: a disk that keeps what was not forced would make any system look good, and a disk that
 * drops what was forced would make any system fail.
 */
final class DiskCanaryCheck {

  static final String NAME = "disk-canary";

  private DiskCanaryCheck() {}

  /** Returns the check, for a run that has fault disks under these brokers. */
  static CheckResult of(List<String> brokers, List<DiskCanary> canaries) {
    List<String> unproven = new ArrayList<>(brokers);
    boolean together = brokers.size() < 2;
    List<String> observations = new ArrayList<>();
    List<String> wrong = new ArrayList<>();
    for (DiskCanary canary : canaries) {
      if (canary.trusted()) {
        if (canary.disks().size() == 1) {
          unproven.removeAll(canary.disks());
        }
        together |= canary.disks().containsAll(brokers);
      }
      for (DiskCanary.Observation seen : canary.observations()) {
        String sentence = String.join(", ", canary.disks()) + ": " + seen.sentence();
        observations.add(sentence);
        if (!seen.expected()) {
          wrong.add(sentence);
        }
      }
    }
    boolean trusted = unproven.isEmpty() && together && wrong.isEmpty() && !canaries.isEmpty();
    String reason =
        trusted
            ? "Disk self-test passed."
            : "The disk self-test failed for %s, so a power loss there cannot be judged.%s"
                .formatted(
                    unproven.isEmpty() ? "all brokers together" : String.join(", ", unproven),
                    wrong.isEmpty() ? "" : " " + String.join(" ", wrong));
    return new CheckResult(
        NAME,
        trusted ? Verdict.PASS : Verdict.UNKNOWN,
        reason,
        observations.size(),
        0,
        Map.of("unexpected-observations", (long) wrong.size()),
        List.of(),
        Map.of("observations", observations));
  }
}
