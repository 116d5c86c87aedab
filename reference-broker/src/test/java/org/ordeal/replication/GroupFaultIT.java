package org.ordeal.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.replication.Drafts.append;
import static org.ordeal.replication.Drafts.bodies;
import static org.ordeal.replication.Drafts.draft;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.store.SimulatedDisk;

/** A group of three on disks that fail, hang, or lose power. */
class GroupFaultIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(40);

  @TempDir Path root;

  private static boolean failed(Replica replica) {
    return replica.role().failure() != null;
  }

  @Test
  void shouldKeepEveryAcknowledgedMessageWhenAllLosePowerAtOnce() throws Exception {
    var disks = new HashMap<String, SimulatedDisk>();
    var members = Drafts.members(3);
    var running = group(disks, members);
    var acknowledged = new ArrayList<String>();
    var random = new Random(11);
    for (var round = 0; round < 3; round++) {
      var leader = leader(running);
      for (var i = 0; i < 30; i++) {
        var body = "r" + round + "m" + i;
        append(leader, draft("T", 0, body));
        acknowledged.add(body);
      }
      for (var i = 0; i < 20; i++) { // In flight when the power goes.
        var _ = leader.append(List.of(draft("T", 0, "maybe" + round + "-" + i)));
      }
      disks.replaceAll((_, disk) -> disk.powerLoss(random, 0.5));
      running.values().forEach(Replica::close);
      running = group(disks, members);
      var next = leader(running);
      assertThat(next.readBarrier().get(20, SECONDS)).isInstanceOf(ReadBarrier.Confirmed.class);
      assertThat(bodies(next, "T", 0)).containsSubsequence(acknowledged).doesNotHaveDuplicates();
    }
    running.values().forEach(Replica::close);
  }

  @Test
  void shouldAcknowledgeOnlyWhatAMajorityHasForced() throws Exception {
    var running = group(new HashMap<>());
    try {
      var leader = leader(running);
      for (var i = 0; i < 20; i++) {
        var stored = append(leader, draft("T", 0, "m" + i)).messages().getFirst();
        assertThat(running.values())
            .filteredOn(one -> one.status().stableCommitLogOffset() > stored.commitLogOffset())
            .hasSizeGreaterThan(1);
      }
    } finally {
      running.values().forEach(Replica::close);
    }
  }

  /** A member that has forgotten its own vote may give another one in the same term. */
  @Test
  void shouldLeadOnlyWithItsOwnVoteOnTheDisk() throws Exception {
    var disks = new HashMap<String, SimulatedDisk>();
    var running = group(disks);
    try {
      var role = leader(running).role();
      var left = SimulatedDisk.of(disks, role.self()).powerLoss(new Random(1), 0);
      var votes = new VoteFile(left, root.resolve(role.self()).resolve(VoteFile.NAME), 0, false);
      assertThat(votes.init(null)).isTrue();
      assertThat(votes.getTerm()).isGreaterThanOrEqualTo(role.term());
    } finally {
      running.values().forEach(Replica::close);
    }
  }

  private Map<String, Replica> group(Map<String, SimulatedDisk> disks) throws IOException {
    return group(disks, Drafts.members(3));
  }

  private Map<String, Replica> group(Map<String, SimulatedDisk> disks, List<Member> members)
      throws IOException {
    var running = new HashMap<String, Replica>();
    for (var member : members) {
      var disk = disks.computeIfAbsent(member.id(), _ -> new SimulatedDisk());
      var config = Drafts.config(root, members, member.id(), Flush.SYNC, 1 << 16);
      running.put(member.id(), new JRaftReplica(config, disk));
    }
    return running;
  }

  private static Replica leader(Map<String, Replica> running) {
    await()
        .atMost(TIMEOUT)
        .until(() -> running.values().stream().anyMatch(one -> one.role().leads()));
    return running.values().stream().filter(one -> one.role().leads()).findFirst().orElseThrow();
  }

  @Test
  void shouldStepDownAndSayWhyWhenAForceFails() throws Exception {
    var disks = new HashMap<String, SimulatedDisk>();
    var running = group(disks);
    try {
      var leader = leader(running);
      append(leader, draft("T", 0, "m0"));
      var id = leader.role().self();
      SimulatedDisk.of(disks, id).failForces(1);
      leader.append(List.of(draft("T", 0, "m1"))).get(20, SECONDS);
      await().atMost(TIMEOUT).until(() -> failed(leader));
      assertThat(leader.role().failure()).contains("Input/output error");
      assertThat(leader.append(List.of(draft("T", 0, "m2"))).get(5, SECONDS))
          .isInstanceOf(AppendOutcome.NotStored.class);
      running.remove(id);
      append(leader(running), draft("T", 0, "m3"));
      assertThat(bodies(leader(running), "T", 0)).contains("m0", "m3");
      leader.close();
    } finally {
      running.values().forEach(Replica::close);
    }
  }

  @Test
  void shouldFailOverWhenTheLeadersDiskHangs() throws Exception {
    var disks = new HashMap<String, SimulatedDisk>();
    var running = group(disks);
    var stuck = leader(running);
    var id = stuck.role().self();
    try {
      append(stuck, draft("T", 0, "m0"));
      SimulatedDisk.of(disks, id).stall(true);
      var hanging = stuck.append(List.of(draft("T", 0, "m1")));
      running.remove(id);
      append(leader(running), draft("T", 0, "m2"));
      if (hanging.isDone()) {
        assertThat(hanging.get()).isNotInstanceOf(AppendOutcome.NotStored.class);
      }
      assertThat(bodies(leader(running), "T", 0)).startsWith("m0").endsWith("m2");
    } finally {
      SimulatedDisk.of(disks, id).stall(false);
      stuck.close();
      running.values().forEach(Replica::close);
    }
  }
}
