package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.replication.Drafts.append;
import static org.ordeal.replication.Drafts.bodies;
import static org.ordeal.replication.Drafts.draft;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.store.Disk;
import org.ordeal.store.FileSystemDisk;
import org.ordeal.store.SimulatedDisk;
import org.ordeal.timing.ManualClock;

class RetentionTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @TempDir Path root;
  private final ManualClock clock = new ManualClock();

  private Replica open(List<Member> members) throws IOException {
    return open(members, new FileSystemDisk());
  }

  private Replica open(List<Member> members, Disk disk) throws IOException {
    var storage = Drafts.config(root, members, "n0", Flush.SYNC, 8192).storage();
    var replica = new JRaftReplica(Drafts.config(root, members, "n0", storage, clock), disk);
    await().atMost(TIMEOUT).until(() -> replica.role().leads());
    return replica;
  }

  @Test
  void shouldDeleteOldSegmentsAndKeepOffsetsThroughRestartAndRebuild() throws Exception {
    var members = Drafts.members(1);
    long min;
    try (var replica = open(members)) {
      for (var i = 0; i < 200; i++) {
        append(replica, draft("T", 0, "m%03d".formatted(i) + "x".repeat(200)));
      }
      clock.advance(Drafts.RETENTION);
      assertThat(replica.status().firstIndex()).as("nothing has expired yet").isOne();
      awaitDeletionBeyond(replica, 100);
      min = replica.minOffset("T", 0);
      assertThat(replica.status().minCommitLogOffset()).isPositive();
      assertThat(replica.fetch("T", 0, 0, 1, 1000, Replica.TagFilter.ALL))
          .extracting(Fetch::status, Fetch::nextOffset)
          .containsExactly(Fetch.Status.OFFSET_TOO_SMALL, min);
      assertLeft(replica, min, 200);
    }
    try (var replica = open(members)) {
      assertLeft(replica, min, 200);
      append(replica, draft("T", 0, "m200"));
    }
    for (var lost : List.of("consumequeue", "index")) {
      new FileSystemDisk().deleteTree(root.resolve("n0").resolve(lost));
    }
    try (var replica = open(members)) {
      assertLeft(replica, min, 201);
      assertThat(append(replica, draft("T", 0, "m201")).messages().getFirst().queueOffset())
          .isEqualTo(201);
    }
  }

  @Test
  void shouldKeepTheEndOfAnExpiredQueueOverARestart() throws Exception {
    var members = Drafts.members(1);
    try (var replica = open(members)) {
      append(replica, draft("quiet", 0, "expires"));
      for (var i = 0; i < 100; i++) {
        append(replica, draft("T", 0, "x".repeat(200)));
      }
      awaitDeletionBeyond(replica, 0);
      await().atMost(TIMEOUT).until(() -> replica.minOffset("quiet", 0) == 1);
      append(replica, draft("T", 0, "needs a new checkpoint"));
    }
    try (var replica = open(members)) {
      assertThat(replica.maxOffset("quiet", 0)).isOne();
    }
  }

  @Test
  void shouldDeleteJustTheSegmentsWhoseFilesAreOld() throws Exception {
    var config = Drafts.config(root, Drafts.members(1), "n0", Flush.SYNC, 8192);
    try (var replica = open(config.members())) {
      for (var i = 0; i < 200; i++) {
        append(replica, draft("T", 0, "x".repeat(200)));
      }
      var segments =
          new FileSystemDisk()
              .list(config.commitLogDirectory()).stream()
                  .filter(name -> name.matches("\\d{20}"))
                  .toList();
      var old = Instant.now().minus(Drafts.RETENTION.multipliedBy(2));
      Files.setLastModifiedTime(
          config.commitLogDirectory().resolve(segments.getFirst()), FileTime.from(old));
      await()
          .atMost(TIMEOUT)
          .until(
              () -> {
                replica.tidy();
                return replica.status().minCommitLogOffset() > 0;
              });
      assertThat(replica.status().minCommitLogOffset()).isEqualTo(Long.parseLong(segments.get(1)));
    }
  }

  @ParameterizedTest
  @EnumSource
  void shouldLetAMessageThatIsHeldBackExpireOnlyWhenItIsDone(HeldBack kind) throws Exception {
    try (var replica = open(Drafts.members(1))) {
      for (var i = 0; i < 200; i++) {
        append(replica, draft("T", 0, "x".repeat(200)));
        if (i == 50 || i == 100) {
          append(replica, draft(kind.topic(), 0, "waits"));
        }
      }
      var _ = replica.commitOffsets(progress(kind, 1)).get();
      awaitDeletionBeyond(replica, 51);
      assertThat(bodies(replica, kind.topic(), 0)).containsExactly("waits");

      var _ = replica.commitOffsets(progress(kind, 2)).get();
      awaitDeletionBeyond(replica, 101);
    }
  }

  private static List<ConsumerOffset> progress(HeldBack kind, long offset) {
    return List.of(new ConsumerOffset(kind.group(), kind.topic(), 0, offset));
  }

  private void awaitDeletionBeyond(Replica replica, long offset) {
    clock.advance(Drafts.RETENTION.plusMillis(1));
    await()
        .atMost(TIMEOUT)
        .until(
            () -> {
              replica.tidy();
              return replica.minOffset("T", 0) > offset;
            });
  }

  private static void assertLeft(Replica replica, long min, long max) {
    assertThat(replica.minOffset("T", 0)).isEqualTo(min);
    assertThat(replica.maxOffset("T", 0)).isEqualTo(max);
    var left = bodies(replica, "T", 0);
    assertThat(left).hasSize((int) (max - min));
    assertThat(left.getFirst()).startsWith("m%03d".formatted(min));
    assertThat(left.getLast()).startsWith("m%03d".formatted(max - 1));
  }

  private static void fill(Replica replica) throws Exception {
    for (var i = 0; i < 200; i++) {
      append(replica, draft("T", 0, "m%03d".formatted(i) + "x".repeat(200)));
    }
  }

  /** The disk stays full, as if another program took each byte that is freed. */
  @Test
  void shouldDeleteOnAFullDiskWhileAnAppendWaits() throws Exception {
    var members = Drafts.members(1);
    var disk = new SimulatedDisk();
    long min;
    try (var replica = open(members, disk)) {
      fill(replica);
      clock.advance(Duration.ZERO);
      disk.limitRoom(0);
      var _ = replica.append(List.of(draft("other", 0, "waits")));
      await().until(() -> replica.status().writeRefusal() != null);
      awaitDeletionBeyond(replica, 150);
      min = replica.minOffset("T", 0);
    }
    try (var replica = open(members, disk.powerLoss(new Random(1), 0))) {
      assertLeft(replica, min, 200);
    }
  }

  @Test
  void shouldTakeCheckpointsWhateverATopicIsCalled() throws Exception {
    var members = Drafts.members(1);
    var topics = List.of("|".repeat(86), "%".repeat(254) + "a", "%".repeat(254) + "b", "..", "a/@");
    try (var replica = open(members)) {
      fill(replica);
      awaitDeletionBeyond(replica, 100);
      for (var topic : topics) {
        append(replica, draft(topic, 0, topic));
      }
    }
    assertThat(new FileSystemDisk().list(root.resolve("n0/consumequeue")))
        .hasSize(topics.size() + 1);
    try (var replica = open(members)) {
      topics.forEach(topic -> assertThat(bodies(replica, topic, 0)).containsExactly(topic));
    }
  }

  @Test
  void shouldDeleteWhatWasSetAsideWithTheSegmentsOfItsTime() throws Exception {
    try (var replica = open(Drafts.members(1))) {
      var copies = List.of("commitlog/lost-1", "commitlog/0.damaged", "given-up/1-2-3");
      for (var name : copies) {
        Files.setLastModifiedTime(
            Files.createDirectories(root.resolve("n0/" + name)), FileTime.fromMillis(1));
      }
      fill(replica);
      var recent = Files.createFile(root.resolve("n0/given-up/4-5-6"));
      awaitDeletionBeyond(replica, 100);
      clock.advance(Duration.ZERO);
      copies.forEach(name -> assertThat(root.resolve("n0/" + name)).doesNotExist());
      assertThat(recent).exists();
    }
  }

  @Test
  void shouldDeleteWhatWasSetAsideOnAQuietBrokerToo() throws Exception {
    try (var _ = open(Drafts.members(1))) {
      var copy = Files.createDirectories(root.resolve("n0/commitlog/lost-1"));
      Files.setLastModifiedTime(copy, FileTime.fromMillis(clock.millis() - 2_000));
      var tail = Files.createFile(root.resolve("n0/commitlog/0.damaged"));
      Files.setLastModifiedTime(tail, FileTime.fromMillis(1)); // A rename keeps the time.
      clock.advance(Drafts.RETENTION.minusSeconds(3));
      assertThat(copy).as("older than the log, but not expired").exists();
      clock.advance(Duration.ofSeconds(3));
      assertThat(copy).doesNotExist();
      assertThat(tail).as("younger than a segment that is kept").exists();
    }
  }
}
