package org.ordeal.runner.load;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.workloads.client.MessageBody;

/**
 * Looks for messages in the files of a node, whatever their format: each has the head of its {@link
 * MessageBody} as a key, also where the body is compressed or short. What a log holds but no node
 * returns is unreadable, not lost.
 *
 * <p>Bytes behind the end of a truncated log are not messages. Each broker has its own format, so
 * the end is found by a marker: before each drain a probe is appended to the log of every group,
 * and a log is written in one direction, so everything before the last probe is in the log.
 */
public final class StoreSearch {

  private static final byte[] MAGIC = MessageBody.MAGIC.getBytes(StandardCharsets.US_ASCII);
  private static final int CHUNK = 1 << 20;

  /** Maximum length of a value, with its checksum and colons. */
  private static final int LONGEST = 256;

  private static final byte[] BLANK = new byte[4096];

  private StoreSearch() {}

  /**
   * Returns the given values that occur in the logs below a directory: the files of one folder, in
   * order of their names, are one log. A file that cannot be read is skipped: a message that is
   * only in that file counts as lost.
   *
   * @param last the value of a message that was appended to every log after all others
   */
  public static Set<String> find(Path directory, Set<String> values, String last) {
    Set<String> wanted = new HashSet<>(values);
    wanted.add(last);
    Set<String> live = new TreeSet<>();
    Map<Path, Set<String>> logs = new HashMap<>();
    for (Path file : files(directory)) {
      Set<String> sinceProbe = logs.computeIfAbsent(file.resolveSibling(""), f -> new HashSet<>());
      search(
          file,
          Long.MAX_VALUE,
          wanted::contains,
          value -> {
            if (value.equals(last)) {
              live.addAll(sinceProbe);
              sinceProbe.clear();
            } else {
              sinceProbe.add(value);
            }
          });
    }
    return live;
  }

  /**
   * Returns the value of the last message that begins before a byte of a log; empty where there is
   * none.
   *
   * @param file the file of the log that has the byte; the files before it in its folder belong to
   *     the same log
   * @param unless a value that does not count
   */
  public static Optional<String> lastBefore(Path file, long offset, String unless) {
    List<Path> log =
        files(file.resolveSibling("")).stream()
            .filter(other -> other.resolveSibling("").equals(file.resolveSibling("")))
            .filter(other -> other.compareTo(file) <= 0)
            .toList();
    for (Path part : log.reversed()) {
      try (FileChannel channel = FileChannel.open(part, StandardOpenOption.READ)) {
        long end = part.equals(file) ? Math.min(offset, channel.size()) : channel.size();
        byte[] bytes = new byte[CHUNK + LONGEST];
        for (long from = end; from > 0; ) {
          long to = Math.min(end, from + LONGEST);
          from = Math.max(0, from - CHUNK);
          ByteBuffer buffer = ByteBuffer.wrap(bytes, 0, (int) (to - from));
          while (buffer.hasRemaining() && channel.read(buffer, from + buffer.position()) > 0) {}
          List<String> found = new ArrayList<>();
          scan(bytes, buffer.position(), value -> !value.equals(unless), found::add);
          if (!found.isEmpty()) {
            return Optional.of(found.getLast());
          }
        }
      } catch (IOException unreadable) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether a value occurs near the beginning of a file below a directory, where the first
   * messages of a log are.
   */
  public static boolean holdsEarly(Path directory, String value) {
    Set<String> found = new TreeSet<>();
    for (Path file : files(directory)) {
      search(file, CHUNK, value::equals, found::add);
      if (!found.isEmpty()) {
        return true;
      }
    }
    return false;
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

  private static void search(
      Path file, long atMost, Predicate<String> values, Consumer<String> found) {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      byte[] bytes = new byte[CHUNK + LONGEST];
      long position = 0;
      int kept = 0;
      while (position < atMost) {
        int read = channel.read(ByteBuffer.wrap(bytes, kept, CHUNK), position);
        if (read <= 0) {
          return;
        }
        position += read;
        int end = kept + read;
        scan(bytes, end, values, found);
        kept = Math.min(end, LONGEST);
        System.arraycopy(bytes, end - kept, bytes, 0, kept);
      }
    } catch (IOException unreadable) {
      // A message that only this file has counts as lost.
    }
  }

  private static void scan(
      byte[] bytes, int end, Predicate<String> values, Consumer<String> found) {
    for (int at = 0; at + MAGIC.length < end; at++) {
      if (bytes[at] == 0 && at + BLANK.length <= end) {
        // Most of a preallocated log is blank.
        int written = Arrays.mismatch(bytes, at, at + BLANK.length, BLANK, 0, BLANK.length);
        at += (written < 0 ? BLANK.length : written) - 1;
        continue;
      }
      if (bytes[at] != MAGIC[0] || !matches(bytes, at, end, MAGIC, MAGIC.length)) {
        continue;
      }
      int from = at + MAGIC.length;
      int colon = from;
      while (colon < end && colon - from < LONGEST && bytes[colon] != ':') {
        colon++;
      }

      String value = new String(bytes, from, colon - from, StandardCharsets.UTF_8);
      if (values.test(value)) {
        byte[] head = MessageBody.prefix(value).getBytes(StandardCharsets.UTF_8);
        // The colon after the checksum proves nothing more.
        if (matches(bytes, at, end, head, head.length - 1)) {
          found.accept(value);
        }
      }
    }
  }

  private static boolean matches(byte[] bytes, int at, int end, byte[] wanted, int length) {
    return at + length <= end && Arrays.equals(bytes, at, at + length, wanted, 0, length);
  }
}
