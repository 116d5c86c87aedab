package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.ordeal.faults.disk.DiskInfo;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.DiskOptions.DurabilityTarget;
import org.ordeal.faults.disk.DiskStatistics;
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

  private final DiskOptions options;
  private final Volume volume;
  private final Toxics toxics;
  private final Damage damage;
  private final DiskMount mount;

  MountedDisk(DiskOptions options, DiskMount.Mounter mounter) throws IOException {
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

    this.toxics = new Toxics(options.name());
    this.damage = new Damage(volume, PathBytes.bytesOf(sibling(backing, "snapshots")));

    volume.setToxics(toxics);
    try {
      DurabilityTarget dates = options.durabilityLog();
      if (dates != null) {
        volume.setDurabilityLog(new DurabilityLog(dates.file(), dates.originNanos()));
      }
      this.mount = mounter.mount(options, volume, toxics);
    } catch (IOException | RuntimeException | Error e) {
      undo(List.of(volume), e);
      throw e;
    }
  }

  /** Takes away what was made for a disk that is not to be, last things first. */
  static void undo(List<AutoCloseable> made, Throwable reason) {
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
    return new DiskInfo(options, volume.epoch(), mount.linkTarget(), toxics.list());
  }

  DiskStatistics statistics() {
    Counters c = volume.counters();
    return new DiskStatistics(
        volume.epoch(),
        c.bytesWritten.sum(),
        c.dirtyPages.sum(),
        c.lateWritesDiscarded.sum(),
        c.hostRefusal(),
        mount.linkStatistics());
  }

  /**
   * Makes the kernel hand over the dirty pages of memory maps; gives up after a while if a fault
   * holds them back.
   */
  boolean fetchFromKernel() {
    return mount.fetchMappedPages();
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

  DiskMount mount() {
    return mount;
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
    boolean gone = mount.unmount();
    volume.close();
    damage.close();
    if (!gone) {
      throw new IOException(
          "Disk %s could not be unmounted from %s; try: umount -l %2$s"
              .formatted(options.name(), options.mountPoint()));
    }
  }
}
