package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLEngine;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.netty.TlsHelper;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.workloads.control.Layout;

/** Tests what the clients put on the wire, against a node that is NameServer and broker. */
@Timeout(120)
class SenderIT {
  private static final long PATIENCE_MILLIS = 30_000;

  /** First byte of a TLS handshake. */
  private static final int HANDSHAKE = 22;

  private static final ClusterAccess ACCOUNT =
      new ClusterAccess(
          false, new ClusterAccess.Credentials("auditor", "secret", null), "g", "t0", 0);

  /** The sends and the questions for a configuration; all are refused. */
  private final BlockingQueue<RemotingCommand> requests = new LinkedBlockingQueue<>();

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final NettyRemotingServer server = new NettyRemotingServer(loopback());

  @BeforeEach
  void start() {
    server.registerDefaultProcessor(new Node(), threads);
    server.start();
  }

  @AfterEach
  void stop() {
    server.shutdown();
    threads.shutdownNow();
  }

  @Test
  void shouldCompressFromFourKibibytesOnAsTheClientDoesByDefault() throws Exception {
    assertThat(send(ClusterAccess.OWN, 4_095).getBody()).hasSize(4_095);
    assertThat(send(ClusterAccess.OWN, 4_096).getBody().length).isNotEqualTo(4_096);
  }

  @Test
  void shouldNameTheNodeThatTheProducerAddressedAndNoneWithoutARoute() throws Exception {
    try (Sender sender = sender(ClusterAccess.OWN)) {
      Layout.Queue queue = new Layout.Queue("t0", "g0", 0);
      Message body = new WholeMessage("a", 128).to("t0");
      assertThat(sender.send(queue, body, PATIENCE_MILLIS).node()).isEqualTo("127.0.0.1");
      assertThat(sender.send(new Layout.Queue("t0", "g1", 0), body, PATIENCE_MILLIS).node())
          .isNull();
      assertThat(sender.sendBatch(queue, List.of(body, body), PATIENCE_MILLIS).node())
          .isEqualTo("127.0.0.1");
    }
  }

  @Test
  void shouldGiveEveryFourthSendTheLongerTimeout() throws Exception {
    try (Sender sender = sender(ClusterAccess.OWN)) {
      sender.addLongTimeout(PATIENCE_MILLIS);
      for (int i = 0; i < 8; i++) {
        // The client gives up before it sends, unless it has the longer timeout.
        sender.send(new Layout.Queue("t0", "g0", 0), new WholeMessage("a", 1).to("t0"), -1);
      }
    }
    assertThat(requests).hasSize(2);
  }

  @Test
  void shouldSignSendsOnlyWithAnAccount() throws Exception {
    assertThat(send(ClusterAccess.OWN, 128).getExtFields()).doesNotContainKey("Signature");
    assertSigned(send(ACCOUNT, 128));
  }

  @Test
  void shouldSignQuestionsToABroker() throws Exception {
    try (BrokerWire wire = new BrokerWire(ACCOUNT)) {
      assertThatThrownBy(() -> wire.brokerConfig(address(), PATIENCE_MILLIS))
          .isInstanceOf(MQBrokerException.class);
    }
    assertSigned(requests.take());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldBeginWithAHandshakeOnlyWhereTlsIsAskedFor(boolean tls) throws Exception {
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        BrokerWire wire = new BrokerWire(new ClusterAccess(tls, null, "g", "t0", 0))) {
      Future<?> _ =
          threads.submit(
              () -> wire.brokerConfig("127.0.0.1:" + listener.getLocalPort(), PATIENCE_MILLIS));
      try (Socket client = listener.accept()) {
        assertThat(client.getInputStream().read()).isEqualTo(tls ? HANDSHAKE : 0);
      }
    }
  }

  @Test
  void shouldNotDemandAHostNameThatApachesClientNeverGives() throws Exception {
    assertThat(ClusterAccess.own(true, null).tls()).isTrue();

    SSLEngine engine = TlsHelper.buildSslContext(true).newEngine(ByteBufAllocator.DEFAULT);

    assertThat(engine.getSSLParameters().getEndpointIdentificationAlgorithm()).isNull();
  }

  private static void assertSigned(RemotingCommand request) {
    assertThat(request.getExtFields())
        .containsEntry("AccessKey", "auditor")
        .containsKey("Signature")
        .doesNotContainValue("secret");
  }

  private RemotingCommand send(ClusterAccess access, int bytes) throws Exception {
    try (Sender sender = sender(access)) {
      sender.send(
          new Layout.Queue("t0", "g0", 0), new WholeMessage("a", bytes).to("t0"), PATIENCE_MILLIS);
    }
    return requests.take();
  }

  private Sender sender(ClusterAccess access) throws MQClientException {
    return new Sender("c0", List.of(address()), access, new AnswerGuard(access.signer(), _ -> {}));
  }

  private String address() {
    return "127.0.0.1:" + server.localListenPort();
  }

  static NettyServerConfig loopback() {
    NettyServerConfig config = new NettyServerConfig();
    config.setBindAddress("127.0.0.1");
    config.setListenPort(0);
    return config;
  }

  private final class Node implements NettyRequestProcessor {
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand asked) {
      RemotingCommand answer =
          RemotingCommand.createResponseCommand(ResponseCode.NO_PERMISSION, "not in this test");
      switch (asked.getCode()) {
        case RequestCode.GET_ROUTEINFO_BY_TOPIC -> {
          answer.setCode(ResponseCode.SUCCESS);
          answer.setBody(
              """
              {"brokerDatas":[{"brokerName":"g0","cluster":"c","brokerAddrs":{"0":"%s"}}],
               "queueDatas":[{"brokerName":"g0","perm":6,"readQueueNums":1,"writeQueueNums":1}]}
              """
                  .formatted(address())
                  .getBytes(StandardCharsets.UTF_8));
        }
        case RequestCode.SEND_MESSAGE_V2, RequestCode.GET_BROKER_CONFIG -> requests.add(asked);
        default -> {}
      }
      answer.setOpaque(asked.getOpaque());
      return answer;
    }

    @Override
    public boolean rejectRequest() {
      return false;
    }
  }
}
