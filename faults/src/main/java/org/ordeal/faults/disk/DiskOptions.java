package org.ordeal.faults.disk;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A disk to be created and mounted.
 *
 * @param name unique within the daemon; letters, digits, {@code . _ -}
 * @param backing absolute path of the directory that holds the durable state; created if absent.
 *     What it already holds is what the disk shows. A sibling {@code .NAME.orphans} is used for
 *     files that are durable but have no name yet.
 * @param mountPoint absolute path of the directory on which the disk is mounted; created if absent
 * @param metadata what a cut does to names, sizes and attributes
 * @param dataAgeMillis unsynced data older than this is written back, as a kernel does; -1 never.
 *     Linux: 30000
 * @param metadataAgeMillis unsynced metadata older than this is committed; -1 never. ext4: 5000
 * @param dirtyBytes bound on unsynced data held in memory; beyond half of it the oldest is written
 *     back, and a writer that reaches it waits for that. At least 4 MiB
 * @param flushOnReplace whether a file that was truncated to nothing and rewritten is flushed when
 *     it is closed, as on ext4 and XFS, and one that is renamed over another when it is renamed, as
 *     on ext4 ({@code auto_da_alloc})
 * @param hostSync whether an {@code fsync} on the disk is also one on the host's file system, so
 *     that its latency is a real one; the simulated power loss needs it in no case
 * @param link {@code host:port} of a TCP listener (a Toxiproxy) through which reads, writes and
 *     syncs are to travel to the daemon's own {@linkplain DiskInfo#linkTarget() storage end}; null
 *     for none
 * @param durabilityLog where the disk writes down when each message became durable; null for
 *     nowhere
 */
public record DiskOptions(
    String name,
    Path backing,
    Path mountPoint,
    MetadataMode metadata,
    long dataAgeMillis,
    long metadataAgeMillis,
    long dirtyBytes,
    boolean flushOnReplace,
    boolean hostSync,
    @Nullable String link,
    @Nullable DurabilityTarget durabilityLog) {

  /** A file, and the value of {@link System#nanoTime()} from which its times count. */
  public record DurabilityTarget(Path file, long originNanos) {}

  /** Prefix of the mount source of every fault disk; the daemon's process id follows. */
  public static final String MOUNT_SOURCE_PREFIX = "ordeal-disk:";

  /** Refuses what no disk can be. */
  public DiskOptions {
    if (!name.matches("[A-Za-z0-9._-]{1,64}")) {
      throw new IllegalArgumentException(
          "A disk's name has 1 to 64 letters, digits, '.', '_' or '-', but \"%s\" was given."
              .formatted(name));
    }
    if (!backing.isAbsolute() || !mountPoint.isAbsolute()) {
      throw new IllegalArgumentException(
          "Backing directory and mount point of disk " + name + " must be absolute paths.");
    }
    if (backing.startsWith(mountPoint) || mountPoint.startsWith(backing)) {
      throw new IllegalArgumentException(
          "Backing directory %s and mount point %s must not lie in one another."
              .formatted(backing, mountPoint));
    }
    if (dirtyBytes < 4L << 20 || dirtyBytes > 1L << 40) {
      throw new IllegalArgumentException(
          "dirtyBytes of disk " + name + " must lie between 4 MiB and 1 TiB.");
    }
  }

  /** An ext4-like disk with a kernel's write-back ages and 256 MiB for unsynced data. */
  public static DiskOptions of(String name, Path backing, Path mountPoint) {
    return new DiskOptions(
        name,
        backing,
        mountPoint,
        WriteBackPolicy.LINUX.metadata(),
        WriteBackPolicy.LINUX.dataAgeMillis(),
        WriteBackPolicy.LINUX.metadataAgeMillis(),
        256L << 20,
        true,
        true,
        null,
        null);
  }

  /** The same with this metadata mode and these ages; {@code strict} has no flush on replace. */
  public DiskOptions withWriteBack(WriteBackPolicy policy) {
    return with(policy, durabilityLog);
  }

  /** The same as {@link #withWriteBack}, with another durability log. */
  public DiskOptions with(WriteBackPolicy policy, @Nullable DurabilityTarget log) {
    return new DiskOptions(
        name,
        backing,
        mountPoint,
        policy.metadata(),
        policy.dataAgeMillis(),
        policy.metadataAgeMillis(),
        dirtyBytes,
        policy.metadata().journaled() && flushOnReplace,
        hostSync,
        link,
        log);
  }

  /** The same with its data path through a TCP listener at {@code host:port}. */
  public DiskOptions withLink(String hostAndPort) {
    return new DiskOptions(
        name,
        backing,
        mountPoint,
        metadata,
        dataAgeMillis,
        metadataAgeMillis,
        dirtyBytes,
        flushOnReplace,
        hostSync,
        hostAndPort,
        durabilityLog);
  }

  /** The same on a host whose own disk is never synced. */
  public DiskOptions withoutHostSync() {
    return new DiskOptions(
        name,
        backing,
        mountPoint,
        metadata,
        dataAgeMillis,
        metadataAgeMillis,
        dirtyBytes,
        flushOnReplace,
        false,
        link,
        durabilityLog);
  }
}
