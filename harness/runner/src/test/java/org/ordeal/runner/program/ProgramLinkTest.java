package org.ordeal.runner.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.cluster.wire.FrameSplitter;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.faults.toxiproxy.link.LinkTap.LinkEnds;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.verdict.program.WireEvent.DecisionSeen;
import org.ordeal.verdict.program.WireEvent.WireSource;

class ProgramLinkTest {
  private static final String COMMIT = "8";
  private static final InetSocketAddress DIALLED =
      new InetSocketAddress(InetAddress.ofLiteral("127.1.2.3"), 10911);

  @TempDir private Path directory;
  private final List<WireCommand> atBroker = new ArrayList<>();
  private final List<WireCommand> atClient = new ArrayList<>();
  private long nanos = 1_000_000_000;
  private final Provocations provocations = new Provocations(() -> nanos);
  private WireLog log;
  private ProgramLink link;
  private int opaque;

  @BeforeEach
  void connect() throws IOException {
    log = new WireLog(directory);
    WireSource source = new WireSource(1, "c1", "n0");
    link =
        new ProgramLink(
            source,
            new WireDecoder(source, "g0", () -> nanos, log::add),
            log,
            provocations,
            () -> nanos);
    link.takesOver(
        new LinkEnds(DIALLED, into(atBroker), into(atClient), ForkJoinPool.commonPool()));
  }

  @AfterEach
  void close() {
    log.close();
  }

  private static Consumer<byte[]> into(List<WireCommand> commands) {
    FrameSplitter frames = new FrameSplitter(commands::add, _ -> {});
    return bytes -> frames.take(ByteBuffer.wrap(bytes));
  }

  /** Makes a request byte by byte, and answers each copy that reaches the broker. */
  private int ask(int code, Map<String, String> fields) {
    atBroker.clear();
    atClient.clear();
    for (byte one :
        WireFormat.frame(WireFormat.header(code, ++opaque, 0, fields), new byte[0], true)) {
      link.request(ByteBuffer.wrap(new byte[] {one}));
    }
    atBroker.forEach(
        _ ->
            link.answer(
                ByteBuffer.wrap(
                    WireFormat.frame(
                        WireFormat.header(0, opaque, 1, Map.of()), new byte[0], false))));
    return atBroker.size();
  }

  private void send(String topic, int copies, Integer... answers) {
    assertThat(ask(RequestCode.SEND_MESSAGE_V2, Map.of("b", topic))).isEqualTo(copies);
    assertThat(atClient).extracting(WireCommand::code).containsExactly(answers);
  }

  @Test
  void shouldDelayOnlyTheAnswersOfAFlood() {
    var delays = LongStream.generate(provocations::answerDelayNanos).limit(999).boxed().toList();
    assertThat(delays).isSorted().endsWith(1_000_000_000L).filteredOn(one -> one == 0).hasSize(200);
  }

  @Test
  void shouldGiveEachProducerEveryFateOnce() {
    send("orders", 1, 0);
    provocations.setActive(true);
    for (String topic : List.of("orders", "invoices")) {
      send(topic, 1);
      send(topic, 0, ResponseCode.SERVICE_NOT_AVAILABLE);
      nanos += 4_000_000_000L;
      send(topic, 0, ResponseCode.SERVICE_NOT_AVAILABLE);
      nanos += 1_000_000_000L;
      send(topic, 2, 0);
      assertThat(provocations.complete()).isFalse();
      nanos += 2_000_000_000L;
      send(topic, 1, 0);
      assertThat(provocations.complete()).isTrue();
    }
  }

  @Test
  void shouldRefuseOnlyTheInstanceThatIsToBeKilled() {
    provocations.refused.put("c2", false);
    send("orders", 1, 0);
    provocations.refused.put("c1", false);
    send("orders", 0, ResponseCode.SERVICE_NOT_AVAILABLE);
    assertThat(provocations.refused).isEqualTo(Map.of("c1", true, "c2", false));
  }

  private void sendHalfMessage() {
    provocations.setActive(true);
    ask(
        RequestCode.SEND_MESSAGE_V2,
        Map.of(
            "b",
            "orders",
            "i",
            MessageDecoder.messageProperties2String(Map.of("TRAN_MSG", "true", "UNIQ_KEY", "a"))));
  }

  @Test
  void shouldLeaveATransactionOpenUntilItIsChecked() throws IOException {
    sendHalfMessage();
    assertThat(end("a", COMMIT, false)).isZero();
    assertThat(end("b", COMMIT, false)).isOne();
    assertThat(end("a", COMMIT, true)).isOne();
    assertThat(provocations.unchecked).isEmpty();
    assertThat(WireEvent.read(directory, log.flush()))
        .filteredOn(DecisionSeen.class::isInstance)
        .hasSize(2);
  }

  /** The decisions are 8 to commit, 12 to roll back, and 0 for unknown. */
  @ParameterizedTest
  @CsvSource({"8, 12, true false", "8, 0 12, true false", "8, 0 0, ''", "12, 12, false"})
  void shouldRecordALostCommitOnceTheCheckerContradictsIt(
      String decision, String checks, String recorded) throws IOException {
    sendHalfMessage();
    end("a", decision, false);
    List.of(checks.split(" ")).forEach(answer -> end("a", answer, true));
    var commits =
        WireEvent.read(directory, log.flush()).stream()
            .flatMap(one -> one instanceof DecisionSeen seen ? Stream.of(seen) : Stream.empty())
            .map(seen -> String.valueOf(seen.commits()));
    assertThat(String.join(" ", commits.toList())).isEqualTo(recorded);
  }

  private int end(String id, String decision, boolean checked) {
    return ask(
        RequestCode.END_TRANSACTION,
        Map.of("msgId", id, "commitOrRollback", decision, "fromTransactionCheck", "" + checked));
  }

  private WireScript pullTwo() throws Exception {
    WireScript wire = new WireScript(true);
    wire.join();
    wire.pull(0, wire.store("a"), wire.store("longer"));
    play(wire);
    return wire;
  }

  private void play(WireScript wire) {
    link.request(ByteBuffer.wrap(wire.requests.toByteArray()));
    link.answer(ByteBuffer.wrap(wire.answers.toByteArray()));
  }

  @Test
  void shouldNameItselfAsTheStoreHost() throws Exception {
    pullTwo();
    assertThat(MessageDecoder.decodes(ByteBuffer.wrap(atClient.getLast().body())))
        .extracting(MessageExt::getStoreHost)
        .containsExactly(DIALLED, DIALLED);
  }

  @Test
  void shouldSeeAConsumerAtWorkOnlyOnceItCommits() throws Exception {
    send("orders", 1, 0);
    assertThat(log.idle(List.of())).hasSize(1);
    assertThat(log.idle(List.of("orders"))).isEmpty();
    WireScript wire = pullTwo();
    wire.commit(0);
    play(wire);
    assertThat(log.idle(List.of())).hasSize(1);
    wire.commit(1);
    play(wire);
    assertThat(log.idle(List.of())).isEmpty();
  }

  @Test
  void shouldReportTrafficThatIsNotJudged() {
    send("BenchmarkTest", 1, 0);
    send("RMQ_SYS_TRACE_TOPIC", 1, 0);
    assertThat(log.topics).containsExactly("BenchmarkTest");
    assertThat(log.unreadable).isNull();
    send("SELF_TEST_TOPIC", 1, 0);
    assertThat(log.unreadable).contains("SELF_TEST_TOPIC");
  }
}
