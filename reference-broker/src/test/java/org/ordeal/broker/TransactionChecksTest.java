package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.Bodies;
import org.ordeal.remoting.protocol.RequestCode;

class TransactionChecksTest {
  @TempDir private Path directory;

  @Test
  void shouldAskAnotherProducerIfOneNeverAnswers() throws Exception {
    var settings = "transactionTimeOut=10\ntransactionCheckInterval=50\ntransactionCheckMax=2\n";
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, settings);
        var requests = new Requests();
        var one = silentProducer(cluster.broker(0), "one");
        var other = silentProducer(cluster.broker(0), "other")) {
      await().until(() -> cluster.node(0).clients().producerGroup("producers").size() == 2);
      assertThat(requests.createTopic(cluster.broker(0), "paid", 1).code()).isZero();
      var half = Map.of("TRAN_MSG", "true", "PGROUP", "producers", "UNIQ_KEY", "7F000001");
      assertThat(requests.send(cluster.broker(0), "paid", "order", half).code()).isZero();

      var replica = cluster.node(0).replica();
      cluster.clock().advanceUntil(() -> replica.maxOffset(Topics.CHECKED_TOO_OFTEN, 0) == 1);

      await("a question to each")
          .until(
              () -> one.getInputStream().available() > 0 && other.getInputStream().available() > 0);
    }
  }

  /** The clock goes back before the first question, or after it. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldGoOnAskingWhenTheClockGoesBack(int seconds) throws Exception {
    var settings = "transactionTimeOut=10\ntransactionCheckInterval=50\ntransactionCheckMax=2\n";
    try (var cluster = TestCluster.withManualClock(directory, 1, 1, settings);
        var requests = new Requests()) {
      assertThat(requests.createTopic(cluster.broker(0), "paid", 1).code()).isZero();
      var half = Map.of("TRAN_MSG", "true", "PGROUP", "producers", "UNIQ_KEY", "7F000001");
      assertThat(requests.send(cluster.broker(0), "paid", "order", half).code()).isZero();
      cluster.clock().advance(Duration.ofSeconds(seconds));

      cluster.clock().advance(Duration.ofHours(-1));

      var replica = cluster.node(0).replica();
      assertThat(replica.maxOffset(Topics.CHECKED_TOO_OFTEN, 0)).isZero();
      cluster.clock().advanceUntil(() -> replica.maxOffset(Topics.CHECKED_TOO_OFTEN, 0) == 1);
    }
  }

  /** Sends a heartbeat that wants no answer. */
  private static Socket silentProducer(Broker broker, String id) throws IOException {
    var header =
        Bodies.write(
            Bodies.object()
                .put("code", RequestCode.HEART_BEAT)
                .put("flag", 2)
                .put("opaque", 1)
                .put("language", "JAVA"));
    var heartbeat = Bodies.object().put("clientID", id);
    heartbeat.putArray("producerDataSet").addObject().put("groupName", "producers");
    var body = Bodies.write(heartbeat);
    var socket = new Socket(InetAddress.getLoopbackAddress(), broker.address().getPort());
    var out = new DataOutputStream(socket.getOutputStream());
    out.writeInt(Integer.BYTES + header.length + body.length);
    out.writeInt(header.length);
    out.write(header);
    out.write(body);
    return socket;
  }
}
