package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Reply.NodeRead;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Reply.ReadStatus;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/**
 * Sends some messages when it starts and when it is asked for its progress, into the log of a fake
 * cluster.
 */
final class FakeAuditClient {

  private static final int SENDS = 30;

  /** Messages that one read of a final read returns; the recorder takes 64 KiB at a time. */
  private static final int PAGE = 100;

  private final FakeLiveCluster cluster;

  private final Recorder recorder;
  private final RecordedProcess process;
  private Request.@Nullable Load order;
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
    recorder = Recorder.open(directory, processes, processes + 1_000, nanos);
    process = recorder.newProcess();
  }

  AuditClient client() {
    return new AuditClient(this::handle, recorder::close);
  }

  private Reply handle(Request request) {
    return switch (request) {
      case Request.Load load -> {
        order = load;
        cluster.loaded = true;
        send();
        yield new Reply.Done();
      }
      case Request.GetProgress() -> {
        LoadProgress now = counts();
        send();
        yield now;
      }
      case Request.Stop _ -> {
        cluster.beforeTheDrain.run();
        yield counts();
      }
      case FinalRead finalRead -> finalRead(finalRead.layout(), finalRead.nodes());
      default -> new Reply.Failed("An audit does not ask for " + request);
    };
  }

  private LoadProgress counts() {
    return new LoadProgress(true, acknowledged, acknowledged, acknowledged, 0, 0, 0);
  }

  private void send() {
    Request.Load load = order;
    for (int i = 0; i < SENDS && load != null; i++) {
      Layout.Queue queue = load.layout().queues().get(i % 2);
      String value = load.options().get("mark") + process.uniqueValue();
      String master = cluster.master();
      process.invoke("send", queue.key(), master, value);
      if (cluster.refuses || cluster.forgot) {
        process.fail(master, value, "no");
      } else {
        List<String> log = cluster.log.computeIfAbsent(queue.key(), any -> new ArrayList<>());
        log.add(value);
        process.ok(master, List.of(log.size() - 1L, value));
        acknowledged++;
      }
    }
  }

  private ReadResult finalRead(Layout layout, List<ServingNode> nodes) {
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
        if (cluster.routes(queue.topic()).isEmpty()) {
          process.fail(node.node(), List.of(0L, 0L), "The probe was refused.");
        } else {
          process.ok(node.node(), List.of(0L, (long) log.size()));
        }
      }
    }
    return new ReadResult(
        nodes.stream().map(node -> new NodeRead(node.node(), ReadStatus.COMPLETE, null)).toList());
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
}
