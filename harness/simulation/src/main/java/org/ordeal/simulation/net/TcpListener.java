package org.ordeal.simulation.net;

import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** A listening socket. It takes connections even while its process is paused. */
final class TcpListener extends MemorySocket {

  private final Queue<TcpEnd> backlog = new ArrayDeque<>();

  TcpListener() {
    super(SimulatedProcess.current());
  }

  void bind(@Nullable SocketAddress wanted) throws BindException {
    InetSocketAddress address =
        network.assign(wanted == null ? new InetSocketAddress(0) : (InetSocketAddress) wanted, 0);
    network.listen(address, this);
    local = address;
  }

  void offer(TcpEnd connection) {
    backlog.add(connection);
    changed();
  }

  @Nullable TcpEnd accept() {
    return backlog.poll();
  }

  @Override
  int readyOperations() {
    return backlog.isEmpty() ? 0 : SelectionKey.OP_ACCEPT;
  }

  @Override
  void release() {
    if (local != null) {
      network.stopListening(local);
    }
    backlog.forEach(TcpEnd::abort);
  }
}
