package org.ordeal.runner.load;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.faults.disk.MessageRecords;
import org.ordeal.faults.disk.MessageRecords.ParsedRecord;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.workloads.client.MessageBody;

/**
 * Looks for messages in the files of a node, whatever their format: each has the head of its {@link
 * MessageBody} as a key, also where the body is compressed or short. What a log holds but no node
 * returns is unreadable, not lost.
 *
 * <p>Bytes behind the end of a truncated log are not messages. Each broker has its own format, so
 * the end is found by a marker: before each final read a probe is appended to the log of every
 * group, and a log is written in one direction, so everything before the last probe is in the log.
 */
public final class StoreSearch {

  private static final int CHUNK = 1 << 16;

  /** The first messages of a log are within so many bytes. */
  private static final long EARLY = 4 << 20;

  /** Maximum length of a value, with its checksum and colons. */
  private static final int MAX_VALUE_LENGTH = 256;

  private static final byte[] BLANK = new byte[CHUNK + MAX_VALUE_LENGTH];

  /** The place in a file at which the value of a message stands. */
  record Location(Path file, long offset, String value) {

    static final Comparator<Location> IN_ORDER =
        Comparator.comparing(Location::file).thenComparingLong(Location::offset);

    MessageSet.Id id() {
      return MessageSet.Id.of(value);
    }
  }

  /** Takes the places of one file in their order. */
  private static final class MessageFinder implements Consumer<Location> {
    private final Set<String> wanted;
    private final String probe;
    private final Set<String> sinceProbe;
    private final Set<String> live;
    private String previousValue = "";
    private long previousOffset;

    /** The last place of another message; the record of this one begins behind it. */
    private long otherOffset;

    MessageFinder(Set<String> wanted, String probe, Set<String> sinceProbe, Set<String> live) {
      this.wanted = wanted;
      this.probe = probe;
      this.sinceProbe = sinceProbe;
      this.live = live;
    }

    @Override
    public void accept(Location mark) {
      if (!mark.value.equals(previousValue)) {
        otherOffset = previousOffset;
      }
      previousValue = mark.value;
      previousOffset = mark.offset;
      if (mark.value.equals(probe)) {
        live.addAll(sinceProbe);
        sinceProbe.clear();
      } else if (wanted.contains(mark.value) && !isGivenBack(mark, mark.offset - otherOffset)) {
        sinceProbe.add(mark.value);
      }
    }
  }

  private StoreSearch() {}

  /**
   * Returns the given values that occur in the logs below a directory: the files of one folder, in
   * order of their names, are one log. A file that cannot be read is skipped: a message that is
   * only in that file counts as lost. Retries do not count: a consumer that cannot give a lost
   * message back sends it anew.
   *
   * @param last the value of a message that was appended to every log after all others
   */
  public static Set<String> find(Path directory, Set<String> values, String last) {
    Set<String> live = new TreeSet<>();
    Map<Path, Set<String>> logs = new HashMap<>();
    for (Path file : files(directory)) {
      Set<String> sinceProbe = logs.computeIfAbsent(file.resolveSibling(""), f -> new HashSet<>());
      try {
        scan(file, 0, Long.MAX_VALUE, false, new MessageFinder(values, last, sinceProbe, live));
      } catch (IOException | UncheckedIOException unreadable) {
        // A message that only this file has counts as lost.
      }
    }
    return live;
  }

  /**
   * Finds the first file below a directory that has a value where the first messages of a log are.
   */
  public static Optional<Path> firstWith(Path directory, String value) {
    for (Path file : files(directory)) {
      List<Location> found = new ArrayList<>();
      try {
        scan(file, 0, EARLY, true, found::add);
      } catch (IOException unreadable) {
        continue;
      }
      if (found.stream().anyMatch(mark -> mark.value.equals(value))) {
        return Optional.of(file);
      }
    }
    return Optional.empty();
  }

  /** Returns whether a file still has a message at its place. */
  static boolean isThere(Location mark) throws IOException {
    List<Location> found = new ArrayList<>();
    if (Files.exists(mark.file)) {
      scan(mark.file, mark.offset, mark.offset + 1, true, found::add);
    }
    return found.contains(mark);
  }

  /**
   * Returns whether the record of a message is complete before a byte of its file. RocketMQ's
   * encoding of a message begins with its size and a magic number, and ends with its properties; of
   * any other encoding, this returns false.
   */
  static boolean isWhole(Location mark, long before) throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(mark.file.toFile(), "r")) {
      long end = seekRecord(in, mark, CHUNK) + in.getFilePointer();
      in.seek(Math.max(0, end - 1));
      return mark.offset < end && end <= before && in.read() > 0;
    }
  }

  private static boolean isGivenBack(Location mark, long reach) {
    try (RandomAccessFile in = new RandomAccessFile(mark.file.toFile(), "r")) {
      byte[] record = new byte[seekRecord(in, mark, Math.min(reach, MessageRecords.MAX_BYTES))];
      return mark.offset < in.getFilePointer() + in.read(record)
          && MessageRecords.parse(ByteBuffer.wrap(record))
              .filter(ParsedRecord::isGivenBack)
              .isPresent();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Goes to the last record that begins within some bytes before a place. Returns its size; 0 for
   * none.
   */
  private static int seekRecord(RandomAccessFile in, Location mark, long reach) throws IOException {
    byte[] bytes = new byte[(int) Math.min(mark.offset, reach)];
    long from = mark.offset - bytes.length;
    in.seek(from);
    in.readFully(bytes);
    List<Integer> starts = MessageRecords.starts(bytes);
    if (starts.isEmpty()) {
      return 0;
    }
    in.seek(from + starts.getLast());
    return MessageRecords.size(bytes, starts.getLast());
  }

  private static List<Path> files(Path directory) {
    List<Path> files = new ArrayList<>();
    try (Stream<Path> all = Files.walk(directory)) {
      all.filter(Files::isRegularFile).forEach(files::add);
    } catch (IOException | UncheckedIOException unreadable) {
      // What was listed by then is searched.
    }
    Collections.sort(files);
    return files;
  }

  /**
   * Reports the messages that begin between two bytes of a file, in order.
   *
   * @param untilBlank whether to stop at the blank part of a preallocated file
   */
  static void scan(Path file, long from, long to, boolean untilBlank, Consumer<Location> found)
      throws IOException {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      byte[] bytes = new byte[(int) Math.min(CHUNK, to - from) + MAX_VALUE_LENGTH];
      for (long position = from; position < Math.min(to, in.length()); position += CHUNK) {
        int length = (int) Math.min(bytes.length, in.length() - position);
        in.seek(position);
        in.readFully(bytes, 0, length);
        if (!Arrays.equals(bytes, 0, length, BLANK, 0, length)) {
          String text = new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
          long limit = Math.min(CHUNK, to - position);
          int at = text.indexOf(MessageBody.MAGIC);
          for (; at >= 0 && at < limit; at = text.indexOf(MessageBody.MAGIC, at + 1)) {
            Location mark = new Location(file, position + at, valueAt(text, at));
            if (!mark.value.isEmpty()) {
              found.accept(mark);
            }
          }
        } else if (untilBlank) {
          return;
        }
      }
    }
  }

  /** Returns the value at the beginning of a body or key; empty unless its checksum is right. */
  private static String valueAt(String bytes, int at) {
    int from = at + MessageBody.MAGIC.length();
    int colon = bytes.indexOf(':', from, Math.min(bytes.length(), at + MAX_VALUE_LENGTH));
    byte[] text =
        bytes.substring(from, Math.max(from, colon)).getBytes(StandardCharsets.ISO_8859_1);
    String value = new String(text, StandardCharsets.UTF_8);
    String head = MessageBody.prefix(value);
    // The colon after the checksum proves nothing more.
    String checksum =
        head.substring(MessageBody.MAGIC.length() + value.length(), head.length() - 1);
    return bytes.startsWith(checksum, colon) ? value : "";
  }
}
