package org.ordeal.cli.options;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Reads {@code 500ms}, {@code 60s}, {@code 5m}, {@code 1h} and plain seconds, for every option. A
 * duration must be positive.
 */
public final class Durations implements ITypeConverter<Duration> {

  private static final Pattern FORM = Pattern.compile("(\\d{1,9})(ms|s|m|h|)");

  /** Far below the 292 years at which deadlines in nanoseconds overflow. */
  private static final Duration MAX_DURATION = Duration.ofDays(3653);

  @Override
  public Duration convert(String text) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      throw new TypeConversionException(
          "'%s' is not a duration: write 500ms, 60s, 5m or 1h".formatted(text));
    }
    long amount = Long.parseLong(matcher.group(1));
    Duration duration =
        switch (matcher.group(2)) {
          case "ms" -> Duration.ofMillis(amount);
          case "m" -> Duration.ofMinutes(amount);
          case "h" -> Duration.ofHours(amount);
          default -> Duration.ofSeconds(amount);
        };
    if (duration.isZero() || duration.compareTo(MAX_DURATION) > 0) {
      throw new TypeConversionException(
          "'%s' is out of range: a duration is more than 0 and at most 10 years".formatted(text));
    }
    return duration;
  }
}
