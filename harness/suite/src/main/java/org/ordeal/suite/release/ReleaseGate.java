package org.ordeal.suite.release;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import com.google.common.collect.HashMultimap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.gate.GateDecision;
import org.ordeal.gate.GatePlan.BaselineSource;
import org.ordeal.gate.RuleCheck;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.PropertyCheck;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.ledger.ResultScan;
import org.ordeal.suite.ledger.SearchFailure;
import org.ordeal.suite.ledger.StoredTry;
import org.ordeal.suite.policy.PlanContext;
import org.ordeal.suite.policy.Policy;
import org.ordeal.suite.policy.PolicyRule;
import org.ordeal.suite.policy.ScenarioRule;
import org.ordeal.suite.policy.Scope;
import org.ordeal.suite.release.BuildGate.BaselineBuild;
import org.ordeal.suite.trial.BuildName;

/**
 * Judges the stored tries of a build by a policy, and makes those that are missing. For one command
 * and one thread.
 */
public final class ReleaseGate {

  /** The name in missing work where nothing tells the system. */
  private static final String ANY_SYSTEM = "SYSTEM";

  private static final String NAME_A_RELEASE =
      "Name your last release, or a folder with only its results.";

  static final String OUT_OF_TIME =
      "The time did not suffice for the missing results. The same command continues.";

  private final GateRequest request;
  private final GateEnvironment environment;
  private final List<StoredTry> stored;
  private final List<SearchFailure> searched;
  private final RuleChecks checks;
  private final SecondOpinion knossos;

  /** One for each system that the rules name. */
  private final List<BuildGate> builds = new ArrayList<>();

  private final List<String> remarks = new ArrayList<>();
  private @Nullable TimeLimit limit;

  /** By the directory of a try. */
  private final Map<String, Boolean> changedCode = new HashMap<>();

  private Function<List<Path>, @Nullable LineCoverage> coverage = _ -> null;

  /**
   * Plans the rules, and reads the stored results.
   *
   * @throws UsageException if a directory has no result, there is no such build, or no machine can
   *     meet a rule
   */
  public ReleaseGate(GateRequest request, GateEnvironment environment) {
    this(request, environment, new SecondOpinion(SecondOpinion::knossos));
  }

  ReleaseGate(GateRequest request, GateEnvironment environment, SecondOpinion knossos) {
    this.request = request;
    this.environment = environment;
    this.knossos = knossos;
    checks = new RuleChecks(request.policy(), knossos);
    baselineDirectory().ifPresent(this::requireOtherResults);
    List<Path> directories =
        Stream.concat(request.places().results().stream(), baselineDirectory().stream()).toList();
    for (Path path : directories) {
      if (!hasResults(path)) {
        throw new UsageException("There is no run at or below %s.".formatted(path));
      }
    }
    requireGuaranteeOfSystem();
    stored = StoredTry.below(directories);
    searched = SearchFailure.below(request.places().results());
    Map<BuildName, List<PolicyRule>> byBuild =
        request.asked().stream()
            .collect(
                groupingBy(
                    rule -> build(rule.scope().system()), LinkedHashMap::new, Collectors.toList()));
    byBuild.forEach((build, rules) -> builds.add(load(build, rules)));
  }

  /** Returns whether there is a result or a ledger at or below a path. */
  public static boolean hasResults(Path path) {
    return Files.isDirectory(path) && !ResultScan.of(List.of(path)).isEmpty();
  }

  private Optional<Path> baselineDirectory() {
    return Optional.ofNullable(request.baseline())
        .filter(name -> !Policy.isSystem(name))
        .map(Path::of);
  }

  /** The judged store also has the builds that a gate has rejected, and those are no baseline. */
  private void requireOtherResults(Path baseline) {
    if (baseline.toString().isBlank()) {
      throw new UsageException(Policy.EMPTY_BASELINE);
    }
    if (Files.notExists(baseline)) {
      throw new UsageException(
          "The baseline '%s' is neither a folder of results nor a system, such as rocketmq:5.5.1 or dist:DIR."
              .formatted(baseline));
    }
    List<Path> results = request.places().results();
    for (Path judged : results.isEmpty() ? List.of(request.places().store()) : results) {
      boolean holds = BuildGate.real(judged).startsWith(BuildGate.real(baseline));
      boolean inside = BuildGate.real(baseline).startsWith(BuildGate.real(judged));
      if (holds || (inside && !baseline.endsWith(ResultScan.BASELINE))) {
        throw new UsageException(
            "The baseline '%s' %s %s, which is being judged. %s"
                .formatted(baseline, holds ? "holds" : "is a part of", judged, NAME_A_RELEASE));
      }
    }
  }

  private void requireGuaranteeOfSystem() {
    String system = request.system();
    List<PolicyRule> guarantees = request.asked().stream().filter(PolicyRule::isGuarantee).toList();
    if (system != null
        && (guarantees.isEmpty() ? request.asked() : guarantees)
            .stream().noneMatch(rule -> Scope.names(rule.scope().system(), system))) {
      throw new UsageException(
          "No guarantee of %s that was asked for is about %s. Remove 'system' from the rules."
              .formatted(request.policy().name(), system));
    }
  }

  /** Returns the build that a rule on a system is judged by. */
  private BuildName build(String ofRule) {
    String system = request.system();
    if (system != null) {
      return present(Scope.names(ofRule, system) ? system : ofRule);
    }
    return newest(
            one ->
                isAmong(one, request.places().results())
                    && !one.isOfBaseline()
                    && Scope.names(ofRule, one.system()))
        .findFirst()
        .orElse(new BuildName(ofRule.isEmpty() ? ANY_SYSTEM : ofRule, ""));
  }

  /** Returns the builds of some tries, the one with the newest try first. */
  private Stream<BuildName> newest(Predicate<StoredTry> wanted) {
    Set<String> seen = new HashSet<>();
    return stored.reversed().stream()
        .filter(one -> one.build() != null && wanted.test(one))
        .map(one -> new BuildName(one.system(), String.valueOf(one.build())))
        .filter(one -> seen.add(one.digest().isEmpty() ? one.system() : one.digest()));
  }

  /** A link may lead out of a directory, so a try is in it unless it is in the baseline's alone. */
  private boolean isAmong(StoredTry one, List<Path> results) {
    return results.stream().anyMatch(path -> isBelow(one, path))
        || baselineDirectory().stream().noneMatch(path -> isBelow(one, path));
  }

  private static boolean isBelow(StoredTry one, Path directory) {
    try {
      return one.directory().startsWith(directory.toRealPath());
    } catch (IOException gone) {
      return false;
    }
  }

  /** Returns the build that a system's files are now. */
  private BuildName present(String system) {
    if (system.strip().endsWith(":")) {
      throw new UsageException(
          "'%s' names no build. Write it as in rocketmq:5.5.1 or dist:DIR.".formatted(system));
    }
    String digest = environment.digests().apply(system);
    if (!Digests.identifies(digest)) {
      throw new UsageException(unidentified(system));
    }
    return new BuildName(system, digest);
  }

  static String unidentified(String system) {
    return "Nothing tells which build of %s is tested. Name its files, as in 'exec:build=DIR COMMAND', and run again."
        .formatted(system);
  }

  private BuildGate load(BuildName build, List<PolicyRule> rules) {
    BaselineBuild baseline = baseline(build);
    PlanContext context =
        new PlanContext(
            exists(build.system()) ? build.system() : null,
            baseline != null && baseline.source() == BaselineSource.RUNNABLE
                ? baseline.name()
                : null,
            environment.simulates(),
            environment.like(),
            HashMultimap.create(),
            new HashSet<>());
    if (context.system() != null) {
      PropertyCheck check = new PropertyCheck(build.system());
      rules.forEach(rule -> requireKnownProperties(rule, check));
    }
    List<PolicyRule> others =
        request.policy().rules().stream()
            .filter(
                rule ->
                    !request.asked().contains(rule)
                        && Scope.names(rule.scope().system(), build.system()))
            .toList();
    BuildGate gate =
        new BuildGate(build, baseline, new TrialPlan(rules, others, context), request, environment);
    gate.load(stored);
    return gate;
  }

  /** The specifications of a matrix also have properties that Ordeal has added. */
  private void requireKnownProperties(PolicyRule rule, PropertyCheck check) {
    rule.scope().entry().checkMapping("properties", check::require);
    if (rule instanceof ScenarioRule given && !request.places().onlyPlanned()) {
      try {
        given.specs().forEach(spec -> spec.cluster().properties().forEach(check::require));
      } catch (UsageException ignoredByBuild) {
        throw rule.scope().entry().located(ignoredByBuild);
      }
    }
  }

  /** Stored results can be judged after the files of their build are gone. */
  private static boolean exists(String system) {
    try {
      Systems.checkExists(system);
      return true;
    } catch (UsageException gone) {
      return false;
    }
  }

  private @Nullable BaselineBuild baseline(BuildName candidate) {
    String given = request.baseline();
    if (given == null) {
      return null;
    }
    boolean ofBaselines = Path.of(given).endsWith(ResultScan.BASELINE);
    List<BuildName> all =
        Policy.isSystem(given)
            ? List.of(present(given))
            : newest(made -> isBelow(made, Path.of(given)) && (!made.isOfBaseline() || ofBaselines))
                .filter(build -> Digests.identifies(build.digest()))
                .toList();
    List<BuildName> others =
        all.stream().filter(build -> !build.digest().equals(candidate.digest())).toList();
    // Of several builds in a store, any may be a candidate that its gate has rejected.
    if ((ofBaselines ? others : all).size() > 1) {
      throw new UsageException(
          "The baseline must be one build, and its directory has several: %s. %s"
              .formatted(
                  all.stream().map(ReleaseGate::describe).collect(joining("; ")), NAME_A_RELEASE));
    }
    if (others.isEmpty()) {
      remarks.add(ignoredBaseline(given));
      return null;
    }
    return new BaselineBuild(
        others.getFirst(),
        Policy.isSystem(given) ? BaselineSource.RUNNABLE : BaselineSource.STORED);
  }

  /** Returns the remark on a baseline that has the digest of the build. */
  public static String ignoredBaseline(String given) {
    return "The baseline %s is the very build that is tested, so every failure counts."
        .formatted(given);
  }

  static String describe(BuildName build) {
    return "%s (build %s)"
        .formatted(
            build.system(),
            Digests.identifies(build.digest()) ? "%.12s".formatted(build.digest()) : "unknown");
  }

  /**
   * Sets the function that gives the coverage of changed lines by some results of the candidate.
   */
  public void measureCoverage(Function<List<Path>, @Nullable LineCoverage> ofResults) {
    coverage = ofResults;
  }

  /** Sets the time that {@link #complete} may take, and spends on further seeds if it is left. */
  public void limitTime(TimeLimit time) {
    limit = time;
  }

  /** Returns the decision on the tries so far. */
  public GateReport report() {
    return report(true);
  }

  /** Leaves out the coverage, which takes seconds, unless the report is the last one. */
  GateReport report(boolean last) {
    List<Path> complete =
        builds.stream()
            .filter(one -> one.build.system().equals(request.system()))
            .flatMap(one -> one.tries(BuildRole.CANDIDATE).stream())
            .filter(one -> last && countsForCoverage(one))
            .map(one -> Path.of(one.id().directory()))
            .toList();
    List<BuildName> leftOut =
        newest(one -> !one.isOfBaseline())
            .filter(
                other ->
                    builds.stream()
                        .noneMatch(
                            one ->
                                one.build.digest().equals(other.digest())
                                    || (one.baseline != null
                                        && one.baseline.name().digest().equals(other.digest()))))
            .toList();
    LineCoverage measured = last ? coverage.apply(complete) : null;
    List<BuildAnswer> answers = new ArrayList<>();
    for (BuildGate gate : builds) {
      boolean covers = gate == builds.getLast() && request.isWhole();
      List<RuleCheck> ofCoverage =
          covers ? checks.ofCoverage(measured).stream().toList() : List.of();
      answers.add(new BuildAnswer(gate, decide(gate, ofCoverage)));
    }
    return new GateReport(
        request, answers, leftOut, remarks, knossos.whyMissing().stream().toList(), measured);
  }

  /** The simulated try of a search is complete whatever its verdict, so that is read too. */
  private static boolean countsForCoverage(TryResult result) {
    return result.state() == TryState.COMPLETE
        && (result.history().isEmpty()
            || new RunDirectory(Path.of(result.id().directory())).readResults().verdict()
                != Verdict.UNKNOWN);
  }

  /** The decision on one build. */
  record BuildAnswer(BuildGate gate, GateDecision decision) {}

  private GateDecision decide(BuildGate gate, List<RuleCheck> ofWholeBuild) {
    GateDecision decision = gate.decide();
    return decision.measured(checks.of(gate, decision, searched, ofWholeBuild));
  }

  /**
   * Returns the tries that are missing; after a failure, only the useful ones unless all are
   * wanted.
   */
  List<MissingTry> missing(Persistence persistence) {
    List<MissingTry> missing = new ArrayList<>();
    for (BuildGate gate : builds) {
      GateDecision decision = decide(gate, List.of());
      (persistence == Persistence.KEEP_GOING ? decision.requests() : decision.useful())
          .forEach(wanted -> missing.add(new MissingTry(gate, wanted)));
    }
    return missing;
  }

  /** Returns tries for the time that the plan leaves; none for a build that has failed. */
  List<MissingTry> furtherSeeds() {
    return builds.stream()
        .filter(gate -> !decide(gate, List.of()).closedForGood())
        .flatMap(
            gate ->
                gate.furtherSeeds(this::runsChangedCode).stream()
                    .map(wanted -> new MissingTry(gate, wanted)))
        .toList();
  }

  private boolean runsChangedCode(TryResult made) {
    return changedCode.computeIfAbsent(
        made.id().directory(),
        directory -> {
          LineCoverage lines = coverage.apply(List.of(Path.of(directory)));
          return lines != null && lines.executed() > 0;
        });
  }

  /** The way in which a gate goes on after a failure that closes it. */
  public enum Persistence {
    STOP_AT_FAILURE,
    KEEP_GOING
  }

  /** Returns whether a missing try needs fault disks. */
  public boolean needsFaultDisks() {
    return missing(Persistence.KEEP_GOING).stream()
        .anyMatch(one -> one.scenario().needsFaultDisks());
  }

  /** Returns the clusters, settings, faults and expected minutes of the missing tries. */
  public List<String> preview(Testbed testbed) {
    return GatePreview.lines(
        builds,
        missing(Persistence.KEEP_GOING),
        request.policy().tolerances().accepted(),
        environment.today(),
        testbed);
  }

  /**
   * Makes missing tries until none is left that could help.
   *
   * @param interim takes the decision now and then
   * @throws InterruptedException where the user asked to stop
   */
  public void complete(
      Persistence persistence,
      Shard share,
      Testbed testbed,
      List<String> command,
      Consumer<GateReport> interim)
      throws InterruptedException {
    if (!new GateRun(this, testbed, command, interim, limit).run(persistence, share)) {
      remarks.add(OUT_OF_TIME);
    }
  }
}
