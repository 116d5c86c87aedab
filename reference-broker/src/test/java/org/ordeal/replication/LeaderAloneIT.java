package org.ordeal.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.replication.Drafts.draft;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.api.TopicConfig;

/** A leader whose followers are gone, before it has noticed. */
class LeaderAloneIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path root;
  private final Map<String, Replica> running = new HashMap<>();

  private Replica leader() {
    await()
        .atMost(TIMEOUT)
        .until(() -> running.values().stream().anyMatch(one -> one.role().leads()));
    return running.values().stream().filter(one -> one.role().leads()).findFirst().orElseThrow();
  }

  @BeforeEach
  void start() throws IOException {
    var members = Drafts.members(3);
    for (var member : members) {
      var config = Drafts.config(root, members, member.id(), Flush.SYNC, 1 << 20);
      running.put(member.id(), Replicas.open(config));
    }
  }

  @AfterEach
  void closeAll() {
    running.values().forEach(Replica::close);
  }

  private Replica alone() {
    var leader = leader();
    running.values().stream().filter(one -> !one.equals(leader)).forEach(Replica::close);
    return leader;
  }

  @Test
  void shouldNotAcknowledge() throws Exception {
    assertThat(alone().append(List.of(draft("T", 0, "m"))).get(60, SECONDS))
        .isNotInstanceOf(AppendOutcome.Appended.class);
  }

  @Test
  void shouldDenyOnlyWhatIsNotInItsLog() throws Exception {
    var leader = alone();
    var last = leader.status().lastIndex();
    var outcome = leader.append(List.of(draft("T", 0, "m"))).get(60, SECONDS);
    assertThat(outcome instanceof AppendOutcome.NotStored)
        .isEqualTo(leader.status().lastIndex() == last);
  }

  @Test
  void shouldNotConfirmReads() throws Exception {
    assertThat(alone().readBarrier().get(60, SECONDS)).isNotInstanceOf(ReadBarrier.Confirmed.class);
  }

  @Test
  void shouldNotCommitOffsets() throws Exception {
    var offset = new ConsumerOffset("G", "T", 0, 7);
    assertThat(alone().commitOffsets(List.of(offset)).get(60, SECONDS))
        .isNotInstanceOf(AppendOutcome.Appended.class);
  }

  @Test
  void shouldNotCreateTopics() throws Exception {
    var topic = new TopicConfig("T", 8, 8, 6, "SINGLE_TAG", 0, false, Map.of());
    assertThat(alone().putTopic(topic).get(60, SECONDS))
        .isNotInstanceOf(AppendOutcome.Appended.class);
  }
}
