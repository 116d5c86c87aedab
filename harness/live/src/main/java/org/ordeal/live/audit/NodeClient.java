package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.QueueTraffic;
import org.ordeal.workloads.client.ClientConfig;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientNode;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.ServingNode;

/**
 * A client node of a run, in this process: an audit often runs in a small container, and nothing
 * kills its client. What it has recorded survives a kill of this process too.
 */
final class NodeClient implements AuditClient {

  private static final long SEND_TIMEOUT_MILLIS = 3_000;

  /** Messages of one queue that may wait for their answers at once. */
  private static final int PROCESSES_PER_QUEUE = 8;

  private static final String MARK = "mark";

  private final ClientNode node;

  private NodeClient(ClientNode node) {
    this.node = node;
  }

  /** Returns an opener of clients that dial these NameServers. */
  static Opener of(List<String> nameServers) {
    return (directory, access, processes, originNanos) -> {
      Files.createDirectories(directory);
      ClientConfig config =
          new ClientConfig(
              directory.getFileName().toString(),
              nameServers,
              directory.toString(),
              processes,
              processes + PROCESSES,
              originNanos,
              "127.0.0.1:0");
      return new NodeClient(
          ClientNode.start(config, (workload, environment) -> program(environment), access));
    };
  }

  private static ClientProgram program(ClientEnvironment environment) {
    return (load, random) -> new Sends(environment, load, random);
  }

  /** Sends only: readers that follow each queue would be most of the load on a quiet cluster. */
  private static final class Sends extends QueueTraffic {
    private final Operations operations;
    private final String mark;

    Sends(ClientEnvironment environment, Request.Load load, RandomGenerator random) {
      super(load, random);
      operations = new Operations(environment, sizes(), load.sendTimeoutMillis());
      mark = String.valueOf(load.options().get(MARK));
    }

    @Override
    public ClientProgram.Draw next() {
      int lane = random.nextInt(queues.size());
      Layout.Queue queue = queues.get(lane);
      return new ClientProgram.Draw(lane, process -> operations.sendMarked(process, queue, mark));
    }
  }

  @Override
  public void start(Order order) throws IOException, InterruptedException {
    ask(
        new Request.Load(
            "audit",
            order.layout(),
            order.mark().hashCode(),
            order.ratePerSecond(),
            PROCESSES_PER_QUEUE,
            0,
            order.atMost().toMillis(),
            SEND_TIMEOUT_MILLIS,
            Map.of(MARK, order.mark())),
        Reply.Done.class);
  }

  @Override
  public Reply.Progress progress() throws IOException, InterruptedException {
    return ask(new Request.Progress(), Reply.Progress.class);
  }

  @Override
  public Reply.Progress stop(Duration grace) throws IOException, InterruptedException {
    return ask(new Request.Stop(grace.toMillis()), Reply.Progress.class);
  }

  @Override
  public Reply.Drained drain(Layout layout, List<ServingNode> nodes, Duration bound)
      throws IOException, InterruptedException {
    return ask(new Request.Drain("audit", layout, nodes, bound.toMillis()), Reply.Drained.class);
  }

  private <T extends Reply> T ask(Request request, Class<T> type)
      throws IOException, InterruptedException {
    Reply reply = node.handle(request);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    if (type.isInstance(reply)) {
      return type.cast(reply);
    }
    throw new IOException("The client of the audit failed: " + reply);
  }

  @Override
  public void close() throws IOException {
    node.close();
  }
}
