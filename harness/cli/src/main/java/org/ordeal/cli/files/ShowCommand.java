package org.ordeal.cli.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.live.pages.StoreServer;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.runner.run.RunResults;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal show}: the store, or one run, as web pages. */
@Command(
    name = "show",
    description = "Serves the stored runs, or one run's report, as web pages.",
    footer = {"  ordeal show", "  ordeal show store/latest"})
public final class ShowCommand extends Subcommand {

  @Parameters(
      paramLabel = "RUN",
      arity = "0..1",
      description = "A directory with a report. Default: the list of all runs.")
  private @Nullable Path run;

  @Mixin private StoreOption store;

  @Option(
      names = "--port",
      paramLabel = "N",
      defaultValue = "8137",
      description = "Port on loopback, 0 for any free port. Default: ${DEFAULT-VALUE}.")
  private int port;

  @Option(
      names = "--rewrite",
      description = "Write report.html and junit.xml of RUN again, print the path and exit.")
  private boolean rewrite;

  @Override
  public Integer call() throws InterruptedException {
    if (rewrite) {
      if (run == null) {
        throw new UsageException(
            "--rewrite needs a run, as in 'ordeal show store/latest --rewrite'.");
      }
      out().println(writeReports(run));
      return 0;
    }
    if (run != null && !Files.exists(run.resolve("report.html"))) {
      writeReports(run);
    }
    try (StoreServer server = StoreServer.start(run == null ? store.path() : run, port)) {
      out().println(server.address() + (run == null ? "" : "report.html"));
      out().println("Open this address in a browser. Press Ctrl-C to stop.");
      new CountDownLatch(1).await();
    }
    return 0;
  }

  /** Writes the reports of a run, and returns the path of its page. */
  private static Path writeReports(Path run) {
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
    return stored.report();
  }
}
