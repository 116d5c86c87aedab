package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Reply;
import org.ordeal.workloads.control.ServingNode;

/**
 * The client of an audit: sends, records what became of it, and reads back. Methods throw {@link
 * IOException} where the client itself fails; what the cluster does is in the replies. Used by one
 * thread.
 */
interface AuditClient extends AutoCloseable {

  /** Opens clients. */
  @FunctionalInterface
  interface Opener {

    /**
     * Opens a client.
     *
     * @param directory gets its operation log
     * @param access to the cluster
     * @param processes its first process number; it may use {@value #PROCESSES}
     * @param originNanos {@link System#nanoTime} at the start of the history
     */
    AuditClient open(Path directory, ClusterAccess access, int processes, long originNanos)
        throws IOException;
  }

  /** Number of process numbers that a client may use. */
  int PROCESSES = 900_000_000;

  /**
   * Load of a client.
   *
   * @param layout queues to which it sends
   * @param ratePerSecond messages a second
   * @param mark prefix of every value, which no other audit has
   * @param atMost bound on the length of the load
   */
  record Order(Layout layout, double ratePerSecond, String mark, Duration atMost) {}

  void start(Order order) throws IOException, InterruptedException;

  /** Returns what became of the messages so far. */
  Reply.Progress progress() throws IOException, InterruptedException;

  /** Sends no more and waits for the answers that are due. */
  Reply.Progress stop(Duration grace) throws IOException, InterruptedException;

  /** Reads every queue to its end from each node, into the operation log. */
  Reply.Drained drain(Layout layout, List<ServingNode> nodes, Duration bound)
      throws IOException, InterruptedException;

  @Override
  void close() throws IOException;
}
