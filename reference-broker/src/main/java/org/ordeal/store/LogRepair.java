package org.ordeal.store;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.store.LogPeer.Copy;
import org.ordeal.store.LogPeer.Gap;
import org.ordeal.store.LogPeer.Holding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Overwrites damaged records with a peer's copies, and never touches an intact one (Alagappan et
 * al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018). Thread-safe.
 *
 * <p>An entry has the same position on every member, but an uncommitted one may differ. So a
 * request names an intact entry behind the damage. Two logs that have an entry of that term are
 * prefixes of that term's leader's log, and agree up to there (Raft's log matching property).
 *
 * <p>Positions that could not be repaired are kept in the file {@code damaged}.
 */
public final class LogRepair {
  private static final Logger LOG = LoggerFactory.getLogger(LogRepair.class);
  private static final int COPY_BYTES = 1 << 20;
  private static final int MAX_RECORDED = 1024;

  private final CommitLog log;
  private final RecordReader reader;
  private final List<LogPeer> peers;
  private final NumberFile file;
  private final NavigableSet<Long> damaged = new ConcurrentSkipListSet<>();

  LogRepair(CommitLog log, RecordReader reader, List<LogPeer> peers, NumberFile file)
      throws IOException {
    this.log = log;
    this.reader = reader;
    this.peers = peers;
    this.file = file;
    Arrays.stream(file.read()).forEach(damaged::add);
  }

  /** Returns the positions that wait for a copy. */
  public List<Long> damaged() {
    return List.copyOf(damaged);
  }

  /**
   * Checks the records that the log has between two positions, and repairs them durably.
   *
   * @throws UnrepairedException for the first gap that remains
   */
  public void repair(long from, long to) throws IOException {
    var cuts = log.cuts();
    for (var segment : reader.segments().all()) {
      var gap = from < segment.end() && to > segment.base ? firstGap(segment, from, to) : null;
      while (gap != null) {
        fill(segment, gap, cuts);
        var next = firstGap(segment, Math.max(from, gap.from()), to);
        if (gap.equals(next)) {
          throw new IOException("The disk has not kept the repair of " + segment.path);
        }
        gap = next;
      }
    }
    if (from < to && damaged.subSet(from, to).removeIf(_ -> true)) {
      save();
    }
  }

  private static @Nullable Gap firstGap(Segment segment, long from, long to) throws IOException {
    var end = segment.last();
    var scanner = new RecordScanner(segment, segment.floorOfPosition(from), end.position());
    for (var at = scanner.position(); at < Math.min(to, end.position()); at = scanner.position()) {
      var next = scanner.nextIntact();
      if (next == null) {
        return new Gap(at, end.position(), end.index(), end.term());
      }
      if (next.position() > Math.max(at, from)) {
        return new Gap(at, next.position(), next.index(), next.term());
      }
    }
    return null;
  }

  /** Takes all records of a gap from the first peer that has any. */
  private void fill(Segment segment, Gap gap, long cuts) throws IOException {
    var answers = new ArrayList<Holding>();
    for (var peer : peers) {
      var at = gap.from();
      while (at < gap.to()) {
        var copy = peer.records(new Gap(at, gap.to(), gap.index(), gap.term()));
        answers.add(copy.holding());
        if (copy.bytes().length == 0) {
          break;
        }
        at = log.overwrite(segment, ByteBuffer.wrap(copy.bytes()), gap, cuts);
      }
      if (at > gap.from()) {
        LOG.warn("Repaired positions {} to {} of {} from {}.", gap.from(), at, segment.path, peer);
        return;
      }
    }
    var what = "%s (positions %d to %d)".formatted(segment.path, gap.from(), gap.to());
    var failure = new UnrepairedException(what, gap, answers);
    if (damaged.size() < MAX_RECORDED && damaged.add(gap.from())) {
      LOG.error("{} The repair is tried again.", failure.getMessage());
      save();
    }
    throw failure;
  }

  private synchronized void save() throws IOException {
    file.replace(damaged.stream().mapToLong(Long::longValue).toArray());
  }

  /** Answers {@link LogPeer#records}. Takes no lock and asks nobody, since the peer waits. */
  public Copy copy(Gap gap) throws IOException {
    var cuts = log.cuts();
    var holding = holding(gap);
    var segment = reader.segments().ofPosition(gap.from());
    var scanner =
        new RecordScanner(
            segment, Math.max(gap.from(), segment.base), Math.min(gap.to(), segment.end()));
    var copies = new ByteArrayOutputStream();
    LogRecord.Header header;
    while (copies.size() < COPY_BYTES && (header = scanner.nextIntact()) != null) {
      if (holding == Holding.SAME || header.term() == gap.term()) {
        var bytes = ByteBuffer.allocate(header.size());
        // What was stable on this disk proves nothing about the other one.
        reader.readRecord(header.position()).record().encode(bytes, header.position(), 0);
        copies.writeBytes(bytes.array());
      }
    }
    log.requireUncutSince(cuts);
    return new Copy(holding, copies.toByteArray());
  }

  private Holding holding(Gap gap) throws IOException {
    if (gap.from() < log.minPosition() || gap.from() >= log.maxPosition()) {
      return Holding.ABSENT;
    }
    var segment = reader.segments().ofIndex(gap.index());
    var scanner = new RecordScanner(segment, segment.floorOfIndex(gap.index()), segment.end());
    var header = scanner.seek(gap.index());
    var found = header == null ? segment.last() : header.end();
    if (found.term() == gap.term()) {
      return Holding.SAME;
    }
    // A later entry was found where the named one is damaged here.
    return found.index() > gap.index() ? Holding.UNKNOWN : Holding.DIFFERENT;
  }
}
