package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A broker in a JVM of its own, since the cache of names belongs to the JVM. */
class MovedPeerIT {

  /** Less than the 30 s for which a JVM keeps an address by default. */
  private static final int FOLLOW_MILLIS = 20_000;

  @TempDir Path directory;

  @Test
  void shouldDialAPeerAtItsNewAddress() throws Exception {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.2 peer\n");
    int port = freePort();
    Path settings =
        Files.writeString(
            directory.resolve("broker.conf"),
            """
            brokerName=g0
            brokerIP1=127.0.0.1
            listenPort=%d
            storePathRootDir=%s
            enableDLegerCommitLog=true
            dLegerGroup=g0
            dLegerSelfId=n0
            dLegerPeers=n0-127.0.0.1:%d;n1-peer:%d;n2-127.0.0.4:%4$d
            """
                .formatted(freePort(), directory.resolve("store"), freePort(), port));
    Process broker =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djdk.net.hosts.file=" + hosts,
                "-cp",
                System.getProperty("java.class.path"),
                BrokerMain.class.getName(),
                "-c",
                settings.toString())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("console").toFile())
            .start();
    try {
      awaitCall("127.0.0.2", port, 90_000);
      Files.writeString(hosts, "127.0.0.3 peer\n");
      awaitCall("127.0.0.3", port, FOLLOW_MILLIS);
    } finally {
      broker.destroyForcibly().waitFor();
    }
  }

  private void awaitCall(String address, int port, int millis) throws IOException {
    try (var peer = new ServerSocket(port, 1, InetAddress.ofLiteral(address))) {
      peer.setSoTimeout(millis);
      assertThatCode(() -> peer.accept().close())
          .as("a call at %s%n%s", address, Files.readString(directory.resolve("console")))
          .doesNotThrowAnyException();
    }
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
