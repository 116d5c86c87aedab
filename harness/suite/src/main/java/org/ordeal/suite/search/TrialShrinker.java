package org.ordeal.suite.search;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.history.Schedule.Event;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.LoadSpec;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.suite.draw.TrialSpace;

/**
 * Takes parts out of a failing trial for as long as it still fails: first large pieces, then single
 * ones (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002).
 *
 * <p>Each change also changes the interleaving of the threads. So a part that stays may not be
 * needed for a race, but the result always fails with its own seed.
 */
final class TrialShrinker {
  /** Runs a smaller trial. */
  interface ShrinkTest {
    /** Returns whether the trial shows the symptom; false if it cannot be planned. */
    boolean fails(RunSpec smaller) throws InterruptedException;
  }

  /** A list of parts of a trial, and the trial with some of them. */
  private record Dimension<T>(
      Function<RunSpec, List<T>> parts, BiFunction<RunSpec, List<T>, RunSpec> keeping) {}

  private record NumberedStep(int round, ScriptStep step) {}

  private static final List<Dimension<?>> DIMENSIONS =
      List.of(
          new Dimension<>(TrialShrinker::steps, TrialShrinker::withSteps),
          new Dimension<>(TrialShrinker::features, TrialShrinker::withFeatures),
          new Dimension<>(TrialShrinker::settings, TrialShrinker::withSettings));

  private static final List<UnaryOperator<RunSpec>> SIMPLIFICATIONS =
      List.of(
          run -> run.withCluster(run.cluster().withGroups(1)),
          run -> run.withCluster(run.cluster().withNameServers(1)),
          run -> run.withCluster(run.cluster().withLogStart(0)),
          run -> withLoad(run, run.load().workload(), null, null, run.load().shape().features()),
          run ->
              withSteps(run, steps(run).stream().map(TrialShrinker::withoutAttributes).toList()));

  private final Set<String> fixed;
  private final ShrinkTest test;
  private final BooleanSupplier hasTime;
  private RunSpec smallest;
  private boolean cutShort;

  /**
   * Prepares to shrink a trial that fails. For one use.
   *
   * @param fixed the properties that the user has given, which stay
   * @param hasTime is asked before each test
   */
  TrialShrinker(RunSpec failing, Set<String> fixed, ShrinkTest test, BooleanSupplier hasTime) {
    this.smallest = failing;
    this.fixed = fixed;
    this.test = test;
    this.hasTime = hasTime;
  }

  /** Returns whether it got through all parts. The last test that failed had the smallest trial. */
  boolean shrink() throws InterruptedException {
    for (Dimension<?> dimension : DIMENSIONS) {
      shrink(dimension);
    }
    for (UnaryOperator<RunSpec> simpler : SIMPLIFICATIONS) {
      accept(simpler.apply(smallest));
    }
    return !cutShort;
  }

  private <T> void shrink(Dimension<T> dimension) throws InterruptedException {
    int size = dimension.parts.apply(smallest).size();
    while (size > 0) {
      // From the end: nothing that follows a failure has caused it.
      for (int end = dimension.parts.apply(smallest).size(); end > 0; end -= size) {
        List<T> kept = new ArrayList<>(dimension.parts.apply(smallest));
        kept.subList(Math.min(Math.max(0, end - size), kept.size()), Math.min(end, kept.size()))
            .clear();
        accept(dimension.keeping.apply(smallest, kept));
      }
      size =
          size == 1 ? 0 : Math.ceilDiv(Math.min(size, dimension.parts.apply(smallest).size()), 2);
    }
  }

  private void accept(RunSpec candidate) throws InterruptedException {
    Map<String, String> properties = new TreeMap<>(smallest.cluster().properties());
    properties.keySet().retainAll(fixed);
    properties.putAll(candidate.cluster().properties());
    RunSpec smaller = candidate.withCluster(candidate.cluster().withProperties(properties));
    if (smaller.equals(smallest)) {
      return;
    }
    cutShort = cutShort || !hasTime.getAsBoolean();
    if (!cutShort && test.fails(smaller)) {
      smallest = smaller;
    }
  }

  private static List<NumberedStep> steps(RunSpec run) {
    FaultScript script = run.faults().script();
    List<NumberedStep> steps = new ArrayList<>();
    for (int round = 0; script != null && round < script.rounds().size(); round++) {
      for (ScriptStep step : script.rounds().get(round)) {
        steps.add(new NumberedStep(round, step));
      }
    }
    return steps;
  }

  private static RunSpec withSteps(RunSpec run, List<NumberedStep> steps) {
    Map<Integer, List<ScriptStep>> rounds = new TreeMap<>();
    for (NumberedStep one : steps) {
      List<ScriptStep> round = rounds.computeIfAbsent(one.round, _ -> new ArrayList<>());
      ScriptStep step = one.step;
      round.add(round.isEmpty() ? changed(step, step.fault(), Event.ACTIVE) : step);
    }
    FaultSpec faults = run.faults();
    return run.withFaults(
        steps.isEmpty()
            ? new FaultSpec(List.of(), null, faults.recovery())
            : FaultSpec.of(
                new FaultScript(null, null, List.of(), List.copyOf(rounds.values())),
                faults.recovery(),
                faults.pace()));
  }

  private static NumberedStep withoutAttributes(NumberedStep one) {
    ScriptStep step = one.step;
    return new NumberedStep(one.round, changed(step, step.fault().split("@", -1)[0], step.after()));
  }

  private static ScriptStep changed(ScriptStep step, String fault, Event after) {
    return new ScriptStep(
        fault,
        step.nodes(),
        after,
        step.delayMillis(),
        step.durationMillis(),
        step.until(),
        step.preconditions());
  }

  private static List<String> features(RunSpec run) {
    String features = run.load().shape().features();
    return features == null ? List.of() : List.of(features.split(",", -1));
  }

  private static RunSpec withFeatures(RunSpec run, List<String> features) {
    LoadShape shape = run.load().shape();
    return features.isEmpty()
        ? withLoad(run, "durability", shape.queues(), shape.messageBytes(), null)
        : withLoad(
            run,
            run.load().workload(),
            shape.queues(),
            shape.messageBytes(),
            String.join(",", features));
  }

  private static RunSpec withLoad(
      RunSpec run,
      String workload,
      @Nullable Integer queues,
      @Nullable Integer messageBytes,
      @Nullable String features) {
    LoadSpec load = run.load();
    LoadShape shape = new LoadShape(load.shape().topics(), queues, messageBytes, features);
    return run.withLoad(
        new LoadSpec(workload, load.time(), load.rate(), load.clients(), shape, false, null, null));
  }

  /**
   * A setting and its companions are one part, and so are the settings of tiny files. Without the
   * others, recovery would look back over seconds of such a log instead of hours, and the trial
   * would fail for that reason.
   */
  private static List<Set<String>> settings(RunSpec run) {
    Set<String> names = new TreeSet<>(run.cluster().properties().keySet());
    Set<String> ofFiles =
        new TreeSet<>(TrialSpace.smallestStore(Systems.traits(run.system())).keySet());
    ofFiles.retainAll(names);
    names.removeAll(ofFiles);
    List<Set<String>> parts = new ArrayList<>();
    for (String name : List.copyOf(names)) {
      names.removeAll(TrialSpace.companions(name).keySet());
    }
    names.forEach(
        name -> parts.add(Sets.union(Set.of(name), TrialSpace.companions(name).keySet())));
    return Stream.concat(parts.stream(), Stream.of(ofFiles))
        .filter(part -> !part.isEmpty())
        .toList();
  }

  private static RunSpec withSettings(RunSpec run, List<Set<String>> parts) {
    Map<String, String> properties = new TreeMap<>(run.cluster().properties());
    properties.keySet().removeIf(name -> parts.stream().noneMatch(part -> part.contains(name)));
    return run.withCluster(run.cluster().withProperties(properties));
  }
}
