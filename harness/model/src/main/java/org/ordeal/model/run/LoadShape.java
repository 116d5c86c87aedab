package org.ordeal.model.run;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_NULL;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.UsageException;

/**
 * Size of messages and number of queues of a load, where a user wants to override the workload's
 * defaults.
 *
 * @param topics 1 to 16; null for the workload's own
 * @param queues of each topic in each broker group, 1 to 16; null for the workload's own
 * @param messageBytes length of a message's body, 64 to 4,000,000; null for generated lengths
 * @param features of {@code application}, as {@code --features} names them; null for the seed's
 */
public record LoadShape(
    @Nullable Integer topics,
    @Nullable Integer queues,
    @Nullable Integer messageBytes,
    @JsonInclude(NON_NULL) @Nullable String features) {

  /** The workload's defaults. */
  public static final LoadShape DEFAULT = new LoadShape(null, null, null, null);

  private static final int MAX_QUEUES = 16;
  private static final int MIN_BYTES = 64;

  /** RocketMQ takes messages of up to 4 MiB, properties included, by default. */
  private static final int MAX_BYTES = 4_000_000;

  /**
   * Refuses numbers that no load can have.
   *
   * @throws UsageException with the bounds
   */
  public LoadShape {
    check("load.shape.topics", topics, 1, MAX_QUEUES);
    check("load.shape.queues", queues, 1, MAX_QUEUES);
    check("load.shape.messageBytes", messageBytes, MIN_BYTES, MAX_BYTES);
  }

  private static void check(String field, @Nullable Integer value, int min, int max) {
    if (value != null && (value < min || value > max)) {
      throw new UsageException(
          "%s %d is out of range: give %d to %d.".formatted(field, value, min, max));
    }
  }

  /**
   * Returns the options that tell a workload the length of its messages.
   *
   * @param broker the settings of the brokers, which limit the lengths that are generated
   */
  public Map<String, Object> workloadOptions(Map<String, String> broker) {
    if (messageBytes != null) {
      return Map.of("bodyBytes", messageBytes);
    }
    long limit =
        Math.min(
            number(broker, "maxMessageSize", 4 << 20),
            number(broker, "mappedFileSizeCommitLog", 1 << 30) / 4);
    // The rest is for properties, and for what compression adds to random bytes.
    return Map.of("mostBodyBytes", Math.clamp(limit - limit / 16, MIN_BYTES, MAX_BYTES));
  }

  private static long number(Map<String, String> settings, String key, long otherwise) {
    String text = settings.getOrDefault(key, "").strip();
    return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : otherwise;
  }
}
