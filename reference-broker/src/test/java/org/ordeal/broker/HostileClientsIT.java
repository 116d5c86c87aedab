package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import java.util.zip.DeflaterInputStream;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.nameserver.NameServerMain;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.HeaderCodec;
import org.ordeal.remoting.protocol.HeaderFormat;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.FreePorts;
import org.ordeal.timing.Polling;

/**
 * Floods a server process that has the default heap. It must refuse in time, and serve afterwards.
 */
class HostileClientsIT {
  @TempDir Path root;
  private final Requests requests = new Requests();
  private final List<SocketChannel> sockets = new ArrayList<>();
  private int port;

  private static Command send(String properties, byte[] body) {
    return Requests.request(
            RequestCode.SEND_MESSAGE_V2,
            "a",
            "p",
            "b",
            "T",
            "c",
            "TBW102",
            "d",
            "4",
            "e",
            "0",
            "f",
            "0",
            "g",
            "0",
            "h",
            "0",
            "i",
            properties)
        .withBody(body);
  }

  private static Command pull(int queue, String tags) {
    return Requests.request(
        RequestCode.PULL_MESSAGE,
        "consumerGroup",
        "g",
        "topic",
        "T",
        "queueId",
        "" + queue,
        "queueOffset",
        "0",
        "maxMsgNums",
        "1",
        "sysFlag",
        "6",
        "commitOffset",
        "0",
        "subVersion",
        "0",
        "suspendTimeoutMillis",
        "60000",
        "subscription",
        tags);
  }

  private static Command json(int code, String body) {
    return Command.request(code).withBody(body.getBytes(StandardCharsets.UTF_8));
  }

  private static String many(int count, String separator, IntFunction<String> each) {
    return IntStream.range(0, count).mapToObj(each).collect(Collectors.joining(separator));
  }

  private int code(Command request) throws Exception {
    return requests.ask(port, request).code();
  }

  private SocketChannel dial() throws IOException {
    sockets.add(SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port)));
    return sockets.getLast();
  }

  private void assertServes() throws Exception {
    for (var socket : sockets) {
      socket.close();
    }
    Polling.await()
        .ignoreExceptions()
        .until(() -> code(send("", new byte[100_000])) == 0 && code(pull(0, "*")) == 0);
  }

  private void assertRefusedInTime(IntFunction<Command> growing) throws Exception {
    var accepted = 0;
    while (code(growing.apply(accepted)) == 0) {
      assertThat(++accepted).isLessThan(100);
    }
    assertThat(accepted).isPositive();
  }

  @Test
  void shouldOutliveRequestsThatGrowInMemory() throws Throwable {
    flood(
        BrokerMain.class,
        "brokerIP1=127.0.0.1\nstorePathRootDir=" + root.resolve("store"),
        () -> {
          Polling.await().ignoreExceptions().until(() -> code(send("", new byte[4_000_000])) == 0);
          expandingRequests();
          unreadAnswers();
          waitingPulls();
          largeAnswersOfClients();
          allOffsetsAtOnce();
          growingTables();
          assertServes();
        });
  }

  @Test
  void shouldBoundTheTablesOfANameServer() throws Throwable {
    flood(
        NameServerMain.class,
        "bindAddress=127.0.0.1\nkvConfigPath=" + root.resolve("kv"),
        () -> {
          Polling.await().ignoreExceptions().until(() -> code(registration(0, 0)) == 0);
          var large = "x".repeat(100_000);
          assertRefusedInTime(
              n -> Requests.request(RequestCode.PUT_KV_CONFIG, "namespace", "n", "key", n + large));
          assertRefusedInTime(n -> registration(1, n));
          assertThat(code(registration(1, 0).withCode(RequestCode.UNREGISTER_BROKER))).isZero();
          assertRefusedInTime(n -> registration(n + 1, 0));
          assertThat(code(registration(1, 0).withCode(RequestCode.UNREGISTER_BROKER))).isZero();
          assertRefusedInTime(
              n ->
                  json(
                          RequestCode.REGISTER_TOPIC_IN_NAMESRV,
                          "{'queueDatas':[{'brokerName':'b0'}]}")
                      .withField("topic", n + large));
          assertThat(
                  code(
                      json(
                          RequestCode.UPDATE_NAMESRV_CONFIG,
                          many(2_000_000, "\n", Integer::toString))))
              .isOne();
          assertThat(
                  code(registration(0, 0).withField("compressed", "true").withBody(packedTopics())))
              .isOne();
          assertThat(code(registration(0, 0)))
              .as("a known broker, while the table is full")
              .isZero();
          assertThat(code(Command.request(RequestCode.GET_ALL_TOPIC_LIST_FROM_NAMESERVER)))
              .isZero();
        });
  }

  private static Command registration(int broker, int topicSet) {
    var topics = many(10_000, ",", i -> "'t" + topicSet + "-" + i + "':{}");
    return json(
            RequestCode.REGISTER_BROKER,
            "{'topicConfigSerializeWrapper':{'topicConfigTable':{" + topics + "}}}")
        .withFields(
            Map.of(
                "clusterName",
                "c",
                "brokerName",
                "b" + broker,
                "brokerAddr",
                "a:" + broker,
                "brokerId",
                "0"));
  }

  private static byte[] packedTopics() throws IOException {
    var plain = ByteBuffer.allocate(60 << 20).putInt(0).putInt(Integer.MAX_VALUE);
    for (var i = 0; plain.remaining() > 100; i++) {
      var topic = (i + " 1 1 6 ").getBytes(StandardCharsets.UTF_8);
      plain.putInt(topic.length).put(topic);
    }
    try (var deflater = new Deflater(Deflater.BEST_SPEED)) {
      return new DeflaterInputStream(new ByteArrayInputStream(plain.array()), deflater)
          .readAllBytes();
    }
  }

  /** Has 40 consumers answer one request 223 with 8 MB each. */
  private void largeAnswersOfClients() throws Exception {
    var consumers = new ArrayList<SocketChannel>();
    for (var i = 0; i < 40; i++) {
      consumers.add(dial());
      consumers
          .getLast()
          .write(
              frame(
                  json(
                      RequestCode.HEART_BEAT,
                      "{'clientID':'c" + i + "','consumerDataSet':[{'groupName':'g'}]}")));
      receive(consumers.getLast(), ResponseCode.SUCCESS);
    }
    var status =
        requests.submit(
            port,
            Requests.request(
                RequestCode.INVOKE_BROKER_TO_GET_CONSUMER_STATUS, "topic", "T", "group", "g"));
    var answer = Command.success(new byte[8_000_000]);
    for (var consumer : consumers) {
      var asked = receive(consumer, RequestCode.GET_CONSUMER_STATUS_FROM_CLIENT);
      consumer.write(frame(answer.withOpaque(asked.opaque())));
    }
    assertThat(status.get().code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
  }

  /** Skips frames until one has this code. */
  private static Command receive(SocketChannel socket, int code) throws Exception {
    socket.socket().setSoTimeout(180_000); // other answers may be built first
    var in = new DataInputStream(socket.socket().getInputStream());
    while (true) {
      var frame = Unpooled.wrappedBuffer(in.readNBytes(in.readInt()));
      var command =
          HeaderCodec.decode(
              HeaderFormat.of(frame.readByte()), frame.readSlice(frame.readMedium()), null);
      if (command.code() == code) {
        return command;
      }
    }
  }

  private void flood(Class<?> main, String properties, Executable clients) throws Throwable {
    port = FreePorts.take(1).getFirst();
    var settings = Files.writeString(root.resolve("conf"), properties + "\nlistenPort=" + port);
    var server =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName(),
                "-c",
                settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(root.resolve("log").toFile())
            .start();
    try (requests) {
      clients.execute();
    } finally {
      server.destroyForcibly().waitFor();
      assertThat(Files.readString(root.resolve("log")))
          .doesNotContain("OutOfMemory", "OutOfDirectMemory");
    }
  }

  private void expandingRequests() throws Exception {
    var batch =
        MessageDecoder.encodeMessages(Collections.nCopies(10_000, new Message("T", new byte[1])));
    assertThat(
            code(
                send("p\u0001" + "x".repeat(30_000) + "\u0002", batch)
                    .withField("m", "true")
                    .withCode(RequestCode.SEND_BATCH_MESSAGE)))
        .as("the properties of the header are not copied into the messages")
        .isZero();
    assertThat(
            code(send("", batch).withField("m", "true").withCode(RequestCode.SEND_BATCH_MESSAGE)))
        .isZero();
    assertThat(code(json(RequestCode.HEART_BEAT, "{'a':[" + "{},".repeat(5_000_000) + "{}]}")))
        .isNotZero();
    assertThat(
            code(
                json(
                    RequestCode.BATCH_ACK_MESSAGE,
                    "{'acks':[{'c':'g','t':'T','b':'" + "/".repeat(800_000) + "'}]}")))
        .isNotZero();
  }

  private void unreadAnswers() throws Exception {
    var frame = frame(pull(0, "*"));
    for (var i = 0; i < 100; i++) {
      dial().write(new ByteBuffer[] {frame.duplicate(), frame.duplicate(), frame.duplicate()});
    }
    Polling.await()
        .ignoreExceptions()
        .until(() -> code(pull(0, "*")) == ResponseCode.PULL_RETRY_IMMEDIATELY);
    assertServes();
  }

  private void waitingPulls() throws Exception {
    var frame = frame(pull(1, many(20_000, "||", Integer::toString)));
    var socket = dial();
    for (var i = 0; i < 400; i++) {
      socket.write(frame.duplicate());
    }
    assertServes();
  }

  /** A row of the table of offsets is much larger in the answer that lists all rows. */
  private void allOffsetsAtOnce() throws Exception {
    var names = 340;
    for (var topic = 0; topic < names; topic++) {
      assertThat(code(send("", new byte[1]).withField("b", "T" + topic))).isZero();
    }
    for (var group = 0; group < names; group++) {
      var settings = "{'groupName':'g%d'}".formatted(group);
      assertThat(code(json(RequestCode.UPDATE_AND_CREATE_SUBSCRIPTIONGROUP, settings))).isZero();
      var commit =
          Requests.request(RequestCode.UPDATE_CONSUMER_OFFSET, "queueId", "0", "commitOffset", "1");
      var answers = new ArrayList<CompletableFuture<Command>>();
      for (var topic = 0; topic < names; topic++) {
        var own = commit.withField("consumerGroup", "g" + group).withField("topic", "T" + topic);
        answers.add(requests.submit(port, own));
      }
      answers.forEach(CompletableFuture::join);
    }
    var all = Command.request(RequestCode.GET_ALL_CONSUMER_OFFSET);
    var readers = new ArrayList<SocketChannel>();
    for (var i = 0; i < 8; i++) {
      readers.add(dial());
      readers.getLast().write(frame(all));
    }
    // The broker builds one list at a time, so a further request would wait for all eight.
    for (var reader : readers) {
      receive(reader, ResponseCode.SUCCESS);
    }
    assertThat(requests.ask(port, all).body()).hasSizeGreaterThan(1_000_000);
    assertServes();
  }

  private void growingTables() throws Exception {
    assertRefusedInTime(
        n ->
            json(
                RequestCode.HEART_BEAT,
                "{'clientID':'c','producerDataSet':["
                    + many(10_000, ",", i -> "{'groupName':'g" + n + "-" + i + "'}")
                    + "]}"));
    assertRefusedInTime(
        n ->
            json(
                RequestCode.LOCK_BATCH_MQ,
                "{'clientId':'c','consumerGroup':'g"
                    + n
                    + "','mqSet':["
                    + many(10_000, ",", i -> "{'topic':'T','queueId':" + i + "}")
                    + "]}"));
  }

  private static ByteBuffer frame(Command request) throws IOException {
    var bytes = Unpooled.buffer().writeLong(0);
    HeaderCodec.encode(request, bytes);
    bytes.setInt(4, bytes.writerIndex() - 8);
    bytes.writeBytes(Objects.requireNonNullElse(request.body(), new byte[0]));
    return bytes.setInt(0, bytes.writerIndex() - 4).nioBuffer();
  }
}
