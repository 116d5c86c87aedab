package org.ordeal.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.timing.Polling.await;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.OffsetLocks.GroupQueue;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.RequestCode;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.Replicas;
import org.ordeal.replication.api.Replica;
import org.ordeal.replication.api.ReplicaConfig;

/** Bounds the work, the memory and the stored bytes that one request can cause. */
@SuppressWarnings("NullAway.Init") // set by start
class RequestCostTest {
  private static final int QUEUES = 1_000;
  private static final int MAX_BODY_BYTES = 4 << 20;

  private final Requests requests = new Requests();
  private final AtomicInteger callsOfReplica = new AtomicInteger();
  private final AtomicInteger heldCalls = new AtomicInteger();
  private final CompletableFuture<Void> release = new CompletableFuture<>();

  /** The method of the replica that waits for {@link #release}, as on a slow disk. */
  private volatile String slowMethod = "";

  private TestCluster cluster;
  private Broker broker;

  @BeforeEach
  void start(@TempDir Path directory) throws Exception {
    cluster = TestCluster.withManualClock(directory, 1, 1, "", this::observed);
    broker = cluster.broker(0);
    requests.createTopic(broker, "T", QUEUES);
  }

  @AfterEach
  void stop() {
    release.complete(null);
    requests.close();
    cluster.close();
  }

  private Replica observed(ReplicaConfig config) throws IOException {
    Replica replica = Replicas.open(config);
    InvocationHandler calls =
        (_, method, arguments) -> {
          callsOfReplica.incrementAndGet();
          var call = new FutureTask<>(() -> method.invoke(replica, arguments));
          if (method.getName().equals(slowMethod)) {
            heldCalls.incrementAndGet();
            return release.thenRun(call).thenCompose(_ -> (CompletableFuture<?>) call.resultNow());
          }
          call.run();
          return call.resultNow();
        };
    Class<?>[] types = {Replica.class};
    return (Replica) Proxy.newProxyInstance(Replica.class.getClassLoader(), types, calls);
  }

  private CompletableFuture<Command> submit(int code, String fields, int bodyBytes) {
    var request = Requests.request(code, fields.split(" ")).withBody(new byte[bodyBytes]);
    return requests.submit(broker.address().getPort(), request);
  }

  private CompletableFuture<Command> pop() {
    String fields = "consumerGroup g topic T maxMsgNums 32 invisibleTime 60000 pollTime 60000";
    return submit(RequestCode.POP_MESSAGE, fields, 0);
  }

  @Test
  void shouldDoLinearWorkForThePopsThatWaitOnManyQueues() throws Exception {
    var waiting = List.of(pop(), pop());
    await().until(() -> broker.consuming.held() == 2);
    callsOfReplica.set(0);

    requests.send(broker, "T", "first", Map.of());
    await().until(() -> waiting.stream().anyMatch(CompletableFuture::isDone));
    requests.send(broker, "T", "second", Map.of());

    assertThat(waiting).allMatch(answer -> answer.join().code() == ResponseCode.SUCCESS);
    assertThat(callsOfReplica).hasValueLessThan(100 * QUEUES);
  }

  @Test
  void shouldLockOnlyTheQueuesWhoseOffsetsAPopCommits() throws Exception {
    requests.send(broker, "T", "m", Map.of());
    slowMethod = "commitOffsets";
    var popped = pop();
    await().until(() -> heldCalls.get() > 0);

    var locks = cluster.node(0).offsetLocks();
    assertThat(IntStream.range(0, QUEUES).filter(i -> locks.isLocked(new GroupQueue("g", "T", i))))
        .containsExactly(0);
    release.complete(null);
    assertThat(popped.get().code()).isZero();
  }

  /** Each of them holds its message, and together they would need half of the heap. */
  @Test
  void shouldRefuseMessagesThatAreSentBackWhileTooManyWaitForTheirTopic() throws Exception {
    var sent = requests.send(broker, "T", "x".repeat(MAX_BODY_BYTES), Map.of());
    long offset = StoredMessage.offsetOf(sent.fields().getOrDefault("msgId", ""));
    requests.createGroup(broker, "g");
    slowMethod = "putTopic";
    var answers =
        Stream.generate(() -> "group g delayLevel 1 offset " + offset)
            .limit(Runtime.getRuntime().maxMemory() / 2 / MAX_BODY_BYTES)
            .map(fields -> submit(RequestCode.CONSUMER_SEND_MSG_BACK, fields, 0))
            .toArray(CompletableFuture<?>[]::new);

    var first = (Command) CompletableFuture.anyOf(answers).get();
    assertThat(first.code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
    assertThat(first.remark()).contains("wait for their answer");
  }

  /** Nobody waits for these replies, so their code is 1 even if they are stored. */
  @ParameterizedTest
  @CsvSource({"999, 0, 1, 1", "999, 1, 1, 0", "1000, 0, 29, 0"})
  void shouldStoreOnlyAReplyThatConsumersCanPull(int queue, int excess, int code, int stored)
      throws Exception {
    String fields = "b T f 0 g 0 h 0 e " + queue;
    var answer = submit(RequestCode.SEND_REPLY_MESSAGE_V2, fields, MAX_BODY_BYTES + excess).get();

    assertThat(answer.code()).isEqualTo(code);
    assertThat(cluster.node(0).replica().maxOffset("T", queue)).isEqualTo(stored);
  }
}
