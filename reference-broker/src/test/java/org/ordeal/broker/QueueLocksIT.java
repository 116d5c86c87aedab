package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locks of queues in a group of three. */
class QueueLocksIT {

  @Test
  void shouldKeepAnOrderlyQueueWithItsOwnerAcrossAChangeOfLeader(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 3, "");
        var requests = new Requests()) {
      assertThat(QueueLocksTest.locked(requests, cluster, "one")).isEqualTo(1);
      assertThat(QueueLocksTest.locked(requests, cluster, "two")).isZero();
      cluster.stopBroker(cluster.leader());
      cluster.awaitLeader();
      assertThat(QueueLocksTest.locked(requests, cluster, "two")).isZero();
      assertThat(QueueLocksTest.locked(requests, cluster, "one")).isEqualTo(1);
    }
  }

  @Test
  void shouldGiveAQueueToAnotherClientOnlyWhenTheLeaseHasEnded(@TempDir Path directory)
      throws Exception {
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, "");
        var requests = new Requests()) {
      assertThat(QueueLocksTest.locked(requests, cluster, "one")).isOne();

      cluster.clock().advance(Duration.ofSeconds(60));
      assertThat(QueueLocksTest.locked(requests, cluster, "two")).isZero();
      cluster.clock().advance(Duration.ofMillis(1));

      assertThat(QueueLocksTest.locked(requests, cluster, "two")).isOne();
      assertThat(QueueLocksTest.locked(requests, cluster, "one")).isZero();
    }
  }
}
