package org.ordeal.faults.disk.toxic;

import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.PathGlob;
import org.ordeal.faults.disk.ToxicEvidence;
import org.ordeal.faults.disk.ToxicEvidence.HitSample;
import org.ordeal.faults.disk.libc.Errno;

/** An active fault: its attributes understood, its state, its evidence. Thread-safe. */
final class ActiveToxic {
  private static final Set<String> KNOWN =
      Set.of(
          "path", "operations", "latency", "rate", "errno", "count", "persistent", "after", "free");

  final DiskToxic spec;
  final long latencyMillis;
  final long bytesPerSecond;
  final int errno;
  private final boolean persistent;
  final Set<Waiter> waiting = ConcurrentHashMap.newKeySet();
  private final Set<IoKind> kinds;
  private final @Nullable PathMatcher matcher;
  private final Map<String, Long> owed = new ConcurrentHashMap<>();

  private final Object dropping = new Object();
  private volatile boolean pathMatched;
  private long left;
  private long freeBytes;
  private long busyUntil;
  private @Nullable Long removedNanos;
  private final Map<IoKind, Long> delayed = new EnumMap<>(IoKind.class);
  private final Map<IoKind, Long> failed = new EnumMap<>(IoKind.class);
  private final List<HitSample> samples = new ArrayList<>();
  private long interrupted;
  private long bytes;
  private long droppedPages;
  private long mappedWithoutSpace;
  private @Nullable Long first;

  /**
   * Understands a toxic.
   *
   * @throws IllegalArgumentException if its type, stream or an attribute is not known; the message
   *     says which are
   */
  ActiveToxic(DiskToxic spec) {
    this.spec = spec;
    if (!DiskToxic.TYPES.contains(spec.type())) {
      throw new IllegalArgumentException(
          "There is no disk fault of type \""
              + spec.type()
              + "\"; there are "
              + DiskToxic.TYPES
              + ".");
    }
    for (String attribute : spec.attributes().keySet()) {
      if (!KNOWN.contains(attribute)) {
        throw new IllegalArgumentException(
            "A disk fault has no attribute \"" + attribute + "\"; there are " + KNOWN + ".");
      }
    }
    kinds = kinds(spec);
    Object path = spec.attributes().get("path");
    matcher = path == null ? null : PathGlob.matcher(path.toString());
    latencyMillis = number("latency", 0);
    bytesPerSecond = number("rate", 0) * 1000;
    errno = Errno.number(String.valueOf(spec.attributes().getOrDefault("errno", "EIO")));
    persistent =
        Boolean.parseBoolean(String.valueOf(spec.attributes().getOrDefault("persistent", false)));
    if (persistent && spec.attributes().containsKey("count")) {
      throw new IllegalArgumentException(
          "A persistent error has no count: every sync fails until it is healed.");
    }
    left = number("count", isTrap() ? 1 : Long.MAX_VALUE);
    freeBytes = number("free", 0);
    if (spec.type().equals(DiskToxic.DISK_SLOW) && bytesPerSecond <= 0) {
      throw new IllegalArgumentException("disk-slow needs a rate in KB/s, above 0.");
    }
    if (spec.type().equals(DiskToxic.SLOW_FSYNC) && latencyMillis <= 0) {
      throw new IllegalArgumentException("slow-fsync needs a latency in ms, above 0.");
    }
    boolean full = spec.type().equals(DiskToxic.DISK_FULL);
    if (full && spec.attributes().containsKey("operations")) {
      throw new IllegalArgumentException(
          "disk-full takes no operations: it fails whatever needs new space, and nothing else.");
    }
    boolean slow = spec.type().equals(DiskToxic.DISK_SLOW);
    if (kinds.isEmpty()
        || (slow && !kinds.contains(IoKind.READ) && !kinds.contains(IoKind.WRITE))) {
      throw new IllegalArgumentException(
          "A fault of type "
              + spec.type()
              + " would have nothing to act on with these operations and this stream: "
              + "slow-fsync acts on syncs, disk-slow on reads and writes.");
    }
    if (latencyMillis < 0) {
      throw new IllegalArgumentException("latency must not be negative.");
    }
  }

  private long number(String attribute, long otherwise) {
    Object value = spec.attributes().get(attribute);
    if (value == null) {
      return otherwise;
    }
    if (value instanceof Number number) {
      return number.longValue();
    }
    throw new IllegalArgumentException(
        "Attribute \"" + attribute + "\" must be a number, but is " + value + ".");
  }

  private static Set<IoKind> kinds(DiskToxic spec) {
    Set<IoKind> kinds = EnumSet.noneOf(IoKind.class);
    Object operations = spec.attributes().get("operations");
    if (operations instanceof List<?> labels && !labels.isEmpty()) {
      for (Object label : labels) {
        Set<IoKind> named = EnumSet.allOf(IoKind.class);
        named.removeIf(
            kind ->
                !kind.label().equals(label)
                    && !kind.name().equalsIgnoreCase(String.valueOf(label)));
        if (named.isEmpty()) {
          throw new IllegalArgumentException(
              "There is no operation \""
                  + label
                  + "\"; there are read, write, fsync, open, metadata, create, rename.");
        }
        kinds.addAll(named);
      }
    } else if (operations != null && !(operations instanceof List<?>)) {
      throw new IllegalArgumentException(
          "Attribute \"operations\" must be a list, but is " + operations + ".");
    } else {
      for (IoKind kind : IoKind.values()) {
        boolean wanted =
            switch (spec.stream()) {
              case "upstream" -> kind.upstream();
              case "downstream" -> !kind.upstream();
              case "both" -> true;
              default ->
                  throw new IllegalArgumentException(
                      "A stream is \"upstream\", \"downstream\" or \"both\", not \""
                          + spec.stream()
                          + "\".");
            };
        if (wanted) {
          kinds.add(kind);
        }
      }
    }
    if (spec.type().equals(DiskToxic.SLOW_FSYNC)) {
      kinds.retainAll(EnumSet.of(IoKind.FSYNC, IoKind.FSYNC_DIRECTORY));
    }
    if (spec.type().equals(DiskToxic.DISK_SLOW) && operations == null) {
      kinds.retainAll(EnumSet.of(IoKind.READ, IoKind.WRITE, IoKind.WRITE_MAPPED));
    }
    if (spec.type().equals(DiskToxic.DISK_SLOW) && kinds.contains(IoKind.WRITE_MAPPED)) {
      kinds.add(IoKind.FSYNC);
    }
    return kinds;
  }

  /**
   * Returns whether it acts on operations of a kind. A failed write-back concerns the pages of
   * files, so that only a persistent error fails the sync of a directory.
   */
  boolean selects(IoKind kind) {
    return kinds.contains(kind) && !(kind == IoKind.FSYNC_DIRECTORY && reportsOnce(IoKind.FSYNC));
  }

  /**
   * Returns whether a failed operation of this kind is reported once and its data dropped: the sync
   * of a file, as Linux does after a failed write-back.
   */
  boolean reportsOnce(IoKind kind) {
    return spec.type().equals(DiskToxic.DISK_ERROR) && kind == IoKind.FSYNC && !persistent;
  }

  boolean isTrap() {
    return spec.type().equals(DiskToxic.DISK_TRAP);
  }

  /** Returns whether it is a trap that has caught its operation, and so stops the whole disk. */
  boolean isSprung() {
    return isTrap() && failuresLeft() <= 0;
  }

  /** Counts an operation for a trap; returns whether it is the one to be caught. */
  synchronized boolean triggersAt(IoKind kind, Supplier<String> path) {
    String suffix = kind == IoKind.FSYNC_DIRECTORY ? "/." : ""; // counts with the files in it
    return left > 0 && kinds.contains(kind) && matches(path.get() + suffix) && --left == 0;
  }

  boolean matches(String path) {
    boolean matches = matcher == null || isSprung() || matcher.matches(Path.of(path));
    if (matches) {
      pathMatched = true;
    }
    return matches;
  }

  boolean hasPath() {
    return matcher != null && !isSprung();
  }

  /**
   * Returns whether the disk takes nothing at all, no name, no size and no content: writes or syncs
   * hang until healed, or fail each time.
   */
  boolean refusesEverything() {
    return refusesContent() && (kinds.contains(IoKind.WRITE) || !reportsOnce(IoKind.FSYNC));
  }

  /**
   * Returns whether the disk takes no content of files. One that fails a limited number of times
   * takes it afterwards.
   */
  boolean refusesContent() {
    if (isTrap()) {
      return isSprung();
    }
    if (spec.toxicity() < 1 || !(kinds.contains(IoKind.WRITE) || kinds.contains(IoKind.FSYNC))) {
      return false;
    }
    return switch (spec.type()) {
      case DiskToxic.DISK_STALL -> latencyMillis == 0;
      case DiskToxic.DISK_ERROR -> failuresLeft() > 0;
      default -> false;
    };
  }

  /** Returns whether one more operation is to fail. */
  synchronized boolean takeFailure() {
    if (left <= 0) {
      return false;
    }
    left--;
    return true;
  }

  /**
   * Has a sync that is to fail drop its pages; returns how many. A sync that has none passes, since
   * nothing of it could fail to be written.
   *
   * <p>Such syncs come one by one, so that none passes on account of another whose pages are being
   * counted. The lock is not the monitor, which is asked for within the disk's epoch, where this is
   * about to enter one.
   */
  int failWriteBack(IntSupplier drop) {
    synchronized (dropping) {
      if (failuresLeft() <= 0) {
        return 0;
      }
      int pages = drop.getAsInt();
      if (pages > 0) {
        takeFailure();
        countDropped(pages);
      }
      return pages;
    }
  }

  private synchronized long failuresLeft() {
    return left;
  }

  private synchronized void countDropped(int pages) {
    droppedPages += pages;
  }

  /** Returns whether so many bytes may still be allocated; takes them if so. */
  synchronized boolean takeSpace(long wanted) {
    if (wanted > freeBytes) {
      return false;
    }
    freeBytes -= wanted;
    return true;
  }

  /** Gives space back. */
  synchronized void giveSpace(long freed) {
    freeBytes += freed;
  }

  synchronized void countMappedWithoutSpace(long refused) {
    mappedWithoutSpace += refused;
  }

  /** Returns how many bytes may still be allocated. */
  synchronized long freeBytes() {
    return freeBytes;
  }

  /** Until when an operation of that size keeps a disk of this bandwidth busy. */
  synchronized long reserveBandwidth(long size) {
    long start = Math.max(System.nanoTime(), busyUntil);
    busyUntil = start + size * 1_000_000_000L / bytesPerSecond;
    return busyUntil;
  }

  /** A map's pages have been let through: the next sync of their file takes the time for them. */
  void owe(String path, long size) {
    owed.merge(path, size, Long::sum);
  }

  /** Returns the delay owed for a file, which its sync now pays. */
  long takeOwed(String path) {
    Long size = owed.remove(path);
    return size == null ? 0 : size;
  }

  synchronized void countDelay(
      IoKind kind, String path, long size, long nanos, boolean wasInterrupted) {
    delayed.merge(kind, 1L, Long::sum);
    interrupted += wasInterrupted ? 1 : 0;
    hit(
        kind,
        path,
        size,
        "held back " + nanos / 1_000 + " us" + (wasInterrupted ? ", then its caller gave up" : ""));
  }

  synchronized void countFailure(IoKind kind, String path, long size, String outcome) {
    failed.merge(kind, 1L, Long::sum);
    hit(kind, path, size, outcome);
  }

  synchronized void hit(IoKind kind, String path, long size, String outcome) {
    long now = System.nanoTime();
    bytes += size;
    first = first == null ? now : first;
    if (samples.size() < ToxicEvidence.MAX_SAMPLES) {
      samples.add(new HitSample(now, kind.label(), path, outcome));
    }
  }

  /** No longer active: whatever it holds back goes on. */
  void remove() {
    synchronized (this) {
      removedNanos = System.nanoTime();
    }
    waiting.forEach(Waiter::release);
  }

  synchronized boolean removed() {
    return removedNanos != null;
  }

  synchronized ToxicEvidence evidence() {
    return new ToxicEvidence(
        spec,
        removedNanos,
        labelled(delayed),
        labelled(failed),
        waiting.size(),
        interrupted,
        bytes,
        droppedPages,
        mappedWithoutSpace,
        matcher != null && !pathMatched,
        first,
        samples);
  }

  private static Map<String, Long> labelled(Map<IoKind, Long> counts) {
    Map<String, Long> labelled = new TreeMap<>();
    counts.forEach((kind, count) -> labelled.merge(kind.label(), count, Long::sum));
    return labelled;
  }
}
