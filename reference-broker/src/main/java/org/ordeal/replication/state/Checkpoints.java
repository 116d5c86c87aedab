package org.ordeal.replication.state;

import com.alipay.sofa.jraft.entity.PeerId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.CommitLog;
import org.ordeal.store.Disk;
import org.ordeal.store.LogPeer;
import org.ordeal.store.UnrepairedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Images of the applied state on disk.
 *
 * <pre>
 *   state/state-00000000000000004711    the newest checkpoint, name: its index; its queue files are forced
 *   state/base-00000000001073741824     the state with which the segment at that position begins; without queue files
 * </pre>
 *
 * A restart goes on from the newest checkpoint. Where that, a queue file or the key index is not
 * what it should be, all derived files are thrown away and the state is built again from the base
 * image of the oldest segment, or from nothing where the log still begins at its beginning. One
 * thread saves.
 */
public final class Checkpoints {
  private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);
  private static final String STATE = "state-";
  private static final String BASE = "base-";

  private final Disk disk;
  private final Path directory;
  private final ReplicaConfig.FileSizes sizes;
  private final List<LogPeer> peers;
  private final NavigableMap<Long, StateImage> unsavedBases = new TreeMap<>();
  private volatile @Nullable StateImage newest;
  private volatile boolean failing;
  private volatile long onDisk;

  Checkpoints(Disk disk, Path directory, ReplicaConfig.FileSizes sizes, List<LogPeer> peers) {
    this.peers = peers;
    this.sizes = sizes;
    this.disk = disk;
    this.directory = directory;
  }

  /**
   * The newest checkpoint, or the state that this run has begun with; null where that was the empty
   * one.
   */
  public @Nullable StateImage newest() {
    return newest;
  }

  /** Returns whether the last checkpoint failed; it is tried again at the next interval. */
  public boolean failing() {
    return failing;
  }

  /** Takes the present state for the newest checkpoint, so that the log is replayed from there. */
  void startedFrom(CommitLog log, AppliedStore applied) throws IOException {
    if (applied.appliedIndex() > 0) {
      var image = applied.image();
      newest = image.withConfiguration(configurationAt(log, log.maxPosition(), image.index()));
    }
  }

  /**
   * Opens the newest checkpoint that the files bear out. Without one, returns the state with which
   * the log begins; without that, the empty state.
   */
  AppliedStore openNewest(Path root, CommitLog log, List<Replica.ArrivalListener> listeners)
      throws IOException {
    newest = null;
    onDisk = 0;
    disk.createDirectories(directory);
    for (var name : disk.list(directory).reversed()) {
      var content = name.matches(STATE + "\\d{20}") ? disk.readAll(directory.resolve(name)) : null;
      var image = content == null ? null : StateImage.decode(content);
      if (image != null) {
        // The log was forced up to there before this was written.
        log.requireForced(image.index(), image.endPosition(), "the checkpoint " + name);
      }
      if (image == null
          || image.index() > log.lastIndex()
          || image.endPosition() > log.maxPosition()
          || image.index() < log.minIndex() - 1) {
        continue;
      }
      try {
        var opened = AppliedStore.open(disk, root, log, sizes, image, true, listeners);
        if (!opened.keys().holds(image.keys(), log.minPosition())) {
          opened.close();
          throw new IOException("a run of its key index is missing or damaged");
        }
        opened.forgetExpired(base(log.minPosition()));
        newest = image;
        onDisk = image.index();
        return opened;
      } catch (IOException e) {
        LOG.warn("The checkpoint {} cannot be used: {}", name, e.getMessage());
      }
    }
    return rebuild(root, log, listeners);
  }

  private AppliedStore rebuild(Path root, CommitLog log, List<Replica.ArrivalListener> listeners)
      throws IOException {
    var base = base(log.minPosition());
    if (base == null) {
      return AppliedStore.open(disk, root, log, sizes, StateImage.EMPTY, false, listeners);
    }
    if (log.lastIndex() >= log.minIndex()) {
      LOG.info("Building queues and indexes again from the log, from index {}.", log.minIndex());
    }
    disk.deleteTree(root.resolve("consumequeue"));
    disk.deleteTree(root.resolve("index"));
    for (var name : disk.list(directory)) {
      if (name.startsWith(STATE)) {
        disk.delete(directory.resolve(name));
      }
    }
    var opened = AppliedStore.open(disk, root, log, sizes, base, false, listeners);
    opened.forgetExpired(base);
    return opened;
  }

  /** The state with which the segment at a position begins; null where it is not there. */
  public @Nullable StateImage base(long position) throws IOException {
    if (position == 0) {
      return StateImage.EMPTY;
    }
    var content = disk.readAll(basePath(position));
    return content == null ? null : StateImage.decode(content);
  }

  /** Replaces a missing or damaged base image by that of a peer. */
  public void repairBase(long position) throws IOException {
    var answers = new ArrayList<LogPeer.Holding>();
    for (var others = peers.iterator(); base(position) == null; ) {
      if (!others.hasNext()) {
        throw new UnrepairedException(
            basePath(position).toString(), new LogPeer.Gap(position, position, 0, 0), answers);
      }
      var copy = others.next().baseImage(position);
      answers.add(copy.holding());
      if (StateImage.decode(copy.bytes()) != null) {
        disk.replace(basePath(position), copy.bytes());
      }
    }
  }

  /**
   * Returns a snapshot for JRaft that includes an applied entry, and has {@link #newest} reach it.
   * Nothing is written: a restart can build the state from the base image and the log.
   */
  synchronized StateImage snapshotAt(CommitLog log, long index) throws IOException {
    var members = configurationAt(log, log.maxPosition(), index);
    var image =
        new StateImage(
            index,
            log.term(index),
            log.positionOf(index),
            members,
            List.of(),
            new byte[0],
            List.of());
    advanceTo(image);
    return image;
  }

  private void advanceTo(StateImage image) {
    var known = newest;
    newest = known == null || known.index() <= image.index() ? image : known;
  }

  private Path basePath(long position) {
    return directory.resolve(BASE + "%020d".formatted(position));
  }

  /** Returns the newest of these segments for whose end a base image can be had, or null. */
  CommitLog.@Nullable ClosedSegment newestWithBase(List<CommitLog.ClosedSegment> segments) {
    for (var segment : segments.reversed()) {
      try {
        repairBase(segment.end());
        return segment;
      } catch (IOException e) {
        LOG.warn("The segment before position {} is kept: {}", segment.end(), e.getMessage());
      }
    }
    return null;
  }

  /** Writes the state with which a segment begins; where that fails, the next checkpoint does. */
  synchronized void saveBase(CommitLog log, long position, StateImage image) {
    unsavedBases.put(position, image);
    try {
      saveBases(log);
    } catch (IOException e) {
      failed(e);
    }
  }

  private void saveBases(CommitLog log) throws IOException {
    while (!unsavedBases.isEmpty()) {
      var oldest = unsavedBases.firstEntry();
      var image = oldest.getValue();
      disk.replace(
          basePath(oldest.getKey()),
          image.withConfiguration(configurationAt(log, oldest.getKey(), Long.MAX_VALUE)).encode());
      unsavedBases.remove(oldest.getKey());
    }
  }

  /**
   * Makes durable what the image names, then the image. Nothing is taken for written before it was
   * forced, and what was not is written again, so a later call may succeed where this one fails.
   *
   * @return false where it failed, or the log has not written the image's last entry yet
   */
  synchronized boolean save(CommitLog log, AppliedStore applied, StateImage taken) {
    if (onDisk >= taken.index()) {
      return true;
    }
    if (log.lastIndex() < taken.index()) {
      return false; // A leader may hear of a majority before its own disk.
    }
    try {
      saveBases(log);
      log.force();
      if (log.stablePosition() < taken.endPosition()) {
        return false; // The log was being cut, so nobody can say what the force has covered.
      }
      applied.makeDurable(taken);
      var image = taken.withConfiguration(configurationAt(log, log.maxPosition(), taken.index()));
      assert image.endPosition() <= log.stablePosition()
          : "the log is not forced up to " + image.endPosition();
      disk.replace(directory.resolve(STATE + "%020d".formatted(image.index())), image.encode());
      log.saveIndex();
      advanceTo(image);
      onDisk = image.index();
      for (var name : disk.list(directory)) {
        if (name.startsWith(STATE) && !name.endsWith("%020d".formatted(image.index()))) {
          disk.delete(directory.resolve(name));
        }
      }
      applied.deleteUnused(image);
      if (failing) {
        LOG.warn("Checkpoints succeed again.");
      }
      failing = false;
      return true;
    } catch (IOException e) {
      failed(e);
      return false;
    }
  }

  private void failed(IOException e) {
    if (!failing) {
      LOG.error(
          "No checkpoint could be written in {}; it is tried again: {}", directory, e.toString());
    }
    failing = true;
  }

  /** Forgets and deletes everything. */
  void forget() throws IOException {
    unsavedBases.clear();
    newest = null;
    onDisk = 0;
    disk.deleteTree(directory);
    disk.createDirectories(directory);
  }

  /**
   * Deletes, durably, what was taken of a state with this entry in it.
   *
   * @param index the entry's
   * @param position the entry's
   */
  synchronized void forgetFrom(long index, long position) throws IOException {
    unsavedBases.tailMap(position, false).clear();
    newest = null;
    onDisk = 0;
    for (var name : disk.list(directory)) {
      if ((name.matches(STATE + "\\d{20}")
              && Long.parseLong(name.substring(STATE.length())) >= index)
          || (name.matches(BASE + "\\d{20}")
              && Long.parseLong(name.substring(BASE.length())) > position)) {
        disk.delete(directory.resolve(name));
      }
    }
    disk.forceDirectory(directory);
  }

  /** Deletes base images of segments that are gone. */
  void deleteBasesBefore(long position) throws IOException {
    for (var name : disk.list(directory)) {
      if (name.startsWith(BASE) && name.compareTo(BASE + "%020d".formatted(position)) < 0) {
        disk.delete(directory.resolve(name));
      }
    }
  }

  /** Returns the members by the log's last configuration, with the old ones during a change. */
  public List<PeerId> members(CommitLog log) throws IOException {
    var text = configurationAt(log, log.maxPosition(), Long.MAX_VALUE);
    return RaftEntries.configuration(StandardCharsets.UTF_8.encode(text)).stream()
        .flatMap(List::stream)
        .distinct()
        .toList();
  }

  private String configurationAt(CommitLog log, long beforePosition, long lastIndex)
      throws IOException {
    var known = newest;
    if (known == null || known.index() > lastIndex || known.endPosition() > beforePosition) {
      known = Objects.requireNonNullElse(base(log.minPosition()), StateImage.EMPTY);
    }
    var landmarks = log.landmarks();
    for (var i = landmarks.length - 1; i >= 0 && landmarks[i] >= known.endPosition(); i--) {
      var record = landmarks[i] < beforePosition ? log.readRecord(landmarks[i]).record() : null;
      if (record != null && record.index() <= lastIndex) {
        return StandardCharsets.UTF_8.decode(record.payload()).toString();
      }
    }
    return known.configuration().isEmpty() && newest != null
        ? newest.configuration()
        : known.configuration();
  }
}
