package org.ordeal.checks.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.ordeal.checks.availability.Availability;
import org.ordeal.checks.availability.AvailabilityCheck;
import org.ordeal.history.CheckResult;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.Verdict;

class AvailabilityTest {

  private static LogHistory outage() {
    return new LogHistory()
        .sent("1.0", 0)
        .at(100)
        .invoke(1, "send", "2.0", null)
        .at(1000)
        .invoke(2, "send", "2.1", null)
        .at(1100)
        .info(1, "time-out")
        .fail(2, "busy")
        .at(3000)
        .invoke(3, "send", "2.2", null)
        .at(3050)
        .ok(3, LogHistory.at(1, "2.2"));
  }

  @Test
  void shouldMeasureFromTheFirstFailureToTheNextSuccess() throws IOException {
    Availability availability = Availability.of(outage().source());

    Unavailability queue = availability.unavailability().get(1);
    assertThat(queue.key()).isEqualTo(LogHistory.KEY);
    assertThat(queue.windows())
        .containsExactly(new Unavailability.Window(100_000_000L, 3_050_000_000L));
    assertThat(queue.longestMillis()).isEqualTo(2950);
    assertThat(availability.unavailability().get(0).key()).isEqualTo("*");
  }

  @Test
  void shouldSeeNoOutageWhileOneClientFailsAndAnotherIsServedSlowly() throws IOException {
    LogHistory history = new LogHistory().invoke(1, "send", "1.0", null);
    for (int i = 1; i <= 50; i++) {
      history.at(i * 200L).invoke(3, "send", "3." + i, null).fail(3, "not the master");
      history.at(i * 200L + 50).invoke(1 + i % 2, "send", "1." + i, null);
      history.at(i * 200L + 100).ok(2 - i % 2, LogHistory.at(i - 1, "1." + (i - 1)));
    }
    history.at(10_300).ok(1, LogHistory.at(50, "1.50"));

    assertThat(Availability.of(history.source()).unavailability())
        .allSatisfy(one -> assertThat(one.longestMillis()).isBetween(100.0, 200.0));
  }

  @Test
  void shouldTellAWindowThatNoSuccessEnds() throws IOException {
    LogHistory dead = outage().at(4000).invoke(4, "send", "4.0", null);

    assertThat(Availability.of(dead.source()).unavailability().get(0).windows())
        .extracting(Unavailability.Window::unended)
        .containsExactly(false, true);
  }

  private static LogHistory failedBeforeAPause() {
    return new LogHistory()
        .at(100)
        .sendFails("1.0")
        .at(300)
        .nemesis(OperationType.INFO, "load-paused", Map.of())
        .at(60_000)
        .nemesis(OperationType.INFO, "load-resumed", Map.of());
  }

  @Test
  void shouldNotCountAPauseOfTheLoad() throws IOException {
    LogHistory history = failedBeforeAPause().sent("1.1", 0);

    assertThat(Availability.of(history.source()).unavailability())
        .allSatisfy(u -> assertThat(u.longestMillis()).isEqualTo(200));
  }

  @Test
  void shouldCountAPauseAfterWhichSendsStillFail() throws IOException {
    LogHistory history = failedBeforeAPause().sendFails("1.1").at(61_000).sent("1.2", 0);

    assertThat(Availability.of(history.source()).unavailability())
        .allSatisfy(u -> assertThat(u.longestMillis()).isGreaterThan(60_000));
  }

  /** A stalled disk makes sends wait, and lets them succeed before their time is over. */
  @Test
  void shouldMeasureATimeInWhichSendsWaitAndNoneFails() throws IOException {
    LogHistory hung =
        new LogHistory()
            .sent("1.0", 0)
            .at(100)
            .invoke(1, "send", "2.0", null)
            .at(200)
            .invoke(2, "send", "2.1", null)
            .at(2600)
            .ok(1, LogHistory.at(1, "2.0"))
            .ok(2, LogHistory.at(2, "2.1"));

    assertThat(Availability.of(hung.source()).unavailability())
        .allSatisfy(u -> assertThat(u.longestMillis()).isEqualTo(2500));
  }

  /** Sends that wait long are slow, and no outage while others succeed. */
  @Test
  void shouldFindNoWindowWhereOthersSucceedMeanwhile() throws IOException {
    LogHistory slow = new LogHistory().at(100).invoke(1, "send", "2.0", null);
    for (int i = 0; i < 5; i++) {
      slow.at(600L * (i + 1)).sent("1." + i, i);
    }
    slow.ok(1, LogHistory.at(5, "2.0"));

    assertThat(Availability.of(slow.source()).unavailability())
        .allSatisfy(u -> assertThat(u.windows()).isEmpty());
  }

  @Test
  void shouldNotCallTheClusterUnavailableWhileAnotherQueueTakesMessages() throws IOException {
    Availability availability =
        Availability.of(
            outage()
                .at(3100)
                .invoke(7, "send", "7.0", null)
                .on("t0-b-1")
                .at(3200)
                .sent("8.0", 0)
                .at(9000)
                .source());

    assertThat(availability.unavailability())
        .filteredOn(u -> u.key().equals("*"))
        .singleElement()
        .satisfies(
            all ->
                assertThat(all.windows().get(all.windows().size() - 1).toNanos())
                    .isEqualTo(3_201_000_000L));
  }

  @Test
  void shouldFindNoWindowWhereNothingFailed() throws IOException {
    assertThat(Availability.of(new LogHistory().sent("1.0", 0).sent("1.1", 1).source()))
        .satisfies(
            availability ->
                assertThat(availability.unavailability())
                    .allSatisfy(u -> assertThat(u.windows()).isEmpty()));
  }

  @Test
  void shouldNotKnowWhereNothingWasEverWritten() {
    CheckResult result = new LogHistory().sendUnknown("1.0").check(new AvailabilityCheck());

    assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
  }
}
