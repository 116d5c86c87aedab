package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.delivery.DeliveryMeter;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.DeliveryFigures.DeliverySample;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.history.typed.History;

/** One named group and one queue; times are in seconds. */
class GroupsCheckTest {

  private static final String QUEUE = "t0-b-0";

  private boolean recovers = true;
  private final Script script = new Script();
  private final List<String> queue = new ArrayList<>();
  private Subscription group =
      new Subscription("g", ConsumerKind.PUSH, List.of("t0"), Filter.ALL, false, 1, 0);

  private void join(ConsumerKind kind, Filter filter, boolean fromEnd, int retries) {
    group = new Subscription("ordeal-push", kind, List.of("t0"), filter, fromEnd, retries, 10_000);
    change(0, "join");
  }

  private void join() {
    join(ConsumerKind.PUSH, Filter.ALL, false, 1);
  }

  private Script at(double seconds) {
    return script.at((long) (seconds * 1_000));
  }

  private void change(double seconds, String f) {
    at(seconds).on(group.group()).done(f, group.value(), group.value());
  }

  private void send(double seconds, String... values) {
    for (String value : values) {
      at(seconds).on(QUEUE).sent(value, queue.size());
      queue.add(value);
    }
  }

  private void consume(double seconds, String... values) {
    for (String value : values) {
      List<Object> held = List.of(-1L, value);
      at(seconds).on(group.key("t0-b")).done("consume", held, held);
    }
  }

  private void giveBack(double seconds, String... values) {
    for (String value : values) {
      List<Object> held = List.of(-1L, value);
      at(seconds)
          .on(group.key("t0-b"))
          .invoke(1, "consume", held)
          .end(1, OperationType.FAIL, held, "back");
    }
  }

  private void bury(double seconds, String... values) {
    for (String value : values) {
      at(seconds).on(group.group()).done("dead-letter", value, value);
    }
  }

  private void kill(double from, double to) {
    kill(from, to, List.of());
  }

  private void kill(double from, double to, List<String> nodes) {
    at(from).nemesis(OperationType.INVOKE, "kill", Map.of("stage", "inject", "nodes", nodes));
    at(to).nemesis(OperationType.INFO, "kill", Map.of("stage", "healed", "nodes", nodes));
    if (recovers) {
      script.event(new CaughtUp());
    }
  }

  private void pop(double seconds, String value) {
    at(seconds).on(group.key("t0-b")).invoke(2, "pop", 3_000L).ok(2, List.of(List.of(-1L, value)));
  }

  private void acknowledge(String value) {
    script.invoke(2, "acknowledge", value).ok(2, value);
  }

  private CheckResult settled() {
    at(300).on(QUEUE).done("settle", null, null).readToEnd(queue.toArray(String[]::new));
    return script.check(
        switch (group.kind()) {
          case POP -> new WithWaivers(new GroupsCheck.Pops());
          case ORDERLY, ORDERLY_POP -> new WithWaivers(new GroupsCheck.Ordered());
          default -> new WithWaivers(new GroupsCheck());
        });
  }

  /** Asserts one kind of anomaly; a pass for null. */
  private void assertFinds(@Nullable String anomaly) {
    CheckResult result = settled();
    assertThat(result.verdict())
        .as(result.reason())
        .isEqualTo(anomaly == null ? Verdict.PASS : Verdict.FAIL);
    assertThat(result.anomalies())
        .extracting(Anomaly::kind)
        .allMatch(kind -> kind.id().equals(anomaly));
  }

  @ParameterizedTest
  @CsvSource({"b c, 0", "b, 1"})
  void shouldOweNoMessageAtWhoseOffsetAnotherReplicaServesANewerOne(String received, int missed) {
    join();
    at(1).on(QUEUE).sent("a", 0);
    send(2, "b", "c");
    consume(3, received.split(" "));
    at(299).on(QUEUE).by("n1").readToEnd("a").by("n0");

    assertThat(settled().anomalies())
        .filteredOn(one -> one.kind().id().equals("never-delivered"))
        .hasSize(missed);
  }

  @Test
  void shouldGiveTheGroupAndTheStageOfAMessageThatNeverCame() {
    join();
    send(20, "a", "b", "c");
    giveBack(20, "a");
    consume(20.1, "b");
    assertThat(settled().anomalies())
        .map(Anomaly::details)
        .map(one -> one.message() + " " + one.group() + " " + one.stage())
        .containsExactlyInAnyOrder("a ordeal-push RETRY", "c ordeal-push FIRST_DELIVERY");
  }

  @ParameterizedTest
  @CsvSource({"PUSH_POP, false", "PUSH, true"})
  void shouldLetOnlyAFaultUseUpTheAttemptsOfAPop(ConsumerKind kind, boolean fault) {
    join(kind, Filter.ALL, false, 1);
    send(1, "a", "b");
    consume(1.5, "b");
    if (fault) {
      kill(2, 3);
    }
    bury(30, "a");

    consume(31, "a");
    assertFinds("unexpected");
  }

  @ParameterizedTest
  @CsvSource({"3, 1, PASS", "2, 1, UNKNOWN", "2, " + Subscription.ENDLESS + ", FAIL"})
  void shouldNotPassADeadLetterWithoutADelivery(int consumed, int retries, Verdict verdict) {
    join(ConsumerKind.PUSH_POP, Filter.ALL, false, retries);
    List<String> values = List.of("a", "b", "c");
    send(1, "a", "b", "c");
    values.subList(0, consumed).forEach(value -> consume(1.5, value));
    kill(2, 3);
    values.subList(consumed, 3).forEach(value -> bury(30, value));
    assertThat(settled().verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldLetNoFaultWaiveADeadLetterThatTheFilterExcludes() {
    join(ConsumerKind.PUSH_POP, Filter.TAGS, false, 1);
    List<String> values = List.of("abcdefghijklmnop".split(""));
    String wanted = values.stream().filter(Filter.TAGS::passes).findFirst().orElseThrow();
    String other = values.stream().filter(v -> !Filter.TAGS.passes(v)).findFirst().orElseThrow();
    send(1, wanted, other);
    consume(1.5, wanted);
    kill(2, 3);
    bury(30, other);
    assertFinds("unexpected");
  }

  @ParameterizedTest
  @CsvSource({"30,", "200, double-ownership"})
  void shouldLetTheHoldOfAnOrderlyPopLapseOnlyNearAFault(int second, String anomaly) {
    join(ConsumerKind.ORDERLY_POP, Filter.ALL, false, Subscription.ENDLESS);
    recovers = second > 30;
    kill(2, 3);
    send(second, "a");
    change(second, "join");
    List<Object> held = List.of(-1L, "a");
    at(second + 1).on(group.key(QUEUE)).invoke(1, "consume", held).invoke(2, "consume", held);
    script.ok(1, held).ok(2, held);
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "ORDERLY, a, b,",
    "ORDERLY, b, a, order-violation",
    "ORDERLY_POP, b, a, order-violation",
    "PUSH, b, a,"
  })
  void shouldWantTheOrderOfTheQueueAcrossSenders(
      ConsumerKind kind, String first, String second, String anomaly) {
    join(kind, Filter.ALL, false, Subscription.ENDLESS);
    queue.addAll(List.of("a", "b"));
    at(1).on(QUEUE).invoke(4, "send", "b").invoke(3, "send", "a");
    script.ok(4, List.of(1L, "b")).ok(3, List.of(0L, "a"));
    consume(4, first, second);

    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "ORDERLY, a, b, false, 0",
    "ORDERLY, b, a, false, 1",
    "ORDERLY, b, a, true, 1",
    "ORDERLY_POP, b, a, false, 1",
    "PUSH, b, a, false, 0"
  })
  void shouldWantTheOrderAcrossSendersOfMessagesThatAreLostLater(
      ConsumerKind kind, String first, String second, boolean firstSurvives, long violations) {
    join(kind, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "kept");
    if (firstSurvives) {
      queue.add("a");
    }
    at(2).on(QUEUE).invoke(4, "send", "b").invoke(3, "send", "a");
    script.ok(4, List.of(2L, "b")).ok(3, List.of(1L, "a"));
    consume(4, "kept", first, second);
    kill(5, 6);

    assertThat(settled().count(AnomalyKind.ORDER_VIOLATION)).isEqualTo(violations);
  }

  @Test
  void shouldNotOrderALostMessageBehindTheNewMessageAtThePreviousOffset() {
    join(ConsumerKind.ORDERLY, Filter.ALL, false, Subscription.ENDLESS);
    at(1).on(QUEUE).invoke(3, "send", "a").ok(3, List.of(0L, "a"));
    script.invoke(4, "send", "b").ok(4, List.of(1L, "b"));
    consume(2, "a", "b");
    kill(3, 4);
    send(5, "new");
    consume(6, "new");

    assertThat(settled().count(AnomalyKind.ORDER_VIOLATION)).isZero();
  }

  @Test
  void shouldWantTheOrderOfAnOrderlyPopWhateverFailed() {
    join(ConsumerKind.ORDERLY_POP, Filter.ALL, false, Subscription.ENDLESS);
    queue.addAll(List.of("a", "b"));
    at(1).on(QUEUE).invoke(3, "send", "a").ok(3, List.of(0L, "a"));
    script.invoke(3, "send", "b").ok(3, List.of(1L, "b"));
    kill(2, 3);
    consume(4, "b", "a");
    assertFinds("order-violation");
  }

  @ParameterizedTest
  @CsvSource({"true,", "false, skipped"})
  void shouldWantEveryMessageWhateverFailed(boolean comes, String anomaly) {
    join();
    send(1, "a", "b");
    kill(2, 3);
    consume(4, comes ? new String[] {"a", "b"} : new String[] {"b"});
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "TAGS, 0,",
    "SQL, 0,",
    "TAGS, 1, unexpected",
    "SQL, 1, unexpected",
    "SQL, -1, skipped"
  })
  void shouldWantJustWhatTheFilterPasses(Filter filter, int more, String anomaly) {
    join(ConsumerKind.PUSH, filter, false, 1);
    List<String> all = IntStream.range(0, 20).mapToObj("m%d"::formatted).toList();
    send(1, all.toArray(String[]::new));
    consume(2, all.stream().filter(filter::passes).skip(more < 0 ? 1 : 0).toArray(String[]::new));
    consume(
        2,
        all.stream()
            .filter(one -> !filter.passes(one))
            .limit(Math.max(0, more))
            .toArray(String[]::new));
    assertFinds(anomaly);
  }

  @Test
  void shouldOnlyMeasureRepeatsAndWaits() {
    join();
    send(20, "a");
    consume(120, "a", "a", "a");
    assertFinds(null);
    assertThat(figures().repeats()).isEqualTo(2);
    assertThat(figures().waits().getMaxValue() / 1e9).isBetween(99.0, 101.0);
  }

  private DeliverySample figures() {
    try {
      return DeliveryMeter.measure(History.of(script.source()), List.of()).all();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @ParameterizedTest
  @CsvSource({"11, true, skipped", "11, false,"})
  void shouldLetNoResetWaiveWhatWasPassedOverBefore(int passed, boolean goesOn, String anomaly) {
    join();
    send(10, "skipped", "a");
    consume(passed, "a");
    if (goesOn) {
      send(12, "b");
      consume(13, "b");
    }
    at(20).on(group.group()).done("reset-offsets", 4_000L, 4_000L);
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"1, PASS", "3, UNKNOWN", "20, UNKNOWN"})
  void shouldNotPassAGroupThatStartsAtTheEndAndNeverReadsAQueue(int sent, Verdict verdict) {
    join(ConsumerKind.PUSH, Filter.ALL, true, 1);
    at(1).on("t0-b-1").sent("other", 0);
    if (sent < 5) {
      send(sent, "a");
    }
    consume(5, "other");
    if (sent > 5) {
      send(sent, "a");
    }
    at(299).on("t0-b-1").readToEnd("other");
    assertThat(settled().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"30,", "22, early-delivery", "0, never-delivered"})
  void shouldRetryAfterTheDelay(int retried, String anomaly) {
    join();
    send(20, "a", "b");
    giveBack(20, "a");
    consume(20.1, "b");
    if (retried > 0) {
      consume(retried, "a");
    }
    assertFinds(anomaly);
    assertThat(figures().repeats()).isEqualTo(retried == 22 ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"true, skipped", "false,"})
  void shouldOweAMessageWithoutAnAnswerOnceTheGroupHasPassedIt(boolean passed, String anomaly) {
    join();
    send(1, "a");
    consume(2, "a");
    script.on(QUEUE).invoke(3, "send", "b").info(3, "b", "timed out");
    queue.add("b");
    if (passed) {
      send(3, "c");
      consume(4, "c");
    }
    assertFinds(anomaly);
  }

  @Test
  void shouldNotTakeARepeatFromTheQueueForAnEarlyRetry() {
    join();
    send(20, "a");
    giveBack(20, "a");
    at(22).on(group.key(QUEUE)).done("consume", List.of(0L, "a"), List.of(0L, "a"));
    assertFinds(null);
  }

  @Test
  void shouldLetAClientRetrySoonerWhileItsBrokerIsDown() {
    join();
    send(20, "a");
    giveBack(20, "a");
    kill(20.1, 24);
    consume(25, "a");
    assertFinds(null);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 31,",
    "2, 241,",
    "2, 0, never-delivered",
    "1, 21, unexpected",
    "0, 21, unexpected"
  })
  void shouldBuryAMessageAfterItsLastRetry(int failures, int buried, String anomaly) {
    join();
    send(20, "a", "b", "c", "d");
    consume(20, "d");
    IntStream.range(0, failures).forEach(i -> giveBack(20.1 + 10 * i, "a", "b", "c"));
    if (buried > 0) {
      bury(buried, "a", "b", "c");
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"true, false,", "false, false, never-delivered", "false, true,"})
  void shouldBringAgainWhatAResetWentBackBefore(boolean comes, boolean fault, String anomaly) {
    join();
    send(10, "old");
    consume(10, "old");
    send(18, "a");
    consume(18.1, "a");
    at(20).on(group.group()).done("reset-offsets", 4_000L, 4_000L);
    if (fault) {
      kill(20.5, 21);
    }
    if (comes) {
      consume(22, "a");
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"33,", "29, never-delivered"})
  void shouldLetNoFaultWaiveAResetFromWhichTheGroupHadGoneOn(int fresh, String anomaly) {
    join();
    send(18, "a");
    consume(18.1, "a");
    at(20).on(group.group()).done("reset-offsets", 4_000L, 4_000L);
    if (fresh > 30) {
      kill(30, 31);
    }
    send(fresh, "b");
    consume(fresh, "b");
    if (fresh < 30) {
      kill(30, 31);
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"10,", "18, skipped"})
  void shouldLetAResetSkipOnlyWhatIsOlderThanItsTime(int sent, String anomaly) {
    join();
    send(sent, "skipped");
    at(20).on(group.group()).done("reset-offsets", 4_000L, 4_000L);
    send(21, "a");
    consume(22, "a");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"true,", "false, never-delivered"})
  void shouldOweAGroupThatStartsAtTheEndWhatFollowsItsFirstMessage(boolean comes, String anomaly) {
    join(ConsumerKind.PUSH, Filter.ALL, true, 1);
    send(1, "old", "first");
    consume(2, "first");
    send(3, "a");
    if (comes) {
      consume(4, "a");
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "1, , false, PASS",
    "10, , false, UNKNOWN",
    "30, , false, FAIL",
    "30, , true, UNKNOWN",
    "10, 12, false, PASS",
    "10, 3, false, FAIL",
    "10, 3, true, UNKNOWN",
    "30, 50, false, FAIL"
  })
  void shouldOweAGroupThatStartsAtTheEndWhatWasSentAfterItHadJoined(
      int sent, @Nullable Integer rebalanced, boolean fault, Verdict verdict) {
    join(ConsumerKind.PUSH, Filter.ALL, true, 1);
    if (rebalanced != null && rebalanced < sent) {
      at(rebalanced).on(group.group()).done("rebalance", "t0", "t0");
    }
    if (fault) {
      kill(5, 6);
    }
    send(sent, "skipped");
    if (rebalanced != null && rebalanced > sent) {
      at(rebalanced).on(group.group()).done("rebalance", "t0", "t0");
    }
    send(60, "first");
    consume(61, "first");

    assertThat(settled().verdict()).isEqualTo(verdict);
  }

  /** Only a group that had got the lost message can have been ahead of its offset. */
  @ParameterizedTest
  @CsvSource({"a lost, lost", "a,"})
  void shouldReportASkipAtAReusedOffset(String consumed, @Nullable String former) {
    join();
    send(1, "a", "lost");
    consume(2, consumed.split(" "));
    queue.remove("lost");
    send(3, "b", "c");
    consume(4, "c");
    assertThat(settled().found())
        .filteredOn(one -> one.kind() == AnomalyKind.SKIPPED)
        .map(one -> one.details().otherMessage())
        .containsExactly(former);
  }

  @ParameterizedTest
  @CsvSource({"8, 0", "5, 1"})
  void shouldHideAMessageForItsChangedTime(int again, long repeats) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "a");
    pop(1.1, "a");
    script.invoke(2, "hide", List.of("a", 6_000L)).ok(2, List.of("a", 6_000L));
    pop(again, "a");
    acknowledge("a");
    assertFinds(null);
    assertThat(figures().repeats()).isEqualTo(repeats);
  }

  @Test
  void shouldIgnoreWhatAGroupGetsAfterItHasSettled() {
    join();
    send(1, "a");
    consume(2, "a");
    settled();
    consume(301, "a");
    assertThat(script.check(new WithWaivers(new GroupsCheck())).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void shouldNotJudgeAGroupThatNeverJoined() {
    send(1, "a");
    consume(2, "a");
    assertThat(settled().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldAwaitAGroupUntilItHasFinished() throws IOException {
    join();
    send(1, "a");
    giveBack(2, "a");
    assertThat(GroupsCheck.awaited(History.of(script.source()))).hasSize(1);
    consume(12, "a");
    assertThat(GroupsCheck.awaited(History.of(script.source()))).isEmpty();

    var checks = Map.of("deliveries", settled().counts());
    assertThat(Feature.PUSH.wasExercised(checks)).isTrue();
    assertThat(Feature.RETRIES.wasExercised(checks)).as("without a dead letter").isFalse();
    assertThat(Feature.LITE_PULL.wasExercised(checks)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"true,", "false, order-violation"})
  void shouldWantTheOrderAcrossAMessageThatTheFilterExcludes(boolean inOrder, String anomaly) {
    join(ConsumerKind.ORDERLY_POP, Filter.TAGS, false, Subscription.ENDLESS);
    List<String> values = List.of("abcdefghijklmnop".split(""));
    List<String> wanted = values.stream().filter(Filter.TAGS::passes).toList();
    String other = values.stream().filter(v -> !wanted.contains(v)).findFirst().orElseThrow();
    for (String value : List.of(wanted.get(0), other, wanted.get(1))) {
      at(1).on(QUEUE).invoke(3, "send", value).ok(3, List.of((long) queue.size(), value));
      queue.add(value);
    }
    consume(2, wanted.get(inOrder ? 0 : 1), wanted.get(inOrder ? 1 : 0));
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "4, 1"})
  void shouldLetAPopOvertakeOnlyOneWhoseTimeCanBeOver(int sent, long repeats) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    at(0.5).on(group.key("t0-b")).invoke(5, "pop", 3_000L);
    send(sent, "a");
    pop(5, "a");
    at(5.3).ok(5, List.of(List.of(-1L, "a")));
    acknowledge("a");
    assertThat(figures().repeats()).isEqualTo(repeats);
  }

  @ParameterizedTest
  @CsvSource({"PUSH, 20, 4, unexpected", "PUSH, 4, 4, unexpected", "PUSH_POP, 20, 6,"})
  void shouldWantRetriesSoonAfterAFault(
      ConsumerKind kind, int sent, int failsAfter, String anomaly) {
    join(kind, Filter.ALL, false, 1);
    recovers = sent > 4;
    kill(2, 3);
    send(sent, "a");
    giveBack(sent + failsAfter, "a");
    bury(sent + failsAfter + 1, "a");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"10, never-delivered", "299,"})
  void shouldOweAStoredMessageWhoseSendGotNoAnswer(int seen, String anomaly) {
    join();
    send(1, "a");
    consume(1.5, "a");
    at(2).on(QUEUE).invoke(7, "send", "b").info(7, "b", "timeout");
    queue.add("b");
    at(seen).done("poll", 1L, List.of(List.of(1L, "b")));
    if (seen < 20) {
      at(20).on("other").invoke(8, "send", "c");
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"2, FAIL", "250, UNKNOWN"})
  void shouldMissARetryOnceTheClockHasCaughtUp(int wrongAt, Verdict verdict) {
    join();
    send(1, "a", "b");
    consume(1.5, "a");
    giveBack(1.5, "b");
    at(wrongAt)
        .nemesis(OperationType.INVOKE, "clock", Map.of("stage", "inject"))
        .nemesis(OperationType.INFO, "clock", Map.of("stage", "healed"));
    assertThat(settled().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"5, 6.5, 0, 1", "6, 7.5, 0, 0", "7.4, 7.5, 0, 1", "7.4, 7.5, 2, 0"})
  void shouldLetOnlyASlowMemberOrBrokerOutlastTheHoldOfAPop(
      double first, double second, int sendSeconds, long twice) {
    join(ConsumerKind.ORDERLY_POP, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "a");
    List<Object> held = List.of(-1L, "a");
    at(2).on(QUEUE).invoke(3, "send", "b");
    at(2 + sendSeconds).ok(3, List.of(1L, "b"));
    at(first).on(group.key("t0-b")).invoke(7, "consume", held);
    consume(second, "a");
    at(8).ok(7, held);
    assertThat(settled().count(AnomalyKind.DOUBLE_OWNERSHIP)).isEqualTo(twice);
  }

  @Test
  void shouldEndAnObligationForEachMessageOfAGroup() {
    join();
    send(20, "once", "twice", "never");
    consume(21, "once", "twice");
    kill(22, 23);
    consume(24, "twice");

    assertThat(Objects.requireNonNull(settled().statuses()).deliveries().entrySet())
        .map(one -> one.getValue() + " " + one.getKey().state())
        .containsExactlyInAnyOrder("2 SATISFIED", "1 VIOLATED");
  }

  @ParameterizedTest
  @CsvSource({"leave,", "rebalance, double-ownership", "join, double-ownership"})
  void shouldNotBlameTheBrokerForAListenerThatOutlivesItsMember(String event, String anomaly) {
    join(ConsumerKind.ORDERLY, Filter.ALL, false, Subscription.ENDLESS);
    change(0.5, "leave");
    send(1, "a");
    List<Object> held = List.of(-1L, "a");
    at(2).on(group.key("t0-b")).invoke(7, "consume", held);
    change(3, event);
    consume(4, "a");
    at(5).ok(7, held);
    assertFinds(anomaly);
  }

  @Test
  void shouldCountMissesAndRepeatsAtTheTimeAtWhichTheyShow() throws Exception {
    join();
    send(1, "a", "lost");
    consume(2, "a", "lost");
    queue.remove("lost");
    send(3, "at-a-reused-offset", "skipped", "c");
    consume(11, "a", "a", "c");
    settled();
    History history = History.of(script.source());
    assertThat(GroupsCheck.count(history, nanos -> nanos < 10_000_000_000L))
        .containsEntry("ordeal-push", new GroupsCheck.GroupCounts(2, 0, 0));
    assertThat(GroupsCheck.count(history, nanos -> nanos > 10_000_000_000L))
        .containsEntry("ordeal-push", new GroupsCheck.GroupCounts(3, 2, 1));
  }

  @ParameterizedTest
  @CsvSource({"5,", "60, skipped"})
  void shouldLetANewMemberSkipOnlyWhatTheGroupHadNotPassedOver(int restarted, String anomaly) {
    join(ConsumerKind.PUSH, Filter.ALL, true, 1);
    send(1, "first");
    consume(2, "first");
    send(3, "skipped");
    for (int second = 10; second < restarted; second += 20) {
      send(second, "m" + second);
      consume(second, "m" + second);
    }
    kill(restarted, restarted + 1, List.of("c0"));
    change(restarted + 1, "join");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"1.5,", "20, unexpected"})
  void shouldLetOnlyAFaultAfterTheFirstDeliveryUseUpARetry(double delivered, String anomaly) {
    join();
    send(1, "a");
    if (delivered > 3) {
      kill(2, 3);
    }
    giveBack(delivered, "a");
    if (delivered < 2) {
      kill(2, 3);
    }
    bury(30, "a");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"a, 0", "invented, 1"})
  void shouldJudgeDeliveriesAfterTheGroupHasSettled(String late, long found) {
    join();
    send(1, "a");
    consume(2, "a");
    at(200).on(QUEUE).done("settle", null, null);
    consume(201, late);
    assertThat(settled().count(AnomalyKind.UNEXPECTED)).isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource({"3, OK,", "9, OK, never-delivered", "3, FAIL, never-delivered"})
  void shouldLetEitherHolderOfARepeatedPopFinishItInTime(
      int second, OperationType outcome, String anomaly) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "a");
    pop(2, "a");
    script.invoke(3, "pop", 3_000L).ok(3, List.of(List.of(-1L, "a")));
    at(second).invoke(2, "acknowledge", "a").end(2, outcome, "a", null);
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"FAIL, 1", "INFO, 0"})
  void shouldReportARefusedMessageThatOnlyAGroupGot(OperationType outcome, long found) {
    join();
    at(1).on(QUEUE).invoke(1, "send", "a").end(1, outcome, "a", "busy");
    consume(2, "a");
    assertThat(settled().count(AnomalyKind.ABORTED_READ)).isEqualTo(found);
  }

  @ParameterizedTest
  @CsvSource({"d, false", "b d, true"})
  void shouldDoubtThatAGroupWasAheadIfItGotTheNewMessageBefore(String consumed, boolean doubts) {
    join();
    send(1, "a", "x", "y");
    consume(2, "a", "x", "y");
    queue.removeAll(List.of("x", "y"));
    send(3, "b", "c", "d");
    consume(4, consumed.split(" "));
    assertThat(settled().inconclusive() != null).isEqualTo(doubts);
  }
}
