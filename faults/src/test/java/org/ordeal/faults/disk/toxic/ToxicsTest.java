package org.ordeal.faults.disk.toxic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.libc.Errno;
import org.ordeal.faults.disk.toxic.Toxics.ToxicResult;

/** Under which faults a disk takes nothing, so that nothing is written back by age either. */
class ToxicsTest {
  private final Toxics toxics = new Toxics("d");

  private boolean standsStill(DiskToxic toxic) {
    toxics.add(toxic);
    boolean disk = toxics.standstill();
    assertThat(toxics.standstill(() -> "f")).as("%s of its files", toxic).isEqualTo(disk);
    toxics.remove(toxic.name());
    assertThat(toxics.standstill()).as("%s, removed", toxic).isFalse();
    return disk;
  }

  @Test
  void shouldStandStillWhereWritesOrSyncsHangOrFail() {
    for (DiskToxic toxic :
        List.of(
            DiskToxic.hang("t"),
            DiskToxic.hang("t").onOperations("fsync"),
            DiskToxic.persistentSyncError("t"),
            DiskToxic.error("t", "write", "read"),
            DiskToxic.error("t", "write").with("count", 1))) {
      assertThat(standsStill(toxic)).as("%s", toxic).isTrue();
    }
  }

  @Test
  void shouldGoOnWhereTheDiskTakesWhatIsWritten() {
    for (DiskToxic toxic :
        List.of(
            DiskToxic.stall("t", Duration.ofDays(1)),
            DiskToxic.slowFsync("t", Duration.ofDays(1)),
            DiskToxic.slow("t", 1),
            DiskToxic.full("t", 0),
            DiskToxic.error("t", "read"),
            DiskToxic.hang("t").onOperations("read", "open"),
            new DiskToxic("t", DiskToxic.DISK_STALL, "both", 0.5, Map.of()))) {
      assertThat(standsStill(toxic)).as("%s", toxic).isFalse();
    }
  }

  private ToxicResult sync(int dirtyPages) {
    return toxics.act(1, 0, IoKind.FSYNC, () -> "f", 0, () -> dirtyPages);
  }

  /** Names and sizes of such a disk go on being committed; contents are not written. */
  @Test
  void shouldTakeNamesButNoContentWhereSyncsFailOnceEach() {
    toxics.add(DiskToxic.error("t", "fsync").with("count", 1));
    assertThat(toxics.standstill()).isFalse();
    assertThat(toxics.standstill(() -> "f")).isTrue();
    assertThat(sync(1).errno()).isEqualTo(Errno.EIO);
    assertThat(toxics.standstill(() -> "f")).as("all failures are spent").isFalse();
  }

  @Test
  void shouldReportAFailedWriteBackOnce() {
    toxics.add(DiskToxic.error("t", "fsync"));
    assertThat(sync(0)).as("nothing to write").isEqualTo(ToxicResult.PASSED);
    assertThat(sync(2).errno()).isEqualTo(Errno.EIO);
    assertThat(sync(0)).as("tried again").isEqualTo(ToxicResult.PASSED);
    assertThat(sync(1).errno()).as("something new to write").isEqualTo(Errno.EIO);
    assertThat(toxics.remove("t").pagesDropped()).isEqualTo(3);
  }

  @Test
  void shouldGoOnFailingWhereTheErrorIsPersistent() {
    toxics.add(DiskToxic.persistentSyncError("t"));
    for (int attempt = 0; attempt < 3; attempt++) {
      assertThat(sync(0).errno()).isEqualTo(Errno.EIO);
    }
    assertThat(toxics.act(1, 0, IoKind.FSYNC_DIRECTORY, () -> "d", 0, () -> 0).errno())
        .isEqualTo(Errno.EIO);
    assertThat(toxics.remove("t").pagesDropped()).isZero();
  }

  @Test
  void shouldStandStillForTheFilesOfItsPathAlone() {
    toxics.add(new DiskToxic("t", DiskToxic.DISK_STALL, "both", 1, Map.of()).onPath("commitlog/*"));
    assertThat(toxics.standstill()).isFalse();
    assertThat(toxics.standstill(() -> "commitlog/0")).isTrue();
    assertThat(toxics.standstill(() -> "topics.json")).isFalse();
  }
}
