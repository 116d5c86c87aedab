package org.ordeal.cli.files;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.knossos.KnossosMissingException;
import org.ordeal.checks.linearizability.Models;
import org.ordeal.cli.console.Subcommand;
import org.ordeal.cli.stores.StoreCheckOptions;
import org.ordeal.cluster.systems.KnossosJars;
import org.ordeal.findings.Labeller;
import org.ordeal.history.CheckResult;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.format.IndependentHistory;
import org.ordeal.history.text.Labeled;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.Headline;
import org.ordeal.runner.run.KilledRun;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.file.CheckRequest;
import org.ordeal.verdict.file.CheckRequest.CheckEngine;
import org.ordeal.verdict.file.FileCheck;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordeal check}. */
@Command(
    name = "check",
    description = {
      "Checks a broker's store for damage, a stored run again, or any history.",
      "A store is the storePathRootDir of Apache RocketMQ, or a copy. Give the replicas of one group together, the master first. Further folders of a commit log follow their store, and the brokers' property files may follow too. The release of --system starts on an overlay of each store; no store is written. Exit code 1 means damage, and 2 an untried store, unread parts or messages in doubt; see the how-to 'After an incident'.",
      "A history is a file in JSON lines, in Jepsen's EDN or its history.txt, plain or gzip, or a"
          + " directory with one, such as a run or a store of Jepsen's. Without --model, a run is checked again by the checks of its workload, and its"
          + " verdict is derived again."
    },
    footer = {
      "  ordeal check master/store slave/store --system 5.5.1",
      "  ordeal check broker.conf --system 5.1.4",
      "  ordeal check history.jsonl --model register",
      "  ordeal check store/latest",
      "  ordeal check store/latest --model log --json",
      "  ordeal check *.edn --model cas-register --engine both"
    })
public final class CheckCommand extends Subcommand {

  @Parameters(
      arity = "1..*",
      paramLabel = "STORE|RUN|FILE",
      description = "Stores, runs or histories.")
  private List<Path> inputs = List.of();

  @Option(
      names = "--model",
      paramLabel = "M",
      description =
          "register, cas-register, cas-register-strict (a failed cas says that the value differed),"
              + " fifo-queue, unordered-queue or log. Not"
              + " needed for a run.")
  private @Nullable String model;

  @Option(
      names = "--initial",
      paramLabel = "VALUE",
      description = "Initial value of a register, or first offset of a log.")
  private @Nullable String initial;

  @Option(
      names = "--independent",
      description = "Values are [key value] tuples, as written by jepsen.independent.")
  private boolean independent;

  @Option(
      names = "--unrecorded-reads",
      description = "A read that returned nil says nothing, as in Knossos' models.")
  private boolean unrecordedReads;

  @Option(
      names = "--engine",
      paramLabel = "E",
      description = "native, knossos or both. Default: ${DEFAULT-VALUE}.")
  private String engine = "native";

  @Option(
      names = "--budget",
      defaultValue = "30s",
      paramLabel = "TIME",
      description =
          "Time limit of each search for a linearization; then it is unknown. Default: ${DEFAULT-VALUE}.")
  private Duration budget = CheckBudget.DEFAULT_TIME;

  @Option(
      names = "--json",
      description =
          "Print one JSON object for each store or history, or for each check of a run and its verdict.")
  private boolean json;

  @Mixin private final StoreCheckOptions stores = new StoreCheckOptions();

  @Override
  public Integer call() throws IOException {
    PrintWriter out = out();
    String named = model;
    if (named != null && !Models.names().contains(named)) {
      throw UsageException.unknownName("model", named, Models.names());
    }
    try {
      if (named == null && stores.appliesTo(inputs)) {
        return checkStores(out).exitCode();
      }
      refuse("is for stores, not for histories", "--system", "--write-repair");
      if (named == null) {
        return recheck(out).exitCode();
      }
      CheckRequest request =
          new CheckRequest(
              files(),
              named,
              value(initial),
              engine(),
              this::resolveConventions,
              CheckBudget.ofTime(budget),
              engine() == CheckEngine.NATIVE ? null : KnossosJars.classPath(err()::println));
      List<String> unjudged = new ArrayList<>();
      Verdict worst = request.run(this::print, failure -> unjudged.add(message(failure)));
      unjudged.forEach(why -> err().println("ordeal: " + why));
      return unjudged.isEmpty() ? worst.exitCode() : ExitCode.USAGE.number();
    } catch (IOException
        | HistoryFormatException
        | IllegalArgumentException
        | UncheckedIOException e) {
      throw new UsageException(message(e));
    } catch (KnossosMissingException e) {
      throw new EnvironmentException(String.valueOf(e.getMessage()));
    }
  }

  private void print(FileCheck answer) {
    out().print(json ? answer.json() + System.lineSeparator() : answer.text());
    out().flush();
  }

  private static String message(Throwable failure) {
    String text = String.valueOf(failure.getMessage());
    String message =
        switch (failure) {
          case NoSuchFileException missing -> "There is no file " + text;
          case AccessDeniedException denied -> "The file " + text + " may not be read";
          case IOException unreadable -> "Cannot read " + text;
          case UncheckedIOException unreadable -> "A history cannot be read: " + text;
          default -> text;
        };
    return message.endsWith(".") ? message : message + ".";
  }

  private Verdict checkStores(PrintWriter out) throws IOException {
    refuse(
        "is for histories, not for stores",
        "--initial",
        "--independent",
        "--unrecorded-reads",
        "--engine",
        "--budget");
    return stores.check(inputs, json, out, err());
  }

  /** Checks runs again, each with the checks of its workload. */
  private Verdict recheck(PrintWriter out) throws IOException {
    if (initial != null || independent || unrecordedReads || engine() != CheckEngine.NATIVE) {
      throw new UsageException(
          "--initial, --independent, --unrecorded-reads and --engine need --model.");
    }
    List<RunDirectory> runs = new ArrayList<>();
    for (Path input : inputs) {
      if (Files.isRegularFile(input)) {
        throw new UsageException(
            "%s is a history: give --model. (Only a run directory needs none.)".formatted(input));
      }
      runs.add(RunDirectory.existing(input));
    }
    Verdict worst = Verdict.PASS;
    for (RunDirectory run : runs) {
      Judge judge = judge(run);
      Results judgement = Labeller.of(judge).label(judge.judgeOrRefuse(CheckBudget.ofTime(budget)));
      List<CheckResult> results = new ArrayList<>(new TreeMap<>(judgement.checks()).values());
      if (json) {
        results.add(verdict(judgement));
      }
      for (CheckResult result : results) {
        print(new FileCheck(run.history().toString(), result.check(), List.of(result)));
      }
      if (!json) {
        out.println(
            "%s: %s: %s".formatted(run.path(), judgement.verdict().label(), judgement.reason()));
        Headline.labels(judgement).forEach(out::println);
        Headline.warnings(judgement).forEach(out::println);
        if (judgement.verdict() == Verdict.PASS) {
          out.println(Headline.of(judgement).line());
        }
        judgement.acknowledgements().lines().forEach(out::println);
      }
      out.flush();
      worst = worst.and(judgement.verdict());
    }
    return worst;
  }

  private Judge judge(RunDirectory run) throws IOException {
    Optional<History> recorded = KilledRun.history(run);
    if (recorded.isPresent()) {
      err()
          .printf(
              "%s has not come to its end: judging the %,d events in the files of its clients.%n",
              run.path(), recorded.get().positions().count());
      return Judge.of(run, recorded.get());
    }
    if (!Files.isRegularFile(run.history())) {
      throw new UsageException(
          "The run %s has no history.jsonl: %s."
              .formatted(
                  run.path(),
                  Files.exists(run.results())
                      ? "it is an excerpt, which cannot be judged again ('ordeal show' shows its results)"
                      : "it ended before anything was recorded"));
    }
    return Judge.of(run);
  }

  /** Returns the verdict of a run beside its checks: these may all pass, and prove nothing. */
  private static CheckResult verdict(Results judgement) {
    return new CheckResult(
        "verdict",
        judgement.verdict(),
        judgement.reason(),
        judgement.checks().values().stream().mapToLong(CheckResult::operations).max().orElse(0),
        judgement.checks().values().stream().mapToDouble(CheckResult::seconds).sum(),
        Map.of(),
        List.of(),
        Map.of());
  }

  private HistorySource resolveConventions(HistorySource file) {
    HistorySource keyed = independent ? IndependentHistory.of(file) : file;
    return unrecordedReads ? keyed.withUnrecordedReads() : keyed;
  }

  private CheckEngine engine() {
    return UsageException.named(
        "engine", Labeled.spelling(engine), List.of(CheckEngine.values()), CheckEngine::label);
  }

  /** Parses a value: a whole number becomes a number, everything else stays text. */
  private static @Nullable Object value(@Nullable String text) {
    return text == null ? null : Objects.requireNonNullElse(Longs.tryParse(text), text);
  }

  private List<Path> files() {
    return inputs.stream()
        .map(input -> Files.isDirectory(input) ? historyOf(input) : input)
        .toList();
  }

  private static Path historyOf(Path run) {
    for (String name : List.of("history.jsonl", "history.edn", "history.txt")) {
      for (String file : List.of(name, name + ".gz")) {
        if (Files.exists(run.resolve(file))) {
          return run.resolve(file);
        }
      }
    }
    throw new UsageException(
        "The directory "
            + run
            + " has no history.jsonl, as a run has, and no history.edn or history.txt, as a store of"
            + " Jepsen's has.");
  }
}
