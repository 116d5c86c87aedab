package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.compression.ZlibCompressor;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.Test;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.control.Request;

class WholeMessageTest {

  private static String read(int bytes, Consumer<Message> damage) {
    Message message = new WholeMessage("17.42", bytes).to("t");
    damage.accept(message);
    return WholeMessage.read(message);
  }

  @Test
  void shouldReadEachVariantAndNoticeAnotherId() {
    for (MessageVariant variant : MessageVariant.values()) {
      String value = "1#2" + variant.mark();
      Message message = new MessageSizes(1, 122_880, 10, 1).message(value).withId("t");
      String wire = MessageDecoder.messageProperties2String(message.getProperties());
      MessageAccessor.setProperties(message, MessageDecoder.string2messageProperties(wire));

      assertThat(WholeMessage.read(message)).isEqualTo(value);
      assertThat(message.getTags() == null).isEqualTo(variant == MessageVariant.UNTAGGED);
      MessageAccessor.putProperty(message, "UNIQ_KEY", "another");
      assertThat(WholeMessage.read(message)).startsWith(WholeMessage.CORRUPT).endsWith("UNIQ_KEY");
    }
  }

  @Test
  void shouldKeepTheLargestMessageJustWithinTheLimits() throws IOException {
    WholeMessage largest = new MessageSizes(1, 122_880, 10, 1).message("1#2~largest");
    String properties = MessageDecoder.messageProperties2String(largest.properties());

    assertThat(new ZlibCompressor().compress(largest.body(), 5).length)
        .isBetween(MessageSizes.LIMIT - 100, MessageSizes.LIMIT);
    assertThat(MessageBody.utf8(properties).length).isBetween(31_400, 31_600);
  }

  @Test
  void shouldReadWhatWasSentAfterTheWireAndABrokersOwnProperties() {
    for (int bytes = 1; bytes < 20_000; bytes += 1 + bytes / 8) {
      Message message = new WholeMessage("17.42", bytes).to("t");
      MessageAccessor.setProperties(
          message,
          MessageDecoder.string2messageProperties(
              MessageDecoder.messageProperties2String(message.getProperties())));
      MessageAccessor.putProperty(message, "CLUSTER", "c");

      assertThat(message.getBody()).hasSize(bytes);
      assertThat(WholeMessage.read(message)).isEqualTo("17.42");
    }
  }

  @Test
  void shouldNoticeEveryChangedByteAndEveryOtherLength() {
    for (int bytes : new int[] {3, 80}) {
      for (int i = 0; i < bytes; i++) {
        int at = i;
        assertThat(read(bytes, m -> m.getBody()[at] ^= 1)).startsWith("corrupt:17.42 differs in");
        assertThat(read(bytes, m -> m.setBody(Arrays.copyOf(m.getBody(), at))))
            .startsWith(WholeMessage.CORRUPT);
      }
      assertThat(read(bytes, m -> m.setBody(Arrays.copyOf(m.getBody(), bytes + 1))))
          .startsWith(WholeMessage.CORRUPT);
    }
  }

  @Test
  void shouldNoticeBlocksOfAnotherPlaceOrMessage() {
    byte[] other = new WholeMessage("17.43", 10_000).body();

    assertThat(read(10_000, m -> System.arraycopy(m.getBody(), 512, m.getBody(), 4096, 512)))
        .contains("differs in body");
    assertThat(read(10_000, m -> System.arraycopy(other, 4096, m.getBody(), 4096, 512)))
        .contains("differs in body");
  }

  @Test
  void shouldNameWhatDiffersBesideTheBody() {
    assertThat(read(99, m -> m.setTags("other"))).isEqualTo("corrupt:17.42 differs in TAGS");
    assertThat(read(99, m -> m.setKeys("17.42"))).isEqualTo("corrupt:17.42 differs in KEYS");
    assertThat(read(99, m -> m.setFlag(0))).isEqualTo("corrupt:17.42 differs in flag");
    assertThat(read(99, m -> m.putUserProperty("ordeal_9", "x"))).endsWith("further properties");
    assertThat(read(99, m -> m.getProperties().clear())).contains("KEYS, TAGS");
    assertThat(read(3, m -> m.getProperties().clear())).startsWith("corrupt:3 bytes");
    int withProperty =
        IntStream.range(1, 99)
            .filter(n -> new WholeMessage("17.42", n).properties().containsKey("ordeal_1"))
            .findFirst()
            .orElseThrow();
    assertThat(read(withProperty, m -> m.getProperties().remove("ordeal_1"))).endsWith("ordeal_1");
  }

  @Test
  void shouldForgiveOnlyADroppedFlagOfAHalfMessageThatWasAskedAbout() {
    Consumer<Message> asked = m -> MessageAccessor.putProperty(m, "TRANSACTION_CHECK_TIMES", "1");

    assertThat(read(99, asked.andThen(m -> m.setFlag(0)))).isEqualTo("17.42");
    assertThat(read(99, asked.andThen(m -> m.setFlag(1)))).endsWith("differs in flag");
  }

  @Test
  void shouldReadNoBareBodyButAProbe() {
    assertThat(WholeMessage.read(new Message("t", MessageBody.of(Request.Probe.VALUE, 0))))
        .isEqualTo(Request.Probe.VALUE);
    assertThat(WholeMessage.read(new Message("t", MessageBody.of("17.42", 0))))
        .startsWith(WholeMessage.CORRUPT);
  }

  @Test
  void shouldNoticeAMessageOfAnotherQueue() {
    Message sent = new WholeMessage("1.0", 32).to("t0");
    MessageExt message = new MessageExt();
    message.setTopic("t0");
    message.setQueueId(3);
    message.setBody(sent.getBody());
    message.setFlag(sent.getFlag());
    MessageAccessor.setProperties(message, sent.getProperties());

    assertThat(WholeMessage.read(message, new Layout.Queue("t0", "b", 3))).isEqualTo("1.0");
    assertThat(WholeMessage.read(message, new Layout.Queue("t0", "b", 0)))
        .isEqualTo("misplaced:t0/3:1.0");
    assertThat(WholeMessage.read(message, new Layout.Queue("t1", "b", 3))).startsWith("misplaced:");
  }

  @Test
  void shouldMakeBodiesThatCompressAndBodiesThatDoNot() throws IOException {
    int[] lengths = new int[16];
    for (int i = 0; i < lengths.length; i++) {
      lengths[i] = new ZlibCompressor().compress(new WholeMessage("1." + i, 8192).body(), 5).length;
    }

    assertThat(Arrays.stream(lengths).min().orElseThrow()).isLessThan(2048);
    assertThat(Arrays.stream(lengths).max().orElseThrow()).isGreaterThan(8000);
    assertThat(WholeMessage.TAGS).anyMatch(t -> t.hashCode() < 0).anyMatch(t -> t.hashCode() > 0);
  }

  @Test
  void shouldDrawMostlyShortMessagesUpToTheLimitWithBoundedBytesASecond() {
    for (int rate : new int[] {20, 200}) {
      MessageSizes sizes = new MessageSizes(1, 4_000_000, rate, 7);
      List<WholeMessage> drawn =
          IntStream.range(0, rate * 600).mapToObj(i -> sizes.message("3." + i)).toList();
      var bytes = drawn.stream().mapToInt(WholeMessage::bytes).summaryStatistics();

      assertThat(bytes.getMin()).isLessThan(4);
      assertThat(bytes.getMax()).isEqualTo(4_000_000);
      assertThat(bytes.getSum() / 600).isLessThan(400_000);
      assertThat(drawn.stream().filter(m -> m.bytes() <= 512).count()).isGreaterThan(rate * 480L);
    }
    assertThat(MessageSizes.exactly(4096).inBatchOf(16).message("1.1").bytes()).isEqualTo(4096);
  }
}
