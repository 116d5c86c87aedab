package org.ordeal.suite.trial;

import static org.ordeal.history.text.Plurals.counted;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.WalkOutcome;
import org.ordeal.explore.walk.WalkOutcome.WalkFailed;
import org.ordeal.explore.walk.WalkOutcome.WalkImpossible;
import org.ordeal.explore.walk.WalkOutcome.WalkPassed;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.trial.Scenario.TryOrder;

/**
 * Repetitions of one walk on a store, which a search has drawn.
 *
 * <p>All failures of a walk are one symptom. A walk ends at its first failure, so a baseline that
 * fails earlier cannot show that it has the build's failure too.
 */
public record WalkScenario(StoreWalk walk) implements Scenario {

  @Override
  public String id() {
    return Documents.digest(walk).substring(0, 16);
  }

  @Override
  public String cluster() {
    return "walk " + id();
  }

  @Override
  public Repetition repetition() {
    return Repetition.TIMED;
  }

  @Override
  public Map<String, Scenario> shorter() {
    return Map.of();
  }

  @Override
  public long seed(String buildDigest, int number) {
    return number;
  }

  @Override
  public String describe() {
    return "a walk of %s on one store, drawn by a search"
        .formatted(counted(walk.steps().size(), "step"));
  }

  @Override
  public Duration expectedTime() {
    return Duration.ofSeconds(4);
  }

  @Override
  public boolean needsFaultDisks() {
    return false;
  }

  @Override
  public Footprint footprint() {
    return Footprint.PROCESSOR;
  }

  /** Ctrl-C reaches the walk's JVM too. Such a walk leaves nothing, so it passes for no symptom. */
  @Override
  public Path execute(Testbed testbed, TryOrder order) throws IOException, InterruptedException {
    SystemUnderTest build = testbed.unchanged(order.system());
    Path directory = RunDirectory.create(order.invocation().store(), "walk").path();
    try {
      var _ = testbed.interrupting(() -> make(order.system(), build, directory));
    } finally {
      if (testbed.interrupted()) {
        var _ = FileTree.empty(order.invocation().store());
      }
    }
    testbed.stopIfAsked();
    return directory;
  }

  private WalkResult make(String system, SystemUnderTest build, Path directory)
      throws InterruptedException {
    try {
      return WalkResult.make(system, build, walk, directory);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  @Override
  public TryResult read(TryId id, JudgedRuns runs) {
    WalkOutcome outcome = WalkResult.read(Path.of(id.directory())).outcome();
    return switch (outcome) {
      case WalkPassed passed -> result(id, passed.acknowledged(), List.of());
      case WalkFailed failed ->
          result(
              id,
              failed.acknowledged(),
              List.of(shown(Symptom.FAILED_WALK, Harm.VIOLATION, outcome)));
      case WalkImpossible _ ->
          result(id, 0, List.of(shown(Symptom.IMPOSSIBLE_WALK, Harm.GAP, outcome)));
    };
  }

  private static Occurrence shown(String anomaly, Harm harm, WalkOutcome outcome) {
    var symptom = new Symptom(RunScenario.ANY_FAULT, anomaly, "", LossPlace.NONE, harm);
    return new Occurrence(symptom, 1, outcome.describe());
  }

  private static TryResult result(TryId id, long acknowledged, List<Occurrence> occurrences) {
    FaultTrials trial = FaultTrials.of(RunScenario.ANY_FAULT, acknowledged, Optional.empty());
    return new TryResult(id, TryState.COMPLETE, "", "", List.of(trial), occurrences);
  }
}
