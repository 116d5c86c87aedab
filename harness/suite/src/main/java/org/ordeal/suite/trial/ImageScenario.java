package org.ordeal.suite.trial;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.explore.BaselineComparison;
import org.ordeal.explore.Exploration;
import org.ordeal.explore.check.ImageAnomaly;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.explore.results.ExplorationResults.Effort;
import org.ordeal.explore.results.ExplorationSpec;
import org.ordeal.explore.results.FailureGroup;
import org.ordeal.explore.results.RepeatedFailures;
import org.ordeal.explore.results.RepeatedFailures.Turns;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Harm;
import org.ordeal.gate.LossPlace;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.SameInput;
import org.ordeal.gate.Samples;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TrialKind.Repetition;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.Seal;
import org.ordeal.suite.Footprint;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.trial.Scenario.TryOrder;

/**
 * Explorations of crash images. Each build records its own load: the image of a missing sync would
 * break the baseline too.
 *
 * @param images the least number that one exploration must try. Images resemble each other, so
 *     those of several explorations are not added up
 */
public record ImageScenario(Configuration configuration, long images) implements Scenario {

  /** The fault of the row of an exploration. */
  public static final String FAULT = Symptom.CRASH_IMAGES;

  /** The anomalies for which only the few starts of a real broker look. */
  private static final Set<AnomalyKind> OF_PROCESSES =
      Set.of(
          AnomalyKind.DAMAGED_STORE,
          AnomalyKind.VANISHED,
          AnomalyKind.GROUP_OFFSET_REGRESSION,
          AnomalyKind.EARLY_DELIVERY,
          AnomalyKind.UNCOMMITTED_VISIBLE);

  /** Images a second of a slow broker: Apache's DLedger mode on two processors. */
  private static final int SLOW = 5;

  /**
   * An exploration that follows one with too few images gets more time, up to four times as much.
   */
  private static final int MAX_DOUBLINGS = 2;

  @Override
  public String id() {
    Object hidden = Secrets.hidden(configuration.properties());
    return Documents.digest(List.of(FAULT, cluster(), hidden, images)).substring(0, 16);
  }

  @Override
  public String cluster() {
    return Scenario.cluster(configuration.topology(), configuration.flush());
  }

  @Override
  public Repetition repetition() {
    return configuration.properties().containsValue(Secrets.HIDDEN)
        ? Repetition.IMPOSSIBLE
        : Repetition.TIMED;
  }

  @Override
  public Map<String, Scenario> shorter() {
    return Map.of();
  }

  @Override
  public long seed(String buildDigest, int number) {
    return Scenario.firstSeed(buildDigest, id()) + number;
  }

  @Override
  public String describe() {
    return "%s: at least %d crash images".formatted(cluster(), images);
  }

  private Duration searchTime() {
    return Duration.ofSeconds(Math.max(10, images / SLOW));
  }

  @Override
  public Duration expectedTime() {
    return searchTime().plusSeconds(80);
  }

  @Override
  public boolean needsFaultDisks() {
    return true;
  }

  /** The search for images has a limit of time, and uses every processor. */
  @Override
  public Footprint footprint() {
    return Footprint.MACHINE;
  }

  @Override
  public Path execute(Testbed testbed, TryOrder order) throws IOException, InterruptedException {
    var _ = testbed.unchanged(order.system());
    var request =
        new ExplorationSpec(
            order.system(),
            configuration,
            Exploration.defaultMetadata(order.system()),
            Requirement.DOCUMENTED,
            searchTime().multipliedBy(1L << Math.min(MAX_DOUBLINGS, order.spoiledBefore())),
            order.seed());
    Exploration exploration =
        new Exploration(request, order.invocation().store(), true, order.progress());
    exploration.instrument(testbed::instrumented);
    exploration.prepareComparison();
    return testbed.interrupting(
        () -> {
          try {
            exploration.run(null, List.of());
            Path directory = exploration.directory();
            BuildName baseline = order.baseline();
            if (baseline != null && !exploration.wasInterrupted()) {
              BaselineComparison.write(directory, request, baseline.system(), baseline.digest());
            }
            var _ =
                Seal.write(
                    directory,
                    ExplorationResults.read(directory).verdict(),
                    List.of(),
                    List.of(ExplorationResults.FILE, RepeatedFailures.FILE));
            return directory;
          } catch (IOException broken) {
            throw new UncheckedIOException(broken);
          }
        });
  }

  @Override
  public TryResult read(TryId id, JudgedRuns runs) {
    ExplorationResults explored = ExplorationResults.read(Path.of(id.directory()));
    List<InconclusiveReason> gaps = explored.inconclusive();
    List<Occurrence> occurrences =
        new ArrayList<>(failures(explored, RepeatedFailures.read(Path.of(id.directory()))));
    TryState state = InconclusiveReason.byMachine(gaps) ? TryState.ABORTED : TryState.COMPLETE;
    if (!InconclusiveReason.spoiled(gaps)) {
      for (InconclusiveReason gap : gaps) {
        Harm harm = gap.kind() == InconclusiveReason.Kind.NOT_SERVING ? Harm.VIOLATION : Harm.GAP;
        occurrences.add(
            new Occurrence(
                new Symptom(FAULT, gap.kind().label(), "", LossPlace.NONE, harm),
                1,
                gap.message()));
      }
    }
    Optional<String> why = gaps.stream().findFirst().map(InconclusiveReason::message);
    if (why.isEmpty() && explored.effort().images() < images) {
      why =
          Optional.of(
              "only %d of %d crash images were tried"
                  .formatted(explored.effort().images(), images));
    }
    if (why.isPresent() && state == TryState.COMPLETE) {
      state = TryState.SPOILED;
    }
    return new TryResult(
        id, state, why.orElse(""), "", List.of(FaultTrials.of(FAULT, 0, why)), occurrences);
  }

  /** A group that was not shrunk counts too: no shrunk group has explained it. */
  private static List<Occurrence> failures(
      ExplorationResults explored, Optional<RepeatedFailures> repeated) {
    List<FailureGroup> groups = explored.groups();
    return IntStream.range(0, groups.size())
        .filter(i -> groups.get(i).fails())
        .mapToObj(
            i ->
                occurrence(
                    groups.get(i),
                    explored.effort(),
                    repeated.map(all -> sameInput(all, i)).orElse(null)))
        .toList();
  }

  private static @Nullable SameInput sameInput(RepeatedFailures repeated, int group) {
    Turns turns = repeated.groups().get(group);
    return turns == null
        ? null
        : new SameInput(
            repeated.baselineDigest(),
            samples(turns.own()),
            samples(turns.baseline()),
            turns.alike());
  }

  private static Samples samples(List<Boolean> failed) {
    return new Samples(failed.stream().map(one -> one ? 1L : 0L).toList());
  }

  /**
   * The amount is the number of failing images for 100 others. The number of all images depends on
   * the machine's speed, and a percentage could not grow beyond 100.
   */
  private static Occurrence occurrence(
      FailureGroup group, Effort effort, @Nullable SameInput sameInput) {
    ImageAnomaly anomaly = group.anomaly();
    List<String> detail = new ArrayList<>();
    Optional.ofNullable(anomaly.details().damage()).ifPresent(damage -> detail.add(damage.label()));
    if (group.images() == 0) {
      detail.add("without a crash");
    } else if (group.shrunk()) {
      detail.addAll(group.cause());
    } else {
      detail.add("cause unknown"); // No detail would mean that the image lacks no write.
    }
    boolean plain = anomaly.kind() == AnomalyKind.LOST || anomaly.kind() == AnomalyKind.UNEXPECTED;
    Symptom symptom =
        new Symptom(
            FAULT,
            anomaly.kind().id(),
            String.join(", ", detail),
            LossPlace.NONE,
            plain ? Harm.PLAIN_LOSS : Harm.VIOLATION);
    long tested = OF_PROCESSES.contains(anomaly.kind()) ? effort.byProcess() : effort.images();
    long odds = Math.ceilDiv(100 * group.images(), Math.max(1, tested - group.images()));
    return new Occurrence(symptom, odds, group.message(), sameInput);
  }
}
