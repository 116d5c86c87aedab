package org.ordeal.suite.release;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.cluster.Systems;
import org.ordeal.conformance.ConformanceSuite;
import org.ordeal.faults.Fault;
import org.ordeal.gate.TryRequest.BuildRole;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Topology;
import org.ordeal.reports.summary.SummaryRun;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.stores.StoreVerdict;
import org.ordeal.suite.policy.PolicyRule;
import org.ordeal.suite.policy.Scope;
import org.ordeal.suite.release.ReleaseGate.BuildAnswer;
import org.ordeal.suite.trial.CaseScenario;
import org.ordeal.suite.trial.RunScenario;
import org.ordeal.suite.trial.Scenario;

/** Names what the results of a gate have not tested, so that nobody takes an open gate for more. */
final class Omissions {

  private Omissions() {}

  /** Returns a line for each kind of thing of which some were not tested. */
  static List<String> of(GateRequest request, List<BuildAnswer> answers, List<SummaryRun> runs) {
    List<String> lines = new ArrayList<>();
    for (boolean nightly : List.of(false, true)) {
      var all =
          request.policy().rules().stream()
              .map(PolicyRule::scope)
              .filter(one -> one.nightly() == nightly);
      String kind = nightly ? "nightly rules (--only nightly)" : "rules";
      line(kind, all.map(Scope::id), request.asked().stream().map(rule -> rule.scope().id()))
          .ifPresent(lines::add);
    }
    lines.addAll(request.policy().omitted());
    List<Scenario> tested = new ArrayList<>();
    for (BuildAnswer answer : answers) {
      lines.addAll(Systems.unusedFiles(answer.gate().build.system()));
      TrialPlan plan = answer.gate().plan;
      plan.rules().values().stream()
          .filter(plan::isAsked)
          .forEach(rule -> lines.addAll(rule.caveats()));
      answer.gate().tries(BuildRole.CANDIDATE).stream()
          .filter(one -> one.state() == TryState.COMPLETE)
          .forEach(one -> tested.add(plan.scenario(one.id().kind())));
    }
    var unread = runs.stream().flatMap(run -> StoreVerdict.unread(run.results())).sorted();
    line("files that the check of stores cannot read:", unread, Stream.empty())
        .ifPresent(lines::add);
    var clusters =
        Stream.of(Topology.values())
            .flatMap(
                topology ->
                    Stream.of(Flush.values()).map(flush -> Scenario.cluster(topology, flush)));
    line(
            "clusters",
            clusters.map(Omissions::compact),
            tested.stream()
                .filter(RunScenario.class::isInstance)
                .map(one -> compact(one.cluster())))
        .ifPresent(lines::add);
    var catalogue = FaultCatalogue.ofClassPath().faults().stream().map(Fault::name);
    line("faults", catalogue, runs.stream().flatMap(Omissions::faults)).ifPresent(lines::add);
    var pending =
        answers.stream()
            .flatMap(answer -> answer.gate().tries(BuildRole.CANDIDATE).stream())
            .flatMap(one -> one.faults().stream())
            .flatMap(trials -> trials.pending().stream());
    line(
            "features, with work pending at a fault:",
            Stream.of(Feature.values()).map(Feature::label),
            pending)
        .ifPresent(lines::add);
    var areas =
        tested.stream()
            .flatMap(
                one -> one instanceof CaseScenario cases ? cases.cases().stream() : Stream.empty());
    line("conformance areas", ConformanceSuite.areaNames().stream(), areas.map(CaseScenario::area))
        .ifPresent(lines::add);
    return lines.stream().distinct().toList();
  }

  private static String compact(String cluster) {
    return cluster.replace(",", "");
  }

  /** A stall through Toxiproxy is a stall. */
  private static Stream<String> faults(SummaryRun run) {
    return run.results().faults().stream()
        .filter(FaultRecord::tookEffect)
        .map(FaultRecord::fault)
        .flatMap(
            name -> name.equals("disk-link") ? Stream.of(name, "disk-stall") : Stream.of(name));
  }

  /** Lists the things of a kind that are not among the tested ones; empty if all were tested. */
  private static Optional<String> line(String kind, Stream<String> all, Stream<String> tested) {
    Set<String> done = tested.collect(toSet());
    return all.filter(one -> !done.contains(one))
        .distinct()
        .reduce((some, next) -> some + ", " + next)
        .map(names -> "the %s %s".formatted(kind, names));
  }
}
