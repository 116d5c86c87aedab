package org.ordeal.detection;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    Trial run(Subject subject, Mode mode, long seed, String build) throws InterruptedException;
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
  public List<Trial> of(Subject subject, Mode mode, int seeds) throws InterruptedException {
    String build = MutantProvider.digest(harness + MutantBuild.digest(subject));
    List<Trial> trials = new ArrayList<>();
    for (long seed = 1; seed <= seeds; seed++) {
      Path file =
          directory.resolve("trials/%s-%s-%d.json".formatted(subject.id(), mode.label(), seed));
      Trial trial = Files.exists(file) ? Documents.read(file, Trial.class) : null;
      if (trial == null
          || !trial.build().equals(build)
          || trial.outcome() == DetectionOutcome.VOID) {
        trial = conclusive(subject, mode, seed, build);
        if (!digest.get().equals(harness)) {
          throw new EnvironmentException(
              "Ordeal was built anew during the benchmark, so the last run does not count. Start the benchmark again.");
        }
        Documents.save(file, trial);
      }
      trials.add(trial);
      if (trial.outcome() == DetectionOutcome.CAUGHT) {
        break;
      }
    }
    return List.copyOf(trials);
  }

  /** Runs a subject, and again while that proves nothing, as it may on a busy machine. */
  private Trial conclusive(Subject subject, Mode mode, long seed, String build)
      throws InterruptedException {
    return Trials.untilProven(
        () -> tell(runs.run(subject, mode, seed, build)),
        trial -> trial.outcome() != DetectionOutcome.VOID);
  }

  private Trial tell(Trial trial) {
    progress.accept(
        "%-24s %s, seed %d: %s%s; wrong code ran %d times, %.0f s"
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
