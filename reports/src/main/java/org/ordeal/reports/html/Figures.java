package org.ordeal.reports.html;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.DeliveryFigures.DeliverySample;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;

/** Numbers, times and verdicts as people read them. */
public final class Figures {
  private Figures() {}

  /** A count with commas between thousands. */
  public static String count(long value) {
    return String.format(Locale.ROOT, "%,d", value);
  }

  /**
   * Lists the counts that are not 0 in the order of their keys, such as {@code duplicated 2, lost
   * 7}.
   */
  static String counts(Map<?, Long> counts) {
    return new TreeMap<>(counts)
        .entrySet().stream()
            .filter(one -> one.getValue() != 0)
            .map(
                one ->
                    (one.getKey() instanceof AnomalyKind kind ? kind.id() : one.getKey())
                        + " "
                        + count(one.getValue()))
            .collect(joining(", "));
  }

  /** A rate or another number in three digits: 12.3, 950, 4.2k. */
  public static String brief(double value) {
    if (value >= 1_000_000) {
      return trim(value / 1_000_000) + "M";
    }
    if (value >= 1_000) {
      return trim(value / 1_000) + "k";
    }
    return trim(value);
  }

  private static String trim(double value) {
    String text =
        value >= 100 || value == Math.rint(value)
            ? String.format(Locale.ROOT, "%.0f", value)
            : String.format(Locale.ROOT, value >= 10 ? "%.1f" : "%.2f", value);
    return text.contains(".") ? text.replaceAll("0+$", "").replaceAll("\\.$", "") : text;
  }

  /** A length of time, from nanoseconds. */
  public static String duration(double nanos) {
    if (nanos < 1_000) {
      return trim(nanos) + " ns";
    }
    if (nanos < 1_000_000) {
      return trim(nanos / 1e3) + " \u00b5s";
    }
    if (nanos < 1e9) {
      return trim(nanos / 1e6) + " ms";
    }
    if (nanos < 120e9) {
      return trim(nanos / 1e9) + " s";
    }
    return trim(nanos / 60e9) + " min";
  }

  /** A length of time, from nanoseconds. */
  public static String duration(long nanos) {
    return duration((double) nanos);
  }

  /** A point in time, in seconds since the start of the run. */
  public static String at(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }

  public static String verdict(Verdict verdict) {
    return switch (verdict) {
      case PASS -> "Pass";
      case FAIL -> "Fail";
      case UNKNOWN -> "Unknown";
    };
  }

  /** The class of a verdict's colours. */
  public static String tone(Verdict verdict) {
    return switch (verdict) {
      case PASS -> "good";
      case FAIL -> "bad";
      case UNKNOWN -> "unsure";
    };
  }

  /** A text cut where it would make a page unwieldy. */
  public static String brief(String text, int max) {
    return text.length() <= max
        ? text
        : text.substring(0, max) + "\u2026 (" + count(text.length()) + " characters)";
  }

  /** A percentage of a width, for SVG. */
  public static String percent(double share) {
    return String.format(Locale.ROOT, "%.3f%%", Math.clamp(share, 0, 1) * 100);
  }

  /** Returns a line for each number of disks, and one for messages that were not measured. */
  public static List<String> exposure(MessageExposure exposure) {
    List<String> lines = new ArrayList<>(exposure.times().stream().map(Figures::exposure).toList());
    if (!exposure.notMeasured().isEmpty()) {
      lines.add("exposure not measured: " + exposure.notMeasured());
    }
    return lines;
  }

  private static String exposure(TimeToDurable times) {
    Histogram nanos = times.histogram();
    return "acknowledged before it was on %s: %d of %d"
            .formatted(times.disks(), times.exposed(), times.messages())
        + (times.never() == 0 ? "" : " (%d never got there)".formatted(times.never()))
        + (nanos.getMaxValue() == 0
            ? ""
            : "; exposure p50 %s, p99 %s, max %s"
                .formatted(
                    duration(nanos.getValueAtPercentile(50)),
                    duration(nanos.getValueAtPercentile(99)),
                    duration(nanos.getMaxValue())));
  }

  /** Says how often and how late messages were delivered; empty if none was. */
  public static Optional<String> deliveries(DeliveryFigures figures) {
    DeliverySample all = figures.all();
    return Optional.of(
            "%s deliveries: %s were repeats, which RocketMQ allows; time to delivery p50 %s, p99 %s"
                .formatted(
                    count(all.deliveries()),
                    count(all.repeats()),
                    duration(all.waits().getValueAtPercentile(50)),
                    duration(all.waits().getValueAtPercentile(99))))
        .filter(_ -> all.deliveries() > 0);
  }
}
