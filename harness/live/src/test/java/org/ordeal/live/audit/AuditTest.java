package org.ordeal.live.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.live.audit.FakeLiveCluster.Event;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.verdict.Judge;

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
    cluster.lateAnswers = 20;
    audit();
    assertThat(cluster.setUp).containsExactly("group", "topic");
    assertThat(cluster.lateAnswers).isZero();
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
  void shouldNotWaiveALossOfTheMasterByAPowerLossOfASlave() throws Exception {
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
  @CsvSource({"latency, false, UNKNOWN", "slow-fsync b1, false, UNKNOWN", "latency b0, true, PASS"})
  void shouldNotCountALineOfWhichNothingWasSeen(String line, boolean restart, Verdict verdict)
      throws Exception {
    if (restart) {
      cluster.events.add(Event.RESTART);
    }
    Path log = store.resolve("faults.log");
    Results results =
        judge(audit(() -> write(log, now() + " " + line + "\n"), request(Duration.ZERO, log)));
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    assertThat(results.faults()).hasSize(restart ? 1 : 0);
    assertThat(results.notes()).extracting(Note::kind).containsExactly(NoteKind.UNSEEN_FAULT);
  }

  @ParameterizedTest
  @CsvSource({
    "TOPIC_FORGOTTEN STORE_LOST NEW_NAME, true,  FAIL",
    "TOPIC_FORGOTTEN STORE_LOST,          true,  FAIL",
    "STORE_LOST NEW_NAME,                 true,  FAIL",
    "TOPIC_FORGOTTEN,                     true,  UNKNOWN",
    "TOPIC_FORGOTTEN STORE_LOST,          false, UNKNOWN",
    "TOPIC_DELETED NEW_NAME,              true,  UNKNOWN",
    "NEW_NAME,                            true,  PASS",
  })
  void shouldCountWhatAReplacedBrokerLost(String events, boolean mayCreate, Verdict verdict)
      throws Exception {
    singleBroker();
    cluster.mayCreate = mayCreate;
    Stream.of(events.split(" ")).map(Event::valueOf).forEach(cluster.events::add);
    RunOutcome outcome = audit(() -> {});
    Results results = judge(outcome);
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    assertThat(results.messages().lost())
        .as(results.reason())
        .isEqualTo(verdict == Verdict.FAIL ? 90 : 0);
    if (verdict == Verdict.FAIL) {
      assertThat(resume(outcome.directory()).messages().lost()).isEqualTo(90);
    }
  }

  @ParameterizedTest
  @CsvSource({"SYNC_FLUSH, ASYNC_FLUSH, PASS", "ASYNC_FLUSH, SYNC_FLUSH, FAIL"})
  void shouldReadTheGuaranteeAgainAfterEachFault(String first, String second, Verdict verdict)
      throws Exception {
    singleBroker();
    Path log = Files.createFile(store.resolve("faults.log"));
    cluster.settings.setProperty("flushDiskType", first);
    cluster.atLook.put(3, () -> cluster.settings.setProperty("flushDiskType", second));
    cluster.atLook.put(
        8,
        () -> {
          cluster.restarts++;
          cluster.log.values().forEach(List::removeLast);
          write(log, now() + " power-loss\n");
        });
    Results results = judge(audit(() -> {}, request(Duration.ofSeconds(5), log)));
    assertThat(results.faults())
        .extracting(FaultRecord::fault)
        .containsExactly("restart", "power-loss");
    assertThat(results.verdict()).as(results.reason()).isEqualTo(verdict);
    assertThat(results.notes())
        .extracting(Note::message)
        .containsExactly("During the audit, g0 changed to flushDiskType=%s.".formatted(second));
  }

  @ParameterizedTest
  @CsvSource({
    "ordealNode, n0, REFERENCE, ''",
    "brokerVersionDesc, V4_9_7, APACHE, 4.9.7",
    "brokerVersionDesc, <b>, UNDECLARED, ''"
  })
  void shouldTakeTheTraitsOfTheSystemFromItsBrokers(
      String figure, String value, Lineage lineage, String release) throws Exception {
    cluster.figures = Map.of(figure, value);
    SystemTraits traits = audit(() -> {}).directory().info().traits();
    assertThat(traits.lineage()).isEqualTo(lineage);
    assertThat(traits.release()).isEqualTo(release);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldNotPassAStoredAuditByALineOfWhichNothingWasSeen(boolean loses) throws Exception {
    cluster.events.add(Event.RESTART);
    RunDirectory run = (loses ? auditALossAtAPowerLossOf(0) : audit(() -> {})).directory();
    assertThat(run.readResults().verdict()).isEqualTo(Verdict.PASS);
    FaultRecord seen = run.readResults().faults().getFirst();
    FaultRecord told =
        new FaultRecord(
            seen.fault(),
            seen.traits(),
            FaultTarget.TOLD,
            seen.nodes(),
            Map.of(),
            seen.startNanos(),
            seen.endNanos(),
            false,
            List.of(new Evidence(seen.startNanos(), "", "told by the log of faults")),
            Map.of());
    run.write(RunEvidence.of(List.of(told), List.of()));
    assertThat(Judge.of(run).judge(CheckBudget.standard()).verdict()).isNotEqualTo(Verdict.PASS);
  }

  private void singleBroker() {
    cluster.size = 1;
    cluster.victim = 0;
    cluster.settings.setProperty("enableDLegerCommitLog", "false");
    cluster.events.add(Event.RESTART);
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

  /** Neither a fault that is only told, nor one that ended no broker, waives anything. */
  @ParameterizedTest
  @CsvSource({
    "latency",
    "latency for=600s g0",
    "power-loss",
    "power-loss g0",
    "bit-flip",
    "bit-flip b0 b1 b2"
  })
  void shouldNotWaiveALossByALineOfWhichNothingWasSeen(String line) throws Exception {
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
