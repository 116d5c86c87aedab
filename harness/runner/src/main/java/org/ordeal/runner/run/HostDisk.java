package org.ordeal.runner.run;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.clock.RepeatedTask;
import org.ordeal.runner.clock.RunClock;

/**
 * The machine's own file system, which holds the stores of all brokers, also those on fault disks.
 * Thread-safe.
 */
final class HostDisk {

  /** Free bytes below which writes may have failed. */
  private static final long MIN_ROOM = 16L << 20;

  /** RocketMQ's {@code diskSpaceWarningLevelRatio}, which cannot be raised. */
  private static final double BROKERS_REFUSE = 0.9;

  /**
   * Space on a file system, in bytes.
   *
   * @param total size
   * @param free blocks that nothing occupies
   * @param usable those that users other than root may take
   */
  record Room(long total, long free, long usable) {

    /** Returns the share in use, 0 to 1, as {@code df} and RocketMQ compute it. */
    double used() {
      long taken = total - free;
      return taken + usable == 0 ? 0 : (double) taken / (taken + usable);
    }
  }

  private final Supplier<Room> gauge;
  private volatile long minUsable = Long.MAX_VALUE;
  private volatile double maxUsed;

  HostDisk(Supplier<Room> gauge) {
    this.gauge = gauge;
  }

  /** Returns the file system of a run. */
  static HostDisk of(Path run) {
    File disk = run.toFile(); // Not its FileStore, which does not exist in a chroot.
    return new HostDisk(
        () -> new Room(disk.getTotalSpace(), disk.getFreeSpace(), disk.getUsableSpace()));
  }

  /** Samples the current space, and returns whether there has always been room. */
  private synchronized boolean look() {
    Room room = gauge.get();
    if (room.total() > 0) { // Some file systems report no sizes.
      minUsable = Math.min(minUsable, room.usable());
      maxUsed = Math.max(maxUsed, room.used());
    }
    return minUsable >= MIN_ROOM;
  }

  /** Samples the space until it is closed, and interrupts the caller once if the disk is full. */
  RepeatedTask watch(RunClock clock) {
    Thread runner = Thread.currentThread();
    return new RepeatedTask(
        clock,
        "host disk",
        () -> Duration.ofMillis(250),
        () -> {
          if (minUsable >= MIN_ROOM && !look()) {
            runner.interrupt();
          }
        });
  }

  /** Throws an {@link EnvironmentException} if the disk was ever full: writes may have failed. */
  void requireRoom() {
    if (!look()) {
      throw new EnvironmentException(
          "The run was stopped because the disk of its store is full: %d MiB were left. Free some room, or give another --store."
              .formatted(minUsable >> 20));
    }
  }

  /** Returns a sentence where so much was in use that brokers refuse to store. */
  Optional<String> refused() {
    look();
    return maxUsed < BROKERS_REFUSE
        ? Optional.empty()
        : Optional.of(
            "The machine's own disk is %.0f %% full: RocketMQ's brokers refuse to store from %.0f %% on, which is not held against the system. Make room, or name another place with --store."
                .formatted(maxUsed * 100, BROKERS_REFUSE * 100));
  }
}
