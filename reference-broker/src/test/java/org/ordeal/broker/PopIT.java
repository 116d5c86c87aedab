package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;

/** Pop consumption over a change of leader. */
class PopIT extends PopCalls {
  private static final int SEGMENT_HEADER_BYTES = 64;

  @Test
  void shouldKeepWhoHasWhatOverAChangeOfLeader(@TempDir Path directory) throws Exception {
    start(directory, 3);
    fill("failover", 1, 20);
    var popped = popAll("failover", 20, Duration.ofSeconds(20));
    for (var message : popped.subList(0, 10)) {
      acknowledge(message);
    }
    fill("fifo", 1, 2);
    var ordered = popOrdered("fifo", "a", Duration.ofSeconds(20), Duration.ZERO);
    cluster.stopBroker(cluster.leader());
    cluster.awaitLeader();
    acknowledge(ordered.getFirst());
    assertThat(popOrdered("fifo", "b", Duration.ofSeconds(20), Duration.ZERO)).isEmpty();
    acknowledge(popped.get(10));
    cluster.clock().advance(Duration.ofSeconds(21));
    var again = popOrdered("fifo", "c", Duration.ofSeconds(20), Duration.ZERO);
    assertThat(bodies(again)).containsExactly("m1");
    assertThat(again.getFirst().getReconsumeTimes()).isEqualTo(1);
    var back = popAll("failover", 9, Duration.ofSeconds(60));
    assertThat(bodies(back)).isEqualTo(bodies(popped.subList(11, 20)));
    for (var message : back) {
      acknowledge(message);
    }
    awaitNothingWaits();
  }

  /** Damages the size, the magic number or the body of the leader's copy. */
  @ParameterizedTest
  @ValueSource(ints = {0, 4, 88})
  void shouldGiveAgainAMessageThatIsDamagedOnTheLeader(int at, @TempDir Path directory)
      throws Exception {
    var configs = new ConcurrentHashMap<Replica, ReplicaConfig>();
    start(
        directory,
        3,
        config -> {
          var replica = Replicas.open(config);
          configs.put(replica, config);
          return replica;
        });
    fill("damaged", 1, 1);
    var popped = popAll("damaged", 1, Duration.ofHours(1)).getFirst();
    var first = leader().node().replica();
    assertThat(first.messageAt(popped.getCommitLogOffset() + 1)).as("a wrong position").isNull();
    var segment =
        Objects.requireNonNull(configs.get(first))
            .commitLogDirectory()
            .resolve("%020d".formatted(0));
    try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
      file.write(
          ByteBuffer.wrap(new byte[] {-1}),
          SEGMENT_HEADER_BYTES + popped.getCommitLogOffset() + at);
    }

    change(popped, Duration.ofMillis(1));

    awaitNothingWaits();
    assertThat(first.messageAt(popped.getCommitLogOffset())).as("repaired").isNotNull();
    assertThat(bodies(popAll("damaged", 1, Duration.ofHours(1)))).containsExactly("m0");
  }
}
