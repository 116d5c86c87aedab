package org.ordeal.suite.trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.suite.trial.RunScenario.RunOrigin;

/**
 * One trial of a run: a round, or a fault with those that prepare it.
 *
 * @param fault the name of its row
 * @param required the fault of the policy that it was; null if it was none of them
 * @param results of the round; of the whole run if that has no rounds
 */
record RunPart(
    String fault,
    @Nullable RequiredFault required,
    List<FaultProof> proofs,
    Results results,
    Guarantee guarantee) {

  /** Divides a run. A scenario that names no fault takes the whole run as one part. */
  static List<RunPart> of(RunScenario scenario, JudgedRun run) {
    List<FaultProof> all = run.results().proven();
    Guarantee whole = run.info().criteria().guarantee();
    if (scenario.faults().isEmpty()) {
      return List.of(
          new RunPart(RunScenario.wholeRun(scenario.spec()), null, all, run.results(), whole));
    }
    List<RunPart> parts = new ArrayList<>();
    for (int i = 0; i < run.rounds().size(); i++) {
      RunEvidence.Round round = run.evidence().rounds().get(i);
      List<FaultProof> own = all.stream().skip(round.firstFault()).limit(round.faults()).toList();
      RequiredFault required =
          scenario.origin() == RunOrigin.ROUNDS
              ? scenario.faults().get(i % scenario.faults().size())
              : match(scenario, run, own);
      if (!own.isEmpty()) {
        parts.add(named(required, run, own, run.rounds().get(i), round.guarantee()));
      }
    }
    for (FaultProof proof : run.rounds().isEmpty() ? all : List.<FaultProof>of()) {
      if (!run.onlyArranges(proof)) {
        List<FaultProof> own =
            run.overlapping(proof)
                .filter(one -> one.equals(proof) || run.onlyArranges(one))
                .toList();
        Guarantee guarantee =
            new Guarantee(
                !whole.mayLoseTo(proof.number()), whole.waived(), Set.of(), whole.message());
        parts.add(named(match(scenario, run, own), run, own, run.results(), guarantee));
      }
    }
    return parts;
  }

  private static RunPart named(
      @Nullable RequiredFault required,
      JudgedRun run,
      List<FaultProof> own,
      Results results,
      Guarantee guarantee) {
    FaultRecord last = run.record(own.getLast());
    String name =
        required != null
            ? required.toString()
            : new FaultRequest(last.fault(), last.target()).toString();
    return new RunPart(name, required, own, results, guarantee);
  }

  /** Prefers a fault of which the part is a trial, and then the fault that says most. */
  private static @Nullable RequiredFault match(
      RunScenario scenario, JudgedRun run, List<FaultProof> own) {
    return scenario.faults().stream()
        .filter(fault -> fault.in(run).stream().anyMatch(own::contains))
        .min(
            Comparator.comparing((RequiredFault fault) -> fault.whyNoTrial(run, own).isPresent())
                .thenComparingInt(fault -> -fault.toString().length()))
        .orElse(null);
  }

  /** Returns why the faults of this part did not test what they were to test; empty if they did. */
  Optional<String> shortfall(JudgedRun run) {
    return required == null ? Optional.empty() : required.whyNoTrial(run, proofs);
  }

  boolean hitsBroker() {
    return proofs.stream()
        .flatMap(one -> one.nodes().stream())
        .anyMatch(hit -> hit.role() != NodeRole.NO_BROKER);
  }
}
