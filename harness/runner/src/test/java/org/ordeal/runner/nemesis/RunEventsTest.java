package org.ordeal.runner.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.runner.clock.SimulatedClock;

@Timeout(60)
class RunEventsTest {

  private final RunClock clock = new SimulatedClock(0);
  private final RunEvents events = new RunEvents(clock);

  @Test
  void shouldTellTheNearestEventBeforeAMomentAndTheDistance() throws Exception {
    events.loadStarted(0);
    assertThat(events.before(millis(700))).hasValue(after(Event.LOAD_STARTED, 0, null, 700));
    events.entry(Event.ACTIVE, 0, millis(1_000));
    assertThat(events.before(millis(700))).hasValue(after(Event.LOAD_STARTED, 0, null, 700));
    assertThat(events.before(millis(1_250))).hasValue(after(Event.ACTIVE, 0, null, 250));
    elect("n0", 1, 1_100);
    elect("n1", 2, 2_000);
    assertThat(events.before(millis(2_120))).hasValue(after(Event.LEADER_ELECTED, 1, "g0", 120));
  }

  @Test
  void shouldNotBindAFaultToAnElectionThatNoFaultCaused() throws Exception {
    events.loadStarted(0);
    elect("n0", 1, 100);
    elect("n1", 2, 200);
    assertThat(events.before(millis(300))).hasValue(after(Event.LOAD_STARTED, 0, null, 300));
  }

  @Test
  void shouldCountNewLeadersAndNewTermsAsElections() throws Exception {
    elect("n0", 1, 100);
    elect("n0", 1, 200);

    assertThat(events.await(after(Event.LEADER_ELECTED, 1, "g0", 0), millis(300))).isFalse();
    elect("n0", 2, 400);
    assertThat(events.await(after(Event.LEADER_ELECTED, 1, "g0", 0), millis(400))).isTrue();
    assertThat(events.await(after(Event.LEADER_ELECTED, 1, "g1", 0), millis(400))).isFalse();
    assertThat(events.await(after(Event.LEADER_ELECTED, 2, null, 0), millis(400))).isFalse();
  }

  @Test
  void shouldWaitForAcknowledgementsThatCameAfterTheEvent() throws Exception {
    events.acknowledged(10);
    events.entry(Event.HEALED, 3, 0);
    clock.start(
        "load",
        () -> {
          events.acknowledged(14);
          assertThat(events.pollInterval()).hasMillis(50);
          clock.sleep(Duration.ofSeconds(1));
          events.acknowledged(15);
        });
    assertThat(events.await(new Trigger(Event.HEALED, 3, null, 5, 20), Long.MAX_VALUE)).isTrue();
    assertThat(clock.nanos()).isEqualTo(millis(1_020));
    assertThat(events.pollInterval()).hasMillis(500);
  }

  @Test
  void shouldWaitForNothingOnceItWasStopped() throws Exception {
    events.loadStarted(0);
    events.stop();
    assertThat(events.await(after(Event.LOAD_STARTED, 0, null, 0), Long.MAX_VALUE)).isFalse();
  }

  private void elect(String node, long term, long atMillis) throws InterruptedException {
    clock.await(() -> false, millis(atMillis));
    events.leads("g0", node, OptionalLong.of(term));
  }

  private static Trigger after(Event event, int number, @Nullable String group, long delayMillis) {
    return new Trigger(event, number, group, 0, delayMillis);
  }

  private static long millis(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }
}
