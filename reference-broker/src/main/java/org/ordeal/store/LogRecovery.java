package org.ordeal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the records that a crash has left.
 *
 * <p>Every segment but the last was forced before the next was created, so it must reach the next
 * one's base: its saved index is believed, or the file is scanned. In the last, what the saved
 * index covers was forced; the rest is scanned, and ends at the first record that is not intact.
 * Where a later record or the file {@code forced} says that the broken one had been forced, this is
 * no torn tail but damage. It stays in the log as a gap for {@link LogRepair}. For a log that is
 * shorter than it was, see {@link CommitLog.OnDamage}. A last batch that was forced and then
 * damaged, before any file said so, cannot be told from one that was never forced.
 */
record LogRecovery(Disk disk, Path directory, CommitLog.Options options) {
  private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

  /** End of the names under which damaged files and ends of files are kept. */
  static final String ASIDE = ".damaged";

  /**
   * Returns the segments in order, each scanned as far as it is good.
   *
   * @param gaps gets the position of each gap
   */
  List<Segment> recover(List<Long> gaps) throws IOException {
    var segments = openAll();
    var keepsGaps = isOnlyCopy() || !options.peers().isEmpty();
    var forced = Boundary.read(new NumberFile(disk, directory.resolve(LogFiles.FORCED)));
    for (var i = 0; i < segments.size(); i++) {
      var segment = segments.get(i);
      var later = segments.subList(i + 1, segments.size());
      var indexed = segment.loadIndex(disk);
      var known =
          later.isEmpty()
              ? Objects.requireNonNullElse(forced, segment.start())
              : later.getFirst().start();
      scan(segment);
      while (keepsGaps && skipGap(segment, known, later.isEmpty(), gaps)) {
        scan(segment);
      }
      if (later.isEmpty() || segment.end() != known.position()) {
        endLog(segment, later, Math.max(indexed, known.position()));
      }
    }
    return segments;
  }

  private boolean isOnlyCopy() {
    return options.onDamage() == CommitLog.OnDamage.KEEP;
  }

  /** Moves a segment's end over damaged records that had been forced; false if there are none. */
  private boolean skipGap(Segment segment, Boundary known, boolean last, List<Long> gaps)
      throws IOException {
    var broken = segment.end();
    var next = behind(segment).nextIntact();
    var forced = broken < known.position();
    if (next != null
        && (forced
            ? next.position() <= known.position()
            : last && behind(segment).provesForced(broken))) {
      segment.endAt(next.end());
    } else if (last && next == null && isOnlyCopy()) {
      return false; // No copy will come, and nothing intact follows.
    } else if (forced && (!last || known.position() <= segment.fileEnd())) {
      segment.endAt(known);
    } else {
      return false;
    }
    return gaps.add(broken);
  }

  private static RecordScanner behind(Segment segment) throws IOException {
    return new RecordScanner(segment, segment.end(), Long.MAX_VALUE);
  }

  private List<Segment> openAll() throws IOException {
    var start = Boundary.read(new NumberFile(disk, directory.resolve(LogFiles.OLDEST_INDEX)));
    var names = new TreeSet<>(disk.list(directory));
    names.removeIf(name -> !name.matches(LogFiles.SEGMENT));
    if (start != null && !options.peers().isEmpty()) {
      names.add(Segment.name(start.position()));
    }
    var segments = new ArrayList<Segment>();
    for (var name : names) {
      var path = directory.resolve(name);
      var segment = Segment.open(disk, path);
      if (segment == null && !segments.isEmpty()) {
        segments.getLast().loadIndex(disk);
        scan(segments.getLast());
        start = segments.getLast().last();
      }
      if (segment != null) {
        segments.add(segment);
      } else if (name.equals(names.last()) && LogFiles.size(disk, path) <= Segment.HEADER_BYTES) {
        // The header is forced before anything is written behind it.
        LOG.warn("Deleting {}: it was being created when the node went down.", path);
        disk.delete(path);
        disk.forceDirectory(directory);
      } else if (start != null && name.equals(Segment.name(start.position()))) {
        LOG.warn("The header of {} is damaged, and is written again.", path);
        segments.add(
            Segment.writeHeader(disk, directory, start, options.clockMillis().getAsLong()));
      } else {
        var onDamage = isOnlyCopy() ? CommitLog.OnDamage.REFUSE : options.onDamage();
        damage(onDamage, path, "its header is not intact");
        for (var later : names.tailSet(name)) {
          setAside(directory.resolve(later));
        }
        break;
      }
    }
    return segments;
  }

  /** Takes in the records after the segment's known end. */
  private void scan(Segment segment) throws IOException {
    var scanner = behind(segment);
    for (var header = scanner.next(); header != null; header = scanner.next()) {
      if (header.index() != segment.lastIndex() + 1 || header.term() < segment.lastTerm()) {
        break; // Intact, but of an earlier use of these blocks.
      }
      segment.added(header, options.landmark().test(header.type()));
    }
  }

  /** Ends the log at a segment's last good record; it had been forced up to a position. */
  private void endLog(Segment segment, List<Segment> later, long forced) throws IOException {
    var end = segment.end();
    if (end < forced || !later.isEmpty() || behind(segment).provesForced(end)) {
      damage(
          options.onDamage(),
          segment.path,
          "entry %d had been forced and is not intact, so the messages from commit log offset %d on are gone from this store"
              .formatted(segment.lastIndex() + 1, end));
      forgetIndex(segment.path);
      setAside(later);
    }
    if (end < segment.fileEnd()) {
      if (options.onDamage() != CommitLog.OnDamage.REFUSE && behind(segment).nextIntact() != null) {
        keepCopy(segment, segment.fileEnd());
      }
      LOG.warn("Cutting {} at position {}: no intact record begins there.", segment.path, end);
      segment.file.truncate(segment.fileOffset(end));
      segment.file.force();
    }
  }

  /** Refuses to go on, or says what is lost. */
  static void damage(CommitLog.OnDamage onDamage, Path path, String what)
      throws DamagedLogException {
    if (onDamage == CommitLog.OnDamage.REFUSE) {
      throw new DamagedLogException(
          "The commit log is damaged in %s: %s. It had been acknowledged, so this member must not go on without it."
              .formatted(path, what));
    }
    LOG.error(
        "The commit log is damaged in {}: {}. Going on without what is missing; intact records behind the damage are kept in files that end with {}.",
        path,
        what,
        ASIDE);
  }

  private void setAside(List<Segment> segments) throws IOException {
    for (var segment : segments) {
      segment.file.close();
      setAside(segment.path);
    }
    segments.clear();
  }

  private void setAside(Path path) throws IOException {
    disk.rename(path, asideOf(path));
    forgetIndex(path);
  }

  /** Deletes an index that proves more than is left. */
  private void forgetIndex(Path segment) throws IOException {
    disk.delete(Segment.indexPath(segment));
    disk.forceDirectory(directory);
  }

  /** Returns a name that no earlier damage has taken. */
  private Path asideOf(Path segment) throws IOException {
    var name = segment.getFileName().toString();
    var aside = segment.resolveSibling(name + ASIDE);
    for (var i = 2; disk.exists(aside); i++) {
      aside = segment.resolveSibling(name + "." + i + ASIDE);
    }
    return aside;
  }

  /** Copies what lies behind the last good record. */
  private void keepCopy(Segment segment, long limit) throws IOException {
    try (var copy = disk.open(asideOf(segment.path))) {
      var chunk = ByteBuffer.allocate(1 << 20);
      for (var at = segment.end(); at < limit; at += chunk.limit()) {
        chunk.clear().limit((int) Math.min(chunk.capacity(), limit - at));
        segment.file.read(chunk, segment.fileOffset(at));
        copy.write(chunk.flip(), at - segment.end());
      }
      copy.force();
    }
    disk.forceDirectory(directory);
  }
}
