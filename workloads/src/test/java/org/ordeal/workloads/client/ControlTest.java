package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.history.text.StableJson;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;
import org.ordeal.workloads.control.ClientControl;
import org.ordeal.workloads.control.ControlCodec;
import org.ordeal.workloads.control.ControlCodec.NumberedReply;
import org.ordeal.workloads.control.ControlCodec.NumberedRequest;
import org.ordeal.workloads.control.ControlServer;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Reply.NodeRead;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Reply.ReadStatus;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;

class ControlTest {

  private static final Layout LAYOUT = Layout.of("t", 2, List.of("b0", "b1"), 2);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  static Stream<Request> requests() {
    List<ServingNode> nodes = List.of(new ServingNode("n0", "b0", "n0:10911", false));
    return Stream.of(
        new Request.Hello(),
        new Request.CreateTopics("durability", LAYOUT, 1000),
        new Request.Probe(List.of("b0"), 1000),
        new Request.Load(
            "log", LAYOUT, 7, 12.5, 8, 99, 1000, 3000, Map.of("reads", 0.5, "bodyBytes", 64)),
        new Request.GetProgress(),
        new Request.Stop(5),
        new FinalRead("log", LAYOUT, nodes, 1000),
        new Request.Shutdown());
  }

  @ParameterizedTest
  @MethodSource("requests")
  void shouldReadBackEveryRequest(Request request) throws IOException {
    ControlCodec wire = new ControlCodec();

    assertThat(wire.read(line(new NumberedRequest(3, request)), NumberedRequest.class))
        .isEqualTo(new NumberedRequest(3, request));
  }

  static Stream<Reply> replies() {
    return Stream.of(
        new Reply.Done(),
        new Reply.Probed(Map.of("b1", "no answer")),
        new LoadProgress(true, 1, 2, 3, 6, 7, 8),
        new ReadResult(List.of(new NodeRead("n0", ReadStatus.UNRECOVERED, "no answer"))),
        new Reply.Failed("no"));
  }

  @ParameterizedTest
  @MethodSource("replies")
  void shouldReadBackEveryReply(Reply reply) throws IOException {
    ControlCodec wire = new ControlCodec();

    assertThat(wire.read(line(new NumberedReply(3, reply)), NumberedReply.class))
        .isEqualTo(new NumberedReply(3, reply));
  }

  private static InetSocketAddress addressOf(ControlServer server) {
    String[] parts = server.address().split(":");
    return new InetSocketAddress(parts[0], Integer.parseInt(parts[1]));
  }

  @Test
  void shouldAnswerAQuestionWhileALongRequestIsUnderWay() throws Exception {
    CountDownLatch finalRead = new CountDownLatch(1);
    try (ControlServer server =
            ControlServer.listen(
                "127.0.0.1:0",
                request -> {
                  if (request instanceof Request.Stop) {
                    try {
                      finalRead.await();
                    } catch (InterruptedException e) {
                      Thread.currentThread().interrupt();
                    }
                  }
                  return request instanceof Request.Hello
                      ? new Reply.Probed(Map.of())
                      : new Reply.Done();
                });
        ClientControl control = ClientControl.dial("c0", addressOf(server), TIMEOUT)) {
      CompletableFuture<Reply> slow = control.send(new Request.Stop(1));

      assertThat(control.ask(new Request.Hello(), Reply.class, TIMEOUT))
          .isEqualTo(new Reply.Probed(Map.of()));
      assertThat(slow).isNotDone();
      finalRead.countDown();
      assertThat(slow.join()).isEqualTo(new Reply.Done());
    }
  }

  @Test
  void shouldTellWhatTheClientNodeCouldNotDo() throws Exception {
    try (ControlServer server =
            ControlServer.listen(
                "127.0.0.1:0",
                request -> {
                  throw new IllegalStateException("no load was ever started");
                });
        ClientControl control = ClientControl.dial("c0", addressOf(server), TIMEOUT)) {

      assertThatThrownBy(() -> control.ask(new Request.GetProgress(), LoadProgress.class, TIMEOUT))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("c0")
          .hasMessageContaining("no load was ever started");
    }
  }

  @Test
  void shouldFailWhatIsOpenWhenTheClientNodeDies() throws Exception {
    try (java.net.ServerSocket server =
        new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
      try (ClientControl control =
          ClientControl.dial("c0", (InetSocketAddress) server.getLocalSocketAddress(), TIMEOUT)) {
        java.net.Socket accepted = server.accept();
        CompletableFuture<Reply> open = control.send(new Request.Hello());
        accepted.close();

        await().untilAsserted(() -> assertThat(open).isCompletedExceptionally());
        assertThatThrownBy(() -> control.ask(new Request.Hello(), Reply.Done.class, TIMEOUT))
            .isInstanceOf(IOException.class)
            .hasMessageContaining("c0");
      }
    }
  }

  @Test
  void shouldReadTheConfigurationThatItWrote(@TempDir Path directory) throws IOException {
    ClientConfig config =
        ClientConfig.ofNode(
            1, "c1", List.of("ns0:9876"), directory, 17, "127.0.0.1:0", List.of("p0:8081"));
    StableJson.mapper().build().writeValue(directory.resolve("c1.json").toFile(), config);

    assertThat(ClientConfig.read(directory.resolve("c1.json"))).isEqualTo(config);
    assertThat(config.firstProcess()).isEqualTo(ClientConfig.PROCESSES_PER_NODE);
    assertThatThrownBy(() -> ClientConfig.read(directory.resolve("none.json")))
        .isInstanceOf(IOException.class);
  }

  @Test
  void shouldFindTheWorkloadsByName() {
    assertThat(Workloads.all().stream().map(Workload::name)).contains("durability", "log", "queue");
    assertThatThrownBy(() -> Workloads.named("durabilty"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("durability");
  }

  private static String line(Object message) {
    StringWriter line = new StringWriter();
    try {
      new ControlCodec().send(message, line);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return line.toString();
  }
}
