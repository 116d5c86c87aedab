package org.ordeal.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.replication.Drafts.bodies;
import static org.ordeal.replication.Drafts.draft;
import static org.ordeal.timing.Polling.await;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.store.SimulatedDisk;

/** A broker without peers whose appends come from an event loop, as those of clients do. */
class SoloSequencerTest {
  private static final List<Member> ALONE = List.of(new Member("n0", "127.0.0.1", 1));

  @TempDir Path root;
  private final EventLoop loop = new DefaultEventLoop();
  private SimulatedDisk disk = new SimulatedDisk();

  @AfterEach
  void stopTheLoop() {
    var _ = loop.shutdownGracefully(0, 10, SECONDS);
  }

  private Replica start(Flush flush) throws IOException {
    var replica = new JRaftReplica(Drafts.config(root, ALONE, "n0", flush, 16 << 10), disk);
    await().until(() -> replica.role().leads());
    return replica;
  }

  private CompletableFuture<AppendOutcome> appendOnLoop(Replica replica, String body) {
    return CompletableFuture.completedFuture(List.of(draft("T", 0, body)))
        .thenComposeAsync(replica::append, loop);
  }

  @Test
  void shouldKeepTheOrderWhenNewSegmentsMoveWritesToAnotherThread() throws Exception {
    var sent = IntStream.range(0, 2000).mapToObj(i -> "m" + i).toList();
    try (var replica = start(Flush.ASYNC)) {
      var outcomes = new ArrayList<CompletableFuture<AppendOutcome>>();
      for (var body : sent) {
        outcomes.add(appendOnLoop(replica, body));
        if (outcomes.size() % 7 == 0) {
          outcomes.get(outcomes.size() - 3).get(60, SECONDS);
        }
      }
      for (var outcome : outcomes) {
        assertThat(outcome.get(60, SECONDS)).isInstanceOf(AppendOutcome.Appended.class);
      }
      assertThat(bodies(replica, "T", 0)).isEqualTo(sent);
    }
  }

  @Test
  void shouldLeaveTheEventLoopFreeWhileTheDiskIsFull() throws Exception {
    try (var replica = start(Flush.ASYNC)) {
      disk.limitRoom(0);
      var waiting = appendOnLoop(replica, "waits");
      await().until(() -> replica.status().writeRefusal() != null);

      assertThat(appendOnLoop(replica, "refused").get(60, SECONDS))
          .isInstanceOf(AppendOutcome.NotStored.class);
      disk.limitRoom(Long.MAX_VALUE);
      assertThat(waiting.get(60, SECONDS)).isInstanceOf(AppendOutcome.Appended.class);
      assertThat(bodies(replica, "T", 0)).containsExactly("waits");
    }
  }

  @Test
  void shouldSyncBeforeItsAnswerAndOffTheEventLoop() throws Exception {
    try (var replica = start(Flush.SYNC)) {
      disk.stall(true);
      var waiting = appendOnLoop(replica, "synced");
      assertThat(loop.submit(() -> "free").get(60, SECONDS)).isEqualTo("free");
      assertThat(waiting).isNotDone();
      disk.stall(false);

      assertThat(waiting.get(60, SECONDS)).isInstanceOf(AppendOutcome.Appended.class);
      disk = disk.powerLoss(new Random(1), 0);
    }
    try (var replica = start(Flush.SYNC)) {
      assertThat(bodies(replica, "T", 0)).containsExactly("synced");
    }
  }

  @Test
  void shouldLeadInALaterTermAfterAPowerLoss() throws Exception {
    long term;
    try (var replica = start(Flush.ASYNC)) {
      term = replica.role().term();
      disk = disk.powerLoss(new Random(1), 0);
    }
    try (var replica = start(Flush.ASYNC)) {
      assertThat(replica.role().term()).isGreaterThan(term);
    }
  }

  @Test
  void shouldRefuseTheStoreOfAMemberOfAGroup() throws Exception {
    var members = Drafts.members(2);
    try (var first = new JRaftReplica(Drafts.config(root, members, "n0", Flush.SYNC, 4096), disk);
        var second =
            new JRaftReplica(
                Drafts.config(root, members, "n1", Flush.SYNC, 4096), new SimulatedDisk())) {
      await().until(() -> first.role().leads() || second.role().leads());
    }

    assertThatThrownBy(() -> start(Flush.SYNC))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot serve alone");
  }
}
