package org.ordeal.replication.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.store.CommitLog.ClosedSegment;

class DeletionTest {
  private static final long NOW = Duration.ofDays(30).toMillis();

  private static final ReplicaConfig.Storage STORAGE =
      new ReplicaConfig.Storage(
          Flush.SYNC,
          Duration.ZERO,
          0,
          new ReplicaConfig.FileSizes(1, 1, 1),
          Duration.ofDays(3),
          0.85,
          0.95);

  /** A segment that was closed so many days ago; the messages live for three. */
  private static ClosedSegment closed(int number, int daysAgo) {
    return new ClosedSegment(
        number, number + 1, number + 1, NOW - Duration.ofDays(daysAgo).toMillis());
  }

  private static List<Long> deleted(double diskUsed, ClosedSegment... segments) {
    return Housekeeping.deletable(List.of(segments), NOW, STORAGE, diskUsed, Long.MAX_VALUE)
        .stream()
        .map(ClosedSegment::base)
        .toList();
  }

  @Test
  void shouldKeepWhatHasNotExpiredUpTo85Percent() {
    assertThat(deleted(0.84, closed(0, 2), closed(1, 1))).isEmpty();
    assertThat(deleted(0.86, closed(0, 2), closed(1, 1))).containsExactly(0L);
  }

  @Test
  void shouldDeleteAllThatHasExpiredAndNothingElse() {
    assertThat(deleted(0.1, closed(0, 9), closed(1, 4), closed(2, 1))).containsExactly(0L, 1L);
    assertThat(deleted(0.9, closed(0, 9), closed(1, 4), closed(2, 1))).containsExactly(0L, 1L);
  }

  @Test
  void shouldDeleteNothingWhereTheShareInUseIsNotKnown() {
    assertThat(deleted(-1, closed(0, 2))).isEmpty();
  }

  @Test
  void shouldGiveUpAMessageThatWaitsOnlyForSpace() {
    var old = List.of(closed(0, 9), closed(1, 8));
    assertThat(Housekeeping.deletable(old, NOW, STORAGE, 0.1, 1)).containsExactly(old.getFirst());
    assertThat(Housekeeping.deletable(old, NOW, STORAGE, 0.1, 0)).isEmpty();
    assertThat(Housekeeping.deletable(old, NOW, STORAGE, 0.9, 0)).containsExactly(old.getFirst());
  }
}
