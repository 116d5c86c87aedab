package org.ordeal.faults.disk.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.toxic.Toxics;

/**
 * Everything is old enough to be written back at once, on a disk that takes nothing for a while.
 */
class WriteBackPauseTest {
  @TempDir private Path directory;
  private Path root;
  private SmallDisk disk;
  private Volume volume;
  private final Toxics toxics = new Toxics("d");

  @BeforeEach
  void opens() throws IOException {
    root = directory.resolve("root");
    disk = new SmallDisk(directory, true, 0);
    volume = disk.volume;
    volume.setToxics(toxics);
  }

  @AfterEach
  void closes() throws IOException {
    disk.close();
  }

  @Test
  void shouldWriteNothingBackByAgeUntilTheDiskGoesOn() throws IOException {
    toxics.add(DiskToxic.hang("disk"));
    Inode file = disk.create("a");
    disk.write(file, "late");
    volume.writeBack().tick();
    assertThat(root.resolve("a")).doesNotExist();
    assertThat(file.file().dirtyPages()).isEqualTo(1);
    assertThat(volume.pendingMetadata()).isPositive();

    toxics.heal();
    volume.writeBack().tick();
    assertThat(root.resolve("a")).hasContent("late");
    assertThat(volume.pendingMetadata()).isZero();
  }

  @Test
  void shouldWriteBackTheOthersWhereOneFileStandsStill() throws IOException {
    Inode stuck = disk.create("stuck");
    toxics.add(DiskToxic.hang("file").onPath(volume.path(stuck)));
    disk.write(stuck, "late");
    disk.write(disk.create("other"), "soon");
    volume.writeBack().tick();
    assertThat(root.resolve("other")).hasContent("soon");
    assertThat(root.resolve("stuck")).isEmptyFile();

    toxics.heal();
    volume.writeBack().tick();
    assertThat(root.resolve("stuck")).hasContent("late");
  }

  /** Such a commit would make the content durable that the broker could not sync. */
  @Test
  void shouldNotCommitAFileThatReplacedAnotherWhileItStandsStill() throws IOException {
    Inode before = disk.create("topics.json");
    disk.write(before, "before");
    disk.sync(before);
    Inode after = disk.create("topics.json.tmp");
    toxics.add(DiskToxic.hang("file").onPath("topics.json*"));
    disk.write(after, "after");
    disk.rename("topics.json.tmp", "topics.json");
    volume.writeBack().tick();
    assertThat(root.resolve("topics.json")).hasContent("before");

    toxics.heal();
    volume.writeBack().tick();
    assertThat(root.resolve("topics.json")).hasContent("after");
  }
}
