package org.ordeal.faults.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.faults.disk.daemon.DiskDaemon;

/**
 * Cuts the power under real databases while they commit, and counts outside the disk what they have
 * acknowledged: with syncs nothing of it may be lost, without them something must be.
 *
 * <p>{@code -Dordeal.databases.cuts=20} cuts each so often.
 */
@Timeout(value = 1_800, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DatabasesUnderPowerLossIT {
  private static final int CUTS = Integer.getInteger("ordeal.databases.cuts", 3);
  private static final int COMMITS_BEFORE_A_CUT = 25;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void shouldLoseNothingSynced(Database database) throws Exception {
    assertThat(lost(database, true)).isZero();
  }

  @ParameterizedTest
  @EnumSource
  void shouldLoseWhatWasNotSynced(Database database) throws Exception {
    assertThat(lost(database, false)).isPositive();
  }

  /** Cuts the power under a database again and again; returns how many commits were lost. */
  private long lost(Database database, boolean syncs) throws Exception {
    assumeTrue(database.find().isPresent(), "Needs " + database.file());
    long lost = 0;
    try (DiskDaemon daemon = DaemonOrSkip.start(directory)) {
      Path mount = directory.resolve("mount");
      daemon.control().create(DiskOptions.of("d", directory.resolve("durable"), mount));
      for (int cut = 0; cut < CUTS; cut++) {
        long acknowledged = cutUnder(database, syncs, mount, daemon.control());
        lost += Math.max(0, acknowledged - kept(database, syncs, mount));
      }
    }
    return lost;
  }

  /** Returns how far a database has come that starts after a power loss. */
  private static long kept(Database database, boolean syncs, Path mount) throws IOException {
    try (Database.Counter counter = database.start(mount, syncs)) {
      return counter.next() - 1;
    } catch (IOException e) {
      if (syncs) {
        throw e;
      }
      // Without syncs it may find a file that it cannot read: all is lost, and it begins anew.
      try (Stream<Path> files = Files.walk(mount)) {
        for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
      return 0;
    }
  }

  /** Cuts the power while a database commits; returns the last number acknowledged before. */
  private static long cutUnder(Database database, boolean syncs, Path mount, DiskControl control)
      throws IOException, InterruptedException {
    AtomicLong last = new AtomicLong();
    AtomicBoolean cutting = new AtomicBoolean();
    CountDownLatch loaded = new CountDownLatch(COMMITS_BEFORE_A_CUT);
    Thread load;
    try (Database.Counter counter = database.start(mount, syncs)) {
      load = Thread.ofPlatform().daemon().start(() -> commit(counter, last, cutting, loaded));
      assertThat(loaded.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
      cutting.set(true);
      control.powerLoss(PowerLoss.of(List.of("d")));
    }
    load.join();
    return last.get();
  }

  /** Commits until the database ends; what is answered once the cut has begun does not count. */
  private static void commit(
      Database.Counter counter, AtomicLong last, AtomicBoolean cutting, CountDownLatch loaded) {
    try {
      while (true) {
        long number = counter.next();
        if (cutting.get()) {
          return;
        }
        last.set(number);
        loaded.countDown();
      }
    } catch (IOException e) {
      // It was killed, or has noticed the loss.
    }
  }
}
