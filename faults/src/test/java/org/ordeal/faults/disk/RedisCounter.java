package org.ordeal.faults.disk;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.TerminalFailureException;

/** Redis with its log of commands, written or synced before each answer. */
final class RedisCounter implements Database.Counter {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Process process;
  private final Socket socket;
  private final BufferedReader answers;

  RedisCounter(String program, Path directory, boolean syncs) throws IOException {
    int port = freePort();
    process =
        new ProcessBuilder(
                List.of(
                    program,
                    "--port",
                    Integer.toString(port),
                    "--bind",
                    "127.0.0.1",
                    "--dir",
                    directory.toString(),
                    "--save",
                    "",
                    "--appendonly",
                    "yes",
                    "--appendfsync",
                    syncs ? "always" : "no"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    socket = connect(port);
    answers =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
  }

  private Socket connect(int port) throws IOException {
    try {
      return await()
          .atMost(TIMEOUT)
          .failFast("redis-server has ended", () -> !process.isAlive())
          .ignoreExceptionsInstanceOf(IOException.class)
          .until(() -> new Socket(InetAddress.getLoopbackAddress(), port), Socket::isConnected);
    } catch (TerminalFailureException e) {
      throw new IOException("redis-server does not take what the disk has kept", e);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  @Override
  public long next() throws IOException {
    while (true) {
      socket.getOutputStream().write("INCR n\r\n".getBytes(StandardCharsets.US_ASCII));
      String answer = answers.readLine();
      if (answer == null) {
        throw new IOException("redis-server has ended");
      }
      if (answer.startsWith(":")) {
        return Long.parseLong(answer.substring(1));
      }
      if (!answer.startsWith("-LOADING")) {
        throw new IOException(answer);
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
    process.destroyForcibly().onExit().join();
  }
}
