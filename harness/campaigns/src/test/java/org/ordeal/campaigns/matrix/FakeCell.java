package org.ordeal.campaigns.matrix;

import java.nio.file.Path;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ordeal.campaigns.Job;
import org.ordeal.campaigns.Lines;

/** Gives the entries of a matrix without a cluster. */
public interface FakeCell {
  MatrixEntry run(MatrixCell cell, long seed) throws InterruptedException;

  static Function<MatrixRun, Job<MatrixEntry>> jobs(FakeCell fake) {
    return run -> Job.of(run.toString(), run, () -> fake.run(run.cell(), run.seed()));
  }

  static void execute(Path directory, FakeCell fake, Consumer<String> log, MatrixPlan plan)
      throws InterruptedException {
    Lines lines = new Lines();
    new MatrixSession(lines.testbed(), new MatrixDirectory(directory), false, Instant.EPOCH)
        .execute(jobs(fake), plan, 1);
    lines.toString().lines().forEach(log);
  }
}
