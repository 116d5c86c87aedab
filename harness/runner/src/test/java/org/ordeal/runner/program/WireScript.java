package org.ordeal.runner.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.rocketmq.common.UtilAll;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Verdict;
import org.ordeal.verdict.program.ProgramCheck;
import org.ordeal.verdict.program.ProgramCheck.FaultSpan;
import org.ordeal.verdict.program.ProgramCheck.FlowScope;
import org.ordeal.verdict.program.ProgramResult;
import org.ordeal.verdict.program.QueueReading;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.verdict.program.WireEvent.DemandsMade;
import org.ordeal.verdict.program.WireEvent.LineEffect;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.verdict.program.WireEvent.OutputSeen;
import org.ordeal.verdict.program.WireEvent.TapOpened;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireEvent.WireSource;

/**
 * Clients and one broker that exchange real frames through decoders, without a network or a clock.
 */
final class WireScript {
  final List<WireEvent> events = new ArrayList<>();
  final List<MessageExt> stored = new ArrayList<>();
  final ByteArrayOutputStream requests = new ByteArrayOutputStream();
  final ByteArrayOutputStream answers = new ByteArrayOutputStream();

  /** Whether a pull is committed at once. */
  boolean commits;

  List<Anomaly> found = List.of();
  String topic = "orders";
  String group = "shop";
  boolean binary;
  boolean settled = true;
  int slice = Integer.MAX_VALUE;
  long nanos = 1;
  WireDecoder link;
  private int number;
  QueueReading previous = QueueReading.startingAt(0);

  WireScript(boolean endToEnd) {
    events.add(new TapOpened(0, 0, List.of(1_000L, 5_000L, 10_000L), endToEnd));
    events.add(new DemandsMade(0, false, false, List.of("orders")));
    commits = !endToEnd;
    link = new WireDecoder(new WireSource(0, "c2", "n0"), "g0", () -> ++nanos, events::add);
  }

  WireDecoder connect(String client) {
    link =
        new WireDecoder(new WireSource(++number, client, "n0"), "g0", () -> ++nanos, events::add);
    return link;
  }

  void pass(int seconds) {
    nanos += seconds * 1_000_000_000L;
  }

  void write(int code, int flag, byte[] body, Object... pairs) {
    Map<String, String> fields = new HashMap<>(Map.of("Signature", "a secret"));
    for (int i = 0; i < pairs.length; i += 2) {
      fields.put(pairs[i].toString(), pairs[i + 1].toString());
    }
    byte[] frame = WireFormat.frame(WireFormat.header(code, number, flag, fields), body, binary);
    (flag == 1 ? answers : requests).writeBytes(frame);
    Consumer<ByteBuffer> tap = flag == 1 ? link::answer : link::request;
    for (int at = 0; at < frame.length; at += Math.min(slice, frame.length)) {
      tap.accept(ByteBuffer.wrap(frame, at, Math.min(slice, frame.length - at)).asReadOnlyBuffer());
    }
  }

  /** Makes a request that succeeds. */
  void ask(int code, String body, Object... fields) {
    number++;
    write(code, 0, body.getBytes(UTF_8), fields);
    write(0, 1, new byte[0]);
  }

  MessageExt store(String key, String... properties) {
    MessageExt message = new MessageExt();
    message.setTopic(topic);
    message.setBody(("body of " + key).getBytes(UTF_8));
    message.setBodyCRC(UtilAll.crc32(message.getBody()));
    message.setKeys(key);
    message.getProperties().put("UNIQ_KEY", "id-" + key);
    for (int i = 0; i < properties.length; i += 2) {
      message.getProperties().put(properties[i], properties[i + 1]);
    }
    message.setBornTimestamp(nanos / 1_000_000);
    message.setQueueOffset(stored.size());
    message.setCommitLogOffset(++number);
    message.setBornHost(new InetSocketAddress(InetAddress.getLoopbackAddress(), 1));
    message.setStoreHost(message.getBornHost());
    stored.add(message);
    return message;
  }

  MessageExt send(String key, String... properties) {
    return send(0, store(key, properties));
  }

  /** Sends a message, and answers with a code; -1 for a one-way send. */
  MessageExt send(int code, MessageExt message) {
    write(
        RequestCode.SEND_MESSAGE_V2,
        code < 0 ? 2 : 0,
        message.getBody(),
        "a",
        "till",
        "c",
        "TBW102",
        "d",
        4,
        "e",
        0,
        "f",
        0,
        "h",
        0,
        "b",
        topic,
        "g",
        message.getBornTimestamp(),
        "i",
        MessageDecoder.messageProperties2String(message.getProperties()));
    if (code >= 0) {
      write(code, 1, new byte[0], "queueId", 0, "queueOffset", message.getQueueOffset());
    }
    return message;
  }

  void batch(MessageExt... messages) {
    write(
        RequestCode.SEND_BATCH_MESSAGE,
        0,
        MessageDecoder.encodeMessages(List.<Message>of(messages)),
        "b",
        topic,
        "g",
        messages[0].getBornTimestamp());
    write(0, 1, new byte[0], "queueId", 0, "queueOffset", messages[0].getQueueOffset());
  }

  void join(String id, String model, String filter) {
    ask(
        RequestCode.HEART_BEAT,
        """
        {"clientID": "%s", "consumerDataSet": [{"groupName": "%s", "messageModel": "%s",
         "subscriptionDataSet": [{"topic": "%s", "subString": "%s", "expressionType": "%s"}]}]}
        """
            .formatted(id, group, model, topic, filter, filter.contains("=") ? "SQL92" : "TAG"));
  }

  void join() {
    join("one", "CLUSTERING", "*");
  }

  void pull(long from, MessageExt... messages) throws Exception {
    fetch(RequestCode.PULL_MESSAGE, topic, from, messages);
    if (commits) {
      commit(stored.size());
    }
  }

  void fetch(int code, String topic, long from, MessageExt... messages) throws Exception {
    number++;
    write(
        code,
        0,
        new byte[0],
        "consumerGroup",
        group,
        "topic",
        topic,
        "queueId",
        0,
        "queueOffset",
        from,
        "invisibleTime",
        5_000);
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (MessageExt message : messages) {
      body.writeBytes(MessageDecoder.encode(message, false));
    }
    write(0, 1, body.toByteArray(), "nextBeginOffset", stored.size());
  }

  void commit(long offset) {
    ask(
        RequestCode.UPDATE_CONSUMER_OFFSET,
        "",
        "consumerGroup",
        group,
        "topic",
        topic,
        "commitOffset",
        offset);
  }

  void print(String key) {
    print(key, null, null);
  }

  void print(String key, @Nullable String once, @Nullable String sequence) {
    nanos += 2;
    events.add(new OutputSeen(nanos, "c2", "done " + key));
    events.add(
        new LineSeen(
            nanos, nanos - 1, "c2", "", LineSeen.digestOf(key), new LineEffect(once, sequence)));
  }

  void demand(boolean accepts, boolean checks) {
    events.set(1, new DemandsMade(0, accepts, checks, List.of()));
  }

  /** Ends a round, and asserts its verdict and each of its anomalies. */
  ProgramResult expect(Verdict verdict, AnomalyKind... kinds) {
    ProgramResult result = judge();
    assertThat(found).as("%s", result).extracting(Anomaly::kind).containsExactly(kinds);
    assertThat(result.with(found).verdict()).as("%s", result).isEqualTo(verdict);
    return result;
  }

  /** Ends a round, in which no fault waives anything. */
  ProgramResult judge(FaultSpan... faults) {
    List<WireCopy> copies =
        stored.stream()
            .map(one -> WireDecoder.copy(one, one.getTopic(), one.getTopic() + "-g0-0", ""))
            .toList();
    nanos += 2;
    QueueReading reading =
        new QueueReading(nanos - 1, nanos - 1, nanos, events.size(), settled, copies, List.of());
    ProgramCheck round = new ProgramCheck(events, previous, reading, List.of());
    found = round.found();
    previous = reading;
    return round.result(List.of(faults), FlowScope.ALL);
  }
}
