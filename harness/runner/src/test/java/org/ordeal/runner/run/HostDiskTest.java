package org.ordeal.runner.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.ordeal.history.ClusterEvent;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.clock.SimulatedClock;
import org.ordeal.runner.nemesis.NemesisJournal;

@Timeout(60)
class HostDiskTest {
  private final AtomicLong usable = new AtomicLong(50L << 30);
  private final HostDisk disk =
      new HostDisk(() -> new HostDisk.Room(100L << 30, usable.get(), usable.get()));

  @Test
  void shouldInterruptAnyWaitAndRememberThatTheDiskWasFull() {
    usable.set(3 << 20);
    try (var _ = disk.watch(RunClock.startingNow())) {
      assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
    }
    usable.set(50L << 30);

    assertThatThrownBy(disk::requireRoom)
        .isInstanceOf(EnvironmentException.class)
        .hasMessageContaining("3 MiB");
  }

  @Test
  void shouldLeaveARunWithRoomAlone() throws InterruptedException {
    RunClock clock = new SimulatedClock();
    try (var _ = disk.watch(clock)) {
      clock.sleep(Duration.ofSeconds(5));
    }

    disk.requireRoom();
    assertThat(disk.refused()).isEmpty();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void shouldReportAFailedWriteOfTheJournalOnlyWhenItIsClosed() throws IOException {
    NemesisJournal journal = new NemesisJournal(Path.of("/dev/full"), () -> 0);

    journal.write(new ClusterEvent.LoadCarried());

    assertThat(journal.operations()).hasSize(1);
    assertThatThrownBy(journal::close).isInstanceOf(IOException.class);
  }
}
