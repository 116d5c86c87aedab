package org.ordeal.history.format;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;

/**
 * Reads a history file, one operation at a time, and holds it to the rules of {@link
 * WellFormedness}.
 *
 * <p>What the file is, is told from its first bytes: gzip or plain; JSON, one object a line; EDN,
 * one map a line or one vector of maps; or the lines of Jepsen's {@code history.txt}. An operation
 * without {@code index} gets the one after the operation above it, one without {@code time} the
 * time of the operation above it. Blank lines are skipped, but not without end: a line of JSON, and
 * whatever comes without an operation, is at most 64 MiB long. Memory is bounded by the longest
 * line and the number of client processes. Not thread-safe.
 *
 * <p>A last line without line feed that cannot be read was cut off while it was written: it is left
 * out and told by {@link #truncated}. Everything else that cannot be read is a {@link
 * HistoryFormatException}.
 */
public final class HistoryReader implements OperationStream {

  /** A first brace, followed by what no JSON line has there. */
  private static final Pattern EDN_MAP = Pattern.compile("[^{]*\\{[ \\t]*[:\\n\\r,;#^]");

  private final Decoder decoder;
  private final InputStream in;
  private final @Nullable WellFormedness rules;
  private @Nullable Operation next;
  private boolean ended;
  private long nextIndex;
  private long lastTime;
  private long operations;

  /** One of the formats. */
  abstract static class Decoder {
    /** How the input was cut short, if it was. */
    @Nullable String truncated;

    abstract @Nullable Operation next(long nextIndex, long lastTime) throws IOException;

    abstract long line();
  }

  private HistoryReader(Decoder decoder, InputStream in, @Nullable WellFormedness rules) {
    this.decoder = decoder;
    this.in = in;
    this.rules = rules;
  }

  /**
   * Opens a history file.
   *
   * @throws IOException if it cannot be opened
   * @throws HistoryFormatException if it cannot be a history at all
   */
  @SuppressWarnings("MustBeClosedChecker")
  public static HistoryReader open(Path file) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return read(in, file.toString());
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  /**
   * Opens the lines of a plain JSON file that begin at a byte or later. They are held to no rules,
   * since an invocation may lie before them.
   *
   * @throws IOException if the file cannot be opened, or is shorter
   */
  public static HistoryReader tail(Path file, long fromByte) throws IOException {
    InputStream in = new BufferedInputStream(Files.newInputStream(file));
    try {
      in.skipNBytes(Math.max(0, fromByte - 1));
      int last = fromByte == 0 ? '\n' : 0;
      while (last != '\n' && last != -1) {
        last = in.read();
      }
      // The rest of an unfinished line may be written at any moment.
      InputStream lines = last == -1 ? InputStream.nullInputStream() : in;
      return new HistoryReader(
          new JsonLines(lines, file.toString(), LineSource.MAX_LINE_BYTES), in, null);
    } catch (IOException | RuntimeException e) {
      in.close();
      throw e;
    }
  }

  /**
   * Reads a history from a stream, which {@link #close} closes.
   *
   * @param name what to call it in messages
   */
  public static HistoryReader read(InputStream in, String name) throws IOException {
    return read(in, name, LineSource.MAX_LINE_BYTES);
  }

  /** Reads a history that has at most {@code maxGap} characters without an operation. */
  static HistoryReader read(InputStream in, String name, int maxGap) throws IOException {
    PushbackInputStream raw = new PushbackInputStream(in, 2);
    boolean compressed = Arrays.equals(peek(raw, 2), new byte[] {0x1f, (byte) 0x8b});
    InputStream unpacked = compressed ? new Unpacked(raw, name) : raw;
    PushbackInputStream plain = new PushbackInputStream(unpacked, 64);
    int first = firstSignificant(plain);
    Decoder decoder =
        switch (first) {
          case '{', -1 ->
              startsLikeJson(plain)
                  ? new JsonLines(plain, name, maxGap)
                  : new EdnHistory(plain, name, maxGap);
          case '[' -> new EdnHistory(notJson(plain, name), name, maxGap);
          case '(', ';', '#', '^' -> new EdnHistory(plain, name, maxGap);
          default -> {
            if (JepsenLog.beginsWith(head(plain))) {
              yield new JepsenLog(plain, name);
            }
            throw new HistoryFormatException(
                name,
                1,
                "this is no history: it begins with "
                    + (first > 0x20 && first < 0x7f ? "'" + (char) first + "'" : "byte " + first)
                    + ", where a JSON object, an EDN map or vector, or a line of Jepsen's"
                    + " history.txt should begin");
          }
        };
    return new HistoryReader(decoder, unpacked, new WellFormedness(name));
  }

  /** The first byte that is no blank, left unread; a byte order mark is dropped. */
  private static int firstSignificant(PushbackInputStream in) throws IOException {
    if (Arrays.equals(peek(in, 3), "\ufeff".getBytes(StandardCharsets.UTF_8))) {
      in.skipNBytes(3); // a byte order mark
    }
    byte[] start = peek(in, 64);
    for (byte b : start) {
      if (b != ' ' && b != '\n' && b != '\r' && b != '\t' && b != ',') {
        return b & 0xff;
      }
    }
    return start.length == 64 ? ';' : -1;
  }

  private static byte[] peek(PushbackInputStream in, int count) throws IOException {
    byte[] head = in.readNBytes(count);
    in.unread(head);
    return head;
  }

  private static String head(PushbackInputStream in) throws IOException {
    return new String(peek(in, 64), StandardCharsets.ISO_8859_1);
  }

  /** A JSON object goes on with a quotation mark or its end, one in EDN with a keyword. */
  private static boolean startsLikeJson(PushbackInputStream in) throws IOException {
    return !EDN_MAP.matcher(head(in)).lookingAt();
  }

  /** Refuses an array of JSON objects, which would be told to be bad EDN. */
  private static PushbackInputStream notJson(PushbackInputStream in, String name)
      throws IOException {
    if (head(in).replaceAll("\\s", "").startsWith("[{\"")) {
      throw new HistoryFormatException(
          name, 1, "this is an array of JSON objects; a history has one object a line");
    }
    return in;
  }

  @Override
  public boolean hasNext() {
    if (next == null && !ended) {
      try {
        next = decoder.next(nextIndex, lastTime);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read on after line " + decoder.line(), e);
      }
      if (next == null) {
        ended = true;
      } else {
        if (rules != null) {
          rules.check(next, decoder.line());
        }
        nextIndex = next.index() + 1;
        lastTime = next.time();
        operations++;
      }
    }
    return next != null;
  }

  @Override
  public Operation next() {
    if (!hasNext() || next == null) {
      throw new NoSuchElementException("the history has only " + operations + " operations");
    }
    Operation operation = next;
    next = null;
    return operation;
  }

  @Override
  public Optional<String> truncated() {
    String told = decoder.truncated;
    if (told == null && in instanceof Unpacked unpacked && unpacked.cutOff()) {
      told = "the compressed file is cut off after line " + decoder.line();
    }
    return Optional.ofNullable(told);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }

  /**
   * Reads a history to its end.
   *
   * @param each takes every event in order, with its position from 0
   * @return see {@link OperationStream#truncated}
   */
  public static Optional<String> readAll(HistorySource history, ObjLongConsumer<Operation> each)
      throws IOException {
    try (OperationStream operations = history.open()) {
      for (long position = 0; operations.hasNext(); position++) {
        each.accept(operations.next(), position);
      }
      return operations.truncated();
    }
  }
}
