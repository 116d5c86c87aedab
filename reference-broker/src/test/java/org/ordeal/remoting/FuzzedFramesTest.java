package org.ordeal.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.ordeal.remoting.protocol.HeaderCodec;
import org.ordeal.remoting.protocol.HeaderFormat;

/** Whatever one connection sends, the server lives and the others are served. */
class FuzzedFramesTest extends EchoServer {
  @Test
  void shouldCloseOnImpossibleLengths() throws Exception {
    for (int length : new int[] {Integer.MAX_VALUE, Integer.MIN_VALUE, -1, 0, 3, (4 << 20) + 1}) {
      isClosedAfter(frame(length, 10, new byte[10]));
    }
  }

  @Test
  void shouldCloseOnHeadersThatAreNone() throws Exception {
    isClosedAfter(frame(20, 0x02000010, new byte[16]));
    isClosedAfter(frame(20, 17, new byte[16]));
    isClosedAfter(frame(20, 16, "{\"code\":xxxxxxx}".getBytes(StandardCharsets.UTF_8)));
    isClosedAfter(frame(20, 16, "[[[[[[[[[[[[[[[[".getBytes(StandardCharsets.UTF_8)));
    isClosedAfter(frame(4, 0, new byte[0]));
    isClosedAfter(frame(24, 0x01000014, new byte[20]));
    isClosedAfter("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void shouldSurviveRandomBytes() throws Exception {
    var random = new Random(7);
    for (int i = 0; i < 200; i++) {
      try (var socket = dial()) {
        var bytes = new byte[random.nextInt(2000)];
        random.nextBytes(bytes);
        if (bytes.length > 8 && random.nextBoolean()) {
          // A plausible frame with garbage inside.
          var framed =
              frame(
                  bytes.length + 4, random.nextInt(2) << 24 | random.nextInt(bytes.length), bytes);
          socket.getOutputStream().write(framed);
        } else {
          socket.getOutputStream().write(bytes);
        }
      } catch (java.net.SocketException e) {
        // Closed while we wrote: as it should.
      }
    }
    othersAreServed();
  }

  @Test
  void shouldReadBothHeaderFormatsAndAnswerInJson() throws Exception {
    for (var format : HeaderFormat.values()) {
      var bytes =
          format == HeaderFormat.JSON
              ? "{'code':105,'opaque':77,'extFields':{'topic':'tøpic'}}"
                  .getBytes(StandardCharsets.UTF_8)
              : HexFormat.of()
                  .parseHex(
                      "00690002030000004d0000000000000000000000110005746f7069630000000674c3b8706963");
      try (var socket = dial()) {
        socket
            .getOutputStream()
            .write(
                frame(
                    4 + bytes.length,
                    (format == HeaderFormat.JSON ? 0 : 1) << 24 | bytes.length,
                    bytes));
        var in = new DataInputStream(socket.getInputStream());
        int length = in.readInt();
        int word = in.readInt();
        assertThat(word >>> 24).isZero();
        var header = new byte[word & 0xFFFFFF];
        in.readFully(header);
        assertThat(length).isEqualTo(4 + header.length + (64 << 10));
        var answer =
            HeaderCodec.decode(
                HeaderFormat.JSON, io.netty.buffer.Unpooled.wrappedBuffer(header), null);
        assertThat(answer.opaque()).isEqualTo(77);
        assertThat(answer.isAnswer()).isTrue();
        assertThat(answer.fields()).containsEntry("topic", "tøpic");
      }
    }
  }
}
