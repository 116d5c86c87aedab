package org.ordeal.cli.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.ordeal.campaigns.Trials;
import org.ordeal.cli.console.Console;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.history.Note;
import org.ordeal.history.Schedule;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.RunSpec;
import org.ordeal.runner.plan.GivenProperties;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.plan.ScheduleFile;
import org.ordeal.runner.plan.Timetable;
import org.ordeal.runner.run.Invocation;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;

/**
 * One run from the command line, with its progress and its last lines.
 *
 * @param notes for its results, given the settings of its servers
 */
record SingleRun(
    Console console,
    RunPlan plan,
    Invocation invocation,
    Function<Map<String, String>, List<Note>> notes) {

  /** Prints the schedule in the format that {@code --schedule} reads, and returns the exit code. */
  int dryRun() {
    sayNotes(plan.configuration().properties());
    console.seed(plan.request().seed(), plan.traits());
    console.result(ScheduleFile.text(plan.schedule()).stripTrailing());
    return ExitCode.PASS.number();
  }

  /** Executes the run, and returns its exit code. */
  int run(Progress progress) {
    console.seed(plan.request().seed(), plan.traits());
    console.say(plan.promise().sentence());
    Trials trials = console.trials();
    SystemUnderTest system = trials.system(plan.request());
    console.say("Settings of every broker: " + words(system.settings(plan.spec())));
    if (!plan.store().properties().isEmpty()) {
      console.say(
          "The seed drew %s; give one of them with --property to have none drawn."
              .formatted(String.join(", ", plan.store().properties().keySet())));
    }
    if (!plan.spec().nameServerProperties().isEmpty()) {
      console.say(
          "Settings of NameServers and controllers: " + words(plan.spec().nameServerProperties()));
    }
    GivenProperties.unknown(plan.request().cluster().properties()).forEach(console::say);
    Map<String, String> settings = new TreeMap<>(plan.spec().nameServerProperties());
    settings.putAll(system.settings(plan.spec()));
    List<Note> noted = sayNotes(settings);
    return console.interruptible(
        "The run was interrupted.", () -> console.outcome(execute(trials, progress, noted)));
  }

  /** Executes the faults, on a new cluster after damage that stays; returns the worst run. */
  private RunOutcome execute(Trials trials, Progress progress, List<Note> noted) {
    List<RunOutcome> runs = new ArrayList<>();
    RunPlan next = plan;
    while (true) {
      RunOutcome run = trials.prepare(next, progress).noting(noted).execute(invocation);
      runs.add(run);
      int begun = run.directory().evidence().map(seen -> seen.rounds().size()).orElse(0);
      List<Schedule> rest = begun == 0 ? List.of() : next.timetable().from(begun);
      // A run of a given --time has its answer with the first failure.
      boolean answered =
          plan.request().faults().pace() == RunSpec.Pace.PLANNED
              && run.results().verdict() == Verdict.FAIL;
      if (rest.isEmpty() || answered || trials.interrupted()) {
        break;
      }
      console.say(
          "%s: %s. A new cluster takes the remaining %d rounds."
              .formatted(run.directory().path(), run.results().verdict().label(), rest.size()));
      next = Trials.plan(Timetable.join(rest).in(plan.request()));
    }
    RunOutcome worst = Collections.max(runs, Comparator.comparing(run -> run.results().verdict()));
    worst.directory().makeLatest(invocation.store().toAbsolutePath().normalize());
    return worst;
  }

  private List<Note> sayNotes(Map<String, String> settings) {
    List<Note> noted = notes.apply(settings);
    noted.forEach(note -> console.say(note.sentence()));
    return noted;
  }

  private static String words(Map<String, String> settings) {
    return Secrets.hidden(settings).entrySet().stream()
        .map(setting -> setting.getKey() + "=" + setting.getValue())
        .collect(Collectors.joining(", "));
  }
}
