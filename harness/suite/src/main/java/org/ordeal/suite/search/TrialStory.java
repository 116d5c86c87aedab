package org.ordeal.suite.search;

import static org.ordeal.history.text.Plurals.counted;

import com.google.common.base.Joiner;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.ordeal.cluster.Systems;
import org.ordeal.explore.walk.StoreWalk;
import org.ordeal.explore.walk.WalkStep;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.LoadShape;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.suite.draw.DrawnTrial;
import org.ordeal.suite.draw.DrawnTrial.DrawnRun;
import org.ordeal.suite.draw.DrawnTrial.DrawnWalk;
import org.ordeal.suite.draw.TrialSpace;
import org.ordeal.suite.draw.WalkDraw;

/** Tells a trial in a few sentences: the cluster, its settings, the load, and each round. */
public final class TrialStory {
  private static final int MAX_TOLD_STEPS = 15;

  private TrialStory() {}

  public static List<String> of(DrawnTrial trial) {
    return switch (trial) {
      case DrawnRun(RunSpec spec) -> of(spec);
      case DrawnWalk(StoreWalk walk) -> of(walk);
    };
  }

  private static List<String> of(StoreWalk walk) {
    List<String> lines =
        new ArrayList<>(List.of("Start one store with tiny files, without its broker."));
    lines.addAll(setting(Maps.filterKeys(walk.properties(), name -> !WalkDraw.isOfFiles(name))));
    walk.steps().stream().limit(MAX_TOLD_STEPS).map(WalkStep::describe).forEach(lines::add);
    if (walk.steps().size() > MAX_TOLD_STEPS) {
      lines.add(
          "Take %s.".formatted(counted(walk.steps().size() - MAX_TOLD_STEPS, "further step")));
    }
    return lines;
  }

  private static List<String> of(RunSpec run) {
    List<String> lines = new ArrayList<>();
    Servers cluster = run.cluster();
    lines.add(
        "Start %s of %s with %s: %s."
            .formatted(
                cluster.groups() == 1 ? "a group" : cluster.groups() + " groups",
                cluster.groupSize() == 1 ? "one broker" : cluster.groupSize() + " brokers",
                cluster.flush().property(),
                "topology " + cluster.topology()));
    if (cluster.logStart() > 0) {
      lines.add(
          "Begin each commit log with the file of the position %d.".formatted(cluster.logStart()));
    }
    lines.addAll(settings(run));
    LoadShape shape = run.load().shape();
    lines.add(
        "Send %d messages a second%s%s%s."
            .formatted(
                run.load().rate(),
                Objects.equals(run.load().clients(), 1) ? " from one client" : "",
                shape.messageBytes() == null
                    ? ""
                    : ", of %d bytes each".formatted(shape.messageBytes()),
                shape.features() == null
                    ? ""
                    : ", and use " + shape.features().replace(",", ", ")));
    FaultScript script = run.faults().script();
    if (script == null) {
      lines.add("Inject no fault.");
      return lines;
    }
    String opening = "Inject ";
    for (List<ScriptStep> round : script.rounds()) {
      StringBuilder sentence = new StringBuilder(opening).append(step(round.getFirst()));
      round.stream().skip(1).forEach(next -> sentence.append(moment(next)).append(step(next)));
      lines.add(sentence + ".");
      opening = "After the recovery, inject ";
    }
    return lines;
  }

  /** The settings of a small store are many, and always come together. */
  private static List<String> settings(RunSpec run) {
    List<String> lines = new ArrayList<>();
    Map<String, String> others = new TreeMap<>(Secrets.hidden(run.cluster().properties()));
    Map<String, String> small = TrialSpace.smallestStore(Systems.traits(run.system()));
    if (!small.isEmpty() && others.keySet().containsAll(small.keySet())) {
      lines.add("Give the store small files.");
      others.entrySet().removeAll(small.entrySet());
    }
    lines.addAll(setting(others));
    return lines;
  }

  private static List<String> setting(Map<String, String> properties) {
    return properties.isEmpty()
        ? List.of()
        : List.of("Set %s.".formatted(Joiner.on(", ").withKeyValueSeparator('=').join(properties)));
  }

  private static String moment(ScriptStep step) {
    String delay = step.delayMillis().equals("0") ? "as" : time(step.delayMillis()) + " after";
    return "; %s that %s, ".formatted(delay, step.after() == Event.HEALED ? "ends" : "begins");
  }

  private static String step(ScriptStep step) {
    String length = step.durationMillis().equals("0") ? "" : " for " + time(step.durationMillis());
    List<String> states = step.preconditions().stream().map(Precondition::describe).toList();
    return step.fault()
        + length
        + (step.until() == null ? "" : " and until a fail-over")
        + (states.isEmpty() ? "" : " (with %s)".formatted(String.join(" and ", states)));
  }

  private static String time(String millis) {
    return millis.matches("\\d+") ? millis + " ms" : "the time '%s'".formatted(millis);
  }
}
