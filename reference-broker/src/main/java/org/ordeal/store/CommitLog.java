package org.ordeal.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The commit log, which is the Raft log: records one after another over segment files, addressed by
 * Raft index and by position.
 *
 * <p>A position is a byte address in the log as if it were one file from the first record ever on;
 * records have no gaps between them, so equal logs have equal positions on each member. See {@link
 * org.ordeal.store} for the picture.
 *
 * <p>Mutators ({@link #append}, {@link #truncateSuffix} and so on) are called by one thread at a
 * time; readers by any, and they never wait for a writer. After any failed write of unknown extent,
 * cut or force, {@link #failure()} is set and mutators throw until the log is opened anew.
 */
public final class CommitLog implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(CommitLog.class);
  private static final int BUFFER_BYTES = 1 << 20;
  private static final int RING = 1 << 15;

  /** Treatment of records that had been forced and that repair cannot bring back. */
  public enum OnDamage {
    /**
     * Refuse to open: in a group the other members have them, and this one must not vote as if it
     * had none.
     */
    REFUSE,
    /**
     * Keep the files under another name, serve what lies before: for a member that has given up its
     * vote.
     */
    SET_ASIDE,
    /**
     * Go on without a lost end, but never remove an intact record: for a broker without a group.
     */
    KEEP
  }

  /**
   * Settings of a log.
   *
   * @param segmentBytes a segment that has reached this is closed
   * @param landmark which record types {@link #landmarks()} lists
   * @param clockMillis milliseconds since 1970
   * @param peers sources of copies of damaged records
   */
  public record Options(
      long segmentBytes,
      OnDamage onDamage,
      IntPredicate landmark,
      LongSupplier clockMillis,
      List<LogPeer> peers) {}

  /** A record as read: {@code payload} is a copy. */
  public record Read(LogRecord record, long position) {
    /** The position of the first payload byte. */
    public long payloadPosition() {
      return position + LogRecord.HEADER_BYTES;
    }
  }

  private final Disk disk;
  private final Path directory;
  private final Options options;
  private final NumberFile firstIndexFile;
  private final NumberFile oldestIndexFile;
  private final NumberFile forcedFile;
  private final LogRepair repairs;
  private final List<Long> gaps = new ArrayList<>();
  private final Object writtenSignal = new Object();
  private final Object stableLock = new Object();
  private final Object indexLock = new Object();
  private final Segments segments;
  private final PositionRing ring = new PositionRing(RING);
  private final RecordReader reader;

  private ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);

  private volatile long firstIndex;
  private volatile long lastIndex;
  private volatile Boundary stable;
  private @Nullable Boundary noted;

  /** Odd while a suffix is being cut. */
  private volatile long cuts;

  /** {@link System#nanoTime} at which the running write began; 0 where there is none. */
  private volatile long ioSince;

  private volatile boolean closed;
  private volatile @Nullable IOException failure;

  private CommitLog(Disk disk, Path directory, Options options) throws IOException {
    this.disk = disk;
    this.directory = directory;
    this.options = options;
    this.firstIndexFile = new NumberFile(disk, directory.resolve(LogFiles.FIRST_INDEX));
    this.oldestIndexFile = new NumberFile(disk, directory.resolve(LogFiles.OLDEST_INDEX));
    this.forcedFile = new NumberFile(disk, directory.resolve(LogFiles.FORCED));
    var found = new LogRecovery(disk, directory, options).recover(gaps);
    if (found.isEmpty()) {
      found.add(
          Segment.create(disk, directory, new Boundary(0, 0, 0), options.clockMillis.getAsLong()));
    }
    this.segments = new Segments(disk, directory, found);
    this.reader = new RecordReader(segments, ring, directory);
    this.stable = segments.active().last();
    this.lastIndex = stable.index();
    this.repairs =
        new LogRepair(
            this, reader, options.peers, new NumberFile(disk, directory.resolve(LogFiles.DAMAGED)));
  }

  /**
   * Opens the log, creating it where there is none; cuts a torn tail.
   *
   * @throws DamagedLogException where records that had been forced are damaged and the options say
   *     to refuse
   */
  public static CommitLog open(Disk disk, Path directory, Options options) throws IOException {
    disk.createDirectories(directory);
    var log = new CommitLog(disk, directory, options);
    var forced = Boundary.read(log.forcedFile);
    if (forced != null && forced.position() > log.maxPosition()) {
      log.requireForced(forced.index(), forced.position(), "the file " + LogFiles.FORCED);
      log.forcedFile.clear();
    }
    var first = log.savedFirstIndex();
    log.requireForced(first - 1, 0, LogFiles.FIRST_INDEX);
    log.firstIndex = Math.clamp(first, log.minIndex(), log.lastIndex + 1);
    if (first > log.firstIndex) {
      log.firstIndexFile.clear();
    }
    log.active().forceAgain(forced == null ? 0 : forced.position());

    return log;
  }

  private long savedFirstIndex() throws IOException {
    return Arrays.stream(firstIndexFile.read()).findFirst().orElse(1);
  }

  private Segment active() {
    return segments.active();
  }

  // --- what there is

  /** The first index that the Raft log has; older records may still be readable by position. */
  public long firstIndex() {
    return firstIndex;
  }

  /** The index of the last record written, {@code firstIndex() - 1} where there is none. */
  public long lastIndex() {
    return lastIndex;
  }

  /** The term of the last record written, or of the one before the oldest where there is none. */
  public long lastTerm() {
    return active().lastTerm();
  }

  /** The position of the oldest record on disk. */
  public long minPosition() {
    return segments.oldest().base;
  }

  /** The index of the oldest record on disk. */
  public long minIndex() {
    return segments.oldest().firstIndex;
  }

  /** The position after the last record written. */
  public long maxPosition() {
    return active().end();
  }

  /** Everything below is on the disk. */
  public long stablePosition() {
    return stable.position();
  }

  /** Returns why the log takes no more, or null. */
  public @Nullable IOException failure() {
    return failure;
  }

  /** Returns how long the running write has waited, in nanoseconds; 0 where there is none. */
  public long stalledNanos() {
    var since = ioSince;
    return since == 0 ? 0 : System.nanoTime() - since;
  }

  /** Paths of the segment files, oldest first. */
  public List<Path> segmentPaths() {
    return segments.all().stream().map(segment -> segment.path).toList();
  }

  /** Positions of the landmark records, in order. */
  public long[] landmarks() {
    return segments.all().stream().flatMapToLong(s -> Arrays.stream(s.landmarks())).toArray();
  }

  // --- writing

  /**
   * Writes records after the last one, whose index they continue; forces them if asked to. All or
   * none count.
   *
   * @throws NoSpaceException where the disk is full: nothing was appended, and the caller may try
   *     again
   * @throws IOException otherwise, for good
   */
  public synchronized void append(List<LogRecord> records, boolean force) throws IOException {
    ensureUsable();
    ioSince = System.nanoTime() | 1;
    try {
      write(records);
      if (force) {
        force();
      }
    } finally {
      ioSince = 0;
    }
    synchronized (writtenSignal) {
      writtenSignal.notifyAll();
    }
  }

  private void write(List<LogRecord> records) throws IOException {
    for (var from = 0; from < records.size(); ) {
      if (active().end() - active().base >= options.segmentBytes) {
        roll();
      }
      from = writeSome(records, from);
    }
  }

  /** Encodes as many records as the buffer and the segment take, writes them with one call. */
  private int writeSome(List<LogRecord> records, int from) throws IOException {
    var segment = active();
    var at = segment.end();
    buffer.clear();
    var next = from;
    while (next < records.size()) {
      var record = records.get(next);
      if (buffer.remaining() < record.size()) {
        if (buffer.position() > 0) {
          break;
        }
        buffer = ByteBuffer.allocateDirect(record.size());
      }
      if (record.index() != segment.lastIndex() + 1 + (next - from)) {
        throw fail(
            new IOException(
                "A record with index %d cannot follow the log's last index %d."
                    .formatted(record.index(), segment.lastIndex() + (next - from))));
      }
      record.encode(buffer, at, stable.position());
      at += record.size();
      next++;
      if (at - segment.base >= options.segmentBytes) {
        break;
      }
    }
    writeBuffer(segment);
    for (var i = from; i < next; i++) {
      var record = records.get(i);
      var position = segment.end();
      ring.put(record.index(), position);
      segment.added(
          new LogRecord.Header(
              record.size(), record.type(), record.index(), record.term(), position, 0),
          options.landmark.test(record.type()));
    }
    lastIndex = segment.lastIndex();
    if (buffer.capacity() > BUFFER_BYTES) {
      buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    }
    return next;
  }

  private void writeBuffer(Segment segment) throws IOException {
    try {
      segment.file.write(buffer.flip(), segment.fileOffset(segment.end()));
    } catch (IOException e) {
      if (!NoSpaceException.isNoSpace(e)) {
        throw fail(e);
      }
      // A write that was refused for want of room has guaranteed nothing: cut what it left, and let
      // it be tried again.
      cutFile(segment, segment.end());
      throw new NoSpaceException("The disk under " + directory + " is full.", e);
    }
  }

  private void cutFile(Segment segment, long position) throws IOException {
    try {
      segment.file.truncate(segment.fileOffset(position));
    } catch (IOException e) {
      throw fail(e);
    }
  }

  private void roll() throws IOException {
    var full = active();
    force();
    try {
      synchronized (indexLock) {
        disk.replace(Segment.indexPath(full.path), full.encodeIndex());
        segments.add(Segment.create(disk, directory, full.last(), options.clockMillis.getAsLong()));
      }
    } catch (IOException e) {
      if (NoSpaceException.isNoSpace(e)) {
        throw new NoSpaceException("No room for the next segment in " + directory + ".", e);
      }
      throw fail(e);
    }
  }

  /**
   * Forces everything written so far. May run beside an append. A force that failed is never
   * repeated: the kernel may have dropped the pages and would say yes the second time.
   */
  public void force() throws IOException {
    ensureUsable();
    var cutsBefore = cuts;
    var segment = active();
    var end = segment.last();
    if (end.position() <= stable.position()) {
      return;
    }
    force(segment);
    synchronized (stableLock) {
      // A cut in the meantime may have taken back what this force has written.
      if (cuts == cutsBefore && cuts % 2 == 0 && end.position() > stable.position()) {
        stable = end;
      }
    }
  }

  private void force(Segment segment) throws IOException {

    try {
      segment.file.force();
    } catch (IOException e) {
      if (e instanceof ClosedChannelException && !segments.all().contains(segment)) {
        return; // It was deleted meanwhile, and each segment before it was forced when it rolled.
      }
      throw fail(e);
    }
  }

  /**
   * Writes the active segment's index down, so that a restart scans only what comes after and sees
   * if the file has become shorter.
   */
  public void saveIndex() throws IOException {
    Segment segment;
    byte[] index;
    long cutsBefore;
    synchronized (this) { // Nothing is appended meanwhile, so the parts go together.
      segment = active();
      if (segment.end() > stable.position()) {
        return;
      }
      index = segment.encodeIndex();
      cutsBefore = cuts;
    }
    synchronized (indexLock) {
      // A roll in the meantime has written the whole index.
      if (cuts == cutsBefore && segment == active()) {
        disk.replace(Segment.indexPath(segment.path), index);
      }
    }
  }

  /**
   * Compares the log with what another file proves to have been in it, forced.
   *
   * @param witness that file
   * @throws DamagedLogException where the log is shorter and the options say to refuse
   */
  public void requireForced(long index, long position, String witness) throws IOException {
    if (index > lastIndex || position > maxPosition()) {
      LogRecovery.damage(
          options.onDamage,
          directory,
          "it ends at index %d, position %d, and %s proves that it had been forced up to index %d, position %d"
              .formatted(lastIndex, maxPosition(), witness, index, position));
    }
  }

  /**
   * Compares the beginning of the log with what was deleted on purpose, and writes it down. The
   * file {@code oldest-index} has the beginning, or is empty after a deletion on a full disk.
   * Without it, nothing was deleted beyond the Raft log's first index.
   *
   * @throws DamagedLogException where older segments are missing and other members may have them
   */
  public void requireBeginning() throws IOException {
    var start = Boundary.read(oldestIndexFile);
    var oldest = start == null ? savedFirstIndex() : start.index() + 1;
    if (minIndex() > oldest && !Arrays.equals(disk.readAll(oldestIndexFile.path()), new byte[0])) {
      LogRecovery.damage(
          options.peers.isEmpty() ? options.onDamage : OnDamage.REFUSE,
          directory,
          "it begins at index %d, and nothing from index %d on has been deleted by this broker"
              .formatted(minIndex(), oldest));
    }
    if (!segments.oldest().start().equals(start)) {
      oldestIndexFile.replace(segments.oldest().start().numbers());
    }
  }

  /** Notes how far the log is forced, so that recovery takes no damage there for a torn tail. */
  public void noteForced() throws IOException {
    synchronized (indexLock) {
      var forced = stable;
      if (!closed && !forced.equals(noted)) {
        forcedFile.overwrite(forced.numbers());
        noted = forced;
      }
    }
  }

  /**
   * Drops the records after {@code lastKept}. Whole segments go first, newest first, then the file
   * is cut, each step durable before the next: a crash in the middle leaves a longer log without a
   * hole, and Raft cuts it again.
   */
  public synchronized void truncateSuffix(long lastKept) throws IOException {
    ensureUsable();
    if (lastKept >= lastIndex) {
      return;
    }
    if (lastKept < minIndex() - 1) {
      throw fail(
          new IOException(
              "Cannot cut the log after index %d: its oldest record is %d."
                  .formatted(lastKept, minIndex())));
    }
    var position =
        lastKept < minIndex() ? minPosition() : repairing(() -> reader.positionAfter(lastKept));
    var end = new Boundary(position, lastKept, term(lastKept));
    ioSince = System.nanoTime() | 1;
    try {
      synchronized (stableLock) {
        cuts++;
        stable = position < stable.position() ? end : stable;
      }
      synchronized (writtenSignal) { // Nobody who waits is reading a record that goes.
        lastIndex = lastKept;
      }
      synchronized (indexLock) { // An index that proves more than is left would convict the disk.
        forcedFile.clear();
        noted = null;
        while (segments.all().size() > 1 && active().firstIndex > lastKept) {
          segments.deleteNewest();
        }
        disk.delete(Segment.indexPath(active().path));
        disk.forceDirectory(directory);
      }
      var last = active();
      last.endAt(end);
      last.file.truncate(last.fileOffset(position));
      last.file.force();
      synchronized (stableLock) {
        cuts++;
        stable = end;
      }
    } catch (IOException e) {
      throw fail(e);
    } finally {
      ioSince = 0;
    }
  }

  /** Moves the Raft log's first index up. The files stay until {@link #deleteBefore}. */
  public synchronized void truncatePrefix(long firstKept) throws IOException {
    ensureUsable();
    if (firstKept <= firstIndex) {
      return;
    }
    if (firstKept > lastIndex + 1) {
      throw fail(
          new IOException(
              "The Raft log cannot begin at index %d: the log on disk ends at %d."
                  .formatted(firstKept, lastIndex)));
    }
    firstIndexFile.replace(firstKept);
    firstIndex = firstKept;
  }

  /**
   * Deletes the oldest segments, as long as the next one begins at or before both {@code position}
   * and the Raft log's first index; the active one stays. Needs no free space.
   *
   * @return how many were deleted
   */
  public synchronized int deleteBefore(long position) throws IOException {
    ensureUsable();
    var deleted = 0;
    while (segments.all().size() > 1
        && segments.second().base <= position
        && segments.second().firstIndex <= firstIndex) {
      oldestIndexFile.clear(); // Else a crash would leave it as proof against an intact log.
      segments.deleteOldest();
      deleted++;
    }
    oldestIndexFile.replace(segments.oldest().start().numbers());
    return deleted;
  }

  /**
   * Returns when each segment but the active one was closed, in milliseconds since 1970: when the
   * next was created, or earlier if its file is that much older than the active one. So an operator
   * can make it expire by its modification time, as with Apache's broker.
   */
  public List<ClosedSegment> closedSegments(long nowMillis) {
    var all = segments.all();
    var closedOnes = new ArrayList<ClosedSegment>();
    for (var i = 0; i + 1 < all.size(); i++) {
      var next = all.get(i + 1);
      var written = disk.modifiedMillis(all.get(i).path);
      var age = written == 0 ? 0 : disk.modifiedMillis(all.getLast().path) - written;
      var closed = Math.min(next.createdMillis, nowMillis - age);
      closedOnes.add(new ClosedSegment(all.get(i).base, next.base, next.firstIndex, closed));
    }
    return closedOnes;
  }

  /** A segment that grows no more: its bounds, the index after it, and when it was closed. */
  public record ClosedSegment(long base, long end, long nextIndex, long closedMillis) {}

  /**
   * Waits until a record is written (not forced) here. A follower may hear of its commit while the
   * record of another term, which it replaces, is still in the file.
   */
  public void awaitWritten(long index, long term) throws IOException, InterruptedException {
    // A log that ends in this term agrees with that term's leader, so no lock is needed.
    if (lastTerm() == term && lastIndex >= index) {
      return;
    }
    synchronized (writtenSignal) {
      while (term(index) != term) {
        ensureUsable();
        writtenSignal.wait(TimeUnit.SECONDS.toMillis(1));
      }
    }
  }

  private IOException fail(IOException cause) {
    if (failure == null) {
      failure = cause;
      LOG.error("The commit log in {} takes no more writes: {}", directory, cause.toString());
    }
    synchronized (writtenSignal) {
      writtenSignal.notifyAll();
    }
    return cause;
  }

  private void ensureUsable() throws IOException {
    if (closed) {
      throw new IOException("The commit log in " + directory + " is closed.");
    }
    var known = failure;
    if (known != null) {
      throw new IOException(
          "The commit log in %s has failed before (%s) and is not written any more."
              .formatted(directory, known.getMessage()),
          known);
    }
  }

  // --- repair

  public LogRepair repairs() {
    return repairs;
  }

  /**
   * Returns the positions of the gaps that recovery has skipped. Landmarks in them are unknown: a
   * member of a group repairs them and opens the log again before it appends.
   */
  public List<Long> gaps() {
    return List.copyOf(gaps);
  }

  long cuts() {
    return cuts;
  }

  void requireUncutSince(long cutsBefore) throws IOException {
    if (cuts != cutsBefore || cuts % 2 != 0) {
      throw new IOException("The commit log in " + directory + " was cut during a repair.");
    }
  }

  /** Writes a peer's records into a gap, durably, and returns the position after the last one. */
  long overwrite(Segment segment, ByteBuffer records, LogPeer.Gap gap, long cutsBefore)
      throws IOException {
    var end = gap.from();
    synchronized (indexLock) {
      ensureUsable();
      requireUncutSince(cutsBefore);
      while (records.hasRemaining()) {
        var header = LogRecord.Header.read(records);
        if (header == null || header.position() < end || header.end().position() > gap.to()) {
          throw new IOException("A peer's copy does not fit into " + gap);
        }
        segment.file.write(
            records.slice(records.position(), header.size()),
            segment.fileOffset(header.position()));
        records.position(records.position() + header.size());
        end = header.end().position();
      }
    }
    force(segment);
    return end;
  }

  private interface Reading<T> {
    T read() throws IOException;
  }

  /** Reads, and repairs each damaged record in the way once. */
  private <T> T repairing(Reading<T> reading) throws IOException {
    for (var repaired = -1L; ; ) {
      try {
        return reading.read();
      } catch (DamagedLogException e) {
        if (e.position <= repaired) {
          throw e;
        }
        repaired = e.position;
        repairs.repair(repaired, repaired + 1);
      }
    }
  }

  // --- reading: records are checked, and repaired where they are damaged

  /** Returns a record, also one before the Raft log's first index; null where it is not on disk. */
  public @Nullable Read read(long index) throws IOException {
    if (index < minIndex() || index > lastIndex) {
      return null;
    }
    return repairing(() -> reader.read(index));
  }

  /** The term of a record on disk, or of the one before the oldest; 0 where that is not known. */
  public long term(long index) throws IOException {
    return index > lastIndex ? 0 : repairing(() -> reader.term(index));
  }

  /** The position of a record on disk by its index. */
  public long positionOf(long index) throws IOException {
    return repairing(() -> reader.positionOf(index));
  }

  /** The record that begins at this position, checked. */
  public Read readRecord(long position) throws IOException {
    return repairing(() -> reader.readRecord(position));
  }

  /**
   * Fills a buffer with raw bytes from a position; they must lie in one segment and before {@link
   * #maxPosition()}.
   *
   * @throws IOException also where the bytes were deleted
   */
  public void readBytes(long position, ByteBuffer target) throws IOException {
    reader.readBytes(position, target);
  }

  /**
   * Returns how many bytes can be read from this position on in one piece; 0 where there are none.
   */
  public long contiguousBytes(long position) {
    return reader.contiguousBytes(position);
  }

  /** Returns the position of a record that begins at or shortly before a position. */
  public long recordBefore(long position) {
    return segments.ofPosition(position).floorOfPosition(position);
  }

  /** Returns when the oldest segment was created, in milliseconds since 1970. */
  public long createdMillis() {
    return segments.oldest().createdMillis;
  }

  /** The position at which the segment that holds this position begins. */
  public long segmentBase(long position) {
    return segments.ofPosition(position).base;
  }

  /** Returns the offset of a position in the file of its segment. */
  public long fileOffset(long position) {
    return segments.ofPosition(position).fileOffset(position);
  }

  /** Closes the files; what was not forced is left to the caller. */
  @Override
  public synchronized void close() throws IOException {
    synchronized (indexLock) { // No note and no repair follows.
      closed = true;
    }
    for (var segment : segments.all()) {
      segment.file.close();
    }
    synchronized (writtenSignal) {
      writtenSignal.notifyAll();
    }
  }
}
