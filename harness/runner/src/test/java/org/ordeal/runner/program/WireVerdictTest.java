package org.ordeal.runner.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.history.AnomalyKind.LOST;
import static org.ordeal.history.AnomalyKind.NEVER_DELIVERED;
import static org.ordeal.history.AnomalyKind.SKIPPED;
import static org.ordeal.history.AnomalyKind.UNCONSUMED;
import static org.ordeal.history.AnomalyKind.UNPROCESSED;
import static org.ordeal.history.Verdict.FAIL;
import static org.ordeal.history.Verdict.PASS;
import static org.ordeal.history.Verdict.UNKNOWN;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.ProgramSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.verdict.program.ProgramCheck.FaultSpan;
import org.ordeal.verdict.program.WireEvent;
import org.ordeal.verdict.program.WireEvent.ClientSeen;
import org.ordeal.verdict.program.WireEvent.SameNameServer;
import org.ordeal.verdict.program.WireEvent.WireSource;

/** From the bytes on a link to the verdict on a program. */
class WireVerdictTest {
  private WireScript wire = new WireScript(false);

  private void expect(Verdict verdict, String text, AnomalyKind... kinds) {
    assertThat(String.join("\n", wire.expect(verdict, kinds).lines())).contains(text);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 1", "false, 9999", "true, 7"})
  void shouldReadBothFormatsInAnySlicesAndKeepNoSecret(
      boolean binary, int slice, @TempDir Path directory) throws Exception {
    wire.binary = binary;
    wire.slice = slice;
    wire.join();
    wire.pull(0, wire.send("a"), wire.send("b"));
    expect(PASS, "orders -> group shop: none of 2 acknowledged messages lost");
    try (WireLog log = new WireLog(directory)) {
      wire.events.forEach(log::add);
      assertThat(WireEvent.read(directory, log.flush())).isEqualTo(wire.events);
      assertThatThrownBy(() -> WireEvent.read(directory, 99)).isInstanceOf(IOException.class);
    }
    assertThat(directory.resolve(WireEvent.FILE)).content().doesNotContain("secret", "body of");
  }

  @Test
  void shouldCountALossAndTheSkipAtItsOffsetInOneRoundOnly() throws Exception {
    wire.join();
    wire.pull(0, wire.send("a"), wire.send("b"));
    wire.stored.removeLast();
    wire.send("c");
    wire.pull(2, wire.send("d"));
    expect(FAIL, "1 of 4", LOST, SKIPPED);
    wire.pull(3, wire.send("e"));
    expect(PASS, "none of 1 acknowledged messages lost");
    wire.stored.removeFirst();
    expect(FAIL, "1 of 1", LOST);
  }

  @Test
  void shouldTellEqualMessagesApart() {
    wire.batch(wire.store("a", "UNIQ_KEY", ""), wire.store("a", "UNIQ_KEY", ""));
    wire.send("b");
    wire.send("b");
    expect(PASS, "none of 4");
    wire.stored.removeFirst();
    wire.stored.removeLast();
    expect(FAIL, "2 of ", LOST, LOST);
  }

  @Test
  void shouldCountARepeatedSendAsOneMessageThatCameTwice() throws Exception {
    wire.join();
    wire.pull(0, wire.send(ResponseCode.FLUSH_SLAVE_TIMEOUT, wire.store("a")), wire.send("a"));
    expect(PASS, "none of 1 acknowledged messages lost; 0 not committed, 1 delivered twice");
  }

  @Test
  void shouldWarnOfSendsWithoutAGuarantee() {
    wire.stored.remove(wire.send(-1, wire.store("a")));
    wire.pass(3);
    expect(UNKNOWN, "(1 not stored) were one-way");
    wire.send("b");
    wire.send(ResponseCode.SLAVE_NOT_AVAILABLE, wire.store("c"));
    wire.stored.remove(wire.send(ResponseCode.SYSTEM_ERROR, wire.store("d")));
    wire.pass(3);
    assertThat(wire.expect(PASS).warnings()).hasSize(2).allMatch(one -> one.contains("at least 1"));
  }

  @Test
  void shouldOweHeldMessagesOnceTheyAreDue() {
    wire.send("plain");
    wire.stored.remove(wire.send("a", "DELAY", "2"));
    wire.stored.remove(wire.send("b", "TRAN_MSG", "true"));
    wire.stored.remove(wire.send("c", "TRAN_MSG", "true"));
    expect(UNKNOWN, "3 messages outlasts");
    wire.ask(RequestCode.END_TRANSACTION, "", "msgId", "id-b", "commitOrRollback", 8);
    wire.ask(RequestCode.END_TRANSACTION, "", "msgId", "id-c", "commitOrRollback", 12);
    wire.pass(6);
    expect(FAIL, "2 of 2 acknowledged messages lost", LOST, LOST);
  }

  @ParameterizedTest
  @ValueSource(strings = {"paid || open", "TAGS = 'paid'"})
  void shouldOweOnlyWhatPassesTheFilter(String filter) throws Exception {
    wire.join("one", "CLUSTERING", filter);
    wire.send("a", "TAGS", "other");
    wire.pull(0, wire.send("b", "TAGS", "paid"));
    expect(PASS, "lost");
    wire.send("c", "TAGS", "paid");
    expect(FAIL, "never got c", UNCONSUMED);
  }

  @ParameterizedTest
  @CsvSource({
    "paid || refunded, paid, UNKNOWN",
    "TAGS = 'paid', paid, UNKNOWN",
    "paid || refunded, refund, PASS"
  })
  void shouldNeedAReaderForEachTag(String filter, String secondFilter, Verdict verdict)
      throws Exception {
    wire.demand(false, false);
    wire.join("one", "CLUSTERING", filter);
    MessageExt refund = wire.send("a", "TAGS", "refund");
    MessageExt paid = wire.send("b", "TAGS", "paid");
    wire.pull(0, paid);
    wire.group = "billing";
    wire.join("one", "CLUSTERING", secondFilter);
    wire.pull(0, secondFilter.equals("paid") ? paid : refund);
    expect(verdict, verdict == PASS ? "lost" : "Nobody reads the tag 'refund' of orders");
  }

  @ParameterizedTest
  @CsvSource({
    "0, true, PASS, lost",
    "0, false, FAIL, 1 not committed",
    "-1, false, PASS, 1 dead letter"
  })
  void shouldOweAMessageThatWasSentBack(int level, boolean comes, Verdict verdict, String text)
      throws Exception {
    wire.join();
    MessageExt failed = wire.send("a", "RETRY_TOPIC", "orders");
    wire.pull(0, failed, wire.send("b"));
    wire.ask(
        RequestCode.CONSUMER_SEND_MSG_BACK,
        "",
        "group",
        "shop",
        "offset",
        failed.getCommitLogOffset(),
        "delayLevel",
        level);
    wire.pass(11);
    if (comes) {
      failed.setReconsumeTimes(1);
      wire.fetch(RequestCode.PULL_MESSAGE, "%RETRY%shop", 0, failed);
      wire.ask(
          RequestCode.UPDATE_CONSUMER_OFFSET,
          "",
          "consumerGroup",
          "shop",
          "topic",
          "%RETRY%shop",
          "commitOffset",
          1);
    }
    expect(
        verdict,
        text,
        Stream.of(NEVER_DELIVERED).filter(_ -> verdict == FAIL).toArray(AnomalyKind[]::new));
  }

  @Test
  void shouldOweAPoppedMessageUntilItIsAcknowledged() throws Exception {
    wire.fetch(
        RequestCode.POP_MESSAGE, "orders", 0, wire.send("a"), wire.send("b"), wire.send("c"));
    wire.ask(RequestCode.ACK_MESSAGE, "", "consumerGroup", "shop", "topic", "orders", "offset", 0);
    wire.ask(
        RequestCode.BATCH_ACK_MESSAGE,
        "{\"acks\": [{\"c\": \"shop\", \"t\": \"orders\", \"r\": \"0\", \"b\": \"Ag==\"}]}");
    expect(UNKNOWN, "1 message outlasts");
    wire.pass(6);
    expect(FAIL, "1 not committed", NEVER_DELIVERED);
  }

  @Test
  void shouldFindACommitBeforeTheWork() throws Exception {
    wire = new WireScript(true);
    wire.join();
    wire.pull(0, wire.send("a"), wire.send("b"));
    wire.print("id-a");
    wire.print("body of b");
    wire.commit(2);
    expect(PASS, "lost");
    wire.pull(2, wire.send("c"), wire.send("c"));
    wire.commit(4);
    wire.print("c");
    expect(FAIL, "1 not processed", UNPROCESSED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldWarnOfAnEarlyCommitButNotBlameAWrongPattern(boolean matches) throws Exception {
    wire = new WireScript(true);
    wire.join();
    wire.pull(0, wire.send("a"));
    wire.commit(1);
    wire.print(matches ? "a" : "a,");
    if (matches) {
      expect(PASS, "commits most messages before");
    } else {
      expect(UNKNOWN, "no line that --processed matches");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "two, *, true,",
    "two, paid, true, CONFLICTING_MEMBERS",
    "one, *, true, CONFLICTING_MEMBERS",
    "one, paid, false,"
  })
  void shouldCompareMembersThatRunAtOnce(
      String id, String filter, boolean atOnce, @Nullable AnomalyKind mistake) throws Exception {
    WireDecoder first = wire.link;
    wire.join();
    wire.connect("c3");
    wire.join(id, "CLUSTERING", filter);
    wire.pass(5);
    wire.pull(0, wire.send("a"));
    wire.link = atOnce ? first : wire.link;
    wire.pull(1);
    expect(
        mistake == null ? PASS : FAIL,
        "shop",
        Stream.ofNullable(mistake).toArray(AnomalyKind[]::new));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldTellAnAbandonedConnectionFromASecondMember(boolean asksAgain) throws Exception {
    WireDecoder old = wire.link;
    wire.join();
    wire.connect("c2");
    wire.join();
    wire.pass(20);
    wire.join();
    wire.pull(0, wire.send("a"));
    wire.link = old;
    wire.pull(1); // the late answer to a long poll
    if (asksAgain) {
      wire.pull(1);
      wire.expect(FAIL, AnomalyKind.CONFLICTING_MEMBERS);
    } else {
      wire.expect(PASS);
    }
  }

  @Test
  void shouldWaitForAMessageThatLiesBeforeTheSecondCopyOfADeliveredOne() throws Exception {
    wire.join();
    MessageExt first = wire.send("a");
    wire.pull(0, first);
    wire.send("b");
    wire.store("a").setBornTimestamp(first.getBornTimestamp());
    wire.settled = false;
    expect(UNKNOWN, "may be done yet");
  }

  @Test
  void shouldNameAnUnconsumedQueueOnlyAfterTheWait() {
    wire.join();
    wire.send("a");
    wire.settled = false;
    expect(UNKNOWN, "may be done yet");
    wire.send("b");
    wire.settled = true;
    expect(FAIL, "orders-g0-0", UNCONSUMED);
  }

  @Test
  void shouldJudgeEachBroadcastMember() throws Exception {
    wire = new WireScript(true);
    wire.join("one", "BROADCASTING", "*");
    wire.pull(0, wire.send("a"), wire.send("b"));
    wire.print("a");
    wire.print("b");
    wire.connect("c3");
    wire.join("one", "BroadCasting", "*");
    wire.pull(1, wire.stored.getLast());
    expect(FAIL, "shop on c3 never got a", UNCONSUMED);
  }

  @ParameterizedTest
  @CsvSource({"1, true, PASS", "3, true, UNKNOWN", "1, false, UNKNOWN"})
  void shouldNeedTrafficAtTheFaultAndAfterIt(int idleSeconds, boolean resumes, Verdict verdict) {
    wire.send("a");
    wire.pass(idleSeconds);
    FaultSpan fault = new FaultSpan("kill", wire.nanos, wire.nanos, wire.nanos);
    if (resumes) {
      wire.send("b");
    }
    assertThat(wire.judge(fault).with(wire.found).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "1603010200, it uses TLS",
    "474554202f, not RocketMQ's",
    "0000000400000009, malformed"
  })
  void shouldNameWhatItCannotRead(String bytes, String why) {
    wire.send("a");
    wire.connect("c2").request(ByteBuffer.wrap(HexFormat.of().parseHex(bytes)));
    expect(UNKNOWN, why);
  }

  @Test
  void shouldNoticeSendsPastTheLinks() {
    wire.send("a");
    wire.store("b");
    expect(UNKNOWN, "The topic orders has messages");
  }

  @Test
  void shouldSurviveAnyDamagedByte() throws Exception {
    for (byte[] seed : WireFuzzer.seeds()) {
      for (int at = 0; at < seed.length; at++) {
        byte[] input = seed.clone();
        input[at] = 0x7f;
        WireFuzzer.fuzzerTestOneInput(input);
      }
    }
  }

  @Test
  void shouldNotPassAConsumerThatStopsAfterAPermittedLoss() throws Exception {

    wire.join();
    wire.pull(0, wire.send("a"));
    wire.stored.clear();
    wire.send("b");
    expect(FAIL, "unknown: orders: shop was not seen to consume every queue", LOST, SKIPPED);
  }

  @Test
  void shouldNotCountARefusedSendBackAsConsumed() throws Exception {
    wire.join();
    MessageExt failed = wire.send("a");
    wire.pull(0, failed, wire.send("b"));
    wire.write(
        RequestCode.CONSUMER_SEND_MSG_BACK,
        0,
        new byte[0],
        "group",
        "shop",
        "offset",
        failed.getCommitLogOffset());
    wire.write(ResponseCode.SYSTEM_ERROR, 1, new byte[0]);
    expect(UNKNOWN, "no broker took back");
  }

  @Test
  void shouldNotPassAConsumerOfAnotherTopic() throws Exception {
    wire.fetch(RequestCode.POP_MESSAGE, "order", 0);
    wire.send("a");
    wire.demand(false, false);
    expect(UNKNOWN, "Nobody reads orders");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "14, 1"})
  void shouldNotPassAProducerThatAFailedSendHasEnded(int code, int gaps) {
    wire.send(code, wire.store("a"));
    wire.pass(40);
    wire.connect("c3");
    wire.send("b");
    FaultSpan fault = new FaultSpan("kill", wire.nanos, wire.nanos, wire.nanos);
    wire.send("c");
    assertThat(wire.judge(fault).unknown()).hasSize(gaps);
  }

  @Test
  void shouldNotPassAGroupToWhichNobodySends() throws Exception {
    wire.join();
    wire.pull(0, wire.send("a"));
    wire.group = "shipping";
    wire.topic = "paid";
    wire.join();
    expect(UNKNOWN, "shipping");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, ResponseCode.SLAVE_NOT_AVAILABLE})
  void shouldOweAStoredMessageThatHadNoSendOk(int code) throws Exception {
    wire.join();
    wire.pull(0, wire.send("a"));
    wire.send(code, wire.store("b"));
    wire.expect(FAIL, UNCONSUMED);
  }

  @Test
  void shouldNeedEachInstanceToSendAgain() {
    wire.send("a");
    wire.connect("c3");
    FaultSpan fault = new FaultSpan("kill", wire.nanos, wire.nanos, wire.nanos);
    wire.send("b");
    assertThat(wire.judge(fault).unknown()).singleElement().asString().contains("orders from c2");
  }

  @Test
  void shouldPassAConsumerThatSkipsARepeatedOrder() throws Exception {
    wire = new WireScript(true);
    wire.join();
    wire.pull(
        0,
        wire.send(ResponseCode.SYSTEM_ERROR, wire.store("a")),
        wire.send("a", "UNIQ_KEY", "other"));
    wire.print("a");
    wire.commit(2);
    expect(PASS, "none of 1");
  }

  @Test
  void shouldCreditASharedKeyInOrder() throws Exception {
    wire = new WireScript(true);
    wire.join();
    wire.pull(0, wire.send("a"), wire.send("a", "UNIQ_KEY", "paid"));
    wire.print("a");
    wire.commit(1);
    wire.connect("c2");
    wire.pull(1, wire.stored.getLast());
    wire.print("a");
    expect(PASS, "none of 2 acknowledged messages lost");
  }

  @Test
  void shouldForgetTheMembersAndGapsOfAnEarlierTest() throws Exception {
    wire.join();
    wire.link.request(ByteBuffer.allocate(4));
    wire.judge();
    wire.connect("c2");
    wire.join("two", "CLUSTERING", "paid");
    wire.send("a");
    wire.pull(0, wire.send("b", "TAGS", "paid"));
    expect(PASS, "lost");
  }

  @Test
  void shouldHideTheSecretsOfACommand() {
    var file = Map.of("command", List.of("shop", "--secret-key", "a", "db://u:b@host"));
    assertThat(
            Documents.strict("app.json", Documents.tree(file), ProgramSpec.class)
                .hidden()
                .services()
                .getFirst()
                .command())
        .containsExactly("shop", "--secret-key", "***", "db://***@host");
  }

  @Test
  void shouldWarnOfOneNameServerOnlyIfTheClientWouldHaveMovedOn() {
    wire.send("a");
    wire.events.add(new SameNameServer(wire.nanos));
    expect(PASS, "NAMESRV_ADDR");
    wire.send("b");
    wire.events.add(1, new ClientSeen(0, new WireSource(9, "c2", "ns0"), "Cpp"));
    assertThat(wire.expect(PASS).warnings()).isEmpty();
  }
}
