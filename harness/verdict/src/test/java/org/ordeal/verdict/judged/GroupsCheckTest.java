package org.ordeal.verdict.judged;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.delivery.Script;
import org.ordeal.checks.explanation.AnomalyJudge;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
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
  @CsvSource({"PUSH_POP, true,", "PUSH_POP, false, unexpected", "PUSH, true, unexpected"})
  void shouldLetOnlyAFaultUseUpTheAttemptsOfAPop(ConsumerKind kind, boolean fault, String anomaly) {
    join(kind, Filter.ALL, false, 1);
    send(1, "a", "b");
    consume(1.5, "b");
    if (fault) {
      kill(2, 3);
    }
    bury(30, "a");
    if (anomaly != null) {
      consume(31, "a");
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"5,", "30, unexpected"})
  void shouldLetAFaultWaiveNoDeadLetterThatWasPassedOverBefore(int fault, String anomaly) {
    join(ConsumerKind.PUSH_POP, Filter.ALL, false, 1);
    send(1, "a");
    if (fault < 20) {
      kill(fault, fault + 1);
    }
    send(20, "b");
    consume(20.5, "b");
    if (fault > 20) {
      kill(fault, fault + 1);
    }
    bury(40, "a");
    assertThat(settled().count(AnomalyKind.UNEXPECTED)).isEqualTo(anomaly == null ? 0 : 1);
  }

  @ParameterizedTest
  @CsvSource({"2, PASS", "1, UNKNOWN"})
  void shouldNotPassIfMostMessagesAreUndeliveredDeadLetters(int consumed, Verdict verdict) {
    join(ConsumerKind.PUSH_POP, Filter.ALL, false, 1);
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
  @CsvSource({"true,", "false, never-delivered"})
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
    "SQL, -1, never-delivered"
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

  /** The message is consumed at 20 s and again at 100 s, or soon after the change. */
  @ParameterizedTest
  @CsvSource({
    "nothing, 0, 100, redelivered",
    "kill, 25, 100,",
    "kill, 40, 100, redelivered",
    "leave, 25, 26,",
    "leave, 25, 100,",
    "rebalance, 25, 26,",
    "leave, 40, 41, redelivered"
  })
  void shouldBoundRepeatsByWhatExplainsThem(String event, int when, int again, String anomaly) {
    join();
    send(20, "a");
    consume(20.1, "a");
    if (event.equals("kill")) {
      kill(when, when + 1);
    } else if (!event.equals("nothing")) {
      change(when, event);
    }
    consume(again, "a");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "3, nothing,",
    "15, nothing, late-delivery",
    "15, kill,",
    "15, overload, late-delivery"
  })
  void shouldFindALongPollThatIsNotWoken(int comes, String event, String anomaly) {
    join();
    send(1, "first");
    consume(1.5, "first");
    send(2, "a", "b", "c");
    if (event.equals("kill")) {
      kill(5, 6);
    } else if (event.equals("overload")) {
      at(5).on("other-b-0").invoke(9, "send", "slow").at(7_000).ok(9, "slow");
    }
    consume(comes, "a", "b", "c");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "kill, 1, 2,",
    "kill, 1, 3, redelivered",
    "kill, 30, 3, redelivered",
    "leave, 0, 2,",
    "leave, 0, 3, redelivered"
  })
  void shouldLetADisturbanceExplainOnlySomeRepeats(
      String event, int lasts, int repeats, String anomaly) {
    join();
    send(20, "a");
    consume(20.1, "a");
    if (event.equals("kill")) {
      kill(21, 21 + lasts);
    } else {
      change(21, event);
    }
    IntStream.range(0, repeats).forEach(i -> consume(22 + lasts + i / 10.0, "a"));
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"1,", "20, redelivered"})
  void shouldLetALostPopExplainOnlySomeRepeats(int repeats, String anomaly) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "calm");
    pop(1.1, "calm");
    acknowledge("calm");
    recovers = false;
    kill(10, 11);
    send(12, "a");
    script.on(group.key("t0-b")).invoke(3, "pop", 3_000L).info(3, null, "timeout");
    for (int i = 0; i <= repeats; i++) {
      pop(13 + 4 * i, "a");
      acknowledge("a");
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "PUSH, 60, false,",
    "PUSH, 140, false, late-delivery",
    "PUSH, 140, true, late-delivery",
    "POP, 60, false,",
    "POP, 140, false, late-delivery",
    "POP, 140, true, late-delivery",
    "PUSH, 100, true,",
    "POP, 100, true,"
  })
  void shouldWantARetryInTime(ConsumerKind kind, int comes, boolean fault, String anomaly) {
    join(kind, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "a", "b", "c");
    queue.forEach(kind == ConsumerKind.POP ? value -> pop(2, value) : value -> giveBack(2, value));
    if (fault) {
      kill(5, 50);
    }
    for (String value : queue) {
      if (kind == ConsumerKind.POP) {
        pop(comes, value);
        acknowledge(value);
      } else {
        consume(comes, value);
      }
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"11, false, never-delivered", "11, true,", "19, false,"})
  void shouldLetNoResetWaiveWhatWasPassedOverBefore(int passed, boolean fault, String anomaly) {
    join();
    send(10, "skipped", "a");
    consume(passed, "a");
    if (fault) {
      kill(passed + 0.1, passed + 1);
    }
    at(20).on(group.group()).done("reset-offsets", 4_000L, 4_000L);
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"3, PASS", "20, UNKNOWN"})
  void shouldNotPassAGroupThatStartsAtTheEndAndNeverReadsAQueue(int sent, Verdict verdict) {
    join(ConsumerKind.PUSH, Filter.ALL, true, 1);
    at(1).on("t0-b-1").sent("other", 0);
    consume(2, "other");
    send(sent, "a");
    at(299).on("t0-b-1").readToEnd("other");
    assertThat(settled().verdict()).isEqualTo(verdict);
  }

  /** Until a group has read the queue again, a pull from before the fault may be pending. */
  @ParameterizedTest
  @CsvSource({"true, 10,", "true, 20, late-delivery", "false, 33,", "false, 60, late-delivery"})
  void shouldTimeFreshMessagesAsIfThereHadBeenNoFault(
      boolean readAgain, int comes, String anomaly) {
    join();
    kill(2, 3);
    script.nemesis(OperationType.INFO, "caught-up");
    if (readAgain) {
      send(4, "first");
      consume(4.5, "first");
    }
    send(5, "a", "b", "c");
    consume(comes, "a", "b", "c");
    assertFinds(anomaly);
  }

  @Test
  void shouldNotTakeABacklogForLateness() {
    join();
    send(1, "first");
    consume(1.5, "first");
    send(2, "second", "a", "b", "c");
    consume(6, "second");
    consume(15, "a", "b", "c");
    assertFinds(null);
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
  }

  @ParameterizedTest
  @CsvSource({
    "2, 31,",
    "2, 41, late-delivery",
    "2, 0, never-delivered",
    "1, 21, unexpected",
    "3, 41, redelivered"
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
  @CsvSource({"10,", "18, never-delivered"})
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

  /** The loss of the first message is the business of the check of durability. */
  @Test
  void shouldNotMissAMessageAtAnOffsetThatALostOneHad() {
    join();
    send(1, "a", "lost");
    consume(2, "a");
    queue.remove("lost");
    send(3, "b");
    assertFinds(null);
  }

  @ParameterizedTest
  @CsvSource({"8,", "5, redelivered"})
  void shouldHideAMessageForItsChangedTime(int again, String anomaly) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "a");
    pop(1.1, "a");
    script.invoke(2, "hide", List.of("a", 6_000L)).ok(2, List.of("a", 6_000L));
    pop(again, "a");
    acknowledge("a");
    assertFinds(anomaly);
  }

  /** The fault lasts from 10 to 11 s; a pop fails just after the send. */
  @ParameterizedTest
  @CsvSource({"12, true,", "70, true, redelivered", "12, false, redelivered"})
  void shouldLetOnlyAnEarlierPopThatAFaultHitWaiveASecond(
      int sent, boolean earlier, String anomaly) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "calm");
    pop(1.1, "calm");
    acknowledge("calm");
    recovers = sent > 12;
    kill(10, 11);
    send(sent, "a");
    if (!earlier) {
      pop(sent + 0.1, "a");
    }
    script.on(group.key("t0-b")).invoke(3, "pop", 3_000L).info(3, null, "timeout");
    if (earlier) {
      pop(sent + 0.1, "a");
    }
    acknowledge("a");
    pop(sent + 5, "a");
    assertFinds(anomaly);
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
    assertThat(GroupsCheck.awaited(History.of(script.source()), AnomalyJudge.STRICT)).isOne();
    consume(12, "a");
    assertThat(GroupsCheck.awaited(History.of(script.source()), AnomalyJudge.STRICT)).isZero();

    Map<String, CheckResult> checks = Map.of("deliveries", settled());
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
  @CsvSource({"10, late-delivery", "4, late-delivery"})
  void shouldTimeAGroupThatHasGotOverTheTimeOutsOfAColdStart(int served, String anomaly) {
    join();
    at(0).on(QUEUE).invoke(9, "send", "cold");
    at(3).info(9, "cold", "timeout");
    send(served, "first");
    consume(served, "first");
    send(11, "a", "b", "c");
    consume(25, "a", "b", "c");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"1,", "4, redelivered"})
  void shouldLetAPopOvertakeOnlyOneWhoseTimeCanBeOver(int sent, String anomaly) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    at(0.5).on(group.key("t0-b")).invoke(5, "pop", 3_000L);
    send(sent, "a");
    pop(5, "a");
    at(5.3).ok(5, List.of(List.of(-1L, "a")));
    acknowledge("a");
    assertThat(settled().anomalies())
        .extracting(one -> one.kind().id())
        .matches(ids -> anomaly == null ? ids.isEmpty() : ids.contains(anomaly));
  }

  @ParameterizedTest
  @CsvSource({"2,", "9, redelivered"})
  void shouldOweOneRetryToEachMemberThatFailed(int retries, String anomaly) {
    group =
        new Subscription(
            "ordeal-push",
            ConsumerKind.PUSH,
            List.of("t0"),
            Filter.ALL,
            false,
            Subscription.ENDLESS,
            0);
    change(0, "join");
    send(1, "a");
    List<Object> held = List.of(0L, "a");
    for (int member = 1; member <= 2; member++) {
      change(3 + member, "rebalance");
      at(3 + member)
          .on(group.key(QUEUE))
          .invoke(member, "consume", held)
          .end(member, OperationType.FAIL, held, "back");
    }
    for (int retry = 0; retry < retries; retry++) {
      consume(14 + retry, "a");
    }

    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"32, late-delivery", "44,"})
  void shouldLetADeadLetterWaitInTheBacklogOfAFault(int newerComes, String anomaly) {
    join();
    send(10, "a", "b", "c");
    giveBack(10.1, "a", "b", "c");
    send(25, "d");
    kill(26, 27);
    script.nemesis(OperationType.INFO, "caught-up");
    giveBack(30.1, "a", "b", "c");
    consume(newerComes, "d");
    bury(45, "a", "b", "c");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({
    "PUSH, 20, 4, unexpected",
    "PUSH, 4, 4,",
    "PUSH_POP, 20, 1, unexpected",
    "PUSH_POP, 20, 6,"
  })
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
  @CsvSource({"21,", "27, unexpected"})
  void shouldLetOnlyAFaultAtTheSendBackExplainAMissingRetry(int killed, String anomaly) {
    join(ConsumerKind.PUSH, Filter.ALL, false, 1);
    send(19, "a");
    giveBack(20, "a");
    kill(killed, 28);
    bury(30, "a");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"16, 11,", "15, 11, late-delivery", "16, 40, late-delivery"})
  void shouldNotCallAGroupIdleWhileOtherQueuesFillItsPops(int others, int comes, String anomaly) {
    join(ConsumerKind.POP, Filter.ALL, false, Subscription.ENDLESS);
    send(1, "a", "b", "c");
    List<String> values = IntStream.range(0, others).mapToObj(i -> "other" + i).toList();
    values.forEach(value -> script.on("t0-b-1").sent(value, values.indexOf(value)));
    at(5)
        .on(group.key("t0-b"))
        .invoke(2, "pop", 3_000L)
        .ok(2, values.stream().map(value -> List.of(-1L, value)).toList());
    values.forEach(this::acknowledge);
    for (String value : queue) {
      pop(comes, value);
      acknowledge(value);
    }
    at(299).on("t0-b-1").readToEnd(values.toArray(String[]::new));
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"130,", "200, late-delivery"})
  void shouldLetARetryWaitUntilAWrongClockHasCaughtUp(int comes, String anomaly) {
    join();
    send(1, "a", "b", "c");
    at(2).nemesis(OperationType.INVOKE, "clock", Map.of("stage", "inject"));
    queue.forEach(value -> giveBack(3, value));
    at(4).nemesis(OperationType.INFO, "clock", Map.of("stage", "healed")).event(new CaughtUp());
    queue.forEach(value -> consume(comes, value));
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"60,", "140, late-delivery"})
  void shouldWantADeadLetterSoonAfterTheRecovery(int buried, String anomaly) {
    join(ConsumerKind.PUSH, Filter.ALL, false, 0);
    send(19, "a");
    giveBack(20, "a");
    kill(21, 28);
    bury(buried, "a");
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
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"2, FAIL", "200, UNKNOWN"})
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

  @ParameterizedTest
  @CsvSource({
    "PUSH, 2.5,",
    "PUSH, 3.1, redelivered",
    "LITE_PULL, 3.1, redelivered",
    "PUSH_POP, 3.1, redelivered"
  })
  void shouldLetAFaultRepeatNothingFromAfterTheRecovery(
      ConsumerKind kind, double sent, String anomaly) {
    join(kind, Filter.ALL, false, 1);
    recovers = sent > 3;
    kill(1, 2);
    send(sent, "a");
    consume(sent, "a");
    consume(200, "a");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"2, FAIL", "21, UNKNOWN", "40, FAIL"})
  void shouldNeverPassARepeatBecauseOfATimeout(int timeout, Verdict verdict) {
    join();
    for (int second = 0; second < 50; second++) {
      if (second == timeout) {
        at(second).on(QUEUE).invoke(9, "send", "x");
        at(second + 3).info(9, "x", "timeout");
      } else if (second == 20) {
        send(20, "a");
        consume(20, "a");
      }
    }
    consume(50, "a");

    assertThat(settled().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"2, true,", "2, false, redelivered", "1, true, redelivered"})
  void shouldLetTwoMembersShareAQueueOnlyUntilItHasChangedHands(
      int members, boolean ends, String anomaly) {
    join();
    send(1, "old");
    consume(1, "old");
    change(20, members == 2 ? "join" : "rebalance");
    send(21, "a", "b");
    consume(22, "a", "b", "a");
    if (!ends) {
      consume(22, "b");
    }
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"stored-first,", "sent-first, redelivered"})
  void shouldFindTheEndOfAHandOverInTheOrderOfTheQueue(String twice, String anomaly) {
    join();
    send(1, "old");
    consume(1, "old");
    change(20, "join");
    at(21).on(QUEUE).invoke(7, "send", "sent-first");
    send(21.1, "stored-first");
    at(21.2).on(QUEUE).end(7, OperationType.OK, List.of(2L, "sent-first"), null);
    queue.add("sent-first");
    send(21.3, "later");
    consume(22, "stored-first", "sent-first", twice, "later");
    assertFinds(anomaly);
  }

  /** The load may end while the former owner of a queue has not yet given it up. */
  @ParameterizedTest
  @CsvSource({"rebalance, 23,", "rebalance, 100,", "leave, 23,", "join, 23, redelivered"})
  void shouldEndAHandOverByTheReportOfAMember(String next, int second, String anomaly) {
    join();
    send(1, "old");
    consume(1, "old");
    change(20, "join");
    send(21, "last");
    consume(22, "last", "last");
    change(second, next);
    change(second + 1, "rebalance");
    assertFinds(anomaly);
  }

  /** Another member's pop shows nothing of a long poll whose client is gone. */
  @ParameterizedTest
  @CsvSource({
    "PUSH_POP, c0, 33,",
    "PUSH_POP, n0, 33, late-delivery",
    "PUSH_POP, c0, 100, late-delivery",
    "PUSH, c0, 33, late-delivery"
  })
  void shouldLetAnAbandonedPopDelayABatch(
      ConsumerKind kind, String killed, int sent, String anomaly) {
    join(kind, Filter.ALL, false, 1);
    script.nemesis(
        OperationType.INFO, "role", Map.of("node", "n0", "group", "b", "role", "leader"));
    kill(30, 31, List.of(killed));
    send(32, "first");
    consume(32, "first");
    send(sent, "a", "b", "c");
    consume(sent + 11, "a", "b", "c");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"2,", "3, redelivered"})
  void shouldOweOneDeliveryForEachStoredCopy(int deliveries, String anomaly) {
    join();
    send(1, "a");
    queue.add("a");
    IntStream.range(0, deliveries).forEach(i -> consume(2 + i, "a"));
    assertFinds(anomaly);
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
        .containsExactlyInAnyOrder("1 SATISFIED", "1 WAIVED", "1 VIOLATED");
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

  @ParameterizedTest
  @CsvSource({"90,", "30, redelivered"})
  void shouldEndAReplayOnceTheGroupHasGoneOn(int fresh, String anomaly) {
    join();
    send(20, "a");
    consume(20.1, "a");
    kill(21, 22);
    send(fresh, "b");
    consume(fresh, "b");
    consume(100, "a");
    assertFinds(anomaly);
  }

  /** No fault is a whole period after the one before. The repeat follows the last fault. */
  @ParameterizedTest
  @CsvSource({"2, PASS", "20, UNKNOWN"})
  void shouldNotLetASeriesOfFaultsWaiveARepeatOfAnyAge(int faults, Verdict verdict) {
    join();
    send(20, "a");
    consume(20.1, "a");
    for (int i = 1; i <= faults; i++) {
      send(19 + 10 * i, "m" + i);
      consume(19 + 10 * i, "m" + i);
      kill(20 + 10 * i, 21 + 10 * i);
    }
    consume(22 + 10 * faults, "a");
    assertThat(settled().verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"35, 2, 0", "200, 0, 2"})
  void shouldCountStragglersAndBoundTheirDelay(int comes, long waived, long late) {
    join();
    send(1, "first");
    consume(1.5, "first");
    send(20, "a", "b");
    consume(comes, "a", "b");
    CheckResult result = settled();
    assertThat(result.waived().getOrDefault("stragglers", 0L)).isEqualTo(waived);
    assertThat(result.count(AnomalyKind.LATE_DELIVERY)).isEqualTo(late);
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
    assertThat(GroupsCheck.count(history, AnomalyJudge.STRICT, nanos -> nanos < 10_000_000_000L))
        .containsEntry("ordeal-push", new GroupsCheck.GroupCounts(2, 0, 0));
    assertThat(GroupsCheck.count(history, AnomalyJudge.STRICT, nanos -> nanos > 10_000_000_000L))
        .containsEntry("ordeal-push", new GroupsCheck.GroupCounts(3, 2, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "PUSH, 12, false,",
    "PUSH, 130, false, late-delivery",
    "PUSH_POP, 130, false, late-delivery",
    "PUSH_POP, 70, true,",
    "PUSH_POP, 200, true, late-delivery"
  })
  void shouldLetNoNewerMessageVouchForALateOne(
      ConsumerKind kind, int comes, boolean fault, String anomaly) {
    join(kind, Filter.ALL, false, 1);
    send(1, "first");
    consume(1.5, "first");
    send(2, "a", "b", "c");
    if (fault) {
      kill(2.5, 3);
    }
    for (int second = 5; second < comes; second += 5) {
      send(second, "newer" + second);
      consume(second, "newer" + second);
    }
    consume(comes, "a", "b", "c");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"21, 1,", "21, 2, redelivered", "60, 1, redelivered"})
  void shouldLetAHandOverRepeatOnlyRecentMessagesOnceForEachMember(
      int sent, int repeats, String anomaly) {
    join();
    send(1, "old");
    consume(1, "old");
    change(20, "join");
    send(sent, "a", "b");
    consume(sent + 1, "a", "b");
    IntStream.range(0, repeats).forEach(_ -> consume(sent + 2, "a"));
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"5,", "60, never-delivered"})
  void shouldLetANewMemberStartAtTheEndOnlyBeforeTheFirstCommit(int restarted, String anomaly) {
    join(ConsumerKind.PUSH, Filter.ALL, true, 1);
    send(1, "first");
    consume(2, "first");
    send(3, "skipped");
    kill(restarted, restarted + 1, List.of("c0"));
    change(restarted + 1, "join");
    assertFinds(anomaly);
  }

  @ParameterizedTest
  @CsvSource({"21,", "8, late-delivery"})
  void shouldNotCallAGroupIdleWhileItsListenerWorks(int returns, String anomaly) {
    join(ConsumerKind.LITE_PULL, Filter.ALL, false, 1);
    send(1, "slow");
    List<Object> held = List.of(0L, "slow");
    at(1.5).on(group.key(QUEUE)).invoke(7, "consume", held);
    send(2, "a", "b", "c");
    at(returns).on(group.key(QUEUE)).ok(7, held);
    consume(22, "a", "b", "c");
    assertFinds(anomaly);
  }
}
