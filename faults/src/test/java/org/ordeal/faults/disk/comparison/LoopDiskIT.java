package org.ordeal.faults.disk.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a real file system on a loop device leaves nothing behind. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LoopDiskIT {

  /** Mounts one, says where, and waits to be killed. */
  static final class Holder {
    private Holder() {}

    public static void main(String[] args) throws Exception {
      System.out.println(LoopDisk.mount(RealFileSystem.EXT4).mountPoint());
      Thread.currentThread().join(); // Until the test kills this process.
    }
  }

  @Test
  void shouldBeTakenAwayAfterItsProcessWasKilled() throws Exception {
    Path mountPoint = killed(Process::destroyForcibly);
    assertThat(LoopDisk.isMounted(mountPoint)).isTrue();

    assertThat(LoopDisk.sweep()).contains(mountPoint.getParent());

    shouldBeGone(mountPoint);
  }

  @Test
  void shouldBeTakenAwayByAProcessThatIsInterrupted() throws Exception {
    shouldBeGone(killed(Process::destroy));
  }

  /** Starts a process that mounts one, ends it, and returns the mount point. */
  private static Path killed(Consumer<Process> end) throws Exception {
    assumeTrue("root".equals(System.getProperty("user.name")), "Needs root, to mount loop devices");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Holder.class.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      String line = process.inputReader().readLine();
      assumeTrue(line != null, "Needs loop devices and mkfs.ext4");
      return Path.of(line);
    } finally {
      end.accept(process);
      process.waitFor();
    }
  }

  private static void shouldBeGone(Path mountPoint) throws IOException {
    assertThat(LoopDisk.isMounted(mountPoint)).isFalse();
    assertThat(mountPoint.getParent()).doesNotExist();
    String directory = String.valueOf(mountPoint.getParent());
    try (Stream<Path> devices = Files.list(Path.of("/sys/block"))) {
      assertThat(devices.map(device -> device.resolve("loop/backing_file")))
          .filteredOn(Files::exists)
          .noneMatch(file -> contains(file, directory));
    }
  }

  private static boolean contains(Path file, String text) {
    try {
      return Files.readString(file).contains(text);
    } catch (IOException e) {
      return false; // the device was freed meanwhile
    }
  }
}
