package org.ordeal.suite.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ordeal.runner.plan.Transition.CLOCK_STEP;
import static org.ordeal.runner.plan.Transition.KILL;
import static org.ordeal.runner.plan.Transition.POWER_LOSS;
import static org.ordeal.runner.plan.Transition.REFUSED_WRITES;
import static org.ordeal.runner.plan.Transition.RESTART;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.SampleFaults;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.summary.SummaryWriter;
import org.ordeal.runner.plan.Transition;
import org.ordeal.suite.gate.Gate.GateResult;

class TransitionRuleTest {
  private static final Servers SINGLE = Servers.of(Topology.SINGLE, Flush.SYNC);
  private static final Set<Feature> ALL = EnumSet.allOf(Feature.class);
  private static final Transition[] POSSIBLE = {
    CLOCK_STEP, REFUSED_WRITES, KILL, RESTART, POWER_LOSS
  };

  @TempDir Path store;
  private final ListMultimap<Path, Results> rounds = ArrayListMultimap.create();
  private String keys = "tolerate: [known]";
  private @Nullable String baseline;
  private boolean preconditionsMet = true;

  private GateResult decide() throws IOException {
    String policy =
        "transitions: [{topology: single, %s}]\nknown: [{finding: timer-loop, anomalies: 9}]"
            .formatted(keys);
    return new Gate(
            run ->
                new JudgedRun(
                    run,
                    new RunDirectory(run.path()).readResults(),
                    rounds.get(run.path()),
                    Map.of(),
                    Optional.empty()),
            FakeRun.TODAY,
            new Gate.Named(
                "rocketmq:5.5.1", baseline, name -> name.equals(baseline) ? "bb22" : "aa11"))
        .decide(
            Files.writeString(store.resolve("policy.yaml"), policy),
            rounds.isEmpty() ? List.of() : List.of(store),
            List.of());
  }

  private FakeRun asked() throws IOException {
    return new FakeRun().mixed().cluster("single", "sync").of(decide().lacking().getFirst());
  }

  private void store(FakeRun run, Set<Feature> pending, Transition... made) throws IOException {
    Path path = run.writeTo(store).toRealPath();
    for (Transition one : made) {
      List<FaultRecord> faults =
          one.round(SINGLE, String.valueOf(baseline)).stream().map(this::injected).toList();
      rounds.put(path, new FakeRun().results(faults, List.of(), pending));
    }
  }

  private FaultRecord injected(ScriptStep step) {
    FaultRequest request = step.request();
    return new FaultRecord(
        request.fault(),
        SampleFaults.traits("kill", Map.of()),
        Objects.requireNonNull(request.target()),
        List.of("n0"),
        request.attributes(),
        0,
        1L,
        true,
        List.of(),
        Maps.toMap(step.preconditions(), _ -> preconditionsMet));
  }

  private void assertAsksFor(Transition... wanted) throws IOException {
    GateResult decision = decide();
    RunSpec next = Objects.requireNonNull(decision.lacking().getFirst().run());
    assertThat(decision.open()).isFalse();
    assertThat(Objects.requireNonNull(next.faults().script()).rounds())
        .map(TransitionRuleTest::faults)
        .isEqualTo(
            Stream.of(wanted)
                .map(one -> faults(one.round(SINGLE, String.valueOf(baseline))))
                .toList());
  }

  private static List<String> faults(List<ScriptStep> round) {
    return round.stream().map(ScriptStep::fault).toList();
  }

  @Test
  void shouldBeginTheFaultsOfEachFurtherRunLater() throws IOException {
    for (String delay : List.of("0", "15000", "30000")) {
      RunSpec next = Objects.requireNonNull(decide().lacking().getFirst().run());
      ScriptStep first =
          Objects.requireNonNull(next.faults().script()).rounds().getFirst().getFirst();
      assertThat(first.delayMillis()).isEqualTo(delay);
      store(asked(), EnumSet.complementOf(EnumSet.of(Feature.RESETS)), POSSIBLE);
    }
  }

  @Test
  void shouldAddUpTheRoundsOfADamagedClusterAndOfItsReplacement() throws IOException {
    assertAsksFor(POSSIBLE);
    store(
        asked().failed(AnomalyKind.DAMAGED_STORE, 1).known("timer-loop"),
        ALL,
        CLOCK_STEP,
        REFUSED_WRITES,
        RESTART);
    assertAsksFor(KILL, POWER_LOSS);
    store(asked(), ALL, KILL, POWER_LOSS);

    assertThat(decide().open()).isTrue();
    assertThat(decide().lacking()).isEmpty();
    keys = "tolerate: []";
    assertThat(decide().open()).isFalse();
  }

  @Test
  void shouldCountNoRoundOfAClusterThatMissedItsClosingInspection() throws IOException {
    FakeRun down = asked().unrecovered("n0").known("timer-loop");
    store(
        down.inconclusive(InconclusiveReason.Kind.INCOMPLETE_READ, "Down."),
        ALL,
        CLOCK_STEP,
        RESTART);
    assertAsksFor(POSSIBLE);
    store(asked(), ALL, POSSIBLE);

    assertThat(decide().open()).isTrue();
  }

  @Test
  void shouldCloseAndShowTheHolesIfAFeatureNeverHasWorkPending() throws IOException {
    for (int run = 0; run < 4; run++) {
      store(asked(), EnumSet.complementOf(EnumSet.of(Feature.TIMERS)), POSSIBLE);
    }
    GateResult decision = decide();
    SummaryWriter writer = new SummaryWriter(decision.summary(String::valueOf));
    writer.write(store);

    assertThat(decision.open()).isFalse();
    assertThat(decision.lacking()).isEmpty();
    assertThat(decision.grids().getFirst().table())
        .filteredOn(row -> row.contains("MISSING 2"))
        .extracting(List::getFirst)
        .containsExactly("timers");
    assertThat(writer.lines()).anyMatch(line -> line.matches(" *timers .*MISSING 2"));
    for (String file : List.of("index.html", "summary.md", "junit.xml")) {
      assertThat(store.resolve(file))
          .content()
          .contains("master-and-controller", "MISSING 2: the feature had no work pending");
    }
  }

  @Test
  void shouldNotCountARoundWithoutItsPrecondition() throws IOException {
    store(asked(), ALL, CLOCK_STEP, REFUSED_WRITES, RESTART, KILL);
    preconditionsMet = false;
    store(asked(), ALL, POWER_LOSS);

    assertAsksFor(POWER_LOSS);
  }

  @Test
  void shouldNotCountAnotherProfileNorASeedThatLeavesFeaturesOut() throws IOException {
    store(asked().seed(2), ALL, POSSIBLE);
    assertAsksFor(POSSIBLE);
    store(asked(), ALL, POSSIBLE);
    keys = "profile: rocksdb";
    assertAsksFor(CLOCK_STEP, REFUSED_WRITES, RESTART, KILL, POWER_LOSS);
  }

  @Test
  void shouldDemandAnUpgradeOnlyFromABaselineOfTheSameKind() throws IOException {
    store(asked(), ALL, POSSIBLE);
    baseline = "reference";
    assertThat(decide().open()).isTrue();
    baseline = "rocketmq:5.5.0";
    assertThat(decide().open()).isFalse();
  }

  @Test
  void shouldCountOnlyAnUpgradeFromTheFilesOfTheBaseline() throws IOException {
    baseline = "rocketmq:5.5.0";
    store(asked().upgradedFrom(baseline, "cc33"), ALL, Transition.values());
    assertAsksFor(Transition.UPGRADE);

    store(asked().upgradedFrom(baseline, "bb22"), ALL, Transition.UPGRADE);
    assertThat(decide().open()).isTrue();
  }

  @Test
  void shouldLeaveAFeatureThatTheBaselineLacksOutOfTheUpgradeOnly() throws IOException {
    baseline = "rocketmq:5.3.3";
    Set<Feature> old = EnumSet.complementOf(EnumSet.of(Feature.LIMITS, Feature.RECALLS));
    store(asked().upgradedFrom(baseline, "bb22").using(old), old, Transition.values());
    assertAsksFor(POSSIBLE);

    store(asked().using(ALL), ALL, POSSIBLE);
    assertThat(decide().open()).isTrue();
  }
}
