package org.ordeal.live.audit;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.ordeal.workloads.QueueTraffic;
import org.ordeal.workloads.client.ClientConfig;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.ClientNode;
import org.ordeal.workloads.client.ClientProgram;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.Operations;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.ServingNode;

/**
 * A client node of a run, in this process: an audit often runs in a small container, and nothing
 * kills its client. What it has recorded survives a kill of this process too. Methods throw {@link
 * IOException} where the client itself fails; what the cluster does is in the replies.
 */
record AuditClient(Function<Request, Reply> node, Closeable end) implements AutoCloseable {

  /** Name of the client's directory. */
  static final String NAME = "c0";

  /** Number of process numbers that a client may use. */
  static final int PROCESSES = 900_000_000;

  private static final String WORKLOAD = "audit";
  private static final String MARK = "mark";
  private static final long SEND_TIMEOUT_MILLIS = 3_000;

  /** Messages of one queue that may wait for their answers at once. */
  private static final int PROCESSES_PER_QUEUE = 8;

  /** Opens clients. */
  interface Opener {

    /**
     * Opens a client.
     *
     * @param directory gets its operation log
     * @param first its first process number
     * @param originNanos {@link System#nanoTime} at the start of the history
     */
    AuditClient open(Path directory, ClusterAccess access, int first, long originNanos)
        throws IOException;
  }

  /** Returns an opener of clients that dial these NameServers. */
  static Opener of(List<String> servers) {
    return (directory, access, first, originNanos) -> {
      String home = Files.createDirectories(directory).toString();
      ClientNode node =
          ClientNode.start(
              new ClientConfig(
                  NAME,
                  servers,
                  home,
                  first,
                  first + PROCESSES,
                  originNanos,
                  "127.0.0.1:0",
                  List.of()),
              (_, environment) -> (load, random) -> new Sends(environment, load, random),
              access);
      return new AuditClient(node::handle, node::close);
    };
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

  /**
   * Begins to send.
   *
   * @param mark prefix of every value, which no other audit has
   */
  void start(Layout layout, AuditRequest.Load load, String mark)
      throws IOException, InterruptedException {
    ask(order(layout, load, mark), Reply.Done.class);
  }

  /** Returns the load of an audit, at its longest. */
  static Request.Load order(Layout layout, AuditRequest.Load load, String mark) {
    return new Request.Load(
        WORKLOAD,
        layout,
        mark.hashCode(),
        load.ratePerSecond(),
        PROCESSES_PER_QUEUE,
        0,
        load.time().plus(load.recovery()).toMillis(),
        SEND_TIMEOUT_MILLIS,
        Map.of(MARK, mark));
  }

  /** Reads every queue to its end from each node, into the operation log. */
  Reply.Drained drain(Layout layout, List<ServingNode> nodes, Duration bound)
      throws IOException, InterruptedException {
    return ask(new Request.Drain(WORKLOAD, layout, nodes, bound.toMillis()), Reply.Drained.class);
  }

  <T extends Reply> T ask(Request request, Class<T> type) throws IOException, InterruptedException {
    Reply reply = node.apply(request);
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
    end.close();
  }
}
