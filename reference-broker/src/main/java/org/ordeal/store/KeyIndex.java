package org.ordeal.store;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds messages by the hash of a key: runs of entries, each sorted by hash. All keys of a message
 * are in one run.
 *
 * <pre>
 *   index/00000000000000001234        name: position of the first message in it
 *   +--------+--------+----------------+-----------------------------------+
 *   | count  | crc32c | hash, position | ... sorted by hash, then position |
 *   +--------+--------+----------------+-----------------------------------+
 * </pre>
 *
 * Derived: a run that is damaged at the start is dropped, which {@link #holds} notices; one that a
 * search finds damaged is built again at once. Recalls, acknowledgements of pops and ends of
 * transactions rest on the index. The newest run is in memory; a checkpoint writes it too, and it
 * is written again, longer, by the next. Answers are candidates: the caller compares the message's
 * keys.
 *
 * <p>One thread adds; one (maybe another) saves and deletes; any reads.
 */
public final class KeyIndex implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(KeyIndex.class);

  private static final int HEADER_BYTES = 8;
  private static final int ENTRY_BYTES = 16;
  private static final int BLOCK_BYTES = 256 * ENTRY_BYTES;
  private static final int FILTER_HASHES = 3;
  private static final int CHAINS = 1024;

  /** Only the newest runs keep their filter, which takes up to 64 KiB. */
  private static final int FILTERED_RUNS = 128;

  private final Disk disk;
  private final Path directory;
  private final int runEntries;
  private final LogScan source;
  private final Object lock = new Object();
  private volatile boolean closed;

  // Guarded by lock: everything but the files' content.
  private final List<Run> written = new ArrayList<>();
  private final List<Active> full = new ArrayList<>();
  private Active active = new Active();

  /** A run in a file, with enough in memory that a search reads one block and can check it. */
  private static final class Run {
    final long firstPosition;
    final int count;
    final DiskFile file;
    final long[] firstHashes;
    final int[] checksums;

    /** Bloom filter with eight bits a key: 3 % of the searches for other keys pass it. */
    volatile @Nullable BitSet filter;

    Run(long firstPosition, DiskFile file, ByteBuffer content) {
      this.firstPosition = firstPosition;
      this.file = file;
      count = content.getInt(0);
      firstHashes = new long[Math.ceilDiv(count * ENTRY_BYTES, BLOCK_BYTES)];
      checksums = new int[firstHashes.length];
      for (var block = 0; block < checksums.length; block++) {
        var at = HEADER_BYTES + block * BLOCK_BYTES;
        firstHashes[block] = content.getLong(at);
        checksums[block] =
            Checksums.crc32c(content.array(), content.arrayOffset() + at, size(block));
      }
      var bits = new BitSet(count * Byte.SIZE);
      for (var i = 0; i < count * FILTER_HASHES; i++) {
        bits.set(bit(content.getLong(HEADER_BYTES + i % count * ENTRY_BYTES), i / count));
      }
      filter = bits;
    }

    private int size(int block) {
      return Math.min(BLOCK_BYTES, count * ENTRY_BYTES - block * BLOCK_BYTES);
    }

    private int bit(long hash, int function) {
      return Math.floorMod(hash + function * (hash >>> 29), count * Byte.SIZE);
    }

    /** Returns the positions with this hash, newest first. */
    List<Long> search(long hash) throws IOException {
      var bits = filter;
      for (var i = 0; bits != null && i < FILTER_HASHES; i++) {
        if (!bits.get(bit(hash, i))) {
          return List.of();
        }
      }
      var found = new ArrayList<Long>();
      var end = (int) BinarySearch.first(0, checksums.length, i -> firstHashes[(int) i] > hash);
      for (var block = end - 1; block >= 0; block--) {
        var bytes = ByteBuffer.allocate(size(block));
        file.read(bytes, HEADER_BYTES + (long) block * BLOCK_BYTES);
        if (Checksums.crc32c(bytes.array(), 0, bytes.limit()) != checksums[block]) {
          throw new DamagedLogException("Its checksum does not match.");
        }
        for (var at = bytes.limit() - ENTRY_BYTES; at >= 0; at -= ENTRY_BYTES) {
          if (bytes.getLong(at) == hash) {
            found.add(bytes.getLong(at + Long.BYTES));
          }
        }
        if (firstHashes[block] < hash) {
          break;
        }
      }
      return found;
    }
  }

  /** Size of a run: the position of its first message, and the number of its entries. */
  public record Extent(long firstPosition, int entries) {}

  /** A run that is still in memory, in order of arrival. */
  private static final class Active {
    private long[] hashes = new long[1024];
    private long[] positions = new long[1024];
    private int count;

    /** Hash chains, newest first: each link is the number of an entry plus one, or 0 at the end. */
    private final int[] chains = new int[CHAINS];

    private int[] earlier = new int[hashes.length];

    void add(long hash, long position) {
      if (count == hashes.length) {
        hashes = Arrays.copyOf(hashes, count * 2);
        positions = Arrays.copyOf(positions, count * 2);
        earlier = Arrays.copyOf(earlier, count * 2);
      }
      hashes[count] = hash;
      positions[count] = position;
      earlier[count] = chains[Math.floorMod(hash, CHAINS)];
      chains[Math.floorMod(hash, CHAINS)] = ++count;
    }

    /** Returns a copy for {@link #encode}. */
    Active copy() {
      var copy = new Active();
      copy.hashes = Arrays.copyOf(hashes, Math.max(count, 1));
      copy.positions = Arrays.copyOf(positions, Math.max(count, 1));
      copy.count = count;
      return copy;
    }

    byte[] encode() {
      var order =
          IntStream.range(0, count)
              .boxed()
              .sorted(Comparator.comparingLong(i -> hashes[i])) // Stable, so positions ascend.
              .mapToInt(i -> i)
              .toArray();
      var bytes = ByteBuffer.allocate(HEADER_BYTES + count * ENTRY_BYTES);
      bytes.putInt(count).putInt(0);
      for (var i : order) {
        bytes.putLong(hashes[i]).putLong(positions[i]);
      }
      return bytes.putInt(4, crc(bytes.array())).array();
    }
  }

  private static int crc(byte[] run) {
    return Checksums.crc32c(run, HEADER_BYTES, run.length - HEADER_BYTES);
  }

  private KeyIndex(Disk disk, Path directory, int runEntries, LogScan source) {
    this.source = source;
    this.runEntries = runEntries;
    this.disk = disk;
    this.directory = directory;
  }

  /** 64 bits for a key of a topic (FNV-1a over both). */
  public static long hash(String topic, String key) {
    var hash = 0xcbf29ce484222325L;
    for (var i = 0; i < topic.length(); i++) {
      hash = (hash ^ topic.charAt(i)) * 0x100000001b3L;
    }
    hash = (hash ^ '#') * 0x100000001b3L;
    for (var i = 0; i < key.length(); i++) {
      hash = (hash ^ key.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }

  /**
   * Opens what a checkpoint at this position of the log has left; later entries are dropped.
   *
   * @param runEntries entries after which a new run begins
   */
  public static KeyIndex open(
      Disk disk, Path directory, int runEntries, long checkpointPosition, LogScan source)
      throws IOException {
    disk.createDirectories(directory);
    var index = new KeyIndex(disk, directory, runEntries, source);
    for (var name : disk.list(directory).reversed()) {
      var path = directory.resolve(name);
      if (!name.matches("\\d{20}") || Long.parseLong(name) >= checkpointPosition) {
        disk.delete(path);
      } else {
        index.load(path, Long.parseLong(name), checkpointPosition);
      }
    }
    return index;
  }

  private void load(Path path, long firstPosition, long checkpointPosition) throws IOException {
    var content = disk.readAll(path);
    var bytes = ByteBuffer.wrap(content == null ? new byte[0] : content);
    if (bytes.capacity() < HEADER_BYTES
        || bytes.getInt(0) != (bytes.capacity() - HEADER_BYTES) / ENTRY_BYTES
        || bytes.getInt(4) != crc(bytes.array())) {
      LOG.warn("Dropping {}: it is damaged.", path);
      disk.delete(path);
      return;
    }
    if (active.count > 0) {
      written.addFirst(new Run(firstPosition, disk.open(path), bytes));
      dropOldFilters();
      return;
    }
    var count = bytes.getInt(0);
    var kept = new ArrayList<long[]>();
    for (var i = 0; i < count; i++) {
      var position = bytes.getLong(HEADER_BYTES + i * ENTRY_BYTES + 8);
      if (position < checkpointPosition) {
        kept.add(new long[] {bytes.getLong(HEADER_BYTES + i * ENTRY_BYTES), position});
      }
    }

    // The newest run is loaded first, and goes on growing in memory.
    kept.sort(Comparator.comparingLong(entry -> entry[1]));
    for (var entry : kept) {
      active.add(entry[0], entry[1]);
    }
  }

  private void dropOldFilters() {
    written.reversed().stream().skip(FILTERED_RUNS).forEach(run -> run.filter = null);
  }

  /** Returns about how many entries {@link #save} would take out of the memory. */
  public long pending() {
    synchronized (lock) {
      return (long) full.size() * runEntries;
    }
  }

  public void add(long hash, long position) {
    synchronized (lock) {
      if (active.count >= runEntries && position != active.positions[active.count - 1]) {
        full.add(active);
        active = new Active();
      }
      active.add(hash, position);
    }
  }

  /** Returns the extents of all runs, oldest first. */
  public List<Extent> extents() {
    var extents = new ArrayList<Extent>();
    synchronized (lock) {
      written.forEach(run -> extents.add(new Extent(run.firstPosition, run.count)));
      full.forEach(run -> extents.add(new Extent(run.positions[0], run.count)));
      if (active.count > 0) {
        extents.add(new Extent(active.positions[0], active.count));
      }
    }
    return extents;
  }

  /**
   * Returns whether this index has the runs that a checkpoint names, except those that {@link
   * #deleteBefore} may have deleted since.
   *
   * @param minPosition where the log begins
   */
  public boolean holds(List<Extent> named, long minPosition) {
    var from = 0;
    while (from + 1 < named.size() && named.get(from + 1).firstPosition <= minPosition) {
      from++;
    }
    return new HashSet<>(extents()).containsAll(named.subList(from, named.size()));
  }

  /** Writes down durably all entries added so far. */
  public void save() throws IOException {
    List<Active> complete;
    Active growing;
    synchronized (lock) {
      complete = List.copyOf(full);
      growing = active.copy();
    }
    for (var run : complete) {
      var opened = seal(run);
      synchronized (lock) {
        full.remove(run);
        written.add(opened);
        dropOldFilters();
      }
    }
    if (growing.count > 0) {
      disk.replace(path(growing.positions[0]), growing.encode());
    }
  }

  private Path path(long firstPosition) {
    return directory.resolve("%020d".formatted(firstPosition));
  }

  private Run seal(Active run) throws IOException {
    var content = run.encode();
    disk.replace(path(run.positions[0]), content);
    return new Run(run.positions[0], disk.open(path(run.positions[0])), ByteBuffer.wrap(content));
  }

  /** Replaces a damaged run by the keys of its messages that have not expired. */
  private synchronized void rebuild(Run run) throws IOException {
    var extents = extents();
    var at = extents.indexOf(new Extent(run.firstPosition, run.count));
    synchronized (lock) {
      if (!written.contains(run)) {
        return; // Another thread has replaced or deleted it.
      }
    }
    var end = extents.get(at + 1).firstPosition;
    var keys = new Active();
    source.scan(
        run.firstPosition,
        (position, _, _, hash) -> {
          if (position < end) {
            keys.add(hash, position);
          }
          return position < end;
        });
    disk.delete(path(run.firstPosition));
    var replacement = keys.count == 0 ? List.<Run>of() : List.of(seal(keys));
    synchronized (lock) {
      written.remove(run);
      written.addAll(at, replacement);
    }
    run.file.close();
  }

  /**
   * Positions of messages whose key may have this hash, newest first.
   *
   * @param max at most so many
   */
  public List<Long> find(long hash, int max) throws IOException {
    return find(hash, max, new HashSet<>());
  }

  private List<Long> find(long hash, int max, Set<Long> rebuilt) throws IOException {
    List<Run> runs;
    var found = new ArrayList<Long>();
    synchronized (lock) {
      collect(active, hash, found);
      for (var i = full.size() - 1; i >= 0 && found.size() < max; i--) {
        collect(full.get(i), hash, found);
      }
      runs = List.copyOf(written);
    }
    for (var i = runs.size() - 1; i >= 0 && found.size() < max; i--) {
      var run = runs.get(i);
      try {
        found.addAll(run.search(hash));
      } catch (DamagedLogException | EOFException | ClosedChannelException e) {
        if (closed || !rebuilt.add(run.firstPosition)) {
          throw e;
        }
        LOG.warn("Building {} again from the log: {}", path(run.firstPosition), e.getMessage());
        rebuild(run);
        return find(hash, max, rebuilt);
      }
    }
    return found.subList(0, Math.min(max, found.size()));
  }

  private static void collect(Active run, long hash, List<Long> found) {
    for (var i = run.chains[Math.floorMod(hash, CHAINS)] - 1; i >= 0; i = run.earlier[i] - 1) {
      if (run.hashes[i] == hash) {
        found.add(run.positions[i]);
      }
    }
  }

  /**
   * Deletes runs of which every message was before a position: those before one that begins before
   * it.
   */
  public synchronized void deleteBefore(long position) throws IOException {
    var dropped = new ArrayList<Run>();
    synchronized (lock) {
      while (written.size() > 1 && written.get(1).firstPosition <= position) {
        dropped.add(written.removeFirst());
      }
    }
    for (var run : dropped) {
      run.file.close();
      disk.delete(path(run.firstPosition));
    }
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    synchronized (lock) {
      for (var run : written) {
        run.file.close();
      }
    }
  }
}
