package org.ordeal.cli.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.live.pages.StoreServer;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.Pruning;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.ReportWriter;
import org.ordeal.reports.StoreIndex;
import org.ordeal.runner.run.RunResults;
import org.ordeal.runner.run.RunResults.ReportStep;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal show}: the store, or one run, as web pages. */
@Command(
    name = "show",
    description = "Serves the stored runs as web pages, or prunes them.",
    footer = {"  ordeal show", "  ordeal show store/latest", "  ordeal show --prune 20"})
public final class ShowCommand extends Subcommand {

  @Parameters(
      paramLabel = "RUN",
      arity = "0..1",
      description = "A run, or a folder with runs at any depth. Default: the store.")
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
      description = "Write the reports of RUN again, print the path of its page and exit.")
  private boolean rewrite;

  @Option(
      names = "--prune",
      paramLabel = "N",
      description =
          "Delete all but N runs and exit: passed runs first, failed runs last, the oldest first."
              + " Runs of a matrix lose only their nodes' files. Audits, unfinished and renamed runs stay.")
  private @Nullable Integer keep;

  @Option(names = "--dry-run", description = "With --prune: print what would be deleted.")
  private boolean dryRun;

  private int prune(int kept) {
    if (kept < 0 || run != null || rewrite || !Files.isDirectory(store.path())) {
      throw new UsageException(
          "--prune takes the number of runs to keep, and a --store that exists; no RUN.");
    }
    try {
      List<Pruning> plan = Pruning.plan(store.path(), kept);
      for (Pruning each : plan) {
        if (!dryRun) {
          FileTree.delete(each.target());
        }
        out()
            .printf(
                "%s %s (%s)%n",
                dryRun ? "would delete" : "deleted", each.target(), each.verdict().label());
      }
      if (plan.isEmpty()) {
        out().println("There is nothing to delete.");
      } else if (plan.stream()
          .anyMatch(each -> each.verdict() != Verdict.PASS && !each.indexed())) {
        out().println("Some of these runs did not pass. A gate does not see a deleted run.");
      }
      return 0;
    } catch (IOException | UncheckedIOException failed) {
      throw new EnvironmentException(
          "%s cannot be pruned: %s.".formatted(store.path(), failed), failed);
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    if (keep != null) {
      return prune(keep);
    }
    refuse("needs --prune", "--dry-run");
    if (rewrite) {
      if (run == null) {
        throw new UsageException(
            "--rewrite needs a run, as in 'ordeal show store/latest --rewrite'.");
      }
      out().println(writeReports(run));
      if (!Files.exists(new RunDirectory(run).history())) {
        err().println("This is an excerpt of a run: without a history, its report has no charts.");
      }
      return 0;
    }
    boolean hasPage = run != null && Files.exists(run.resolve(ReportWriter.PAGE));
    boolean isRun = run != null && !hasPage && StoreIndex.isRun(run);
    if (run != null && (isRun || !Files.isDirectory(run))) {
      RunDirectory stored = RunDirectory.existing(run);
      stored.info();
      stored.readResults(); // Says now what is wrong with it; the server makes the page.
    }
    try (StoreServer server = StoreServer.start(run == null ? store.path() : run, port)) {
      out().println(server.address() + (hasPage || isRun ? ReportWriter.PAGE : ""));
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
      for (ReportStep report : RunResults.REPORTS) {
        report.write(stored.path(), HistorySource.of(stored.history()));
      }
    } catch (IOException unwritable) {
      throw new EnvironmentException(
          "The report of %s cannot be written: %s.".formatted(run, unwritable.getMessage()),
          unwritable);
    }
    return stored.report();
  }
}
