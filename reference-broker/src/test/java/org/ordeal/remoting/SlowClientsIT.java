package org.ordeal.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

/** Clients that stall or idle are closed in time, and the others are served. */
class SlowClientsIT extends EchoServer {

  @Test
  void shouldCloseOnAFrameThatNeverEnds() throws Exception {
    isClosedAfter(frame(3 << 20, 100, new byte[1000]));
  }

  @Test
  void shouldNotReadFromAClientThatNeverReads() throws Exception {
    var bytes = new ByteArrayOutputStream();
    var header = "{\"code\":1,\"flag\":0,\"language\":\"JAVA\",\"opaque\":1,\"version\":0}";
    for (int i = 0; i < 2000; i++) {
      bytes.writeBytes(
          frame(4 + header.length(), header.length(), header.getBytes(StandardCharsets.UTF_8)));
    }
    try (var socket = dial()) {
      var writer =
          Thread.startVirtualThread(
              () -> {
                try {
                  for (int i = 0; i < 50; i++) {
                    socket.getOutputStream().write(bytes.toByteArray());
                  }
                } catch (IOException e) {
                  // The server gave this client up.
                }
              });
      var client = socket.getLocalSocketAddress();
      await()
          .atMost(Duration.ofSeconds(60))
          .until(
              () ->
                  served.get() > 0
                      && server.connections().stream()
                          .noneMatch(open -> client.equals(open.remoteAddress())));
      writer.join();
      // 100,000 requests were sent; with 64 KiB an answer they would have taken 6 GiB.
      assertThat(served.get()).isLessThan(20_000);
    }
    othersAreServed();
  }

  @Test
  void shouldAdmitLargeFramesOneAfterTheOtherWithinTheBudget() throws Exception {
    var sockets = new ArrayList<Socket>();
    try {
      var half = frame(3 << 20, 60, new byte[1 << 20]);
      for (int i = 0; i < 8; i++) {
        var socket = dial();
        sockets.add(socket);
        var _ =
            Thread.startVirtualThread(
                () -> {
                  try {
                    socket.getOutputStream().write(half);
                  } catch (IOException e) {
                    // Closed when its time was over.
                  }
                });
      }
      othersAreServed();
      await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() -> assertThat(server.connections().size()).isLessThanOrEqualTo(1));
      othersAreServed();
    } finally {
      for (var socket : sockets) {
        socket.close();
      }
    }
  }

  @Test
  void shouldServeBesideAThousandIdleConnections() throws Exception {
    var sockets = new ArrayList<Socket>();
    try {
      for (int i = 0; i < 1000; i++) {
        sockets.add(dial());
      }
      othersAreServed();
      await().atMost(Duration.ofSeconds(60)).until(() -> server.connections().size() == 1001);
    } finally {
      for (var socket : sockets) {
        socket.close();
      }
    }
  }
}
