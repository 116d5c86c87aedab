package org.ordeal.runner.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.common.sysflag.PullSysFlag;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.wire.FrameSplitter;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.faults.toxiproxy.link.LinkTap;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.verdict.program.WireEvent.AckSeen;
import org.ordeal.verdict.program.WireEvent.ClientSeen;
import org.ordeal.verdict.program.WireEvent.CommitSeen;
import org.ordeal.verdict.program.WireEvent.DecisionSeen;
import org.ordeal.verdict.program.WireEvent.FailureSeen;
import org.ordeal.verdict.program.WireEvent.FetchSeen;
import org.ordeal.verdict.program.WireEvent.HideSeen;
import org.ordeal.verdict.program.WireEvent.MemberSeen;
import org.ordeal.verdict.program.WireEvent.SendBackSeen;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.SendSeen;
import org.ordeal.verdict.program.WireEvent.SendStored;
import org.ordeal.verdict.program.WireEvent.TrafficUnread;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireEvent.WireMessage;
import org.ordeal.verdict.program.WireEvent.WireSource;
import org.ordeal.workloads.control.Layout;
import tools.jackson.databind.JsonNode;

/**
 * Turns the commands on one connection of a user's program into {@link WireEvent}s. Keeps the
 * headers of the requests that wait for an answer, and no body. For one thread.
 */
final class WireDecoder implements LinkTap {
  /** Twice the requests that Apache's client lets wait. */
  private static final int MAX_WAITING = 1 << 17;

  static final int ONE_WAY = 2;
  private static final int DEFAULT_RETRIES = 16;
  private static final String RETRY = MixAll.RETRY_GROUP_TOPIC_PREFIX;

  /** The short names of {@code SendMessageRequestHeaderV2}. */
  private static final Map<String, String> SHORT =
      Map.of(
          "topic",
          "b",
          "bornTimestamp",
          "g",
          "properties",
          "i",
          "reconsumeTimes",
          "j",
          "maxReconsumeTimes",
          "l",
          "batch",
          "m");

  private final WireSource source;
  private final String brokers;
  private final LongSupplier clock;
  private final Consumer<WireEvent> events;
  private final FrameSplitter requests = new FrameSplitter(this::asked, this::unreadable);
  private final FrameSplitter answers = new FrameSplitter(this::answered, this::unreadable);
  private final Map<Integer, Consumer<WireCommand>> waiting = new HashMap<>();
  private boolean introduced;
  private long now;

  /** Creates the decoder of a connection to a member of the broker group {@code brokers}. */
  WireDecoder(WireSource source, String brokers, LongSupplier clock, Consumer<WireEvent> events) {
    this.source = source;
    this.brokers = brokers;
    this.clock = clock;
    this.events = events;
  }

  @Override
  public void request(ByteBuffer bytes) {
    now = clock.getAsLong();
    requests.take(bytes);
  }

  @Override
  public void answer(ByteBuffer bytes) {
    now = clock.getAsLong();
    answers.take(bytes);
  }

  private void unreadable(String why) {
    events.accept(unread(now, source, why));
  }

  static TrafficUnread unread(long nanos, WireSource source, String why) {
    return new TrafficUnread(
        nanos,
        "The traffic from %s to %s cannot be read: %s."
            .formatted(source.client(), source.server(), why));
  }

  private void answered(WireCommand answer) {
    Consumer<WireCommand> next = answer.answers() ? waiting.remove(answer.opaque()) : null;
    if (next != null) {
      next.accept(answer);
    }
  }

  private void asked(WireCommand request) throws IOException {
    String group = text(request, "consumerGroup");
    if (request.answers() || !MasterQueues.isUserGroup(group)) {
      return;
    }
    if (waiting.size() > MAX_WAITING) {
      throw new IOException("too many requests wait");
    }
    if (!introduced && request.language().length() > 1) {
      introduced = true;
      events.accept(
          new ClientSeen(
              now,
              source,
              request.language().charAt(0)
                  + request.language().substring(1).toLowerCase(Locale.ROOT)));
    }
    switch (request.code()) {
      case RequestCode.SEND_MESSAGE, RequestCode.SEND_MESSAGE_V2, RequestCode.SEND_BATCH_MESSAGE ->
          send(request);
      case RequestCode.END_TRANSACTION -> {
        long decision = number(request, "commitOrRollback");
        if (decision >= MessageSysFlag.TRANSACTION_COMMIT_TYPE) {
          events.accept(
              new DecisionSeen(
                  now, text(request, "msgId"), decision == MessageSysFlag.TRANSACTION_COMMIT_TYPE));
        }
      }
      case RequestCode.RECALL_MESSAGE ->
          onSuccess(request, answer -> new DecisionSeen(now, text(answer, "msgId"), false));
      case RequestCode.HEART_BEAT -> heartbeat(request.json());
      case RequestCode.PULL_MESSAGE, RequestCode.LITE_PULL_MESSAGE, RequestCode.POP_MESSAGE ->
          fetch(request, group);
      case RequestCode.UPDATE_CONSUMER_OFFSET -> commit(request, group);
      case RequestCode.ACK_MESSAGE ->
          events.accept(new AckSeen(now, group, receipt(request, group)));
      case RequestCode.BATCH_ACK_MESSAGE -> {
        for (JsonNode ack : request.json().path("acks")) {
          String queue = queue(ack.path("t").asString(""), ack.path("q").asLong(0));
          BitSet.valueOf(Base64.getDecoder().decode(ack.path("b").asString(""))).stream()
              .mapToObj(
                  bit -> receipt(queue, ack.path("r").asInt(0) > 0, ack.path("so").asLong(0) + bit))
              .forEach(
                  handle -> events.accept(new AckSeen(now, ack.path("c").asString(""), handle)));
        }
      }
      case RequestCode.CHANGE_MESSAGE_INVISIBLETIME ->
          events.accept(
              new HideSeen(now, group, receipt(request, group), number(request, "invisibleTime")));
      case RequestCode.CONSUMER_SEND_MSG_BACK ->
          sendBack(
              request,
              text(request, "group"),
              brokers + "@" + number(request, "offset"),
              number(request, "delayLevel"));
      default -> {} // It moves no message. One that did would leave messages that nobody was seen
        // to send.
    }
  }

  static String text(WireCommand command, String field) {
    return command
        .fields()
        .getOrDefault(field, command.fields().getOrDefault(SHORT.getOrDefault(field, field), ""));
  }

  static long number(WireCommand command, String field) {
    return number(text(command, field));
  }

  private static long number(@Nullable String text) {
    return text == null || text.isEmpty() ? 0 : Long.parseLong(text);
  }

  private String queue(String topic, long id) {
    return new Layout.Queue(topic, brokers, (int) id).key();
  }

  private void onSuccess(WireCommand request, Function<WireCommand, WireEvent> event) {
    waiting.put(
        request.opaque(),
        answer -> Optional.of(answer).filter(WireCommand::succeeded).map(event).ifPresent(events));
  }

  private void sendBack(WireCommand request, String group, String handle, long level) {
    long max =
        text(request, "maxReconsumeTimes").matches("\\d+")
            ? number(request, "maxReconsumeTimes")
            : DEFAULT_RETRIES;
    boolean dead = number(request, "reconsumeTimes") > max; // An orderly consumer counts by itself.
    events.accept(new FailureSeen(now, group, handle));
    onSuccess(
        request, _ -> new SendBackSeen(now, group, handle, dead ? -1 : (int) level, (int) max));
  }

  private void send(WireCommand request) {
    String topic = text(request, "topic");
    Map<String, String> properties =
        MessageDecoder.string2messageProperties(text(request, "properties"));
    if (topic.startsWith(RETRY)) {
      sendBack(
          request,
          topic.substring(RETRY.length()),
          properties.getOrDefault("UNIQ_KEY", ""),
          number(properties.get("DELAY")));
    }
    if (!MasterQueues.isUserTopic(topic)) {
      return;
    }
    long born = number(request, "bornTimestamp");
    boolean batch =
        request.code() == RequestCode.SEND_BATCH_MESSAGE
            || Boolean.parseBoolean(text(request, "batch"));
    List<WireMessage> messages =
        batch
            ? batch(topic, request.body(), born)
            : List.of(message(topic, UtilAll.crc32(request.body()), properties, born));
    SendMode mode =
        (request.flag() & ONE_WAY) != 0
            ? SendMode.ONE_WAY
            : Boolean.parseBoolean(properties.get("TRAN_MSG"))
                ? SendMode.TRANSACTION
                : SendMode.ANSWERED;
    long delay =
        Math.max(
            number(properties.get("TIMER_DELIVER_MS")) - born,
            Math.max(
                number(properties.get("TIMER_DELAY_MS")),
                1000 * number(properties.get("TIMER_DELAY_SEC"))));
    events.accept(
        new SendSeen(
            now,
            source,
            request.opaque(),
            mode,
            (int) number(properties.get("DELAY")),
            delay,
            messages));
    if (mode != SendMode.ONE_WAY) {
      waiting.put(request.opaque(), answer -> stored(topic, answer));
    }
  }

  private void stored(String topic, WireCommand answer) {
    boolean weaker =
        answer.code() >= ResponseCode.FLUSH_DISK_TIMEOUT
            && answer.code() <= ResponseCode.FLUSH_SLAVE_TIMEOUT;
    if (answer.succeeded() || weaker) {
      events.accept(
          new SendStored(
              now,
              source,
              answer.opaque(),
              weaker,
              topic,
              queue(topic, number(answer, "queueId")),
              number(answer, "queueOffset")));
    }
  }

  /**
   * Reads a batch. Each message has size, magic, CRC, flag and the length of its body as int32, the
   * body, and its properties behind an int16 length. Apache's reader allocates whatever a length
   * says.
   */
  private static List<WireMessage> batch(String topic, byte[] body, long born) {
    List<WireMessage> messages = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(body); in.hasRemaining(); ) {
      int length = in.position(in.position() + 16).getInt();
      int digest = UtilAll.crc32(body, in.position(), length);
      byte[] properties = new byte[in.position(in.position() + length).getShort()];
      in.get(properties);
      messages.add(
          message(
              topic,
              digest,
              MessageDecoder.string2messageProperties(new String(properties, UTF_8)),
              born));
    }
    return messages;
  }

  private static WireMessage message(
      String topic, int digest, Map<String, String> properties, long born) {
    return new WireMessage(
        topic,
        properties.getOrDefault("UNIQ_KEY", ""),
        digest,
        properties.getOrDefault("KEYS", "").strip(),
        properties.getOrDefault("TAGS", ""),
        born);
  }

  /**
   * Describes a message that a queue of a topic has returned. Its CRC is that of the body as it was
   * sent.
   */
  static WireCopy copy(MessageExt stored, String topic, String queue, String... handles) {
    Map<String, String> properties = Objects.requireNonNullElse(stored.getProperties(), Map.of());
    String first = topic.startsWith(RETRY) ? properties.getOrDefault("RETRY_TOPIC", topic) : topic;
    return new WireCopy(
        message(first, stored.getBodyCRC(), properties, stored.getBornTimestamp()),
        queue,
        stored.getQueueOffset(),
        List.of(handles),
        stored.getReconsumeTimes());
  }

  /** The C++ client writes the constants of a heartbeat as numbers. */
  private void heartbeat(JsonNode body) {
    for (JsonNode member : body.path("consumerDataSet")) {
      Map<String, String> filters = new TreeMap<>();
      member
          .path("subscriptionDataSet")
          .forEach(
              one ->
                  filters.put(
                      one.path("topic").asString(""),
                      filter(
                          one.path("expressionType").asString(""),
                          one.path("subString").asString(""))));
      filters.keySet().removeIf(topic -> !MasterQueues.isUserTopic(topic));
      String group = member.path("groupName").asString("");
      if (!filters.isEmpty() && MasterQueues.isUserGroup(group)) {
        events.accept(
            new MemberSeen(
                now,
                source,
                group,
                body.path("clientID").asString(""),
                member.path("messageModel").asString("").matches("(?i)broadcasting|0"),
                filters));
      }
    }
  }

  private static String filter(String type, String expression) {
    return type.equals("SQL92")
        ? MemberSeen.SQL + expression
        : expression.isBlank()
            ? "*"
            : Stream.of(expression.split("\\|\\|"))
                .map(String::strip)
                .sorted()
                .distinct()
                .collect(joining("||"));
  }

  private void commit(WireCommand request, String group) {
    events.accept(
        new CommitSeen(
            now,
            group,
            queue(text(request, "topic"), number(request, "queueId")),
            number(request, "commitOffset")));
  }

  private void fetch(WireCommand request, String group) {
    String topic = text(request, "topic");
    boolean pops = request.code() == RequestCode.POP_MESSAGE;
    int flags = (int) number(request, "sysFlag");
    if (MasterQueues.isUserTopic(topic) && (pops || PullSysFlag.hasSubscriptionFlag(flags))) {
      String filter =
          filter(
              text(request, pops ? "expType" : "expressionType"),
              text(request, pops ? "exp" : "subscription"));
      events.accept(new MemberSeen(now, source, group, "", false, Map.of(topic, filter)));
    }
    if (PullSysFlag.hasCommitOffsetFlag(flags)) {
      commit(request, group);
    }
    String queue = queue(topic, number(request, "queueId"));
    long from = number(request, "queueOffset");
    long invisible = number(request, "invisibleTime");
    waiting.put(
        request.opaque(),
        answer -> {
          long next =
              answer.code() == ResponseCode.PULL_OFFSET_MOVED
                  ? from
                  : number(answer, "nextBeginOffset");
          events.accept(
              new FetchSeen(
                  now,
                  source,
                  group,
                  queue,
                  pops ? null : new OffsetRange(from, next),
                  invisible,
                  copies(answer, topic)));
        });
  }

  private List<WireCopy> copies(WireCommand answer, String topic) {
    List<WireCopy> copies = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(answer.body());
        answer.succeeded() && in.hasRemaining(); ) {
      MessageExt one = Objects.requireNonNull(MessageDecoder.decode(in, false));
      String queue = queue(topic, one.getQueueId());

      copies.add(
          copy(
              one,
              topic,
              queue,
              receipt(queue, one.getReconsumeTimes() > 0, one.getQueueOffset()),
              brokers + "@" + one.getCommitLogOffset()));
    }
    return copies;
  }

  /**
   * The retries of pops are in the topic {@code %RETRY%GROUP_TOPIC}, or {@code %RETRY%GROUP+TOPIC}.
   */
  private String receipt(WireCommand request, String group) {
    String topic = text(request, "topic");
    boolean retry = topic.startsWith(RETRY) && !topic.equals(RETRY + group);
    return receipt(
        queue(
            retry ? topic.substring(RETRY.length() + group.length() + 1) : topic,
            number(request, "queueId")),
        topic.startsWith(RETRY),
        number(request, "offset"));
  }

  private static String receipt(String queue, boolean retry, long offset) {
    return queue + (retry ? " retry " : " ") + offset;
  }
}
