package org.ordeal.simulation.net;

import java.io.IOException;
import java.net.ProtocolFamily;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Pipe;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelector;
import java.nio.channels.spi.SelectorProvider;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** The provider of all channels in a simulating JVM, named by a system property. */
public final class MemorySelectorProvider extends SelectorProvider {

  /** Makes blocking sockets simulated too; once in a JVM. */
  @SuppressWarnings("deprecation") // the factories have no replacement for code that is not ours
  public static void takeOverBlockingSockets() throws IOException {
    Socket.setSocketImplFactory(MemorySocketImpl::new);
    ServerSocket.setSocketFactory(MemorySocketImpl::new);
  }

  @Override
  public AbstractSelector openSelector() {
    return new MemorySelector(this);
  }

  @Override
  public ServerSocketChannel openServerSocketChannel() {
    return new MemoryServerChannel(this);
  }

  @Override
  public ServerSocketChannel openServerSocketChannel(ProtocolFamily family) {
    return openServerSocketChannel();
  }

  @Override
  public SocketChannel openSocketChannel() {
    return new MemorySocketChannel(this, new TcpEnd(SimulatedProcess.current()));
  }

  @Override
  public SocketChannel openSocketChannel(ProtocolFamily family) {
    return openSocketChannel();
  }

  @Override
  public DatagramChannel openDatagramChannel() throws IOException {
    throw new IOException("UDP is not simulated.");
  }

  @Override
  public DatagramChannel openDatagramChannel(ProtocolFamily family) throws IOException {
    return openDatagramChannel();
  }

  @Override
  public Pipe openPipe() throws IOException {
    throw new IOException("Pipes are not simulated.");
  }
}
