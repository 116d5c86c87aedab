package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.DiskInfo;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.DiskOptions.DurabilityTarget;
import org.ordeal.faults.disk.DiskStatistics;
import org.ordeal.faults.disk.Unmounting;
import org.ordeal.faults.disk.fuse.FuseMount;
import org.ordeal.faults.disk.fuse.FuseSession;
import org.ordeal.faults.disk.libc.PathBytes;
import org.ordeal.faults.disk.toxic.Toxics;
import org.ordeal.faults.disk.trace.DiskOp;
import org.ordeal.faults.disk.trace.DurabilityLog;
import org.ordeal.faults.disk.volume.Counters;
import org.ordeal.faults.disk.volume.Damage;
import org.ordeal.faults.disk.volume.Volume;
import org.ordeal.faults.disk.volume.Volume.VolumeSettings;

/** One disk: its volume, its faults, its mount. Thread-safe. */
final class MountedDisk {
  private static final long NOTIFY_MILLIS = 3_000;

  private final DiskOptions options;
  private final Volume volume;
  private final Toxics toxics;
  private final Damage damage;
  private final KernelPages kernel;
  private final @Nullable LinkedPath link;
  private final FuseSession session;

  MountedDisk(DiskOptions options, @Nullable Path helper) throws IOException {
    this.options = options;
    makeDirectory(options.backing());
    makeDirectory(options.mountPoint());
    Path backing = options.backing().toRealPath();
    this.volume =
        new Volume(
            PathBytes.bytesOf(backing.toString()),
            PathBytes.bytesOf(sibling(backing, "orphans")),
            new VolumeSettings(
                options.metadata(),
                options.dataAgeMillis(),
                options.metadataAgeMillis(),
                options.dirtyBytes(),
                options.flushOnReplace(),
                options.hostSync()));
    List<AutoCloseable> made = new ArrayList<>(List.of(volume));
    this.toxics = new Toxics(options.name());
    this.damage = new Damage(volume, PathBytes.bytesOf(sibling(backing, "snapshots")));
    this.kernel = new KernelPages(volume, options.mountPoint());
    volume.setToxics(toxics);
    try {
      DurabilityTarget dates = options.durabilityLog();
      if (dates != null) {
        volume.setDurabilityLog(new DurabilityLog(dates.file(), dates.originNanos()));
      }
      this.link =
          options.link() == null ? null : new LinkedPath(volume, options.name(), options.link());
      if (link != null) {
        made.add(link);
      }
      FileSystemRequests requests =
          new FileSystemRequests(
              volume,
              toxics,
              link == null ? new DirectPath(volume) : link,
              file -> inBackground(() -> kernel.fetch(file)));
      String source =
          DiskOptions.MOUNT_SOURCE_PREFIX + ProcessHandle.current().pid() + ":" + options.name();
      this.session =
          new FuseSession(
              FuseMount.mount(source, options.mountPoint(), helper), options.name(), requests);
      made.add(session);
      made.add(() -> Unmounting.lazily(options.mountPoint()));
      session.start();
    } catch (IOException | RuntimeException | Error e) {
      undo(made, e);
      throw e;
    }
  }

  /** Takes away what was made for a disk that is not to be, last things first. */
  private static void undo(List<AutoCloseable> made, Throwable reason) {
    for (AutoCloseable each : made.reversed()) {
      try {
        each.close();
      } catch (Exception e) {
        reason.addSuppressed(e);
      }
    }
  }

  /**
   * The daemon has no umask, because the modes that it is asked for are masked already: its own
   * must be explicit.
   */
  private static void makeDirectory(Path directory) throws IOException {
    Files.createDirectories(
        directory,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
  }

  private static String sibling(Path backing, String what) {
    return backing.resolveSibling("." + backing.getFileName() + "." + what).toString();
  }

  DiskOptions options() {
    return options;
  }

  Volume volume() {
    return volume;
  }

  Toxics toxics() {
    return toxics;
  }

  Damage damage() {
    return damage;
  }

  DiskInfo info() {
    return new DiskInfo(
        options, volume.epoch(), link == null ? null : link.target(), toxics.list());
  }

  DiskStatistics statistics() {
    Counters c = volume.counters();
    return new DiskStatistics(
        volume.epoch(),
        c.bytesWritten.sum(),
        c.dirtyPages.sum(),
        c.lateWritesDiscarded.sum(),
        c.hostRefusal(),
        link == null ? null : link.statistics());
  }

  /**
   * Makes the kernel hand over the dirty pages of memory maps; gives up after a while if a fault
   * holds them back.
   */
  boolean fetchFromKernel() {
    return inBackground(() -> kernel.fetch(null));
  }

  /** Adds a mark to the record, after all that programs have stored into memory maps. */
  void mark(String label) throws IOException {
    if (!volume.isRecording()) {
      throw new IllegalArgumentException("Disk " + options.name() + " is not being recorded.");
    }
    if (!fetchFromKernel()) {
      throw new IOException(
          "The kernel did not hand over the dirty pages of " + options.name() + ".");
    }
    try (var _ = volume.enter(volume.epoch())) {
      volume.note(new DiskOp.Mark(label));
    }
  }

  /** Ends the record, if there is one, with what is in memory maps. */
  void endRecord() throws IOException {
    if (volume.isRecording()) {
      fetchFromKernel();
      try {
        volume.endRecord();
      } finally {
        fetchFromKernel(); // closes the files
      }
    }
  }

  /** After a cut: makes the kernel look every name up anew. */
  void forgetNames() {
    Set<String> names = new TreeSet<>(volume.namesBeforeCut());
    inBackground(
        () -> {
          names.forEach(name -> session.forgetName(Volume.ROOT, name));
          session.forgetContent(Volume.ROOT, 0, 0);
        });
  }

  /** After damage: makes the kernel read these inodes anew. */
  void forgetContents(List<Long> inodes) {
    inBackground(() -> inodes.forEach(inode -> session.forgetContent(inode, 0, 0)));
  }

  /**
   * The kernel may make these wait for requests that a fault holds back: never in the thread that
   * could heal it. Returns whether the work was done in time.
   */
  private static boolean inBackground(Runnable work) {
    Thread thread = Thread.ofPlatform().daemon().name("kernel-notices").start(work);
    try {
      thread.join(NOTIFY_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }

  /** Makes everything that the disk holds durable. */
  void syncAll() throws IOException {
    try (var _ = volume.enter(volume.epoch())) {
      volume.durability().syncAll();
    }
  }

  /** Heals, makes durable, unmounts. */
  void unmount() throws IOException {
    toxics.heal();
    try {
      endRecord();
    } catch (IOException e) {
      System.err.println(e.getMessage());
    }
    fetchFromKernel();
    boolean gone =
        Unmounting.gently(options.mountPoint()) || Unmounting.byForce(options.mountPoint());
    session.awaitEnd(TimeUnit.SECONDS.toMillis(3));
    session.close();
    if (link != null) {
      link.close();
    }
    volume.close();
    damage.close();
    if (!gone) {
      throw new IOException(
          "Disk %s could not be unmounted from %s; try: umount -l %2$s"
              .formatted(options.name(), options.mountPoint()));
    }
  }
}
