package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Results;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.live.audit.ClusterSnapshot.Broker;
import org.ordeal.live.audit.Injector.ActiveFault;
import org.ordeal.live.audit.Injector.HitLog;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.plan.Timetable;

class PlatformFaultsTest extends AuditFixture {

  private static final FaultTraits ENDS = FaultTraits.of(Trait.ENDS_PROCESS);
  private static final ClusterSnapshot HEALTHY =
      new ClusterSnapshot(
          0,
          Map.of(),
          List.of(
              new Broker("b-0", "g", "x:1", null, ""), new Broker("b-1", "g", "y:1", null, "")));

  private static final Duration LOAD = Duration.ofSeconds(20);

  /** A platform that carries out each of some kills in the same way. */
  private static Injector kills(int count, Injector way) {
    return new Injector() {
      @Override
      public Timetable timetable(Duration load) {
        return Timetable.spread(
            Collections.nCopies(count, new FaultRequest("kill", FaultTarget.ONE)), load);
      }

      @Override
      public void inject(Schedule.Entry step, List<Injector.Member> brokers, HitLog log)
          throws InterruptedException {
        way.inject(step, brokers, log);
      }
    };
  }

  private static ActiveFault begin(HitLog log, String node) {
    return log.begin("kill", ENDS, FaultTarget.ONE, List.of(node));
  }

  private PlatformFaults afterTheFirstOf(Injector injector) throws InterruptedException {
    PlatformFaults injections = new PlatformFaults(injector, LOAD, clock, _ -> {});
    injections.advance(HEALTHY, Duration.ZERO);
    clock.sleep(Duration.ofSeconds(1));
    return injections;
  }

  @Test
  void shouldInjectEachFaultOfAnAuditAtItsTime() throws Exception {
    Injector restarts =
        kills(
            2,
            (_, _, log) -> {
              ActiveFault hit = begin(log, "b" + cluster.victim);
              cluster.events.add(FakeLiveCluster.Event.RESTART);
              cluster.restarts++;
              clock.sleep(Duration.ofSeconds(2));
              hit.end();
            });

    Results results = judge(audit(() -> {}, request(LOAD, null).with(restarts)));

    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(results.faults()).extracting(FaultRecord::fault).containsExactly("kill", "kill");
    assertThat(results.faults().getLast().startNanos()).isGreaterThan(LOAD.toNanos() / 2);
  }

  private static List<FaultRecord> withRestartsOf(PlatformFaults injections, String... nodes) {
    List<Evidence> seen =
        Stream.of(nodes).map(node -> new Evidence(1, node, "answers as a new process")).toList();
    FaultRecord restart =
        new FaultRecord(
            "restart", ENDS, FaultTarget.OBSERVED, List.of(nodes), Map.of(), 0, null, true, seen);
    return injections.with(List.of(new ObservedFault("g", HEALTHY, restart))).stream()
        .map(ObservedFault::record)
        .toList();
  }

  @Test
  void shouldCountAKillOnlyIfItsBrokerWasSeenToBeginAnew() throws InterruptedException {
    PlatformFaults injections = afterTheFirstOf(kills(1, (_, _, log) -> begin(log, "b-0").end()));

    assertThat(withRestartsOf(injections, "b-0"))
        .extracting(FaultRecord::fault, FaultRecord::tookEffect)
        .containsExactly(tuple("kill", true));
    assertThat(withRestartsOf(injections, "b-1"))
        .extracting(FaultRecord::fault, FaultRecord::tookEffect)
        .containsExactly(tuple("restart", true), tuple("kill", false));
    assertThat(injections.shortcomings()).isEmpty();
  }

  @Test
  void shouldDoubtAnAuditWhoseLastFaultHangsBeforeItHits() throws InterruptedException {
    PlatformFaults injections = afterTheFirstOf(kills(1, (_, _, _) -> clock.sleep(LOAD)));
    injections.close();

    assertThat(injections.shortcomings()).singleElement().asString().contains("ended before");
  }

  @Test
  void shouldInjectNothingAfterAFaultThatFailed() throws InterruptedException {
    PlatformFaults injections =
        afterTheFirstOf(
            kills(
                2,
                (_, _, log) -> {
                  begin(log, "b-0");
                  throw new IllegalStateException("refused");
                }));

    assertThat(injections.unfinished()).isFalse();
    assertThat(injections.shortcomings()).hasSize(2);
    assertThat(withRestartsOf(injections, "b-0")).noneMatch(FaultRecord::tookEffect);
  }
}
