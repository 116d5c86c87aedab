package org.ordeal.faults.toxiproxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.ordeal.faults.toxiproxy.TestConnection.Ending;

/** A proxy beside a machine without power. */
@Timeout(120)
class SilenceTest {
  private static final String LINK = "link";
  private static final Duration A_WHILE = Duration.ofMillis(200);
  private static final Duration NEVER = Duration.ofDays(1);

  private EmbeddedToxiproxy toxiproxy;
  private ServerSocket upstream;
  private Proxy proxy;

  @BeforeEach
  void start() throws IOException {
    toxiproxy = EmbeddedToxiproxy.start("127.0.0.1", 0);
    upstream = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
    proxy =
        new ToxiproxyClient(toxiproxy.host(), toxiproxy.port())
            .createProxy(LINK, "127.0.0.1:0", "127.0.0.1:" + upstream.getLocalPort());
  }

  @AfterEach
  void stop() throws IOException {
    upstream.close();
    toxiproxy.close();
  }

  private Socket accept(TestConnection client) throws IOException {
    client.send("a");
    Socket served = upstream.accept();
    assertThat(served.getInputStream().read()).isEqualTo('a');
    return served;
  }

  @Test
  void shouldNeitherCloseNorRefuseUntilTheUpstreamIsBack() throws IOException {
    try (TestConnection old = TestConnection.to(proxy)) {
      try (Socket served = accept(old)) {
        toxiproxy.silence(LINK, ProxySide.UPSTREAM, NEVER);
        served.getOutputStream().write('b');
      }
      upstream.close();
      try (TestConnection fresh = TestConnection.to(proxy)) {
        old.send("c");
        fresh.send("d");
        assertThat(old.silentFor(A_WHILE)).isTrue();
        assertThat(fresh.silentFor(A_WHILE)).isTrue();

        toxiproxy.endSilence(LINK, ProxySide.UPSTREAM);

        assertThat(old.awaitEnd()).isEqualTo(Ending.RESET);
        assertThat(fresh.awaitEnd()).isEqualTo(Ending.RESET);
      }
    }
    try (TestConnection refused = TestConnection.to(proxy)) {
      assertThat(refused.awaitEnd()).isEqualTo(Ending.CLOSED);
    }
  }

  @Test
  void shouldEndOnlyANewConnectionWhenItsDialWouldHaveTimedOut() throws IOException {
    try (TestConnection old = TestConnection.to(proxy);
        Socket _ = accept(old)) {
      toxiproxy.silence(LINK, ProxySide.UPSTREAM, A_WHILE);
      long begun = System.nanoTime();
      try (TestConnection fresh = TestConnection.to(proxy)) {
        assertThat(fresh.awaitEnd()).isEqualTo(Ending.RESET);
      }

      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThanOrEqualTo(A_WHILE);
      assertThat(old.silentFor(A_WHILE)).isTrue();
    }
  }

  @Test
  void shouldHideTheEndOfAClientAndPassNewConnections() throws IOException {
    try (TestConnection dying = TestConnection.to(proxy);
        Socket served = accept(dying)) {
      toxiproxy.silence(LINK, ProxySide.CLIENT, NEVER);
      dying.socket().close();

      served.setSoTimeout((int) A_WHILE.toMillis());
      assertThatThrownBy(served.getInputStream()::read).isInstanceOf(SocketTimeoutException.class);
      // Another fault may probe this link.
      try (TestConnection probe = TestConnection.to(proxy)) {
        accept(probe).close();
      }

      toxiproxy.endSilence(LINK, ProxySide.CLIENT);

      served.setSoTimeout(0);
      assertThatThrownBy(served.getInputStream()::read).isInstanceOf(SocketException.class);
    }
  }

  @Test
  void shouldStaySilentWhenAPartitionHealsOrTheOtherMachineReturns() throws IOException {
    try (TestConnection old = TestConnection.to(proxy)) {
      try (Socket _ = accept(old)) {
        var partition = proxy.toxics().timeout("partition", ToxicDirection.DOWNSTREAM, 0);
        toxiproxy.silence(LINK, ProxySide.UPSTREAM, NEVER);
        partition.remove();
      }
      assertThat(old.silentFor(A_WHILE)).isTrue();
    }
    upstream.close();
    toxiproxy.silence(LINK, ProxySide.CLIENT, NEVER);
    toxiproxy.endSilence(LINK, ProxySide.CLIENT);

    try (TestConnection fresh = TestConnection.to(proxy)) {
      assertThat(fresh.silentFor(A_WHILE)).isTrue();
    }
  }
}
