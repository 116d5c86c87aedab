package org.ordeal.suite.gate;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.conformance.ConformanceCase;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.reports.ConformanceReport.CaseStatus;
import org.ordeal.suite.ConformanceSession;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.suite.gate.Work.OfConformance;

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
  public PolicyRule on(String system, @Nullable String baseline, String baselineDigest) {
    return new ConformanceRule(scope.on(system), areas, except);
  }

  private Map<Path, ConformanceReport> reports(BuildResults of) {
    String build = ConformanceSession.build(of.build().digest(), scope.properties());
    return Maps.filterValues(of.conformance(), report -> report.build().equals(build));
  }

  @Override
  public List<RuleResult> evaluate(BuildResults release, BuildResults baseline) {
    List<RuleResult> ruleResults = new ArrayList<>();
    Set<String> wanted = cases(release).keySet();
    var refused = Maps.filterKeys(refused(release, baseline).asMap(), wanted::contains);
    for (Collection<Case> tries : refused.values()) {
      String text = "conformance: " + tries.iterator().next().text().replaceAll("\\s+", " ");
      ruleResults.add(new RuleResult(scope.entry().line(), Status.FAIL, text, null));
    }
    var held =
        Multimaps.filterKeys(
            results(release), id -> wanted.contains(id) && !refused.containsKey(id));
    int alike = Multimaps.filterValues(held, Case::passed).keySet().size();
    int old = held.keySet().size() - alike;
    int impossible = ConformanceSuite.of(areas).without(except).cases().size() - wanted.size();
    Status status = alike + old < wanted.size() ? Status.UNMET : old > 0 ? Status.OLD : Status.OK;
    var untested = reports(release).values().stream().flatMap(one -> one.untested().stream());
    String message =
        "conformance: %d of %d cases pass".formatted(alike, wanted.size())
            + (old == 0 ? "." : ", and %d differ as in the baseline.".formatted(old))
            + (impossible == 0 ? "" : " " + impossible + " more cannot be run on this system.")
            + (except.isEmpty() ? "" : " Left out: %s.".formatted(String.join(", ", except)))
            + untested.distinct().map(" "::concat).collect(joining());
    ruleResults.add(new RuleResult(scope.entry().line(), status, message, null));
    return ruleResults;
  }

  /** An area that the policy names is demanded even where it cannot be run. */
  private Map<String, ConformanceCase> cases(BuildResults build) {
    ConformanceSuite suite = ConformanceSuite.of(areas).without(except);
    String system = build.build().system();
    if (!system.equals(Gate.ANY_SYSTEM)) {
      suite = areas.contains(ConformanceCase.NAMESERVER) ? suite : suite.answeredBy(system);
      suite = areas.isEmpty() ? suite.possibleFor(system, true) : suite;
    }
    return Maps.uniqueIndex(suite.cases(), ConformanceCase::id);
  }

  /** Returns the decided results by the id of their case. */
  private ImmutableListMultimap<String, Case> results(BuildResults build) {
    var all = reports(build).values().stream().flatMap(report -> report.cases().stream());
    return Multimaps.index(all.filter(result -> result.outcome().decided()).toList(), Case::id);
  }

  /** Returns the results that stand against a build. Only a flaky one yields to a pass. */
  private Multimap<String, Case> refused(BuildResults release, BuildResults baseline) {
    List<Case> before =
        release.differsFrom(baseline) ? results(baseline).values().asList() : List.of();
    List<Case> results = new ArrayList<>(held(results(release).values().asList(), release, before));
    List<Case> old = held(before, baseline, before);
    List<String> passed = results.stream().filter(Case::passed).map(Case::id).toList();
    results.removeIf(one -> one.passed() || old.stream().anyMatch(one::differsAs));
    results.removeIf(one -> one.outcome() == CaseStatus.FLAKY && passed.contains(one.id()));
    return Multimaps.index(results, Case::id);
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
    var against = refused(release, baseline);
    var own = results(release);
    // A case may be flaky on a busy machine, so it gets a second result.
    var flaky = Multimaps.filterValues(against, one -> one.outcome() == CaseStatus.FLAKY);
    var work = ask(release, number, id -> own.get(id).size() < (flaky.containsKey(id) ? 2 : 1));
    var unasked = Sets.difference(against.keySet(), results(baseline).keySet());
    return baseline.equals(BuildResults.NONE)
        ? work.toList()
        : Stream.concat(work, ask(baseline, number, unasked::contains)).toList();
  }

  /** Returns the work for the areas in which a case is lacking, if there are any. */
  private Stream<Work> ask(BuildResults build, int number, Predicate<String> lacks) {
    var cases = Maps.filterKeys(cases(build), lacks::test).values();
    List<String> open = cases.stream().map(ConformanceCase::area).distinct().toList();
    var spec = new OfConformance(open, except, scope.properties());
    return open.isEmpty() ? Stream.empty() : Stream.of(build.work(number, scope, spec));
  }

  @Override
  public List<Path> evidence(BuildResults release) {
    return List.copyOf(reports(release).keySet());
  }
}
