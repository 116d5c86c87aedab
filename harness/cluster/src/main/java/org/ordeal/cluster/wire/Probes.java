package org.ordeal.cluster.wire;

import static org.apache.rocketmq.remoting.protocol.RequestCode.SEND_MESSAGE;
import static org.apache.rocketmq.remoting.protocol.ResponseCode.SERVICE_NOT_AVAILABLE;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.cluster.Port.Protocol;
import org.ordeal.faults.NetworkLink.ProbeResult;
import org.ordeal.faults.NetworkLink.ProbeResult.Outcome;
import org.ordeal.workloads.client.ClusterAccess;
import org.ordeal.workloads.client.MessageBody;
import org.ordeal.workloads.control.Request;

/** Harmless requests that show whether a node can be reached at some address, and how fast. */
public final class Probes {

  /** An unsupported request code: every server answers it at once, and it does nothing. */
  private static final int UNSERVED = 9_999_999;

  private static final int BOLT_REQUEST_HEADER_BYTES = 22;
  private static final int BOLT_ANSWER_HEADER_BYTES = 20;

  private static final String HTTP2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  private static final int HTTP2_MAX_FRAME = 16_384;
  private static final int HTTP2_SETTINGS = 4;
  private static final int HTTP2_PING = 6;
  private static final int HTTP2_UNASSIGNED = 0xee;

  private Probes() {}

  /**
   * Sends one probe.
   *
   * @param address where to dial
   * @param protocol what is spoken there
   * @param payloadBytes how much to send along
   * @param timeout limit on dial and wait, each
   */
  public static ProbeResult probe(
      WireEndpoint address, Protocol protocol, int payloadBytes, Duration timeout) {
    long start = System.nanoTime();
    Outcome outcome;
    try {
      switch (protocol) {
        case REMOTING ->
            WireConnection.call(address, UNSERVED, Map.of(), new byte[payloadBytes], timeout);
        case BOLT -> heartbeat(address.address(), payloadBytes, timeout);
        case GRPC -> ping(address, payloadBytes, timeout);
        case OPAQUE -> {
          return new ProbeResult(Outcome.NOT_PROBED, 0);
        }
      }
      outcome = Outcome.ANSWERED;
    } catch (SocketTimeoutException e) {
      outcome = Outcome.SILENT;
    } catch (ConnectException e) {
      outcome = Outcome.REFUSED;
    } catch (SocketException e) {
      outcome = Outcome.RESET;
    } catch (IOException e) {
      outcome = Outcome.CLOSED;
    }
    return new ProbeResult(outcome, System.nanoTime() - start);
  }

  /** Sends a message to the probe topic, and returns the remark of a refusal by the store. */
  public static Optional<String> refusesWrites(WireEndpoint broker, Duration timeout) {
    return send(broker, timeout)
        // DLedger sees a full disk before its broker does, which then answers that it is busy.
        .filter(one -> one.code() == SERVICE_NOT_AVAILABLE || one.remark().startsWith("[PC_SYNC"))
        .map(WireCommand::remark);
  }

  /** Sends a message to the probe topic; empty if no answer comes. */
  public static Optional<WireCommand> send(WireEndpoint broker, Duration timeout) {
    Map<String, String> fields = new HashMap<>(Map.of("defaultTopic", "TBW102"));
    Stream.of("topic", "producerGroup").forEach(f -> fields.put(f, ClusterAccess.OWN.probeTopic()));
    Stream.of("queueId", "sysFlag", "flag", "bornTimestamp").forEach(f -> fields.put(f, "0"));
    fields.put("defaultTopicQueueNums", "1");
    try {
      byte[] body = MessageBody.of(Request.Probe.VALUE, 0);
      return Optional.of(WireConnection.call(broker, SEND_MESSAGE, fields, body, timeout));
    } catch (IOException silent) {
      return Optional.empty();
    }
  }

  /**
   * Sends a PING of HTTP/2 and waits for its echo. The payload goes before it, in frames of a type
   * that a server must ignore. A frame is {@code length(int24) type flags stream(int32) content}.
   * Source: RFC 9113, sections 3.4, 4.1 and 6.7.
   */
  private static void ping(WireEndpoint address, int payloadBytes, Duration timeout)
      throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.write(HTTP2_PREFACE.getBytes(StandardCharsets.US_ASCII));
    request.write(frame(HTTP2_SETTINGS, 0));
    for (int left = payloadBytes; left > 0; left -= HTTP2_MAX_FRAME) {
      request.write(frame(HTTP2_UNASSIGNED, Math.min(left, HTTP2_MAX_FRAME)));
    }
    request.write(frame(HTTP2_PING, Long.BYTES));
    try (Socket socket = WireConnection.dial(address, timeout, "h2")) {
      request.writeTo(socket.getOutputStream());
      DataInputStream answer = new DataInputStream(socket.getInputStream());
      int lengthAndType;
      do {
        lengthAndType = answer.readInt();
        answer.skipNBytes(Byte.BYTES + Integer.BYTES + (long) (lengthAndType >>> 8));
      } while ((lengthAndType & 0xff) != HTTP2_PING);
    }
  }

  private static byte[] frame(int type, int length) {
    return ByteBuffer.allocate(9 + length).putInt(length << 8 | type).array();
  }

  /**
   * A heartbeat of SOFABolt's protocol, version 1, which every bolt server answers.
   *
   * <pre>
   *   request   proto=1 type=1 command=0(int16) version=1 id(int32) codec=1 timeout(int32)
   *             class(int16) header(int16) content(int32) ...
   *   answer    proto   type=0 command(int16)   version   id(int32) codec   status(int16)
   *             class(int16) header(int16) content(int32) ...
   * </pre>
   *
   * Source: {@code RpcCommandEncoder} of SOFABolt 1.6.
   */
  private static void heartbeat(InetSocketAddress address, int payloadBytes, Duration timeout)
      throws IOException {
    int millis = Math.toIntExact(Math.max(1, timeout.toMillis()));
    byte[] request =
        ByteBuffer.allocate(BOLT_REQUEST_HEADER_BYTES + payloadBytes)
            .put((byte) 1)
            .put((byte) 1)
            .putShort((short) 0)
            .put((byte) 1)
            .putInt(1)
            .put((byte) 1)
            .putInt(millis)
            .putShort((short) 0)
            .putShort((short) 0)
            .putInt(payloadBytes)
            .array();
    try (Socket socket = WireConnection.dial(address, timeout)) {
      socket.getOutputStream().write(request);
      new DataInputStream(socket.getInputStream()).readFully(new byte[BOLT_ANSWER_HEADER_BYTES]);
    }
  }
}
