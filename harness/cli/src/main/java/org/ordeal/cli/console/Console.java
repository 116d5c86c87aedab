package org.ordeal.cli.console;

import java.io.PrintWriter;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Results;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.store.Documents;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Output of a run: results to standard output, progress to standard error. With JSON, standard
 * output carries nothing but JSON. Safe for use by several threads.
 */
public final class Console {

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean json;
  private final ConsoleProgress progress;
  private final VerdictColour colour;

  private Console(PrintWriter out, PrintWriter err, boolean json, boolean terminal) {
    this.out = out;
    this.err = err;
    this.json = json;
    this.progress = new ConsoleProgress(err, terminal);
    this.colour =
        VerdictColour.of(
            json ? terminal : Boolean.getBoolean("ordeal.terminal.out"),
            System.getenv("NO_COLOR"),
            System.getenv("TERM"));
  }

  /**
   * Returns whether progress goes to a terminal is the launcher's to know: a JVM cannot tell it of
   * standard error.
   */
  public static Console of(CommandSpec spec, boolean json) {
    return new Console(
        spec.commandLine().getOut(),
        spec.commandLine().getErr(),
        json,
        Boolean.getBoolean("ordeal.terminal"));
  }

  public Progress progress() {
    return progress;
  }

  public void say(String line) {
    progress.say(line);
  }

  /** Prints the first line of every run. */
  public void seed(long seed, SystemTraits system) {
    (json ? err : out).println("seed %d, on %s".formatted(seed, system.title()));
  }

  public void result(String text) {
    out.println(text);
  }

  /** The last lines of a run. */
  public void outcome(RunOutcome outcome, boolean interrupted) {
    progress.end();
    Results results = outcome.results();
    PrintWriter lines = json ? err : out;
    if (interrupted && outcome.exitCode() == ExitCode.INCONCLUSIVE) {
      lines.println(
          "The run was interrupted before it was complete; its results so far are kept (exit code %d)."
              .formatted(outcome.exitCode().number()));
    }
    lines.println();
    lines.println("%s: %s".formatted(colour.name(results.verdict()), results.reason()));
    results.notes().forEach(note -> lines.println("note: " + note.sentence()));
    MessageCounts messages = results.messages();
    lines.println(
        "acknowledged %d of %d: served by every replica %d, by some %d, unreadable %d, lost %d, undecided %d"
            .formatted(
                messages.acknowledged(),
                messages.attempted(),
                messages.served(),
                messages.partlyServed(),
                messages.unreadable(),
                messages.lost(),
                messages.undecided()));
    if (results.followerOnly() > 0) {
      lines.println(
          "of those served by some, the leader lacks %d".formatted(results.followerOnly()));
    }
    lines.println(
        "duplicated %d, recovered %d, failed %d, indeterminate %d"
            .formatted(
                messages.duplicated(),
                messages.recovered(),
                messages.failed(),
                messages.indeterminate()));
    lines.println(
        "faults %d, with evidence %d"
            .formatted(
                results.faults().size(), results.faults().stream().filter(f -> f.took()).count()));
    boolean report = java.nio.file.Files.exists(outcome.directory().report());
    lines.println(
        "%s %s"
            .formatted(
                report ? "report" : "results",
                report ? outcome.directory().report() : outcome.directory().results()));
    if (json) {
      out.println(Documents.text(results));
    }
  }
}
