package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.store.DamagedLogException;
import org.ordeal.store.SimulatedDisk;
import org.ordeal.timing.Polling;
import org.slf4j.LoggerFactory;

/** Damage that a broker without a group finds at its start. No other copy exists. */
class LoneDamageTest {
  private static final int MESSAGES = 60;

  /** Distances from the first byte of a body to parts of its record. */
  private static final int BODY = 0;

  private static final int RECORD_HEADER = -140;
  private static final int QUEUE_ID = -73;
  private static final int BODY_LENGTH = -4;
  private static final int TOPIC = 8;

  @TempDir Path root;
  private final List<Member> members;
  private final SimulatedDisk disk = new SimulatedDisk();

  LoneDamageTest() throws IOException {
    members = Drafts.members(1);
  }

  private Replica start() throws IOException {
    var replica =
        new JRaftReplica(Drafts.config(root, members, "n0", ReplicaConfig.Flush.SYNC, 4096), disk);
    Polling.await().until(() -> replica.role().leads());
    return replica;
  }

  private static String body(int offset) {
    return "body-%02d".formatted(offset);
  }

  private void fill(boolean withCheckpoint) throws Exception {
    try (var replica = start()) {
      for (var i = 0; i < MESSAGES; i++) {
        Drafts.append(replica, Drafts.draft("T", 0, body(i)));
      }
    }
    if (!withCheckpoint) {
      disk.deleteTree(root.resolve("n0/state"));
    }
  }

  private List<Path> files(String pattern) throws IOException {
    var log = root.resolve("n0/commitlog");
    return disk.list(log).stream().filter(name -> name.matches(pattern)).map(log::resolve).toList();
  }

  private void deleteIndexes() throws IOException {
    for (var file : files(".*index")) {
      disk.delete(file);
    }
  }

  private Map<Path, String> segments() throws IOException {
    var texts = new TreeMap<Path, String>();
    for (var file : files("[0-9]{20}")) {
      texts.put(
          file,
          new String(Objects.requireNonNull(disk.readAll(file)), StandardCharsets.ISO_8859_1));
    }
    return texts;
  }

  private void damage(int offset, int part) throws IOException {
    for (var segment : segments().entrySet()) {
      var at = segment.getValue().indexOf(body(offset));
      if (at >= 0) {
        disk.flipBit(segment.getKey(), (long) at + part, 0);
      }
    }
  }

  /** Asserts, over two starts, that each other message is served at its offset. */
  private void assertGone(Integer... offsets) throws Exception {
    for (var end = MESSAGES; end < MESSAGES + 2; end++) {
      try (var replica = start()) {
        Drafts.append(replica, Drafts.draft("T", 0, body(end)));
        for (var i = 0; i <= end; i++) {
          var found = replica.fetch("T", 0, i, 1, 1000, Replica.TagFilter.ALL);
          if (List.of(offsets).contains(i)) {
            assertThat(found.status()).isEqualTo(Fetch.Status.DAMAGED);
            assertThat(found.nextOffset()).isEqualTo(i + 1L);
          } else {
            assertThat(Drafts.body(ByteBuffer.wrap(found.messages()))).isEqualTo(body(i));
          }
        }
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void shouldServeAllOtherMessagesAtTheirOffsets(boolean checkpoint, boolean indexes)
      throws Exception {
    fill(checkpoint);
    if (!indexes) {
      deleteIndexes();
    }
    damage(3, BODY);
    damage(30, RECORD_HEADER);
    damage(57, BODY);
    assertGone(3, 57);
  }

  @Test
  void shouldLogWhichMessageIsGone() throws Exception {
    fill(false);
    deleteIndexes();
    damage(57, BODY);
    var lines = new ListAppender<ILoggingEvent>();
    lines.list = new CopyOnWriteArrayList<>();
    lines.start();
    var logger = (Logger) LoggerFactory.getLogger(Healing.class);
    logger.addAppender(lines);
    try (var _ = start()) {
      Polling.await()
          .until(() -> lines.list.toString().contains("[topic T, queue 0, offsets 57 to 57]"));
    } finally {
      logger.detachAppender(lines);
    }
  }

  @Test
  void shouldTakeTheQueueOfAMessageFromTheCheckpoint() throws Exception {
    fill(true);
    deleteIndexes();
    damage(3, TOPIC);
    damage(4, BODY_LENGTH);
    assertGone(3, 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {QUEUE_ID, BODY_LENGTH, TOPIC})
  void shouldNeitherGuessAQueueNorCutTheLog(int part) throws Exception {
    fill(false);
    deleteIndexes();
    damage(57, part);
    var before = segments();
    assertThatThrownBy(this::start).isInstanceOf(DamagedLogException.class);
    assertThat(segments()).isEqualTo(before);
    damage(57, part); // Restores the bit.
    assertGone();
  }

  @Test
  void shouldStartAfterTheStepsThatItsRefusalNames() throws Exception {
    fill(false);
    damage(3, TOPIC);
    var refusal = org.assertj.core.api.Assertions.catchThrowable(this::start).toString();
    var files = files("[0-9]{20}");
    assertThat(refusal).contains(files.getFirst().toString());
    disk.cut(
        files.getFirst(), Integer.parseInt(refusal.replaceAll(".* to ([0-9]+) bytes.*", "$1")));
    for (var later : files.subList(1, files.size())) {
      disk.delete(later);
    }
    try (var replica = start()) {
      assertThat(Drafts.bodies(replica, "T", 0)).containsExactly(body(0), body(1), body(2));
    }
  }
}
