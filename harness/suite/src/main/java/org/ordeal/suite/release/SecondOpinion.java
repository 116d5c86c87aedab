package org.ordeal.suite.release;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.knossos.BlamedPart;
import org.ordeal.checks.knossos.Knossos;
import org.ordeal.checks.knossos.KnossosMissingException;
import org.ordeal.checks.knossos.ReducedLog;
import org.ordeal.checks.linearizability.LinearizabilityCheck;
import org.ordeal.cluster.systems.KnossosJars;
import org.ordeal.gate.RuleCheck;
import org.ordeal.gate.Standing;
import org.ordeal.history.CheckResult;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.suite.policy.GuaranteeRule.KnossosUse;
import org.ordeal.suite.trial.JudgedRun;
import org.ordeal.suite.trial.JudgedRuns;

/**
 * Compares Ordeal's engine for linearizability with Knossos, on the {@link ReducedLog} of each run
 * of a rule with {@code knossos: true}. Checks each run once. Not thread-safe.
 */
final class SecondOpinion {

  static final String KEY = "knossos";

  private static final CheckBudget BUDGET = CheckBudget.ofTime(Duration.ofMinutes(3));
  private static final LinearizabilityCheck OWN_ENGINE = new LinearizabilityCheck.Log();

  /** Another engine for histories of logs. */
  interface LogEngine {
    CheckResult check(HistorySource history) throws IOException;
  }

  private final Supplier<LogEngine> loader;
  private final Map<List<Object>, RuleCheck> opinions = new HashMap<>();
  private @Nullable LogEngine engine;
  private @Nullable String whyMissing;

  /** Creates a comparison. The loader throws {@link EnvironmentException} if it cannot fetch. */
  SecondOpinion(Supplier<LogEngine> loader) {
    this.loader = loader;
  }

  /** Fetches and loads Knossos, which takes seconds. */
  static LogEngine knossos() {
    Knossos knossos = Knossos.load(KnossosJars.classPath(_ -> {}));
    return history -> knossos.check(history, "log", null, BUDGET);
  }

  /** Returns why Knossos could not be fetched; empty unless that was tried in vain. */
  Optional<String> whyMissing() {
    return Optional.ofNullable(whyMissing);
  }

  /** Returns the result for one run. */
  RuleCheck check(Path run, JudgedRuns runs, KnossosUse use) {
    return opinions.computeIfAbsent(List.of(run, use), _ -> ask(runs.of(run), use));
  }

  private RuleCheck ask(JudgedRun run, KnossosUse use) {
    CheckResult whole = run.results().checks().get(OWN_ENGINE.name());
    if (whole == null) {
      return new RuleCheck(KEY, Standing.UNDECIDED, "Knossos needs 'workload: linearizability'.");
    }
    try {
      engine = engine == null ? loader.get() : engine;
      HistorySource reduced =
          ReducedLog.of(History.of(HistorySource.of(run.directory().history())));
      CheckResult own = OWN_ENGINE.check(reduced, BUDGET);
      // Knossos refutes a long history only by an exhaustive search, so it gets the blamed part.
      return compare(
          whole,
          own,
          engine.check(own.verdict() == Verdict.FAIL ? BlamedPart.of(reduced, BUDGET) : reduced));
    } catch (EnvironmentException offline) {
      whyMissing = String.valueOf(offline.getMessage());
      return new RuleCheck(
          KEY,
          use == KnossosUse.REQUIRED ? Standing.UNDECIDED : Standing.SKIPPED,
          "Knossos did not run, so only Ordeal's engine checked linearizability.");
    } catch (KnossosMissingException | IOException | HistoryFormatException broken) {
      return new RuleCheck(
          KEY, Standing.UNDECIDED, "Knossos could not run: " + broken.getMessage());
    }
  }

  /** Compares the check of a whole run with those of its reduced history. */
  static RuleCheck compare(CheckResult whole, CheckResult own, CheckResult other) {
    String answers = "Ordeal says that %s; %s.".formatted(own.reason(), other.reason());
    if (own.verdict() == Verdict.UNKNOWN || other.verdict() == Verdict.UNKNOWN) {
      return new RuleCheck(
          KEY, Standing.UNDECIDED, "The engines could not be compared. " + answers);
    }
    if (own.verdict() != other.verdict()) {
      return new RuleCheck(
          KEY, Standing.BROKEN, "The engines disagree; please report this run. " + answers);
    }
    if (own.verdict() == Verdict.FAIL
        && whole.verdict() == Verdict.PASS
        && whole.violations().isEmpty()
        && whole.waived().isEmpty()) {
      return new RuleCheck(
          KEY,
          Standing.UNDECIDED,
          "The run passed its check, but its reduced history is not linearizable; please report this run. "
              + answers);
    }
    return new RuleCheck(
        KEY,
        Standing.KEPT,
        "Knossos agrees with Ordeal's engine: %,d operations are %slinearizable."
            .formatted(own.operations(), own.verdict() == Verdict.PASS ? "" : "not "));
  }
}
