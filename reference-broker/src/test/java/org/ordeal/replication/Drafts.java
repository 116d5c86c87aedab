package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.Member;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;
import org.ordeal.replication.api.ReplicaConfig.Flush;
import org.ordeal.replication.api.ReplicaConfig.Storage;
import org.ordeal.timing.ServerClock;

/** Common fixtures of the tests of this package. */
public final class Drafts {
  public static final InetSocketAddress HOST =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 10911);

  /**
   * Longer than what a busy machine may take from a leader: a test that does not ask for an
   * election should see none.
   */
  private static final Duration LONG_ELECTION = Duration.ofSeconds(3);

  /** Short, since many tests start two of three members. */
  public static final Duration PEER_WAIT = Duration.ofSeconds(1);

  static final Duration RETENTION = Duration.ofDays(3);

  private static final int QUEUE_OFFSET_AT = 20;

  private Drafts() {}

  static MessageDraft draft(String topic, int queueId, String body) {
    return draft(topic, queueId, body, "");
  }

  public static MessageDraft draft(String topic, int queueId, String body, String properties) {
    return new MessageDraft(
        topic,
        queueId,
        0,
        0,
        1_700_000_000_000L,
        HOST,
        0,
        0,
        body.getBytes(StandardCharsets.UTF_8),
        properties);
  }

  public static List<Member> members(int count) throws IOException {
    var members = new ArrayList<Member>();
    for (var port : FreePorts.take(count)) {
      members.add(new Member("n" + members.size(), "127.0.0.1", port));
    }
    return members;
  }

  public static ReplicaConfig config(
      Path root, List<Member> members, String self, Flush flush, long segmentBytes) {
    var storage =
        new Storage(
            flush,
            Duration.ofMillis(500),
            16 << 10,
            new ReplicaConfig.FileSizes(segmentBytes, 500, 500),
            RETENTION,
            2,
            2);
    return config(root, members, self, storage, ServerClock.SYSTEM);
  }

  static ReplicaConfig config(
      Path root, List<Member> members, String self, Storage storage, ServerClock clock) {
    var directory = root.resolve(self);
    var election = members.size() == 1 ? Duration.ofMillis(600) : LONG_ELECTION;
    return new ReplicaConfig(
        "TestGroup",
        self,
        members,
        directory,
        directory.resolve("commitlog"),
        HOST,
        storage,
        new ReplicaConfig.Elections(election, PEER_WAIT),
        clock);
  }

  /** Under ASYNC_FLUSH, with nothing flushed before the power goes. */
  static ReplicaConfig unflushed(Path root, List<Member> members, String self) {
    var storage =
        new Storage(
            Flush.ASYNC,
            Duration.ofHours(1),
            Integer.MAX_VALUE,
            new ReplicaConfig.FileSizes(1 << 20, 500, 500),
            RETENTION,
            2,
            2);
    return config(root, members, self, storage, ServerClock.SYSTEM);
  }

  static AppendOutcome.Appended append(Replica replica, MessageDraft... drafts) throws Exception {
    var outcome = replica.append(List.of(drafts)).get(20, TimeUnit.SECONDS);
    assertThat(outcome).isInstanceOf(AppendOutcome.Appended.class);
    return (AppendOutcome.Appended) outcome;
  }

  /**
   * Stores the message just once, whoever leads meanwhile: on a busy machine a leader may be
   * deposed at any moment, and then leaves open whether it is stored.
   */
  static void store(Supplier<Replica> leader, MessageDraft draft) throws Exception {
    var body = new String(draft.body(), StandardCharsets.UTF_8);
    AppendOutcome outcome;
    do {
      outcome = leader.get().append(List.of(draft)).get(20, TimeUnit.SECONDS);
    } while (outcome instanceof AppendOutcome.NotStored
        || (outcome instanceof AppendOutcome.Unknown && !has(leader, draft, body)));
    assertThat(outcome).isNotInstanceOf(AppendOutcome.NotStored.class);
  }

  private static boolean has(Supplier<Replica> leader, MessageDraft draft, String body)
      throws Exception {
    while (true) {
      var replica = leader.get();
      if (replica.readBarrier().get(20, TimeUnit.SECONDS) instanceof ReadBarrier.Confirmed) {
        return bodies(replica, draft.topic(), draft.queueId()).contains(body);
      }
    }
  }

  static List<String> bodies(Replica replica, String topic, int queueId) {
    var bodies = new ArrayList<String>();
    var offset = replica.minOffset(topic, queueId);
    while (true) {
      var fetch = replica.fetch(topic, queueId, offset, 64, 1 << 20, Replica.TagFilter.ALL);
      if (fetch.status() != Fetch.Status.FOUND) {
        assertThat(fetch.status()).isIn(Fetch.Status.OFFSET_AT_END, Fetch.Status.NO_SUCH_QUEUE);
        return bodies;
      }
      for (var message : split(fetch.messages())) {
        assertThat(message.getLong(QUEUE_OFFSET_AT)).isEqualTo(offset++);
        bodies.add(body(message));
      }
      assertThat(fetch.nextOffset()).isEqualTo(offset);
    }
  }

  static List<ByteBuffer> split(byte[] messages) {
    var all = ByteBuffer.wrap(messages);
    var parts = new ArrayList<ByteBuffer>();
    while (all.hasRemaining()) {
      var size = all.getInt(all.position());
      parts.add(all.slice(all.position(), size));
      all.position(all.position() + size);
    }
    return parts;
  }

  static String body(ByteBuffer message) {
    var at = 48 + 8 + 8 + 8 + 4 + 8;
    var bytes = new byte[message.getInt(at)];
    message.get(at + 4, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
