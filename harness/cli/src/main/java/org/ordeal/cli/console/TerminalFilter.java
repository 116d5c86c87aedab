package org.ordeal.cli.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * Escapes control characters in all output of a command. Histories, logs and brokers supply text
 * that is printed, and with such characters it could overwrite a verdict or command the terminal.
 *
 * <p>The escapes are those of JSON, so JSON output keeps its meaning. Line ends and tabs pass, and
 * so does text that {@link #trusted} has marked. Thread-safe.
 */
public final class TerminalFilter extends Writer {

  /** C0 and C1 controls, and the characters that change the direction of text. */
  private static final String CONTROL =
      "(?!\\r?\\n|\\t)[\\p{Cc}\\x{202a}-\\x{202e}\\x{2066}-\\x{2069}]";

  /** Precedes a trusted control character. It is random and never printed, so no input has it. */
  private static final String MARK = "<" + ThreadLocalRandom.current().nextLong() + ">";

  private static final Pattern MARKED_OR_NOT = Pattern.compile("(" + MARK + ")?(" + CONTROL + ")");

  private final Writer target;

  private TerminalFilter(Writer target) {
    this.target = target;
  }

  /** Returns a writer that filters its text and flushes after each line. */
  public static PrintWriter around(Writer target) {
    return new PrintWriter(new TerminalFilter(target), true);
  }

  /**
   * Marks the control characters of Ordeal's own text, such as colours, so that they pass. The
   * result must reach a filter in a single write.
   */
  public static String trusted(String text) {
    return text.replaceAll(CONTROL, MARK + "$0");
  }

  @Override
  public void write(char[] text, int offset, int length) throws IOException {
    target.write(
        MARKED_OR_NOT
            .matcher(new String(text, offset, length))
            .replaceAll(
                found ->
                    found.group(1) != null
                        ? "$2"
                        : "\\\\u%04x".formatted((int) found.group(2).charAt(0))));
  }

  @Override
  public void flush() throws IOException {
    target.flush();
  }

  @Override
  public void close() throws IOException {
    target.close();
  }
}
