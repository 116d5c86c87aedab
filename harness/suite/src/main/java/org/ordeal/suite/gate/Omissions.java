package org.ordeal.suite.gate;

import com.google.common.collect.Multimaps;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.faults.Fault;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Verdict;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.reports.ConformanceReport.Case;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.stores.StoreVerdict;

/** Names what the results of a gate have not tested, so that nobody takes an open gate for more. */
final class Omissions {
  private Omissions() {}

  /** Returns a line for each kind of thing of which some were not tested. */
  static List<String> of(Policy policy, List<PolicyRule> asked, Collection<BuildResults> builds) {
    List<JudgedRun> runs =
        builds.stream()
            .flatMap(build -> build.runs().stream())
            .filter(run -> !run.is(Verdict.UNKNOWN))
            .toList();
    List<String> faults = runs.stream().flatMap(Omissions::faults).distinct().sorted().toList();
    List<Optional<String>> lines = new ArrayList<>();
    for (boolean nightly : List.of(false, true)) {
      var all =
          policy.rules().stream().map(PolicyRule::scope).filter(one -> one.nightly() == nightly);
      String kind = nightly ? "nightly rules (--only nightly)" : "rules";
      lines.add(line(kind, all.map(Scope::id), asked.stream().map(rule -> rule.scope().id())));
    }
    policy.omitted().forEach(what -> lines.add(Optional.of(what)));
    var unread = runs.stream().flatMap(run -> StoreVerdict.unread(run.results())).sorted();
    lines.add(line("files that the check of stores cannot read:", unread, Stream.empty()));
    var clusters =
        Stream.of(Topology.values())
            .flatMap(topology -> Stream.of(Flush.values()).map(flush -> topology + " " + flush));
    var had = runs.stream().map(run -> run.info().topology() + " " + run.info().flush());
    lines.add(line("clusters", clusters, had));
    var catalogue = FaultCatalogue.ofClassPath().faults().stream().map(Fault::name);
    lines.add(line("faults", catalogue, faults.stream()));
    // A fault that one topology survived says nothing about another.
    for (var own : Multimaps.index(runs, run -> run.info().topology()).asMap().entrySet()) {
      var met = own.getValue().stream().flatMap(Omissions::faults);
      lines.add(line("topology %s under".formatted(own.getKey()), faults.stream(), met));
    }
    var features = Stream.of(Feature.values()).map(Feature::label);
    var used = runs.stream().flatMap(run -> run.info().criteria().features().stream());
    lines.add(line("features of the workload application", features, used));
    var reports = builds.stream().flatMap(build -> build.conformance().values().stream());
    var cases = reports.flatMap(report -> report.cases().stream());
    var areas = cases.filter(result -> result.outcome().decided()).map(Case::area);
    lines.add(line("conformance areas", ConformanceSuite.areaNames().stream(), areas));
    return new ArrayList<>(lines.stream().flatMap(Optional::stream).toList());
  }

  private static Stream<String> faults(JudgedRun run) {
    return run.results().faults().stream().filter(FaultRecord::tookEffect).map(FaultRecord::fault);
  }

  /** Lists the things of a kind that are not among the tested ones; empty if all were tested. */
  private static Optional<String> line(String kind, Stream<String> all, Stream<String> tested) {
    List<String> done = tested.distinct().toList();
    return all.filter(one -> !done.contains(one))
        .distinct()
        .reduce((some, next) -> some + ", " + next)
        .map(names -> "the %s %s".formatted(kind, names));
  }
}
