package org.ordeal.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cluster.runtime.Polling;

/** Processes end with their harness, or with the next harness that finds them in a slot. */
class LeftoverProcessesIT {

  @Test
  void shouldStopWhatAKilledHarnessLeftAndSaySo(@TempDir Path directory) throws Exception {
    Process orphan = new ProcessBuilder("sleep", "600").start();
    try {
      ProcStat stat = ProcStat.read(orphan.pid()).orElseThrow();
      Files.writeString(
          directory.resolve("1.processes"),
          "process %d %d n0\n".formatted(stat.pid(), stat.startTicks()));
      List<String> said = new ArrayList<>();
      Slot.sweep(directory, said::add);
      assertThat(orphan.waitFor()).isEqualTo(137);
      assertThat(said).singleElement().asString().contains("n0 (pid " + orphan.pid() + ")");
      assertThat(directory.resolve("1.processes")).doesNotExist();
    } finally {
      orphan.destroyForcibly();
    }
  }

  @Test
  void shouldLeaveAProcessAloneThatOnlyHasThePidOfOneLeftBehind(@TempDir Path directory)
      throws Exception {
    Process stranger = new ProcessBuilder("sleep", "600").start();
    try {
      ProcStat stat = ProcStat.read(stranger.pid()).orElseThrow();
      Files.writeString(
          directory.resolve("1.processes"),
          "process %d %d n0\n".formatted(stat.pid(), stat.startTicks() - 1));
      List<String> said = new ArrayList<>();
      Slot.sweep(directory, said::add);
      assertThat(stranger.isAlive()).isTrue();
      assertThat(said).isEmpty();
    } finally {
      stranger.destroyForcibly();
    }
  }

  @Test
  void shouldLeaveWhatALivingHarnessHolds(@TempDir Path directory) throws Exception {
    Process node = new ProcessBuilder("sleep", "600").start();
    try (Slot held = Slot.reserve(directory, line -> {})) {
      held.register().process(ProcStat.read(node.pid()).orElseThrow(), "n0");
      Slot.sweep(directory, line -> {});
      assertThat(node.isAlive()).isTrue();
    } finally {
      node.destroyForcibly();
    }
  }

  @Test
  void shouldEndChildrenWithTheThreadThatStartedThem() throws Exception {
    final Process child;
    try (Spawner spawner = new Spawner()) {
      child = spawner.start(new ProcessBuilder("sleep", "600"));
      // Until then it is still on its way to being what it shall be.
      assertThat(
              Polling.until(
                  Duration.ofSeconds(20),
                  () -> child.info().command().orElse("").endsWith("sleep")))
          .isTrue();
    }
    try {
      assumeTrue(
          Files.isExecutable(Path.of("/usr/bin/setpriv")), "setpriv (util-linux) is not installed");
      assertThat(Polling.until(Duration.ofSeconds(20), () -> !child.isAlive())).isTrue();
    } finally {
      child.destroyForcibly();
    }
  }
}
