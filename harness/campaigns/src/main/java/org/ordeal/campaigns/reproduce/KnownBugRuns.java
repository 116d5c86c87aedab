package org.ordeal.campaigns.reproduce;

import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.Output;
import org.ordeal.campaigns.Trials;
import org.ordeal.campaigns.reproduce.Reproducer.Attempt;
import org.ordeal.cluster.Systems;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.Invocation;

/**
 * Runs known bugs on the release that has each and on the one that has not.
 *
 * @param system the only system to run; null for both releases
 * @param times runs of each system
 * @param store where run directories and the track record go
 */
public record KnownBugRuns(
    List<KnownBug> bugs, @Nullable String system, int times, Path store, Trials trials) {

  /** Returns the exit code of {@code ordeal run --bug}. */
  public ExitCode run() throws InterruptedException {
    Output output = trials.output();
    TrackRecord record = TrackRecord.in(store);
    List<ExitCode> codes = new ArrayList<>();
    for (KnownBug bug : bugs) {
      output.say(bug.name() + ": " + bug.summary());
      List<String> systems = system == null ? bug.systems() : List.of(system);
      List<Frequency> seen = new ArrayList<>();
      for (String each : systems) {
        List<Attempt> now = repeat(bug, each, record);
        seen.add(TrackRecord.frequency(now));
        // What a build does now says nothing about the next one of the same name.
        List<Attempt> all = bug.systems().contains(each) ? record.attempts(bug, each) : now;
        output.result(bug.name() + " " + TrackRecord.line(bug, each, all));
      }
      codes.add(exitCode(seen.getFirst(), seen.size() > 1 ? seen.getLast() : null));
    }

    output.result("track record " + record.page());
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
  static ExitCode exitCode(Frequency broken, @Nullable Frequency sound) {
    if (sound != null && sound.failures() > 0) {
      return ExitCode.BROKEN;
    }
    return broken.failures() > 0 && (sound == null || sound.runs() > 0)
        ? ExitCode.PASS
        : ExitCode.INCONCLUSIVE;
  }

  /** Returns the runs that proved something. */
  private List<Attempt> repeat(KnownBug bug, String on, TrackRecord record)
      throws InterruptedException {
    List<Attempt> attempts = new ArrayList<>();
    Trials.Trial<Attempt> trial = trial(bug, on);
    while (attempts.size() < times) {
      Attempt attempt = Trials.untilProven(trial, Attempt::proves);
      if (!attempt.proves()) {
        break;
      }
      if (bug.systems().contains(on)) {
        record.add(bug, on, LocalDate.now(ZoneOffset.UTC), attempt);
      }
      attempts.add(attempt);
    }
    return attempts;
  }

  private Trials.Trial<Attempt> trial(KnownBug bug, String on) {
    return switch (bug.symptom()) {
      case KnownBug.WrongAnswer answer -> {
        Consumer<String> say = trials.output()::say;
        AnswerTrials answers =
            new AnswerTrials(answer, Systems.resolve(on, say), store.resolve("conformance"), say);
        yield () -> {
          trials.stopIfAsked();
          return answers.run();
        };
      }
      case KnownBug.FailedRun run -> {
        RunSpec spec = run.spec().withSystem(on);
        Candidate candidate = Candidate.of(Trials.plan(spec));
        var _ = trials.system(spec); // The download is no part of the first run's time.
        Invocation invocation = Invocation.of(spec, store.resolve(RunDirectory.KNOWN_BUGS));
        yield () ->
            new ClusterTrials(trials, spec, invocation, new Signature(run.anomaly()))
                .alone(candidate);
      }
    };
  }
}
