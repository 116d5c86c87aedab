package org.ordeal.cli.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.cli.CommandRun;
import org.ordeal.cluster.wire.WireCommand;
import org.ordeal.cluster.wire.WireFormat;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.conformance.Targets;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.StableJson;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.runner.run.Interruption;
import org.ordeal.suite.AcceptedDifferences;
import org.ordeal.suite.ConformanceSession;
import org.ordeal.suite.Testbed;

/**
 * The command against a server that creates topics and serves nothing else. It gives one right
 * answer, to a reply without a topic, from the second time on.
 */
@SuppressWarnings("NullAway.Init") // set before each
class WrongBrokerTest {

  private static final int CREATE_TOPIC = 17;
  private static final int CLUSTER_INFO = 106;
  private static final int REPLY = 325;
  private static final int NOT_SUPPORTED = 3;

  @TempDir private Path directory;

  private final List<String> topics = new CopyOnWriteArrayList<>();
  private final AtomicInteger repliesWithoutTopic = new AtomicInteger();
  private ServerSocket server;

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::accept);
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = server.accept();
        Thread.ofVirtual().start(() -> serve(client));
      }
    } catch (IOException e) {
      // The test is over.
    }
  }

  private void serve(Socket client) {
    try (client;
        InputStream in = client.getInputStream()) {
      while (true) {

        client.getOutputStream().write(answer(WireFormat.read(in)));
      }
    } catch (IOException e) {
      // The client has closed the connection.
    }
  }

  private byte[] answer(WireCommand request) {
    if (request.code() == CLUSTER_INFO) {
      String address = "127.0.0.1:" + server.getLocalPort();
      return frame(
          request,
          0,
          Map.of(),
          """
          {"brokerAddrTable": {"b": {"brokerAddrs": {"0": "%s"}, "brokerName": "b", "cluster": "c"}}}
          """
              .formatted(address));
    }
    if (request.code() == CREATE_TOPIC) {
      topics.add(String.valueOf(request.fields().get("topic")));
      return frame(request, 0, Map.of(), "");
    }
    if (request.code() == REPLY
        && !request.fields().containsKey("b")
        && repliesWithoutTopic.incrementAndGet() > 1) {
      return frame(request, 1, Map.of("MSG_REGION", "DefaultRegion", "TRACE_ON", "true"), "");
    }
    return frame(request, NOT_SUPPORTED, Map.of(), "");
  }

  private static byte[] frame(
      WireCommand request, int code, Map<String, String> fields, String body) {
    return WireFormat.frame(
        Map.of("code", code, "opaque", request.opaque(), "flag", 1, "extFields", fields),
        body.getBytes(StandardCharsets.UTF_8),
        false);
  }

  @Test
  void shouldPrintACaseAsOneLineOfJson() throws IOException {
    CommandRun run =
        CommandRun.of(
            "conformance",
            "--namesrv=127.0.0.1:" + server.getLocalPort(),
            "--case=reply/reply-offline",
            "--json",
            "--store=" + directory);

    List<String> objects = run.output().lines().filter(line -> line.startsWith("{")).toList();
    assertThat(objects).as(run.output()).hasSize(1);
    assertThat(StableJson.mapper().build().readTree(objects.getFirst()).toString())
        .contains("reply-offline");
    assertThat(run.code()).isEqualTo(ExitCode.VIOLATED.number());
  }

  @Test
  void shouldFailAndTellWhatIsAlwaysWrongFromWhatWasWrongOnce() {
    CommandRun run =
        CommandRun.of(
            "conformance",
            "--namesrv",
            "127.0.0.1:" + server.getLocalPort(),
            "--area",
            "reply",
            "--store",
            directory.toString());

    assertThat(run.code()).as(run.output()).isEqualTo(ExitCode.VIOLATED.number());
    assertThat(run.output())
        .contains(
            """
            different  reply/reply-field-missing-topic
                A reply without a topic is refused with 29. Without another field and a receiver, it is an error. Differed in 1 of 4 tries.
            """,
            """
            different  reply/reply-offline
                A reply to a client that is not connected is refused. Differed in 3 of 3 tries.
            """,
            "in 0 of 11 cases.");
    assertThat(topics).hasSizeGreaterThan(3).doesNotHaveDuplicates();
  }

  private CommandRun offline(String accepted) throws IOException {
    return CommandRun.of(
        "conformance",
        "--namesrv=127.0.0.1:" + server.getLocalPort(),
        "--case=reply/reply-offline",
        "--store=" + directory,
        "--accept=" + Files.writeString(directory.resolve("accepted.yaml"), accepted));
  }

  @Test
  void shouldAcceptOnlyTheNamedDifferenceAndOnlyWithAReason() throws IOException {
    assertThat(offline("'reply/* code: 3, not *': No replies.").code()).isZero();
    assertThat(offline("'pop/* code: 3, not *': No pops.").code()).isOne();
    assertThat(offline("'reply/* code: 29, not 1': Stricter.").output())
        .contains(
            "provisional reply/reply-offline [Breaks a client] code: 3, not 1",
            "different  reply/reply-offline",
            "Breaks a client\n  code: 3, not 1\n");
    for (String bad : List.of("'reply/* code: 3, not 1':", "", "[")) {
      assertThat(offline(bad).code()).as(bad).isEqualTo(64);
    }
  }

  @Test
  void shouldKeepTheFirstDifferenceAfterAnInterruptAndNotPass() throws Exception {
    Interruption interruption = new Interruption();
    Testbed testbed = new Testbed(_ -> {}, interruption);
    var address = new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    var session =
        new ConformanceSession(
            testbed, "", Map.of(), () -> Targets.discover("", address, null), _ -> {});

    ConformanceReport report =
        testbed.interrupting(
            () ->
                session.compare(
                    ConformanceSuite.of(List.of("reply")), directory, _ -> interruption.stop()));

    assertThat(report.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(report.map(one -> one.since(report)).verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(report.with(CaseStatus.PROVISIONAL)).hasSize(1);
    assertThat(report.write(directory))
        .content()
        .contains("interrupted", "<h2>Breaks a client", "Tried once.");
    assertThat(directory.resolve("junit.xml")).content().contains("errors=\"11\"");
    assertThat(Documents.read(directory.resolve(ConformanceReport.FILE), ConformanceReport.class))
        .isEqualTo(report);
  }

  @Test
  void shouldAcceptTheAnswersOfAnotherReleaseButNoCaseThatDidNotEnd() {
    var all = new AcceptedDifferences(Map.of("*", "Chosen."));
    var unfinished = ConformanceSuite.of(List.of("reply")).cases().getFirst().unfinished();

    assertThat(all.apply(unfinished).passed()).isFalse();
    assertThat(all.apply(unfinished.as(CaseStatus.DIFFERENT, "It answers like 5.1.0.")).passed())
        .isTrue();
  }
}
