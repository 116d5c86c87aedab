package org.ordeal.suite.gate;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Systems;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunInfo;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.runner.run.Invocation;
import org.ordeal.suite.Campaign;
import org.ordeal.suite.Shard;
import org.ordeal.suite.Testbed;
import org.ordeal.suite.gate.Build.Provenance;

/** Checks stored results against a policy. Judges each run once. Not thread-safe. */
public final class Gate {
  /** The name in lacking work where nothing tells the system. */
  static final String ANY_SYSTEM = "SYSTEM";

  /**
   * One thing that the policy asks for, and whether the results show it.
   *
   * @param line line of the policy file, from 1; 0 where it is about no single rule
   * @param message what was asked for and what was found
   * @param run the directory of the result that decided, where one did
   */
  public record RuleResult(
      int line, Status status, @JsonProperty("sentence") String message, @Nullable String run) {
    /** Returns whether it leaves the gate open. */
    @JsonProperty
    public boolean held() {
      return status != Status.UNMET && status != Status.FAIL;
    }
  }

  /**
   * The decision on a release.
   *
   * @param policy name of the policy, and of its part if only a part was judged
   * @param open whether the release passes
   * @param runs how many runs were checked
   * @param judged the builds that were judged; one for each system that the policy names
   * @param leftOut the builds whose results were left out
   * @param comparedWith the builds of the baseline
   * @param ruleResults what stands against builds and single runs, then every rule
   * @param lacking the missing results, in the order in which to make them
   * @param useful those that can still open the gate: after a failure, only its comparison with the
   *     baseline
   * @param untested what the results say nothing about, a phrase each
   * @param tools sentences on the Toxiproxy servers that ran, and on the answers of Knossos
   * @param coverage of the lines that differ from the baseline; null if it was not measured
   * @param rows the same findings, by rule
   * @param grids the pairs of feature and transition, for each rule that has a run
   * @param counted the runs behind the figures of the summary
   */
  public record GateResult(
      String policy,
      boolean open,
      int runs,
      List<Build> judged,
      List<Build> leftOut,
      List<Build> comparedWith,
      @JsonProperty("findings") List<RuleResult> ruleResults,
      List<Work> lacking,
      @JsonIgnore List<Work> useful,
      List<String> untested,
      List<String> tools,
      @Nullable LineCoverage coverage,
      List<SummaryRow> rows,
      List<SummarySection> grids,
      @JsonIgnore List<SummaryRun> counted) {

    /** Returns the decision for people, with the headline for its verdict. */
    public Summary summary(Function<Verdict, String> headline) {
      Verdict verdict =
          rows.stream()
              .map(SummaryRow::verdict)
              .reduce(open ? Verdict.PASS : Verdict.UNKNOWN, Verdict::and);
      String subject =
          judged.stream().map(build -> ": " + build.describe()).collect(joining("", policy, ""));
      return new Summary(
          subject,
          verdict,
          headline.apply(verdict),
          rows,
          counted,
          Stream.concat(
                  grids.stream(),
                  Stream.of(
                      list("Missing results", lacking.stream().map(Work::describe)),
                      list("Baseline", comparedWith.stream().map(Build::describe)),
                      list("Other builds, left out", leftOut.stream().map(Build::describe)),
                      list("Coverage", Stream.ofNullable(coverage).flatMap(LineCoverage::describe)),
                      list("Not tested", untested.stream()),
                      new SummarySection("Tools", SectionStyle.LIST, tools)))
              .toList());
    }

    private static SummarySection list(String title, Stream<String> lines) {
      return new SummarySection(title, SectionStyle.LONG_LIST, lines.toList());
    }
  }

  /**
   * Systems whose present files tell the builds.
   *
   * @param release null to judge the build with the newest {@link Provenance}
   * @param baseline null if there is none, or only its stored results
   * @param digests gives the digest of a system's files
   */
  public record Named(
      @Nullable String release, @Nullable String baseline, UnaryOperator<String> digests) {}

  private final Function<StoredRun, JudgedRun> judge;
  private final LocalDate today;
  private final Named named;
  private final Map<StoredRun, JudgedRun> judged = new HashMap<>();
  private List<String> part = List.of();
  private @Nullable Topology topology;
  private Function<List<Path>, @Nullable LineCoverage> coverage = _ -> null;

  /** Tests replace Knossos. */
  SecondOpinion secondOpinion = new SecondOpinion(SecondOpinion::knossos);

  /** Creates a gate that judges each run anew from its history, as of today in UTC. */
  public Gate(Named named) {
    this(JudgedRun::of, LocalDate.now(ZoneOffset.UTC), named);
  }

  Gate(Function<StoredRun, JudgedRun> judge, LocalDate today, Named named) {
    this.judge = judge;
    this.today = today;
    this.named = named;
  }

  /**
   * Asks only for some rules of the policy. A stored failure of any other rule still closes the
   * gate.
   *
   * @param patterns names of rules, in which {@code *} is any text, {@code stage-N}, {@code
   *     nightly}, or {@code line-N} for a rule without a name; empty for all but the nightly rules
   */
  public Gate only(List<String> patterns) {
    part = List.copyOf(patterns);
    return this;
  }

  /** Leaves out the guarantees of other topologies; null leaves out none. */
  public Gate only(@Nullable Topology wanted) {
    topology = wanted;
    return this;
  }

  /** Sets the function that gives the coverage of changes by some results of the release. */
  public void measureCoverage(Function<List<Path>, @Nullable LineCoverage> ofResults) {
    coverage = ofResults;
  }

  /** Returns whether a value of {@code --baseline} names a system, and not stored results. */
  public static boolean isSystem(String baseline) {
    return Systems.providers().stream().anyMatch(each -> Scope.names(each.scheme(), baseline));
  }

  /** Returns whether there is a result at or below a path. */
  public static boolean hasResults(Path path) {
    return Files.isDirectory(path) && !ResultStore.below(List.of(path)).isEmpty();
  }

  /**
   * Checks results against a policy.
   *
   * @param results directories of results, or of stores; may be empty
   * @param baseline directories with the results of an earlier release; may be empty
   * @throws UsageException if a file is missing or corrupt, a directory has no result, or there is
   *     no such build
   */
  public GateResult decide(Path policyFile, List<Path> results, List<Path> baseline) {
    return decide(Policy.read(policyFile), results, baseline, _ -> true);
  }

  /**
   * Checks the scenarios of a policy, as a matrix does. This is no decision on a release: it
   * ignores every run that no scenario specifies, such as a run with other settings.
   */
  public GateResult measure(Policy policy, List<Path> stores) {
    Predicate<StoredRun> specified =
        run ->
            policy.rules().stream()
                .anyMatch(rule -> rule instanceof ScenarioRule own && own.asksFor(run));
    return decide(policy, stores.stream().filter(Gate::hasResults).toList(), List.of(), specified);
  }

  private GateResult decide(
      Policy policy, List<Path> results, List<Path> baseline, Predicate<StoredRun> wanted) {
    List<PolicyRule> rules = policy.only(part, topology);
    for (Path path : Stream.concat(results.stream(), baseline.stream()).toList()) {
      if (!hasResults(path)) {
        throw new UsageException("There is no run at or below %s.".formatted(path));
      }
    }
    String release = named.release();
    List<PolicyRule> guarantees = rules.stream().filter(PolicyRule::isGuarantee).toList();
    if (release != null
        && (guarantees.isEmpty() ? rules : guarantees)
            .stream().noneMatch(rule -> Scope.names(rule.scope().system(), release))) {
      throw new UsageException(
          "No guarantee of %s that was asked for is about %s. Remove 'system' from the rules."
              .formatted(policy.name(), release));
    }
    ResultStore store = ResultStore.below(results).only(wanted);
    ResultStore earlier =
        ResultStore.below(named.baseline() == null ? baseline : store.baselines());
    var all = Stream.concat(results.stream(), store.baselines().stream()).toList();
    List<RuleResult> ruleResults = new ArrayList<>();
    Set<RuleResult> unasked = new LinkedHashSet<>();
    Map<Build, BuildResults> releases = new LinkedHashMap<>();
    Map<Build, BuildResults> baselines = new HashMap<>();
    List<Build> subjects = rules.stream().map(d -> build(d.scope().system(), store)).toList();
    for (Build build : new LinkedHashSet<>(subjects)) {
      BuildResults now = BuildResults.of(build, false, store, this::judge);
      BuildResults before = baseline(now, earlier);
      Admission admission = new Admission(policy, today, now, before);
      releases.put(build, now.admittedBy(admission));
      baselines.put(build, before);
      if (!build.to().isEmpty() && !Digests.identifies(build.digest())) {
        ruleResults.add(new RuleResult(0, Status.FAIL, unidentified(build.system()), null));
      }
      ruleResults.addAll(admission.evaluate());
      unasked.addAll(admission.failuresOutside(rules));
      // A build's failures as a baseline count too, but its passes there meet no rule.
      var ever = BuildResults.of(build, false, ResultStore.below(all).only(wanted), this::judge);
      // Without results as a baseline, the rules that were asked for are judged only below.
      List<PolicyRule> skip = ever.equals(now) ? rules : List.of();
      unasked.addAll(new Admission(policy, today, ever, before).failuresOutside(skip));
    }
    boolean alreadyFailed = ruleResults.stream().anyMatch(result -> result.status() == Status.FAIL);
    List<RuleResult> admissions = new ArrayList<>(ruleResults);
    RuleRows rows = new RuleRows();
    Set<String> tools = new LinkedHashSet<>();
    releases.values().stream()
        .flatMap(each -> each.runs().stream())
        .flatMap(run -> run.stored().proxies().stream())
        .forEach(tools::add);
    List<Work> lacking = new ArrayList<>();
    List<Work> comparisons = new ArrayList<>();
    for (int i = 0; i < subjects.size(); i++) {
      BuildResults now = Objects.requireNonNull(releases.get(subjects.get(i)));
      BuildResults before = Objects.requireNonNull(baselines.get(subjects.get(i)));
      var rule = rules.get(i).on(now.build().system(), named.baseline(), before.build().digest());
      List<RuleResult> findings;
      if (now.build().digest().isEmpty() && now.build().runs() == 0 && !store.runs().isEmpty()) {
        String others = Build.describe(Build.all(store, _ -> true));
        String message = "no result is of this system. There are: %s.".formatted(others);
        findings = List.of(rule.scope().result("system", false, message));
      } else {
        List<RuleResult> opinions = secondOpinion.evaluate(rule, now);
        opinions.forEach(one -> tools.add(rule.scope().id() + ": " + one.message()));
        findings = Stream.concat(rule.evaluate(now, before).stream(), opinions.stream()).toList();
      }
      ruleResults.addAll(findings);
      rows.add(rule, now, findings);
      List<Work> work =
          rule.lacking(
              i, now, named.baseline() == null ? BuildResults.NONE : before, alreadyFailed);
      lacking.addAll(work);
      if (named.baseline() != null && rule instanceof RunRule ofRuns) {
        // The frequency of a failure is compared too, so both builds make all runs of its rule.
        comparisons.addAll(
            ofRuns.runs(now).stream().anyMatch(ofRuns::needsBaseline) ? work : List.of());
      } else {
        work.stream().filter(Work::baseline).forEach(comparisons::add);
      }
    }
    ruleResults.forEach(told -> unasked.removeIf(one -> one.message().equals(told.message())));
    ruleResults.addAll(unasked);
    admissions.addAll(unasked);
    List<String> untested = Omissions.of(policy, rules, releases.values());
    List<String> asked =
        Stream.concat(part.stream(), Stream.ofNullable(topology).map(Topology::label))
            .filter(word -> !word.equals("*"))
            .toList();
    var own = releases.values().stream().filter(each -> each.build().system().equals(release));
    LineCoverage lines = coverage.apply(own.flatMap(BuildResults::decided).toList());
    if (lines == null && (named.baseline() != null || !baseline.isEmpty())) {
      untested.add("the coverage of changed lines, which " + RuleRows.COVERAGE_NEEDS);
    }
    if (asked.isEmpty()) {
      policy.coverage().ifPresent(minimum -> ruleResults.add(rows.addCoverage(lines, minimum)));
    } else if (policy.coverage().isPresent()) {
      untested.add("the minimum of 'coverage', which applies to the whole policy");
    }

    boolean failed = ruleResults.stream().anyMatch(result -> result.status() == Status.FAIL);
    return new GateResult(
        policy.name() + (asked.isEmpty() ? "" : " (only %s)".formatted(String.join(", ", asked))),
        ruleResults.stream().allMatch(RuleResult::held),
        releases.values().stream().mapToInt(each -> each.runs().size()).sum(),
        releases.keySet().stream().filter(b -> b.runs() > 0 || !b.digest().isEmpty()).toList(),
        Build.all(store, one -> subjects.stream().noneMatch(one::isSame)),
        baselines.values().stream()
            .filter(b -> !b.equals(BuildResults.NONE))
            .map(BuildResults::build)
            .distinct()
            .toList(),
        List.copyOf(ruleResults),
        List.copyOf(lacking),
        List.copyOf(failed ? comparisons : lacking),
        List.copyOf(untested),
        List.copyOf(tools),
        lines,
        rows.with(admissions),
        List.copyOf(rows.grids),
        releases.values().stream().flatMap(BuildResults::summarized).toList());
  }

  /**
   * Makes lacking results until none is left that could help. The stored results tell which are
   * done, and which the harness has spoiled: only those are tried again.
   *
   * @param wanted decides anew on the store of the invocation, and gives {@link GateResult#useful}
   *     or {@link GateResult#lacking}
   * @throws InterruptedException where the user asked to stop
   */
  public static void complete(
      Supplier<List<Work>> wanted, Shard share, Testbed testbed, Invocation invocation)
      throws InterruptedException {
    new Campaign<Verdict>(testbed, _ -> false)
        .retrying()
        .sharded(share)
        .run(_ -> wanted.get().stream().map(work -> work.job(testbed, invocation)).toList());
    testbed.stopIfAsked();
  }

  /** Returns the build that a rule on a system is judged by. */
  private Build build(String system, ResultStore store) {
    String release = named.release();
    if (release != null) {
      return present(Scope.names(system, release) ? release : system, store);
    }
    return Build.all(store, one -> Scope.names(system, one.system())).stream()
        .findFirst()
        .orElse(new Build(system.isEmpty() ? ANY_SYSTEM : system, "", "", "", 0));
  }

  /** Returns the build that a system's files are now, with the results that it has made. */
  private Build present(String system, ResultStore store) {
    String digest = named.digests().apply(system);
    if (!Digests.identifies(digest)) {
      throw new UsageException(unidentified(system));
    }
    Build bare = new Build(system, digest, "", "", 0);
    return Build.all(store, bare::isSame).stream().reduce(bare, Build::withEarlier);
  }

  private static String unidentified(String system) {
    return "Nothing tells which build of %s is tested. Name its files, as in 'exec:build=DIR COMMAND', and run again."
        .formatted(system);
  }

  /** Returns the named baseline, or else the build in its store. No run is in both. */
  private BuildResults baseline(BuildResults release, ResultStore earlier) {
    Set<RunInfo> own = release.runs().stream().map(JudgedRun::info).collect(toSet());
    ResultStore others = earlier.only(run -> !own.contains(run.info()));
    String system = named.baseline();

    // In a store that is kept, neither the release nor a candidate without runs is the baseline.
    List<Build> ran = Build.all(others, one -> one.runs() > 0);
    List<Build> foreign = ran.stream().filter(one -> !one.isSame(release.build())).toList();
    if (system == null && foreign.size() > 1) { // one may be a rejected candidate
      throw new UsageException(
          "The baseline must be one build, and its directory has several: %s."
              .formatted(Build.describe(foreign)));
    }
    List<Build> stored = foreign.isEmpty() ? ran : foreign;
    return (system == null ? stored.stream().findFirst() : Optional.of(present(system, others)))
        .map(build -> BuildResults.of(build, true, others, this::judge))
        .orElse(BuildResults.NONE);
  }

  private JudgedRun judge(StoredRun run) {
    return judged.computeIfAbsent(run, judge);
  }

  /** The outcome of a {@link Gate.RuleResult}. */
  public enum Status {
    /** The results show what is asked for. */
    OK,
    /** A failure that the policy accepts by its id. */
    KNOWN,
    /** A failure that the baseline has too, and no less. */
    OLD,
    /** The results do not show what is asked for. */
    UNMET,
    /** A failure that closes the gate. */
    FAIL
  }
}
