package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/**
 * Sends some messages when it starts and when it is asked for its progress, into the log of a fake
 * cluster.
 */
final class FakeAuditClient implements AuditClient {

  private static final int SENDS = 30;

  /** Messages that one read of a drain returns; the recorder takes 64 KiB at a time. */
  private static final int PAGE = 100;

  private final FakeLiveCluster cluster;

  private final Recorder recorder;
  private final RecordedProcess process;
  private @Nullable Order order;
  private long acknowledged;

  /**
   * Opens its log.
   *
   * @param cluster takes the messages
   */
  FakeAuditClient(FakeLiveCluster cluster, Path directory, int processes, long originNanos)
      throws IOException {
    this.cluster = cluster;

    LongSupplier nanos = () -> cluster.clock.originNanos() + cluster.clock.nanos() - originNanos;
    recorder = Recorder.open(directory, processes, processes + 1_000, nanos, 1 << 16);
    process = recorder.newProcess();
  }

  @Override
  public void start(Order wanted) {
    order = wanted;
    cluster.loaded = true;
    send();
  }

  @Override
  public Reply.Progress progress() {
    Reply.Progress now = counts();
    send();
    return now;
  }

  private Reply.Progress counts() {
    return new Reply.Progress(true, acknowledged, acknowledged, acknowledged, 0, 0, 0, 0, 0);
  }

  private void send() {
    Order load = order;
    for (int i = 0; i < SENDS && load != null; i++) {
      Layout.Queue queue = load.layout().queues().get(i % 2);
      String value = load.mark() + process.uniqueValue();
      process.invoke("send", queue.key(), "b0", value);
      if (cluster.refuses) {
        process.fail("b0", value, "no");
      } else {
        List<String> log = cluster.log.computeIfAbsent(queue.key(), any -> new ArrayList<>());
        log.add(value);
        process.ok("b0", List.of(log.size() - 1L, value));
        acknowledged++;
      }
    }
  }

  @Override
  public Reply.Progress stop(Duration grace) {
    order = null;
    cluster.beforeTheDrain.run();
    return counts();
  }

  @Override
  public Reply.Drained drain(Layout layout, List<ServingNode> nodes, Duration bound) {
    for (ServingNode node : nodes) {
      for (Layout.Queue queue : layout.queues()) {
        List<String> log =
            node.node().equals(cluster.emptied)
                ? List.of()
                : cluster.log.getOrDefault(queue.key(), List.of());
        for (int from = 0; from < Math.max(1, log.size()); from += PAGE) {
          process.invoke("drain", queue.key(), node.node(), (long) from);
          process.ok(node.node(), page(log, from));
        }
        process.invoke("drain-end", queue.key(), node.node(), null);
        process.ok(node.node(), List.of(0L, (long) log.size()));
      }
    }
    return new Reply.Drained(
        nodes.stream()
            .map(node -> new Reply.NodeDrain(node.node(), Reply.Outcome.COMPLETE, 0, null))
            .toList());
  }

  private static List<Object> page(List<String> log, int from) {
    List<Object> pairs = new ArrayList<>();
    for (int offset = from; offset < Math.min(from + PAGE, log.size()); offset++) {
      if (!log.get(offset).isEmpty()) {
        pairs.add(List.of((long) offset, log.get(offset)));
      }
    }
    return pairs;
  }

  @Override
  public void close() throws IOException {
    recorder.close();
  }
}
