package org.ordeal.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.Gap;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messages.DeliveryFigures.Figure;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;

/** Stored runs on both sides of the line between what is judged and what is measured. */
class GuaranteesAndFiguresTest {
  private static RunDirectory run(String name) {
    return new RunDirectory(Path.of("src/test/resources/org/ordeal/verdict/runs", name));
  }

  private static Results judge(String name) {
    return judge(name, spec -> spec, evidence -> evidence);
  }

  private static Results judge(
      String name, UnaryOperator<RunSpec> spec, UnaryOperator<RunEvidence> evidence) {
    RunInfo info = run(name).info();
    return new Judge(
            info.with(spec.apply(info.spec()), info.criteria()),
            evidence.apply(run(name).evidence().orElseThrow()),
            HistorySource.of(run(name).history()),
            new WorkloadChecks(info.criteria().checks(), HistoryChecks.byName()),
            null)
        .judge(CheckBudget.standard());
  }

  @ParameterizedTest
  @CsvSource({
    "offsets-never-stored, DELIVERIES_PER_MESSAGE, 2",
    "repeats-until-caught-up, FRESH_REPEATS, 10",
    "slow-listener, FRESH_WAIT, 30000",
    "delay-progress-setting, DELIVERIES_PER_MESSAGE, 1.25",
    "repeats-after-fault, FRESH_REPEATS, 10",
    "time-out-excuses, FRESH_REPEATS, 10",
    "late-after-fault, FRESH_WAIT, 10000"
  })
  void shouldPassRepeatsAndWaitsWithAFigureThatALimitCanTell(
      String name, Figure figure, double limit) {
    Results results = judge(name);
    assertThat(results.verdict()).as(results.reason()).isEqualTo(Verdict.PASS);
    assertThat(results.deliveries().worst(figure).orElseThrow()).isGreaterThan(limit);
    assertThat(judge("sound-push-group").deliveries().worst(figure).orElseThrow())
        .isLessThan(limit);
  }

  @ParameterizedTest
  @CsvSource({"new-master-says-empty, FAIL, 238", "starved-read, PASS, 1"})
  void shouldCountStaleReadsAndFailThoseOfAMaster(String name, Verdict verdict, long stale) {
    assertThat(judge(name))
        .extracting(Results::verdict, Results::staleReads)
        .containsExactly(verdict, stale);
  }

  @ParameterizedTest
  @CsvSource({"ASYNC, PASS, 44", "SYNC, FAIL, 0"})
  void shouldCountSkipsAtReusedOffsetsAsMissing(Flush flush, Verdict verdict, long waived) {
    Results results =
        judge(
            "skipped-at-reused-offset",
            spec -> spec.withCluster(spec.cluster().withMode(Topology.SINGLE, flush)),
            evidence -> evidence);
    assertThat(results)
        .extracting(Results::verdict, Results::missingMessages, Results::waivedMissing)
        .containsExactly(verdict, 44L, waived);
    assertThat(results.failures())
        .allSatisfy(one -> assertThat(one.anomalies()).containsEntry(AnomalyKind.SKIPPED, 22L));
  }

  @Test
  void shouldFailAStallBesideAStarvedBystanderOnlyIfAllWasRead() {
    assertThat(judge("starved-bystander"))
        .extracting(Results::verdict, Results::missingMessages)
        .containsExactly(Verdict.FAIL, 39L);
    var unread = new InconclusiveReason(InconclusiveReason.Kind.INCOMPLETE_READ, "");
    assertThat(judge("starved-bystander", spec -> spec, seen -> seen.with(unread)).verdict())
        .isEqualTo(Verdict.UNKNOWN);
    assertThat(judge("every-commit-twice", spec -> spec, seen -> seen.with(unread)).verdict())
        .isEqualTo(Verdict.FAIL);
  }

  @ParameterizedTest
  @CsvSource({
    "starved-bystander, MAPPED_WRITE_ON_FULL_DISK, PASS, UNKNOWN",
    "sound-push-group, MAPPED_WRITE_ON_FULL_DISK, PASS, UNKNOWN",
    "starved-bystander, HOST_REFUSED, PASS, UNKNOWN",
    "starved-bystander, ENDED, UNKNOWN, UNKNOWN",
    "starved-bystander, DROPPED_BY_FAILED_SYNC, PASS, FAIL",
    "sound-push-group, DROPPED_BY_FAILED_SYNC, PASS, PASS"
  })
  void shouldGiveNoVerdictOnADiskThatIsUnlikeARealOne(
      String name, FaultRecord.Fact fact, Verdict selfTest, Verdict verdict) {
    RunEvidence stored = run(name).evidence().orElseThrow();
    List<FaultRecord> faults =
        stored.faults().stream()
            .map(
                one ->
                    new FaultRecord(
                        one.fault(),
                        one.traits(),
                        one.target(),
                        one.nodes(),
                        Map.of(),
                        one.startNanos(),
                        one.endNanos(),
                        true,
                        List.of(new FaultRecord.Evidence(one.startNanos(), "n0", "", fact)),
                        Map.of()))
            .toList();
    var test = new CheckResult("disk-canary", selfTest, "", 1, 0, Map.of(), List.of(), Map.of());
    var seen =
        new RunEvidence(
            faults, stored.nodes(), 0, List.of(test), List.of(), List.of(), List.of(), List.of());
    assertThat(judge(name, spec -> spec, _ -> seen).verdict()).isEqualTo(verdict);
  }

  @Test
  void shouldGiveEveryFailureAndGapToARound() {
    var rounds =
        List.of(
            new RoundSpan(Long.MIN_VALUE, 10, 0, List.of()),
            new RoundSpan(11, Long.MAX_VALUE, 0, List.of()));
    Gap gap = new Gap(InconclusiveReason.Kind.HARNESS, "");
    Function<Assessment, Stream<Verdict>> each =
        run -> rounds.stream().map(round -> run.during(round, rounds).verdict());
    assertThat(each.apply(new Assessment(List.of(), List.of(gap)))).containsOnly(Verdict.UNKNOWN);
    assertThat(each.apply(new Assessment(List.of(), List.of(gap.during(0, 5)))))
        .containsExactly(Verdict.UNKNOWN, Verdict.PASS);
    assertThat(each.apply(new Assessment(List.of(new Failure("", Map.of())), List.of())))
        .containsExactly(Verdict.PASS, Verdict.FAIL);
  }
}
