package org.ordeal.stores;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireConnection;
import org.ordeal.cluster.wire.WireEndpoint;
import org.ordeal.cluster.wire.WireRequests;

/** A master of Apache RocketMQ in a process of its own, on a given store, and a client of it. */
final class RealBroker implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int PULL = 11;
  private static final int QUERY_OFFSET = 14;
  private static final int COMMIT_OFFSET = 15;
  private static final int CREATE_TOPIC = 17;
  private static final int SEND = 310;
  private static final int NO_NEW_MESSAGE = 19;
  private static final int PULL_AGAIN = 20;
  private static final int OFFSET_MOVED = 21;

  /** The place of the queue offset in a record. */
  private static final int QUEUE_OFFSET = 20;

  private final Process process;
  private final Path console;
  private final WireEndpoint endpoint;

  /**
   * Starts the broker; {@link #awaitStart} waits for it.
   *
   * @param home a folder for its file and its logs
   */
  RealBroker(StoreSource store, Map<String, String> settings, Path home) throws IOException {
    int port = Integer.parseInt(settings.getOrDefault("listenPort", "" + freePort()));
    Properties all = new Properties();
    all.putAll(Map.of("maxHashSlotNum", "16", "maxIndexNum", "2000"));
    all.putAll(Map.of("brokerIP1", "127.0.0.1", "bindAddress", "127.0.0.1"));
    all.putAll(Map.of("listenPort", "" + port, "haListenPort", "" + freePort()));
    all.putAll(Map.of("cleanFileForciblyEnable", "false", "waitTimeMillsInSendQueue", "60000"));
    all.put("storePathRootDir", store.root().toString());
    all.put(
        "storePathCommitLog",
        store.logFolders().stream().map(Path::toString).collect(joining(",")));
    all.putAll(settings);
    console = home.resolve("console.log");
    process = launch(store.version(), "broker.BrokerStartup", all, home);
    endpoint = WireEndpoint.plain(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
  }

  /** Starts a server of a release. All its ports listen on loopback. */
  static Process launch(String version, String main, Properties settings, Path home)
      throws IOException {
    Path file = Files.createDirectories(home.resolve("conf")).resolve("server.conf");
    try (OutputStream out = Files.newOutputStream(file)) {
      settings.store(out, null);
    }
    // 4.x does not start without this file.
    Files.writeString(home.resolve("conf/logback_broker.xml"), "<configuration/>");
    List<String> command = new ArrayList<>(StoreTrial.java(home));
    String jars =
        RealStores.jars(version).stream().map(Path::toString).collect(joining(File.pathSeparator));
    command.add("-Djava.net.preferIPv4Stack=true");
    command.add("-Drmq.logback.configurationFile=conf/logback_broker.xml");
    command.addAll(List.of("-cp", jars, "org.apache.rocketmq." + main, "-c", file.toString()));
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().put("ROCKETMQ_HOME", home.toString());
    builder.environment().remove("NAMESRV_ADDR");
    builder.environment().putAll(NodeClock.binding(home, "127.0.0.1"));
    builder.redirectErrorStream(true).redirectOutput(home.resolve("console.log").toFile());
    return builder.start();
  }

  /**
   * Returns a free port whose neighbours for VIP clients and for slaves are free too. It is below
   * the ports that the kernel gives to clients.
   */
  static int freePort() throws IOException {
    IOException last = null;
    for (int tries = 0; tries < 20; tries++) {
      InetAddress host = InetAddress.getLoopbackAddress();
      int port = 4 * ThreadLocalRandom.current().nextInt(5_000, 8_000);
      try (ServerSocket main = new ServerSocket(port, 1, host);
          var _ = new ServerSocket(port - 2, 1, host);
          var _ = new ServerSocket(port + 1, 1, host)) {
        return main.getLocalPort();
      } catch (IOException taken) {
        last = taken;
      }
    }
    throw new IOException("No free port", last);
  }

  void awaitStart() throws IOException {
    assertThat(starts()).as(ConfigFile.text(console)).isTrue();
  }

  /** Waits until the broker has started or has ended, and returns which. */
  boolean starts() {
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> !process.isAlive() || ConfigFile.text(console).contains("boot success"));
    return process.isAlive();
  }

  void commit(String group, String queue, long offset) throws IOException {
    Map<String, String> fields = fields(group, queue);
    fields.put("commitOffset", "" + offset);
    succeed(COMMIT_OFFSET, fields, new byte[0]);
  }

  /** Shuts the broker down, as an operator does. */
  void stop() throws InterruptedException {
    process.destroy();
    assertThat(process.waitFor(Duration.ofMinutes(2))).isTrue();
  }

  void createTopic(String topic, int queues) throws IOException {
    succeed(CREATE_TOPIC, WireRequests.topic(topic, queues, queues), new byte[0]);
  }

  /** Sends a message of 1,000 bytes, and returns its offset. */
  long send(String queue, Map<String, String> properties) throws IOException {
    return send(queue, properties, new byte[1_000]);
  }

  long send(String queue, Map<String, String> properties, byte[] body) throws IOException {
    String text =
        properties.entrySet().stream()
            .map(one -> one.getKey() + "\1" + one.getValue() + "\2")
            .collect(joining());
    var fields = WireRequests.send("sender", topicOf(queue), numberOf(queue), text);
    fields.put("g", "" + System.currentTimeMillis());
    return number(succeed(SEND, fields, body), "queueOffset");
  }

  /** Returns the offset that the broker has for a group. */
  long storedOffset(String group, String queue) throws IOException {
    return number(succeed(QUERY_OFFSET, fields(group, queue), new byte[0]), "offset");
  }

  /** Pulls as a client does, to the end of a queue, and returns the offsets of the messages. */
  List<Long> consume(String group, String queue, long from) throws IOException {
    return pull(group, queue, from, "*").stream()
        .map(record -> record.getLong(QUEUE_OFFSET))
        .toList();
  }

  /** Returns the records of a queue that match a subscription. */
  List<ByteBuffer> pull(String group, String queue, long from, String tags) throws IOException {
    Map<String, String> fields = fields(group, queue);
    fields.putAll(Map.of("maxMsgNums", "32", "sysFlag", "4", "commitOffset", "0"));
    fields.putAll(Map.of("suspendTimeoutMillis", "0", "subscription", tags, "subVersion", "0"));
    fields.put("expressionType", "TAG");
    List<ByteBuffer> pulled = new ArrayList<>();
    long next = from;
    for (int pulls = 0; pulls < 1_000; pulls++) {
      fields.put("queueOffset", "" + next);
      WireCommand answer = WireConnection.call(endpoint, PULL, fields, TIMEOUT);
      if (answer.code() == NO_NEW_MESSAGE) {
        return pulled;
      }
      assertThat(answer.code()).as(answer.remark()).isIn(0, PULL_AGAIN, OFFSET_MOVED);
      ByteBuffer records = ByteBuffer.wrap(answer.body());
      for (int at = 0; at < records.limit(); at += pulled.getLast().limit()) {
        assertThat(records.getInt(at)).as("size").isBetween(1, records.limit() - at);
        pulled.add(records.slice(at, records.getInt(at)));
      }
      next = number(answer, "nextBeginOffset");
    }
    throw new AssertionError("The pulls of %s do not reach its end.".formatted(queue));
  }

  private WireCommand succeed(int code, Map<String, String> fields, byte[] body)
      throws IOException {
    WireCommand answer = WireConnection.call(endpoint, code, fields, body, TIMEOUT);
    assertThat(answer.code()).as("%s: %s", fields, answer.remark()).isZero();
    return answer;
  }

  private static Map<String, String> fields(String group, String queue) {
    return new HashMap<>(
        Map.of("consumerGroup", group, "topic", topicOf(queue), "queueId", "" + numberOf(queue)));
  }

  private static long number(WireCommand answer, String field) {
    return Long.parseLong(answer.fields().getOrDefault(field, ""));
  }

  private static String topicOf(String queue) {
    return queue.substring(0, queue.lastIndexOf('/'));
  }

  private static int numberOf(String queue) {
    return Integer.parseInt(queue.substring(queue.lastIndexOf('/') + 1));
  }

  /** Kills the broker. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
