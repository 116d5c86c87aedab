package org.ordeal.broker.delay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PendingTimersTest {
  private static List<Long> offsets(List<PendingTimers.Timer> timers) {
    return timers.stream().map(PendingTimers.Timer::offset).toList();
  }

  @Test
  void shouldGiveWhatIsDueInOrderOfTime() {
    var timers = new PendingTimers(100);
    for (var due : new long[] {30, 10, 20, 10}) {
      timers.add(due);
    }
    assertThat(offsets(timers.takeDue(9, 10))).isEmpty();
    assertThat(offsets(timers.takeDue(20, 2))).containsExactly(101L, 103L);
    assertThat(offsets(timers.takeDue(20, 10))).containsExactly(102L);
    assertThat(timers.size()).as("they wait until removed").isEqualTo(4);
  }

  @Test
  void shouldGiveAgainWhatWasPutBackAndNeverWhatWasRemoved() {
    var timers = new PendingTimers(0);
    timers.add(1);
    timers.add(2);
    var due = timers.takeDue(5, 10);
    timers.putBack(due);
    timers.remove(0);
    timers.remove(0); // Again, as when its mark is read.
    assertThat(offsets(timers.takeDue(5, 10))).containsExactly(1L);
    assertThat(timers.size()).isEqualTo(1);
  }

  /** Beside a plain map, with many removed before their time. */
  @Test
  void shouldAgreeWithAPlainMap() {
    var random = new Random(1);
    var timers = new PendingTimers(7);
    var plain = new TreeMap<Long, Long>();
    for (int i = 0; i < 20_000; i++) {
      if (random.nextInt(3) > 0) {
        long due = random.nextInt(1_000_000);
        plain.put(timers.next(), due);
        timers.add(due);
      } else if (!plain.isEmpty()) {
        long offset = plain.firstKey() + random.nextInt(5);
        plain.remove(offset);
        timers.remove(offset);
      }
      assertThat(timers.size()).isEqualTo(plain.size());
      assertThat(timers.oldest()).isEqualTo(plain.isEmpty() ? timers.next() : plain.firstKey());
    }
    assertThat(timers.oldest(3)).isEqualTo(plain.keySet().stream().limit(3).toList());
    assertThat(offsets(timers.takeDue(500_000, Integer.MAX_VALUE)))
        .containsExactlyInAnyOrderElementsOf(
            plain.entrySet().stream()
                .filter(each -> each.getValue() <= 500_000)
                .map(Map.Entry::getKey)
                .toList());
  }
}
