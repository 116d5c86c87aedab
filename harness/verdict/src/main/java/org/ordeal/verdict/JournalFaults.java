package org.ordeal.verdict;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.InconclusiveReason.Kind;
import org.ordeal.history.typed.History;
import org.ordeal.model.run.RunEvidence;

/**
 * Restores the faults of a run that broke off before it could store them: a simulation that was
 * interrupted, or a run that was killed. Its history has the stages of each fault.
 */
final class JournalFaults {

  private record StageEntry(long nanos, FaultChanged change) {}

  private JournalFaults() {}

  /** Returns the evidence with the faults of the history, if it is incomplete and has none. */
  static RunEvidence restore(RunEvidence stored, History history) {
    boolean brokeOff =
        stored.inconclusive().stream().anyMatch(reason -> reason.kind() == Kind.INCOMPLETE_READ);
    if (!brokeOff || !stored.faults().isEmpty()) {
      return stored;
    }
    Map<Integer, List<StageEntry>> byFault =
        history.events().stream()
            .<StageEntry>mapMulti(
                (op, steps) -> {
                  if (op.event() instanceof FaultChanged change) {
                    steps.accept(new StageEntry(op.endNanos(), change));
                  }
                })
            .collect(groupingBy(step -> step.change.fault().number(), TreeMap::new, toList()));
    return new RunEvidence(
        byFault.values().stream().map(JournalFaults::record).toList(),
        stored.nodes(),
        stored.acknowledged(),
        stored.proofs(),
        stored.inconclusive(),
        stored.notes(),
        stored.rounds(),
        stored.queues());
  }

  /** A fault may act as soon as its injection begins. The record lacks what its disks dropped. */
  private static FaultRecord record(List<StageEntry> steps) {
    StageEntry last = steps.getLast();
    FaultInfo fault = last.change.fault();
    List<Evidence> evidence = new ArrayList<>();
    for (StageEntry step : steps) {
      Stage stage = step.change.stage();
      evidence.add(
          new Evidence(
              step.nanos,
              String.join(" ", fault.nodes()),
              "by the history: " + stage.label(),
              stage == Stage.HEALING ? Fact.HEALING : null));
    }
    return new FaultRecord(
        fault.name(),
        fault.traits(),
        fault.target(),
        fault.nodes(),
        fault.attributes(),
        steps.getFirst().nanos,
        last.change.stage() == Stage.HEALED ? last.nanos : null,
        last.change.stage() != Stage.REFUSED,
        evidence,
        Map.of());
  }
}
