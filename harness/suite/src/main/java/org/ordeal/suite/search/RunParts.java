package org.ordeal.suite.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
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
import org.ordeal.suite.draw.SettingDraw;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.search.TrialShrinker.Dimension;

/** The parts of a simulated trial that shrinking can take out. */
final class RunParts {
  private record NumberedStep(int round, ScriptStep step) {}

  static final List<Dimension<RunSpec, ?>> DIMENSIONS =
      List.of(
          new Dimension<>(RunParts::steps, RunParts::withSteps),
          new Dimension<>(RunParts::features, RunParts::withFeatures),
          new Dimension<>(RunParts::settings, RunParts::withSettings));

  static final List<UnaryOperator<RunSpec>> SIMPLIFICATIONS =
      List.of(
          run -> run.withCluster(run.cluster().withGroups(1)),
          run -> run.withCluster(run.cluster().withNameServers(1)),
          run -> run.withCluster(run.cluster().withLogStart(0)),
          run -> withLoad(run, run.load().workload(), null, null, run.load().shape().features()),
          run -> withSteps(run, steps(run).stream().map(RunParts::withoutAttributes).toList()));

  private RunParts() {}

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
    return Stream.concat(SettingDraw.withCompanions(names).stream(), Stream.of(ofFiles))
        .filter(part -> !part.isEmpty())
        .toList();
  }

  private static RunSpec withSettings(RunSpec run, List<Set<String>> parts) {
    Map<String, String> properties = new TreeMap<>(run.cluster().properties());
    properties.keySet().removeIf(name -> parts.stream().noneMatch(part -> part.contains(name)));
    return run.withCluster(run.cluster().withProperties(properties));
  }
}
