package org.ordeal.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.store.LogPeer.Copy;
import org.ordeal.store.LogPeer.Gap;
import org.ordeal.store.LogPeer.Holding;

/** Repair between logs on simulated disks, without Raft. */
class LogRepairTest {
  private static final Path DIRECTORY = Path.of("/log");
  private static final int RECORD_BYTES = LogRecord.HEADER_BYTES + 8;
  private static final int PER_SEGMENT = 3;

  /** A log whose entries have the given terms. */
  private static final class Node implements LogPeer {
    SimulatedDisk disk = new SimulatedDisk();
    CommitLog log;
    boolean reachable = true;

    Node(int... terms) throws IOException {
      log = open(disk);
      for (var term : terms) {
        log.append(List.of(record(log.lastIndex() + 1, term)), true);
      }
      log.noteForced();
    }

    void restart(LogPeer... peers) throws IOException {
      log = open(disk, peers);
    }

    void damage(int index) {
      disk.flipBit(
          log.segmentPaths().get((index - 1) / PER_SEGMENT),
          Segment.HEADER_BYTES + (index - 1L) % PER_SEGMENT * RECORD_BYTES + 31,
          0);
    }

    @Override
    public Copy records(Gap gap) {
      try {
        return reachable ? log.repairs().copy(gap) : new Copy(Holding.UNKNOWN, new byte[0]);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public Copy baseImage(long position) {
      throw new UnsupportedOperationException();
    }
  }

  private static CommitLog open(Disk disk, LogPeer... peers) throws IOException {
    var log =
        CommitLog.open(
            disk,
            DIRECTORY,
            new CommitLog.Options(
                PER_SEGMENT * RECORD_BYTES,
                CommitLog.OnDamage.REFUSE,
                _ -> false,
                () -> 1L,
                List.of(peers)));
    log.requireBeginning();
    return log;
  }

  private static LogRecord record(long index, long term) {
    return new LogRecord(2, index, term, ByteBuffer.allocate(8).putLong(0, index * 100 + term));
  }

  private static void assertHeals(Node node, int... terms) throws IOException {
    node.log.repairs().repair(0, Long.MAX_VALUE);
    var alone = open(node.disk.powerLoss(new Random(1), 0));
    for (var i = 1; i <= terms.length; i++) {
      assertThat(Objects.requireNonNull(alone.read(i)).record()).isEqualTo(record(i, terms[i - 1]));
    }
    assertThat(alone.repairs().damaged()).isEmpty();
  }

  @Test
  void shouldRepairAFlippedBitAnywhereInAnyFile() throws IOException {
    int[] terms = {1, 1, 1, 2, 3, 3, 3, 4};
    var peer = new Node(terms);
    var node = new Node();
    for (var name : peer.disk.list(DIRECTORY)) {
      for (var at = 0; at < peer.disk.sizeOf(DIRECTORY.resolve(name)); at += 5) {
        node.disk = new Node(terms).disk;
        node.disk.flipBit(DIRECTORY.resolve(name), at, at % 8);
        node.restart(peer);
        assertHeals(node, terms);
      }
    }
  }

  @Test
  void shouldCollectAMissingSegmentFromPeersThatAreDamagedToo() throws IOException {
    int[] terms = {1, 1, 2, 2};
    var node = new Node(terms);
    var first = new Node(terms);
    var second = new Node(terms);
    node.disk.delete(node.log.segmentPaths().getFirst());
    first.damage(1);
    first.damage(3);
    second.damage(2);
    node.restart(first, second);
    assertHeals(node, terms);
  }

  @Test
  void shouldNotTakeAnotherEntryThatAPeerHasInTheSamePlace() throws IOException {
    var node = new Node(1, 3, 3, 3);
    node.damage(2);
    node.restart(new Node(1, 2, 2, 2));
    assertThatThrownBy(() -> node.log.term(2)).isInstanceOf(UnrepairedException.class);

    node.restart(new Node(1, 2, 2, 2), new Node(1, 3));
    assertHeals(node, 1, 3, 3, 3);
  }

  /** The peer has entry 2, but lags or has another entry behind it, so it cannot prove that yet. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotGiveUpAnEntryThatAPeerHasBeforeItFollowsTheLeader(boolean ownTail)
      throws IOException {
    var node = new Node(1, 1, 2, 2);
    var peer = ownTail ? new Node(1, 1, 1) : new Node(1, 1);
    node.restart(peer);
    node.damage(2);
    assertThatThrownBy(() -> node.log.read(2))
        .isInstanceOfSatisfying(UnrepairedException.class, e -> assertThat(e.isGone()).isFalse());

    peer.log.truncateSuffix(2);
    peer.log.append(List.of(record(3, 2)), true);
    assertHeals(node, 1, 1, 2, 2);
  }

  @Test
  void shouldGiveUpAnEntryThatNoPeerEverHad() throws IOException {
    var node = new Node(1, 1, 2, 2);
    node.restart(new Node(1));
    node.damage(2);
    assertThatThrownBy(() -> node.log.read(2))
        .isInstanceOfSatisfying(UnrepairedException.class, e -> assertThat(e.isGone()).isTrue());
  }

  @Test
  void shouldRememberDamageUntilAPeerIsBack() throws IOException {
    var node = new Node(1, 1, 1, 1);
    var peer = new Node(1, 1, 1, 1);
    peer.reachable = false;
    node.restart(peer);
    node.damage(2);
    assertThatThrownBy(() -> node.log.read(2))
        .isInstanceOfSatisfying(UnrepairedException.class, e -> assertThat(e.isGone()).isFalse());

    node.restart(peer);
    assertThat(node.log.repairs().damaged()).containsExactly((long) RECORD_BYTES);
    peer.reachable = true;
    assertHeals(node, 1, 1, 1, 1);
  }
}
