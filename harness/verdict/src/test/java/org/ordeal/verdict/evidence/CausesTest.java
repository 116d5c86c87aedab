package org.ordeal.verdict.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.availability.HistorySketch;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Incident;
import org.ordeal.history.LossCause;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.SampleRuns;

/** Tests the sentences of cause and effect that a verdict begins with. */
class CausesTest {

  private static final long SECOND = 1_000_000_000L;

  private static final FaultRecord CUT =
      new FaultRecord(
          "power-loss",
          SampleFaults.traits("power-loss", Map.of()),
          FaultTarget.ONE,
          List.of("n0"),
          Map.of(),
          31 * SECOND,
          40 * SECOND,
          true,
          List.of(
              new Evidence(30_900_000_000L, "n0", "before: it runs"),
              new Evidence(
                  31_200_000_000L, "n0", "after SIGKILL: it is gone", FaultRecord.Fact.ENDED),
              new Evidence(40 * SECOND, "n0", "serves again")),
          Map.of());

  @TempDir private Path directory;

  @Test
  void shouldNameTheFaultTheMessagesAndWhoHadReadThem() throws Exception {
    HistorySketch history =
        new HistorySketch().sent(30, 0).sent(30.8, 1).sent(31, 2).read(31.1, "poll", 0, 2);
    assertThat(messages(history, 3, List.of(CUT), AnomalyKind.LOST))
        .containsExactly(
            "The power of n0 was cut at 31.2 s. 3 messages that it had acknowledged between 30.0 and"
                + " 31.0 s are gone; consumers had read 2 of them.");
  }

  @Test
  void shouldTellStoredMessagesThatNobodyServesFromLostOnes() throws Exception {
    HistorySketch history =
        new HistorySketch()
            .sent(5, 0)
            .sent(6, 1)
            .add(50, "found-in-files", null, OperationType.OK, List.of("m0", "m1"));
    assertThat(messages(history, 2, List.of(CUT), AnomalyKind.UNREADABLE))
        .containsExactly(
            "The power of n0 was cut at 31.2 s. 2 messages that it had acknowledged between 5.0 and"
                + " 6.0 s are in a node's files, and no node serves them.");
  }

  @Test
  void shouldPutWhatFollowsFromALossUnderIt() throws Exception {
    HistorySketch history = new HistorySketch().sent(30, 0);
    CheckResult check =
        check(
            Map.of("lost", 1L, "consumed-then-lost", 1L, "stale-read", 2L),
            List.of(explained(AnomalyKind.LOST, 1), explained(AnomalyKind.STALE_READ, 1)),
            AnomalyKind.LOST,
            AnomalyKind.CONSUMED_THEN_LOST,
            AnomalyKind.STALE_READ);
    List<Failure> failures = failures(history, List.of(CUT), check);
    assertThat(failures)
        .extracting(Failure::anomalies)
        .containsExactly(
            Map.of(
                AnomalyKind.LOST,
                1L,
                AnomalyKind.CONSUMED_THEN_LOST,
                1L,
                AnomalyKind.STALE_READ,
                1L),
            Map.of(AnomalyKind.STALE_READ, 1L));
  }

  /** The witness of the recall is at 35 s. */
  @ParameterizedTest
  @CsvSource({"35.5, 1", "38, 2", "32, 2"})
  void shouldPutARecallUnderALossOnlyIfItWasInTheLostPart(double lostAt, int causes)
      throws Exception {
    AnomalyKind[] kinds = {AnomalyKind.LOST, AnomalyKind.RECALLED_VISIBLE};
    var why = List.of(explained(kinds[0], 1), explained(kinds[1], 1));
    CheckResult check = check(Map.of("lost", 1L, "recalled-visible", 1L), why, kinds);

    assertThat(failures(new HistorySketch().sent(lostAt, 7), List.of(CUT), check)).hasSize(causes);
  }

  /** Else a known defect that loses messages would hide a new one. */
  @Test
  void shouldNotPutWhatAnotherFaultDidUnderALoss() throws Exception {
    var other =
        new Explanation.Suspect(
            LossCause.UNSYNCED,
            "disk-error",
            1,
            new Explanation.Copies(null, List.of(), List.of(), false));
    CheckResult check =
        check(
            Map.of("lost", 1L, "vanished", 1L),
            List.of(
                explained(AnomalyKind.LOST, 1),
                new Explanation(AnomalyKind.VANISHED, 1, List.of(other), List.of())),
            AnomalyKind.LOST,
            AnomalyKind.VANISHED);

    assertThat(failures(new HistorySketch().sent(30, 0), List.of(CUT, failing()), check))
        .extracting(Failure::anomalies)
        .containsExactly(Map.of(AnomalyKind.LOST, 1L), Map.of(AnomalyKind.VANISHED, 1L));
  }

  private static FaultRecord failing(Evidence... evidence) {
    return new FaultRecord(
        "disk-error",
        FaultTraits.of(Trait.FAILS_SYNCS).worded("Syncs of the disk of {nodes} failed {during}."),
        FaultTarget.ONE,
        List.of("n0"),
        Map.of("operation", "fsync"),
        29 * SECOND,
        40 * SECOND,
        true,
        List.of(evidence),
        Map.of());
  }

  @Test
  void shouldSayThatABrokerAcknowledgedWhileItsSyncsFailed() throws Exception {
    assertThat(messages(new HistorySketch().sent(30, 0), 1, List.of(failing()), AnomalyKind.LOST))
        .containsExactly(
            "Syncs of the disk of n0 failed from 29.0 to 40.0 s, and n0 went on acknowledging. 1"
                + " message that it had acknowledged at 30.0 s is gone.");
  }

  /** Just after a restart, a client may not know which node it sends to. */
  @Test
  void shouldExplainALossWhoseBrokerIsUnknown() {
    Anomaly gone = new Anomaly(AnomalyKind.UNREADABLE, "q0", "", List.of(), AnomalyDetails.NONE);
    var incident = new Incident("log", gone, 30 * SECOND, Long.MAX_VALUE, Map.of(), failing());
    assertThat(
            new Losses(
                    List.of(failing()),
                    List.of(incident),
                    new Failure.Span(30 * SECOND, 30 * SECOND))
                .describe(1, 0))
        .contains("1 message that the cluster had acknowledged at 30.0 s");
  }

  @Test
  void shouldSayThatABrokerAcknowledgedWhatAFailedSyncHadDropped() throws Exception {
    for (long dropped : new long[] {29 * SECOND, 31 * SECOND}) {
      FaultRecord fault =
          failing(new Evidence(dropped, "n0", "dropped", FaultRecord.Fact.DROPPED_BY_FAILED_SYNC));
      assertThat(messages(new HistorySketch().sent(30, 0), 1, List.of(fault), AnomalyKind.LOST))
          .singleElement()
          .matches(
              message ->
                  message.contains("n0 acknowledged messages after a failed sync")
                      == dropped < 30 * SECOND);
    }
  }

  @Test
  void shouldSayThatNoFaultExplainsALoss() throws Exception {
    HistorySketch history = new HistorySketch().sent(5, 0).sent(30, 1);
    assertThat(messages(history, 2, List.of(CUT), AnomalyKind.LOST))
        .containsExactly(
            "No fault explains it: 1 message that n0 had acknowledged at 5.0 s is gone.",
            "The power of n0 was cut at 31.2 s. 1 message that it had acknowledged at 30.0 s is"
                + " gone.");
  }

  @Test
  void shouldTellWhenAContradictionShowed() throws Exception {
    assertThat(messages(new HistorySketch(), 1, List.of(CUT), AnomalyKind.DUPLICATE))
        .containsExactly("At 30.5 s, with no fault: It is wrong.");
    List<FaultRecord> active = List.of(BlameTest.fault("restart", "ns0", 29, 32));
    assertThat(messages(new HistorySketch(), 1, active, AnomalyKind.DUPLICATE))
        .containsExactly("At 30.5 s, with no fault that explains it: It is wrong.");
  }

  @Test
  void shouldNameTheFaultAfterWhichANodeStayedAway() {
    Causes causes = causes(History.of(Collections.emptyIterator()), List.of(CUT));
    assertThat(causes.ofUnrecovered(List.of("n0")))
        .extracting(CausesTest::firstPart)
        .containsExactly(
            "The power of n0 was cut at 31.2 s. n0 did not recover after all faults were healed.");
    assertThat(causes.ofUnrecovered(List.of())).isEmpty();
  }

  private List<String> messages(
      HistorySketch history, long count, List<FaultRecord> faults, AnomalyKind kind)
      throws IOException {
    Explanation explanation =
        new Explanation(
            kind,
            1,
            List.of(
                new Explanation.Suspect(
                    LossCause.UNSYNCED,
                    faults.getFirst().fault(),
                    0,
                    new Explanation.Copies("n0", List.of("n0"), List.of(), false))),
            List.of());
    CheckResult check = check(Map.of(kind.id(), count), List.of(explanation), kind);
    return failures(history, faults, check).stream().map(CausesTest::firstPart).toList();
  }

  /** Lets the first anomaly of a check break every send, and explains it from 20 s on. */
  private List<Failure> failures(HistorySketch written, List<FaultRecord> faults, CheckResult check)
      throws IOException {
    AnomalyKind kind = check.anomalies().getFirst().kind();
    Explanation why = check.explanations().isEmpty() ? null : check.explanations().getFirst();
    History history = History.of(written.in(directory));
    List<Anomaly> found = new ArrayList<>();
    for (SendOp send : history.ok(SendOp.class).toList()) {
      found.add(
          new Anomaly(
              kind,
              "q0",
              "It is wrong.",
              List.of(send.completion()),
              AnomalyDetails.of(send.message().value()),
              send.endNanos() > 20 * SECOND ? why : null));
    }
    for (Anomaly other :
        check.anomalies().subList(found.isEmpty() ? 0 : 1, check.anomalies().size())) {
      found.add(
          other.explainedBy(
              check.explanations().stream()
                  .filter(one -> one.anomaly() == other.kind())
                  .findAny()
                  .orElse(null)));
    }
    var all =
        new CheckResult(
            "durability", Verdict.FAIL, "Found.", 10, 0, check.counts(), found, Map.of());
    return causes(history, faults).of(List.of(all));
  }

  static Causes causes(History history, List<FaultRecord> faults) {
    var proofs = new Proofs(faults, FaultTimeline.of(history), 1, true).unjudged();
    var info = SampleRuns.info(RunSpec.of("durability"), new Guarantee(true, "It keeps."));
    return new Causes(info, RunEvidence.of(faults, List.of()), history, proofs, List.of());
  }

  private static String firstPart(Failure failure) {
    return failure.message().split(" In common: ", 2)[0];
  }

  private static Explanation explained(AnomalyKind kind, long count) {
    return new Explanation(
        kind,
        count,
        List.of(
            new Explanation.Suspect(
                LossCause.UNSYNCED,
                "power-loss",
                0,
                new Explanation.Copies("n0", List.of("n0"), List.of(), false))),
        List.of());
  }

  private static CheckResult check(
      Map<String, Long> counts, List<Explanation> explanations, AnomalyKind... kinds) {
    Operation shown =
        new Operation(
            0,
            kinds.length > 1 ? 35 * SECOND : 30_500_000_000L,
            1,
            OperationType.OK,
            "read",
            List.of(0L, "m0"),
            "q0",
            "n0",
            null);
    return new CheckResult(
        "durability",
        Verdict.FAIL,
        "Found.",
        10,
        0,
        counts,
        java.util.Arrays.stream(kinds)
            .map(
                kind ->
                    new Anomaly(kind, "q0", "It is wrong.", List.of(shown), AnomalyDetails.NONE))
            .toList(),
        Map.of(),
        explanations,
        null,
        Map.of(),
        null,
        java.util.Arrays.stream(kinds)
            .map(
                kind ->
                    new Anomaly(kind, "q0", "It is wrong.", List.of(shown), AnomalyDetails.NONE))
            .toList());
  }

  /** Two of three replicas lose power while the third is frozen: the cut is the cause. */
  @ParameterizedTest
  @CsvSource({"30, ' while'", "32, ; during that fault"})
  void shouldNameThePowerLossBeforeThePauseThatKeptTheThirdReplicaAway(long pausedAt, String text)
      throws Exception {
    FaultRecord cut =
        new FaultRecord(
            "power-loss",
            SampleFaults.traits("power-loss", Map.of()),
            FaultTarget.MAJORITY,
            List.of("n0", "n1"),
            Map.of(),
            31 * SECOND,
            34 * SECOND,
            true,
            List.of(),
            Map.of());
    FaultRecord pause =
        new FaultRecord(
            "pause",
            SampleFaults.traits("pause", Map.of()),
            FaultTarget.ONE,
            List.of("n2"),
            Map.of(),
            pausedAt * SECOND,
            60 * SECOND,
            true,
            List.of(),
            Map.of());
    Explanation explanation =
        new Explanation(
            AnomalyKind.LOST,
            2,
            List.of(
                new Explanation.Suspect(
                    LossCause.UNREPLICATED,
                    "pause",
                    0,
                    new Explanation.Copies("n0", List.of("n0"), List.of(), false)),
                new Explanation.Suspect(
                    LossCause.UNSYNCED,
                    "power-loss",
                    1,
                    new Explanation.Copies("n0", List.of("n0"), List.of(), false))),
            List.of());
    CheckResult check = check(Map.of("lost", 2L), List.of(explanation), AnomalyKind.LOST);
    HistorySketch history = new HistorySketch().sent(28, 0).sent(30.5, 1);
    assertThat(failures(history, List.of(pause, cut), check))
        .extracting(CausesTest::firstPart)
        .containsExactly(
            "The power of n0 and n1 was cut at 31.0 s"
                + text
                + " n2 was frozen. 2 messages that n0 had"
                + " acknowledged between 28.0 and 30.5 s are gone.");
  }

  @Test
  void shouldNameAnAnomalyOfWhichNoExampleWasKept() throws Exception {
    CheckResult check = check(Map.of("duplicate", 2L), List.of());
    assertThat(causes(History.of(Collections.emptyIterator()), List.of()).of(List.of(check)))
        .singleElement()
        .satisfies(
            failure -> {
              assertThat(failure.message()).startsWith("duplicate was found 2 times");
              assertThat(failure.anomalies()).isEqualTo(Map.of(AnomalyKind.DUPLICATE, 2L));
            });
  }

  @Test
  void shouldNameThePartitionThatHadJustEndedAndTheTimesOfTheLoss() throws Exception {
    List<FaultRecord> faults =
        List.of(
            new FaultRecord(
                "partition",
                SampleFaults.traits("partition", Map.of()),
                FaultTarget.ONE,
                List.of("n0"),
                Map.of(),
                20 * SECOND,
                30 * SECOND,
                true,
                List.of(),
                Map.of()),
            new FaultRecord(
                "partition",
                SampleFaults.traits("partition", Map.of()),
                FaultTarget.ONE,
                List.of("n1"),
                Map.of(),
                36 * SECOND,
                40 * SECOND,
                true,
                List.of(),
                Map.of()));
    Explanation explanation =
        new Explanation(
            AnomalyKind.LOST,
            2,
            List.of(
                new Explanation.Suspect(
                    LossCause.UNREPLICATED,
                    "partition",
                    0,
                    new Explanation.Copies("n0", List.of("n0"), List.of(), false)),
                new Explanation.Suspect(
                    LossCause.UNREPLICATED,
                    "partition",
                    1,
                    new Explanation.Copies("n0", List.of("n0"), List.of(), false))),
            List.of());
    HistorySketch history = new HistorySketch().sent(28, 0).sent(30.5, 1);
    assertThat(
            failures(
                history, faults, check(Map.of("lost", 2L), List.of(explanation), AnomalyKind.LOST)))
        .extracting(Failure::acknowledged)
        .containsExactly(new Failure.Span(28_001_000_000L, 30_501_000_000L));
  }

  @Test
  void shouldNameTheFaultThatTookACommittedMessage() throws IOException {
    AnomalyKind kind = AnomalyKind.COMMITTED_MISSING;
    assertThat(messages(new HistorySketch().sent(30, 0), 1, List.of(CUT), kind).getFirst())
        .startsWith("The power of n0 was cut at 31.2 s. When the queues");
    assertThat(
            messages(
                    new HistorySketch().sent(5, 0),
                    1,
                    List.of(BlameTest.fault("restart", "ns0", 31, 40)),
                    kind)
                .getFirst())
        .startsWith("When the queues");
  }

  @Test
  void shouldNameThePauseAndNotTheLatencyBeforeIt() throws Exception {
    List<FaultRecord> faults =
        List.of(
            new FaultRecord(
                "latency",
                SampleFaults.traits("latency", Map.of()),
                FaultTarget.ONE,
                List.of("n0"),
                Map.of(),
                4 * SECOND,
                9 * SECOND,
                true,
                List.of(),
                Map.of()),
            new FaultRecord(
                "pause",
                SampleFaults.traits("pause", Map.of()),
                FaultTarget.ONE,
                List.of("n0"),
                Map.of(),
                6 * SECOND,
                9 * SECOND,
                true,
                List.of(),
                Map.of()));
    HistorySketch history =
        new HistorySketch()
            .sent(5, 0)
            .add(50, "found-in-files", null, OperationType.OK, List.of("m0"));
    assertThat(messages(history, 1, faults, AnomalyKind.UNREADABLE).getFirst())
        .startsWith("n0 was frozen");
  }
}
