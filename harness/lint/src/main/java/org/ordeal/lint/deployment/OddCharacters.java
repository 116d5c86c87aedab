package org.ordeal.lint.deployment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Characters in a key or value that are no printable ASCII, such as the full-width blank of a
 * Chinese input method. RocketMQ reads each byte of a property file as one character of Latin-1,
 * and takes only the space, the tab and the form feed for blanks.
 */
public final class OddCharacters {
  private static final CharMatcher ODD =
      CharMatcher.inRange(' ', '~').or(CharMatcher.anyOf("\t\f\r\n")).negate();

  private static final Pattern RUN = Pattern.compile("[^ -~\t\f\r\n]+");

  /** Separators, and the characters of control and format, such as the zero-width space. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}]+");

  /** The no-break space of Latin-1, and the full-width blank of GBK. */
  private static final Pattern BLANK_BYTES = Pattern.compile("(\u00a0|\u00a1\u00a1)+");

  private OddCharacters() {}

  public static boolean occurIn(String text) {
    return ODD.matchesAnyOf(text);
  }

  /** Returns a key or value as it was probably meant: without them, and without outer blanks. */
  public static String removeFrom(String text) {
    return ODD.removeFrom(text).trim();
  }

  /** Names the first odd blank of a text, such as {@code U+3000 (IDEOGRAPHIC SPACE)}. */
  public static Optional<String> firstBlank(String text) {
    return RUN.matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(
            run -> INVISIBLE.matcher(asTyped(run)).matches() || BLANK_BYTES.matcher(run).matches())
        .findFirst()
        .map(OddCharacters::name);
  }

  /** Names the first odd character of a text, preferably a blank. */
  public static Optional<String> first(String text) {
    return firstBlank(text)
        .or(() -> RUN.matcher(text).results().findFirst().map(run -> name(run.group())));
  }

  private static String name(String run) {
    int first = asTyped(run).codePointAt(0);
    return first == '\uFFFD'
        ? "the bytes "
            + HexFormat.ofDelimiter(" ")
                .withUpperCase()
                .formatHex(run.substring(0, Math.min(run.length(), 4)).getBytes(ISO_8859_1))
        : "U+%04X (%s)"
            .formatted(first, Objects.requireNonNullElse(Character.getName(first), "unassigned"));
  }

  /** Returns what an editor shows for these bytes. Only messages use it, and no value. */
  private static String asTyped(String run) {
    return ISO_8859_1.newEncoder().canEncode(run)
        ? new String(run.getBytes(ISO_8859_1), UTF_8)
        : run;
  }
}
