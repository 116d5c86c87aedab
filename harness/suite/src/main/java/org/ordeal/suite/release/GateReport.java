package org.ordeal.suite.release;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Suppliers;
import com.google.common.collect.Streams;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.gate.Gate;
import org.ordeal.gate.GateDecision;
import org.ordeal.gate.GateDecision.DecidedRow;
import org.ordeal.gate.RuleCheck;
import org.ordeal.gate.Standing;
import org.ordeal.gate.Symptom;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.Verdict;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.store.SpecFile;
import org.ordeal.reports.summary.Summary;
import org.ordeal.reports.summary.SummaryAnswer;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.reports.summary.SummarySection.SectionStyle;
import org.ordeal.suite.policy.ConformanceRule;
import org.ordeal.suite.policy.PlannedRule;
import org.ordeal.suite.release.BuildGate.BaselineBuild;
import org.ordeal.suite.release.ReleaseGate.BuildAnswer;
import org.ordeal.suite.trial.BuildName;
import org.ordeal.suite.trial.ImageScenario;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.verdict.evidence.Causes;

/** The decision of a gate, for people and for programs. Immutable. */
public final class GateReport {

  static final String COVERAGE_NEEDS = "needs builds of Apache RocketMQ as --system and --baseline";

  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm").withZone(ZoneOffset.UTC);

  /**
   * The output of {@code --json}.
   *
   * @param judged one build for each system that the policy names
   * @param lacking the missing tries, in the order in which to make them
   * @param untested what the results say nothing about, a phrase each
   */
  public record GateJson(
      String policy,
      boolean open,
      List<BuildName> judged,
      List<BuildName> comparedWith,
      List<SummaryAnswer> answers,
      List<SummaryRow> rows,
      List<LackingTry> lacking,
      List<String> untested,
      @Nullable LineCoverage coverage) {}

  /**
   * A missing try.
   *
   * @param run the specification for {@code ordeal run --spec}, without secrets; null unless the
   *     try is a run
   */
  public record LackingTry(
      String rule, String system, boolean baseline, String description, @Nullable RunSpec run) {}

  private final GateRequest request;
  private final List<BuildAnswer> answers;
  private final List<BuildName> leftOut;
  private final List<String> remarks;
  private final List<String> missingTools;
  private final @Nullable LineCoverage coverage;
  private final List<SummaryRow> rows = new ArrayList<>();
  private final Supplier<List<SummaryRun>> runs = Suppliers.memoize(this::readRuns);

  GateReport(
      GateRequest request,
      List<BuildAnswer> answers,
      List<BuildName> leftOut,
      List<String> remarks,
      List<String> missingTools,
      @Nullable LineCoverage coverage) {
    this.missingTools = missingTools;
    this.request = request;
    this.answers = answers;
    this.leftOut = leftOut;
    this.remarks = List.copyOf(remarks);
    this.coverage = coverage;
    answers.forEach(this::addRows);
  }

  static String rowName(String rule, String fault) {
    if (fault.equals(RunScenario.ANY_FAULT) || fault.equals(ImageScenario.FAULT)) {
      return rule;
    }
    return rule + ": " + (fault.equals(Symptom.NO_FAULT) ? "without a fault" : fault);
  }

  private void addRows(BuildAnswer answer) {
    BuildGate gate = answer.gate();
    GateDecision decision = answer.decision();
    Set<String> names = new LinkedHashSet<>(gate.plan.rules().keySet());
    names.add(Gate.OTHER_RESULTS);
    for (String name : names) {
      PlannedRule rule = gate.plan.rules().get(name);
      String id = rule == null ? name : rule.rule().scope().id();
      String scope = rule == null || rule.cluster() == null ? "" : ClusterText.mode(rule.cluster());
      List<DecidedRow> own =
          new ArrayList<>(decision.rows().stream().filter(row -> row.rule().equals(name)).toList());
      if (rule != null && rule.rule() instanceof ConformanceRule) {
        addAreas(id, own, Standing.KEPT, "All answers are like Apache's in: %s.");
        addAreas(id, own, Standing.NOT_RUN, "This build has no result for: %s.");
      }
      own.forEach(
          row -> rows.add(new RowText(row, rule).summarize(rowName(id, row.fault()), scope)));
      decision.checks().getOrDefault(name, List.of()).stream()
          .collect(groupingBy(RuleCheck::key, LinkedHashMap::new, Collectors.toList()))
          .forEach((key, checks) -> addChecks(id + ": " + key, scope, checks));
    }
    for (TryResult damaged : decision.damaged()) {
      addProblem(
          "damaged result",
          damaged,
          "%s No other try can replace it: restore it, or use another --store."
              .formatted(Causes.asSentence(damaged.problem())));
    }
    for (TryResult replay : decision.divergent()) {
      addProblem(
          "simulation",
          replay,
          "The seed %d gave two different histories, so no simulated trial can be trusted. Please report this run."
              .formatted(replay.id().seed()));
    }
    for (RuleCheck check : decision.checks().getOrDefault(GateDecision.WHOLE_BUILD, List.of())) {
      addChecks(
          check.key(),
          check.key().equals(RuleChecks.COVERAGE) ? "changed lines" : "",
          List.of(check));
    }
  }

  /**
   * Takes the areas of conformance with one standing out of some rows, and adds them as one row.
   */
  private void addAreas(String rule, List<DecidedRow> own, Standing standing, String format) {
    List<DecidedRow> alike = own.stream().filter(row -> row.standing() == standing).toList();
    if (own.removeAll(alike)) {
      String text = format.formatted(alike.stream().map(DecidedRow::fault).collect(joining(", ")));
      List<Path> evidence =
          alike.stream()
              .flatMap(row -> row.tries().stream())
              .map(one -> Path.of(one.id().directory()))
              .toList();
      rows.add(
          new SummaryRow(rule, "", RowText.status(standing), text, List.of(), List.of(), evidence));
    }
  }

  private void addChecks(String name, String scope, List<RuleCheck> checks) {
    List<RuleCheck> sorted =
        checks.stream().sorted(Comparator.comparing(RuleCheck::standing)).toList();
    RuleCheck worst = sorted.getFirst();
    List<String> others = sorted.stream().skip(1).map(RuleCheck::message).toList();
    rows.add(
        new SummaryRow(
            name,
            scope,
            RowText.status(worst.standing()),
            worst.message(),
            List.of(),
            others,
            List.of()));
  }

  private void addProblem(String name, TryResult of, String text) {
    rows.add(
        new SummaryRow(
            name,
            "",
            RowStatus.UNKNOWN,
            text,
            List.of(),
            List.of(),
            List.of(Path.of(of.id().directory()))));
  }

  public List<SummaryRow> rows() {
    return List.copyOf(rows);
  }

  /** Returns whether the build may be released. */
  public boolean open() {
    return answers.stream().allMatch(one -> one.decision().open());
  }

  /** Returns whether the limit of time has left tries unmade. */
  public boolean ranOutOfTime() {
    return remarks.contains(ReleaseGate.OUT_OF_TIME);
  }

  private List<MissingTry> missing() {
    return answers.stream()
        .flatMap(
            one ->
                one.decision().requests().stream()
                    .map(wanted -> new MissingTry(one.gate(), wanted)))
        .toList();
  }

  private List<SummaryRun> readRuns() {
    return answers.stream().flatMap(answer -> answer.gate().summaryRuns().stream()).toList();
  }

  private String title() {
    return request.policy().name() + (request.isWhole() ? "" : " (a part)");
  }

  private List<String> untested() {
    List<String> lines = new ArrayList<>(Omissions.of(request, answers, runs.get()));
    if (coverage == null && request.baseline() != null) {
      lines.add("the coverage of changed lines, which " + COVERAGE_NEEDS);
    }
    if (!request.isWhole() && request.policy().coverage().isPresent()) {
      lines.add("the minimum of 'coverage', which applies to the whole policy");
    }
    return lines;
  }

  /** Returns the decision for people, with the headline for its verdict. */
  public Summary summary(Function<Verdict, String> headline) {
    Verdict verdict =
        rows.stream()
            .map(SummaryRow::verdict)
            .reduce(open() ? Verdict.PASS : Verdict.UNKNOWN, Verdict::and);
    String subject =
        answers.stream()
            .map(one -> ": " + ReleaseGate.describe(one.gate().build))
            .collect(joining("", title(), ""));
    Map<String, Long> lacking =
        missing().stream()
            .collect(groupingBy(MissingTry::describe, LinkedHashMap::new, Collectors.counting()));
    List<SummarySection> sections =
        List.of(
            new SummarySection(
                "Policy",
                SectionStyle.ADVICE,
                Stream.concat(request.policy().warnings().stream(), remarks.stream()).toList()),
            new SummarySection(
                "Reused results",
                SectionStyle.LIST,
                answers.stream().flatMap(answer -> reused(answer.gate())).toList()),
            list(
                "Missing results",
                lacking.entrySet().stream()
                    .map(one -> "%s (%s)".formatted(one.getKey(), RowText.tries(one.getValue())))),
            list("Baseline", answers.stream().flatMap(one -> baseline(one.gate()))),
            list("Other builds, left out", leftOut.stream().map(ReleaseGate::describe)),
            list("Coverage", Stream.ofNullable(coverage).flatMap(LineCoverage::describe)),
            new SummarySection("Not tested", SectionStyle.NOT_TESTED, untested()),
            new SummarySection("Tools", SectionStyle.LIST, tools()));
    List<String> knossos =
        answers.stream()
            .flatMap(one -> one.decision().checks().values().stream())
            .flatMap(List::stream)
            .filter(check -> check.key().equals(SecondOpinion.KEY))
            .map(RuleCheck::message)
            .toList();
    return new Summary(subject, verdict, headline.apply(verdict), rows, runs.get(), sections)
        .withAnswers(request.places().onlyPlanned() ? List.of() : GateAnswers.of(answers))
        .withSettings(settings())
        .withKnossos(knossos);
  }

  private static SummarySection list(String title, Stream<String> lines) {
    return new SummarySection(title, SectionStyle.LONG_LIST, lines.toList());
  }

  private static Stream<String> reused(BuildGate gate) {
    List<TryResult> tries = gate.reused();
    if (tries.isEmpty()) {
      return Stream.empty();
    }
    String times =
        Stream.of(tries.getFirst(), tries.getLast())
            .map(result -> MINUTE.format(result.id().start()))
            .distinct()
            .collect(joining(" to "));
    return Stream.of(
        "%s of %s, from %s UTC. This command did not make them again."
            .formatted(RowText.tries(tries.size()), ReleaseGate.describe(gate.build), times));
  }

  private static Stream<String> baseline(BuildGate gate) {
    if (gate.baseline == null) {
      return Stream.empty();
    }
    List<TryResult> tries = gate.tries(BuildRole.BASELINE);
    return Stream.concat(
        Stream.of(
            "%s, %s"
                .formatted(
                    ReleaseGate.describe(gate.baseline.name()), RowText.tries(tries.size()))),
        tries.stream()
            .filter(one -> one.state() == TryState.DAMAGED)
            .map(one -> "left out: %s. %s".formatted(one.id().directory(), one.problem())));
  }

  private Stream<PlannedRule> askedRules() {
    return answers.stream()
        .map(one -> one.gate().plan)
        .flatMap(plan -> plan.rules().values().stream().filter(plan::isAsked));
  }

  /** Returns the settings by the names of the rules that share them. */
  private Map<String, List<String>> settings() {
    Map<List<Object>, List<PlannedRule>> alike =
        askedRules()
            .filter(rule -> rule.cluster() != null)
            .collect(
                groupingBy(GateReport::configuration, LinkedHashMap::new, Collectors.toList()));
    Map<String, List<String>> settings = new LinkedHashMap<>();
    for (List<PlannedRule> rules : alike.values()) {
      Servers cluster = Objects.requireNonNull(rules.getFirst().cluster());
      String names =
          rules.stream().map(rule -> rule.rule().scope().id()).distinct().collect(joining(", "));
      String title =
          request.places().onlyPlanned()
              ? ClusterText.mode(cluster)
              : "%s (%s)".formatted(cluster.topology(), names);
      settings.put(title, ClusterText.settings(cluster));
    }
    return settings;
  }

  private static List<Object> configuration(PlannedRule rule) {
    Servers cluster = Objects.requireNonNull(rule.cluster());
    return List.of(cluster.topology(), ClusterText.settings(cluster));
  }

  private List<String> tools() {
    Stream<String> ofRuns = answers.stream().flatMap(one -> one.gate().tools().stream());
    return Streams.concat(
            askedRules().flatMap(rule -> rule.rule().scope().skippedRuntimes()),
            missingTools.stream(),
            ofRuns)
        .distinct()
        .toList();
  }

  public GateJson json() {
    return new GateJson(
        title(),
        open(),
        answers.stream().map(one -> one.gate().build).toList(),
        answers.stream()
            .flatMap(one -> Stream.ofNullable(one.gate().baseline))
            .map(BaselineBuild::name)
            .toList(),
        GateAnswers.of(answers),
        rows(),
        missing().stream().map(GateReport::lacking).toList(),
        untested(),
        coverage);
  }

  private static LackingTry lacking(MissingTry one) {
    String system = one.gate().name(one.request().build()).system();
    RunSpec run =
        one.scenario() instanceof RunScenario scenario
            ? SpecFile.withoutSecrets(
                scenario.spec().withSystem(system).withSeed(one.gate().seed(one.request())))
            : null;
    return new LackingTry(one.rule(), system, one.ofBaseline(), one.describe(), run);
  }
}
