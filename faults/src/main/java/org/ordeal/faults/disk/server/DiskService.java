package org.ordeal.faults.disk.server;

import java.io.IOException;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ordeal.faults.disk.Corruption;
import org.ordeal.faults.disk.CorruptionReport;
import org.ordeal.faults.disk.DiskInfo;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.PowerLossReport;
import org.ordeal.faults.disk.volume.Damage.DamageResult;
import org.ordeal.faults.disk.volume.PowerCut;
import org.ordeal.faults.disk.volume.PowerCut.NamedVolume;

/**
 * All disks of the daemon. Thread-safe; a cut and a change of the set of disks exclude one another.
 */
final class DiskService {
  private final DiskMount.Mounter mounter;
  private final SortedMap<String, MountedDisk> disks = new TreeMap<>();
  private final SortedMap<String, DiskPlaces> places = new TreeMap<>();

  DiskService(DiskMount.Mounter mounter) {
    this.mounter = mounter;
  }

  synchronized DiskInfo create(DiskOptions options) throws IOException {
    if (disks.containsKey(options.name())) {
      throw new IllegalArgumentException("There is a disk " + options.name() + " already.");
    }
    DiskPlaces wanted = DiskPlaces.of(options);
    places.forEach(
        (name, taken) -> {
          if (wanted.overlaps(taken)) {
            throw new IllegalArgumentException(
                "Backing directory and mount point of disk %s must lie apart from those of disk %s, %s and %s."
                    .formatted(options.name(), name, taken.backing(), taken.mountPoint()));
          }
        });
    MountedDisk disk = new MountedDisk(options, mounter);
    disks.put(options.name(), disk);
    places.put(options.name(), wanted);
    return disk.info();
  }

  synchronized List<DiskInfo> list() {
    return disks.values().stream().map(MountedDisk::info).toList();
  }

  /** The disk with that name, or {@link NoSuchElementException}. */
  synchronized MountedDisk disk(String name) {
    MountedDisk disk = disks.get(name);
    if (disk == null) {
      throw new NoSuchElementException(
          "There is no disk " + name + "; there are " + disks.keySet() + ".");
    }
    return disk;
  }

  synchronized PowerLossReport cut(PowerLoss spec) throws IOException {
    if (spec.disks().isEmpty()) {
      throw new IllegalArgumentException(
          "A power loss needs the names of the disks that it is to hit.");
    }
    List<MountedDisk> hit = new TreeSet<>(spec.disks()).stream().map(this::disk).toList();
    for (MountedDisk disk : hit) {
      disk.endRecord();
    }
    if (spec.keepData() > 0) {
      hit.forEach(MountedDisk::fetchFromKernel);
    }
    List<NamedVolume> targets =
        hit.stream()
            .map(
                disk ->
                    new NamedVolume(disk.options().name(), disk.volume(), disk.toxics().waiting()))
            .toList();
    PowerLossReport report = PowerCut.cut(targets, spec);
    for (MountedDisk disk : hit) {
      disk.mount().forgetAll();
    }
    return report;
  }

  CorruptionReport corrupt(String name, Corruption corruption) throws IOException {
    MountedDisk disk = disk(name);
    disk.endRecord();
    DamageResult outcome = disk.damage().inflict(corruption);
    disk.mount().forgetContents(outcome.inodes());
    return outcome.report();
  }

  synchronized void unmount(String name) throws IOException {
    MountedDisk disk = disk(name);
    disks.remove(name);
    places.remove(name);
    disk.unmount();
  }

  /** Unmounts every disk; says on standard error what could not be. */
  synchronized void close() {
    for (String name : List.copyOf(disks.keySet())) {
      try {
        unmount(name);
      } catch (IOException | RuntimeException e) {
        System.err.println(e.getMessage());
      }
    }
  }
}
