package org.ordeal.workloads.client;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.rocketmq.remoting.exception.RemotingCommandException;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;
import org.jspecify.annotations.Nullable;

/** A server on the loopback interface whose answers a test may damage at any byte. */
final class ScriptedBroker implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

  final AtomicInteger requests = new AtomicInteger();
  volatile Function<RemotingCommand, RemotingCommand> answers = _ -> success(Map.of(), null);

  /** Changes the whole frame of an answer. */
  volatile UnaryOperator<byte[]> damage = frame -> frame;

  ScriptedBroker() throws IOException {
    Thread.startVirtualThread(this::accept);
  }

  static RemotingCommand success(Map<String, String> fields, byte @Nullable [] body) {
    RemotingCommand answer = RemotingCommand.createResponseCommand(ResponseCode.SUCCESS, null);
    fields.forEach(answer::addExtField);
    answer.setBody(body);
    return answer;
  }

  /** Returns its address by a name, as brokers register it. */
  String address() {
    return "localhost:" + server.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket socket = server.accept();
        Thread.startVirtualThread(() -> serve(socket));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      DataInputStream in = new DataInputStream(socket.getInputStream());
      for (boolean inStep = true; inStep; ) {
        RemotingCommand request = RemotingCommand.decode(in.readNBytes(in.readInt()));
        byte[] frame = damage.apply(frame(answers.apply(request), request));
        requests.incrementAndGet();
        socket.getOutputStream().write(frame);
        // No client waits for a timeout: neither after a false length, nor after a false number.
        inStep = ByteBuffer.wrap(frame).getInt() == frame.length - Integer.BYTES;
        if (inStep) {
          var refusal = RemotingCommand.createResponseCommand(ResponseCode.SYSTEM_BUSY, "again");
          socket.getOutputStream().write(frame(refusal, request));
        }
      }
    } catch (IOException | RemotingCommandException closed) {
      // The client has closed the connection.
    }
  }

  private static byte[] frame(RemotingCommand answer, RemotingCommand request) {
    answer.setOpaque(request.getOpaque());
    ByteBuffer encoded = answer.encode();
    byte[] frame = new byte[encoded.remaining()];
    encoded.get(frame);
    return frame;
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
