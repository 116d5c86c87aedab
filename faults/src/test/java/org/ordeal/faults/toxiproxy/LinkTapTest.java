package org.ordeal.faults.toxiproxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.ordeal.faults.toxiproxy.link.LinkTap;

class LinkTapTest {
  /** Forwards a request twice, and no answer but its own. */
  private static final class DoublingTap implements LinkTap {
    final CountDownLatch closed = new CountDownLatch(1);
    private final CompletableFuture<LinkEnds> ends = new CompletableFuture<>();

    @Override
    public boolean takesOver(LinkEnds both) {
      return ends.complete(both);
    }

    @Override
    public void request(ByteBuffer bytes) {
      ends.join().server().accept(new byte[] {bytes.get(0), bytes.get(0)});
    }

    @Override
    public void answer(ByteBuffer bytes) {
      ends.join().client().accept(new byte[] {9});
    }

    @Override
    public void closed() {
      closed.countDown();
    }
  }

  @Test
  void shouldPassOnlyWhatATapThatTakesOverForwards() throws Exception {
    DoublingTap tap = new DoublingTap();
    try (var server = EmbeddedToxiproxy.start("127.0.0.1", 0);
        var broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var link =
          new ToxiproxyClient(server.host(), server.port())
              .createProxy("link", "127.0.0.1:0", "127.0.0.1:" + broker.getLocalPort());
      server.tap("link", () -> tap);
      try (Socket client =
              new Socket(
                  broker.getInetAddress(), Integer.parseInt(link.getListen().split(":")[1]));
          Socket served = broker.accept()) {
        client.getOutputStream().write(1);
        assertThat(served.getInputStream().readNBytes(2)).containsExactly(1, 1);
        served.getOutputStream().write(2);
        assertThat(client.getInputStream().read()).isEqualTo(9);
        assertThat(tap.closed.getCount()).isOne();
      }
      assertThat(tap.closed.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @Test
  void shouldShowRequestsBeforeTheToxicsAndAnswersAfterThem() throws IOException {
    List<String> seen = new CopyOnWriteArrayList<>();
    try (var server = EmbeddedToxiproxy.start("127.0.0.1", 0);
        var broker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var link =
          new ToxiproxyClient(server.host(), server.port())
              .createProxy("link", "127.0.0.1:0", "127.0.0.1:" + broker.getLocalPort());
      link.toxics().limitData("cut", ToxicDirection.DOWNSTREAM, 2);
      server.tap(
          "link",
          () ->
              new LinkTap() {
                @Override
                public void request(ByteBuffer bytes) {
                  seen.add(UTF_8.decode(bytes).toString());
                }

                @Override
                public void answer(ByteBuffer bytes) {
                  request(bytes);
                }
              });
      try (Socket client =
              new Socket(
                  broker.getInetAddress(), Integer.parseInt(link.getListen().split(":")[1]));
          Socket served = broker.accept()) {
        client.getOutputStream().write("send".getBytes(UTF_8));
        assertThat(served.getInputStream().readNBytes(4)).asString().isEqualTo("send");
        served.getOutputStream().write("OKAY".getBytes(UTF_8));
        assertThat(client.getInputStream().readAllBytes()).asString().isEqualTo("OK");
      }
    }
    assertThat(String.join("", seen)).isEqualTo("sendOK");
  }
}
