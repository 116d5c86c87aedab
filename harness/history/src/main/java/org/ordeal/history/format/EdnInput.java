package org.ordeal.history.format;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import org.ordeal.history.HistoryFormatException;

/**
 * The characters of an EDN file, with line numbers and with the limits that Clojure's reader lacks.
 * Supports only the two methods that this reader calls, {@link #read()} and {@link #unread(int)}.
 * Not thread-safe.
 */
final class EdnInput extends PushbackReader {

  static final int END = -1;

  /** Maximum length of a number or a name. Parsing a number takes quadratic time. */
  private static final int MAX_TOKEN_LENGTH = 10_000;

  private final InputStream utf8;
  private final String name;
  private final int maxGap;
  private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
  private final ByteBuffer bytes = ByteBuffer.allocate(1 << 12).flip();
  private final CharBuffer characters = CharBuffer.allocate(1 << 12).flip();
  private final StringBuilder pushedBack = new StringBuilder();
  private long line;
  private boolean ended;
  private int sinceOperation;
  private int tokenLength;
  private boolean escaped;

  /** The character that ends the current string or comment; {@link #END} outside of them. */
  private int terminator = END;

  EdnInput(InputStream utf8, String name, long firstLine, int maxGap) {
    super(Reader.nullReader());
    this.utf8 = utf8;
    this.name = name;
    this.maxGap = maxGap;
    this.line = firstLine;
  }

  @Override
  public int read() throws IOException {
    int c = END;
    if (!pushedBack.isEmpty()) {
      c = pushedBack.charAt(0);
      pushedBack.deleteCharAt(0);
    } else if (characters.hasRemaining() || fill()) {
      c = characters.get();
      enforceLimits(c);
    }
    ended |= c == END;
    line += c == '\n' ? 1 : 0;
    return c;
  }

  @Override
  public void unread(int c) {
    if (c != END) {
      pushedBack.insert(0, (char) c);
      line -= c == '\n' ? 1 : 0;
    }
  }

  private void enforceLimits(int c) {
    if (escaped) {
      escaped = false;
    } else if (c == '\\' && terminator != '\n') {
      escaped = true;
    } else if (c == terminator || (c == '\r' && terminator == '\n')) {
      terminator = END;
    } else if (terminator == END && (c == '"' || c == ';')) {
      terminator = c == ';' ? '\n' : c;
    }
    boolean inToken = terminator == END && c > ' ' && ",()[]{}".indexOf(c) < 0;
    tokenLength = inToken ? tokenLength + 1 : 0;
    if (tokenLength > MAX_TOKEN_LENGTH) {
      throw error("a token of more than " + MAX_TOKEN_LENGTH + " characters");
    }
    if (++sinceOperation > maxGap) {
      throw error("more than " + maxGap + " characters without an operation");
    }
  }

  /** Decodes more input. A character that the end of the input cuts in two counts as the end. */
  private boolean fill() throws IOException {
    characters.clear();
    for (int count = 0; count >= 0 && characters.position() == 0; ) {
      bytes.compact();
      count = utf8.read(bytes.array(), bytes.position(), bytes.remaining());
      bytes.position(bytes.position() + Math.max(0, count)).flip();
      if (decoder.decode(bytes, characters, false).isError() && characters.position() == 0) {
        throw error("not UTF-8");
      }
    }
    return characters.flip().hasRemaining();
  }

  /** Restarts the count of characters without an operation. */
  void operationRead() {
    sinceOperation = 0;
  }

  /** Returns whether a read has reached the end of the input. */
  boolean ended() {
    return ended;
  }

  /** Returns the line of the next character. */
  long line() {
    return line;
  }

  /** Returns the exception for a problem in the current line. */
  HistoryFormatException error(String problem) {
    return new HistoryFormatException(name, line, problem);
  }
}
