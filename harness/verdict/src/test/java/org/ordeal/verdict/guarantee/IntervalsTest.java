package org.ordeal.verdict.guarantee;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IntervalsTest {
  private record Lasting(long from, long to) {}

  @Test
  void shouldFindWhatAScanOfAllFinds() {
    Random random = new Random(1);
    for (int trial = 0; trial < 500; trial++) {
      List<Lasting> all = Stream.generate(() -> lasting(random)).limit(random.nextInt(20)).toList();
      Lasting asked = lasting(random);

      assertThat(new Intervals<>(all, Lasting::from, Lasting::to).overlapping(asked.from, asked.to))
          .containsExactlyInAnyOrderElementsOf(
              all.stream().filter(one -> one.from <= asked.to && asked.from <= one.to).toList());
    }
  }

  private static Lasting lasting(Random random) {
    long from = random.nextInt(100);
    return new Lasting(from, from + random.nextInt(random.nextBoolean() ? 5 : 60));
  }
}
