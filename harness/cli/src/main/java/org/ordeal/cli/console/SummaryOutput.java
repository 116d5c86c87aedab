package org.ordeal.cli.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryWriter;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.release.GateReport;
import org.ordeal.suite.release.ReleaseGate;
import org.ordeal.suite.release.ReleaseGate.Persistence;

/**
 * The progress and the summary of {@code gate}, {@code matrix} and {@code test}. The files are
 * replaced before the work begins, so that no earlier pass survives a command that is killed. For
 * one command.
 */
public final class SummaryOutput {
  private static final String RUNNING =
      "Not finished: the command is still running, or was killed.";
  private static final String INTERRUPTED = "Not finished: the command was interrupted.";

  private final Console console;
  private final Path directory;
  private final @Nullable Path markdown;
  private volatile Summary latest = Summary.empty("Ordeal");

  /**
   * Writes nothing yet.
   *
   * @param markdown a further file, to which the last summary is appended; null for none
   */
  public SummaryOutput(Console console, Path directory, @Nullable Path markdown) {
    this.console = console;
    this.directory = directory;
    this.markdown = markdown;
  }

  /** Returns a testbed that prints the stages and counters of each run. */
  public Testbed testbed() {
    return console.testbed().showing(console.progressOfManyRuns());
  }

  /**
   * Carries out a command, and returns its exit code. An exception is written into the summary and
   * thrown again. A wrong command line creates no directory.
   */
  public int around(IntSupplier command) {
    if (Files.exists(directory.resolve(SummaryWriter.PAGE))) {
      update(latest);
    }
    try {
      return command.getAsInt();
    } catch (RuntimeException | Error failed) {
      String why =
          failed instanceof OrdealException
              ? failed.getMessage()
              : "Ordeal has a defect; see its output.";
      try {
        if (!(failed instanceof UsageException) || Files.isDirectory(directory)) {
          write(latest.unfinished("Not finished: " + why), markdown);
        }
      } catch (RuntimeException unwritten) {
        failed.addSuppressed(unwritten);
      }
      throw failed;
    }
  }

  /** Writes the results so far. */
  public void update(Summary soFar) {
    latest = soFar;
    write(soFar.unfinished(RUNNING), null);
  }

  /**
   * Makes the results that a policy lacks, and updates the files now and then. Ctrl-C ends it with
   * the results so far, and with the exit code 2 unless a failure was found.
   *
   * @param command the command line, which each run records
   * @param conclusion gets the last decision, and gives the exit code
   */
  public int run(
      ReleaseGate gate,
      Persistence persistence,
      Shard share,
      Testbed testbed,
      List<String> command,
      Function<GateReport, ExitCode> conclusion) {
    update(latest);
    return console.interruptible(
        INTERRUPTED,
        () -> {
          try {
            gate.complete(
                persistence, share, testbed, command, soFar -> update(soFar.summary(_ -> RUNNING)));
          } catch (InterruptedException asked) {
            return print(
                gate.report()
                    .summary(_ -> RUNNING)
                    .unfinished(INTERRUPTED + " The same command continues."));
          }
          return conclusion.apply(gate.report());
        });
  }

  /** Returns a testbed that runs as many tries side by side as this machine can take. */
  public Testbed wholeMachine() {
    return testbed()
        .sideBySide(
            Runtime.getRuntime().availableProcessors(), Machine.availableMebibytes().orElse(0L));
  }

  /** Writes and prints the last summary, and returns the exit code of its verdict. */
  public ExitCode print(Summary summary) {
    latest = summary;
    console.progress().end();
    write(summary, markdown).lines().forEach(console::summary);
    console.verdict(summary.verdict(), summary.headline());
    console.summary("page " + directory.resolve(SummaryWriter.PAGE));
    return ExitCode.of(summary.verdict());
  }

  private SummaryWriter write(Summary summary, @Nullable Path appended) {
    SummaryWriter writer = new SummaryWriter(summary);
    try {
      writer.write(directory);
      if (appended != null) {
        writer.appendMarkdown(appended);
      }
      return writer;
    } catch (IOException e) {
      throw new EnvironmentException("The summary cannot be written: %s.".formatted(e), e);
    }
  }
}
