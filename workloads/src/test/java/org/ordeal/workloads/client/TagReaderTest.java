package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.apache.rocketmq.common.message.MessageExt;
import org.junit.jupiter.api.Test;
import org.ordeal.workloads.client.BrokerWire.Pulled;
import org.ordeal.workloads.client.TagReader.TagSource;

class TagReaderTest {

  private final AtomicInteger pulls = new AtomicInteger();
  private final List<MessageExt> queue =
      IntStream.range(0, 512).mapToObj(TagReaderTest::message).toList();

  private static MessageExt message(int offset) {
    MessageExt message = new MessageExt();
    message.setQueueOffset(offset);
    message.setTags(new WholeMessage("1." + offset, 9).tag());
    return message;
  }

  /** A node that holds some offsets, and has the right hash code of the tag for some. */
  private List<Long> skipped(LongPredicate held, LongPredicate intact) throws Exception {
    TagSource node =
        (tag, from, max) -> {
          pulls.incrementAndGet();
          List<MessageExt> found =
              queue.stream()
                  .skip(from)
                  .filter(m -> held.test(m.getQueueOffset()))
                  .filter(
                      m ->
                          tag.equals("*")
                              || (tag.equals(m.getTags()) && intact.test(m.getQueueOffset())))
                  .limit(max)
                  .toList();
          return new Pulled(0, from, 0, queue.size(), found, null);
        };
    return new TagReader(node).skipped(queue);
  }

  @Test
  void shouldFindTornEntriesAtTheBeginningInTheMiddleAndAtTheEnd() throws Exception {
    assertThat(skipped(_ -> true, at -> at != 0 && at != 204 && at != 511))
        .containsExactlyInAnyOrder(0L, 204L, 511L);
  }

  @Test
  void shouldFindNothingOnASoundNodeWithFewPulls() throws Exception {
    assertThat(skipped(_ -> true, _ -> true)).isEmpty();
    assertThat(pulls.get()).isLessThanOrEqualTo(20);
  }

  @Test
  void shouldNotBlameTheFilterForMessagesThatHaveExpiredMeanwhile() throws Exception {
    assertThat(skipped(at -> at >= 100, _ -> true)).isEmpty();
  }

  @Test
  void shouldNotBlameTheFilterForOneEmptyAnswer() throws Exception {
    assertThat(skipped(_ -> pulls.get() > 1, _ -> true)).isEmpty();
  }

  @Test
  void shouldEndSoonWhereTheFilterPassesNothing() throws Exception {
    assertThat(skipped(_ -> true, _ -> false)).hasSize(64);
  }
}
