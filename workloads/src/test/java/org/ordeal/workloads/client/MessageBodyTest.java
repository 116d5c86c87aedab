package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.Test;
import org.ordeal.workloads.control.Layout;

class MessageBodyTest {

  @Test
  void shouldCarryItsValue() {
    byte[] body = MessageBody.of("17.42", 128);

    assertThat(body).hasSize(128);
    assertThat(MessageBody.read(body)).isEqualTo("17.42");
  }

  @Test
  void shouldShowAnyChangedByte() {
    for (int i = 0; i < 64; i++) {
      byte[] body = MessageBody.of("17.42", 64);
      body[i] ^= 1;

      assertThat(MessageBody.read(body)).as("byte %d", i).startsWith(MessageBody.CORRUPT);
    }
  }

  @Test
  void shouldShowATruncatedOrEmptyBody() {
    assertThat(MessageBody.read(new byte[0])).startsWith(MessageBody.CORRUPT);
    assertThat(MessageBody.read("ordeal:1.2:00".getBytes(java.nio.charset.StandardCharsets.UTF_8)))
        .startsWith(MessageBody.CORRUPT);
  }

  @Test
  void shouldShowABodyThatWasCutOrExtendedAtAnyLength() {
    byte[] body = MessageBody.of("17.42", 10_000);
    byte[] longer = MessageBody.of("17.42", 10_100);
    System.arraycopy(body, 0, longer, 0, body.length);

    assertThat(MessageBody.read(body)).isEqualTo("17.42");
    assertThat(MessageBody.read(longer)).startsWith(MessageBody.CORRUPT);
    for (int length :
        IntStream.concat(IntStream.range(0, 100), IntStream.of(4096, 9999)).toArray()) {
      assertThat(MessageBody.read(Arrays.copyOf(body, length)))
          .as("%d bytes", length)
          .startsWith(MessageBody.CORRUPT);
    }
  }

  @Test
  void shouldShowABlockFromAnotherPlaceOrAnotherMessage() {
    byte[] moved = MessageBody.of("17.42", 10_000);
    System.arraycopy(moved, 512, moved, 4096, 512);
    byte[] foreign = MessageBody.of("17.42", 10_000);
    System.arraycopy(MessageBody.of("17.43", 10_000), 4096, foreign, 4096, 512);

    assertThat(MessageBody.read(moved)).startsWith(MessageBody.CORRUPT);
    assertThat(MessageBody.read(foreign)).startsWith(MessageBody.CORRUPT);
  }

  @Test
  void shouldReadTheShortestBodyAndOneOfVersionOne() {
    byte[] shortest = MessageBody.of("17.42", 0);
    byte[] older = Arrays.copyOf(shortest, 128);
    Arrays.fill(older, shortest.length - "0000001f:".length(), older.length, (byte) '=');

    assertThat(MessageBody.read(shortest)).isEqualTo("17.42");
    assertThat(MessageBody.read(older)).isEqualTo("17.42");
  }

  @Test
  void shouldShowAMessageOfAnotherQueue() {
    MessageExt message = new MessageExt();
    message.setTopic("t0");
    message.setQueueId(3);
    message.setBody(MessageBody.of("1.0", 32));

    assertThat(MessageBody.read(message, new Layout.Queue("t0", "b", 3))).isEqualTo("1.0");
    assertThat(MessageBody.read(message, new Layout.Queue("t0", "b", 0)))
        .isEqualTo("misplaced:t0/3:1.0");
  }
}
