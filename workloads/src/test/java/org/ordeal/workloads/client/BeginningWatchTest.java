package org.ordeal.workloads.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BeginningWatchTest {
  private final AtomicInteger looks = new AtomicInteger();

  @Test
  void shouldWaitUntilTheNodeNamesTheFirstOffsetThatItServes() throws Exception {
    new BeginningWatch(BeginningWatch.TIMEOUT)
        .await(() -> looks.incrementAndGet() < 2 ? 26 : 95, 95);

    assertThat(looks).hasValue(2);
  }

  @Test
  void shouldGiveUpOnceForAllQueues() throws Exception {
    var watch = new BeginningWatch(Duration.ofMillis(50));
    watch.await(() -> 26, 95);

    watch.await(looks::incrementAndGet, 95);

    assertThat(looks).hasValue(1);
  }
}
