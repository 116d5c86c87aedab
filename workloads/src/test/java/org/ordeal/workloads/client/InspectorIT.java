package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandlerContext;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.remoting.netty.NettyRemotingServer;
import org.apache.rocketmq.remoting.netty.NettyRequestProcessor;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.Operation;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.HistoryMerge;
import org.ordeal.workloads.recorder.Recorder;

/** Tests the wait for routes, against a node that is NameServer and broker. */
@Timeout(120)
class InspectorIT {
  private final AtomicInteger wrongAnswers = new AtomicInteger();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final NettyRemotingServer server = new NettyRemotingServer(SenderIT.loopback());
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    server.shutdown();
    threads.shutdownNow();
  }

  @Test
  void shouldAcceptARouteThatIsCorrected() throws Exception {
    wrongAnswers.set(3);

    assertThat(inspect().getLast().value()).isNull();
  }

  @Test
  void shouldReportARouteThatStaysWrongForTwoRegistrations() throws Exception {
    wrongAnswers.set(Integer.MAX_VALUE);

    List<Operation> recorded = inspect();

    assertThat(recorded.getLast().value()).isEqualTo(List.of("ordeal0"));
    assertThat(Duration.ofNanos(recorded.getLast().time() - recorded.getFirst().time()))
        .isGreaterThan(Duration.ofSeconds(20));
  }

  private List<Operation> inspect() throws Exception {
    server.registerDefaultProcessor(new Node(), threads);
    server.start();
    var cluster =
        new FinalRead(
            "application",
            Layout.of("ordeal", 1, List.of("g0"), 2),
            List.of(new ServingNode("127.0.0.1", "g0", address(), false)),
            Duration.ofHours(1).toMillis());
    try (BrokerWire wire = new BrokerWire(ClusterAccess.OWN);
        Recorder recorder = Recorder.open(directory, 10, 1_000, System.nanoTime())) {
      var inspector = new Inspector(wire, recorder.newProcess(), cluster, System.nanoTime());
      assertThat(inspector.routes(List.of(address())).complete()).isTrue();
    }
    List<Operation> recorded = new ArrayList<>();
    HistoryMerge.open(List.of(directory), Collections.emptyIterator())
        .forEachRemaining(recorded::add);
    return recorded;
  }

  private String address() {
    return "127.0.0.1:" + server.localListenPort();
  }

  private final class Node implements NettyRequestProcessor {
    @Override
    public RemotingCommand processRequest(ChannelHandlerContext context, RemotingCommand asked) {
      String body =
          switch (asked.getCode()) {
            case RequestCode.GET_ROUTEINFO_BY_TOPIC ->
                """
                {"brokerDatas":[{"brokerName":"g0","cluster":"c","brokerAddrs":{"0":"%s"}}],
                 "queueDatas":[{"brokerName":"g0","perm":6,"readQueueNums":%d,"writeQueueNums":2}]}
                """
                    .formatted(address(), wrongAnswers.getAndDecrement() > 0 ? 1 : 2);
            case RequestCode.GET_ALL_TOPIC_CONFIG ->
                """
                {"topicConfigTable":{"ordeal0":
                  {"topicName":"ordeal0","perm":6,"readQueueNums":2,"writeQueueNums":2}}}
                """;
            default -> "brokerRole=SYNC_MASTER\nbrokerId=0\nregisterNameServerPeriod=1";
          };
      RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, "");
      answer.setBody(body.getBytes(StandardCharsets.UTF_8));
      return answer;
    }

    @Override
    public boolean rejectRequest() {
      return false;
    }
  }
}
