package org.ordeal.stores;

import com.google.common.math.LongMath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of some folders that are named by the position of their first byte, read as one
 * sequence through a buffer. Missing bytes read as zeros. Only with a {@link #LARGE} buffer does it
 * keep a file open, so that the kernel reads ahead: a store can have more queues than a process has
 * descriptors. For one thread; throws {@link UncheckedIOException}.
 */
final class NumberedFiles implements AutoCloseable {
  /** Size of a buffer for long sequential reads. It fits into a processor's cache. */
  static final int LARGE = 256 << 10;

  private static final int MAX_NAMED = 10;
  private static final Pattern NAME = Pattern.compile("00\\d{18}");

  final NavigableMap<Long, Path> files = new TreeMap<>();
  final Set<Path> strays = new TreeSet<>();
  final Set<Path> folders = new TreeSet<>();

  /** Files that have the name of one of {@link #files}, which they map to. */
  final Map<Path, Path> twins = new TreeMap<>();

  /** The size by which positions are mapped to files. */
  long fileBytes;

  private final boolean staysOpen;
  private ByteBuffer buffer;
  private long from;
  private @Nullable Path opened;
  private @Nullable FileChannel channel;

  NumberedFiles(List<Path> places, int bufferBytes) {
    for (Path place : places) {
      list(place, "*").forEach(this::add);
    }
    long largest =
        files.values().stream().mapToLong(file -> file.toFile().length()).max().orElse(0);
    fileBytes = stride() > 0 ? stride() : largest;
    staysOpen = bufferBytes == LARGE;
    buffer = staysOpen ? ByteBuffer.allocateDirect(LARGE) : ByteBuffer.allocate(bufferBytes);
    buffer.limit(0);
  }

  private void add(Path file) {
    if (Files.isDirectory(file)) {
      folders.add(file);
    } else if (!Files.isRegularFile(file)) {
      // It has just expired, or it is a link to a disk that is not mounted.
      if (Files.isSymbolicLink(file)) {
        strays.add(file);
      }
    } else if (!isNumbered(file)) {
      strays.add(file);
    } else if (files.putIfAbsent(Long.valueOf(name(file)), file) != null) {
      Path other = Objects.requireNonNull(files.get(Long.valueOf(name(file))));
      Path kept = addsNothing(other, file) && !addsNothing(file, other) ? file : other;
      files.put(Long.valueOf(name(file)), kept);
      twins.put(kept.equals(file) ? other : file, kept);
    }
  }

  static boolean isNumbered(Path file) {
    return NAME.matcher(name(file)).matches();
  }

  /**
   * Returns whether a file has only zeros from the first byte on in which it differs from another.
   */
  static boolean addsNothing(Path file, Path other) {
    try {
      long from = Files.mismatch(file, other);
      ByteBuffer zeros = ByteBuffer.allocate(LARGE);
      ByteBuffer bytes = ByteBuffer.allocate(LARGE);
      for (long at = from; from >= 0 && at < Files.size(file); at += LARGE) {
        if (!fill(bytes.clear(), file, at).equals(zeros)) {
          return false;
        }
      }
      return true;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns the size of a file that ends where the next one begins; 0 if there is none. */
  long stride() {
    for (var file : files.entrySet()) {
      long size = file.getValue().toFile().length();
      if (size > 0 && files.containsKey(file.getKey() + size)) {
        return size;
      }
    }
    return 0;
  }

  /** Reads by the size that the files should have, unless their names contradict it. */
  void expect(long size) {
    if (size > 0 && stride() == 0 && files.keySet().stream().allMatch(start -> start % size == 0)) {
      fileBytes = size;
    }
  }

  /** Returns the names of the first few absent files that would have a part of a range. */
  List<String> absent(long from, long to) {
    List<String> names = new ArrayList<>();
    long at = Math.max(from, start());
    while (fileBytes > 0 && at < to && names.size() < MAX_NAMED) {
      long first = at - at % fileBytes;
      if (at >= endOfFile(at)) {
        names.add("%020d".formatted(first));
      }
      at = first + fileBytes;
    }
    return names;
  }

  /**
   * Returns whether the files are every second, every third or the like, as on one of several
   * disks.
   */
  boolean alternates() {
    long common = 0;
    for (long position : files.keySet()) {
      common = LongMath.gcd(common, position - start());
    }
    return fileBytes > 0 && common > fileBytes && common % fileBytes == 0;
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
    return Files.isDirectory(file)
        ? buffer.put(new byte[buffer.remaining()]).flip()
        : new NumberedFiles(List.of(), 0).load(buffer, file, from);
  }

  private ByteBuffer load(ByteBuffer buffer, Path file, long from) {
    try {
      if (channel == null || !file.equals(opened)) {
        close();
        channel = FileChannel.open(file);
        opened = file;
      }
      FileChannel in = channel;
      for (int read = from < in.size() ? 0 : -1; read >= 0 && buffer.hasRemaining(); ) {
        read = in.read(buffer, from + buffer.position());
      }
    } catch (NoSuchFileException absent) {
      // It was never written, or has just expired.
    } catch (IOException unreadable) {
      throw new UncheckedIOException(new IOException(file + ": " + unreadable, unreadable));
    } finally {
      if (!staysOpen) {
        close();
      }
    }
    return buffer.put(new byte[buffer.remaining()]).flip();
  }

  @Override
  public void close() {
    try (var _ = channel) {
      channel = null;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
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
    int index = index(position, length);
    return buffer.slice(index, length);
  }

  long getLong(long position) {
    int index = index(position, Long.BYTES);
    return buffer.getLong(index);
  }

  int getInt(long position) {
    int index = index(position, Integer.BYTES);
    return buffer.getInt(index);
  }

  /** Returns where the buffer has some bytes, after it has been filled with them if necessary. */
  private int index(long position, int length) {
    return position >= from && position - from <= buffer.limit() - length
        ? (int) (position - from)
        : refill(position, length);
  }

  private int refill(long position, int length) {
    var file = files.floorEntry(position);
    long left = file == null ? 0 : endOfFile(position) - position;
    buffer = length > buffer.capacity() ? ByteBuffer.allocate(length) : buffer.clear();
    buffer.limit(Math.clamp(left, length, buffer.capacity()));
    buffer =
        file == null
            ? buffer.put(0, new byte[length])
            : load(buffer, file.getValue(), position - file.getKey());
    // Zeros beyond the end of this file must not stand in for the next file.
    from = length > left ? Long.MAX_VALUE : position;
    return 0;
  }
}
