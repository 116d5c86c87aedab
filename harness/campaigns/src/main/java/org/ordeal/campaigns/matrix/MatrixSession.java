package org.ordeal.campaigns.matrix;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.ordeal.campaigns.Campaign;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.Output;
import org.ordeal.campaigns.Shard;
import org.ordeal.campaigns.Testbed;
import org.ordeal.campaigns.matrix.MatrixDirectory.DirectoryLock;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.store.Documents;
import org.ordeal.reports.MatrixReport;

/**
 * One invocation of {@code ordeal matrix}: locks the directory, adds entries, and writes the
 * report.
 *
 * @param json whether standard output gets {@code matrix.json}
 * @param startedAt wall-clock time of the call
 */
public record MatrixSession(
    Testbed testbed, MatrixDirectory matrix, boolean json, Instant startedAt) {

  /** Maximum number of runs that share a cluster: their entries are written when it has ended. */
  private static final int MAX_ROUNDS = 12;

  /**
   * Executes the planned runs that have no entry yet. The report is always written, so that a
   * violated guarantee is reported even if a later run cannot be executed.
   *
   * @param parallel runs at once
   */
  public ExitCode run(Function<MatrixRun, Job<MatrixEntry>> jobs, MatrixPlan wanted, int parallel) {
    try (DirectoryLock _ = matrix.hold()) {
      // A harness that is killed must not leave a stale report behind.
      matrix.removeReport();
      try {
        execute(jobs, wanted, parallel);
      } catch (InterruptedException brokenOff) {
        return report() == ExitCode.VIOLATED ? ExitCode.VIOLATED : ExitCode.INCONCLUSIVE;
      } catch (RuntimeException | Error failed) {
        if (reportAfter(failed) != ExitCode.VIOLATED) {
          throw failed;
        }
        testbed
            .output()
            .log("A guarantee was violated before the matrix was interrupted: " + message(failed));
        return ExitCode.VIOLATED;
      }
      return report();
    }
  }

  /**
   * Earlier planned runs of the same configuration stay in the plan. An inconclusive run is
   * repeated only when the matrix is called again: some cells are inconclusive every time.
   */
  void execute(Function<MatrixRun, Job<MatrixEntry>> jobs, MatrixPlan wanted, int parallel)
      throws InterruptedException {
    MatrixPlan before = matrix.plan().orElse(wanted);
    if (!before.measuresAs(wanted)) {
      testbed
          .output()
          .log(
              "%s holds entries of another configuration (%s): they do not count, and stay."
                  .formatted(matrix.path(), before.configuration()));
    }
    MatrixPlan plan = matrix.add(wanted);
    // Cell by cell, so that the faults that may end a cluster come late.
    List<MatrixCell> cells = plan.runs().stream().map(MatrixRun::cell).distinct().toList();
    new Campaign<>(testbed, MatrixEntry::conclusive)
        .resuming(matrix.journal(plan.configuration()))
        .sharded(new Shard(plan.shard(), plan.shards()))
        .parallel(parallel)
        .sharingClusters(MAX_ROUNDS, Campaign::mayShare)
        .run(
            wanted.runs().stream()
                .sorted(Comparator.comparingInt(run -> cells.indexOf(run.cell())))
                // Two cells may spell one specification differently, and each needs its entry.
                .map(run -> jobs.apply(run).keyed(run).numbered(plan.runs().indexOf(run)))
                .toList());
  }

  /** Puts the entries of other directories into this one. */
  public ExitCode merge(List<Path> sources) {
    // Check first: locking the directory creates it.
    var _ = MatrixMerge.plan(matrix, sources);
    try (DirectoryLock _ = matrix.hold()) {
      MatrixMerge.into(matrix, sources);
      return report();
    }
  }

  /** Reports what is known after a failure, without hiding the failure itself. */
  private ExitCode reportAfter(Throwable failed) {
    try {
      return report();
    } catch (RuntimeException untold) {
      failed.addSuppressed(untold);
      return ExitCode.INCONCLUSIVE;
    }
  }

  /** Describes a failure; a defect of Ordeal gets its stack trace, printed nowhere else. */
  private static String message(Throwable failed) {
    if (failed instanceof OrdealException known) {
      return String.valueOf(known.getMessage());
    }
    StringWriter trace = new StringWriter();
    failed.printStackTrace(new PrintWriter(trace, true));
    return trace.toString().stripTrailing();
  }

  private ExitCode report() {
    MatrixReport report =
        MatrixSummary.of(
            matrix, startedAt.toString(), startedAt.until(Instant.now()).toMillis() / 1e3);
    try {
      MatrixSummary.write(report, matrix.path());
    } catch (IOException unwritable) {
      throw matrix.unwritable(unwritable);
    }
    Output output = testbed.output();
    for (MatrixReport.Row row : report.rows()) {
      for (int i = 0; i < row.cells().size(); i++) {
        MatrixReport.Cell cell = row.cells().get(i);
        output.log(
            "%-13s %-6s %-28s %s (documented: %s); runs %d, acknowledged %d, lost %d in %d runs (bound %.2f) %s"
                .formatted(
                    row.topology(),
                    row.flush(),
                    report.faults().get(i),
                    cell.outcome().describe(),
                    cell.guarantee().describe(),
                    cell.runs(),
                    cell.acknowledged(),
                    cell.lost(),
                    cell.runsWithLoss(),
                    cell.lossRateUpperBound(),
                    cell.note()));
      }
    }

    output.result(json ? Documents.text(report) : "matrix " + matrix.path().resolve("matrix.html"));
    return ExitCode.of(report.verdict());
  }
}
