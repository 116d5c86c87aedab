package org.ordeal.runner.planted;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.model.run.RunInfo.Origin;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.planted.Plants.Plant;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;
import org.ordeal.verdict.guarantee.Waivers;
import org.ordeal.workloads.Workload;
import org.ordeal.workloads.Workloads;

/**
 * One anomaly in a history that is otherwise sound is found under its name, and fails a run that
 * may lose messages where no fault explains it; sound histories of every workload pass.
 */
@Tag("generated")
class PlantedAnomaliesTest {

  private static final boolean EXHAUSTIVE = Boolean.getBoolean("ordeal.exhaustive");
  private static final int SOUND_HISTORIES = EXHAUSTIVE ? 1_000 : 50;
  private static final int HISTORIES_PER_PLANT = EXHAUSTIVE ? 10 : 1;

  private static final Map<String, HistoryCheck> CHECKS = HistoryChecks.byName();

  /**
   * Kinds of plug-ins and of crash images, and those that the judge finds in any workload: they
   * have own tests.
   */
  private static final Set<AnomalyKind> OF_NO_WORKLOAD =
      EnumSet.of(
          AnomalyKind.OTHER,
          AnomalyKind.DOES_NOT_START,
          AnomalyKind.HANGS,
          AnomalyKind.ACKNOWLEDGED_UNDER_HOLD, // see HoldCheckTest
          AnomalyKind.NOT_DURABLE, // needs the record of a disk: see ExposureTest
          AnomalyKind.DAMAGED_STORE, // needs files: see StoreCheckTest and DamagedStoreTest
          AnomalyKind.STORED_ELSEWHERE,
          AnomalyKind.NOT_SERVING,
          AnomalyKind.SKIPPED_BY_TAG,
          AnomalyKind.GARBLED_ANSWER,
          AnomalyKind.NOT_FOUND,
          AnomalyKind.NOT_FOUND_BY_KEY,
          AnomalyKind.WRONG_ROUTE,
          AnomalyKind.GONE_AFTER_RESTART,
          AnomalyKind.FORGOTTEN);

  /** Reported, and no failure. */
  private static final Set<AnomalyKind> HARMLESS = EnumSet.of(AnomalyKind.DUPLICATE_BY_CLIENT);

  static Stream<Plant> plants() {
    return Plants.all();
  }

  static Stream<Plant> harmfulPlants() {
    return Plants.all().filter(plant -> !HARMLESS.contains(plant.kind()));
  }

  static Stream<String> workloads() {
    // The simulation has one kind of traffic at a time; a real run of all stands in SabotageTest.
    return Workloads.all().stream().filter(one -> one.features().isEmpty()).map(Workload::name);
  }

  /**
   * Leaves out the one that only measures, and that of push consumers, which the simulation lacks:
   * GroupsCheckTest and SabotageTest plant its anomalies.
   */
  private static List<String> checks(Workload workload) {
    return workload.checks().stream()
        .filter(check -> !Set.of("availability", "deliveries").contains(check))
        .toList();
  }

  private static CheckResult check(String name, SimulatedCluster cluster) throws IOException {
    return Objects.requireNonNull(CHECKS.get(name), name)
        .check(cluster.history(), CheckBudget.standard());
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void shouldBeQuietAboutSoundHistories(String workload) throws IOException {
    int undecided = 0;
    List<String> checks = checks(Workloads.named(workload));
    for (long seed = 0; seed < SOUND_HISTORIES; seed++) {
      SimulatedCluster cluster = SimulatedLoad.of(workload, seed, _ -> {});
      for (String name : checks) {
        CheckResult result = check(name, cluster);
        // The simulation loses its newest offsets as Apache does, which only the judge may waive.
        assertThat(result.verdict() == Verdict.FAIL ? result.found() : List.<Anomaly>of())
            .as("%s, seed %d: %s", name, seed, result.reason())
            .allMatch(one -> one.details().observed() == AnomalyDetails.ObservedState.UNSTORED);
        undecided += result.verdict() == Verdict.UNKNOWN ? 1 : 0;
      }
    }
    // In a few nothing succeeds that a check could judge.
    assertThat(undecided)
        .isLessThanOrEqualTo(
            // In half of these the master is never down for long.
            checks.contains("read-availability") ? SOUND_HISTORIES * 3 / 4 : EXHAUSTIVE ? 20 : 3);
  }

  @ParameterizedTest
  @MethodSource("plants")
  void shouldFindOneUnderItsName(Plant plant) throws IOException {
    for (long seed = 0; seed < HISTORIES_PER_PLANT; seed++) {
      CheckResult result =
          check(plant.check(), SimulatedLoad.of(plant.workload(), seed, plant.anomaly()));
      assertThat(result.count(plant.kind())).as("seed %d: %s", seed, result).isPositive();
      assertThat(result.violations()).allMatch(kind -> kind.isReportedBy(plant.check()));
    }
  }

  @ParameterizedTest
  @MethodSource("harmfulPlants")
  void shouldFailOverOneInQuietTimesWhereLossesArePermitted(Plant plant) throws IOException {
    for (long seed = 0; seed < HISTORIES_PER_PLANT; seed++) {
      CheckResult result =
          check(plant.check(), SimulatedLoad.of(plant.workload(), seed, plant.anomaly()));
      assertThat(judge(result).only(RulingKind.VIOLATED).violations())
          .as("seed %d", seed)
          .contains(plant.kind());
    }
  }

  /** An audit, since it has a guarantee as a given. */
  private static final RunInfo MAY_LOSE =
      new RunInfo(
          new Origin(List.of(), "1", "25", "", Map.of(), null),
          RunSpec.of("durability"),
          "",
          SystemTraits.reference("reference"),
          RunInfo.Setup.of(Map.of()),
          Criteria.of(new Guarantee(false, "It may lose messages."), List.of()),
          new AuditInfo("c", List.of(), "t", "g", Map.of(), null, null));

  private static RuledCheck judge(CheckResult result) {
    FaultRecord powerLoss =
        new FaultRecord(
            "power-loss",
            SampleFaults.traits("power-loss", Map.of()),
            FaultTarget.ONE,
            List.of("n0"),
            Map.of(),
            0,
            1L,
            true,
            List.of(),
            Map.of());
    return RuledCheck.of(
        result, new Waivers(MAY_LOSE, List.of(powerLoss), new FaultTimeline())::rule);
  }

  @Test
  void shouldPlantEveryAnomalyThatAChecksReports() {
    Set<AnomalyKind> planted = Plants.all().map(Plant::kind).collect(Collectors.toSet());
    assertThat(EnumSet.complementOf(EnumSet.copyOf(OF_NO_WORKLOAD)))
        .filteredOn(kind -> !kind.isOfProgram()) // see WireVerdictTest and WorkVerdictTest
        .as("each anomaly needs a plant in Plants, or nobody knows that a check finds it")
        .containsExactlyInAnyOrderElementsOf(planted);
  }

  @Test
  void shouldPlantSomethingForEveryCheckOfAWorkload() {
    Set<String> checks =
        workloads()
            .flatMap(workload -> checks(Workloads.named(workload)).stream())
            .collect(Collectors.toSet());
    assertThat(Plants.all().map(Plant::check).collect(Collectors.toSet()))
        .containsExactlyInAnyOrderElementsOf(checks);
  }
}
