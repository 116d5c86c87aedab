package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.replication.Drafts.bodies;
import static org.ordeal.replication.Drafts.draft;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.store.SimulatedDisk;

/** A member whose store was restored from a backup, which lacks what only n0 still has. */
class RestoredStoreIT {
  private static final Duration ELECTION = Duration.ofMillis(400);

  @TempDir Path root;
  private final List<Member> members;
  private final Map<String, JRaftReplica> running = new ConcurrentHashMap<>();
  private final Map<String, SimulatedDisk> disks = new HashMap<>();
  private Duration peerWait = Duration.ofHours(1);

  RestoredStoreIT() throws IOException {
    members = Drafts.members(3);
    members.forEach(member -> disks.put(member.id(), new SimulatedDisk()));
  }

  @AfterEach
  void stopAll() {
    running.values().forEach(Replica::close);
  }

  private void start(String... ids) throws IOException {
    for (var id : ids) {
      var usual = Drafts.config(root, members, id, Flush.SYNC, 1 << 20);
      var config =
          new ReplicaConfig(
              usual.group(),
              id,
              members,
              usual.directory(),
              usual.commitLogDirectory(),
              usual.storeHost(),
              usual.storage(),
              new ReplicaConfig.Elections(ELECTION, peerWait),
              usual.clock());
      running.put(id, new JRaftReplica(config, SimulatedDisk.of(disks, id)));
    }
  }

  private void stop(String... ids) {
    for (var id : ids) {
      Objects.requireNonNull(running.remove(id)).close();
    }
  }

  private Optional<JRaftReplica> anyLeader() {
    return running.values().stream().filter(one -> one.role().leads()).findAny();
  }

  private Replica leader() {
    return await("a leader").until(this::anyLeader, Optional::isPresent).orElseThrow();
  }

  private void awaitEverywhere(String... bodies) {
    await()
        .until(
            () ->
                running.values().stream()
                    .allMatch(one -> bodies(one, "T", 0).equals(List.of(bodies))));
  }

  /** Leaves all members stopped; "after" was acknowledged by n0 and n1, and n1 has forgotten it. */
  private void restoreWhileTheThirdLags() throws Exception {
    start("n0", "n1", "n2");
    Drafts.store(this::leader, draft("T", 0, "before"));
    awaitEverywhere("before");
    var backup = SimulatedDisk.of(disks, "n1").copy();
    stop("n2");
    Drafts.store(this::leader, draft("T", 0, "after"));
    stop("n1", "n0");
    disks.put("n1", backup);
  }

  private void assertNoLeaderForSomeElections() {
    await().during(ELECTION.multipliedBy(10)).until(() -> anyLeader().isEmpty());
  }

  @Test
  void shouldWaitForTheMemberThatKnowsWhatItHasForgotten() throws Exception {
    restoreWhileTheThirdLags();

    start("n1", "n2");
    assertNoLeaderForSomeElections();

    start("n0");
    Drafts.store(this::leader, draft("T", 0, "later"));
    awaitEverywhere("before", "after", "later");
  }

  @Test
  void shouldElectNobodyWithoutTheEntriesOfAMemberThatAnsweredAndEnded() throws Exception {
    restoreWhileTheThirdLags();
    start("n1", "n2");
    var restored = Objects.requireNonNull(running.get("n1"));
    await().until(() -> restored.awaitedPeers().equals(List.of("n0")));
    stop("n2");
    start("n0"); // It waits for n2, so it answers n1 and sends it no entry.
    await().until(() -> restored.raftNode() != null);
    stop("n0");

    peerWait = Duration.ZERO;
    start("n2");
    assertNoLeaderForSomeElections();

    start("n0");
    awaitEverywhere("before", "after");
  }

  @Test
  void shouldStartWithAMajorityAfterTheWait() throws Exception {
    start("n0", "n1", "n2");
    Drafts.store(this::leader, draft("T", 0, "before"));
    awaitEverywhere("before");
    stop("n0", "n1", "n2");
    peerWait = Duration.ofSeconds(1);

    start("n1", "n2");

    Drafts.store(this::leader, draft("T", 0, "later"));
    assertThat(bodies(leader(), "T", 0)).containsExactly("before", "later");
  }
}
