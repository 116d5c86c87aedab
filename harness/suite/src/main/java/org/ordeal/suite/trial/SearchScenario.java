package org.ordeal.suite.trial;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.trial.Scenario.TryOrder;

/**
 * Simulated runs of one specification that a search has drawn.
 *
 * <p>Nobody has promised that each drawn fault finds something to act on, so a run counts as a
 * trial even if one did not. A run that breaks off has a symptom instead of being repeated: a build
 * that does not start with some switch would break off every time, and only its baseline tells
 * whether that is news.
 */
public record SearchScenario(RunScenario run) implements Scenario {
  private static final int JUDGED_ONE_IN = 3;

  public static SearchScenario of(RunSpec spec) {
    return new SearchScenario(RunScenario.given(spec));
  }

  /** Returns a run without the switches that a baseline lacks, and would refuse. */
  public static RunSpec asFarAsKnownTo(SystemUnderTest system, RunSpec spec) {
    Map<String, String> known = new TreeMap<>(spec.cluster().properties());
    known.entrySet().removeIf(system::lacksSwitch);
    return spec.withCluster(spec.cluster().withProperties(known));
  }

  @Override
  public String id() {
    return Documents.digest(List.of("search", run.id())).substring(0, 16);
  }

  @Override
  public String cluster() {
    return run.cluster();
  }

  @Override
  public Repetition repetition() {
    return run.repetition();
  }

  @Override
  public Map<String, Scenario> shorter() {
    return Map.of();
  }

  @Override
  public long seed(String buildDigest, int number) {
    return run.seed(buildDigest, number);
  }

  @Override
  public String describe() {
    return run.describe() + ", drawn by a search";
  }

  @Override
  public Duration expectedTime() {
    return run.expectedTime();
  }

  @Override
  public boolean needsFaultDisks() {
    return false;
  }

  @Override
  public Footprint footprint() {
    return run.footprint();
  }

  /** A run that the user has cut short leaves nothing, unless it has proven a failure. */
  @Override
  public Path execute(Testbed testbed, TryOrder order) throws IOException, InterruptedException {
    SystemUnderTest system = testbed.system(run.spec().withSystem(order.system()));
    Path directory = RunScenario.given(asFarAsKnownTo(system, run.spec())).execute(testbed, order);
    if (testbed.interrupted() && showsNothing(new RunDirectory(directory).readResults())) {
      var _ = FileTree.empty(order.invocation().store());
      testbed.stopIfAsked();
    }
    return directory;
  }

  private static boolean showsNothing(Results results) {
    return InconclusiveReason.byMachine(results.inconclusive()) && results.failures().isEmpty();
  }

  /** Beside the trial as a whole, the result lists each fault that took effect. */
  @Override
  public TryResult read(TryId id, JudgedRuns runs) {
    TryResult plain = run.read(id, runs);
    if (plain.state() == TryState.DAMAGED) {
      return plain;
    }
    Results results = runs.of(Path.of(id.directory())).results();
    List<Occurrence> occurrences = new ArrayList<>(plain.occurrences());
    if (plain.state() == TryState.ABORTED) {
      occurrences.add(unjudged(Symptom.BROKE_OFF, plain.problem()));
    }
    Optional<InconclusiveReason> blinding =
        results.inconclusive().stream()
            .filter(gap -> RunReading.BLINDING.contains(gap.kind()))
            .findFirst();
    if (plain.state() == TryState.SPOILED && results.unrecovered().isEmpty()) {
      blinding
          .map(gap -> unjudged(gap.kind().label(), gap.message()))
          .filter(gap -> plain.amount(gap.symptom()) == 0)
          .ifPresent(occurrences::add);
    }
    boolean judged =
        plain.state() != TryState.ABORTED && blinding.isEmpty() && results.unrecovered().isEmpty();
    long acknowledged = judged ? results.messages().acknowledged() : 0;
    List<FaultTrials> trials = new ArrayList<>();
    trials.add(FaultTrials.of(RunScenario.ANY_FAULT, acknowledged, Optional.empty()));
    results.faults().stream()
        .filter(FaultRecord::tookEffect)
        .forEach(fault -> trials.add(FaultTrials.of(fault.fault(), 0, Optional.empty())));
    return new TryResult(id, TryState.COMPLETE, "", plain.history(), trials, occurrences);
  }

  /** Returns whether a try has acknowledged messages, and could then tell the fate of each. */
  public static boolean isJudged(TryResult result) {
    return result.trialsOf(RunScenario.ANY_FAULT).anyMatch(whole -> whole.acknowledged() > 0);
  }

  /**
   * Returns whether so many judged trials prove anything. The others have tested nothing, even if
   * their breakdown is inherited.
   */
  public static boolean areEnough(long judged, long trials) {
    return judged > 0 && JUDGED_ONE_IN * judged >= trials;
  }

  private static Occurrence unjudged(String anomaly, String reason) {
    return new Occurrence(
        new Symptom(RunScenario.ANY_FAULT, anomaly, "", LossPlace.NONE, Harm.GAP), 1, reason);
  }
}
