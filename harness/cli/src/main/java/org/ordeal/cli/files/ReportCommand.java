package org.ordeal.cli.files;

import java.io.IOException;
import java.nio.file.Path;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.RunResults;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordeal report}: the reports of a run, written again. */
@Command(
    name = "report",
    description = "Rewrites report.html and junit.xml of a run.",
    footer = "  ordeal report store/latest")
public final class ReportCommand extends Subcommand {

  @Parameters(paramLabel = "RUN", description = "A run directory.")
  private Path run;

  @Override
  public Integer call() {
    RunDirectory stored = RunDirectory.existing(run);
    stored.info();
    stored.readResults();
    try {
      for (RunResults.Report report : RunResults.REPORTS) {
        report.write(stored.path());
      }
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The report of %s cannot be written: %s.".formatted(run, unwritable.getMessage()),
          unwritable);
    }
    out().println(stored.report());
    return 0;
  }
}
