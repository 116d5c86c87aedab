package org.ordeal.runner.plan;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Entry;
import org.ordeal.history.format.TextFiles;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.store.Documents;
import tools.jackson.databind.JsonNode;

/**
 * Reads schedule files: those that list {@code faults} by time, as {@code executed.json} does, and
 * those that have {@code rounds} of steps. Thread-safe.
 */
public final class ScheduleFile {

  private ScheduleFile() {}

  /** Returns the schedule as text; equal schedules give equal text. */
  public static String text(Schedule schedule) {
    return Documents.text(schedule) + "\n";
  }

  /**
   * Reads a file that lists faults by time.
   *
   * @throws UsageException if there is no such file, or it is not such a schedule
   */
  public static Schedule read(Path file) {
    return Documents.strict(file.toString(), Documents.read(file, JsonNode.class), Schedule.class);
  }

  /**
   * Converts a document of either form to the faults of a run.
   *
   * @param source names the document in messages
   * @throws UsageException if it is not a schedule
   */
  public static FaultSpec faults(String source, JsonNode tree, Duration recovery, Pace pace) {
    if (tree.has("rounds")) {
      FaultScript script = Documents.strict(source, tree, FaultScript.class);
      return FaultSpec.of(script, recovery, pace);
    }
    Schedule schedule = Documents.strict(source, tree, Schedule.class);
    return new FaultSpec(List.of(), schedule, recovery, pace, List.of());
  }

  /** Returns one of Ordeal's own files, such as {@code events/kill}; it must exist. */
  public static FaultScript builtIn(String name) {
    return Documents.strict(name, resource(name + ".json"), FaultScript.class);
  }

  static String resource(String name) {
    return TextFiles.resource(ScheduleFile.class, name);
  }

  /**
   * Returns the rounds of a timetable with {@code compound/replica-behind} around each disk fault
   * that spares part of a group; empty if there is no such fault. A group that replicates by
   * majorities shows a member's loss only if the others that elect with it lag, as in Jepsen's
   * analysis of NATS 2.12.1. A fault whose nodes depend on the moment gets a random member.
   *
   * @param brokers the members of the one group
   */
  public static Optional<FaultScript> withReplicasBehind(
      Timetable timetable, List<String> brokers) {
    Predicate<Entry> spares =
        step ->
            step.traits().dropsUnsynced()
                && step.target() != FaultTarget.ALL
                && brokers.size() > Math.max(2, step.nodes().size());
    if (timetable.schedule().faults().stream().noneMatch(spares)) {
      return Optional.empty();
    }
    SeededRandom random = new SeededRandom(timetable.seed()).split("held back");
    List<List<ScriptStep>> rounds = new ArrayList<>();
    long previous = timetable.rounds().getFirst().startMillis();
    for (FaultRound round : timetable.rounds()) {
      List<ScriptStep> steps = new ArrayList<>();
      for (Entry step :
          round.steps().stream().sorted(Comparator.comparingLong(Entry::atMillis)).toList()) {
        long delay = Math.max(0, step.atMillis() - previous);
        previous = step.atMillis();
        steps.addAll(
            spares.test(step)
                ? behind(step, delay, random.shuffled(brokers))
                : List.of(written(step, step.target()).on(step.nodes(), delay, 0)));
      }
      rounds.add(steps);
      previous = round.endMillis();
    }
    return Optional.of(new FaultScript(null, null, List.of(), rounds));
  }

  /**
   * Fits the file's steps to a fault and a group: the hit and the lagging members are a majority.
   */
  private static List<ScriptStep> behind(Entry fault, long delayMillis, List<String> brokers) {
    List<ScriptStep> file = builtIn("compound/replica-behind").rounds().getFirst();
    List<String> hit = fault.nodes().isEmpty() ? brokers.subList(0, 1) : fault.nodes();
    List<String> others = brokers.stream().filter(node -> !hit.contains(node)).toList();
    int votes = brokers.size() / 2 + 1 - hit.size();
    int lagging = Math.min(votes > 0 ? votes : others.size(), (brokers.size() - 1) / 2);
    FaultTarget target = hit.size() == 1 ? FaultTarget.ONE : fault.target();
    return Stream.of(
            file.getFirst().on(others.subList(0, lagging), delayMillis, 0),
            written(fault.awaiting(file.get(1).preconditions()), target).on(hit, 0, 0),
            file.getLast().on(others.subList(lagging, others.size()), 0, fault.durationMillis()))
        .filter(step -> !step.nodes().isEmpty())
        .toList();
  }

  private static ScriptStep written(Entry step, FaultTarget target) {
    String fault = new FaultRequest(step.fault(), target, step.attributes()).toString();
    return new ScriptStep(
        fault,
        List.of(),
        Schedule.Event.ACTIVE,
        "0",
        String.valueOf(step.durationMillis()),
        null,
        step.preconditions());
  }
}
