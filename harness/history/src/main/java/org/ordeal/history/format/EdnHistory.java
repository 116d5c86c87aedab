package org.ordeal.history.format;

import static org.ordeal.history.format.EdnInput.END;

import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;

/**
 * Reads Jepsen's {@code history.edn}: maps, one after the other or in one vector or list. Only one
 * map is in memory at a time. Not thread-safe.
 */
final class EdnHistory extends HistoryReader.Decoder {

  /** Maximum number of discarded forms in a row. No budget is checked while they are read. */
  private static final int MAX_DISCARDED_FORMS = 100_000;

  private final EdnInput input;
  private boolean started;
  private int closing = END;
  private long line = 1;

  EdnHistory(InputStream in, String name, int maxGap) {
    this.input = new EdnInput(in, name, 1, maxGap);
  }

  @Override
  public @Nullable Operation next(long nextIndex, long lastTime) throws IOException {
    try {
      int c = nextSignificant();
      if (!started && (c == '[' || c == '(')) {
        closing = c == '[' ? ']' : ')';
        c = nextSignificant();
      }
      started = true;
      line = input.line();
      if (c == END) {
        truncated = closing == END ? null : "the file ends before the closing " + (char) closing;
        return null;
      }
      if (c != closing) {
        input.unread(c);
        return fields().operation(nextIndex, lastTime);
      }
    } catch (HistoryFormatException e) {
      if (!input.ended()) {
        throw e;
      }
      truncated = "the operation that begins in line " + line + " is cut off, and was left out";
      return null;
    }
    if (nextSignificant() != END) {
      throw input.error("something follows the closing " + (char) closing);
    }
    return null;
  }

  private OperationFields fields() throws IOException {
    Object form = EdnForms.read(input);
    if (!(form instanceof Map<?, ?> fields)) {
      throw input.error(
          "an operation is a map, but this is " + CanonicalText.brief(String.valueOf(form)));
    }
    input.operationRead();
    return new OperationFields(fields, true, input::error);
  }

  /** Consumes and returns the first character after blanks, comments and discarded forms. */
  private int nextSignificant() throws IOException {
    int discarded = 0;
    while (true) {
      int c = input.read();
      if (c == ';') {
        while (c != '\n' && c != '\r' && c != END) {
          c = input.read();
        }
      } else if ((c == '#' && consume('_')) || (c == '^' && !started)) {
        EdnForms.read(input); // discarded, or the metadata of the whole history
        if (++discarded > MAX_DISCARDED_FORMS) {
          throw input.error("more than " + MAX_DISCARDED_FORMS + " forms without an operation");
        }
      } else if (c != ',' && !Character.isWhitespace(c)) {
        return c;
      }
    }
  }

  private boolean consume(char expected) throws IOException {
    int c = input.read();
    if (c != expected) {
      input.unread(c);
    }
    return c == expected;
  }

  @Override
  public long line() {
    return line;
  }
}
