package org.ordeal.runner.plan;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ordeal.history.Schedule;
import org.ordeal.model.run.FaultScript;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.RunSpec.Pace;
import org.ordeal.model.store.Documents;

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
   * Reads a file of either form as the faults of a run.
   *
   * @throws UsageException if there is no such file, or it is not a schedule
   */
  public static FaultSpec faults(Path file, Duration recovery, Pace pace) {
    JsonNode tree = Documents.read(file, JsonNode.class);
    if (tree.has("rounds")) {
      FaultScript script = Documents.strict(file.toString(), tree, FaultScript.class);
      return FaultSpec.of(script, recovery, pace);
    }
    Schedule schedule = Documents.strict(file.toString(), tree, Schedule.class);
    return new FaultSpec(List.of(), schedule, recovery, pace, List.of());
  }

  /** Returns one of Ordeal's own files, such as {@code events/kill}; it must exist. */
  public static FaultScript builtIn(String name) {
    return Documents.strict(name, resource(name + ".json"), FaultScript.class);
  }

  static String resource(String name) {
    return Documents.resource(ScheduleFile.class, name);
  }
}
