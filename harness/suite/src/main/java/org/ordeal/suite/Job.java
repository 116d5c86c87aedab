package org.ordeal.suite;

import java.util.function.Function;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.SpecFile;
import org.ordeal.runner.run.Invocation;

/**
 * One piece of work for a {@link Campaign}. Two jobs with equal number, title and digest are the
 * same job. Immutable.
 *
 * @param <R> the result that the caller keeps of it
 * @param number from 0; tells repetitions of one specification apart
 * @param title for the progress line; empty for no line
 * @param digest of its specification
 */
public record Job<R>(
    int number, String title, String digest, Footprint footprint, JobBody<R> body) {

  /** The work of a job. */
  public sealed interface JobBody<R> {}

  /** A run, which the campaign itself plans and executes. */
  record OnCluster<R>(RunSpec spec, Invocation invocation, Function<JobOutcome, R> summary)
      implements JobBody<R> {}

  /** Work that throws {@link InterruptedException} where the user asked to stop. */
  @FunctionalInterface
  public non-sealed interface Interruptible<R> extends JobBody<R> {
    R run() throws InterruptedException;
  }

  /**
   * Returns the job that executes a run.
   *
   * @param summary is called once for each try, also for one that the user has cut short
   */
  public static <R> Job<R> ofRun(
      String title, RunSpec spec, Invocation invocation, Function<JobOutcome, R> summary) {
    return new Job<>(
        0,
        title,
        SpecFile.digest(spec),
        Footprint.of(spec),
        new OnCluster<>(spec, invocation, summary));
  }

  /** Returns the same work under another number. */
  public Job<R> numbered(int other) {
    return new Job<>(other, title, digest, footprint, body);
  }
}
