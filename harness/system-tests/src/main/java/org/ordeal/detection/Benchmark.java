package org.ordeal.detection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ordeal.campaigns.Trials;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.Documents;

/**
 * A benchmark on disk. Every run leaves a file, so that an interrupted benchmark goes on where it
 * stopped; a run of another build counts no more.
 */
public final class Benchmark {

  /** Executes one run. */
  @FunctionalInterface
  public interface Runs {
    /**
     * Runs a mutant or a control.
     *
     * @throws InterruptedException where the user asked to stop
     */
    Trial run(Subject subject, long seed, String build) throws InterruptedException;
  }

  /** Executes one command of a blind search. */
  @FunctionalInterface
  interface Steps {
    /** Runs a step from 1 on; one that needs more than the given time is ended, and is void. */
    Trial run(Subject subject, long step, String build, Duration most) throws InterruptedException;
  }

  private final Path directory;
  private final Supplier<String> digest;
  private final String harness;
  private final Runs runs;
  private final Consumer<String> progress;

  /**
   * Creates or resumes a benchmark.
   *
   * @param digest gives that of the harness and the reference broker, as they are on the disk now
   * @param progress takes a line for whoever waits
   */
  public Benchmark(Path directory, Supplier<String> digest, Runs runs, Consumer<String> progress) {
    this.directory = directory;
    this.digest = digest;
    this.harness = digest.get();
    this.runs = runs;
    this.progress = progress;
  }

  /**
   * Runs a subject with the seeds from 1 on, until it is caught by the right anomaly. A control is
   * run with every seed.
   *
   * @param seeds the most runs
   * @return all runs that count, in order of their seeds
   * @throws InterruptedException where the user asked to stop; what was run is kept
   * @throws EnvironmentException where the build has changed meanwhile
   */
  public List<Trial> of(Subject subject, int seeds) throws InterruptedException {
    List<Trial> trials = new ArrayList<>();
    while (trials.size() < seeds && !caught(trials)) {
      trials.add(
          trial(
              subject,
              Mode.DIRECTED,
              trials.size() + 1,
              // What proves nothing, as it may on a busy machine, is run again.
              kept -> kept.outcome() != DetectionOutcome.VOID,
              (_, seed, build) ->
                  Trials.untilProven(
                      () -> tell(runs.run(subject, seed, build)),
                      trial -> trial.outcome() != DetectionOutcome.VOID)));
    }
    return List.copyOf(trials);
  }

  /**
   * Runs the steps of a blind search until one fails, or their time is used up. A void step costs
   * its time like any other. The first search for a subject is kept for good, see {@link
   * #firstTry}.
   */
  List<Trial> blind(Subject subject, Duration budget, Steps steps) throws InterruptedException {
    List<Trial> trials = new ArrayList<>();
    Duration left = budget;
    while (left.isPositive() && !caught(trials)) {
      Duration most = left;
      Trial trial =
          trial(
              subject,
              Mode.BLIND,
              trials.size() + 1,
              kept ->
                  kept.outcome() == DetectionOutcome.VOID || kept.seconds() <= most.toSeconds() + 1,
              (_, step, build) -> tell(steps.run(subject, step, build, most)));
      if (firstTry(subject).equals(trials)) {
        Documents.save(
            firstTryFile(subject), Stream.concat(trials.stream(), Stream.of(trial)).toList());
      }
      trials.add(trial);
      left = left.minusMillis(Math.round(trial.seconds() * 1_000));
    }
    return List.copyOf(trials);
  }

  /** Returns the steps of the first blind search for a subject, whichever build made it. */
  List<Trial> firstTry(Subject subject) {
    Path file = firstTryFile(subject);
    return Files.exists(file) ? List.of(Documents.read(file, Trial[].class)) : List.of();
  }

  private Path firstTryFile(Subject subject) {
    return directory.resolve("first-try/%s.json".formatted(subject.id()));
  }

  private static boolean caught(List<Trial> trials) {
    return trials.stream().anyMatch(trial -> trial.outcome() == DetectionOutcome.CAUGHT);
  }

  /** Returns the stored trial if it is of this build and still counts, and else makes it. */
  private Trial trial(Subject subject, Mode mode, long seed, Predicate<Trial> counts, Runs anew)
      throws InterruptedException {
    String build = MutantProvider.digest(harness + MutantBuild.digest(subject));
    Path file =
        directory.resolve("trials/%s-%s-%d.json".formatted(subject.id(), mode.label(), seed));
    Trial trial = Files.exists(file) ? Documents.read(file, Trial.class) : null;
    if (trial == null || !trial.build().equals(build) || !counts.test(trial)) {
      trial = anew.run(subject, seed, build);
      if (!digest.get().equals(harness)) {
        throw new EnvironmentException(
            "Ordeal was built anew during the benchmark, so the last run does not count. Start the benchmark again.");
      }
      Documents.save(file, trial);
    }
    return trial;
  }

  private Trial tell(Trial trial) {
    progress.accept(
        "%-24s %s %d: %s%s; wrong code ran %d times, %.0f s"
            .formatted(
                trial.subject(),
                trial.mode().label(),
                trial.seed(),
                trial.outcome().words(),
                trial.anomalies().isEmpty() ? "" : " " + trial.anomalies(),
                trial.reached(),
                trial.seconds()));
    return trial;
  }
}
