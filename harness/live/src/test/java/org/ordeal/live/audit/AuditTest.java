package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.live.audit.FakeLiveCluster.Event;
import org.ordeal.model.failure.UsageException;

/** Tests every verdict of an audit. */
class AuditTest extends AuditFixture {

  @Test
  void shouldPassWhereABrokerIsRestartedAndNothingIsMissing() throws Exception {
    cluster.events.add(Event.RESTART);
    Results results = audit();
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(results.messages().acknowledged()).isPositive();
    assertThat(results.faults())
        .singleElement()
        .satisfies(
            fault -> {
              assertThat(fault.fault()).isEqualTo("restart");
              assertThat(fault.nodes()).containsExactly("b2");
              assertThat(fault.evidence()).isNotEmpty();
            });
  }

  @Test
  void shouldFailWhereAnAcknowledgedMessageIsMissing() throws Exception {
    cluster.events.add(Event.RESTART);
    Results results = judge(audit(forget(3)));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.FAIL);
    assertThat(results.messages().lost()).isEqualTo(1);
  }

  @Test
  void shouldFailWhereAMessageIsMissingThoughNothingHappened() throws Exception {
    Results results = judge(audit(forget(3)));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldWaitUntilTheSlavesHaveCopiedGroupAndTopic() throws Exception {
    cluster.lateAnswers = 2;
    audit();
    assertThat(cluster.setUp).startsWith("group", "topic", "ask", "ask", "ask");
  }

  @Test
  void shouldSayThatNothingHappened() throws Exception {
    Results results = audit();
    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("Nothing happened to this cluster");
  }

  @Test
  void shouldProveNothingWhereABrokerStaysDown() throws Exception {
    cluster.events.add(Event.STAYS_DOWN);
    Results results = audit();
    assertThat(results.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("b2 of g0 does not answer").contains("audit resume");
  }

  @Test
  void shouldProveNothingWhereTheTopicIsGone() throws Exception {
    cluster.events.add(Event.RESTART);
    cluster.events.add(Event.TOPIC_DELETED);
    Results results = judge(audit(cluster.log::clear));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("is gone from g0");
  }

  @Test
  void shouldProveNothingWhereNothingIsAcknowledged() throws Exception {
    cluster.events.add(Event.RESTART);
    cluster.refuses = true;
    assertThat(audit().verdict()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldNotExcuseALossOfTheMasterByAPowerLossOfASlave() throws Exception {
    Results results = judge(auditALossAtAPowerLossOf(2));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldRefuseATopicWithMessagesOfOthers() {
    cluster.topics.put("orders", 4);
    cluster.log.put("orders-g0-0", List.of("an order"));
    assertThatThrownBy(() -> audit(() -> {}, request("orders", null)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("has messages already");
  }

  @Test
  void shouldRefuseATopicOfAnotherCluster() {
    cluster.topics.put("orders", 4);
    cluster.topicGroup = "production";
    assertThatThrownBy(() -> audit(() -> {}, request("orders", null)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("is on production");
    assertThat(cluster.log).isEmpty();
  }

  @Test
  void shouldProveNothingWhereOnlyANameServerWasSilent() throws Exception {
    cluster.events.add(Event.SILENT_NAMESERVER);
    Results results = audit();
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("the brokers that have the messages (g0)");
  }

  @ParameterizedTest
  @CsvSource({"latency for=0s namesrv-0, true", "latency for=0s b1, false"})
  void shouldTakeALineForATestOnlyIfItMayMeanTheBrokers(String line, boolean untested)
      throws Exception {
    Path log = store.resolve("faults.log");
    Results results =
        judge(audit(() -> write(log, now() + " " + line + "\n"), request(Duration.ZERO, log)));
    assertThat(results.reason().contains("Nothing happened"))
        .as(results.reason())
        .isEqualTo(untested);
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTART_ELSEWHERE", "REPLACED_ELSEWHERE"})
  void shouldProveNothingWhereOnlyAGroupWithoutTheTopicWasHit(Event event) throws Exception {
    cluster.topics.put("empty", 4);
    cluster.events.add(event);
    Results results = judge(audit(() -> {}, request("empty", null)));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
    assertThat(results.reason()).contains("the brokers that have the messages (g0)");
  }

  /** Neither a fault that is only told, nor one that ended no broker, excuses anything. */
  @ParameterizedTest
  @CsvSource({"latency", "latency for=600s g0", "power-loss", "power-loss g0"})
  void shouldNotExcuseALossByALineOfWhichNothingWasSeen(String line) throws Exception {
    cluster.settings.setProperty("flushDiskType", "ASYNC_FLUSH");
    Path log = store.resolve("faults.log");
    Runnable loseTheTail =
        () -> {
          write(log, now() + " " + line + "\n");
          cluster.log.values().forEach(List::removeLast);
        };
    Results results = judge(audit(loseTheTail, request(Duration.ZERO, log)));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.FAIL);
  }

  @Test
  void shouldNotPassByALogWithALineThatIsNoEntry() throws Exception {
    cluster.events.add(Event.RESTART);
    Path log = Files.writeString(store.resolve("faults.log"), "yesterday power-loss\n");
    Results results = judge(audit(() -> {}, request(Duration.ZERO, log)));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.UNKNOWN);
  }

  @Test
  void shouldRecordALongerFlushIntervalWithEachFault() throws Exception {
    cluster.events.add(Event.RESTART);
    cluster.settings.putAll(
        Map.of(
            "enableDLegerCommitLog",
            "false",
            "flushDiskType",
            "ASYNC_FLUSH",
            "flushIntervalCommitLog",
            "60000"));
    assertThat(audit(() -> {}).directory().history()).content().contains("flush_interval_ms");
  }

  @Test
  void shouldRefuseToRunForLongerThanMessagesAreKept() {
    assertThatThrownBy(() -> audit(() -> {}, request(Duration.ofDays(3), null)))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("fileReservedTime");
  }

  @Test
  void shouldLeaveAReadOnlyGroupAlone() throws Exception {
    cluster.events.add(Event.RESTART_ELSEWHERE);
    audit();
    assertThat(cluster.createdIn).containsExactly("g0");

    cluster.topics.put("named", 2);
    cluster.topicGroup = "elsewhere";
    cluster.log.clear();
    assertThatThrownBy(() -> audit(() -> {}, request("named", null)))
        .hasMessageContaining("only on read-only groups");

    cluster.settings.setProperty("brokerPermission", "4");
    assertThatThrownBy(this::audit).hasMessageContaining("is read-only");
  }
}
