package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.runner.clock.RunClock;

class InjectionsTest {

  private static final FaultTraits ENDS = FaultTraits.of(FaultTraits.Trait.ENDS_PROCESS);
  private static final ClusterSnapshot WHOLE =
      new ClusterSnapshot(
          0,
          Map.of(),
          List.of(
              new Broker("b-0", "g", "x:1", null, ""), new Broker("b-1", "g", "y:1", null, "")));

  private record Kill(boolean works) implements Injector.Fault {
    @Override
    public void check(List<Injector.Member> brokers) {}

    @Override
    public void inject(List<Injector.Member> brokers, Injector.Recorder recorder) {
      Injector.Hit hit = recorder.begin("kill", ENDS, FaultTarget.ONE, List.of("b-0"));
      if (!works) {
        throw new IllegalStateException("refused");
      }
      hit.end();
    }
  }

  private static Injections afterTheFirstOf(Injector.Fault... faults) {
    Injections injections = new Injections(() -> List.of(faults), RunClock.startingNow(), _ -> {});
    injections.advance(WHOLE, Duration.ZERO, Duration.ofMinutes(1));
    await().atMost(Duration.ofMinutes(1)).until(() -> !injections.injecting());
    return injections;
  }

  private static List<FaultRecord> withRestartsOf(Injections injections, String... nodes) {
    List<FaultRecord.Evidence> seen =
        Stream.of(nodes)
            .map(node -> new FaultRecord.Evidence(1, node, "answers as a new process"))
            .toList();
    FaultRecord restart =
        new FaultRecord(
            "restart", ENDS, FaultTarget.OBSERVED, List.of(nodes), Map.of(), 0, null, true, seen);
    return injections.with(List.of(new ObservedFault("g", WHOLE, restart))).stream()
        .map(ObservedFault::record)
        .toList();
  }

  @Test
  void shouldCountAKillOnlyIfItsBrokerWasSeenToBeginAnew() {
    Injections injections = afterTheFirstOf(new Kill(true));

    assertThat(withRestartsOf(injections, "b-0"))
        .extracting(FaultRecord::fault, FaultRecord::took)
        .containsExactly(tuple("kill", true));
    assertThat(withRestartsOf(injections, "b-1"))
        .extracting(FaultRecord::fault, FaultRecord::took)
        .containsExactly(tuple("restart", true), tuple("kill", false));
    assertThat(injections.shortcomings()).isEmpty();
  }

  @Test
  void shouldDoubtAnAuditWhoseLastFaultHangsBeforeItHits() {
    Injector.Fault hangs =
        new Injector.Fault() {
          @Override
          public void check(List<Injector.Member> brokers) {}

          @Override
          public void inject(List<Injector.Member> brokers, Injector.Recorder recorder)
              throws InterruptedException {
            new CountDownLatch(1).await();
          }
        };
    Injections injections = new Injections(() -> List.of(hangs), RunClock.startingNow(), _ -> {});
    injections.advance(WHOLE, Duration.ZERO, Duration.ofMinutes(1));
    injections.close();

    assertThat(injections.shortcomings()).singleElement().asString().contains("ended before");
  }

  @Test
  void shouldInjectNothingAfterAFaultThatFailed() {
    Injections injections = afterTheFirstOf(new Kill(false), new Kill(true));

    assertThat(injections.unfinished()).isFalse();
    assertThat(injections.shortcomings()).hasSize(2);
    assertThat(withRestartsOf(injections, "b-0")).noneMatch(FaultRecord::took);
  }
}
