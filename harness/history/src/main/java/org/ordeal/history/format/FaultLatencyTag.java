package org.ordeal.history.format;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The tag of the histogram of one fault in {@code latency.hlog}, such as {@code fault-2/ok}. It has
 * the times until the answers of the writes that the fault has met.
 *
 * @param fault position in the run's faults, from 0
 * @param acknowledged false for the writes that were refused, or got no clear answer
 */
public record FaultLatencyTag(int fault, boolean acknowledged) {
  private static final Pattern TEXT = Pattern.compile("fault-(\\d{1,9})/(ok|failed)");

  /** Reads a tag; returns null for any other text. */
  public static @Nullable FaultLatencyTag parse(@Nullable String text) {
    Matcher parts = TEXT.matcher(String.valueOf(text));
    return parts.matches()
        ? new FaultLatencyTag(Integer.parseInt(parts.group(1)), parts.group(2).equals("ok"))
        : null;
  }

  @Override
  public String toString() {
    return "fault-" + fault + (acknowledged ? "/ok" : "/failed");
  }
}
