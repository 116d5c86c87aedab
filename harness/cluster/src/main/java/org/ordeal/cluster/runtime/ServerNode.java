package org.ordeal.cluster.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.faults.NodeState;

/** A node that runs a program of ours, which serves once its ports are open. */
public interface ServerNode extends ClusterNode {

  /** Returns where it listens, as the harness dials it; the port for clients first. */
  List<InetSocketAddress> ports();

  /** Kills the node and ignores errors, for clean-up. */
  void destroy();

  @Override
  default Optional<InetSocketAddress> address() {
    return ports().stream().findFirst();
  }

  @Override
  default boolean awaitServing(Duration atMost) throws InterruptedException {
    return Polling.until(
            atMost,
            () ->
                state() == NodeState.GONE
                    || (state() == NodeState.RUNNING
                        && ports().stream().allMatch(ServerNode::accepts)))
        && state() == NodeState.RUNNING;
  }

  private static boolean accepts(InetSocketAddress port) {
    int dialMillis = 500;
    try (Socket socket = new Socket()) {
      socket.connect(port, dialMillis);
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  default List<String> lastLogLines(int atMost) {
    return LogTail.of(directory(), atMost);
  }
}
