package org.ordeal.campaigns.matrix;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.ordeal.history.Verdict;

/** Runs the cells of a matrix and keeps an entry of each run. For one use. */
public final class Matrix {

  /** Executes one run of one cell. */
  @FunctionalInterface
  public interface Trial {
    /** Runs; a cell that cannot be run gives an entry without a verdict. */
    MatrixEntry run(MatrixCell cell, long seed) throws InterruptedException;

    /**
     * Runs the first of some runs of one row, and those that can share its cluster.
     *
     * @return their entries; none only if it was interrupted, which the next call throws
     */
    default List<MatrixEntry> runSome(List<MatrixRun> runs) throws InterruptedException {
      return List.of(run(runs.getFirst().cell(), runs.getFirst().seed()));
    }
  }

  /** Most runs that share a cluster: their entries are written when it has ended. */
  private static final int MOST_SHARING = 12;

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
    List<MatrixCell> cells = plan.runs().stream().map(MatrixRun::cell).distinct().toList();
    List<MatrixRun> open =
        plan.share().stream()
            .filter(run -> asked.contains(run) && !done(run, plan))
            .sorted(Comparator.comparingInt(run -> cells.indexOf(run.cell())))
            .toList();
    int all = open.size();
    BlockingQueue<List<MatrixRun>> tasks =
        batches(open, Math.clamp(Math.ceilDiv(all, parallel), 1, MOST_SHARING));
    say.accept("%d of %d runs to do".formatted(all, asked.size()));

    AtomicInteger begun = new AtomicInteger();
    AtomicBoolean over = new AtomicBoolean();
    TimeLeft left = new TimeLeft(all, System::nanoTime);
    Callable<Boolean> worker =
        () -> {
          boolean done = false;
          try {
            work(tasks, begun, all, left, over);
            done = true;
            return true;
          } catch (InterruptedException stopped) {
            return false;
          } finally {
            // Whatever breaks off one worker, the others end after their present runs.
            over.compareAndSet(false, !done);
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

  /** Groups runs that have a row and their kind of disks in common. */
  private static BlockingQueue<List<MatrixRun>> batches(List<MatrixRun> runs, int most) {
    Map<List<Object>, List<MatrixRun>> alike = new LinkedHashMap<>();
    for (MatrixRun run : runs) {
      MatrixCell cell = run.cell();
      alike
          .computeIfAbsent(
              List.of(cell.topology(), cell.flush(), cell.needsFaultDisks()),
              _ -> new ArrayList<>())
          .add(run);
    }
    return alike.values().stream()
        .flatMap(row -> row.stream().gather(Gatherers.windowFixed(most)))
        .collect(Collectors.toCollection(LinkedBlockingQueue::new));
  }

  private void work(
      BlockingQueue<List<MatrixRun>> tasks,
      AtomicInteger ended,
      int all,
      TimeLeft left,
      AtomicBoolean over)
      throws InterruptedException {
    List<MatrixRun> batch;
    while ((batch = tasks.poll()) != null) {
      List<MatrixRun> rest = new ArrayList<>(batch);
      while (!rest.isEmpty() && !over.get()) {
        List<MatrixEntry> entries = trial.runSome(List.copyOf(rest));
        entries.forEach(directory::put);
        for (MatrixEntry entry : entries) {
          rest.remove(entry.of());
          String estimate = left.afterAnother();
          // The runs of a cluster end together: only then is their time known.
          tell(
              entry, ended.incrementAndGet(), all, entry.equals(entries.getLast()) ? estimate : "");
        }
      }
    }
  }

  private void tell(MatrixEntry entry, int number, int all, String estimate) {
    Verdict verdict = entry.verdict();
    say.accept(
        "%d/%d  %s, seed %d: %s%s"
            .formatted(
                number,
                all,
                entry.cell(),
                entry.seed(),
                verdict == null
                    ? "skipped: " + entry.reason()
                    : "%s, %d acknowledged, %d lost"
                        .formatted(verdict.label(), entry.acknowledged(), entry.lost()),
                estimate.isEmpty() ? "" : "; " + estimate));
  }

  /** Returns whether a run is done. Inconclusive and skipped runs are repeated when resuming. */
  private boolean done(MatrixRun run, MatrixPlan plan) {
    Verdict verdict =
        directory.entry(run, plan.configuration()).map(MatrixEntry::verdict).orElse(null);
    return verdict == Verdict.PASS || verdict == Verdict.FAIL;
  }
}
