package org.ordeal.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RouteGatewayTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path directory;

  /** A NameServer that has one answer to everything. */
  private static void answer(ServerSocket server, String body) {
    try (Socket client = server.accept()) {
      DataInputStream in = new DataInputStream(client.getInputStream());
      in.readNBytes(in.readInt());
      byte[] header = "{\"code\":0}".getBytes(StandardCharsets.UTF_8);
      byte[] text = body.getBytes(StandardCharsets.UTF_8);
      client
          .getOutputStream()
          .write(
              ByteBuffer.allocate(8 + header.length + text.length)
                  .putInt(4 + header.length + text.length)
                  .putInt(header.length)
                  .put(header)
                  .put(text)
                  .array());
      // The client hangs up first.
      int _ = client.getInputStream().read();
    } catch (IOException over) {
      // The test has ended.
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket nobody = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      return nobody.getLocalPort();
    }
  }

  @Test
  void shouldReplaceNamesByAddressesAndPassOverADeadNameServer() throws Exception {
    Path hosts =
        Files.writeString(
            directory.resolve("hosts"),
            "127.0.0.1 localhost\n127.9.1.10 n0\n127.0.0.1 ns0\n127.0.0.1 ns1\n");
    int nobody = freePort();
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.ofVirtual()
          .start(
              () ->
                  answer(
                      server, "{\"brokerAddrs\":{0:\"n0:10911\",1:\"other:1\"},\"name\":\"n0\"}"));
      try (RouteGateway gateway =
          RouteGateway.open(
              hosts, "ns0:" + nobody + ";ns1:" + server.getLocalPort(), address -> address)) {
        String[] address = gateway.address().split(":", 2);
        WireCommand answer =
            WireConnection.call(
                WireEndpoint.plain(new InetSocketAddress(address[0], Integer.parseInt(address[1]))),
                RequestCode.GET_BROKER_CLUSTER_INFO,
                Map.of(),
                new byte[0],
                TIMEOUT);
        assertThat(answer.text())
            .isEqualTo("{\"brokerAddrs\":{0:\"127.9.1.10:10911\",1:\"other:1\"},\"name\":\"n0\"}");
      }
    }
  }
}
