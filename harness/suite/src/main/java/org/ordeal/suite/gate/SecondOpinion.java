package org.ordeal.suite.gate;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.knossos.Knossos;
import org.ordeal.checks.knossos.KnossosMissingException;
import org.ordeal.checks.knossos.ReducedLog;
import org.ordeal.checks.linearizability.LinearizabilityCheck;
import org.ordeal.cluster.systems.KnossosJars;
import org.ordeal.history.CheckResult;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.typed.History;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;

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

  record Opinion(Status status, String message) {}

  private final Supplier<LogEngine> loader;
  private final Map<StoredRun, Opinion> opinions = new HashMap<>();
  private @Nullable LogEngine engine;

  /** Creates a comparison. The loader throws {@link EnvironmentException} if it cannot fetch. */
  SecondOpinion(Supplier<LogEngine> loader) {
    this.loader = loader;
  }

  /** Fetches and loads Knossos, which takes seconds. */
  static LogEngine knossos() {
    Knossos knossos = Knossos.load(KnossosJars.classPath(_ -> {}));
    return history -> knossos.check(history, "log", null, BUDGET);
  }

  /** Returns a result for each run that has a verdict; none unless the rule asks for Knossos. */
  List<RuleResult> evaluate(PolicyRule rule, BuildResults release) {
    Scope scope = rule.scope();
    if (!(rule instanceof RunRule ofRuns) || !scope.entry().flag(KEY).orElse(false)) {
      return List.of();
    }
    return Stream.concat(release.runs(scope).stream(), ofRuns.ownRuns(release))
        .distinct()
        .filter(run -> !run.is(Verdict.UNKNOWN))
        .map(
            run -> {
              Opinion opinion = opinions.computeIfAbsent(run.stored(), _ -> ask(run));
              return run.result(scope.entry().line(KEY), opinion.status, opinion.message);
            })
        .toList();
  }

  private Opinion ask(JudgedRun run) {
    CheckResult whole = run.results().checks().get(OWN_ENGINE.name());
    if (whole == null) {
      return new Opinion(Status.UNMET, "Knossos needs 'workload: linearizability'.");
    }
    try {
      engine = engine == null ? loader.get() : engine;
      HistorySource reduced =
          ReducedLog.of(
              History.of(HistorySource.of(new RunDirectory(run.stored().path()).history())));
      return compare(whole, OWN_ENGINE.check(reduced, BUDGET), engine.check(reduced));
    } catch (EnvironmentException offline) {
      return new Opinion(
          Status.OK,
          "Knossos could not be fetched, so only Ordeal's engine checked linearizability.");
    } catch (KnossosMissingException | IOException | HistoryFormatException broken) {
      return new Opinion(Status.UNMET, "Knossos could not run: " + broken.getMessage());
    }
  }

  /** Compares the check of a whole run with those of its reduced history. */
  static Opinion compare(CheckResult whole, CheckResult own, CheckResult other) {
    String answers = "Ordeal says that %s; %s.".formatted(own.reason(), other.reason());
    if (own.verdict() == Verdict.UNKNOWN || other.verdict() == Verdict.UNKNOWN) {
      return new Opinion(Status.UNMET, "The engines could not be compared. " + answers);
    }
    if (own.verdict() != other.verdict()) {
      return new Opinion(Status.FAIL, "The engines disagree; please report this run. " + answers);
    }
    if (own.verdict() == Verdict.FAIL
        && whole.verdict() == Verdict.PASS
        && whole.violations().isEmpty()
        && whole.waived().isEmpty()) {
      return new Opinion(
          Status.UNMET,
          "The run passed its check, but its reduced history is not linearizable; please report this run. "
              + answers);
    }
    return new Opinion(
        Status.OK,
        "Knossos agrees with Ordeal's engine: %,d operations are %slinearizable."
            .formatted(own.operations(), own.verdict() == Verdict.PASS ? "" : "not "));
  }
}
