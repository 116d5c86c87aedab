package org.ordeal.cli.console;

import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.settings.NodeNames;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.OrdealException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.Headline;
import org.ordeal.reports.ReportWriter;
import org.ordeal.reports.WritesAfterFault;
import org.ordeal.reports.html.Figures;
import org.ordeal.runner.run.Interruption;
import org.ordeal.runner.run.Progress;
import org.ordeal.runner.run.RunOutcome;
import org.ordeal.suite.Job;
import org.ordeal.suite.Testbed;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Output of a run: results to standard output, progress to standard error. With JSON, standard
 * output carries nothing but JSON. Safe for use by several threads.
 */
public final class Console {

  /** Time in which an interrupted run must stop its nodes and judge what is known. */
  private static final long CLEAN_STOP_SECONDS = 60;

  private static final int COLUMNS = 100;

  /** Reasons of failed sends that short output names. */
  private static final int BRIEF_REASONS = 3;

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean json;
  private final ConsoleProgress progress;
  private final VerdictColour colour;
  private final Interruption interruption = new Interruption();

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

  /** Returns the console of a command. The launcher tells whether standard error is a terminal. */
  public static Console of(CommandSpec spec, boolean json) {
    return new Console(
        spec.commandLine().getOut(),
        spec.commandLine().getErr(),
        json,
        Boolean.getBoolean("ordeal.terminal"));
  }

  /** Chooses between all that a run has to say, which is the default, and a short answer. */
  public Console verbose(boolean wanted) {
    progress.brief = !wanted;
    return this;
  }

  /** Prints the user's names of brokers from now on, except in JSON. */
  public void naming(NodeNames names) {
    progress.names = names;
  }

  /**
   * Returns the progress of a command with many runs: stages, counters and each round's verdict.
   */
  Progress progressOfManyRuns() {
    progress.details = false;
    return progress;
  }

  public Progress progress() {
    return progress;
  }

  /** Prints a line of progress. */
  public void log(String line) {
    progress.log(line);
  }

  /** Prints the first line of every run. */
  public void seed(long seed, SystemTraits system) {
    (json ? err : out).println("seed %d, on %s".formatted(seed, system.title()));
  }

  /** Prints a result. */
  public void result(String text) {
    out.println(text);
  }

  /** Prints a verdict and its reason, after an empty line. */
  public void verdict(Verdict verdict, String reason) {
    summary("%n%s: %s".formatted(colour.name(verdict), reason));
  }

  /** Prints a line of the result that is no JSON. */
  public void summary(String line) {
    (json ? err : out).println(progress.names.in(line));
  }

  /** Prints text of the result, which short output wraps. */
  public void paragraph(String text) {
    (json ? err : out).println(wrapped(text));
  }

  private String wrapped(String text) {
    return folded(progress.names.in(text));
  }

  private String folded(String named) {
    return progress.brief
        ? named.replaceAll(
            "(?m)(?:^|\\G)(?=.{%d})(.{1,%d}|\\S+) ".formatted(COLUMNS - 1, COLUMNS - 2), "$1\n  ")
        : named;
  }

  /** Prints the last lines of a run, and returns its exit code. */
  public ExitCode outcome(RunOutcome outcome) {
    progress.end();
    Results results = outcome.results();
    RunDirectory run = outcome.directory();
    PrintWriter lines = json ? err : out;
    lines.println();
    faults(results);
    results.acknowledgements().lines().forEach(this::paragraph);
    paragraph(sends(results.messages()));
    results.failedSends().stream()
        .limit(progress.brief ? BRIEF_REASONS : Long.MAX_VALUE)
        .forEach(why -> paragraph("%7d %s".formatted(why.getValue(), why.getKey())));
    if (!run.info().spec().cluster().simulated()) {
      Figures.deliveries(results.deliveries()).ifPresent(this::paragraph);
    }
    ReportWriter.observations(run.path()).forEach(line -> paragraph("also seen: " + line));
    if (!progress.brief) {
      evidence(results, run.info());
    }
    results.notes().stream()
        .filter(note -> note.kind() != NoteKind.REMEDY) // It ends the headline.
        .forEach(note -> paragraph("note: " + note.message()));
    if (interruption.asked() && outcome.exitCode() == ExitCode.INCONCLUSIVE) {
      lines.println(
          "The run was interrupted before it was complete; its results so far are kept (exit code %d)."
              .formatted(outcome.exitCode().number()));
    }
    lines.println();
    answer(results);
    if (progress.brief && results.failures().stream().anyMatch(Results.Failure::isNew)) {
      lines.println("What to do: find the cause in the report. This command repeats the run:");
      lines.println("  ordeal run --spec " + shown(run.path()));
    }
    lines.println(
        Files.exists(run.report())
            ? "report " + shown(run.report())
            : "results " + shown(run.results()));
    if (json) {
      out.println(Documents.text(results));
    }
    return outcome.exitCode();
  }

  private Path shown(Path file) {
    Path here = Path.of("").toAbsolutePath();
    return progress.brief && file.startsWith(here) ? here.relativize(file) : file;
  }

  /** Prints an aligned line for each fault; the table of acknowledgements sums up the holds. */
  private void faults(Results results) {
    List<WritesAfterFault> writes = WritesAfterFault.of(results);
    int width = results.proven().stream().mapToInt(proof -> title(proof).length()).max().orElse(0);
    for (FaultProof proof : results.proven()) {
      if (proof.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS)) {
        continue;
      }
      WritesAfterFault after = writes.get(proof.number());
      String verdict = after.fault().tookEffect() ? proof.verdict().label() : "not tested";
      String line =
          ("fault %2d  %-" + width + "s  %-10s  %s")
              .formatted(proof.number() + 1, title(proof), verdict, after.description());
      (json ? err : out).println(coloured(folded(line.strip()), proof.verdict()));
      if (!progress.brief && !results.reason().contains(proof.message())) {
        summary("  " + proof.message());
      } else if (progress.brief
          && results.verdict() == Verdict.PASS
          && proof.verdict() == Verdict.UNKNOWN) {
        paragraph("  " + proof.message());
      }
    }
  }

  private String title(FaultProof proof) {
    List<String> nodes = proof.nodes().stream().map(FaultProof.Hit::node).toList();
    return proof.fault()
        + " "
        + (nodes.size() > 3 ? nodes.size() + " nodes" : progress.names.in(String.join(",", nodes)))
        + (nodes.size() == 1 && proof.hitLeader() ? " (master)" : "");
  }

  private String coloured(String text, Verdict verdict) {
    return text.replaceFirst("(?<=^| {2})" + verdict.label(), colour.name(verdict));
  }

  /** Prints the verdict and each kind of failure; short output has only the remedy of the worst. */
  private void answer(Results results) {
    List<Headline> headlines = Headline.all(results);
    // The loss is the news, so no "pass" stands before it.
    String verdict = results.hasPermittedLoss() ? "" : results.verdict().label() + ": ";
    String first = verdict + headlines.getFirst().line();
    (json ? err : out).println(coloured(wrapped(first), results.verdict()));
    headlines.getFirst().label().ifPresent(this::paragraph);
    for (Headline other : headlines.subList(1, headlines.size())) {
      paragraph("also: " + (progress.brief ? other.brief() : other.line()));
      other.label().filter(_ -> !progress.brief).ifPresent(this::paragraph);
    }
    Headline.warnings(results).forEach(line -> (json ? err : out).println(progress.names.in(line)));
    if (!progress.brief
        || (results.verdict() == Verdict.UNKNOWN && results.inconclusive().isEmpty())) {
      paragraph(results.reason());
    } else {
      results.loggedDefects().forEach(this::paragraph);
    }
    if (results.verdict() == Verdict.FAIL
        || (progress.brief && results.verdict() == Verdict.UNKNOWN)) {
      // If all acknowledgements were violated, none has held: the failure says that already.
      boolean violated = results.obligations().count(ObligationState.VIOLATED) > 0;
      results.inconclusive().stream()
          .filter(why -> !(violated && why.kind() == InconclusiveReason.Kind.NOTHING_AT_STAKE))
          .forEach(why -> paragraph("unknown: " + why.message()));
    }
  }

  private void evidence(Results results, RunInfo info) {
    results.obligations().lines().forEach(line -> summary("  " + line));
    Figures.exposure(results.exposure()).forEach(this::summary);
    if (!info.spec().cluster().tuned() || info.spec().cluster().proxies() > 0) {
      info.changes().forEach(this::summary);
    } else if (!info.changes().isEmpty()) {
      summary("Brokers and clients were tuned, as the report lists; --defaults turns that off.");
    }
  }

  /** Says how the sends ended. A refused send is no failure of the run, and must not read so. */
  private static String sends(MessageCounts sends) {
    long unclear = sends.indeterminate() + sends.weaker();
    return "%d sends: %d acknowledged".formatted(sends.attempted(), sends.acknowledged())
        + (sends.failed() == 0 ? "" : ", %d refused".formatted(sends.failed()))
        + (unclear == 0 ? "" : ", %d without a clear answer".formatted(unclear))
        + (sends.duplicated() == 0 ? "" : "; %d stored twice".formatted(sends.duplicated()));
  }

  /** Returns the signal that Ctrl-C gives within {@link #interruptible}. */
  public Interruption interruption() {
    return interruption;
  }

  /** Returns a testbed that prints to this console, and stops on Ctrl-C. */
  public Testbed testbed() {
    return new Testbed(this::log, interruption);
  }

  /**
   * Does work that Ctrl-C ends cleanly: it asks the work to stop, and waits for it.
   *
   * @param interrupted the sentence for work that stopped without a result
   * @return the exit code of the work; 2 where it has none
   */
  public int interruptible(String interrupted, Job.Interruptible<ExitCode> work) {
    CountDownLatch done = new CountDownLatch(1);
    AtomicInteger code = new AtomicInteger(ExitCode.INCONCLUSIVE.number());
    Thread hook =
        new Thread(
            () -> {
              interruption.stop();
              log("Stopping the nodes; the results so far are kept...");
              try {
                if (!done.await(CLEAN_STOP_SECONDS, TimeUnit.SECONDS)) {
                  log("The run did not stop within %d s.".formatted(CLEAN_STOP_SECONDS));
                }
              } catch (InterruptedException again) {
                Thread.currentThread().interrupt();
              }
              // The JVM would end with 130, whatever was found.
              Runtime.getRuntime().halt(code.get());
            },
            "ordeal-interrupt");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      ExitCode result = work.run();
      code.set(result.number());
      return result.number();
    } catch (InterruptedException asked) {
      log(interrupted);
      return ExitCode.INCONCLUSIVE.number();
    } catch (OrdealException refused) {
      code.set(refused.exitCode().number());
      throw refused;
    } finally {
      done.countDown();
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException alreadyEnding) {
        // The hook is what ends the JVM now.
      }
    }
  }
}
