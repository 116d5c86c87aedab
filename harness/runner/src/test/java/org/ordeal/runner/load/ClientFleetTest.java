package org.ordeal.runner.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Scanner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.faults.NodeState;
import org.ordeal.workloads.control.ClientControl;
import org.ordeal.workloads.control.ControlCodec;
import org.ordeal.workloads.control.ControlCodec.NumberedReply;
import org.ordeal.workloads.control.ControlCodec.NumberedRequest;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Request;

class ClientFleetTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir private Path directory;

  /** The requests of the node's present life. */
  private final List<Request> heard = new CopyOnWriteArrayList<>();

  /** The results of the node's methods, by their names. */
  private final Map<String, Object> answers = new ConcurrentHashMap<>();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldGiveARestartedClientTheLoadAsItIsNow(boolean held) throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ClientFleet fleet = new ClientFleet(List.of(node()), () -> 0)) {
      Files.writeString(
          directory.resolve(ClientControl.CONTROL_FILE), "127.0.0.1:" + server.getLocalPort());
      Thread.startVirtualThread(
          () -> {
            live(server, true);
            live(server, false);
          });
      fleet.start(
          new Request.Load(
              "w", Layout.of("t", 1, List.of("g"), 1), 1, 1, 1, 0, 1_000, 3_000, Map.of()));

      fleet.progress();
      fleet.hold(held);
      fleet.awaitReady(TIMEOUT);
      fleet.progress();

      assertThat(fleet.progress().outstanding()).as("of its present life").isOne();

      assertThat(heard).filteredOn(Request.Load.class::isInstance).hasSize(1);
      assertThat(heard.contains(new Request.Hold(true))).isEqualTo(held);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3, Terminating due to java.lang.OutOfMemoryError: Java heap space, it ran out of memory",
    "137, a warning, a signal from outside killed it",
    "70, No space left on device, 'of an error; it last logged \"No space left on device\"'"
  })
  void shouldNameTheCauseOfAClientThatDies(int code, String logged, String cause) throws Exception {
    answers.putAll(
        Map.of(
            "exitCode",
            OptionalInt.of(code),
            "wasSignalled",
            code == 137,
            "lastLogLines",
            List.of(logged)));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ClientFleet fleet = new ClientFleet(List.of(node()), () -> 0)) {
      Files.writeString(
          directory.resolve(ClientControl.CONTROL_FILE), "127.0.0.1:" + server.getLocalPort());
      Thread.startVirtualThread(() -> live(server, true));
      fleet.awaitReady(TIMEOUT);
      answers.put("state", NodeState.GONE);

      assertThatThrownBy(() -> fleet.askFirst(new Request.Hold(true), TIMEOUT))
          .hasMessage(
              "Ordeal's client c0 ended with exit code %d, because %s. Its log is nodes/c0/console.log",
              code, cause);
    }
  }

  private void live(ServerSocket server, boolean diesAtHold) {
    ControlCodec codec = new ControlCodec();
    try (Socket socket = server.accept();
        Scanner lines = new Scanner(socket.getInputStream(), UTF_8)) {
      heard.clear();
      while (lines.hasNextLine()) {
        NumberedRequest next = codec.read(lines.nextLine(), NumberedRequest.class);
        if (diesAtHold && next.request() instanceof Request.Hold) {
          return;
        }
        heard.add(next.request());
        Reply reply =
            switch (next.request()) {
              case Request.Hello _ -> new Reply.Done();
              case Request.GetProgress _ -> new LoadProgress(true, 1, 0, 0, 1, 0, 0);
              default -> new Reply.Done();
            };
        codec.send(
            new NumberedReply(next.id(), reply),
            new OutputStreamWriter(socket.getOutputStream(), UTF_8));
      }
    } catch (IOException ended) {
      // The test is over.
    }
  }

  private ClusterNode node() {
    answers.putAll(Map.of("name", "c0", "state", NodeState.RUNNING, "directory", directory));
    return (ClusterNode)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ClusterNode.class},
            (_, method, _) -> answers.get(method.getName()));
  }
}
