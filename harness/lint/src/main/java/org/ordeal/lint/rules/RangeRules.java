package org.ordeal.lint.rules;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.PropertyLines;
import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.lint.rules.LintIssue.Severity;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/** Numbers that parse and that no broker can work with. */
final class RangeRules implements Rule {

  private static final long MAX = Long.MAX_VALUE;
  private static final int PORTS = 65535;
  private static final int MIN_MEANT_AS_MILLIS = 200;

  /**
   * Bounds of a value.
   *
   * @param clamped whether a broker takes the nearest bound for a value outside
   */
  private record Range(long min, long max, boolean clamped) {
    Range(long min, long max) {
      this(min, max, false);
    }
  }

  private static final Map<String, Range> RANGES =
      Map.of(
          "listenPort", new Range(1, PORTS),
          "diskMaxUsedSpaceRatio", new Range(10, 95, true),
          "fileReservedTime", new Range(1, MAX),
          "brokerId", new Range(-1, MAX),
          "inSyncReplicas", new Range(1, MAX),
          "minInSyncReplicas", new Range(1, MAX),
          "defaultTopicQueueNums", new Range(1, MAX),
          "maxMessageSize", new Range(1, MAX),
          "sendMessageThreadPoolNums", new Range(1, MAX));

  @Override
  public void check(List<PropertyLines> files, Reporter report) {
    List<PropertyLines> brokers =
        files.stream().filter(f -> f.kind() == ServerKind.BROKER).toList();
    files.forEach(file -> RANGES.forEach((key, range) -> range(file, key, range, report)));
    for (PropertyLines file : brokers) {
      deleteWhen(file, report);
      messageSize(file, report);
      transactionTimes(file, report);
      replicas(file, brokers.stream().filter(b -> b.group().equals(file.group())).count(), report);
    }
  }

  private static void range(PropertyLines file, String key, Range range, Reporter report) {
    Property entry = file.get(key);
    if (entry == null || !entry.value().matches("[+-]?\\d{1,18}")) {
      return; // reported where values are parsed
    }
    long value = Long.parseLong(entry.value());
    if (value < range.min() || value > range.max()) {
      report.add(
          range.clamped() ? Severity.WARNING : Severity.ERROR,
          entry,
          range.clamped()
              ? "is %d, which is out of range: the nearest bound is used.".formatted(value)
              : "is %d, which is out of range.".formatted(value),
          range.max() == MAX
              ? "Set at least %d.".formatted(range.min())
              : "Set %d to %d.".formatted(range.min(), range.max()));
    }
  }

  private static void deleteWhen(PropertyLines file, Reporter report) {
    Property hours = file.get("deleteWhen");
    if (hours != null
        && !PropertyValues.isPlaceholder(hours.value())
        && !Arrays.stream(hours.value().split(";")).allMatch(h -> h.matches("[01]?\\d|2[0-3]"))) {
      report.error(
          hours,
          "is '%s', which is no hour: %s."
              .formatted(
                  hours.value(),
                  hours.value().matches("[\\d;]+")
                      ? "expired files are deleted only when the disk is nearly full"
                      : "the broker may never delete expired files"),
          "Write 04, or several hours as 04;16.");
    }
  }

  private static void transactionTimes(PropertyLines file, Reporter report) {
    for (String key : List.of("transactionCheckInterval", "transactionTimeOut")) {
      Property time = file.get(key);
      if (time != null && file.number(key, MAX) < MIN_MEANT_AS_MILLIS) {
        report.warning(
            time,
            "is %s milliseconds: the broker asks after transactions that have hardly begun."
                .formatted(time.value()),
            "Multiply it by 1000 if you meant seconds.");
      }
    }
  }

  private static void messageSize(PropertyLines file, Reporter report) {
    long fileSize = file.number("mappedFileSizeCommitLog", 1L << 30);
    Property size = file.get("maxMessageSize");
    if (size != null && fileSize > 0 && file.number("maxMessageSize", 0) >= fileSize) {
      report.error(
          size,
          "is more than a file of the commit log holds (mappedFileSizeCommitLog=%d)."
              .formatted(fileSize),
          "Make the files larger than the largest message.");
    }
  }

  /** Compares what a master waits for with the number of brokers. */
  private static void replicas(PropertyLines file, long members, Reporter report) {
    for (String key : List.of("inSyncReplicas", "minInSyncReplicas")) {
      Property replicas = file.get(key);
      if (replicas != null && members > 1 && file.number(key, 1) > members) {
        report.error(
            replicas,
            "is %s, but brokerName %s has %d files here: no send is acknowledged."
                .formatted(replicas.value(), file.value("brokerName", ""), members),
            "Set at most %d, or name the files of the other brokers too.".formatted(members));
      }
    }
  }
}
