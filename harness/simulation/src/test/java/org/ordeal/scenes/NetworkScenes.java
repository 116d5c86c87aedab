package org.ordeal.scenes;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Random;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** Connections between two processes. */
public final class NetworkScenes {
  private static final InetSocketAddress SERVER =
      new InetSocketAddress(InetAddress.ofLiteral("127.0.0.2"), 7);

  private NetworkScenes() {}

  private static SimulatedProcess startEcho() throws InterruptedException {
    SimulatedProcess server =
        Stage.start(
            () -> {
              try (ServerSocket listener = new ServerSocket(SERVER.getPort());
                  Socket client = listener.accept()) {
                client.getInputStream().transferTo(client.getOutputStream());
              }
            });
    Thread.sleep(1_000);
    return server;
  }

  public static Object echo() throws IOException, InterruptedException {
    startEcho();
    byte[] sent = new byte[3 << 20];
    new Random().nextBytes(sent);
    ByteBuffer out = ByteBuffer.wrap(sent);
    ByteBuffer in = ByteBuffer.allocate(sent.length);
    try (SocketChannel channel = SocketChannel.open(SERVER);
        Selector selector = Selector.open()) {
      channel.configureBlocking(false);
      SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
      while (in.hasRemaining()) {
        channel.write(out);
        key.interestOps(SelectionKey.OP_READ | (out.hasRemaining() ? SelectionKey.OP_WRITE : 0));
        selector.select();
        selector.selectedKeys().clear();
        channel.read(in);
      }
    }
    return Arrays.equals(sent, in.array());
  }

  public static Object writeToAPausedPeer() throws IOException, InterruptedException {
    startEcho().pause();
    long taken = 0;
    try (SocketChannel channel = SocketChannel.open(SERVER)) {
      channel.configureBlocking(false);
      for (int i = 0; i < 64; i++) {
        taken += channel.write(ByteBuffer.allocate(1 << 20));
        Thread.sleep(100);
      }
    }
    return taken > 0 && taken < 16 << 20;
  }

  public static Object spinOnAFullWindow() throws IOException, InterruptedException {
    Stage.start(
        () -> {
          try (ServerSocket listener = new ServerSocket(SERVER.getPort());
              Socket client = listener.accept()) {
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
          }
        });
    Thread.sleep(1_000);
    ByteBuffer out = ByteBuffer.allocate(16 << 20);
    try (SocketChannel channel = SocketChannel.open(SERVER)) {
      channel.configureBlocking(false);
      for (int i = 0; i < 10_000 && out.hasRemaining(); i++) {
        channel.write(out);
      }
    }
    return out.remaining();
  }

  public static Object readFromAKilledPeer() throws IOException, InterruptedException {
    SimulatedProcess server = startEcho();
    try (Socket socket = new Socket(SERVER.getAddress(), SERVER.getPort())) {
      Thread.sleep(1_000);
      server.kill();
      return socket.getInputStream().read();
    }
  }

  public static Object readFromASilentPeer() throws IOException, InterruptedException {
    startEcho();
    try (Socket socket = new Socket(SERVER.getAddress(), SERVER.getPort())) {
      socket.setSoTimeout(600_000);
      return socket.getInputStream().read();
    }
  }

  public static Object dialNobody() throws IOException {
    try (Socket socket = new Socket(SERVER.getAddress(), SERVER.getPort())) {
      return socket.isConnected();
    }
  }

  public static Object openADatagramSocket() throws IOException {
    try (DatagramChannel channel = DatagramChannel.open()) {
      return channel.isOpen();
    }
  }

  public static Object startAChild() throws IOException {
    return new ProcessBuilder("true").start().pid();
  }
}
