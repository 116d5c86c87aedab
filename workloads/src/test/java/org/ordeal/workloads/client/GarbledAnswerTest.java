package org.ordeal.workloads.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.tuple;
import static org.ordeal.workloads.client.ScriptedBroker.success;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.rocketmq.client.consumer.PopCallback;
import org.apache.rocketmq.client.consumer.PopResult;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.apache.rocketmq.remoting.protocol.header.PopMessageRequestHeader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.GarbledAnswerOp;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.HistoryMerge;
import org.ordeal.workloads.recorder.Recorder;

/** Set {@code ordeal.seed} for other damage. */
@Timeout(120)
class GarbledAnswerTest {
  private static final Layout.Queue QUEUE = new Layout.Queue("t0", "g0", 3);
  private static final long MILLIS = 30_000;
  private static final Map<String, String> PULLED =
      Map.of("nextBeginOffset", "2", "minOffset", "0", "maxOffset", "99");
  private static final String BROKERS =
      "{\"brokerName\":\"g0\",\"brokerAddrs\":{0:\"localhost:1\"}}";

  /** Leaves room for classes that load. A false length asks for 16 MiB or more. */
  private static final long MAX_ALLOCATED_BYTES = 8 << 20;

  @TempDir private Path directory;
  private final List<GarbledAnswer> garbled = new CopyOnWriteArrayList<>();
  private final ScriptedBroker broker = new ScriptedBroker();
  private final BrokerWire wire = new BrokerWire(ClusterAccess.OWN, garbled::add);

  GarbledAnswerTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    wire.close();
    broker.close();
  }

  interface WireCall {
    /** Returns false if the answer was a success, and some of its messages are missing. */
    boolean make(BrokerWire wire, String address) throws Exception;
  }

  record Exchange(String name, RemotingCommand answer, WireCall call) {
    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Exchange> exchanges() throws Exception {
    byte[] messages = join(message(0, 0), message(1, MessageSysFlag.COMPRESSED_FLAG));
    RemotingCommand binary = success(Map.of("offset", "152"), null);
    binary.setSerializeTypeCurrentRPC(SerializeType.ROCKETMQ);
    return Stream.of(
        new Exchange(
            "pull",
            success(PULLED, messages),
            (wire, address) -> {
              var pulled = wire.pull(address, QUEUE, 0, 32, MILLIS);
              return FinalReader.pairs(pulled.messages(), QUEUE).size() == 2 || !pulled.found();
            }),
        new Exchange(
            "query",
            success(Map.of(), message(0, 0)),
            (wire, address) -> {
              var query = RemotingCommand.createRequestCommand(RequestCode.QUERY_MESSAGE, null);
              byte[] body = wire.invoke(address, query, MILLIS).getBody();
              return body == null || MessageDecoder.decodes(ByteBuffer.wrap(body)).size() == 1;
            }),
        new Exchange("end", binary, (wire, address) -> used(wire.end(address, QUEUE, MILLIS))),
        new Exchange(
            "committed offset",
            success(Map.of("offset", "7"), null),
            (wire, address) -> used(wire.consumerOffset(address, "g", QUEUE, MILLIS))),
        json(
            "topics",
            "{\"topicConfigTable\":{\"t0\":{\"topicName\":\"t0\",\"perm\":6}}}",
            (wire, address) ->
                wire.topics(address, MILLIS).values().stream()
                    .allMatch(topic -> used(topic.getTopicName().length()))),
        json(
            "groups",
            "{\"subscriptionGroupTable\":{\"g\":{\"groupName\":\"g\"}}}",
            (wire, address) -> used(wire.groups(address, MILLIS).size())),
        json(
            "route",
            "{\"brokerDatas\":[%s],\"queueDatas\":[{\"brokerName\":\"g0\"}]}".formatted(BROKERS),
            (wire, address) ->
                wire.route(address, "t0", MILLIS).getBrokerDatas().stream()
                    .allMatch(brokers -> used(brokers.getBrokerAddrs().size()))),
        json(
            "figures",
            "{\"table\":{\"bootTimestamp\":\"1\"}}",
            (wire, address) -> used(wire.runtimeInfo(address, MILLIS))));
  }

  private static Exchange json(String name, String body, WireCall call) {
    return new Exchange(name, success(Map.of(), body.getBytes(UTF_8)), call);
  }

  private static boolean used(Object result) {
    return result != null;
  }

  @ParameterizedTest
  @MethodSource("exchanges")
  void shouldSurviveAndReportDamageAtAnyByte(Exchange exchange) throws Exception {
    broker.answers = _ -> exchange.answer;
    assertThat(exchange.call.make(wire, broker.address())).isTrue();
    assertThat(garbled).as("of a whole answer").isEmpty();

    long seed = Long.getLong("ordeal.seed", 1);
    Random random = new Random(seed);
    int bytes = exchange.answer.encode().remaining();
    int reports = 0;
    for (int position = 0; position < bytes; position++) {
      for (int mask : new int[] {0x40, 1 + random.nextInt(255)}) {
        int at = position;
        broker.damage = frame -> flipped(frame, at, mask);
        garbled.clear();
        String where = "seed %d, byte %d, mask %d".formatted(seed, at, mask);
        if (isUndecodable(exchange, where)) {
          assertThat(garbled).as(where).isNotEmpty();
        }
        assertThat(garbled).as(where).allMatch(answer -> answer.node().equals("localhost"));
        reports += garbled.size();
      }
    }
    assertThat(reports).isGreaterThan(bytes / 4);
    broker.damage = frame -> frame;
    assertThat(isUndecodable(exchange, "a whole answer")).isFalse();
  }

  /** Repeats a request that met a closing connection. Any other failure than ours is thrown. */
  private boolean isUndecodable(Exchange exchange, String where) throws Exception {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    boolean undecodable = false;
    for (int served = broker.requests.get(); served == broker.requests.get(); ) {
      long allocated = threads.getCurrentThreadAllocatedBytes();
      try {
        undecodable = !exchange.call.make(wire, broker.address());
      } catch (RemotingException | MQBrokerException failure) {
        undecodable = failure instanceof RemotingCommandException;
      }
      assertThat(threads.getCurrentThreadAllocatedBytes() - allocated)
          .as(where)
          .isLessThan(MAX_ALLOCATED_BYTES);
    }
    return undecodable;
  }

  private static byte[] flipped(byte[] frame, int position, int mask) {
    frame[Math.min(position, frame.length - 1)] ^= (byte) mask;
    return frame;
  }

  @Test
  void shouldReportAFrameWhoseHeaderCannotBeDecoded() {
    broker.damage = frame -> flipped(frame, 8, 0x40);

    assertThat(catchThrowable(() -> wire.maxOffset(broker.address(), QUEUE, MILLIS)))
        .isInstanceOf(RemotingException.class);
    assertThat(garbled).map(GarbledAnswer::node).containsExactly("localhost");
  }

  /** The bytes behind four entries of a former leader's queue, whose log was overwritten. */
  private static byte[] overwrittenLog() throws IOException {
    try (InputStream in = GarbledAnswerTest.class.getResourceAsStream("overwritten-log.bin")) {
      return Objects.requireNonNull(in).readAllBytes();
    }
  }

  @Test
  void shouldKeepTheWholeMessagesBeforeOverwrittenLog() throws Exception {
    byte[] body = overwrittenLog();
    broker.answers = _ -> success(PULLED, body);

    assertThat(wire.pull(broker.address(), QUEUE, 26, 32, MILLIS).messages())
        .map(MessageExt::getQueueOffset)
        .containsExactly(26L, 30L);
    assertThat(garbled)
        .extracting(GarbledAnswer::node, GarbledAnswer::queue, GarbledAnswer::offset)
        .containsExactly(tuple("localhost", QUEUE.key(), 28L));
  }

  @Test
  void shouldRecordEachGarbledOffsetOnceAndReadOn() throws Exception {
    byte[] garbage = withFalseLength(message(0, 0));
    byte[] first = join(message(26, 0), garbage);
    byte[] later = message(30, 0);
    broker.answers =
        request ->
            switch (request.getExtFields().getOrDefault("queueOffset", "")) {
              case "26" -> success(PULLED, first);
              case "30" -> success(PULLED, later);
              default -> success(PULLED, garbage);
            };
    List<MessageExt> read = new ArrayList<>();
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime());
        BrokerWire recorded = new BrokerWire(ClusterAccess.OWN, new GarbledAnswerLog(recorder))) {
      new QueueReader((at, most) -> recorded.pull(broker.address(), QUEUE, at, most, MILLIS))
          .read(read, 26, 31, 99);
    }

    assertThat(read).map(MessageExt::getQueueOffset).containsExactly(26L, 30L);
    History history =
        History.of(HistoryMerge.open(List.of(directory), Collections.emptyIterator()));
    assertThat(history.all(GarbledAnswerOp.class))
        .extracting(Op::node, Op::key, GarbledAnswerOp::offset)
        .containsExactlyInAnyOrder(
            tuple("localhost", QUEUE.key(), 27L),
            tuple("localhost", QUEUE.key(), 28L),
            tuple("localhost", QUEUE.key(), 29L));
  }

  @Test
  void shouldKeepAFalseLengthFromApachesOwnClient() throws Exception {
    byte[] body = join(message(0, 0), withFalseLength(message(1, 0)));
    var fields = Map.of("popTime", "1", "invisibleTime", "1", "reviveQid", "0", "restNum", "0");
    broker.answers = _ -> success(fields, body);
    var header = new PopMessageRequestHeader();
    header.setTopic(QUEUE.topic());
    header.setQueueId(-1);
    var popped = new CompletableFuture<PopResult>();
    PopCallback callback =
        new PopCallback() {
          @Override
          public void onSuccess(PopResult result) {
            popped.complete(result);
          }

          @Override
          public void onException(Throwable failure) {
            popped.completeExceptionally(failure);
          }
        };
    Sender sender = new Sender("c0", List.of(broker.address()), ClusterAccess.OWN, wire.hook());
    try {
      sender.requests().popMessageAsync("g0", broker.address(), header, MILLIS, callback);
      assertThat(popped.get().getMsgFoundList()).hasSize(1);
    } finally {
      Thread.startVirtualThread(sender::close); // Apache's client waits 3 s for one of its threads.
    }
    assertThat(garbled)
        .extracting(GarbledAnswer::request, GarbledAnswer::queue)
        .containsExactly(tuple("a pop", QUEUE.topic()));
  }

  @Test
  void shouldEmptyTheCheckOfATransactionWithAFalseLength() throws Exception {
    var check = RemotingCommand.createRequestCommand(RequestCode.CHECK_TRANSACTION_STATE, null);
    check.setBody(withFalseLength(message(0, 0)));

    wire.hook().doBeforeRequest("127.0.0.1:1", check);

    assertThat(MessageDecoder.decode(ByteBuffer.wrap(check.getBody()))).isNull();
    assertThat(garbled).hasSize(1);
  }

  @Test
  void shouldRefuseABodyThatIsNoBatchOrInflatesBeyondAnyMessage() throws Exception {
    int batch = MessageSysFlag.INNER_BATCH_FLAG | MessageSysFlag.NEED_UNWRAP_FLAG;
    MessageExt huge = whole(0, MessageSysFlag.COMPRESSED_FLAG);
    huge.setBody(new byte[17 << 20]);
    MessageExt ofTwo = whole(0, batch);
    ofTwo.setBody(MessageDecoder.encodeMessages(List.of(whole(0, 0), whole(1, 0))));

    assertThat(DecodableMessages.decode(ByteBuffer.wrap(message(0, batch)))).isEmpty();
    assertThat(DecodableMessages.decode(ByteBuffer.wrap(MessageDecoder.encode(huge, true))))
        .isEmpty();
    assertThat(DecodableMessages.decode(ByteBuffer.wrap(MessageDecoder.encode(ofTwo, true))))
        .hasSize(1);
  }

  private static byte[] withFalseLength(byte[] message) {
    ByteBuffer.wrap(message).putInt(84, Integer.MAX_VALUE);
    return message;
  }

  private static byte[] message(long offset, int flags) throws Exception {
    return MessageDecoder.encode(whole(offset, flags), true);
  }

  private static MessageExt whole(long offset, int flags) {
    WholeMessage sent = new WholeMessage("1#" + offset, 40);
    var host = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    MessageExt message = new MessageExt(QUEUE.id(), 0, host, 0, host, "");
    message.setTopic(QUEUE.topic());
    message.setQueueOffset(offset);
    message.setSysFlag(flags);
    message.setBody(sent.body());
    MessageAccessor.setProperties(message, sent.properties());
    return message;
  }

  private static byte[] join(byte[] first, byte[] second) {
    ByteArrayOutputStream both = new ByteArrayOutputStream();
    both.writeBytes(first);
    both.writeBytes(second);
    return both.toByteArray();
  }
}
