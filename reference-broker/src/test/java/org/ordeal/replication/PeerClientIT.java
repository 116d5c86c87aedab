package org.ordeal.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ordeal.timing.Polling.await;

import com.alipay.remoting.Url;
import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerClientIT {
  private static final int ANSWER_MILLIS = 10_000;

  private Endpoint endpoint;
  private BoltRpcServer server;
  private PeerClient client;

  @BeforeEach
  void listens() throws IOException {
    int port;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    endpoint = new Endpoint("127.0.0.1", port);
    server = new BoltRpcServer(new RpcServer("127.0.0.1", port, true));
    server.registerProcessor(
        new RpcProcessor<String>() {
          @Override
          public void handleRequest(RpcContext context, String request) {
            context.sendResponse(request);
          }

          @Override
          public String interest() {
            return String.class.getName();
          }
        });
    assertThat(server.init(null)).isTrue();
    client = (PeerClient) RpcFactoryHelper.rpcFactory().createRpcClient();
    assertThat(client.init(new RpcOptions())).isTrue();
  }

  @AfterEach
  void leavesNothing() {
    client.shutdown();
    server.shutdown();
  }

  @Test
  void shouldCallAPeerAndKeepItsConnection() throws Exception {
    assertThat(client.invokeSync(endpoint, "one", ANSWER_MILLIS)).isEqualTo("one");
    var first = client.getRpcClient().getConnection(endpoint.toString(), ANSWER_MILLIS);
    assertThat(client.invokeSync(endpoint, "two", ANSWER_MILLIS)).isEqualTo("two");
    assertThat(client.getRpcClient().getConnection(endpoint.toString(), ANSWER_MILLIS))
        .isSameAs(first);
  }

  /** With JRaft's limit of unsent bytes, a burst of entries made the next heartbeat fail. */
  @Test
  void shouldTakeAHeartbeatBehindABurstThatThePeerHasNotReadYet() throws Exception {
    try (var deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var peer = new Endpoint("127.0.0.1", deaf.getLocalPort());
      var connection = client.getRpcClient().getConnection(peer.toString(), ANSWER_MILLIS);
      var entries = "x".repeat(8 << 20);
      for (int request = 0; request < 3; request++) {
        client.invokeAsync(peer, entries, (_, _) -> {}, ANSWER_MILLIS);
        connection.getChannel().eventLoop().submit(() -> {}).sync(); // It is encoded by now.
      }

      assertThatCode(() -> client.invokeAsync(peer, "heartbeat", (_, _) -> {}, ANSWER_MILLIS))
          .doesNotThrowAnyException();
    }
  }

  /** State left by a connection that its peer closed before bolt had bound it. */
  @Test
  void shouldGiveUpADeadConnectionThatBoltKeeps() throws Exception {
    var bolt = client.getRpcClient();
    assertThat(client.invokeSync(endpoint, "one", ANSWER_MILLIS)).isEqualTo("one");
    var url = new Url(endpoint.toString(), endpoint.getIp(), endpoint.getPort());
    var dead = bolt.createStandaloneConnection(endpoint.toString(), ANSWER_MILLIS);
    dead.getChannel().close().sync();
    await().until(() -> !dead.isFine());
    var connections = bolt.getConnectionManager();
    for (var known : connections.getAll(url.getUniqueKey())) {
      connections.add(dead, url.getUniqueKey());
      connections.remove(known);
    }
    connections.add(dead, url.getUniqueKey());
    assertThat(connections.getAll(url.getUniqueKey())).containsOnly(dead);
    assertThatThrownBy(() -> client.invokeSync(endpoint, "two", ANSWER_MILLIS))
        .isInstanceOf(RemotingException.class);

    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptionsInstanceOf(RemotingException.class)
        .until(() -> "three".equals(client.invokeSync(endpoint, "three", ANSWER_MILLIS)));
  }
}
