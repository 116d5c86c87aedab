package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.volume.PendingMetadata.ChangeRange;

/**
 * Decides when data becomes durable: on {@code fsync}, by age ({@link Flusher}), or with other
 * commits. Thread-safe, between {@link Volume#enter} and {@link Volume#exit}.
 */
public final class Durability {
  private static final int FEW_PAGES = 16;

  private final Volume volume;

  private final Map<Inode, ChangeRange> metadataPending = new ConcurrentHashMap<>();

  private volatile long pendingSince;

  /** Number of the next commit. One that has only the times of files counts too. */
  private final AtomicLong commits = new AtomicLong();

  Durability(Volume volume) {
    this.volume = volume;
  }

  /** The inodes whose size or attributes are not committed; a view. */
  Set<Inode> pendingInodes() {
    return metadataPending.keySet();
  }

  /**
   * Has the present content of a file committed together with its metadata, if some of it has no
   * blocks yet.
   */
  void flushWithMetadata(Inode inode) {
    if (inode.file().startFlush()) {
      pending(inode);
    }
  }

  /** Returns whether its content is to be committed together with its metadata. */
  boolean flushesWithMetadata(Inode inode) {
    return inode.isRegular() && inode.file().isFlushStarted();
  }

  /** Nothing is pending any more. */
  void forget() {
    metadataPending.clear();
  }

  /** Nothing of an inode is to be committed any more. */
  void forget(Inode inode) {
    metadataPending.remove(inode);
  }

  /** Notes that a write has changed the times of a file, which the next commit journals. */
  void written(Inode inode) {
    inode.writtenBefore = commits.get();
  }

  /** Notes that an inode has attributes or a size to be committed. */
  void pending(Inode inode) {
    if (metadataPending.isEmpty()) {
      pendingSince = System.nanoTime();
    }
    long changes = volume.journal.added();
    metadataPending.merge(
        inode,
        new ChangeRange(changes, changes),
        (old, now) -> new ChangeRange(old.first(), now.last()));
  }

  /** Returns a copy of what is pending; under the name-space lock. */
  PendingMetadata pending() {
    Journal journal = volume.journal;
    return new PendingMetadata(
        journal.added() - journal.size(), journal.changes(), Map.copyOf(metadataPending));
  }

  /** Returns whether nothing is pending but sizes that writes have given to files. */
  boolean onlyGrowthPending() {
    return volume.journal.isEmpty()
        && metadataPending.keySet().stream()
            .allMatch(
                inode ->
                    inode.isRegular()
                        && !inode.attributesPending
                        && !inode.xattrsPending
                        && !flushesWithMetadata(inode)
                        && !inode.file().explicitSizePending());
  }

  /** Returns when the oldest uncommitted metadata was changed, or -1 if there is none. */
  long metadataSince() {
    if (!metadataPending.isEmpty()) {
      return volume.journal.isEmpty()
          ? pendingSince
          : Math.min(pendingSince, volume.journal.oldestNanos());
    }
    return volume.journal.isEmpty() ? -1 : volume.journal.oldestNanos();
  }

  /**
   * Returns whether the sync of a file takes no longer than other operations: it waits for no disk,
   * and has no names and few pages to write.
   */
  public boolean isQuickToSync(Inode inode) {
    return !volume.settings.hostSync()
        && volume.pendingMetadata() == 0
        && inode.isRegular()
        && inode.file().dirtyPages() <= FEW_PAGES;
  }

  /** {@code fsync} of a file or directory. */
  public void sync(Inode inode) throws IOException {
    sync(inode, false);
  }

  /**
   * {@code fsync}, or with {@code dataOnly} {@code fdatasync}, which {@code msync} is too.
   *
   * <p>A journal is committed as a whole, but only if the inode itself has something in it: the
   * sync of a file that others have left alone makes no other file durable.
   */
  public void sync(Inode inode, boolean dataOnly) throws IOException {
    boolean journaled = volume.settings.metadata().journaled();
    boolean commits = journaled && isInJournal(inode, dataOnly);
    if (commits) {
      commit().throwFor(inode);
    } else if (!journaled) {
      syncStrictly(inode);
    }
    if (inode.isRegular()) {
      volume.contents().ensureOpen(inode);
      long before = inode.file().durableSize();
      inode.file().flush(volume.settings.hostSync());
      keepTimes(inode);
      if (!journaled) {
        commitAttributes(inode);
      }
      if (commits || inode.file().durableSize() != before) {
        // Again: what was written since the first commit may be younger than a name made since.
        commitEarlier().throwFor(inode);
      }
    }
    volume.note(new DiskOp.Sync(inode.id(), dataOnly));
  }

  /**
   * Returns whether a sync of an inode has to commit the journal. ext4 and XFS do so if the inode
   * was changed since the last commit; for {@code fdatasync} it counts only if blocks or a size
   * were, on XFS names and attributes too. On ext4 the sync of a directory always commits.
   */
  private boolean isInJournal(Inode inode, boolean dataOnly) throws IOException {
    boolean ext4 = volume.settings.metadata() == MetadataMode.EXT4;
    if (!inode.materialized || (ext4 && inode.isDirectory())) {
      return true;
    }
    if (inode.isRegular()) {
      volume.contents().ensureOpen(inode);
      boolean timesPending = inode.writtenBefore == commits.get();
      if (inode.file().sizePending()
          || inode.file().allocatesOnFlush()
          || (timesPending && !dataOnly)) {
        return true;
      }
      if (dataOnly && ext4) {
        return false;
      }
    }
    try (var _ = Volume.hold(volume.names)) {
      return inode.journaled > 0
          || metadataPending.containsKey(inode)
          || volume.journal.directories().contains(inode);
    }
  }

  private void syncStrictly(Inode inode) throws IOException {
    if (inode.isDirectory()) {
      try (var _ = Volume.hold(volume.names)) {
        volume.tree.materialize(inode);
        volume.journal.commitDirectory(inode, volume.tree);
        volume.tree.commitAttributes(inode);
      }
    } else if (!inode.materialized) {
      materialize(inode);
    }
    metadataPending.remove(inode);
  }

  void materialize(Inode inode) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      volume.tree.materialize(inode);
      volume.names().closeIfIdle(inode);
    }
  }

  /** A file keeps the time at which it was written to, not that of its write-back. */
  static void keepTimes(Inode inode) {
    long atime;
    long mtime;
    synchronized (inode) {
      atime = inode.atime;
      mtime = inode.mtime;
    }
    inode.file().keepTimes(atime, mtime);
  }

  private void commitAttributes(Inode inode) throws IOException {
    try (var _ = Volume.hold(volume.names)) {
      volume.tree.commitAttributes(inode);
    }
  }

  /**
   * Commits every change of names, every explicit size and every attribute.
   *
   * @throws IOException if the host refused any; the others are committed
   */
  public void commitMetadata() throws IOException {
    volume.note(new DiskOp.AgedCommit());
    commit().throwAny();
  }

  /** The same; returns what the host refused, which stays pending. */
  Refusals commit() {
    long next = commits.get();
    if (volume.journal.isEmpty() && metadataPending.isEmpty()) {
      commits.compareAndSet(next, next + 1);
      return new Refusals();
    }
    try (var _ = Volume.hold(volume.names)) {
      // First, so that what is written meanwhile counts as changed since.
      commits.incrementAndGet();
      Refusals refusals = volume.journal.commitAll(volume.tree);
      for (Inode inode : List.copyOf(metadataPending.keySet())) {
        try {
          commitPending(inode);
        } catch (IOException e) {
          refusals.add(inode, e);
        }
      }
      IOException refused = refusals.first();
      if (refused != null) {
        volume.counters.hostRefused(refused);
      }
      return refusals;
    }
  }

  /**
   * Commits the pending changes of an inode; failed ones stay pending, so that no later commit
   * reports them as done.
   */
  private void commitPending(Inode inode) throws IOException {
    // Before the commit, so that what is changed meanwhile is noted anew.
    ChangeRange span = metadataPending.remove(inode);
    boolean committed = false;
    try {
      commitInode(inode);
      committed = true;
    } finally {
      if (!committed && span != null) {
        metadataPending.merge(inode, span, (now, old) -> new ChangeRange(old.first(), now.last()));
      }
    }
  }

  /**
   * Commits what is older than a change that becomes durable without a commit of its own: growth,
   * filled holes and punched ones are journaled by ext4, so none survives without all that was
   * journaled before it. In strict mode nothing is guaranteed.
   */
  Refusals commitEarlier() {
    return volume.settings.metadata().journaled() ? commit() : new Refusals();
  }

  /**
   * Commits one inode's size and attributes, and the content that goes with them; under the
   * name-space lock.
   */
  void commitInode(Inode inode) throws IOException {
    if (!inode.materialized || !inode.isPlaced()) {
      return;
    }
    if (inode.isRegular() && (flushesWithMetadata(inode) || inode.file().sizePending())) {
      volume.tree.open(inode);
      inode.file().commitSize();
      volume.names().closeIfIdle(inode);
    }
    volume.tree.commitAttributes(inode);
  }

  /** An {@code fsync} that fails and drops what it should have written; returns how many pages. */
  public int abandon(Inode inode) {
    volume.note(new DiskOp.FailedSync(inode.id()));
    return inode.isRegular() ? inode.file().abandon() : 0;
  }

  /**
   * Makes everything durable.
   *
   * @throws IOException if the host refused any of it; all else is durable
   */
  public void syncAll() throws IOException {
    Refusals refusals = commit();
    for (Inode inode : volume.dirtyFiles) {
      if (inode.links > 0) {
        try {
          flush(inode);
        } catch (IOException e) {
          refusals.add(inode, e);
        }
      }
    }
    refusals.throwAny();
    volume.note(new DiskOp.SyncAll());
  }

  private void flush(Inode inode) throws IOException {
    volume.contents().openedForWriteBack(inode);
    try {
      inode.file().flush(volume.settings.hostSync());
      keepTimes(inode);
    } finally {
      volume.contents().closed(inode);
    }
  }
}
