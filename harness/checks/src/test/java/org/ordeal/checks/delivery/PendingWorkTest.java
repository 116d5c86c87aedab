package org.ordeal.checks.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.history.typed.History;

class PendingWorkTest {
  private final Script script = new Script().at(1_000);

  private Set<Feature> at(long millis) throws IOException {
    return PendingWork.at(History.of(script.source()), millis * 1_000_000);
  }

  private void done(String f, Object value) {
    script.done(f, value, value);
  }

  private void joinAndSend(Feature feature, ConsumerKind kind) {
    var group = new Subscription(feature.group(), kind, List.of("t"), Filter.ALL, false, 1, 0);
    script.on(feature.group());
    done("join", group.value());
    script.on("t-g0-0").sent("a", 0).on(group.key("t-g0-0"));
  }

  @Test
  void shouldCountAWriteOnlyWhileItIsRecentAndAcknowledged() throws IOException {
    script.on("t-g0-0").sent("1#1-0of1", 0).invoke(7, "send", "b").info(7, "b", "timeout");
    done("commit", 1L);
    done("create", "topic/a");

    assertThat(at(500)).isEmpty();
    assertThat(at(5_000)).containsExactly(Feature.BATCHES, Feature.CHURN, Feature.OFFSETS);
    assertThat(at(12_000)).isEmpty();
  }

  @Test
  void shouldCountADelayUntilItIsDue() throws IOException {
    script.on("t__delay-g0-0");
    List.of("1000ms-a", "2500ms-b", "6501ms-c").forEach(value -> done("send", value));
    done("recall", List.of("6501ms-c", "rollback"));

    assertThat(at(1_500)).containsExactly(Feature.DELAY_LEVELS, Feature.TIMERS, Feature.RECALLS);
    assertThat(at(4_000)).containsExactly(Feature.RECALLS);
    assertThat(at(8_000)).isEmpty();
  }

  @Test
  void shouldCountATransactionUntilItIsDecided() throws IOException {
    script.on("t__transaction");
    done("send", "a");
    done("end", List.of("a", "unknown"));
    script.at(4_000);
    done("answer", List.of("a", "commit"));

    assertThat(at(3_000)).containsExactly(Feature.TRANSACTIONS);
    assertThat(at(5_000)).isEmpty();
  }

  @Test
  void shouldCountABacklogAndARetryOfAnyAge() throws IOException {
    joinAndSend(Feature.PUSH, ConsumerKind.PUSH);
    script.at(20_000).invoke(7, "consume", List.of(0L, "a"));
    script.end(7, OperationType.FAIL, List.of(0L, "a"), "given back").at(40_000);
    done("consume", List.of(-1L, "a"));

    assertThat(at(19_000)).containsExactly(Feature.PUSH);
    assertThat(at(39_000)).containsExactly(Feature.PUSH, Feature.RETRIES);
    assertThat(at(41_000)).containsExactly(Feature.PUSH);
    assertThat(at(51_000)).isEmpty();
  }

  @Test
  void shouldCountResetsOnlyAfterAReset() throws IOException {
    joinAndSend(Feature.RESETS, ConsumerKind.PUSH);
    done("consume", List.of(0L, "a"));
    script.at(5_000).on(Feature.RESETS.group());
    done("reset-offsets", 4_000L);

    assertThat(at(4_000)).doesNotContain(Feature.RESETS);
    assertThat(at(14_000)).containsExactly(Feature.RESETS);
    assertThat(at(16_000)).isEmpty();
  }

  @Test
  void shouldCountRebalancingOnlyAfterAChangeOfMembers() throws IOException {
    joinAndSend(Feature.REBALANCING, ConsumerKind.PUSH);
    script.at(20_000);
    done("consume", List.of(0L, "a"));

    assertThat(at(5_000)).contains(Feature.REBALANCING);
    assertThat(at(21_000)).isEmpty();
  }

  @Test
  void shouldCountAChangedInvisibleTimeUntilItEnds() throws IOException {
    joinAndSend(Feature.POP, ConsumerKind.POP);
    script.invoke(7, "pop", 3_000L).ok(7, List.of(List.of(0L, "a"))).at(2_000);
    script.invoke(7, "hide", List.of("a", 6_000L)).ok(7, List.of("a", 6_000L));

    assertThat(at(7_000)).contains(Feature.POP, Feature.INVISIBLE_TIME);
    assertThat(at(9_000)).doesNotContain(Feature.INVISIBLE_TIME);
  }
}
