package org.ordeal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.store.ConsumeQueue.Unit;

class DerivedFilesTest {
  private static final int PER_FILE = 256;
  private static final LogScan NO_LOG = (_, _) -> {};
  private static final Path QUEUE = Path.of("/store/consumequeue/T/0@1");
  private static final Path INDEX = Path.of("/store/index");

  private static ConsumeQueue filled(Disk disk, int units) {
    var queue = ConsumeQueue.create(disk, QUEUE, PER_FILE, NO_LOG);
    for (var i = 0; i < units; i++) {
      assertThat(queue.append(new Unit(i * 100L, 90, -i, i % 3))).isEqualTo(i);
    }
    return queue;
  }

  @Test
  void shouldReadUnitsFromMemoryAndFromFilesAlike() throws IOException {
    var disk = new SimulatedDisk();
    try (var queue = filled(disk, 1000)) {
      queue.save(600);
      for (var offset : new long[] {0, 599, 600, 999}) {
        assertThat(queue.read(offset, 10))
            .startsWith(new Unit(offset * 100, 90, (int) -offset, offset % 3));
      }
      assertThat(queue.read(598, 10)).hasSize(2);
      assertThatThrownBy(() -> queue.read(1000, 1)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void shouldCutBackToTheCheckpointAndAppendAgain() throws IOException {
    var disk = new SimulatedDisk();
    try (var queue = filled(disk, 1000)) {
      queue.save(800);
      queue.save(1000);
    }
    try (var queue =
        ConsumeQueue.open(disk.powerLoss(new Random(1), 0.5), QUEUE, PER_FILE, 0, 700, NO_LOG)) {
      assertThat(queue.maxOffset()).isEqualTo(700);
      assertThat(queue.append(new Unit(70_000, 90, 0, 0))).isEqualTo(700);
      queue.save(701);
      assertThat(queue.positionAt(700)).isEqualTo(70_000);
    }
  }

  @Test
  void shouldSayThatAQueueIsShorterThanItsCheckpoint() throws IOException {
    var disk = new SimulatedDisk();
    try (var queue = filled(disk, 100)) {
      queue.save(100);
    }
    assertThatThrownBy(() -> ConsumeQueue.open(disk, QUEUE, PER_FILE, 0, 101, NO_LOG))
        .hasMessageContaining("should hold");
    assertThatThrownBy(() -> ConsumeQueue.open(new SimulatedDisk(), QUEUE, PER_FILE, 0, 1, NO_LOG))
        .hasMessageContaining("lacks");
  }

  @Test
  void shouldSeeADamagedUnit() throws IOException {
    var disk = new SimulatedDisk();
    try (var queue = filled(disk, 100)) {
      queue.save(100);
      disk.flipBit(QUEUE.resolve("%020d".formatted(0)), 50 * ConsumeQueue.UNIT_BYTES + 7, 3);
      assertThat(queue.positionAt(49)).isEqualTo(4900);
      assertThatThrownBy(() -> queue.read(50, 1)).hasMessageContaining("damaged");
    }
  }

  @Test
  void shouldRaiseTheMinimumToTheFirstMessageThatIsLeft() throws IOException {
    try (var queue = filled(new SimulatedDisk(), 1000)) {
      queue.save(500);
      queue.beginAt(queue.offsetFrom(12_345), 12_345);
      assertThat(queue.minOffset()).isEqualTo(124);
      queue.beginAt(queue.offsetFrom(Long.MAX_VALUE), Long.MAX_VALUE);
      assertThat(queue.minOffset()).isEqualTo(1000);
    }
  }

  @Test
  void shouldFindKeysAcrossRunsAndAfterARestart() throws IOException {
    var disk = new SimulatedDisk();
    var many = 66_000;
    try (var index = KeyIndex.open(disk, INDEX, PER_FILE, 0, NO_LOG)) {
      for (var i = 0; i < many; i++) {
        index.add(KeyIndex.hash("T", "k" + i % 50_000), i * 100L);
      }
      assertThat(index.find(KeyIndex.hash("T", "k7"), 10)).containsExactly(5_000_700L, 700L);
      index.save();
      assertThat(index.find(KeyIndex.hash("T", "k7"), 10)).containsExactly(5_000_700L, 700L);
      index.add(KeyIndex.hash("T", "late"), many * 100L);
    }
    var checkpoint = many * 100L;
    try (var index =
        KeyIndex.open(disk.powerLoss(new Random(1), 0), INDEX, PER_FILE, checkpoint, NO_LOG)) {
      assertThat(index.find(KeyIndex.hash("T", "k7"), 10)).containsExactly(5_000_700L, 700L);
      assertThat(index.find(KeyIndex.hash("T", "late"), 10)).isEmpty();
      assertThat(index.find(KeyIndex.hash("T", "k" + (many - 1) % 50_000), 1))
          .containsExactly((many - 1) * 100L);
      index.deleteBefore(many * 90L);
    }
  }

  @Test
  void shouldMissARunOfKeysOnlyWhileTheLogHasItsMessages() throws IOException {
    var disk = new SimulatedDisk();
    var end = 2L * PER_FILE + 1;
    try (var index = KeyIndex.open(disk, INDEX, PER_FILE, 0, NO_LOG)) {
      for (var position = 0; position < end; position++) {
        index.add(position, position);
      }
      var named = index.extents();
      index.save();
      index.deleteBefore(PER_FILE);
      assertThat(index.holds(named, PER_FILE)).isTrue();
      assertThat(index.holds(named, PER_FILE - 1)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 10_000})
  void shouldGoOnWithFilesOfAnotherSize(int units) throws IOException {
    var disk = new SimulatedDisk();
    try (var queue = filled(disk, 600)) {
      queue.save(600);
    }
    try (var queue = ConsumeQueue.open(disk, QUEUE, units, 0, 600, NO_LOG)) {
      for (var i = 600; i < 900; i++) {
        queue.append(new Unit(i * 100L, 90, 0, 0));
      }
      queue.save(900);
    }
    try (var queue = ConsumeQueue.open(disk, QUEUE, PER_FILE, 0, 900, NO_LOG)) {
      for (var i = 0; i < 900; i++) {
        assertThat(queue.read(i, 32).getFirst().position()).isEqualTo(i * 100L);
      }
    }

    disk.delete(QUEUE.resolve("%020d".formatted(PER_FILE)));
    assertThatThrownBy(() -> ConsumeQueue.open(disk, QUEUE, units, 0, 900, NO_LOG))
        .hasMessageContaining("should hold");
  }

  @Test
  void shouldKeepAllKeysOfTheOldestMessage() throws IOException {
    try (var index = KeyIndex.open(new SimulatedDisk(), INDEX, 3, 0, NO_LOG)) {
      for (var key = 0; key < 20; key++) {
        index.add(key, key / 2);
      }
      index.save();
      index.deleteBefore(1);

      assertThat(index.find(2, 10)).containsExactly(1L);
    }
  }

  @Test
  void shouldOpenAKeyIndexWhoseSavingWasInterrupted() throws IOException {
    var disk = new SimulatedDisk();
    disk.createDirectories(INDEX);
    disk.open(INDEX.resolve("%020d.tmp".formatted(0))).close();
    try (var index = KeyIndex.open(disk, INDEX, PER_FILE, 100, NO_LOG)) {
      assertThat(index.extents()).isEmpty();
      assertThat(disk.list(INDEX)).isEmpty();
    }
  }

  @Test
  void shouldOpenAQueueWhoseLastFileIsEmpty() throws IOException {
    var disk = new SimulatedDisk();
    try (var queue = filled(disk, PER_FILE)) {
      queue.save(PER_FILE);
    }
    disk.open(QUEUE.resolve("%020d".formatted(PER_FILE))).close();
    try (var queue = ConsumeQueue.open(disk, QUEUE, PER_FILE, 0, PER_FILE, NO_LOG)) {
      assertThat(queue.maxOffset()).isEqualTo(PER_FILE);
    }
  }

  @Test
  void shouldReadOnlyTheRunThatHasAKey() throws IOException {
    var disk = new SimulatedDisk();
    try (var index = KeyIndex.open(disk, INDEX, 100, 0, NO_LOG)) {
      for (var i = 0; i < 10_000; i++) {
        index.add(KeyIndex.hash("T", "k" + i), i);
      }
      index.save();
      long before = disk.reads();

      assertThat(index.find(KeyIndex.hash("T", "k7"), 10)).containsExactly(7L);
      assertThat(disk.reads() - before).isLessThan(30);
    }
  }
}
