package org.ordeal.campaigns.reproduce;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.campaigns.reproduce.Reproducer.Result;
import org.ordeal.cli.console.Console;
import org.ordeal.cli.run.ConformanceCommand;
import org.ordeal.cli.run.RunCommand;
import org.ordeal.cluster.ClusterRuntime;
import org.ordeal.cluster.Runtimes;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.Systems;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.RunPlan;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Invocation;
import org.ordeal.workloads.Workloads;
import picocli.CommandLine;

/**
 * Runs known bugs on the release that has each and on the one that has not.
 *
 * @param system the only system to run; null for both releases
 * @param times runs of each system
 * @param store where run directories and the track record go
 */
public record KnownBugRuns(
    List<KnownBug> bugs, @Nullable String system, int times, Path store, Console console) {

  /** Runs in a row that may prove nothing before a system is given up. */
  private static final int TRIES = 3;

  /** One run of a bug. */
  private interface Trial {
    Attempt run() throws InterruptedException;
  }

  /** Returns the exit code of {@code ordeal reproduce}. */
  public ExitCode run(Interruption interruption) {
    TrackRecord record = TrackRecord.in(store);
    List<ExitCode> codes = new ArrayList<>();
    try {
      for (KnownBug bug : bugs) {
        console.say(bug.name() + ": " + bug.summary());
        List<String> systems = system == null ? bug.systems() : List.of(system);
        List<List<Attempt>> attempts = new ArrayList<>();
        for (String each : systems) {
          attempts.add(repeat(bug, each, record, interruption));
        }
        for (int i = 0; i < systems.size(); i++) {
          // What a build does now says nothing about the next one of the same name.
          console.result(
              bug.name()
                  + " "
                  + (bug.systems().contains(systems.get(i))
                      ? record.line(bug, systems.get(i))
                      : TrackRecord.line(bug, systems.get(i), attempts.get(i))));
        }
        codes.add(
            exitCode(
                TrackRecord.frequency(attempts.getFirst()),
                attempts.size() > 1 ? TrackRecord.frequency(attempts.getLast()) : null));
      }
    } catch (InterruptedException asked) {
      console.say("Interrupted.");
      return ExitCode.INCONCLUSIVE;
    }
    console.result("track record " + record.page());
    return codes.contains(ExitCode.BROKEN)
        ? ExitCode.BROKEN
        : codes.contains(ExitCode.INCONCLUSIVE) ? ExitCode.INCONCLUSIVE : ExitCode.PASS;
  }

  /**
   * Returns 0 where the bug occurred and only where it should, 1 where the sound release failed
   * too, and 2 where nothing is shown.
   *
   * @param sound null where no other system was run
   */
  public static ExitCode exitCode(Frequency broken, @Nullable Frequency sound) {
    if (sound != null && sound.failures() > 0) {
      return ExitCode.BROKEN;
    }
    return broken.failures() > 0 && (sound == null || sound.runs() > 0)
        ? ExitCode.PASS
        : ExitCode.INCONCLUSIVE;
  }

  /** Returns the runs that proved something. */
  private List<Attempt> repeat(
      KnownBug bug, String on, TrackRecord record, Interruption interruption)
      throws InterruptedException {
    List<Attempt> attempts = new ArrayList<>();
    SystemUnderTest resolved = Systems.resolve(on, console::say);
    Trial trial = trial(bug, on, resolved, interruption);
    int inconclusive = 0;
    while (attempts.size() < times && inconclusive < TRIES) {
      if (interruption.asked()) {
        throw new InterruptedException("The user asked to stop.");
      }
      Attempt attempt = trial.run();
      if (attempt.result() == Result.INCONCLUSIVE) {
        inconclusive++;
      } else {
        if (bug.systems().contains(on)) {
          record.add(bug, on, TrackRecord.today(), attempt);
        }
        attempts.add(attempt);
        inconclusive = 0;
      }
    }
    return attempts;
  }

  private Trial trial(
      KnownBug bug, String on, SystemUnderTest resolved, Interruption interruption) {
    if (bug.anomaly().equals(KnownBug.ANSWER)) {
      ConformanceCommand command = conformance(bug);
      AnswerTrials trials =
          new AnswerTrials(
              command.cases.getFirst(),
              command.properties,
              resolved,
              store.resolve("conformance"),
              console::say);
      return trials::run;
    }
    RunSpec request = request(bug, on);
    ClusterRuntime runtime = Runtimes.named(request.cluster().runtime());
    RunPlan plan = RunPlan.of(request, Workloads.all(), FaultCatalogue.ofClassPath(), runtime);
    ClusterTrials trials =
        new ClusterTrials(
            request,
            Invocation.of(request, store.resolve(RunDirectory.KNOWN_BUGS)),
            new Signature(bug.anomaly()),
            resolved,
            runtime,
            interruption,
            console::say);
    return () -> trials.run(Candidate.of(plan));
  }

  /** Returns what {@code ordeal conformance} makes of the command of a bug. */
  public static ConformanceCommand conformance(KnownBug bug) {
    ConformanceCommand command = new ConformanceCommand();
    new CommandLine(command).parseArgs(words(bug).toArray(String[]::new));
    return command;
  }

  /** Returns what {@code ordeal run} makes of the command of a bug. */
  public RunSpec request(KnownBug bug, String on) {
    List<String> words = new ArrayList<>(words(bug));
    words.addAll(List.of("--system", on));
    RunCommand command = new RunCommand();
    new CommandLine(command).parseArgs(words.toArray(String[]::new));
    return command.request();
  }

  /** Returns the words behind the name of the command. */
  private static List<String> words(KnownBug bug) {
    List<String> words = List.of(bug.command().split(" "));
    return words.subList(1, words.size());
  }
}
