package org.ordeal.faults.disk.daemon;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskOptions;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.DiskVariant;
import org.ordeal.faults.disk.FuseSupport;

/** The daemon's process: when it ends, and that it leaves nothing behind. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DiskMainIT {
  @TempDir Path directory;
  private final List<Process> started = new ArrayList<>();
  private @Nullable DiskControl control;

  @BeforeEach
  void needsFuse() {
    FuseSupport support = FuseSupport.probe();
    assumeTrue(support.available(), () -> "Needs FUSE: " + support.reason());
  }

  @AfterEach
  void killWhatIsLeft() throws InterruptedException {
    if (control != null) {
      control.close();
    }
    for (Process process : started) {
      process.destroyForcibly().waitFor();
      StaleMounts.sweepOf(process.pid());
    }
  }

  private Process start(String... options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-Xmx128m",
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            System.getProperty("java.class.path")));
    command.add(DiskMain.class.getName());
    command.addAll(List.of(options));
    Process process =
        new ProcessBuilder(command).redirectError(directory.resolve("errors").toFile()).start();
    started.add(process);
    return process;
  }

  /** Mounts a disk, and leaves an unsynced file on it. */
  private Path mount(Process process) throws IOException {
    DiskControl connected = DiskDaemon.readControl(process.inputReader());
    control = connected;
    Path mountPoint = directory.resolve("mount");
    connected.create(
        DiskVariant.of(DiskOptions.of("d", directory.resolve("durable"), mountPoint))
            .withAges(-1, -1)
            .options());
    Files.writeString(mountPoint.resolve("f"), "unsynced");
    return mountPoint;
  }

  private void shouldBeGone(Process process) throws InterruptedException {
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isZero();
    assertThat(StaleMounts.list()).noneMatch(mount -> mount.daemon() == process.pid());
    assertThat(directory.resolve("durable/f")).hasContent("unsynced");
    assertThat(directory.resolve(".durable.orphans")).doesNotExist();
  }

  @Test
  void shouldUnmountAndEndWhenItsInputEnds() throws Exception {
    Process process = start();
    mount(process);
    process.getOutputStream().close();
    shouldBeGone(process);
  }

  @Test
  void shouldUnmountAlthoughItsDisksAreInUseAndHang() throws Exception {
    Process process = start();
    Path mountPoint = mount(process);
    Process user = new ProcessBuilder("sleep", "1000").directory(mountPoint.toFile()).start();
    started.add(user);
    DiskControl connected = Objects.requireNonNull(control);
    connected.addToxic("d", DiskToxic.hang("stuck"));
    Process stuck = new ProcessBuilder("cat", mountPoint.resolve("f").toString()).start();
    started.add(stuck);
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> connected.evidence("d", "stuck").waiting() > 0);
    process.getOutputStream().close();
    shouldBeGone(process);
  }

  @Test
  void shouldMountThroughTheHelper() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/fusermount3")), "Needs fusermount3");
    Process process = start("--fusermount");
    Path mountPoint = mount(process);
    assertThat(Files.readString(mountPoint.resolve("f"))).isEqualTo("unsynced");
    process.getOutputStream().close();
    shouldBeGone(process);
  }

  @Test
  void shouldRefuseOptionsThatItDoesNotKnow() throws Exception {
    Process process = start("--colour");
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(64);
    assertThat(Files.readString(directory.resolve("errors"))).contains("--colour");
  }
}
