package org.ordeal.suite.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static org.ordeal.history.text.Plurals.counted;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.history.Note;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.reports.html.Figures;
import org.ordeal.reports.summary.SummaryRow;
import org.ordeal.reports.summary.SummaryRow.RowStatus;
import org.ordeal.reports.summary.SummarySection;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;

/** Gives each finding of a gate to one row of its summary. For one decision and one thread. */
final class RuleRows {
  static final String COVERAGE_NEEDS = "needs builds of Apache RocketMQ as --system and --baseline";

  /**
   * One entry of the policy, which may stand for two rules; or the results that no rule is about.
   */
  private record RuleRow(String name, String scope, Set<Path> evidence, Set<RuleResult> findings) {
    RuleRow(String name, String scope) {
      this(name, scope, new LinkedHashSet<>(), new LinkedHashSet<>());
    }
  }

  private final Map<PolicyEntry, RuleRow> rules = new LinkedHashMap<>();
  private final RuleRow coverage = new RuleRow("coverage", "changed lines");
  private final RuleRow others = new RuleRow("other results", "outside these rules");
  private final Map<Path, JudgedRun> runs = new HashMap<>();

  /** For each result, the rule that planned it, or else the first that is about it. */
  private final Map<Path, RuleRow> owners = new HashMap<>();

  final List<SummarySection> grids = new ArrayList<>();

  /** Adds a rule with its own findings. */
  void add(PolicyRule rule, BuildResults release, List<RuleResult> findings) {
    Scope scope = rule.scope();
    RuleRow row =
        rules.computeIfAbsent(scope.entry(), _ -> new RuleRow(scope.id(), scope.describe()));
    row.findings.addAll(findings);
    row.evidence.addAll(rule.evidence(release));
    row.evidence.forEach(path -> owners.putIfAbsent(path, row));
    release.runs().forEach(run -> runs.put(run.stored().path(), run));
    if (rule instanceof TransitionRule pairs && !row.evidence.isEmpty()) {
      grids.add(pairs.grid(release));
    }
    if (rule instanceof RunRule ofRuns) {
      ofRuns.ownRuns(release).forEach(run -> owners.put(run.stored().path(), row));
    }
  }

  /** Adds and returns the finding on a minimum percentage. Unmeasured coverage never meets it. */
  RuleResult addCoverage(@Nullable LineCoverage lines, double minimum) {
    Status status = lines != null && lines.percent() >= minimum ? Status.OK : Status.UNMET;
    String found = lines == null ? "Coverage " + COVERAGE_NEEDS : lines.share();
    var finding = new RuleResult(0, status, "%s. Required: %s %%.".formatted(found, minimum), null);
    coverage.findings.add(finding);
    return finding;
  }

  /** Adds the findings on builds and single results, and returns all rows. */
  List<SummaryRow> with(List<RuleResult> findings) {
    for (RuleResult finding : findings) {
      Path path = Path.of(Objects.requireNonNullElse(finding.run(), ""));
      RuleRow owner = owners.getOrDefault(path, others);
      owner.findings.add(finding);
      // The finding is told once, but no rule passes beside a run that stands against it.
      String see = "One of its runs does not count: see %s.".formatted(owner.name);
      rules.values().stream()
          .filter(row -> !finding.held() && !row.equals(owner) && row.evidence.contains(path))
          .forEach(row -> row.findings.add(new RuleResult(0, Status.UNMET, see, finding.run())));
    }
    return Stream.concat(rules.values().stream(), Stream.of(coverage, others))
        .filter(row -> !row.findings.isEmpty())
        .map(this::summarize)
        .toList();
  }

  private SummaryRow summarize(RuleRow row) {
    // A finding on a run is the cause of a count that falls short, so it comes first.
    List<RuleResult> findings =
        row.findings.stream()
            .sorted(
                Comparator.comparing(RuleResult::status)
                    .reversed()
                    .thenComparing(one -> one.run() == null))
            .toList();
    List<Path> evidence =
        Stream.concat(
                findings.stream().map(RuleResult::run).filter(Objects::nonNull).map(Path::of),
                row.evidence.stream())
            .toList();
    List<JudgedRun> own =
        row.evidence.stream()
            .map(runs::get)
            .filter(run -> run != null && !run.is(Verdict.UNKNOWN))
            .toList();
    boolean harmed =
        own.stream().anyMatch(run -> run.results().missingMessages() > 0 || !run.is(Verdict.PASS));
    RuleResult worst = findings.getFirst();
    RowStatus status =
        switch (worst.status()) {
          case FAIL -> RowStatus.FAIL;
          case UNMET ->
              evidence.isEmpty() && !row.equals(coverage) ? RowStatus.NOT_RUN : RowStatus.UNKNOWN;
          case KNOWN, OLD -> RowStatus.PASS_WITH_HARM;
          case OK -> harmed ? RowStatus.PASS_WITH_HARM : RowStatus.PASS;
        };
    String text =
        status == RowStatus.NOT_RUN
            ? "This build has no result for it."
            : worst.held() && !own.isEmpty()
                ? harm(own)
                : failures(findings).orElse(worst.message());
    // A note that the policy accepts is no finding, but it may say that a broker crashed.
    Stream<Note> notes =
        own.stream().filter(_ -> worst.held()).flatMap(run -> run.results().notes().stream());
    List<String> details =
        Stream.concat(findings.stream().map(RuleResult::message), notes.map(Note::message))
            .filter(one -> !one.equals(text))
            .distinct()
            .toList();
    return new SummaryRow(row.name, row.scope, status, text, List.of(), details, evidence);
  }

  /** Names each kind of failure of the runs that closed the gate; the details tell the stories. */
  private Optional<String> failures(List<RuleResult> findings) {
    List<JudgedRun> failed =
        findings.stream()
            .filter(one -> one.status() == Status.FAIL)
            .flatMap(one -> Stream.ofNullable(one.run()))
            .distinct()
            .map(path -> runs.get(Path.of(path)))
            .filter(run -> run != null && run.is(Verdict.FAIL) && run.accepted().isEmpty())
            .toList();
    String kinds =
        failed.stream()
            .flatMap(run -> run.results().failures().stream())
            .sorted(Comparator.comparing(AcceptedDefect::id))
            .collect(
                groupingBy(
                    Failure::word,
                    LinkedHashMap::new,
                    mapping(RuleRows::kindAndCount, joining(", "))))
            .entrySet()
            .stream()
            .map(same -> "%s: %s.".formatted(same.getKey(), same.getValue()))
            .collect(joining(" "));
    var all = failed.stream().flatMap(run -> run.results().failures().stream());
    String lead =
        all.allMatch(one -> one.known() != null)
            ? "Each failure is known, but the policy does not accept the run; the page says why. "
            : "A guarantee was violated. ";
    return Optional.of(lead + kinds).filter(_ -> !kinds.isEmpty());
  }

  private static String kindAndCount(Failure failure) {
    return failure
        .kind()
        .map(kind -> "%s (%s)".formatted(kind.id(), counted(failure.count(), "time")))
        .orElse("nodes did not recover");
  }

  /** Says what the runs of a rule that passed have lost, and which failures were accepted. */
  private static String harm(List<JudgedRun> runs) {
    long missing = runs.stream().mapToLong(run -> run.results().missingMessages()).sum();
    long all = runs.stream().mapToLong(run -> run.results().messages().acknowledged()).sum();
    String accepted =
        runs.stream()
            .filter(run -> run.accepted().isPresent())
            .flatMap(run -> run.results().failures().stream())
            .map(AcceptedDefect::id)
            .map(id -> id.isEmpty() ? "as in the baseline" : id)
            .distinct()
            .collect(joining(", "));
    String loss =
        missing == 0
            ? "No message lost"
            : "Lost %s of %s messages%s"
                .formatted(
                    Figures.count(missing),
                    Figures.count(all),
                    accepted.isEmpty() ? ", as the settings permit" : "");
    return "%s (%s).".formatted(loss, counted(runs.size(), "run"))
        + (accepted.isEmpty() ? "" : " Accepted failures: %s.".formatted(accepted));
  }
}
