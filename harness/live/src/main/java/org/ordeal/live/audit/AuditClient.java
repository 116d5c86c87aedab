package org.ordeal.live.audit;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.client.ClientNode;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.Reply.LoadProgress;
import org.ordeal.workloads.control.Reply.ReadResult;
import org.ordeal.workloads.control.Request;
import org.ordeal.workloads.control.Request.FinalRead;
import org.ordeal.workloads.control.ServingNode;

/**
 * A client node of a run, in this process: an audit often runs in a small container, and nothing
 * kills its client. What it has recorded survives a kill of this process too. Methods throw {@link
 * IOException} where the client itself fails; what the cluster does is in the replies.
 */
record AuditClient(Function<Request, Reply> node, Closeable end) implements Closeable {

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
      ClientNode node = MarkedSends.node(servers, directory, access, first, originNanos);
      return new AuditClient(node::handle, node::close);
    };
  }

  LoadProgress progress() throws IOException, InterruptedException {
    return ask(new Request.GetProgress(), LoadProgress.class);
  }

  LoadProgress stop(long graceMillis) throws IOException, InterruptedException {
    return ask(new Request.Stop(graceMillis), LoadProgress.class);
  }

  /** Reads every queue to its end from each node, into the operation log. */
  ReadResult finalRead(Layout layout, List<ServingNode> nodes, Duration timeout)
      throws IOException, InterruptedException {
    return ask(
        new FinalRead(MarkedSends.WORKLOAD, layout, nodes, timeout.toMillis()), ReadResult.class);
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
