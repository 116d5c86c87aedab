package org.ordeal.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.ordeal.remoting.protocol.Command;

/** A server with small limits for each test, and raw connections to it. */
@SuppressWarnings("NullAway.Init") // set before each test
abstract class EchoServer {
  private static final Limits LIMITS =
      new Limits(
          4 << 20,
          1 << 20,
          3000,
          8 << 20,
          Duration.ofSeconds(2),
          Duration.ofSeconds(60),
          Duration.ofSeconds(2),
          256 << 10);

  private EventLoops loops;
  RemotingServer server;
  private RemotingClient client;
  final AtomicInteger served = new AtomicInteger();

  @BeforeEach
  void start() throws IOException {
    loops = new EventLoops(2);
    server =
        RemotingServer.listen(
            loops,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            LIMITS,
            exchange -> {
              served.incrementAndGet();
              exchange.reply(
                  Command.success(exchange.request().fields()).withBody(new byte[64 << 10]));
            },
            _ -> {});
    client = new RemotingClient(loops, Limits.DEFAULT, Duration.ofSeconds(5));
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
    loops.close();
  }

  Socket dial() throws IOException {
    var socket = new Socket(InetAddress.getLoopbackAddress(), server.address().getPort());
    socket.setSoTimeout(20_000);
    return socket;
  }

  void othersAreServed() throws Exception {
    var answer =
        client
            .ask(
                "127.0.0.1:" + server.address().getPort(),
                Command.request(1, Map.of("key", "value")),
                Duration.ofSeconds(20))
            .get(30, TimeUnit.SECONDS);
    assertThat(answer.fields()).containsEntry("key", "value");
  }

  static byte[] frame(int length, int headerWord, byte[] rest) throws IOException {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeInt(length);
    out.writeInt(headerWord);
    out.write(rest);
    return bytes.toByteArray();
  }

  void isClosedAfter(byte[] bytes) throws Exception {
    try (var socket = dial()) {
      socket.getOutputStream().write(bytes);
      socket.getOutputStream().flush();
      int read;
      try {
        read = socket.getInputStream().read();
      } catch (java.net.SocketException e) {
        read = -1;
      }
      assertThat(read).as("the connection is closed").isEqualTo(-1);
    }
    othersAreServed();
  }
}
