package org.ordeal.suite.release;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunSpec;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.release.GateRequest.ResultPlaces;
import org.ordeal.suite.release.SecondOpinion.LogEngine;
import org.ordeal.suite.trial.JudgedRun;

/** Builds a gate for a test. Runs that {@link FakeRun} has written are believed, not judged. */
final class GateSetup {
  static final Path CASES = Path.of("src/test/resources/org/ordeal/suite/gate");

  private final Policy policy;
  @Nullable String system;
  @Nullable String baseline;
  List<String> only = List.of();
  UnaryOperator<String> digests = _ -> "aa11";
  Function<Path, JudgedRun> judge = FakeRun::judge;
  Supplier<LogEngine> knossos = SecondOpinion::knossos;
  Predicate<RunSpec> simulates = _ -> false;
  boolean onlyPlanned;
  String harness = "harness";

  GateSetup(Policy policy) {
    this.policy = policy;
  }

  /**
   * Reads a policy. Its defaults fit the runs of the tests, which have SYNC_FLUSH and no fault
   * disks.
   */
  static GateSetup of(String policy) {
    String defaults =
        policy.contains("defaults:") ? "" : "\ndefaults: {flush: sync, allow-untested: synced}";
    return new GateSetup(Policy.parse("policy.yaml", policy + defaults));
  }

  /** Returns a policy with one guarantee of these keys. */
  static GateSetup rule(String keys) {
    return of("guarantees: [{" + keys + "}]");
  }

  GateSetup against(Path results) {
    baseline = results.toString();
    return this;
  }

  GateSetup testing(String build) {
    system = build;
    return this;
  }

  ReleaseGate gate(Path store) {
    List<Path> results = Stream.of(store).filter(ReleaseGate::hasResults).toList();
    // The gate lists the failures that it finds in its store, and must leave the sources alone.
    Path writable =
        store.startsWith(System.getProperty("java.io.tmpdir")) ? store : Path.of("target/no-store");
    return new ReleaseGate(
        new GateRequest(
            policy,
            policy.only(only, null),
            system,
            baseline,
            new ResultPlaces(results, writable, onlyPlanned)),
        new GateEnvironment(
            digests,
            (_, _) -> {
              throw new UsageException("This test has no files.");
            },
            simulates,
            judge,
            () -> harness,
            LocalDate.parse("2026-12-18")),
        new SecondOpinion(knossos));
  }

  GateReport decide(Path store) {
    return gate(store).report();
  }

  /** Returns all that each row says which closes the gate. */
  List<String> refusals(Path store) {
    return decide(store).rows().stream()
        .filter(row -> row.verdict() != Verdict.PASS)
        .map(
            row ->
                "%s %s: %s %s".formatted(row.status().word, row.name(), row.text(), row.details()))
        .toList();
  }
}
