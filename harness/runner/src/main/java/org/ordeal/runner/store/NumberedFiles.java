package org.ordeal.runner.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The files of a folder that are named by the position of their first byte, read as one sequence
 * through a buffer. Missing bytes read as zeros. Keeps no file open, since a store can have more
 * queues than a process has descriptors. For one thread; throws {@link UncheckedIOException}.
 */
final class NumberedFiles {
  /** Size of a buffer for long sequential reads. It fits into a processor's cache. */
  static final int LARGE = 512 << 10;

  private static final Pattern NAME = Pattern.compile("00\\d{18}");

  final NavigableMap<Long, Path> files = new TreeMap<>();

  /** The size that all files should have. */
  final long fileBytes;

  private ByteBuffer buffer;
  private long from;

  NumberedFiles(Path folder, int bufferBytes) {
    for (Path file : list(folder, "*")) {
      if (NAME.matcher(name(file)).matches() && Files.isRegularFile(file)) {
        files.put(Long.valueOf(name(file)), file);
      }
    }
    fileBytes = files.values().stream().mapToLong(file -> file.toFile().length()).max().orElse(0);
    buffer =
        bufferBytes < LARGE ? ByteBuffer.allocate(bufferBytes) : ByteBuffer.allocateDirect(LARGE);
    buffer.limit(0);
  }

  /** Returns the matching children of a folder by name; none if there is no such folder. */
  static List<Path> list(Path folder, String glob) {
    Set<Path> children = new TreeSet<>();
    if (Files.isDirectory(folder)) {
      try (var all = Files.newDirectoryStream(folder, glob)) {
        all.forEach(children::add);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    return List.copyOf(children);
  }

  static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  /**
   * Fills the rest of a buffer from a byte of a file on, and with zeros where the file has none.
   */
  static ByteBuffer fill(ByteBuffer buffer, Path file, long from) {
    try (FileChannel in = FileChannel.open(file)) {
      for (int read = from < in.size() ? 0 : -1; read >= 0 && buffer.hasRemaining(); ) {
        read = in.read(buffer, from + buffer.position());
      }
    } catch (NoSuchFileException absent) {
      // It was never written, or has just expired.
    } catch (IOException unreadable) {
      throw new UncheckedIOException(new IOException(file + ": " + unreadable, unreadable));
    }
    return buffer.put(new byte[buffer.remaining()]).flip();
  }

  /** Returns the position at which the last so many files begin. */
  long startOfLast(int count) {
    return files.descendingKeySet().stream().limit(count).reduce(0L, (_, earlier) -> earlier);
  }

  long start() {
    return files.isEmpty() ? 0 : files.firstKey();
  }

  long end() {
    return files.isEmpty() ? 0 : files.lastKey() + fileBytes;
  }

  /** Returns the end of the file that has a position, or of the last file before it. */
  long endOfFile(long position) {
    return Objects.requireNonNullElse(files.floorKey(position), -fileBytes) + fileBytes;
  }

  /** Returns the position itself if a file has it, else the start of the next file, or the end. */
  long skipGap(long position) {
    return position < endOfFile(position)
        ? position
        : Objects.requireNonNullElse(files.higherKey(position), Math.max(position, end()));
  }

  /** Returns bytes of one file. They are valid until the next call. */
  ByteBuffer read(long position, int length) {
    if (position < from || position - from > buffer.limit() - length) {
      var file = files.floorEntry(position);
      if (file == null) {
        return ByteBuffer.allocate(length);
      }
      buffer = length > buffer.capacity() ? ByteBuffer.allocate(length) : buffer.clear();
      buffer.limit(Math.clamp(endOfFile(position) - position, length, buffer.capacity()));
      fill(buffer, file.getValue(), position - file.getKey());
      // Zeros beyond the end of this file must not stand in for the next file.
      from = length > endOfFile(position) - position ? Long.MAX_VALUE : position;
      return buffer.slice(0, length);
    }
    return buffer.slice((int) (position - from), length);
  }
}
