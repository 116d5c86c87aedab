package org.ordeal.scenes;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.ordeal.simulation.kernel.SimulatedProcess;

/** Short writes and split packets, which the seed decides; and the locks of a killed process. */
public final class TransferScenes {
  private static final int ROUNDS = 60;

  private TransferScenes() {}

  /** Sends messages one at a time, and returns whether a write was short and a read was. */
  private static String transfer(int bytes) throws IOException, InterruptedException {
    boolean shortWrite = false;
    boolean shortRead = false;
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      try (SocketChannel writer = SocketChannel.open(server.getLocalAddress());
          SocketChannel reader = server.accept()) {
        writer.configureBlocking(false);
        for (int round = 0; round < ROUNDS; round++) {
          ByteBuffer out = ByteBuffer.allocate(bytes);
          new Random(round).nextBytes(out.array());
          shortWrite |= writer.write(out) < bytes;
          ByteBuffer in = ByteBuffer.allocate(out.position());
          while (reader.read(in) >= 0 && in.hasRemaining()) {
            shortRead = true;
          }
          if (!Arrays.equals(out.array(), 0, out.position(), in.array(), 0, in.position())) {
            return "garbled";
          }
          Thread.sleep(10);
        }
      }
    }
    return shortWrite + " " + shortRead;
  }

  public static Object sendSmallMessages() throws IOException, InterruptedException {
    return transfer(500);
  }

  public static Object sendSeveralSegments() throws IOException, InterruptedException {
    return transfer(4_000);
  }

  public static Object sendLargeMessages() throws IOException, InterruptedException {
    return transfer(256 << 10);
  }

  public static Object lockWhatAKilledProcessHeld() throws IOException, InterruptedException {
    Path file = Files.createTempFile("ordeal-lock", null);
    SimulatedProcess holder =
        Stage.start(
            () -> {
              try (FileChannel channel = FileChannel.open(file, WRITE)) {
                channel.lock();
                Thread.sleep(60_000);
              }
            });
    Thread.sleep(1_000);
    holder.kill();
    try (FileChannel channel = FileChannel.open(file, WRITE)) {
      return channel.tryLock() != null;
    }
  }
}
