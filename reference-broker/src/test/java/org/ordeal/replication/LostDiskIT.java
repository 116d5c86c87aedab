package org.ordeal.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.replication.Drafts.bodies;
import static org.ordeal.replication.Drafts.draft;
import static org.ordeal.replication.Drafts.store;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.replication.Identity.Standing;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.state.ReplicaStore;
import org.ordeal.store.FileSystemDisk;

/** Members that come back with an empty store, and those that do not. */
class LostDiskIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int MESSAGES = 20;

  @TempDir Path root;
  private List<Member> members = List.of();
  private final Map<String, JRaftReplica> running = new HashMap<>();

  @BeforeEach
  void chooseAddresses() throws Exception {
    members = Drafts.members(3);
  }

  @AfterEach
  void closeAll() {
    running.values().forEach(Replica::close);
  }

  private ReplicaConfig config(String id) {
    return Drafts.config(root, members, id, Flush.SYNC, 64 << 10);
  }

  private JRaftReplica start(String id) throws IOException {
    var replica = new JRaftReplica(config(id), new FileSystemDisk());
    running.put(id, replica);
    return replica;
  }

  private void stop(String id) {
    var stopped = running.remove(id);
    if (stopped != null) {
      stopped.close();
    }
  }

  private void loseDisk(String id) throws IOException {
    new FileSystemDisk().deleteTree(root.resolve(id));
  }

  private Replica leader() {
    await()
        .atMost(TIMEOUT)
        .until(() -> running.values().stream().anyMatch(one -> one.role().leads()));
    return running.values().stream().filter(one -> one.role().leads()).findFirst().orElseThrow();
  }

  private static void has(Replica replica, int messages) {
    await().atMost(TIMEOUT).until(() -> replica.maxOffset("T", 0) == messages);
  }

  /** Acknowledged by {@code keeps} and {@code loses}; {@code lags} has none of it. All are down. */
  private record Scene(String keeps, String loses, String lags, List<String> acknowledged) {}

  private Scene acknowledgeByTwoOfThree() throws Exception {
    for (var member : members) {
      start(member.id());
    }
    var keeps = leader().role().self();
    var others = members.stream().map(Member::id).filter(id -> !id.equals(keeps)).toList();
    stop(others.getLast());
    var acknowledged = new ArrayList<String>();
    for (var i = 0; i < MESSAGES; i++) {
      store(this::leader, draft("T", 0, "m" + i));
      acknowledged.add("m" + i);
    }
    stop(others.getFirst());
    stop(keeps);
    return new Scene(keeps, others.getFirst(), others.getLast(), acknowledged);
  }

  @Test
  void shouldNotElectWhoLagsByTheVoteOfAMemberThatHasLostItsDisk() throws Exception {
    var scene = acknowledgeByTwoOfThree();
    loseDisk(scene.loses);
    var lost = start(scene.loses);
    var lags = start(scene.lags);
    // The member without a store has been told that it was known with another one.
    await().atMost(TIMEOUT).until(lost::wasRefused);
    assertThat(lost.raftNode()).as("what would vote").isNull();
    assertThat(lags.role().leads()).isFalse();

    start(scene.keeps);
    assertThat(bodies(leader(), "T", 0)).startsWith(scene.acknowledged.toArray(String[]::new));
    has(lost, MESSAGES);
    has(lags, MESSAGES);
    await().atMost(TIMEOUT).until(() -> leader().members().size() == 3);
    assertThat(bodies(lost, "T", 0)).isEqualTo(scene.acknowledged);
  }

  @Test
  void shouldNotElectWhoLagsByTheVoteOfAMemberThatHasAll() throws Exception {
    var scene = acknowledgeByTwoOfThree();
    var lags = start(scene.lags);
    await().atMost(TIMEOUT).until(() -> lags.raftNode() != null);
    FirstElection.hasten(Objects.requireNonNull(lags.raftNode())); // It stands before the other.
    start(scene.loses);
    assertThat(leader().role().self()).isEqualTo(scene.loses);
  }

  /** The log's end is gone, but its index and the checkpoint still tell that it was forced. */
  @ParameterizedTest
  @ValueSource(strings = {"index", "checkpoint"})
  void shouldNotElectWhoLagsByTheVoteOfAMemberWhoseLogWasCut(String witness) throws Exception {
    var scene = acknowledgeByTwoOfThree();
    var log = root.resolve(scene.loses).resolve("commitlog");
    try (var file = FileChannel.open(log.resolve("%020d".formatted(0)), StandardOpenOption.WRITE)) {
      file.truncate(file.size() / 2);
    }
    if (witness.equals("index")) {
      new FileSystemDisk().deleteTree(root.resolve(scene.loses).resolve("state"));
    } else {
      Files.delete(log.resolve("%020d.index".formatted(0)));
    }
    var lost = start(scene.loses);
    var lags = start(scene.lags);
    await().atMost(TIMEOUT).until(lost::wasRefused);
    assertThat(lost.raftNode()).as("what would vote").isNull();
    assertThat(lags.role().leads()).isFalse();
    stop(scene.loses); // A restart meanwhile changes nothing.
    lost = start(scene.loses);

    start(scene.keeps);
    assertThat(bodies(leader(), "T", 0)).startsWith(scene.acknowledged.toArray(String[]::new));
    has(lost, MESSAGES);
    assertThat(bodies(lost, "T", 0)).isEqualTo(scene.acknowledged);
    try (var kept = Files.newDirectoryStream(log, "lost-*")) {
      assertThat(kept).as("the intact part stays in use").isEmpty();
    }
  }

  /** Nobody may found a group anew over logs that still hold what was acknowledged. */
  @Test
  void shouldNotFoundAgainWhereAllLogsWereCut() throws Exception {
    for (var member : members) {
      start(member.id());
    }
    store(this::leader, draft("T", 0, "m"));
    for (var member : members) {
      stop(member.id());
      Files.delete(root.resolve(member.id()).resolve("commitlog/%020d".formatted(0)));
    }
    for (var member : members) {
      start(member.id());
    }
    for (var replica : running.values()) {
      await().atMost(TIMEOUT).until(replica::wasRefused);
      assertThat(replica.raftNode()).isNull();
    }
  }

  /** The same scene without the guard: an empty log that claims to be a member's. */
  @Test
  void shouldSeeAcknowledgedMessagesVanishWhereAMemberWithoutAStoreVotes() throws Exception {
    var scene = acknowledgeByTwoOfThree();
    loseDisk(scene.loses);
    var disk = new FileSystemDisk();
    Identity.open(disk, config(scene.loses)).become(Standing.MEMBER);
    new VoteFile(disk, root.resolve(scene.loses).resolve(VoteFile.NAME), 0, true).load();
    new ReplicaStore(disk, config(scene.loses), List.of(), failure -> {}).close();
    start(scene.loses);
    start(scene.lags);
    assertThat(leader().readBarrier().get(20, SECONDS)).isInstanceOf(ReadBarrier.Confirmed.class);
    assertThat(bodies(leader(), "T", 0)).doesNotContainAnyElementsOf(scene.acknowledged);
  }

  @Test
  void shouldTakeInAMemberThatHasLostItsDiskWhileTheOthersServe() throws Exception {
    for (var member : members) {
      start(member.id());
    }
    for (var i = 0; i < MESSAGES; i++) {
      store(this::leader, draft("T", 0, "m" + i));
    }
    var lost = leader().role().self().equals("n0") ? "n1" : "n0";
    stop(lost);
    loseDisk(lost);
    var back = start(lost);
    has(back, MESSAGES);
    await().atMost(TIMEOUT).until(() -> leader().members().size() == 3);
    await().atMost(TIMEOUT).until(() -> back.members().size() == 3);
    store(this::leader, draft("T", 0, "after"));
    has(back, MESSAGES + 1);

    // It counts again: with the other follower gone, its vote and its disk are the majority's.
    var other =
        members.stream()
            .map(Member::id)
            .filter(id -> !id.equals(lost) && !id.equals(leader().role().self()))
            .findFirst()
            .orElseThrow();
    stop(other);
    store(this::leader, draft("T", 0, "with two"));
    has(back, MESSAGES + 2);
    await().atMost(TIMEOUT).until(() -> identityOf(lost).contains("standing\tMEMBER"));
    stop(lost);
    start(lost);
    store(this::leader, draft("T", 0, "again"));
  }

  /** Without its leader, who has the only other vote, a group of two must wait for it. */
  @Test
  void shouldTakeAMemberInWhoseLeaderWentBetweenItsRemovalAndItsReturn() throws Exception {
    for (var member : members) {
      start(member.id());
    }
    for (var i = 0; i < MESSAGES; i++) {
      store(this::leader, draft("T", 0, "m" + i));
    }
    var removing = leader();
    var lost = removing.role().self().equals("n0") ? "n1" : "n0";
    stop(lost);
    loseDisk(lost);
    assertThat(removing.removeMember(lost).get(60, SECONDS)).isEqualTo(AppendOutcome.DONE);
    stop(removing.role().self());

    var back = start(lost);
    await().atMost(TIMEOUT).until(back::wasRefused);
    assertThat(back.raftNode()).as("what would vote").isNull();
    assertThat(running.values()).noneMatch(one -> one.role().leads());

    start(removing.role().self());
    has(back, MESSAGES);
    await().atMost(TIMEOUT).until(() -> leader().members().size() == 3);
    store(this::leader, draft("T", 0, "after"));
    has(back, MESSAGES + 1);
  }

  private String identityOf(String id) throws IOException {
    return Files.readString(root.resolve(id).resolve(Identity.FILE));
  }

  @Test
  void shouldFoundAGroupOnlyWhenAllMembersHaveMet() throws Exception {
    var first = start("n0");
    var second = start("n1");
    await().atMost(TIMEOUT).until(() -> identityOf("n0").contains("met\tn1"));
    await().atMost(TIMEOUT).until(() -> identityOf("n1").contains("met\tn0"));
    assertThat(first.raftNode()).isNull();
    assertThat(second.raftNode()).isNull();
    stop("n0"); // A restart before the founding is no loss.
    assertThat(identityOf("n0")).contains("standing\tFRESH");
    start("n0");
    start("n2");
    store(this::leader, draft("T", 0, "m"));
    for (var member : members) {
      await().atMost(TIMEOUT).until(() -> identityOf(member.id()).contains("standing\tMEMBER"));
    }
  }

  @Test
  void shouldStartAgainWithoutTheOthersOnceFounded() throws Exception {
    for (var member : members) {
      start(member.id());
    }
    store(this::leader, draft("T", 0, "m"));
    var before = identityOf("n0");
    for (var member : members) {
      stop(member.id());
    }
    start("n0");
    start("n1");
    store(this::leader, draft("T", 0, "m2"));
    assertThat(identityOf("n0")).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"commitlog", "vote vote-copy"})
  void shouldTakeInAMemberThatHasLostAPartOfItsStore(String parts) throws Exception {
    var scene = acknowledgeByTwoOfThree();
    for (var part : parts.split(" ")) {
      new FileSystemDisk().deleteTree(root.resolve(scene.loses).resolve(part));
    }
    var lost = start(scene.loses);
    start(scene.lags);
    await().atMost(TIMEOUT).until(lost::wasRefused);
    assertThat(lost.raftNode()).as("what would vote").isNull();
    start(scene.keeps);
    store(this::leader, draft("T", 0, "after"));
    has(lost, MESSAGES + 1);
  }
}
