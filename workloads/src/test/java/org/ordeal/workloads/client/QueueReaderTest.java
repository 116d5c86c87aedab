package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.remoting.exception.RemotingTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.ordeal.workloads.client.BrokerWire.Pulled;
import org.ordeal.workloads.client.QueueReader.PullSource;

@Timeout(60)
class QueueReaderTest {

  private final AtomicInteger pulls = new AtomicInteger();

  /** A node that serves the messages at these offsets, one pull at a time and never past a hole. */
  private PullSource serving(LongStream offsets) {
    Set<Long> served = offsets.boxed().collect(Collectors.toSet());
    return (offset, max) -> {
      pulls.incrementAndGet();
      List<MessageExt> found = new ArrayList<>();
      for (long at = offset; served.contains(at) && found.size() < max; at++) {
        MessageExt message = new MessageExt();
        message.setQueueOffset(at);
        found.add(message);
      }
      return new Pulled(0, offset, 0, 0, found, null);
    };
  }

  private static List<Long> read(PullSource source, long end) throws Exception {
    List<MessageExt> found = new ArrayList<>();
    long offset = new QueueReader(source).read(found, 0, end, Integer.MAX_VALUE);
    assertThat(offset).isEqualTo(end);
    return found.stream().map(MessageExt::getQueueOffset).toList();
  }

  @Test
  void shouldReadPastAMissingTail() throws Exception {
    assertThat(read(serving(LongStream.range(0, 100)), 20_000)).hasSize(100);
    assertThat(pulls.get()).isLessThan(20_100);
  }

  @Test
  void shouldFindEachMessageBetweenOnesThatAreMissing() throws Exception {
    List<Long> found = read(serving(LongStream.range(0, 3_000).filter(at -> at % 7 == 3)), 3_000);
    assertThat(found).hasSize(429).startsWith(3L, 10L).endsWith(2_999L);
  }

  /** Like a node on which each pull that would return one of these offsets times out. */
  private PullSource hangingAt(LongPredicate dead) {
    PullSource valid = serving(LongStream.range(0, 100));
    return new DeadOffsets(
        (offset, max) -> {
          if (LongStream.range(offset, offset + max).anyMatch(dead)) {
            throw new RemotingTimeoutException("no answer");
          }
          return valid.pull(offset, max);
        });
  }

  @Test
  void shouldStepOverOffsetsThatNeverAnswer() throws Exception {
    assertThat(read(hangingAt(at -> at == 0 || at == 40), 100)).hasSize(98).doesNotContain(0L, 40L);
  }

  @Test
  void shouldNotTakeASilentNodeOrQueueForAnEmptyOne() {
    assertThatThrownBy(() -> hangingAt(_ -> true).pull(0, 1))
        .isInstanceOf(RemotingTimeoutException.class);
    assertThatThrownBy(() -> read(hangingAt(at -> at < 100), 100))
        .isInstanceOf(RemotingTimeoutException.class);
  }

  @Test
  void shouldReadADenseQueueInBatches() throws Exception {
    assertThat(read(serving(LongStream.range(0, 3_200)), 3_200)).hasSize(3_200);
    assertThat(pulls.get()).isEqualTo(100);
  }

  @Test
  void shouldFindTheEndOfWhatIsServed() throws Exception {
    QueueReader reader = new QueueReader(serving(LongStream.range(5, 4_942)));
    assertThat(reader.servedEnd(5, 6_181)).isEqualTo(4_942);
    assertThat(reader.servedEnd(5, 4_942)).isEqualTo(4_942);
    assertThat(reader.servedEnd(4_950, 6_181)).isEqualTo(4_950);
    assertThat(reader.servedEnd(0, 0)).isZero();
  }

  @Test
  void shouldHoldFewLargeMessagesAtOnce() throws Exception {
    PullSource small = serving(LongStream.range(0, 100));
    QueueReader reader =
        new QueueReader(
            (offset, _) -> {
              Pulled one = small.pull(offset, 1);
              one.messages().getFirst().setBody(new byte[1 << 20]);
              return one;
            });

    assertThat(reader.read(new ArrayList<>(), 0, 100, 512)).isEqualTo(8);
  }
}
