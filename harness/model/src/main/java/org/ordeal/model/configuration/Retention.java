package org.ordeal.model.configuration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The time for which a broker keeps its log, and the times for which messages wait in it.
 *
 * <p>A message has <em>expired before it was delivered</em> if its log file was deleted while a
 * group, a delay level or the timer wheel still had to take it. RocketMQ deletes a file by its age
 * alone, so that needs no fault.
 *
 * @param kept the age from which a log file may be deleted
 * @param delayLevels the delay of each level, which retries use too; empty if one cannot be read
 * @param timerWait the longest time for which a timer stays at one place of the log. The broker
 *     writes a longer timer again after that time
 */
public record Retention(Duration kept, List<Duration> delayLevels, Duration timerWait) {
  public static final String DEFAULT_LEVELS =
      "1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h";

  public Retention {
    delayLevels = List.copyOf(delayLevels);
  }

  /** Reads the properties of a broker, with the defaults of Apache RocketMQ. */
  public static Retention of(Map<String, String> properties) {
    long rollMillis =
        number(properties, "timerRollWindowSlot", 2 * 86_400)
            * number(properties, "timerPrecisionMs", 1_000);
    long maxMillis = number(properties, "timerMaxDelaySec", 3 * 86_400) * 1_000;
    return new Retention(
        Duration.ofHours(
            number(properties, Configuration.RESERVED_HOURS, Configuration.RETENTION.toHours())),
        levels(properties.getOrDefault("messageDelayLevel", DEFAULT_LEVELS)),
        Duration.ofMillis(Math.min(rollMillis, maxMillis)));
  }

  /** Returns whether a message that waits for this time can expire before it is delivered. */
  public boolean expiresWithin(Duration wait) {
    return wait.compareTo(kept) > 0;
  }

  /** Returns whether a delayed message or a retry can expire before it is due. */
  public boolean expiresDelays() {
    return delayLevels.stream().anyMatch(this::expiresWithin);
  }

  /**
   * Returns the number of a queue's messages that have expired before they were delivered.
   *
   * @param nextOffset the next offset that a group or a delay level takes
   * @param firstOffset the first offset that the log still has
   */
  public static long expiredUndelivered(long nextOffset, long firstOffset) {
    return Math.max(0, firstOffset - nextOffset);
  }

  private static long number(Map<String, String> properties, String key, long otherwise) {
    String value = properties.getOrDefault(key, "");
    return value.matches("\\d{1,9}") ? Long.parseLong(value) : otherwise;
  }

  private static List<Duration> levels(String text) {
    List<Duration> levels = new ArrayList<>();
    for (String level : text.trim().split(" ", -1)) {
      if (!level.matches("\\d{1,9}[smhd]")) {
        return List.of();
      }
      levels.add(Duration.parse((level.endsWith("d") ? "P" : "PT") + level));
    }
    return levels;
  }
}
