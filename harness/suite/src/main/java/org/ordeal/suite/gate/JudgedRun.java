package org.ordeal.suite.gate;

import static org.ordeal.history.AnomalyKind.CONSUMED_THEN_LOST;
import static org.ordeal.history.AnomalyKind.INCONSISTENT_OFFSET;
import static org.ordeal.history.AnomalyKind.NONMONOTONIC_OFFSET;
import static org.ordeal.history.AnomalyKind.TRUNCATED;
import static org.ordeal.history.InconclusiveReason.Kind.FAULT_WITHOUT_EVIDENCE;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.MISTIMED_FAULT;
import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_HEALED;
import static org.ordeal.history.InconclusiveReason.Kind.TOO_SHORT;
import static org.ordeal.history.InconclusiveReason.Kind.UNDECIDED_CHECK;
import static org.ordeal.history.Obligations.ObligationState.SATISFIED;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable.AckCell;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.suite.gate.Gate.RuleResult;
import org.ordeal.suite.gate.Gate.Status;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.guarantee.Waiver;
import org.ordeal.verdict.guarantee.Waivers;

/**
 * A run with the results that the gate has derived from its history.
 *
 * @param withoutFact see {@link MessageFacts#withoutFact}
 * @param accepted {@code KNOWN} or {@code OLD} once {@link Admission} has accepted its failure
 */
record JudgedRun(
    StoredRun stored,
    Results results,
    List<Results> rounds,
    Map<String, Long> withoutFact,
    Optional<Status> accepted) {

  private static final Set<InconclusiveReason.Kind> OF_NODES_THAT_STAY_DOWN =
      Set.of(
          NOTHING_AT_STAKE,
          TOO_SHORT,
          MISTIMED_FAULT,
          NOT_HEALED,
          INCOMPLETE_READ,
          UNDECIDED_CHECK,
          FAULT_WITHOUT_EVIDENCE);

  /** Anomalies that a loss causes, and that are no loss themselves. */
  private static final Set<AnomalyKind> OF_A_CUT_LOG =
      Set.of(INCONSISTENT_OFFSET, NONMONOTONIC_OFFSET, TRUNCATED, CONSUMED_THEN_LOST);

  /** The harm that a rule can tolerate in a run that it counts. */
  enum Tolerance implements Labeled {
    /** A failure that the policy accepts by its id. */
    KNOWN,
    /** A failure that the baseline has too. */
    OLD,
    /** A loss that the configuration does not guarantee to prevent. */
    WAIVED,
    /**
     * Messages that SYNC_FLUSH must have synced, in an encoding that the fault disks cannot read.
     */
    UNMEASURED
  }

  /** Judges a run anew from its history. */
  static JudgedRun of(StoredRun stored) {
    RunDirectory run = new RunDirectory(stored.path());
    List<Results> all = Judge.of(run).wholeAndRounds(CheckBudget.standard());
    var withoutFact = MessageFacts.withoutFact(run, all.getFirst());
    return new JudgedRun(
        stored, all.getFirst(), all.subList(1, all.size()), withoutFact, Optional.empty());
  }

  /** Returns one of its rounds as a run. */
  JudgedRun during(Results round) {
    return new JudgedRun(stored, round, List.of(), withoutFact, accepted);
  }

  /** Returns whether Ordeal has held syncs or links, and so prolonged the exposure itself. */
  boolean hasHolds() {
    return results.faults().stream()
        .anyMatch(one -> one.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS));
  }

  RuleResult result(int line, Status status, String message) {
    return new RuleResult(line, status, message, stored.path().toString());
  }

  RunInfo info() {
    return stored.info();
  }

  /** Returns whether the run is about the table of acknowledgements. */
  boolean hasTable() {
    return info().workload().equals(HoldTrial.NAME);
  }

  boolean is(Verdict verdict) {
    return results.verdict() == verdict;
  }

  FaultRecord record(FaultProof proof) {
    return results.faults().get(proof.number());
  }

  /** Returns the faults that were active together with one, and that fault itself. */
  Stream<FaultProof> overlapping(FaultProof proof) {
    FaultRecord own = record(proof);
    return results.proven().stream()
        .filter(
            other ->
                record(other).startNanos() <= own.lastNanos()
                    && own.startNanos() <= record(other).lastNanos());
  }

  /** Returns whether a fault only prepared the precondition of another fault. */
  boolean onlyArranges(FaultProof proof) {
    return record(proof).preconditions().isEmpty()
        && overlapping(proof).anyMatch(other -> !record(other).preconditions().isEmpty());
  }

  /**
   * Returns why the run is inconclusive, or would be without its failure. A cluster that stays down
   * explains some reasons, but no check that broke or that missed messages.
   */
  List<InconclusiveReason> inconclusive() {
    if (!is(Verdict.FAIL)) {
      return results.inconclusive();
    }
    boolean down = !results.unrecovered().isEmpty();
    List<InconclusiveReason> reasons = new ArrayList<>(results.inconclusive());
    reasons.removeIf(why -> down && OF_NODES_THAT_STAY_DOWN.contains(why.kind()));
    Consumer<String> undecided = why -> reasons.add(new InconclusiveReason(UNDECIDED_CHECK, why));
    if (!down && results.messages().undecided() > 0) {
      undecided.accept(
          results.messages().undecided() + " acknowledged messages have an unknown outcome");
    }
    for (CheckResult check : results.checks().values()) {
      if (down
          && check.verdict() == Verdict.UNKNOWN
          && (check.operations() == 0 || !check.violations().isEmpty())) {
        undecided.accept(check.check() + ": " + check.reason());
      }
    }
    return reasons;
  }

  /** Returns whether the harness or its machine has left the run inconclusive. */
  boolean spoiled() {
    return InconclusiveReason.spoiled(inconclusive());
  }

  /**
   * Returns whether the harness broke off before the final read could show the known loss from
   * which the failures seem to follow, such as offsets that were used again. Its repetition
   * decides.
   */
  boolean lacksItsCause() {
    var kinds = results.inconclusive().stream().map(InconclusiveReason::kind).toList();
    var back = Optional.of(NONMONOTONIC_OFFSET);
    var others = results.failures().stream().filter(one -> one.known() == null).toList();
    return kinds.containsAll(List.of(InconclusiveReason.Kind.HARNESS, INCOMPLETE_READ))
        && others.stream().anyMatch(one -> one.resembles() != null)
        && others.stream().allMatch(one -> one.kind().filter(OF_A_CUT_LOG::contains).isPresent())
        // Offsets that are used again also go back.
        && others.stream().allMatch(one -> one.resembles() != null || one.kind().equals(back))
        && others.stream()
            .allMatch(one -> one.evidence().holdsForAll(it -> it.anomaly().explanation() != null));
  }

  /** Returns the name of each fault under which a guarantee was violated. */
  List<String> failedFaults() {
    return results.proven().stream()
        .filter(proof -> proof.verdict() == Verdict.FAIL)
        .map(FaultProof::fault)
        .toList();
  }

  /** Returns the tolerance with which its accepted failure counts. */
  Optional<Tolerance> needed() {
    return accepted.map(status -> status == Status.OLD ? Tolerance.OLD : Tolerance.KNOWN);
  }

  /** Returns why the run does not show that a guarantee is kept; empty if it does. */
  Optional<String> whyUnproven(Collection<Tolerance> tolerated) {
    if (!is(Verdict.PASS) && needed().filter(tolerated::contains).isEmpty()) {
      return Optional.of(
          "the run did not pass"
              + needed()
                  .map(one -> " ('tolerate: [%s]' would count it)".formatted(one.label()))
                  .orElse(""));
    }
    if (!results.inconclusive().isEmpty()) {
      return Optional.of("the run could not check everything");
    }
    Guarantee guarantee = info().criteria().guarantee();
    boolean mayLose = tolerated.contains(Tolerance.WAIVED) && !guarantee.waived();
    if (!guarantee.keeps() && !mayLose) {
      return Optional.of(
          "the settings permit a loss under these faults (%s)".formatted(info().guarantee()));
    }
    // What a system does not guarantee of offsets or transactions takes nothing from its messages.

    if (results.obligations().only(count -> count.kind().isMessage()).count(SATISFIED) == 0
        && results.checks().containsKey(Waivers.OFFSET_REGISTERS)
        && Waiver.UNSTORED_OFFSETS.holds(info().traits(), info().spec().requirement())) {
      return Optional.of(
          "%s never guaranteed to keep what the workload reads".formatted(info().system()));
    }
    for (AckCell cell : results.acknowledgements().cells()) {
      if (hasTable() && cell.required() && cell.waits() == Waits.NOT_TESTED) {
        return Optional.of("a required cell was not tested: " + cell.reason());
      }
    }
    MessageExposure exposure = results.exposure();
    boolean unmeasured =
        !exposure.notMeasured().isEmpty()
            && !exposure.equals(MessageExposure.NONE)
            && !tolerated.contains(Tolerance.UNMEASURED);
    if (unmeasured && info().configuration().sync() && results.messages().acknowledged() > 0) {
      return Optional.of(exposure.notMeasured() + " ('tolerate: [unmeasured]' would count it)");
    }
    return (mayLose || accepted.isPresent()
                ? results.messages().undecided()
                : results.missingMessages())
            > 0
        ? Optional.of("not every acknowledged message was read again")
        : Optional.empty();
  }
}
