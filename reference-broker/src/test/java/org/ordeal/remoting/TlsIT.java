package org.ordeal.remoting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.ordeal.remoting.protocol.Command;

/** Plain and encrypted connections to one port. */
@SuppressWarnings("NullAway.Init") // set by each test
@Isolated // It sets system properties.
class TlsIT {
  private static final byte[] HEADER = "{\"code\":1,\"opaque\":7}".getBytes(StandardCharsets.UTF_8);

  private EventLoops loops;
  private RemotingServer server;

  private void listen() throws IOException {
    loops = new EventLoops(2);
    server =
        RemotingServer.listen(
            loops,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            Limits.DEFAULT,
            exchange -> exchange.reply(Command.success(new byte[256 << 10])),
            _ -> {});
  }

  @AfterEach
  void stop() {
    List.of("tls.server.mode", "tls.server.certPath", "tls.server.keyPath")
        .forEach(System::clearProperty);
    server.close();
    loops.close();
  }

  private static int answered(Socket socket) throws IOException {
    try (socket) {
      socket.setSoTimeout((int) Duration.ofSeconds(60).toMillis());
      var out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(4 + HEADER.length);
      out.writeInt(HEADER.length);
      out.write(HEADER);
      out.flush();
      var in = new DataInputStream(socket.getInputStream());
      return in.readNBytes(in.readInt()).length;
    }
  }

  private SSLSocket encrypted() throws Exception {
    var context = SSLContext.getInstance("TLS");
    context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
    var address = server.address();
    return (SSLSocket)
        context.getSocketFactory().createSocket(address.getAddress(), address.getPort());
  }

  private Socket plain() throws IOException {
    return new Socket(server.address().getAddress(), server.address().getPort());
  }

  @Test
  void shouldServePlainAndEncryptedConnections() throws Exception {
    listen();
    assertThat(answered(encrypted())).isGreaterThan(256 << 10).isEqualTo(answered(plain()));
  }

  @Test
  void shouldServeOnlyEncryptedConnectionsWhenEnforcing() throws Exception {
    System.setProperty("tls.server.mode", "enforcing");
    listen();
    assertThat(answered(encrypted())).isPositive();
    assertThatThrownBy(() -> answered(plain())).isInstanceOf(IOException.class);
  }

  @Test
  void shouldServeOnlyPlainConnectionsWhenDisabled() throws Exception {
    System.setProperty("tls.server.mode", "disabled");
    listen();
    assertThat(answered(plain())).isPositive();
    assertThatThrownBy(() -> answered(encrypted())).isInstanceOf(IOException.class);
  }

  @Test
  void shouldShowTheCertificateOfItsOperator(@TempDir Path directory) throws Exception {
    var store = directory.resolve("keys");
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=operator", "-alias", "a"));
    command.addAll(List.of("-storepass", "secret", "-keystore", store.toString()));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    var keys = KeyStore.getInstance(store.toFile(), "secret".toCharArray());
    var certificate = keys.getCertificate("a");
    System.setProperty(
        "tls.server.certPath", pem(directory, "CERTIFICATE", certificate.getEncoded()));
    System.setProperty(
        "tls.server.keyPath",
        pem(directory, "PRIVATE KEY", keys.getKey("a", "secret".toCharArray()).getEncoded()));
    listen();

    try (var socket = encrypted()) {
      assertThat(socket.getSession().getPeerCertificates()).containsExactly(certificate);
    }
  }

  private static String pem(Path directory, String label, byte[] content) throws IOException {
    var text =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(label, Base64.getMimeEncoder().encodeToString(content));
    return Files.writeString(directory.resolve(label), text).toString();
  }
}
