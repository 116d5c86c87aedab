package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.remoting.common.TlsMode;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.netty.TlsSystemConfig;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.apache.rocketmq.remoting.protocol.header.GetMaxOffsetResponseHeader;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.NameChangeOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.workloads.application.InvalidSend;
import org.ordeal.workloads.application.Producers;
import org.ordeal.workloads.client.MasterRoute.OnFailure;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.features.MetadataChurn;
import org.ordeal.workloads.recorder.HistoryMerge;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/** Against a node of RocketMQ's own remoting that says what the test wants of its role. */
@Timeout(60)
class OperationsTest {
  private static final Layout.Queue QUEUE = new Layout.Queue("t0", "g0", 0);

  @TempDir private Path directory;
  private final Node node = new Node();
  private final ExecutorService threads = Executors.newSingleThreadExecutor();
  private final NettyRemotingServer server = new NettyRemotingServer(loopback());
  private final BrokerWire wire = new BrokerWire(ClusterAccess.OWN);

  @BeforeEach
  void start() {
    server.registerDefaultProcessor(node, threads);
    server.start();
  }

  @AfterEach
  void stop() {
    // Apache's client and server each wait 3 s for one of their threads.
    Thread.startVirtualThread(wire::close);
    Thread.startVirtualThread(server::shutdown);
    threads.shutdownNow();
  }

  private static NettyServerConfig loopback() {
    TlsSystemConfig.tlsMode = TlsMode.DISABLED; // Otherwise each server generates a key.
    NettyServerConfig config = new NettyServerConfig();
    config.setBindAddress("127.0.0.1");
    config.setListenPort(0);
    return config;
  }

  @Test
  @SuppressWarnings("NullAway") // An invalid send needs no library.
  void shouldRecordAnInvalidMessageAsSentOnlyIfItIsAcknowledged() throws Exception {
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      var producers = new Producers(null, environment(recorder), MessageSizes.exactly(1));
      RecordedProcess process = recorder.newProcess();
      node.otherwise = ResponseCode.MESSAGE_ILLEGAL;
      for (InvalidSend invalid : InvalidSend.values()) {
        producers.sendInvalid(process, QUEUE, invalid);
      }
      node.otherwise = ResponseCode.SUCCESS;
      producers.sendInvalid(process, QUEUE, InvalidSend.LONG_BODY);
    }
    assertThat(history().ok(SendOp.class)).hasSize(1);
    assertThat(ends()).containsOnly(OperationType.OK);
  }

  @Test
  void shouldKeepItsFirstNamesAndBoundTheRest() throws Exception {
    node.otherwise = ResponseCode.SUCCESS;
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      MetadataChurn churn = new MetadataChurn(environment(recorder), "g0", true);
      RecordedProcess process = recorder.newProcess();
      for (int step = 0; step < 100; step++) {
        churn.step(process, 1);
      }
    }
    var changes = history().ok(NameChangeOp.class).toList();
    var deleted = changes.stream().filter(one -> !one.creates()).map(NameChangeOp::name).toList();
    assertThat(deleted).hasSizeGreaterThan(30).doesNotHaveDuplicates();
    assertThat(changes.subList(0, 6)).noneMatch(one -> deleted.contains(one.name()));
  }

  private History history() throws IOException {
    return History.of(HistoryMerge.open(List.of(directory), Collections.emptyIterator()));
  }

  @Test
  void shouldTakeTheEndOfAQueueFromWhoClaimsToLead() throws Exception {
    node.configuration = "brokerRole=SYNC_MASTER\nbrokerId=0\n";

    Operation told = maxOffset();

    assertThat(told.type()).isEqualTo(OperationType.OK);
    assertThat(told.value()).isEqualTo(152L);
  }

  @Test
  void shouldTakeFlowControlForNoAnswerButASkipForAnEmptyOne() throws Exception {
    node.otherwise = ResponseCode.PULL_RETRY_IMMEDIATELY;
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      var operations = new Operations(environment(recorder), MessageSizes.exactly(100), 10_000);
      assertThat(operations.poll(recorder.newProcess(), QUEUE, 100)).isEqualTo(100);
      assertThat(operations.poll(recorder.newProcess(), QUEUE, 50)).isEqualTo(50);
    }

    assertThat(ends()).containsExactly(OperationType.FAIL, OperationType.OK);
  }

  @Test
  void shouldBeginBehindExpiredMessagesButSkipNoneLater() throws Exception {
    node.otherwise = ResponseCode.PULL_OFFSET_MOVED;
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      var operations = new Operations(environment(recorder), MessageSizes.exactly(100), 10_000);
      assertThat(operations.poll(recorder.newProcess(), QUEUE, 0)).isEqualTo(100);
      assertThat(operations.poll(recorder.newProcess(), QUEUE, 50)).isEqualTo(50);
    }
  }

  @Test
  void shouldTakeAnEmptyReadOnlyFromALeaderAndBeyondTheEnd() throws Exception {
    node.otherwise = ResponseCode.PULL_OFFSET_MOVED;
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      var operations = new Operations(environment(recorder), MessageSizes.exactly(100), 10_000);
      node.configuration = "brokerRole=SLAVE";
      operations.read(recorder.newProcess(), QUEUE, 200, false);
      node.linearizable = "true";
      operations.read(recorder.newProcess(), QUEUE, 200, false);
      operations.read(recorder.newProcess(), QUEUE, 50, false);
    }
    assertThat(ends()).containsExactly(OperationType.FAIL, OperationType.OK, OperationType.FAIL);
  }

  @ParameterizedTest
  @CsvSource({"NO_EFFECT, FAIL, FAIL", "BY_OUTCOME, FAIL, INFO", "UNKNOWN_EFFECT, INFO, INFO"})
  void shouldFailOnlyWhatCertainlyHadNoEffect(
      OnFailure onFailure, OperationType refused, OperationType unclear) throws Exception {
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      RecordedProcess process = recorder.newProcess();
      for (int code : List.of(ResponseCode.NO_PERMISSION, ResponseCode.SYSTEM_ERROR)) {
        new MasterRoute("n0:1", 1)
            .record(
                process,
                "write",
                "k",
                1L,
                onFailure,
                _ -> {
                  throw new MQBrokerException(code, "no");
                });
      }
      new MasterRoute(null, 1).record(process, "write", "k", 1L, onFailure, _ -> 1L);
    }
    assertThat(ends()).containsExactly(refused, unclear, OperationType.FAIL);
  }

  private List<OperationType> ends() throws IOException {
    List<OperationType> types = new ArrayList<>();
    HistoryMerge.open(List.of(directory), Collections.emptyIterator())
        .forEachRemaining(operation -> types.add(operation.type()));
    types.removeIf(OperationType.INVOKE::equals);
    return types;
  }

  @Test
  void shouldNotTakeTheEndOfAQueueFromAFormerLeader() throws Exception {
    node.configuration = "brokerRole=SLAVE\nbrokerId=2\n";

    Operation told = maxOffset();

    assertThat(told.type()).isEqualTo(OperationType.FAIL);
    assertThat(told.error()).contains("end 152").contains("no longer claims to lead");
  }

  /** Apache's broker has the role of its property file until it hears of a leader. */
  @Test
  void shouldNotTakeTheEndOfAQueueFromARestartedBrokerThatHasNotHeardOfALeader() throws Exception {
    node.configuration = "brokerRole=ASYNC_MASTER\nbrokerId=-1\n";

    assertThat(maxOffset().type()).isEqualTo(OperationType.FAIL);
  }

  /** It led when it answered, and was deposed before anybody could ask. */
  @Test
  void shouldTakeAnAnswerAtItsOwnWord() throws Exception {
    node.configuration = "brokerRole=SLAVE\nbrokerId=2\n";
    node.linearizable = "true";
    assertThat(maxOffset().value()).isEqualTo(152L);
  }

  @Test
  void shouldNotLetALeaderWaiveItsAnswers() throws Exception {
    node.linearizable = "false";
    node.configuration = "brokerRole=SYNC_MASTER\nbrokerId=0\n";
    assertThat(maxOffset().value()).isEqualTo(152L);
  }

  @Test
  void shouldNotTakeTheWordOfAFollowerThatLags() throws Exception {
    node.linearizable = "false";
    node.configuration = "brokerRole=SLAVE\nbrokerId=2\n";
    assertThat(maxOffset().type()).isEqualTo(OperationType.FAIL);
  }

  /** A consumer then asks for its committed offset, before a commit can hide its loss. */
  @Test
  void shouldTellAConsumerThatItsPollOrCommitWasRefused() throws Exception {
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      Operations operations =
          new Operations(environment(recorder), MessageSizes.exactly(100), 10_000);
      assertThat(operations.tryPoll(recorder.newProcess(), QUEUE, 7)).isEqualTo(-1);
      assertThat(operations.poll(recorder.newProcess(), QUEUE, 7)).isEqualTo(7);
      assertThat(operations.commit(recorder.newProcess(), QUEUE, "g", 7)).isFalse();
    }
  }

  @Test
  void shouldSetUpWithoutTheGroupOfReadersOnlyWhereABrokerHasNoGroups() {
    node.otherwise = ResponseCode.NO_PERMISSION;
    setUpUntilItFails();
    assertThat(node.created).isEmpty();

    node.otherwise = ResponseCode.REQUEST_CODE_NOT_SUPPORTED;
    setUpUntilItFails();
    assertThat(node.created).isNotEmpty();
  }

  /** Fails at the latest when it asks for a route, which the node does not have. */
  @SuppressWarnings("NullAway") // Nothing is sent, so that there is no sender.
  private void setUpUntilItFails() {
    String address = "127.0.0.1:" + server.localListenPort();
    Layout layout = new Layout(List.of("t0"), List.of("g0"), 1);
    var setup = new TopicSetup(wire, List.of(address), _ -> address, null, ClusterAccess.OWN);
    assertThatThrownBy(() -> setup.create(layout, List.of(), 2_000))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("could not be created in time");
  }

  /** Brokers copy topics that have attributes in another way than those that have none. */
  @Test
  void shouldGiveNewTopicsAMessageTypeAndOthersNone() throws Exception {
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      new MetadataChurn(environment(recorder), "g0", true).step(recorder.newProcess(), 1);
    }
    assertThat(node.created).containsEntry("attributes", "+message.type=FIFO");
    assertThat(node.created.get("topic")).hasSize(127);

    wire.createTopic("127.0.0.1:" + server.localListenPort(), "t1", 4, 10_000);
    assertThat(node.created).containsEntry("topic", "t1").doesNotContainKey("attributes");
  }

  @SuppressWarnings("NullAway") // Nothing is sent, so that there is no sender.
  private ClientEnvironment environment(Recorder recorder) {
    ClientConfig config =
        new ClientConfig(
            "c0", List.of("127.0.0.1:1"), directory.toString(), 0, 10, 0, "127.0.0.1:1", List.of());
    String address = "127.0.0.1:" + server.localListenPort();
    return new ClientEnvironment(config, recorder, null, wire, group -> address);
  }

  /** Asks once; the completion that was recorded. */
  private Operation maxOffset() throws IOException, InterruptedException {
    try (Recorder recorder = Recorder.open(directory, 0, 10, System.nanoTime())) {
      new Operations(environment(recorder), MessageSizes.exactly(100), 10_000)
          .maxOffset(recorder.newProcess(), QUEUE, false);
    }
    var operations = HistoryMerge.open(List.of(directory), Collections.emptyIterator());
    operations.next();
    return operations.next();
  }

  /** Tells an end of 152, and its role. */
  private static final class Node implements NettyRequestProcessor {
    private volatile String configuration = "";
    private volatile @Nullable String linearizable;
    private volatile int otherwise = ResponseCode.REQUEST_CODE_NOT_SUPPORTED;

    /** The fields of the last request for a new topic. */
    private volatile Map<String, String> created = Map.of();

    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand asked) {
      RemotingCommand answer =
          switch (asked.getCode()) {
            case RequestCode.GET_MAX_OFFSET -> {
              RemotingCommand end =
                  RemotingCommand.createResponseCommand(GetMaxOffsetResponseHeader.class);
              ((GetMaxOffsetResponseHeader) end.readCustomHeader()).setOffset(152L);
              end.setCode(ResponseCode.SUCCESS);
              if (linearizable != null) {
                end.addExtField("linearizable", linearizable);
              }
              yield end;
            }
            case RequestCode.PULL_MESSAGE -> {
              RemotingCommand moved = RemotingCommand.createResponseCommand(otherwise, null);
              Map.of(
                      "suggestWhichBrokerId",
                      "0",
                      "nextBeginOffset",
                      "100",
                      "minOffset",
                      "100",
                      "maxOffset",
                      "152")
                  .forEach(moved::addExtField);
              if (linearizable != null) {
                moved.addExtField("linearizable", linearizable);
              }
              yield moved;
            }
            case RequestCode.GET_BROKER_CONFIG -> {
              RemotingCommand told =
                  RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
              told.setBody(configuration.getBytes(StandardCharsets.UTF_8));
              yield told;
            }
            case RequestCode.UPDATE_AND_CREATE_TOPIC -> {
              created = asked.getExtFields();
              yield RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
            }
            default -> RemotingCommand.createResponseCommand(otherwise, "not in this test");
          };
      answer.setOpaque(asked.getOpaque());
      return answer;
    }

    @Override
    public boolean rejectRequest() {
      return false;
    }
  }
}
