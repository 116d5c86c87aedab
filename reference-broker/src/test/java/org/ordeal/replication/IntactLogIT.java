package org.ordeal.replication;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ordeal.replication.Drafts.draft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig.Flush;

/** No entry of an intact log is given up, also under ASYNC_FLUSH. */
class IntactLogIT {
  private static final int MESSAGES = 80;

  @TempDir Path root;
  private final List<Replica> running = new ArrayList<>();

  @AfterEach
  void closeAll() {
    running.forEach(Replica::close);
  }

  @Test
  void shouldKeepAllOverARestart() throws Exception {
    var members = Drafts.members(1);
    open(members);
    fillAndStopTheLeader();
    open(members);

    assertAllAreThere();
  }

  @Test
  void shouldKeepAllOverAFailOver() throws Exception {
    open(Drafts.members(3));
    fillAndStopTheLeader();

    assertAllAreThere();
  }

  private void open(List<Member> members) throws IOException {
    for (var member : members) {
      running.add(Replicas.open(Drafts.config(root, members, member.id(), Flush.ASYNC, 1 << 20)));
    }
  }

  private Replica leader() {
    return await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () -> running.stream().filter(one -> one.role().leads()).findFirst(),
            leader -> leader.isPresent())
        .orElseThrow();
  }

  private void fillAndStopTheLeader() throws Exception {
    var leader = leader();
    for (var i = 0; i < MESSAGES; i++) {
      assertThat(leader.append(List.of(draft("T", 0, "m" + i))).get(60, SECONDS))
          .isInstanceOf(AppendOutcome.Appended.class);
    }
    running.remove(leader);
    leader.close();
  }

  private void assertAllAreThere() throws Exception {
    var leader = leader();
    leader.readBarrier().get(60, SECONDS);
    assertThat(leader.maxOffset("T", 0)).isEqualTo(MESSAGES);
  }
}
