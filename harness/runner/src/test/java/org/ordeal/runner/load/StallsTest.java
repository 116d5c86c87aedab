package org.ordeal.runner.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.messaging.Subscription.Filter;

class StallsTest {
  private static final String DELAYED = MessageType.DELAY.topic("t");
  private final List<Operation> history = new ArrayList<>();
  private long seconds;

  private Set<String> after(OperationType type, String f, String key, Object value) {
    history.add(
        new Operation(
            history.size(),
            seconds * 1_000_000_000 + history.size(),
            1,
            type,
            f,
            value,
            key,
            "n0",
            null));
    return new Stalls(history.iterator(), List.of()).ofBrokers();
  }

  private Set<String> ok(String f, String key, Object value) {
    after(OperationType.INVOKE, f, key, f.equals("poll") || f.equals("pop") ? 0L : value);
    return after(OperationType.OK, f, key, value);
  }

  private Set<String> got(String f, String value) {
    return ok(f, "q", List.of(List.of(0L, value)));
  }

  @Test
  void shouldWaitUntilTheDefaultProducerHasFoundTheMaster() {
    after(OperationType.INVOKE, "default-send", "t", 0L);
    assertThat(after(OperationType.INFO, "default-send", "t", 0L)).isEmpty();
    assertThat(new Stalls(history.iterator(), List.of()).ofGroups()).hasSize(1);

    ok("default-send", "t", "another client");
    assertThat(new Stalls(history.iterator(), List.of()).ofGroups()).hasSize(1);
    ok("default-send", "t", 0L);
    assertThat(new Stalls(history.iterator(), List.of()).ofGroups()).isEmpty();
  }

  @Test
  void shouldWaitForEachRequestAtEachQueue() {
    after(OperationType.INVOKE, "commit", "q", 1L);
    after(OperationType.INFO, "commit", "q", 1L);
    assertThat(ok("commit", "other", 1L)).containsExactly("'commit' of q");

    assertThat(ok("commit", "q", 1L)).isEmpty();
  }

  @Test
  void shouldWaitForANewMessageOfEachKindOfDelay() {
    ok("send", DELAYED, "1000ms-a");
    ok("send", DELAYED, "1234ms-c");
    assertThat(got("poll", "1000ms-old"))
        .contains("delay-levels of " + DELAYED, "timers of " + DELAYED);
    assertThat(got("poll", "1000ms-a")).containsExactly("timers of " + DELAYED);
    assertThat(got("poll", "1234ms-c")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0, 5000ms-b", "1, 5000ms-old"})
  void shouldLetNoDelayLevelVouchForAnother(int queue, String delivered) {
    ok("send", DELAYED + "-g0-0", "1000ms-a");
    ok("send", DELAYED + "-g0-0", "5000ms-b");
    ok("poll", DELAYED + "-g1-0", List.of(List.of(0L, "5000ms-other")));
    assertThat(got("poll", "1000ms-a")).containsExactly("delays of 5000 ms of t__delay-g0");
    assertThat(ok("poll", DELAYED + "-g0-" + queue, List.of(List.of(1L, delivered)))).isEmpty();
  }

  @Test
  void shouldNotWaitForPunctuality() {
    ok("send", DELAYED, "1234ms-a");
    seconds += 40;
    assertThat(got("poll", "1234ms-a")).isEmpty();
  }

  @Test
  void shouldWaitForBothWaysToEndATransaction() {
    assertThat(ok("end", "t", List.of("a", "rollback"))).isEmpty();
    ok("send", "t", "b");
    ok("end", "t", List.of("b", "commit"));
    assertThat(ok("end", "t", List.of("c", "unknown"))).hasSize(2);
    assertThat(got("poll", "b")).containsExactly("transaction check-backs");
    assertThat(ok("answer", "t", List.of("c", "rollback"))).isEmpty();
  }

  @Test
  void shouldWaitUntilAPoppedMessageComesAgain() {
    got("pop", "a");
    assertThat(ok("acknowledge", "q", "a")).isEmpty();
    assertThat(got("pop", "b")).containsExactly("retries of popped messages");
    assertThat(got("pop", "b")).isEmpty();
  }

  @Test
  void shouldLetNoQueueOrFeatureVouchForAnother() {
    ok("send", DELAYED + "-g0-0", "1234ms-a");
    ok("send", DELAYED + "-g0-1", "1234ms-b");
    after(OperationType.INVOKE, "send", DELAYED + "-g0-0", "1000ms-c");
    after(OperationType.FAIL, "send", DELAYED + "-g0-0", "1000ms-c");
    assertThat(got("poll", "1234ms-a"))
        .containsExactly("accepting delay-levels of t__delay-g0-0", "timers of t__delay-g0-1");
  }

  @Test
  void shouldWaitUntilAGroupGetsAFreshMessageAndCountOldOnesAsProgress() {
    var groups =
        List.of(new Subscription("g", ConsumerKind.PUSH, List.of("t"), Filter.ALL, false, 1, 0));
    after(OperationType.INVOKE, "send", "t-g0-0", "new");
    after(OperationType.OK, "send", "t-g0-0", List.of(1L, "new"));
    ok("consume", "g@t-g0-0", List.of(0L, "old"));
    ok("consume", "g@t-g0-0", List.of(0L, "old"));
    Stalls behind = new Stalls(history.iterator(), groups);
    assertThat(behind.ofGroups()).containsExactly("g@t-g0-0");
    assertThat(behind.progress()).isOne();
    ok("consume", "g@t-g0-0", List.of(1L, "new"));
    assertThat(new Stalls(history.iterator(), groups).ofGroups()).isEmpty();
  }
}
