package org.ordeal.lint.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.configuration.Retention;

/** Settings with which messages expire before they are delivered; see {@link Retention}. */
record RetentionRules(String version) implements Rule {
  private static final String KEPT = "fileReservedTime";
  private static final String LEVELS = "messageDelayLevel";
  private static final String FORCIBLY = "cleanFileForciblyEnable";

  /** The longest wait of a message that a POP consumer has failed to process. */
  private static final Duration POP_RETRY = Duration.ofHours(2);

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    for (PropertyLines file : files) {
      if (file.kind() == ServerKind.BROKER && !PropertyValues.isPlaceholder(file.text(KEPT))) {
        Map<String, String> properties = file.properties();
        Retention retention = Retention.of(properties);
        delays(file, properties, retention, report);
        timers(file, retention, report);
        forcedDeletion(file, report);
      }
    }
  }

  /** The retries of push consumers wait in the delay levels too. */
  private void delays(
      PropertyLines file, Map<String, String> properties, Retention retention, Reporter report) {
    String[] written =
        properties.getOrDefault(LEVELS, Retention.DEFAULT_LEVELS).trim().split(" ", -1);
    List<String> tooLong = new ArrayList<>();
    for (int level = 0; level < retention.delayLevels().size(); level++) {
      if (retention.expiresWithin(retention.delayLevels().get(level))) {
        tooLong.add(written[level]);
      }
    }
    if (!tooLong.isEmpty()) {
      report.warning(
          file.at(file.get(LEVELS) == null ? KEPT : LEVELS),
          "lets delayed messages and retries wait for %s, and %s keeps them for %d hours: they are deleted before they are due, without any fault."
              .formatted(String.join(", ", tooLong), KEPT, retention.kept().toHours()),
          "Raise fileReservedTime above the longest delay level.");
    } else if (!version.startsWith("4.") && retention.expiresWithin(POP_RETRY)) {
      report.warning(
          file.at(KEPT),
          "is shorter than the 2 hours that a retry of a POP consumer may wait: it is deleted before it is due.",
          "Raise it.");
    }
  }

  /** Without a release, only a file that speaks of timers is taken to have them. */
  private void timers(PropertyLines file, Retention retention, Reporter report) {
    boolean speaks = file.entries().stream().anyMatch(entry -> entry.key().startsWith("timer"));
    if (retention.expiresWithin(retention.timerWait())
        && !file.text("timerWheelEnable").equalsIgnoreCase("false")
        && (version.isEmpty() ? speaks : !version.startsWith("4."))) {
      report.add(
          speaks ? LintIssue.Severity.WARNING : LintIssue.Severity.NOTE,
          file.at(KEPT),
          "keeps messages for %d hours, and a timer may wait for %d hours in one log file: it is deleted before it is due."
              .formatted(retention.kept().toHours(), retention.timerWait().toHours()),
          "If you send such timers, raise fileReservedTime, or lower timerRollWindowSlot.");
    }
  }

  private static void forcedDeletion(PropertyLines file, Reporter report) {
    if (file.get(KEPT) != null && file.get(FORCIBLY) == null && file.mayLead()) {
      report.note(
          file.at(FORCIBLY),
          "is true by default: on a disk that is %d %% full, the broker deletes its oldest log files at any age, consumed or not."
              .formatted(file.number("diskSpaceCleanForciblyRatio", 85)),
          "Set it to false if the broker should refuse sends instead.");
    }
  }
}
