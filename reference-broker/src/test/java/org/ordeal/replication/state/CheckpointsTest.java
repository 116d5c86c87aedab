package org.ordeal.replication.state;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.replication.Drafts;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.state.MessageCodec.IllegalDraftException;
import org.ordeal.store.DamagedLogException;
import org.ordeal.store.KeyIndex;
import org.ordeal.store.LogRecord;
import org.ordeal.store.NoSpaceException;
import org.ordeal.store.SimulatedDisk;
import org.ordeal.timing.Polling;

class CheckpointsTest {
  @TempDir Path root;
  private ReplicaConfig config;

  @SuppressWarnings("NullAway.Init") // JUnit sets the directory, then calls prepare
  CheckpointsTest() {}

  @BeforeEach
  void prepare() throws IOException {
    config = Drafts.config(root, Drafts.members(3), "n0", Flush.SYNC, 4096);
  }

  private ReplicaStore open(SimulatedDisk disk) throws IOException {
    return new ReplicaStore(disk, config, List.of(), _ -> {});
  }

  /** Writes and applies the messages from one index to another. */
  private static void apply(ReplicaStore store, int from, int to)
      throws IOException, IllegalDraftException, InterruptedException {
    for (var index = from; index <= to; index++) {
      store.apply(index, 1, write(store, index), Runnable::run);
    }
  }

  private static ByteBuffer write(ReplicaStore store, int index)
      throws IOException, IllegalDraftException {
    var draft = Drafts.draft("T", 0, "m" + index, "KEYS\u0001k" + index + "\u0002");
    var entry = MessageCodec.encode(List.of(draft), Drafts.HOST, index);
    store
        .log()
        .append(List.of(new LogRecord(EntryType.ENTRY_TYPE_DATA_VALUE, index, 1, entry)), true);
    return entry;
  }

  private static boolean checkpoint(ReplicaStore store) {
    return store.checkpoint(store.files(), store.applied().image());
  }

  @Test
  void shouldServeEveryUnitAfterAPowerLossAtEachStep() throws Exception {
    var saved = false;
    for (var step = 1; !saved; step++) {
      var disk = new SimulatedDisk();
      try (var store = open(disk)) {
        apply(store, 1, 5);
        disk.losePowerAt(disk.operations() + step);
        saved = checkpoint(store);
      }
      try (var store = open(disk.powerLoss(new Random(step), 0))) {
        if (store.applied().appliedIndex() > 0) {
          var found = store.files().reader().fetch("T", 0, 0, 9, 1 << 20, Replica.TagFilter.ALL);
          assertThat(found.count()).as("step %d", step).isEqualTo(5);
        }
      }
    }
  }

  @Test
  void shouldGoOnAfterAFailedWriteAndKeepNothingInMemory() throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 50);
      for (var failures = 1; failures <= 3; failures++) {
        disk.failForces(1); // Of the queue's file, then of files that are replaced.
        assertThat(checkpoint(store)).isFalse();
        assertThat(store.checkpoints().failing()).isTrue();
        apply(store, 50 * failures + 1, 50 * failures + 50);
      }
      assertThat(checkpoint(store)).isTrue();
      assertThat(store.checkpoints().failing()).isFalse();
      assertThat(store.applied().pendingUnits()).isZero();
    }
    try (var store = open(disk.powerLoss(new Random(1), 0))) {
      assertThat(store.applied().appliedIndex()).isEqualTo(200);
      var found = store.files().reader().fetch("T", 0, 0, 1000, 1 << 20, Replica.TagFilter.ALL);
      assertThat(found.count()).isEqualTo(200);
    }
  }

  /** One legal batch can have more keys than the memory may hold. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldWaitForRoomWhileApplyingUnlessItIsStopped(boolean room) throws Exception {
    config = Drafts.config(root, Drafts.members(3), "n0", Flush.SYNC, 16 << 20);
    var keys = IntStream.range(0, 500).mapToObj(Integer::toString).collect(joining(" "));
    var draft = Drafts.draft("T", 0, "m", "KEYS\u0001" + keys + "\u0002");
    var entry = MessageCodec.encode(Collections.nCopies(2_100, draft), Drafts.HOST, 1);
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      var record = new LogRecord(EntryType.ENTRY_TYPE_DATA_VALUE, 1, 1, entry);
      store.log().append(List.of(record), true);
      disk.limitRoom(0);
      var applying = new FutureTask<>(() -> store.apply(1, 1, entry, Runnable::run));
      Thread.ofVirtual().start(applying);
      Polling.await().until(store.space()::isWaiting);

      if (room) {
        disk.limitRoom(Long.MAX_VALUE);
        assertThat(applying.get()).hasSize(2_100);
        assertThat(store.space().isWaiting()).isFalse();
      } else {
        store.space().stop();
        assertThatThrownBy(applying::get).hasCauseInstanceOf(NoSpaceException.class);
      }
    }
  }

  @Test
  void shouldWriteTheStateThatASegmentBeginsWithLaterWhereItFailed() throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 20);
      var position = store.log().maxPosition();
      disk.failForces(1);
      store.checkpoints().saveBase(store.log(), position, store.applied().image());
      assertThat(store.checkpoints().base(position)).isNull();
      assertThat(checkpoint(store)).isTrue();
      assertThat(store.checkpoints().base(position)).isNotNull();
    }
  }

  @Test
  void shouldTakeNoCheckpointOfWhatIsNotWrittenYet() throws Exception {
    try (var store = open(new SimulatedDisk())) {
      apply(store, 1, 20);
      var now = store.applied().image();
      // An entry without data needs no own disk.
      var ahead =
          new StateImage(
              21,
              1,
              now.endPosition(),
              now.configuration(),
              now.queues(),
              now.tables(),
              now.keys());
      assertThat(store.checkpoint(store.files(), ahead)).isFalse();
      assertThat(store.checkpoints().failing()).isFalse();
    }
  }

  @Test
  void shouldRefuseALogThatIsShorterThanItsCheckpoint() throws Exception {
    var disk = new SimulatedDisk();
    Path last;
    try (var store = open(disk)) {
      apply(store, 1, 100);
      assertThat(checkpoint(store)).isTrue();
      last = store.log().segmentPaths().getLast();
    }
    disk.delete(last); // With its index: nothing in the log itself tells of it.
    disk.delete(last.resolveSibling(last.getFileName() + ".index"));
    assertThatThrownBy(() -> open(disk))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining("proves that it had been forced up to index 100");
  }

  /** The first index of the Raft log: at the beginning, or moved; with or without a deletion. */
  @ParameterizedTest
  @CsvSource({"1, false", "190, false", "190, true"})
  void shouldRefuseALogThatLostItsOldestSegment(long first, boolean deleted) throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 200);
      assertThat(checkpoint(store)).isTrue();
      if (first > 1) {
        store.log().truncatePrefix(first);
      }
      if (deleted) {
        assertThat(
                store
                    .log()
                    .deleteBefore(store.log().closedSegments(Long.MAX_VALUE).getFirst().end()))
            .isOne();
      }
    }
    var restarted = disk.powerLoss(new Random(1), 0);
    Path oldest;
    try (var store = open(restarted)) {
      oldest = store.log().segmentPaths().getFirst();
    }
    restarted.delete(oldest);
    restarted.delete(oldest.resolveSibling(oldest.getFileName() + ".index"));
    assertThatThrownBy(() -> open(restarted))
        .isInstanceOf(DamagedLogException.class)
        .hasMessageContaining("it begins at index");
  }

  @Test
  void shouldDoWithoutADamagedNoteOfTheBeginning() throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 20);
    }
    disk.replace(config.commitLogDirectory().resolve("oldest-index"), new byte[5]);
    try (var store = open(disk)) {
      assertThat(store.log().lastIndex()).isEqualTo(20);
    }
  }

  /** As after a snapshot was installed, which brings the state of its oldest segment only. */
  @Test
  void shouldWriteTheStateThatEachSegmentBeginsWithWhileItCatchesUp() throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 200);
      store.log().truncatePrefix(201);
    }
    disk.deleteTree(config.directory().resolve("state"));
    try (var store = open(disk)) {
      assertThat(store.log().closedSegments(Long.MAX_VALUE))
          .isNotEmpty()
          .allSatisfy(
              closed ->
                  assertThat(store.checkpoints().base(closed.end()))
                      .isNotNull()
                      .extracting(StateImage::index)
                      .isEqualTo(closed.nextIndex() - 1));
    }
  }

  /** A snapshot whose entries are in the log already is applied from there. */
  @Test
  void shouldNotTakeTheMiddleOfASegmentForItsBeginningAfterASnapshot() throws Exception {
    try (var store = open(new SimulatedDisk())) {
      apply(store, 1, 2);
      var last = 2;
      while (store.log().closedSegments(Long.MAX_VALUE).isEmpty()) {
        write(store, ++last);
      }
      store.install(root.resolve("unused"), last, 1);
      apply(store, last + 1, last + 1);

      var closed = store.log().closedSegments(Long.MAX_VALUE).getFirst();
      assertThat(store.checkpoints().base(closed.end()))
          .isNotNull()
          .extracting(StateImage::index)
          .isEqualTo(closed.nextIndex() - 1);
    }
  }

  @Test
  void shouldDeleteOnAFullDiskAndOpenWhatIsLeft() throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 200);
      assertThat(checkpoint(store)).isTrue();
      store.log().truncatePrefix(190);
      disk.limitRoom(0);
      assertThat(store.log().deleteBefore(store.log().maxPosition())).isPositive();
    }
    try (var store = open(disk.powerLoss(new Random(1), 0))) {
      assertThat(store.applied().appliedIndex()).isEqualTo(200);
    }
  }

  enum Harm {
    NONE,
    DELETED,
    EMPTIED,
    OUTDATED
  }

  @ParameterizedTest
  @EnumSource
  void shouldUseACheckpointOnlyWithItsWholeKeyIndex(Harm harm) throws Exception {
    var disk = new SimulatedDisk();
    var index = config.directory().resolve("index");
    Path run;
    byte[] earlier;
    try (var store = open(disk)) {
      apply(store, 1, 50);
      assertThat(checkpoint(store)).isTrue();
      run = index.resolve(disk.list(index).getFirst());
      earlier = Objects.requireNonNull(disk.readAll(run));
      apply(store, 51, 100);
      assertThat(checkpoint(store)).isTrue();
      store.log().truncatePrefix(101); // All is committed, so that a start applies it.
    }
    switch (harm) {
      case NONE -> {}
      case DELETED -> disk.deleteTree(index);
      case EMPTIED -> disk.replace(run, new byte[0]);
      case OUTDATED -> disk.replace(run, earlier);
    }
    try (var store = open(disk)) {
      assertThat(store.applied().keys().find(KeyIndex.hash("T", "k77"), 2)).hasSize(1);
      assertThat(disk.exists(config.directory().resolve("state/state-%020d".formatted(100))))
          .isEqualTo(harm == Harm.NONE);
    }
  }

  @Test
  void shouldSaveQueuesAsOfTheIndexOfTheImage() throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 5);
      var image = store.applied().image();
      apply(store, 6, 7);
      assertThat(store.checkpoint(store.files(), image)).isTrue();
    }
    try (var store = open(disk)) {
      assertThat(store.applied().appliedIndex()).isEqualTo(5);
      assertThat(Objects.requireNonNull(store.applied().queue("T", 0)).maxOffset()).isEqualTo(5);
    }
  }

  @Test
  void shouldFindOldKeysAfterACrash() throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 5);
      assertThat(checkpoint(store)).isTrue();
      apply(store, 6, 7);
    }
    try (var store = open(disk)) {
      assertThat(store.files().reader().byKey("T", "k2", 1, 0, Long.MAX_VALUE)).hasSize(1);
    }
  }

  @Test
  void shouldServeAFirstMessageBeyondTheByteLimit() throws Exception {
    try (var store = open(new SimulatedDisk())) {
      apply(store, 1, 2);
      var found = store.files().reader().fetch("T", 0, 0, 9, 10, Replica.TagFilter.ALL);
      assertThat(found.count()).isOne();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "consumequeue/T/0@1, 5, false",
    "consumequeue/T/0@1, 1685, false",
    "consumequeue/T/0@1, 100, true",
    "index, 5000, false",
    "index, 0, true"
  })
  void shouldBuildADerivedFileAgainWhenAReaderFindsItDamaged(String name, int at, boolean cut)
      throws Exception {
    var disk = new SimulatedDisk();
    try (var store = open(disk)) {
      apply(store, 1, 600);
      assertThat(checkpoint(store)).isTrue();
      var reader = store.files().reader();
      var before = reader.fetch("T", 0, 0, 600, 1 << 20, Replica.TagFilter.ALL).messages();
      var directory = config.directory().resolve(name);
      var file = directory.resolve(disk.list(directory).getFirst());
      var intact = disk.readAll(file);
      if (cut) {
        disk.cut(file, at);
      } else {
        disk.flipBit(file, at, 0);
      }

      assertThat(reader.fetch("T", 0, 0, 600, 1 << 20, Replica.TagFilter.ALL).messages())
          .isEqualTo(before);
      for (var i = 1; i <= 600; i++) {
        assertThat(reader.byKey("T", "k" + i, 9, 0, Long.MAX_VALUE)).hasSize(1);
      }
      assertThat(disk.powerLoss(new Random(1), 0).readAll(file)).isEqualTo(intact);
    }
  }

  @Test
  void shouldNameTheMessagesOfARecord() throws Exception {
    try (var store = open(new SimulatedDisk())) {
      apply(store, 1, 9);
      assertThat(
              store.applied().messagesBetween(store.log().positionOf(3), store.log().positionOf(5)))
          .containsExactly("topic T, queue 0, offsets 2 to 3");
    }
  }
}
