package org.ordeal.runner.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Both clocks keep the same contract. */
@Timeout(60)
class RunClockTest {

  static Stream<Named<RunClock>> clocks() {
    return Stream.of(
        Named.of("system", RunClock.startingNow()), Named.of("simulated", new SimulatedClock()));
  }

  @ParameterizedTest
  @MethodSource("clocks")
  void shouldWakeAThreadOnceItsConditionIsSignalled(RunClock clock) throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    clock.start(
        "other",
        () -> {
          clock.sleep(Duration.ofMillis(1));
          done.set(true);
          clock.signal();
        });
    assertThat(clock.await(done::get, Long.MAX_VALUE)).isTrue();
  }

  @ParameterizedTest
  @MethodSource("clocks")
  void shouldNotGiveUpBeforeTheBound(RunClock clock) throws Exception {
    long until = clock.nanos() + 1_000_000;
    assertThat(clock.await(() -> false, until)).isFalse();
    assertThat(clock.nanos()).isGreaterThanOrEqualTo(until);
  }

  @ParameterizedTest
  @MethodSource("clocks")
  void shouldNotWaitOnAnInterruptedThread(RunClock clock) {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> clock.sleep(Duration.ofDays(1)))
        .isInstanceOf(InterruptedException.class);
  }

  @Test
  void shouldPollUntilAnAnswerIsGoodOrTheBoundIsOver() throws Exception {
    RunClock clock = new SimulatedClock(0);
    assertThat(clock.poll(Duration.ofHours(1), clock::nanos, now -> now > 0))
        .isEqualTo(250_000_000);
    assertThat(clock.poll(Duration.ofSeconds(1), clock::nanos, _ -> false))
        .isEqualTo(1_250_000_000);
  }
}
