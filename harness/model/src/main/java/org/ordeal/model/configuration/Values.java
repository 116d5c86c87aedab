package org.ordeal.model.configuration;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.UsageException;

/**
 * The one parser of the values in options, policies and specifications. Every method throws a
 * {@link UsageException} for a text that is no such value.
 */
public final class Values {

  private static final Pattern DURATION =
      Pattern.compile("(\\d{1,9}(?:\\.\\d{1,9})?|\\.\\d{1,9}) ?(ms|s|m|h|)");

  /** Far below the 292 years at which deadlines in nanoseconds overflow. */
  private static final Duration MAX_DURATION = Duration.ofDays(3653);

  private Values() {}

  /**
   * Reads a constant in any case, with hyphens or underscores: {@code sync-master}, {@code
   * SYNC_MASTER}.
   *
   * @param kind what the constants are, for the message
   */
  public static <E extends Enum<E> & Labeled> E constant(String kind, Class<E> type, String text) {
    return UsageException.named(
        kind, Labeled.spelling(text.strip()), List.of(type.getEnumConstants()), Labeled::label);
  }

  public static Topology topology(String text) {
    return constant("topology", Topology.class, text);
  }

  /** Reads {@code sync} or RocketMQ's {@code SYNC_FLUSH}. */
  public static Flush flush(String text) {
    return constant("flush mode", Flush.class, text.strip().replaceFirst("(?i)[-_]flush$", ""));
  }

  /** Reads {@code 500ms}, {@code 1.5s}, {@code 5m}, {@code 1h} or plain seconds; more than 0. */
  public static Duration duration(String text) {
    Matcher matcher = DURATION.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!matcher.matches()) {
      throw new UsageException(
          "'%s' is not a duration: write 500ms, 60s, 5m or 1h.".formatted(text));
    }
    long unitMillis =
        switch (matcher.group(2)) {
          case "ms" -> 1;
          case "m" -> 60_000;
          case "h" -> 3_600_000;
          default -> 1_000;
        };
    BigDecimal millis = new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unitMillis));
    if (millis.compareTo(BigDecimal.ONE) < 0 || millis.longValue() > MAX_DURATION.toMillis()) {
      throw new UsageException(
          "'%s' is out of range: a duration is at least 1ms and at most 10 years.".formatted(text));
    }
    return Duration.ofNanos(millis.movePointRight(6).longValue());
  }
}
