package org.ordeal.runner.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.faults.disk.daemon.DiskSelfTest;
import org.ordeal.faults.disk.daemon.DiskSelfTest.SelfTestStep;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Verdict;

/**
 * Result of the fault disks' canaries, as a check beside the others. There is no verdict without
 * canaries: a disk that keeps what was not forced would make any system look good, and a disk that
 * drops what was forced would make any system fail.
 */
final class DiskSelfTestCheck {

  static final String NAME = "disk-canary";

  private DiskSelfTestCheck() {}

  /** Returns the check, for a run that has fault disks under these brokers. */
  static CheckResult of(List<String> brokers, List<DiskSelfTest> selfTests) {
    List<String> unproven = new ArrayList<>(brokers);
    boolean together = brokers.size() < 2;
    List<String> observations = new ArrayList<>();
    List<String> wrong = new ArrayList<>();
    for (DiskSelfTest selfTest : selfTests) {
      if (selfTest.trusted()) {
        if (selfTest.disks().size() == 1) {
          unproven.removeAll(selfTest.disks());
        }
        together |= selfTest.disks().containsAll(brokers);
      }
      for (SelfTestStep seen : selfTest.observations()) {
        String message = String.join(", ", selfTest.disks()) + ": " + seen.message();
        observations.add(message);
        if (!seen.expected()) {
          wrong.add(message);
        }
      }
    }
    boolean trusted = unproven.isEmpty() && together && wrong.isEmpty() && !selfTests.isEmpty();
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
