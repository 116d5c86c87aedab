package org.ordeal.verdict.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tools.jackson.databind.DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.NodeKind;
import org.ordeal.history.text.StableJson;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.model.store.RunFormat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One thing that a user's program was seen to do: a line of {@link #FILE}. A request counts when
 * the client has written it, an answer when it has passed the toxics. No event has a body or a
 * credential. Queues are named by their keys in a history. Immutable.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "is")
public sealed interface WireEvent {
  /** Name of the file in the program's directory. */
  String FILE = "wire.jsonl";

  /** Returns when it was seen, in nanoseconds since the start of the cluster. */
  long nanos();

  /**
   * Reads the events in a program's directory.
   *
   * @throws IOException if the file is missing, corrupt or has fewer events
   */
  static List<WireEvent> read(Path directory, long count) throws IOException {
    List<WireEvent> events = new ArrayList<>();
    ObjectMapper json =
        StableJson.mapper()
            .disable(FAIL_ON_UNKNOWN_PROPERTIES)
            .registerSubtypes(WireEvent.class.getPermittedSubclasses())
            .build();
    var migration = RunFormat.trafficMigration(directory.resolve(".."));
    try (var lines =
        json.readerFor(ObjectNode.class).<ObjectNode>readValues(directory.resolve(FILE).toFile())) {
      while (events.size() < count) {
        if (!lines.hasNextValue()) {
          throw new IOException(
              "%s ends after %d of %d lines".formatted(FILE, events.size(), count));
        }
        ObjectNode line = lines.nextValue();
        migration.ifPresent(step -> step.accept(line));
        events.add(json.treeToValue(line, WireEvent.class));
      }
    } catch (JacksonException e) {
      throw StableJson.checked(e);
    }
    return events;
  }

  /** One connection, from a client node or a proxy to a server. */
  record WireSource(int connection, String client, String server) {
    /** Names its producer of a topic. A client may change from one proxy to another. */
    public String producerOf(String topic) {
      return NodeKind.PROXY.names(client) ? topic : topic + " from " + client;
    }
  }

  /**
   * A message.
   *
   * @param topic to which it was first sent
   * @param id made by the client; empty if it made none
   * @param digest CRC-32 of the body as it is sent, without the sign
   * @param keys separated by spaces
   * @param bornMillis by the producer's clock; differs between the attempts of a send
   */
  record WireMessage(
      String topic, String id, int digest, String keys, String tag, long bornMillis) {}

  /**
   * A message in a queue.
   *
   * @param handles by which a consumer acknowledges it or sends it back
   * @param retries that came before
   */
  record WireCopy(
      WireMessage message, String queue, long offset, List<String> handles, int retries) {}

  /**
   * The first event.
   *
   * @param millis since 1970
   * @param delayLevels the brokers' delays in milliseconds, from level 1 on
   * @param endToEnd whether a message is finished only once the program's output names it
   */
  record TapOpened(long nanos, long millis, List<Long> delayLevels, boolean endToEnd)
      implements WireEvent {}

  /** The ways to send. */
  enum SendMode {
    ANSWERED,
    ONE_WAY,
    TRANSACTION
  }

  /** A send of one message or of a batch, with the delay that it asks for by a level or a time. */
  record SendSeen(
      long nanos,
      WireSource source,
      int opaque,
      SendMode mode,
      int delayLevel,
      long delayMillis,
      List<WireMessage> messages)
      implements WireEvent {}

  /** The answer to a send that was stored, by {@code SEND_OK} unless it is weaker. */
  record SendStored(
      long nanos,
      WireSource source,
      int opaque,
      boolean weaker,
      String topic,
      String queue,
      long offset)
      implements WireEvent {}

  /** The end of a transaction. The recall of a delayed message is a rollback too. */
  record DecisionSeen(long nanos, String id, boolean commits) implements WireEvent {}

  /** The language of the client library on a connection, such as {@code GO}. */
  record ClientSeen(long nanos, WireSource source, String language) implements WireEvent {}

  /**
   * The subscriptions of a member of a group.
   *
   * @param clientId empty if a pull or a pop, and no heartbeat, has named them
   * @param filters by topic: tags separated by {@code ||}, {@code *}, or {@link #SQL} and an
   *     expression
   */
  record MemberSeen(
      long nanos,
      WireSource source,
      String group,
      String clientId,
      boolean broadcast,
      Map<String, String> filters)
      implements WireEvent {
    public static final String SQL = "SQL92 ";
  }

  /**
   * The answer to a pull or a pop.
   *
   * @param scanned the offsets at which the broker has looked for a pull; null for a pop
   * @param invisibleMillis of a pop
   */
  record FetchSeen(
      long nanos,
      WireSource source,
      String group,
      String queue,
      @Nullable OffsetRange scanned,
      long invisibleMillis,
      List<WireCopy> copies)
      implements WireEvent {}

  /** A commit of the offset before which a group has finished a queue. */
  record CommitSeen(long nanos, String group, String queue, long offset) implements WireEvent {}

  /** The acknowledgement of a popped message. */
  record AckSeen(long nanos, String group, String handle) implements WireEvent {}

  /** A popped message was hidden anew. */
  record HideSeen(long nanos, String group, String handle, long invisibleMillis)
      implements WireEvent {}

  /** A consumer asks a broker to take a message back. */
  record FailureSeen(long nanos, String group, String handle) implements WireEvent {}

  /**
   * A broker has taken a message back for a retry.
   *
   * @param handle that of a {@link WireCopy}, or the id of the message
   * @param delayLevel 0 for the broker's choice; negative for a dead letter
   */
  record SendBackSeen(long nanos, String group, String handle, int delayLevel, int maxRetries)
      implements WireEvent {}

  /**
   * A line in the output of an instance names a message as finished.
   *
   * @param absentNanos when the line was not there yet
   * @param group empty if the line names none
   * @param digest of the key, id or body in the line
   */
  record LineSeen(
      long nanos, long absentNanos, String client, String group, int digest, LineEffect effect)
      implements WireEvent {
    /** Returns the digest that a text has as a body. */
    public static int digestOf(String text) {
      CRC32 crc = new CRC32();
      crc.update(text.getBytes(UTF_8));
      return (int) crc.getValue() & Integer.MAX_VALUE;
    }
  }

  /**
   * The user's demands, once after the first event.
   *
   * @param accepts whether lines name the accepted keys
   * @param checks whether a command must succeed in each round
   * @param unread the topics that need no consumer
   */
  record DemandsMade(long nanos, boolean accepts, boolean checks, List<String> unread)
      implements WireEvent {}

  /** A line names a key as accepted; it was not there yet at {@code absentNanos}. */
  record AcceptSeen(long nanos, long absentNanos, String client, String key) implements WireEvent {}

  /**
   * The further parts of a line that names a message as finished; null for a part that it lacks.
   *
   * @param once an effect and its key, which must not recur; empty if the part did not match
   * @param sequence messages with an equal text must finish in the order of their sends
   */
  record LineEffect(@Nullable String once, @Nullable String sequence) {}

  /** Any line of the output, shortened and without secrets. It decides nothing. */
  record OutputSeen(long nanos, String client, String text) implements WireEvent {}

  /** A fault has ended the process of an instance. */
  record InstanceEnded(long nanos, String client) implements WireEvent {}

  /** A broker has asked the program for the outcome of a transaction. */
  record TransactionChecked(long nanos, String id) implements WireEvent {}

  /** The user's check has ended, with the end of its output; -1 if it gave no exit code. */
  record CheckRan(long nanos, int exitCode, String output) implements WireEvent {}

  /** An instance lost its NameServer, and dialled no other. */
  record SameNameServer(long nanos) implements WireEvent {}

  /** Something has passed that could not be recorded; {@code why} is a sentence. */
  record TrafficUnread(long nanos, String why) implements WireEvent {}
}
