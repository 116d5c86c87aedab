package org.ordeal.simulation.net;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.Dice;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** The network of one trial: who listens where, and how long a packet travels. */
public final class MemoryNetwork {

  private static final int FIRST_FREE_PORT = 32_768;
  private static final int FREE_PORTS = 28_000;

  private static @Nullable MemoryNetwork present;

  final Kernel kernel;
  private final Map<InetSocketAddress, TcpListener> listeners = new HashMap<>();
  private final Dice dice;
  private final long meanNanos;
  private int ports;

  private MemoryNetwork(Kernel kernel) {
    this.kernel = kernel;
    this.dice = new Dice(kernel.seed(), "network");
    this.meanNanos = dice.magnitude(30_000, 600_000);
  }

  /** Makes the network of a trial, until {@link #end}. */
  public static void begin(Kernel kernel) {
    present = new MemoryNetwork(kernel);
  }

  public static void end() {
    present = null;
  }

  static MemoryNetwork present() {
    return Objects.requireNonNull(present, "Sockets exist only during a trial.");
  }

  /** Returns the time that the next packet takes; one in a hundred takes ten times as long. */
  long travelNanos() {
    return dice.around(dice.oneIn(100) ? 10 * meanNanos : meanNanos);
  }

  /** Returns the address that a socket of the calling process gets if it asks for this one. */
  InetSocketAddress assign(InetSocketAddress wanted) {
    InetAddress host = wanted.getAddress();
    return new InetSocketAddress(
        host.isAnyLocalAddress() ? SimulatedProcess.current().setup().address() : host,
        wanted.getPort() == 0 ? FIRST_FREE_PORT + ports++ % FREE_PORTS : wanted.getPort());
  }

  void listen(InetSocketAddress address, TcpListener listener) throws BindException {
    if (listeners.putIfAbsent(address, listener) != null) {
      throw new BindException("Address already in use");
    }
  }

  void stopListening(InetSocketAddress address) {
    listeners.remove(address);
  }

  @Nullable TcpListener listener(InetSocketAddress address) {
    return listeners.get(address);
  }
}
