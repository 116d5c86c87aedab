package org.ordeal.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.replication.Drafts.append;
import static org.ordeal.replication.Drafts.bodies;
import static org.ordeal.replication.Drafts.draft;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.api.TopicConfig;
import org.ordeal.store.Disk;
import org.ordeal.store.SimulatedDisk;

/** A member on a disk that fails, fills up, or loses power. */
class ReplicaFaultTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @TempDir Path root;

  private Replica single(List<Member> members, Disk disk) throws IOException {
    var replica = new JRaftReplica(Drafts.config(root, members, "n0", Flush.SYNC, 4096), disk);
    await().atMost(TIMEOUT).until(() -> replica.role().leads() || failed(replica));
    return replica;
  }

  private static boolean failed(Replica replica) {
    return replica.role().failure() != null;
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 0.5})
  void shouldKeepEveryAcknowledgedMessageOverPowerLosses(double kept) throws Exception {
    var members = Drafts.members(1);
    var random = new Random((long) (kept * 10) + 5);
    var disk = new SimulatedDisk();
    var acknowledged = new ArrayList<String>();
    var topics = 0;
    for (var round = 0; round < 12; round++) {
      disk.losePowerAt(disk.operations() + 20 + random.nextInt(150));
      try (var replica = single(members, disk)) {
        while (!failed(replica)) {
          var body = "r" + round + "m" + acknowledged.size();
          var outcome = replica.append(List.of(draft("T", 0, body))).get(20, SECONDS);
          if (!(outcome instanceof AppendOutcome.Appended)) {
            break;
          }
          acknowledged.add(body);
          var topic = new TopicConfig("t" + topics, 1, 1, 6, "SINGLE_TAG", 0, false, Map.of());
          if (replica.putTopic(topic).get(20, SECONDS) instanceof AppendOutcome.Appended) {
            topics++;
          }
        }
      } catch (IOException e) {
        // The power went while the store was being opened.
      }
      disk = disk.powerLoss(random, kept);
      try (var replica = single(members, disk)) {
        // It applies what the log holds before it leads.
        assertThat(bodies(replica, "T", 0)).as("round %d", round).containsAll(acknowledged);
        assertThat(bodies(replica, "T", 0)).doesNotHaveDuplicates();
        assertThat(replica.topics()).hasSizeGreaterThanOrEqualTo(topics);
        acknowledged = new ArrayList<>(bodies(replica, "T", 0));
        topics = replica.topics().size();
      }
    }
    assertThat(acknowledged).hasSizeGreaterThan(10);
  }

  @Test
  void shouldBuildQueuesAgainWhenTheirFilesAreLost() throws Exception {
    var members = Drafts.members(1);
    var disk = new SimulatedDisk();
    try (var replica = single(members, disk)) {
      for (var i = 0; i < 100; i++) {
        append(replica, draft("T", 0, "m" + i, "KEYS\u0001k" + i + "\u0002"));
      }
    }
    for (var lost : List.of("consumequeue", "index", "state")) {
      disk.deleteTree(root.resolve("n0").resolve(lost));
    }
    try (var replica = single(members, disk)) {
      assertThat(bodies(replica, "T", 0)).hasSize(100).startsWith("m0").endsWith("m99");
      assertThat(replica.messagesByKey("T", "k42", 1, 0, Long.MAX_VALUE)).hasSize(1);
    }
  }

  @Test
  void shouldRefuseWritesAndServeReadsWhileTheDiskIsFull() throws Exception {
    var members = Drafts.members(1);
    var disk = new SimulatedDisk();
    try (var replica = single(members, disk)) {
      append(replica, draft("T", 0, "before"));
      disk.limitRoom(0);
      var waiting = replica.append(List.of(draft("T", 0, "waits")));
      await().atMost(TIMEOUT).until(() -> replica.status().writeRefusal() != null);
      var refused = replica.append(List.of(draft("T", 0, "refused"))).get(5, SECONDS);
      assertThat(refused)
          .isInstanceOfSatisfying(
              AppendOutcome.NotStored.class,
              not -> assertThat(not.cause()).isEqualTo(Cause.DISK_FULL));
      assertThat(bodies(replica, "T", 0)).containsExactly("before");
      assertThat(replica.readBarrier().get(5, SECONDS)).isInstanceOf(ReadBarrier.Confirmed.class);
      disk.limitRoom(Long.MAX_VALUE);
      assertThat(waiting.get(20, SECONDS)).isInstanceOf(AppendOutcome.Appended.class);
      await().atMost(TIMEOUT).until(() -> replica.status().writeRefusal() == null);
      append(replica, draft("T", 0, "after"));
      assertThat(bodies(replica, "T", 0)).containsExactly("before", "waits", "after");
    }
  }

  @Test
  void shouldServeNothingWrongWhenAMessageIsDamagedOnDisk() throws Exception {
    var members = Drafts.members(1);
    var disk = new SimulatedDisk();
    try (var replica = single(members, disk)) {
      append(replica, draft("T", 0, "good"));
      append(replica, draft("T", 0, "bad"));
      var file = root.resolve("n0/commitlog").resolve("%020d".formatted(0));
      disk.flipBit(file, disk.sizeOf(file) - 12, 1);
      var fetch = replica.fetch("T", 0, 1, 1, 1000, Replica.TagFilter.ALL);
      assertThat(fetch.status()).isEqualTo(Fetch.Status.DAMAGED);
      assertThat(fetch.messages()).isEmpty();
      assertThat(fetch.nextOffset()).as("no copy is left").isEqualTo(2);
      assertThat(replica.fetch("T", 0, 0, 32, 1000, Replica.TagFilter.ALL).count()).isOne();
      append(replica, draft("T", 0, "goes on"));
    }
  }

  @Test
  void shouldServeOnlyWhatIsForced() throws Exception {
    var disk = new SimulatedDisk();
    try (var replica = single(Drafts.members(1), disk)) {
      append(replica, draft("T", 0, "forced"));
      disk.failForces(1);
      assertThat(replica.append(List.of(draft("T", 0, "not forced"))).get(20, SECONDS))
          .isInstanceOf(AppendOutcome.Unknown.class);
      assertThat(bodies(replica, "T", 0)).containsExactly("forced");
    }
  }

  @Test
  void shouldLoseAcknowledgedMessagesUnderAsyncFlushWhenPowerGoes() throws Exception {
    var members = Drafts.members(1);
    var disk = new SimulatedDisk();
    var config = Drafts.unflushed(root, members, "n0");
    SimulatedDisk after;
    try (var replica = new JRaftReplica(config, disk)) {
      await().atMost(TIMEOUT).until(() -> replica.role().leads());
      append(replica, draft("T", 0, "acknowledged"));
      after = disk.powerLoss(new Random(1), 0);
    }
    try (var replica = new JRaftReplica(config, after)) {
      await().atMost(TIMEOUT).until(() -> replica.role().leads());
      assertThat(bodies(replica, "T", 0)).isEmpty();
    }
  }

  @Test
  void shouldNotOpenOneStoreTwice() throws Exception {
    var members = Drafts.members(1);
    try (var replica = single(members, new SimulatedDisk())) {
      assertThat(replica.role().leads()).isTrue();
      assertThatThrownBy(() -> single(Drafts.members(1), new SimulatedDisk()))
          .hasMessageContaining("in use");
    }
  }

  @Test
  void shouldTakeMessagesAsSoonAsTheDiskHasRoom() throws Exception {
    var disk = new SimulatedDisk();
    try (var replica = single(Drafts.members(1), disk)) {
      disk.limitRoom(0);
      var waiting = replica.append(List.of(draft("T", 0, "waits")));
      await().atMost(TIMEOUT).until(() -> replica.status().writeRefusal() != null);
      disk.limitRoom(Long.MAX_VALUE);
      assertThat(waiting.get(20, SECONDS)).isInstanceOf(AppendOutcome.Appended.class);
      assertThat(replica.status().writeRefusal()).isNull();
    }
  }

  @Test
  void shouldStopLeadingWhenASyncFails() throws Exception {
    var disk = new SimulatedDisk();
    try (var replica = single(Drafts.members(1), disk)) {
      disk.failForces(Integer.MAX_VALUE);
      var _ = replica.append(List.of(draft("T", 0, "m")));
      await().until(() -> failed(replica) || replica.status().writeRefusal() != null);
      assertThat(replica.role().leads()).isFalse();
    }
  }
}
