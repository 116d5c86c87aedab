package org.ordeal.campaigns.gate;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Maps;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.AcceptedDifferences;
import org.ordeal.campaigns.ConformanceSession;
import org.ordeal.campaigns.gate.Gate.RuleResult;
import org.ordeal.campaigns.gate.Gate.Status;
import org.ordeal.campaigns.gate.Work.OfConformance;
import org.ordeal.conformance.ConformanceCase;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;

/**
 * Conformance cases that a build must answer like one release of Apache RocketMQ, or like its
 * baseline. A case that differs in one result fails, whatever other results say.
 *
 * @param areas empty for all
 * @param except areas and ids of cases that are left out
 */
record ConformanceRule(Scope scope, List<String> areas, List<String> except) implements PolicyRule {
  static final List<String> KEYS = List.of("name", "stage", "system", "profile", "areas", "except");

  static ConformanceRule of(PolicyEntry entry) {
    return new ConformanceRule(
        Scope.of(entry),
        entry.list("areas", PolicyEntry.among("area", ConformanceSuite.areaNames().stream())),
        entry.list("except", name -> name));
  }

  @Override
  public PolicyRule on(String system, @Nullable String baseline) {
    return new ConformanceRule(scope.on(system), areas, except);
  }

  private Map<Path, ConformanceReport> reports(BuildResults of) {
    String build = ConformanceSession.build(of.build().digest(), scope.properties());
    return Maps.filterValues(of.conformance(), report -> report.build().equals(build));
  }

  @Override
  public List<RuleResult> evaluate(BuildResults release, BuildResults baseline) {
    List<RuleResult> ruleResults = new ArrayList<>();
    List<ConformanceCase> cases = cases(release);
    int impossible = ConformanceSuite.of(areas).without(except).cases().size() - cases.size();
    List<Case> against = refused(release, baseline);
    int old = 0;
    int alike = 0;
    for (ConformanceCase each : cases) {
      List<Case> results = results(release, each);
      List<Case> refused = of(against, each);
      if (!refused.isEmpty()) {
        String text = refused.getFirst().text().replaceAll("\\s+", " ");
        ruleResults.add(
            new RuleResult(scope.entry().line(), Status.FAIL, "conformance: " + text, null));
      } else if (results.stream().anyMatch(Case::passed)) {
        alike++;
      } else if (!results.isEmpty()) {
        old++;
      }
    }
    Status status = alike + old < cases.size() ? Status.UNMET : old > 0 ? Status.OLD : Status.OK;
    String message =
        "conformance: %d of %d cases pass".formatted(alike, cases.size())
            + (old == 0
                ? "."
                : ", and %d differ as in the baseline%s."
                    .formatted(
                        old,
                        scope.properties().isEmpty()
                            ? ""
                            : ", or as Apache RocketMQ does with this profile"))
            + (impossible == 0
                ? ""
                : " %d more cannot be run on this system.".formatted(impossible))
            + (except.isEmpty() ? "" : " Left out: %s.".formatted(String.join(", ", except)))
            + untested(release);
    ruleResults.add(new RuleResult(scope.entry().line(), status, message, null));
    return ruleResults;
  }

  private String untested(BuildResults build) {
    return reports(build).values().stream()
        .flatMap(report -> report.untested().stream())
        .distinct()
        .map(" "::concat)
        .collect(joining());
  }

  /** An area that the policy names is demanded even where it cannot be run. */
  private List<ConformanceCase> cases(BuildResults build) {
    ConformanceSuite suite = ConformanceSuite.of(areas).without(except);
    if (!areas.contains(ConformanceCase.NAMESERVER)) {
      suite = suite.answeredBy(build.build().system());
    }
    return (areas.isEmpty() ? suite.possibleFor(build.build().system(), true) : suite).cases();
  }

  private List<Case> results(BuildResults build) {
    return reports(build).values().stream()
        .flatMap(report -> report.cases().stream())
        .filter(result -> result.outcome().decided())
        .toList();
  }

  private List<Case> results(BuildResults build, ConformanceCase one) {
    return of(results(build), one);
  }

  private static List<Case> of(List<Case> results, ConformanceCase one) {
    return results.stream().filter(result -> result.id().equals(one.id())).toList();
  }

  /**
   * Returns the results that stand against a build. Only a flaky result yields to one that passed.
   */
  private List<Case> refused(BuildResults release, BuildResults baseline) {
    List<Case> before = release.differsFrom(baseline) ? results(baseline) : List.of();
    var accepted = AcceptedDifferences.of(scope.profile());
    List<Case> results =
        held(results(release), release, before).stream().map(accepted::apply).toList();
    List<Case> old = held(before, baseline, before);
    List<String> passed = results.stream().filter(Case::passed).map(Case::id).toList();
    return results.stream()
        .filter(result -> !result.passed() && old.stream().noneMatch(result::differsAs))
        .filter(result -> result.outcome() != CaseStatus.FLAKY || !passed.contains(result.id()))
        .toList();
  }

  /** Holds all results of a build to the same release, also those that were stored without that. */
  private List<Case> held(List<Case> results, BuildResults build, List<Case> baseline) {
    var all = new ConformanceReport("", "", "", 0, results, List.of());
    return results.isEmpty()
        ? results
        : ConformanceSuite.of(areas)
            .heldToOneRelease(all, build.build().system(), baseline)
            .cases();
  }

  @Override
  public List<Work> lacking(
      int number, BuildResults release, BuildResults baseline, boolean alreadyFailed) {
    List<Case> against = refused(release, baseline);
    Predicate<ConformanceCase> own =
        one -> results(release, one).isEmpty() || retries(release, against, one);
    Predicate<ConformanceCase> compared =
        one -> results(baseline, one).isEmpty() && !of(against, one).isEmpty();
    List<Work> work = new ArrayList<>(ask(release, number, own).stream().toList());
    if (!baseline.equals(BuildResults.NONE)) {
      ask(baseline, number, compared).ifPresent(work::add);
    }
    return work;
  }

  /** Returns whether the only result of a case is flaky, as it may be on a busy machine. */
  private boolean retries(BuildResults release, List<Case> against, ConformanceCase one) {
    return results(release, one).size() == 1
        && of(against, one).stream().anyMatch(result -> result.outcome() == CaseStatus.FLAKY);
  }

  /** Returns the work for the areas in which a case is lacking. */
  private Optional<Work> ask(BuildResults build, int number, Predicate<ConformanceCase> lacks) {
    List<String> open =
        cases(build).stream().filter(lacks).map(ConformanceCase::area).distinct().toList();

    return open.isEmpty()
        ? Optional.empty()
        : Optional.of(
            build.work(number, scope, new OfConformance(open, except, scope.properties())));
  }

  @Override
  public List<Path> evidence(BuildResults release) {
    return cases(release).stream().allMatch(one -> results(release, one).isEmpty())
        ? List.of()
        : List.copyOf(reports(release).keySet());
  }
}
