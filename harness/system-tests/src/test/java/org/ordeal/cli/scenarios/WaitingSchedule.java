package org.ordeal.cli.scenarios;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.cli.CommandRun;
import org.ordeal.cli.Main;
import org.ordeal.history.Schedule;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.plan.ScheduleFile;

/**
 * Lets the faults of a drawn schedule wait for the cluster instead of the clock. On a busy machine
 * the clock starts a fault before enough was acknowledged, or while the group has no leader after
 * the fault before, and the run is inconclusive.
 */
public final class WaitingSchedule {

  /** Twice the number of sends that a verdict needs before the first fault. */
  private static final long ACKNOWLEDGEMENTS = 40;

  private static final long PAUSE_MILLIS = 1_000;

  private WaitingSchedule() {}

  /**
   * Carries out {@code ordeal run} on a small cluster, at a rate that two busy processors carry.
   *
   * @param directory takes the schedule
   * @param faults as {@code --faults} takes them
   * @param args the workload and further options
   */
  public static CommandRun run(Path directory, String faults, String... args) {
    List<String> command = new ArrayList<>(List.of("run", "--verbose"));
    command.addAll(List.of(args));
    command.addAll(List.of("--nameservers=1", "--clients=1", "--rate=100", "--recovery=120s"));
    List<String> dryRun = new ArrayList<>(command);
    dryRun.addAll(List.of("--faults=" + faults, "--dry-run"));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        Main.execute(
            new PrintWriter(out, true), new PrintWriter(err, true), dryRun.toArray(String[]::new));
    if (code != 0) {
      return new CommandRun(code, err.toString());
    }
    Path file = directory.resolve("waiting-schedule.json");
    Documents.saveText(file, out.toString());
    Documents.save(file, of(ScheduleFile.read(file)));
    command.add("--spec=" + file);
    return CommandRun.of(command.toArray(String[]::new));
  }

  /** Returns the same faults; those that overlap still do. */
  static Schedule of(Schedule drawn) {
    List<Schedule.Entry> entries = new ArrayList<>();
    int last = -1; // the fault that ends last so far
    for (Schedule.Entry entry : drawn.faults()) {
      entries.add(entry.when() == null ? entry.when(trigger(entry, entries, last)) : entry);
      if (last < 0 || end(entry) > end(entries.get(last))) {
        last = entries.size() - 1;
      }
    }
    return new Schedule(drawn.seed(), drawn.durationMillis(), entries);
  }

  private static Trigger trigger(Schedule.Entry entry, List<Schedule.Entry> before, int last) {
    if (before.isEmpty()) {
      return new Trigger(Event.LOAD_STARTED, 0, null, ACKNOWLEDGEMENTS, entry.atMillis());
    }
    Schedule.Entry other = before.get(last);
    return entry.atMillis() < end(other)
        ? new Trigger(Event.ACTIVE, last, null, 0, entry.atMillis() - other.atMillis())
        : new Trigger(Event.HEALED, last, null, ACKNOWLEDGEMENTS, PAUSE_MILLIS);
  }

  private static long end(Schedule.Entry entry) {
    return entry.atMillis() + entry.durationMillis();
  }
}
