package org.ordeal.faults.disk.volume;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.ordeal.faults.disk.MetadataMode;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.PowerLossReport;
import org.ordeal.faults.disk.PowerLossReport.FileLoss;
import org.ordeal.faults.disk.PowerLossReport.Loss;

/**
 * Cuts the power of several volumes in one instant: takes all their epoch locks, so that no
 * operation is under way on any of them, and forgets what is volatile.
 */
public final class PowerCut {
  private static final int SECTOR = 512;
  private static final int SECTORS = PagePool.PAGE / SECTOR;

  private final PowerLoss spec;

  private PowerCut(PowerLoss spec) {
    this.spec = spec;
  }

  /**
   * Returns the random numbers of one decision about a disk or a file. One more unsynced page or
   * file, as in another build, then changes the fate of no other.
   */
  private RandomGenerator randomFor(String subject, long position) {
    long ofSubject = new SplittableRandom(spec.seed() + subject.hashCode()).nextLong();
    return new SplittableRandom(ofSubject + position);
  }

  /** A volume and how it is called. */
  public record NamedVolume(String disk, Volume volume, long requestsInFlight) {}

  /**
   * Cuts.
   *
   * @param targets in the order in which all cuts take their locks: by name
   * @throws IOException if a backing directory can not be read any more
   */
  public static PowerLossReport cut(List<NamedVolume> targets, PowerLoss spec) throws IOException {
    PowerCut cut = new PowerCut(spec);
    int locked = 0;
    try {
      for (NamedVolume target : targets) {
        target.volume().epochLock.writeLock().lock();
        locked++;
      }
      long instant = System.nanoTime();
      List<Loss> losses = new ArrayList<>();
      for (NamedVolume target : targets) {
        losses.add(cut.one(target));
      }
      return new PowerLossReport(instant, losses);
    } finally {
      for (NamedVolume target : targets.subList(0, locked)) {
        target.volume().epochLock.writeLock().unlock();
      }
    }
  }

  private Loss one(NamedVolume target) throws IOException {
    Volume volume = target.volume();
    try (var _ = Volume.hold(volume.names)) {
      long pending = volume.pendingMetadata();
      RandomGenerator random = randomFor(target.disk(), 0);
      if (random.nextDouble() < spec.keepMetadata()) {
        keepMetadata(volume, random);
      }
      MetadataMode mode = volume.settings.metadata();
      boolean growth = mayGrow(mode, volume.durability().onlyGrowthPending());
      if (growth && spec.keepData() > 0 && mode.journaled()) {
        volume.durability().commit();
      }
      long lostMetadata = volume.pendingMetadata();
      PageCounts tally = new PageCounts();
      List<Inode> files = new ArrayList<>(volume.inodes.values());
      files.removeIf(inode -> !inode.isRegular());
      files.sort(Comparator.comparingLong(Inode::id));
      for (Inode inode : files) {
        file(target, inode, growth, tally);
      }
      volume.forget();
      return new Loss(
          target.disk(),
          volume.epoch(),
          tally.lost,
          tally.kept,
          tally.torn,
          lostMetadata,
          pending - lostMetadata,
          target.requestsInFlight(),
          tally.files);
    }
  }

  /**
   * Returns whether unsynced pages can survive beyond the durable size of their file. With a
   * journal a file grows in a transaction: not without all that was journaled before.
   */
  public static boolean mayGrow(MetadataMode mode, boolean allMetadataSurvives) {
    return allMetadataSurvives || !mode.journaled();
  }

  private static final class PageCounts {
    long lost;
    long kept;
    long torn;
    final List<FileLoss> files = new ArrayList<>();
  }

  /** A commit that happened to run before the lights went out. */
  private void keepMetadata(Volume volume, RandomGenerator random) throws IOException {
    PendingMetadata pending = volume.durability().pending();
    if (volume.settings.metadata().journaled()) {
      PendingMetadata.Commit chosen = pending.upTo(random.nextInt(pending.changes().size() + 1));
      volume.journal.commitFirst(chosen.changes().size(), volume.tree);
      for (Inode inode : chosen.inodes()) {
        commit(volume, inode);
      }
    } else {
      for (Inode directory : volume.journal.directories()) {
        if (random.nextBoolean()) {
          volume.journal.commitDirectory(directory, volume.tree);
        }
      }
      for (Inode inode : volume.durability().pending().inodesUpTo(Long.MAX_VALUE)) {
        if (random.nextBoolean()) {
          commit(volume, inode);
        }
      }
    }
  }

  private static void commit(Volume volume, Inode inode) throws IOException {
    if (inode.materialized) {
      volume.durability().commitInode(inode);
      volume.durability().pendingInodes().remove(inode);
    }
  }

  private void file(NamedVolume target, Inode inode, boolean growth, PageCounts tally)
      throws IOException {
    Volume volume = target.volume();
    FileData data = inode.file();
    boolean durable = !inode.durableNames.isEmpty();
    int dirty = data.dirtyPages();
    long kept = 0;
    long firstLost = durable ? -1 : 0;
    if (data.pages() > 0 && durable) {
      volume.tree.open(inode);
      Survivors survivors = new Survivors(target.disk() + "/" + volume.path(inode));
      if (dirty > 0 && spec.keepData() > 0) {
        data.cut(survivors, growth);
      }
      firstLost = data.firstVolatileByte();
      volume.names().closeIfIdle(inode);
      kept = survivors.kept;
      tally.torn += survivors.torn;
    }
    tally.kept += kept;
    tally.lost += dirty - kept;
    long sizeAfter = durable ? data.durableSize() : -1;
    boolean changed = dirty > kept || firstLost >= 0 || sizeAfter != data.size();
    if (changed && inode.links > 0 && tally.files.size() < Loss.MAX_FILES) {
      tally.files.add(new FileLoss(volume.path(inode), firstLost));
    }
  }

  /** The bytes {@code [from, to)} of a page that reach the platter. */
  public record PagePart(int from, int to) {

    /** Chooses nothing, the whole page, or its first or its last sectors; see {@link PowerLoss}. */
    public static PagePart generate(RandomGenerator random, double keep, double torn) {
      if (random.nextDouble() >= keep) {
        return new PagePart(0, 0);
      }
      if (random.nextDouble() >= torn) {
        return new PagePart(0, PagePool.PAGE);
      }
      int sector = random.nextInt(1, SECTORS) * SECTOR;
      return random.nextBoolean() ? new PagePart(0, sector) : new PagePart(sector, PagePool.PAGE);
    }
  }

  /** Chooses and counts what survives of the pages of one file. */
  final class Survivors {
    private final String file;
    private long kept;
    private long torn;

    Survivors(String file) {
      this.file = file;
    }

    PagePart generate(long page) {
      return PagePart.generate(randomFor(file, page), spec.keepData(), spec.torn());
    }

    /** Notes that some of a page survived. */
    void kept(boolean isTorn) {
      kept++;
      torn += isTorn ? 1 : 0;
    }
  }
}
