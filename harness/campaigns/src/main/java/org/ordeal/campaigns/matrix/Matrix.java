package org.ordeal.campaigns.matrix;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.ordeal.history.Verdict;

/** Runs the cells of a matrix and keeps an entry of each run. For one use. */
public final class Matrix {

  /** Executes one run of one cell. */
  @FunctionalInterface
  public interface Trial {
    /** Runs; a cell that cannot be run gives an entry without a verdict. */
    MatrixEntry run(MatrixCell cell, long seed) throws InterruptedException;
  }

  private final MatrixDirectory directory;
  private final Trial trial;
  private final Consumer<String> say;

  /**
   * @param directory where the plan and the entries go
   * @param say takes a line for each run
   */
  public Matrix(MatrixDirectory directory, Trial trial, Consumer<String> say) {
    this.directory = directory;
    this.trial = trial;
    this.say = say;
  }

  /**
   * Runs what has no conclusive entry of this configuration yet. Earlier planned runs of the same
   * configuration stay in the plan.
   *
   * @param parallel runs at once
   * @return the plan that the directory has now
   * @throws InterruptedException where it was interrupted
   */
  public MatrixPlan run(MatrixPlan wanted, int parallel) throws InterruptedException {
    directory
        .plan()
        .filter(before -> !before.measuresAs(wanted))
        .map(MatrixPlan::configuration)
        .ifPresent(
            before ->
                say.accept(
                    "%s holds entries of another configuration (%s): they do not count, and stay."
                        .formatted(directory.path(), before)));
    MatrixPlan plan = directory.add(wanted);
    Set<MatrixRun> asked = new HashSet<>(wanted.runs());
    BlockingQueue<MatrixRun> tasks = new LinkedBlockingQueue<>();
    // The seeds of a cell follow each other, since they can have a cluster in common.
    List<MatrixCell> cells = plan.runs().stream().map(MatrixRun::cell).distinct().toList();
    List<MatrixRun> share = new ArrayList<>(plan.share());
    share.sort(Comparator.comparingInt(run -> cells.indexOf(run.cell())));
    for (MatrixRun run : share) {
      if (asked.contains(run) && !done(run, plan)) {
        tasks.add(run);
      }
    }
    int all = tasks.size();
    say.accept("%d of %d runs to do".formatted(all, asked.size()));

    AtomicInteger begun = new AtomicInteger();
    TimeLeft left = new TimeLeft(all, System::nanoTime);
    Callable<Boolean> worker =
        () -> {
          try {
            work(tasks, begun, all, left);
            return true;
          } catch (InterruptedException stopped) {
            return false;
          } finally {
            tasks.clear(); // Whatever ends one worker, the others end after their present runs.
          }
        };
    boolean complete = true;
    try (ExecutorService threads = Executors.newFixedThreadPool(parallel)) {
      for (Future<Boolean> ended : threads.invokeAll(Collections.nCopies(parallel, worker))) {
        complete &= ended.get();
      }
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case RuntimeException unchecked -> throw unchecked;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(failed);
      }
    }
    if (!complete) {
      throw new InterruptedException("The matrix was broken off.");
    }
    return plan;
  }

  private void work(BlockingQueue<MatrixRun> tasks, AtomicInteger begun, int all, TimeLeft left)
      throws InterruptedException {
    MatrixRun task;
    while ((task = tasks.poll()) != null) {
      int number = begun.incrementAndGet();
      MatrixEntry entry = trial.run(task.cell(), task.seed());
      directory.put(entry);
      Verdict verdict = entry.verdict();
      String estimate = left.afterAnother();
      say.accept(
          "%d/%d  %s, seed %d: %s%s"
              .formatted(
                  number,
                  all,
                  task.cell(),
                  task.seed(),
                  verdict == null
                      ? "skipped: " + entry.reason()
                      : "%s, %d acknowledged, %d lost"
                          .formatted(
                              verdict.name().toLowerCase(Locale.ROOT),
                              entry.acknowledged(),
                              entry.lost()),
                  estimate.isEmpty() ? "" : "; " + estimate));
    }
  }

  /** Returns whether a run is done. Inconclusive and skipped runs are repeated when resuming. */
  private boolean done(MatrixRun run, MatrixPlan plan) {
    Verdict verdict =
        directory.entry(run, plan.configuration()).map(MatrixEntry::verdict).orElse(null);
    return verdict == Verdict.PASS || verdict == Verdict.FAIL;
  }
}
