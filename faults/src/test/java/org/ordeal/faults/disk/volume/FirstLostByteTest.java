package org.ordeal.faults.disk.volume;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.faults.disk.PowerLoss;
import org.ordeal.faults.disk.PowerLossReport.FileLoss;
import org.ordeal.faults.disk.volume.PowerCut.NamedVolume;

/** Tests where a cut says that a log's loss begins: waivers rest on it. */
class FirstLostByteTest {

  @ParameterizedTest
  @CsvSource({"unsynced, 5000", "failed, 5000", "synced, -1"})
  void shouldTellTheFirstByteThatIsGone(String append, long first, @TempDir Path directory)
      throws IOException {
    try (SmallDisk disk = new SmallDisk(directory, true)) {
      Inode log = disk.create("log");
      disk.write(log, "a".repeat(5_000));
      disk.sync(log);
      disk.write(log, 5_000, "b".repeat(7_288).getBytes(UTF_8));
      if (append.equals("failed")) {
        disk.volume.durability().abandon(log);
        disk.write(log, 12_288, new byte[] {1}); // durable, behind the hole
      }
      if (!append.equals("unsynced")) {
        disk.sync(log);
      }

      var cut =
          PowerCut.cut(
              List.of(new NamedVolume("n0", disk.volume, 0)),
              new PowerLoss(List.of("n0"), 0, 0, 0, 1));

      assertThat(
              cut.disks().getFirst().files().stream()
                  .map(FileLoss::firstLostByte)
                  .findAny()
                  .orElse(-1L))
          .isEqualTo(first);
    }
  }
}
