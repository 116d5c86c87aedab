package org.ordeal.simulation.net;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.simulation.kernel.Dice;
import org.ordeal.simulation.kernel.Kernel;
import org.ordeal.simulation.kernel.Keys;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** The network of one trial: who listens where, and how long a packet travels. */
public final class MemoryNetwork {

  private static final int FIRST_FREE_PORT = 32_768;
  private static final int FREE_PORTS = 28_000;

  /** The smallest segment that every host must accept (RFC 9293). */
  private static final int SEGMENT_BYTES = 536;

  private static final long SPLITS = Keys.of("splits");
  private static final long SEND_BUFFERS = Keys.of("send buffers");

  private static @Nullable MemoryNetwork present;

  final Kernel kernel;
  private final Map<InetSocketAddress, TcpListener> listeners = new HashMap<>();
  private final Dice dice;
  private final long meanNanos;
  private final BitSet givenPorts = new BitSet();

  private MemoryNetwork(Kernel kernel) {
    this.kernel = kernel;
    this.dice = kernel.dice();
    this.meanNanos = Dice.magnitude(dice.roll(Keys.of("network")), 30_000, 600_000);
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

  /**
   * Returns the time that a packet of a link takes now; one in a hundred takes ten times as long.
   */
  long travelNanos(long link) {
    long now = kernel.nanos();
    boolean slow = Dice.oneIn(dice.roll(link, now / meanNanos), 100);
    return dice.delay(link, now, slow ? 10 * meanNanos : meanNanos);
  }

  /** Returns the time by which the second part of a split packet follows the first. */
  long gapNanos(long link, long firstArrivalNanos) {
    return dice.delay(Keys.of(SPLITS, link), firstArrivalNanos, meanNanos);
  }

  /**
   * Returns how many bytes of a packet arrive first. One in four of those with several segments is
   * split, and only between segments: no host splits a small write.
   */
  int firstPartBytes(long link, int packetBytes) {
    int boundaries = (packetBytes - 1) / SEGMENT_BYTES;
    if (boundaries == 0) {
      return packetBytes;
    }
    long roll = dice.roll(Keys.of(SPLITS, link), kernel.nanos() / meanNanos);
    return Dice.oneIn(roll, 4)
        ? SEGMENT_BYTES * (1 + (int) Dice.below(Keys.of(roll, 0), boundaries))
        : packetBytes;
  }

  /**
   * Returns the size of a link's send buffer where its program sets none. Linux begins with room
   * for some tens of segments, and may let it grow to megabytes.
   */
  int sendBufferBytes(long link) {
    return (int) Dice.magnitude(dice.roll(Keys.of(SEND_BUFFERS, link)), 32 << 10, 2 << 20);
  }

  /**
   * Returns the address that a socket of the calling process gets if it asks for this one.
   *
   * @param purpose the key by which a free port is chosen
   */
  InetSocketAddress assign(InetSocketAddress wanted, long purpose) {
    InetAddress host = wanted.getAddress();
    return new InetSocketAddress(
        host.isAnyLocalAddress() ? SimulatedProcess.current().setup().address() : host,
        wanted.getPort() == 0 ? freePort(purpose) : wanted.getPort());
  }

  /** As on Linux, a port comes again only after thousands of others. */
  private int freePort(long purpose) {
    if (givenPorts.cardinality() > FREE_PORTS / 2) {
      givenPorts.clear();
    }
    long key = Keys.of(SimulatedProcess.current().key(), purpose);
    int port;
    do {
      port = (int) Dice.below(dice.rollNext(key), FREE_PORTS);
    } while (givenPorts.get(port));
    givenPorts.set(port);
    return FIRST_FREE_PORT + port;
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
