package org.ordeal.detection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.ordeal.campaigns.Campaign;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.ResultJournal;
import org.ordeal.campaigns.Testbed;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.Documents;

/**
 * A benchmark on disk. Every run leaves a file, so that an interrupted benchmark goes on where it
 * stopped; a run of another build counts no more.
 */
public final class Benchmark {

  /** Makes the job that runs a mutant or a control with a seed. */
  @FunctionalInterface
  public interface Runs {
    Job<Trial> job(Subject subject, long seed, String build, UnaryOperator<Trial> ended);
  }

  /** Executes one command of a blind search. */
  @FunctionalInterface
  interface Steps {
    /** Runs a step from 1 on; one that needs more than the given time is ended, and is void. */
    Trial run(Subject subject, long step, String build, Duration max) throws InterruptedException;
  }

  private final Path directory;
  private final Supplier<String> digest;
  private final String harness;
  private final Runs runs;
  private final Testbed testbed;

  /**
   * Creates or resumes a benchmark.
   *
   * @param digest gives that of the harness and the reference broker, as they are on the disk now
   */
  public Benchmark(Path directory, Supplier<String> digest, Runs runs, Testbed testbed) {
    this.directory = directory;
    this.digest = digest;
    this.harness = digest.get();
    this.runs = runs;
    this.testbed = testbed;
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
    String build = build(subject);
    return campaign(build, trial -> trial.outcome() != DetectionOutcome.VOID)
        .retrying()
        .run(
            done ->
                caught(done) || done.size() == seeds
                    ? List.of()
                    : List.of(runs.job(subject, done.size() + 1, build, this::ended)));
  }

  /**
   * Runs the steps of a blind search until one fails, or their time is used up. A void step costs
   * its time like any other. The first search for a subject is kept for good, see {@link
   * #firstTry}.
   */
  List<Trial> blind(Subject subject, Duration budget, Steps steps) throws InterruptedException {
    String build = build(subject);
    List<Trial> trials =
        campaign(build, _ -> true)
            .run(
                done -> {
                  if (!done.isEmpty()
                      && firstTry(subject).equals(done.subList(0, done.size() - 1))) {
                    Documents.save(firstTryFile(subject), done);
                  }
                  int step = done.size() + 1;
                  Duration left = budget.minus(time(done));
                  return caught(done) || !left.isPositive()
                      ? List.of()
                      : List.of(
                          Job.of(
                              "",
                              List.of(Mode.BLIND, step),
                              () -> ended(steps.run(subject, step, build, left))));
                });
    // A stored step may have had a larger budget: what it found too late does not count.
    boolean late =
        time(trials).compareTo(budget.plusSeconds(1)) > 0
            && trials.getLast().outcome() != DetectionOutcome.VOID;
    return late ? trials.subList(0, trials.size() - 1) : trials;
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

  private static Duration time(List<Trial> trials) {
    return Duration.ofMillis(Math.round(trials.stream().mapToDouble(Trial::seconds).sum() * 1_000));
  }

  private String build(Subject subject) {
    return Digests.ofText(harness + MutantBuild.digest(subject));
  }

  private Campaign<Trial> campaign(String build, Predicate<Trial> conclusive) {
    return new Campaign<>(testbed, conclusive)
        .resuming(new ResultJournal<>(directory.resolve("trials"), Trial.class, build));
  }

  /** Prints a new trial, and refuses it if the build has changed meanwhile. */
  private Trial ended(Trial trial) {
    if (!digest.get().equals(harness)) {
      throw new EnvironmentException(
          "Ordeal was built anew during the benchmark, so the last run does not count. Start the benchmark again.");
    }
    testbed
        .output()
        .log(
            "%-24s %s %d: %s%s; wrong code ran %d times, %.0f s"
                .formatted(
                    trial.subject(),
                    trial.mode().label(),
                    trial.seed(),
                    trial.outcome().describe(),
                    trial.anomalies().isEmpty() ? "" : " " + trial.anomalies(),
                    trial.reached(),
                    trial.seconds()));
    return trial;
  }
}
