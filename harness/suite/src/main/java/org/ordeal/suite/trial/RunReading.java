package org.ordeal.suite.trial;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ordeal.gate.FaultTrials;
import org.ordeal.gate.Harm;
import org.ordeal.gate.Occurrence;
import org.ordeal.gate.TryResult;
import org.ordeal.gate.TryResult.TryId;
import org.ordeal.gate.TryResult.TryState;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Note;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.messaging.Feature;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.Checksum;
import org.ordeal.model.store.Seal;
import org.ordeal.model.store.SealState;
import org.ordeal.suite.trial.RunScenario.RunOrigin;
import org.ordeal.verdict.guarantee.Waiver;
import org.ordeal.verdict.guarantee.Waivers;

/** Reads a judged run as the result of a try. For one use. */
final class RunReading {

  /** Gaps that a cluster which stays down explains; its failure stands for them. */
  private static final Set<InconclusiveReason.Kind> OF_NODES_THAT_STAY_DOWN =
      EnumSet.of(
          InconclusiveReason.Kind.NOTHING_AT_STAKE,
          InconclusiveReason.Kind.TOO_SHORT,
          InconclusiveReason.Kind.MISTIMED_FAULT,
          InconclusiveReason.Kind.NOT_HEALED,
          InconclusiveReason.Kind.INCOMPLETE_READ,
          InconclusiveReason.Kind.UNDECIDED_CHECK,
          InconclusiveReason.Kind.FAULT_WITHOUT_EVIDENCE);

  /** Gaps behind which the harness may have missed a symptom. */
  static final Set<InconclusiveReason.Kind> BLINDING =
      EnumSet.of(
          InconclusiveReason.Kind.HARNESS,
          InconclusiveReason.Kind.STARVED,
          InconclusiveReason.Kind.INCOMPLETE_READ,
          InconclusiveReason.Kind.INCOMPLETE_HISTORY);

  private final RunScenario scenario;
  private final JudgedRun run;

  RunReading(RunScenario scenario, JudgedRun run) {
    this.scenario = scenario;
    this.run = run;
  }

  TryResult result(TryId id) {
    List<InconclusiveReason> gaps = gaps(run.results());
    List<RunPart> parts = RunPart.of(scenario, run);
    boolean aborted = InconclusiveReason.byMachine(gaps);
    RunSymptoms symptoms = new RunSymptoms(scenario, run, parts);
    symptoms.addNotes();
    List<Occurrence> occurrences = symptoms.list(aborted ? List.of() : ofBroker(gaps));
    List<FaultTrials> trials = new ArrayList<>();
    parts.forEach(part -> trials.add(trials(part, occurrences)));
    if (!scenario.faults().isEmpty()) {
      // A rule that names no fault takes any run as one trial.
      RunPart whole = RunPart.of(RunScenario.of(scenario.spec(), List.of()), run).getFirst();
      trials.add(trials(whole, occurrences));
    }
    TryState state = TryState.COMPLETE;
    Optional<InconclusiveReason> damage =
        gaps.stream()
            .filter(gap -> gap.kind() == InconclusiveReason.Kind.DAMAGED_EVIDENCE)
            .findFirst();
    if (damage.isPresent()) {
      state = TryState.DAMAGED;
    } else if (aborted) {
      state = TryState.ABORTED;
    } else if (!gaps.isEmpty() && trials.stream().allMatch(one -> one.count() == 0)) {
      state = TryState.SPOILED;
    }
    Optional<InconclusiveReason> cause =
        damage.or(
            () ->
                gaps.stream()
                    .filter(gap -> InconclusiveReason.byMachine(List.of(gap)))
                    .findFirst());
    String problem = state == TryState.COMPLETE ? "" : firstLine(cause.orElse(gaps.getFirst()));
    return new TryResult(id, state, problem, history(state), trials, occurrences);
  }

  private static String firstLine(InconclusiveReason gap) {
    return gap.message().lines().findFirst().orElse("");
  }

  private String history(TryState state) {
    if (!scenario.simulated() || state == TryState.ABORTED || state == TryState.DAMAGED) {
      return "";
    }
    return Seal.verify(run.directory().path()) instanceof SealState.Intact(Seal seal)
        ? Optional.ofNullable(seal.files().get("history.jsonl")).map(Checksum::sha256).orElse("")
        : "";
  }

  /** Returns why results are inconclusive, or would be without their failures. */
  private List<InconclusiveReason> gaps(Results results) {
    boolean down = !run.results().unrecovered().isEmpty();
    List<InconclusiveReason> gaps = new ArrayList<>(results.inconclusive());
    gaps.removeIf(gap -> down && OF_NODES_THAT_STAY_DOWN.contains(gap.kind()));
    if (!down && gaps.isEmpty() && results.messages().undecided() > 0) {
      gaps.add(
          new InconclusiveReason(
              InconclusiveReason.Kind.UNDECIDED_CHECK,
              "Some acknowledged messages have an unknown outcome."));
    }
    return gaps;
  }

  /** Returns the gaps that no repetition settles, since the broker may have caused them. */
  private static List<InconclusiveReason> ofBroker(List<InconclusiveReason> gaps) {
    return InconclusiveReason.spoiled(gaps)
        ? List.of()
        : gaps.stream()
            .filter(gap -> !InconclusiveReason.spoiled(List.of(gap)))
            .filter(gap -> gap.kind() != InconclusiveReason.Kind.DAMAGED_EVIDENCE)
            .filter(gap -> gap.kind() != InconclusiveReason.Kind.UNTESTED)
            .toList();
  }

  private FaultTrials trials(RunPart part, List<Occurrence> occurrences) {
    boolean broken =
        occurrences.stream()
            .map(Occurrence::symptom)
            .anyMatch(
                one ->
                    one.fault().equals(part.fault()) && one.harm().compareTo(Harm.VIOLATION) <= 0);
    List<InconclusiveReason> gaps = gaps(part.results());
    // A fault that broke a guarantee was tested, whatever else it left undecided.
    Optional<String> why = untestedFlush();
    boolean observed = gaps.stream().noneMatch(gap -> BLINDING.contains(gap.kind()));
    if (why.isEmpty() && !(broken && observed)) {
      why =
          gaps.stream()
              .findFirst()
              .map(RunReading::firstLine)
              .or(() -> part.shortfall(run))
              .or(this::incomplete);
    }
    return why.isPresent()
        ? FaultTrials.of(part.fault(), 0, why)
        : new FaultTrials(
            part.fault(),
            1,
            acknowledged(part),
            "",
            part.results().pending().stream().map(Feature::label).toList());
  }

  /** The faults of a run without rounds share its messages, which must not count twice. */
  private long acknowledged(RunPart part) {
    long all = part.results().messages().acknowledged();
    if (!run.rounds().isEmpty()) {
      return all;
    }
    long alike =
        RunPart.of(scenario, run).stream().filter(one -> one.fault().equals(part.fault())).count();
    return all / Math.max(1, alike);
  }

  private Optional<String> untestedFlush() {
    return scenario.mustTestSync() && !run.results().tested(GuaranteeKind.SYNCED)
        ? Optional.of(
            "SYNC_FLUSH was not tested: that needs fault disks, and a log that they can read or a power loss")
        : Optional.empty();
  }

  /** Returns why the run as a whole tests less than its rule asks for. */
  private Optional<String> incomplete() {
    Results results = run.results();
    RunInfo info = run.info();
    if (scenario.origin() == RunOrigin.GIVEN) {
      return results.notes().stream()
          .filter(note -> note.kind() == NoteKind.SERIES_ENDED)
          .map(Note::message)
          .findFirst();
    }
    if (info.spec().load().measuresSpeed()
        && scenario.origin() != RunOrigin.LATENCY_SAMPLE
        && !info.reachedSteadyState()) {
      return Optional.of("no steady state was reached");
    }
    // What a system does not guarantee of offsets or transactions takes nothing from its messages.
    if (results
                .obligations()
                .only(count -> count.kind().isMessage())
                .count(ObligationState.SATISFIED)
            == 0
        && results.checks().containsKey(Waivers.OFFSET_REGISTERS)
        && Waiver.UNSTORED_OFFSETS.holds(info.traits(), info.spec().requirement())) {
      return Optional.of(
          "%s never guaranteed to keep what the workload reads".formatted(info.system()));
    }
    if (info.workload().equals(HoldTrial.NAME)
        && results.acknowledgements().cells().stream()
            .allMatch(cell -> cell.waits() == Waits.NOT_TESTED && !cell.required())) {
      return Optional.of("no cell of the table was tested");
    }
    return results.acknowledgements().cells().stream()
        .filter(
            cell ->
                info.workload().equals(HoldTrial.NAME)
                    && cell.required()
                    && cell.waits() == Waits.NOT_TESTED)
        .map(cell -> "a required cell was not tested: " + cell.reason())
        .findFirst();
  }
}
