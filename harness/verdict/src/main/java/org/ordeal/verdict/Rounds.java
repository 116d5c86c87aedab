package org.ordeal.verdict;

import static java.util.stream.Collectors.joining;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_HISTORY;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.SATURATED;
import static org.ordeal.history.InconclusiveReason.Kind.UNDECIDED_CHECK;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Incident;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Note.NoteKind;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunEvidence.Round;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunInfo.Criteria;

/**
 * The verdicts of the rounds of a series. The {@link Judge} judges the messages of each round as a
 * run of its own, under its own guarantee, so that no fault waives what another has lost. What only
 * the whole history shows, such as the anomalies of other checks, goes to the round of the fault
 * that the judge of the whole history names. Immutable.
 */
public record Rounds(
    RunInfo info,
    RunEvidence evidence,
    History history,
    Map<String, HistoryCheck> known,
    ExposureCheck exposure) {
  /** Takes the rounds of a run that still goes on, whose exposure is not known yet. */
  public Rounds(
      RunInfo info, RunEvidence evidence, History history, Map<String, HistoryCheck> known) {
    this(info, evidence, history, known, ExposureCheck.of(info, evidence, history, Map.of()));
  }

  /** Checks that can judge a round when it ends. */
  private static final Set<String> OF_A_ROUND = Set.of("durability", "log", "availability");

  private static final String ONLY_MEASURES = "availability";

  /** Inconclusive reasons about the whole run that hold for a round that had ended before, too. */
  private static final Set<InconclusiveReason.Kind> SHARED = Set.of(SATURATED, INCOMPLETE_HISTORY);

  /** Returns the results of the last round; empty if the workload's checks need the whole run. */
  public Optional<Results> last() throws IOException {
    return alone(evidence.rounds().size() - 1, CheckBudget.standard()).stream().findFirst();
  }

  /** Returns the history without the per-round reads, which only their rounds are judged by. */
  History withoutRoundReads() {
    long last =
        evidence.rounds().stream()
            .map(Round::roundReadNanos)
            .filter(Objects::nonNull)
            .reduce(-1L, Math::max);
    return history.only(op -> op.startNanos() > last || !op.isRoundRead());
  }

  /** Returns the sentences of the faults of a round, or else its reason. */
  public static String message(Results round) {
    List<FaultProof> decisive =
        round.proven().stream().filter(proof -> proof.verdict() == round.verdict()).toList();
    return decisive.isEmpty() || round.verdict() == Verdict.UNKNOWN
        ? round.reason()
        : decisive.stream().map(FaultProof::message).collect(joining(" "));
  }

  /** Judges the rounds from one on, each alone; none if no check of the workload can. */
  private List<Results> alone(int from, CheckBudget budget) throws IOException {
    List<String> names = info.criteria().checks().stream().filter(OF_A_ROUND::contains).toList();
    List<Results> judged = new ArrayList<>();
    if (names.stream().allMatch(ONLY_MEASURES::equals)) {
      return judged;
    }
    // Where these checks see only a part of what was acknowledged, minSamples applies to the whole
    // history.
    long minSamples = seesEverySend() ? info.criteria().minSamples() : 1;
    History logs = history.withoutHeld();
    Map<String, NavigableMap<Long, IndexedMessage>> served = new HashMap<>();
    long after = Long.MIN_VALUE;
    for (int i = 0; i < evidence.rounds().size(); i++) {
      Round round = evidence.rounds().get(i);
      RoundRange range = new RoundRange(logs, after, round, served);
      if (i >= from) {
        RunInfo alone =
            info.with(
                info.spec().withProgram(null), new Criteria(round.guarantee(), names, minSamples));
        WorkloadChecks checks = new WorkloadChecks(names, known);
        judged.add(
            new Judge(alone, evidence(round), range.asRun().with(history.durableTimes()), checks)
                .judge(budget, false));
      }
      after = range.untilNanos;
    }
    return judged;
  }

  /** Returns whether rounds judge all that is acknowledged; a push consumer adds nothing to it. */
  private boolean seesEverySend() {
    return info.criteria().checks().stream()
        .allMatch(name -> OF_A_ROUND.contains(name) || name.equals(Feature.PUSH.check()));
  }

  private RunEvidence evidence(Round round) {
    boolean last = round.roundReadNanos() == null;
    return new RunEvidence(
        round.of(evidence.faults()),
        last
            ? evidence.nodes()
            : new RunEvidence.Nodes(
                List.of(), List.of(), List.of(), evidence.nodes().traces(), Map.of()),
        0,
        evidence.proofs(),
        evidence.inconclusive().stream()
            .filter(cause -> last || SHARED.contains(cause.kind()))
            .toList(),
        evidence.notes().stream().filter(note -> note.kind() == NoteKind.SATURATED).toList());
  }

  /**
   * Returns the results of each round; their faults are numbered from 0.
   *
   * @param whole the results of the whole history, as if it had no rounds
   */
  List<Results> each(Results whole, CheckBudget budget) throws IOException {
    List<Results> alone = alone(0, budget);
    boolean unaccounted = !alone.isEmpty() && gone(List.of(whole)) > gone(alone);
    Set<String> seen = new HashSet<>();
    alone.forEach(round -> seen.addAll(round.violations()));
    boolean lateFailure =
        whole.verdict() == Verdict.FAIL
            && (seen.isEmpty() || unaccounted || !seen.containsAll(whole.violations()));
    boolean unnamed =
        whole.failures().stream().anyMatch(one -> one.evidence().faultNanos().isEmpty());
    // The damage of a later round leaves no doubt about deliveries that were all decided.
    Obligations owed = whole.obligations().only(count -> count.kind() == Category.DELIVERY);
    boolean delivered =
        owed.opened() > 0
            && owed.count(ObligationState.UNTESTED) + whole.messages().undecided() == 0;
    boolean covered =
        !alone.isEmpty()
            && seesEverySend()
            && (delivered || !info.criteria().checks().contains(Feature.PUSH.check()));
    // A per-round read reads only what is new. A cluster that stays down cannot be read, and has
    // failed.
    boolean notReadToEnd =
        whole.unrecovered().isEmpty()
            && whole.inconclusive().stream().anyMatch(cause -> cause.kind() == INCOMPLETE_READ);
    List<Results> rounds = new ArrayList<>();
    for (Round round : evidence.rounds()) {
      Results own = alone.isEmpty() ? null : alone.get(rounds.size());
      List<FaultProof> proofs = whole.proven().isEmpty() ? List.of() : round.of(whole.proven());
      List<Verdict> told = proofs.stream().map(FaultProof::verdict).toList();
      Verdict verdict = Verdict.PASS;
      String reason = whole.reason();
      if (own != null && needsNoFault(own, whole)) {
        own = null;
        verdict = Verdict.FAIL;
      } else if (lateFailure
          && (told.contains(Verdict.FAIL)
              || (unnamed && round.equals(evidence.rounds().getLast())))) {
        verdict = Verdict.FAIL;
      } else if (unaccounted) {
        verdict = Verdict.UNKNOWN;
        reason =
            "%d messages were served after their own faults and are gone at the end: it is not known which fault took them."
                .formatted(gone(List.of(whole)) - gone(alone));
      } else if (notReadToEnd) {
        verdict = Verdict.UNKNOWN;
        reason = "The queues were not read again in the end, so older messages may be gone.";
      } else if (!covered
          && (told.stream().allMatch(Verdict.UNKNOWN::equals)
              || whole.verdict() == Verdict.UNKNOWN)) {
        // One fault is enough: the others may have hit a cluster that was still down.
        verdict = Verdict.UNKNOWN;
        if (!whole.unrecovered().isEmpty() && round.roundReadNanos() != null) {
          reason = "The cluster did not recover later on, so not all checks of this round ended.";
        }
      }
      boolean stands = own != null && own.verdict().compareTo(verdict) >= 0;
      rounds.add(
          own != null && stands && (seesEverySend() || own.verdict() != Verdict.PASS)
              ? own
              : part(
                  own == null || verdict == Verdict.FAIL ? whole : own,
                  round,
                  proofs,
                  verdict,
                  reason));
    }
    return rounds;
  }

  /** Returns the same with the exposure and the early acknowledgements of each round. */
  List<Results> eachWithExposure(Results whole, CheckBudget budget) throws IOException {
    List<Results> rounds = each(whole, budget);
    long after = Long.MIN_VALUE;
    for (int i = 0; i < rounds.size(); i++) {
      long until =
          Objects.requireNonNullElse(evidence.rounds().get(i).roundReadNanos(), Long.MAX_VALUE);

      rounds.set(i, exposure.addToRound(rounds.get(i), whole, after, until));
      after = until;
    }
    return rounds;
  }

  private static long gone(List<Results> results) {
    return results.stream().mapToLong(r -> r.obligations().only(Rounds::isGone).opened()).sum();
  }

  /** A round does not judge messages that brokers hold back. */
  private static boolean isGone(Obligations.Count count) {
    return count.kind() == Category.SEND
        && Set.of(AnomalyKind.LOST.id(), AnomalyKind.UNREADABLE.id()).contains(count.reason());
  }

  /** Returns the results of a round whose verdict the whole history has given. */
  private Results part(
      Results base, Round round, List<FaultProof> proofs, Verdict verdict, String reason) {
    long gone = 0;
    long exposed = 0;
    for (FaultProof proof : proofs) {
      Obligations messages = proof.exposed().only(count -> count.kind().isMessage());
      gone += messages.only(count -> count.reason().equals(AnomalyKind.LOST.id())).opened();
      exposed += messages.opened();
    }
    return new Results(
        verdict,
        verdict.exitCode(),
        reason,
        MessageCounts.of(Map.of("attempted", exposed, "acknowledged", exposed, "lost", gone)),
        base.obligations(),
        proofs.stream()
            .map(
                p ->
                    p.verdict() == verdict || verdict == Verdict.PASS
                        ? p
                        : p.with(
                            p.number(),
                            Verdict.UNKNOWN,
                            verdict == Verdict.FAIL ? p.message() : reason))
            .toList(),
        verdict == Verdict.FAIL ? base.unrecovered() : List.of(),
        base.unavailability(),
        verdict == Verdict.FAIL ? base.checks() : Map.of(),
        round.of(evidence.faults()),
        verdict == Verdict.FAIL ? failures(base, round) : List.of(),
        verdict == Verdict.UNKNOWN
            ? List.of(
                new InconclusiveReason(
                    base.starved() ? InconclusiveReason.Kind.STARVED : UNDECIDED_CHECK, reason))
            : List.of(),
        List.of(),
        AckTable.NONE,
        MessageExposure.NONE,
        DeliveryFigures.NONE);
  }

  /** Returns the failures that name a fault of a round, and those that name no fault at all. */
  private List<Failure> failures(Results whole, Round round) {
    List<Long> own = round.of(evidence.faults()).stream().map(FaultRecord::startNanos).toList();
    return whole.failures().stream()
        .filter(
            one ->
                one.evidence().faultNanos().isEmpty()
                    || !Collections.disjoint(one.evidence().faultNanos(), own))
        .toList();
  }

  /**
   * Returns whether the whole history shows that all failures of a round need no fault. The round
   * alone cannot see that the same happened before its fault.
   */
  private static boolean needsNoFault(Results round, Results whole) {
    List<Failure> same =
        whole.failures().stream()
            .filter(
                one ->
                    one.kind().filter(kind -> round.violations().contains(kind.id())).isPresent())
            .toList();
    return !same.isEmpty()
        && round.unrecovered().isEmpty()
        && whole.violations().containsAll(round.violations())
        && same.stream()
            .allMatch(one -> one.known() == null && one.evidence().faultNanos().isEmpty());
  }

  /** Returns the results of the run: the worst of the whole history and of its rounds. */
  Results sum(Results whole, CheckBudget budget) throws IOException {
    return exposure.addTo(worst(whole, budget));
  }

  private Results worst(Results whole, CheckBudget budget) throws IOException {
    if (evidence.rounds().isEmpty()) {
      return whole;
    }
    List<Results> rounds = each(whole, budget);
    List<FaultProof> proven = new ArrayList<>();
    rounds.stream()
        .flatMap(round -> round.proven().stream())
        .forEach(proof -> proven.add(proof.with(proven.size(), proof.verdict(), proof.message())));
    whole.proven().stream().skip(proven.size()).forEach(proven::add);
    Results worst = whole;
    Map<List<?>, Failure> failures = new LinkedHashMap<>();
    whole.failures().forEach(one -> failures.merge(identity(one), one, Rounds::either));
    Set<InconclusiveReason> inconclusive = new LinkedHashSet<>(whole.inconclusive());
    for (int i = 0; i < rounds.size(); i++) {
      Results round = rounds.get(i);
      // A gate accepts a known failure, so one failure must not hide another.
      boolean told =
          whole.violations().containsAll(round.violations())
              && !whole.proven().isEmpty()
              && evidence.rounds().get(i).of(whole.proven()).stream()
                  .anyMatch(proof -> proof.verdict() == Verdict.FAIL);
      if (!told) {
        round.failures().forEach(one -> failures.merge(identity(one), one, Rounds::either));
      }
      round.inconclusive().stream()
          .filter(cause -> !cause.message().equals(whole.reason()))
          .forEach(inconclusive::add);
      worst = round.verdict().compareTo(worst.verdict()) > 0 ? round : worst;
    }
    Map<String, CheckResult> checks = new HashMap<>(whole.checks());
    if (worst.verdict() == Verdict.FAIL) {
      worst.checks().forEach((name, check) -> checks.merge(name, check, Rounds::failing));
    }
    return new Results(
        worst.verdict(),
        worst.exitCode(),
        worst.reason(),
        whole.messages(),
        whole.obligations(),
        proven,
        whole.unrecovered(),
        whole.unavailability(),
        checks,
        whole.faults(),
        List.copyOf(failures.values()),
        Stream.concat(inconclusive.stream(), worst.inconclusive().stream()).distinct().toList(),
        whole.notes(),
        whole.acknowledgements(),
        whole.exposure(),
        whole.deliveries());
  }

  /** Returns the facts in which two accounts of one failure agree: what, how often, and when. */
  private static List<?> identity(Failure failure) {
    Object when = failure.evidence().incidents().stream().mapToLong(Incident::fromNanos).min();
    // A failure of a check that names no anomaly has no facts, and is never a known defect.
    return failure.kind().isEmpty() && failure.unrecovered().isEmpty()
        ? List.of(failure)
        : List.of(failure.kind(), failure.count(), failure.unrecovered(), when);
  }

  /** Joins two accounts of one failure, whose messages must not be counted twice. */
  private static Failure either(Failure one, Failure other) {
    Map<AnomalyKind, Long> all = new HashMap<>(one.anomalies());
    other.anomalies().forEach((kind, count) -> all.merge(kind, count, Math::max));
    return new Failure(
        one.message(),
        all,
        one.unrecovered(),
        one.acknowledged(),
        other.known() == null ? null : one.known(),
        one.known() == null ? one.resembles() : other.resembles(),
        one.evidence());
  }

  private static CheckResult failing(CheckResult ofWhole, CheckResult ofRound) {
    return ofRound.verdict() == Verdict.FAIL ? ofRound : ofWhole;
  }
}
