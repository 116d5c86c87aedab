package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;

/** Offsets and topics in which the broker keeps its own state: no client may change them. */
@SuppressWarnings("NullAway.Init") // set before all
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OwnStateTest {
  private TestCluster cluster;
  private Requests requests;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    cluster = TestCluster.withManualClock(directory, 1, 1, "");
    requests = new Requests();
    assertThat(requests.createTopic(cluster.broker(0), "orders", 1).code()).isZero();
  }

  @AfterAll
  void stop() {
    if (requests != null) {
      requests.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        RequestCode.UPDATE_CONSUMER_OFFSET,
        RequestCode.PULL_MESSAGE,
        RequestCode.POP_MESSAGE,
        RequestCode.INVOKE_BROKER_TO_RESET_OFFSET,
        RequestCode.CLONE_GROUP_OFFSET,
        RequestCode.DELETE_SUBSCRIPTIONGROUP
      })
  void shouldRefuseToChangeItsOwnOffsets(int code) throws Exception {
    for (var own : List.of("SCHEDULE", "TIMER", "TRANS", "LOCK_g")) {
      var answer = ask(code, "CID_RMQ_SYS_" + own);
      assertThat(answer.code()).as(answer.remark()).isEqualTo(ResponseCode.NO_PERMISSION);
    }
    var answer = ask(code, "CID_RMQ_SYS_OF_A_TOOL");
    assertThat(answer.code())
        .as(answer.remark())
        .isIn(0, ResponseCode.PULL_NOT_FOUND, ResponseCode.POLLING_TIMEOUT);
  }

  private Command ask(int code, String group) throws Exception {
    return ask(code, group, -1);
  }

  /** Sends the fields of all these requests. */
  private Command ask(int code, String group, long offset) throws Exception {
    var fields =
        """
        consumerGroup %1$s group %1$s groupName %1$s srcGroup other destGroup %1$s topic orders
        queueId 0 queueOffset 0 commitOffset 1000 sysFlag 5 subscription * maxMsgNums 1
        invisibleTime 1000 initMode 0 cleanOffset true delayLevel 1 offset %2$d
        """
            .formatted(group, offset);
    return requests.ask(cluster.broker(0), code, fields.split("\\s+"));
  }

  /** The name of a group becomes part of a property of its retries. */
  @ParameterizedTest
  @ValueSource(ints = {RequestCode.CONSUMER_SEND_MSG_BACK, RequestCode.POP_MESSAGE})
  void shouldNotLetTheNameOfAGroupChooseTheTopicOfARetry(int code) throws Exception {
    requests.createTopic(cluster.broker(0), "other", 1);
    var group = "g\u0002REAL_TOPIC\u0001" + Topics.HALF_DONE + "\u0002";
    var sent = requests.send(cluster.broker(0), "other", "5", Map.of());
    var offset = StoredMessage.offsetOf(sent.fields().getOrDefault("msgId", ""));

    assertThat(ask(code, group, offset).code())
        .isEqualTo(ResponseCode.SUBSCRIPTION_GROUP_NOT_EXIST);
  }

  @ParameterizedTest
  @ValueSource(strings = {Topics.TIMER_ENDED, Topics.TIMER, Topics.HALF_DONE})
  void shouldRefuseToDeleteItsOwnTopics(String topic) throws Exception {
    var answer =
        requests.ask(cluster.broker(0), RequestCode.DELETE_TOPIC_IN_BROKER, "topic", topic);
    assertThat(answer.code()).isEqualTo(ResponseCode.INVALID_PARAMETER);
  }
}
