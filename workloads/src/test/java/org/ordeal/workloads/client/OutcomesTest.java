package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.client.producer.SendStatus;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.exception.RemotingConnectException;
import org.apache.rocketmq.remoting.exception.RemotingSendRequestException;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.apache.rocketmq.remoting.exception.RemotingTooMuchRequestException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.workloads.client.SendOutcome.Certainty;

class OutcomesTest {

  @ParameterizedTest
  @CsvSource({
    "40300, no writable queue, FAILED",
    "40800, time-out, INDETERMINATE",
    "42900, busy, FAILED",
    "42900, [OUTCOME_UNKNOWN] busy, INDETERMINATE",
    "50001, [NOT_STORED] no leader, FAILED",
    "50001, response-code=40000] of somebody else, INDETERMINATE",
    "50400, time-out, INDETERMINATE",
    "50002, no slave, WEAKER",
    "50401, not flushed, WEAKER",
    "50402, not copied, WEAKER"
  })
  void shouldKnowWhatTheCodesOfAProxyProve(int code, String remark, Certainty kind) {
    String message = "[request-id=7, response-code=%d] %s".formatted(code, remark);
    assertThat(Outcomes.ofGrpc(new Exception(message)).kind()).isEqualTo(kind);
  }

  @Test
  void shouldTrustOnlyARefusedConnectionAmongTheErrorsOfGrpc() {
    assertThat(Outcomes.ofGrpc(new Exception("UNAVAILABLE", new ConnectException())).kind())
        .isEqualTo(Certainty.FAILED);
    assertThat(Outcomes.ofGrpc(new Exception("UNAVAILABLE", new Exception("reset"))).kind())
        .isEqualTo(Certainty.INDETERMINATE);
  }

  @Test
  void shouldAcknowledgeOnlySendOk() {
    assertThat(Outcomes.of(SendStatus.SEND_OK).kind()).isEqualTo(Certainty.ACKNOWLEDGED);
  }

  @ParameterizedTest
  @EnumSource(value = SendStatus.class, names = "SEND_OK", mode = EnumSource.Mode.EXCLUDE)
  void shouldHoldEveryOtherStatusToBeWeaker(SendStatus status) {
    assertThat(Outcomes.of(status)).isEqualTo(new SendOutcome(Certainty.WEAKER, status.name()));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 13, 16, 17, 26, 29, 215, 501, 1500})
  void shouldKnowTheCodesThatProveThatNothingWasStored(int code) {
    assertThat(Outcomes.of(new MQBrokerException(code, "no")).kind()).isEqualTo(Certainty.FAILED);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 1, 4, 10, 14, 15, 205, 1501, 2007, 99_999})
  void shouldNotTrustAnyOtherCode(int code) {
    assertThat(Outcomes.of(new MQBrokerException(code, "hm")).kind())
        .isEqualTo(Certainty.INDETERMINATE);
  }

  @Test
  void shouldTakeTheReferenceBrokersWordForWhatItKnows() {
    assertThat(Outcomes.ofCode(1, "[NOT_STORED] The header field e is missing.").kind())
        .isEqualTo(Certainty.FAILED);
    assertThat(Outcomes.ofCode(1, "The header field e is missing.").kind())
        .isEqualTo(Certainty.INDETERMINATE);
    assertThat(Outcomes.ofCode(14, "[NOT_STORED] not leader: n1 leads").kind())
        .isEqualTo(Certainty.FAILED);
    assertThat(Outcomes.ofCode(14, "service not available now").kind())
        .isEqualTo(Certainty.INDETERMINATE);
    assertThat(Outcomes.ofCode(2, "[OUTCOME_UNKNOWN] leadership was lost").kind())
        .isEqualTo(Certainty.INDETERMINATE);
    assertThat(Outcomes.ofCode(1, null).kind()).isEqualTo(Certainty.INDETERMINATE);
  }

  @Test
  void shouldKnowThatNothingWasSentWithoutAConnection() {
    assertThat(Outcomes.of(new RemotingConnectException("n0:10911")).kind())
        .isEqualTo(Certainty.FAILED);
    assertThat(Outcomes.of(new RemotingTooMuchRequestException("call timeout")).kind())
        .isEqualTo(Certainty.FAILED);
  }

  @Test
  void shouldNotKnowAfterATimeOutOrABrokenConnection() {
    assertThat(Outcomes.of(new RemotingTimeoutException("n0", 3000)).kind())
        .isEqualTo(Certainty.INDETERMINATE);
    assertThat(
            Outcomes.of(new RemotingSendRequestException("n0", new IllegalStateException())).kind())
        .isEqualTo(Certainty.INDETERMINATE);
    assertThat(Outcomes.of(new RemotingCommandException("odd answer")).kind())
        .isEqualTo(Certainty.INDETERMINATE);
    assertThat(Outcomes.of(new InterruptedException()).kind()).isEqualTo(Certainty.INDETERMINATE);
    assertThat(Outcomes.of(new IllegalStateException("bug")).kind())
        .isEqualTo(Certainty.INDETERMINATE);
  }

  @Test
  void shouldJudgeAClientExceptionByItsCause() {
    assertThat(Outcomes.of(new MQClientException("The broker[b] not exist", null)).kind())
        .isEqualTo(Certainty.FAILED);
    assertThat(
            Outcomes.of(
                    new MQClientException(
                        "Send [1] times, still failed", new RemotingTimeoutException("n0", 3000)))
                .kind())
        .isEqualTo(Certainty.INDETERMINATE);
    assertThat(
            Outcomes.of(
                    new MQClientException(
                        "Send [1] times, still failed", new RemotingConnectException("n0")))
                .kind())
        .isEqualTo(Certainty.FAILED);
  }

  @Test
  void shouldKeepTheReasonShortAndOnOneLine() {
    SendOutcome outcome = Outcomes.ofCode(1, "x".repeat(1000) + "\nsecond line");

    assertThat(outcome.reason()).hasSizeLessThan(200).doesNotContain("\n").startsWith("1 SYSTEM");
  }

  @Test
  void shouldNameTheCauseThatAProducerHasWrapped() {
    var wrapped =
        new MQClientException("Send [1] times, still failed", new RemotingConnectException("n0"));

    assertThat(Outcomes.of(wrapped).reason()).startsWith("RemotingConnectException");
  }
}
