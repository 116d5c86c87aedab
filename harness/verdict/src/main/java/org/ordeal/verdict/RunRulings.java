package org.ordeal.verdict;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.ordeal.history.InconclusiveReason.Kind.FAULT_WITHOUT_EVIDENCE;
import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_HISTORY;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;
import static org.ordeal.history.InconclusiveReason.Kind.SATURATED;
import static org.ordeal.history.InconclusiveReason.Kind.TOO_SHORT;
import static org.ordeal.history.InconclusiveReason.Kind.UNDECIDED_CHECK;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.VIOLATED;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.Gap;
import org.ordeal.checks.availability.LivenessCheck;
import org.ordeal.checks.delivery.TagCheck;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.RoundReads;
import org.ordeal.checks.holds.HoldCheck;
import org.ordeal.checks.log.RoundReadCheck;
import org.ordeal.checks.metadata.AnswerCheck;
import org.ordeal.checks.metadata.FinalStateCheck;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.ObligationLog;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Verdict;
import org.ordeal.history.holds.AckRule;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.verdict.evidence.Accounts;
import org.ordeal.verdict.evidence.Causes;
import org.ordeal.verdict.evidence.MissingMessages;
import org.ordeal.verdict.evidence.Proofs;
import org.ordeal.verdict.guarantee.AckQuorum;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.verdict.guarantee.Ruling;
import org.ordeal.verdict.guarantee.Waivers;

/**
 * Runs the checks that every workload has, rules on each anomaly, and lists the gaps. Decides no
 * verdict. For one thread.
 */
final class RunRulings {
  /** The checks for which the read after a round stands in. */
  static final Set<String> OF_LOGS = Set.of("durability", "log");

  final Map<String, RuledCheck> checks = new TreeMap<>();
  final List<Gap> gaps = new ArrayList<>();
  final List<String> unrecovered;

  /** By NameServer: the route that it lacks, in a sentence. */
  final Map<String, String> unrouted;

  final Waivers waivers;
  final Proofs proofs;
  final Accounts accounts;
  AckTable acknowledgements = AckTable.NONE;

  private final RunInfo info;
  private final RunEvidence evidence;
  private final History history;
  private final LivenessCheck liveness;
  private final Starvation starvation;
  private final List<String> needNoFinalRead;

  /**
   * The gaps of the harness, without stalls: a stall is the cluster's doing, and waives nothing.
   */
  private final List<Gap> ofHarness;

  /** Takes the results of the workload's checks and of the {@link ExposureCheck}. */
  RunRulings(RunInfo info, RunEvidence evidence, History history, List<CheckResult> found) {
    this.info = info;
    this.evidence = evidence;
    this.history = history;
    FaultTimeline timeline = FaultTimeline.of(history);
    waivers = new Waivers(info, evidence.faults(), timeline);
    liveness = new LivenessCheck(history, evidence.faults());
    starvation = new Starvation(info, evidence, history);
    proofs =
        new Proofs(
            evidence.faults(), timeline, info.criteria().minSamples(), info.topology().elects());
    FinalStateCheck finalState = new FinalStateCheck(history);
    boolean sound = evidence.inconclusive().stream().allMatch(why -> why.kind() == NOT_SERVING);
    unrouted = sound ? finalState.unrouted() : Map.of();
    unrecovered = new ArrayList<>(evidence.nodes().unrecovered());
    unrecovered.addAll(unrouted.keySet());
    needNoFinalRead =
        Stream.concat(evidence.nodes().withoutMessages().stream(), unrecovered.stream()).toList();
    Stream.of(
            Gap.of(evidence.inconclusive()),
            liveness.gaps(evidence.acknowledged(), needNoFinalRead))
        .flatMap(List::stream)
        .map(this::dated)
        .forEach(gaps::add);
    ofHarness = gaps.stream().filter(gap -> gap.kind() != NOT_SERVING).toList();

    // If the load never began, the gaps of the harness explain more than the checks could.
    if (!liveness.isEmpty() || evidence.inconclusive().isEmpty()) {
      found.forEach(this::add);
      addCommonChecks(found);
    }
    finalState.result().ifPresent(this::add);
    addUnlessPassed(AnswerCheck.check(history));
    checkService();
    accounts = new Accounts(history, evidence.faults(), List.copyOf(checks.values()), proofs);
    addGapsOfLoad();
    addGapsOfFaults();
    // The gaps of a run that failed may follow from its failure.
    boolean failed = !unrecovered.isEmpty() || checks.values().stream().anyMatch(RuledCheck::fails);
    starvation.gap(failed ? List.of() : gaps).ifPresent(gaps::addFirst);
    evidence.proofs().forEach(proof -> checks.put(proof.check(), new RuledCheck(proof, List.of())));
  }

  /** A gap of the harness ends its series. A final read also vouches for the earlier rounds. */
  private Gap dated(Gap gap) {
    boolean ofAll =
        gap.kind() == SATURATED
            || gap.kind() == INCOMPLETE_HISTORY
            || (gap.kind() == INCOMPLETE_READ && unrecovered.isEmpty());
    return ofAll ? gap : gap.during(Long.MAX_VALUE, Long.MAX_VALUE);
  }

  private void addCommonChecks(List<CheckResult> found) {
    addUnlessPassed(new TagCheck().judge(history, CheckBudget.standard()));
    List<CheckResult> ofLogs = found.stream().filter(one -> OF_LOGS.contains(one.check())).toList();
    if (!ofLogs.isEmpty()) {
      addUnlessPassed(RoundReadCheck.check(history.withoutHeld(), ofLogs));
    }
    if (info.audit() == null) {
      checkHolds();
    }
  }

  private void checkHolds() {
    AckRule rule =
        AckQuorum.rule(info.traits(), info.configuration(), info.spec().cluster().groupSize());
    boolean required = info.spec().requirement() != Requirement.NONE;
    HoldCheck holds =
        new HoldCheck(history, evidence.faults(), required ? rule : rule.unrequired());
    boolean disks = info.setup().disks() != null;
    boolean complete = info.workload().equals(HoldTrial.NAME);
    boolean trials =
        complete
            || evidence.faults().stream()
                .anyMatch(one -> one.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS));
    acknowledgements = trials ? holds.table(disks) : AckTable.NONE;
    if (trials || holds.failed()) {
      add(holds.result(acknowledgements, disks, complete), holds.gap());
    }
  }

  private void checkService() {
    boolean explained =
        !unrecovered.isEmpty()
            || checks.values().stream()
                .anyMatch(
                    one -> one.fails() && info.criteria().checks().contains(one.found().check()));
    if (starvation.explainsUnrecovered(
        unrecovered, unrecovered.stream().anyMatch(liveness::answersShort))) {
      unrecovered.clear();
    }
    List<String> behind = unrecovered.stream().filter(liveness::isUpAndBehind).toList();
    unrecovered.removeAll(behind);
    addUnlessPassed(liveness.result(behind, explained || info.audit() != null));
  }

  private void addUnlessPassed(CheckResult check) {
    if (check.verdict() != Verdict.PASS) {
      add(check);
    }
  }

  private void add(CheckResult check) {
    add(check, check.check().equals(ExposureCheck.NAME) ? HARNESS : UNDECIDED_CHECK);
  }

  private void add(CheckResult check, InconclusiveReason.Kind untested) {
    // Another violation beside the missing messages shows that they are no gap of the read.
    boolean onlyMissing =
        check.found().stream()
            .filter(one -> !MissingMessages.ANOMALIES.contains(one.kind()))
            .allMatch(one -> waivers.rule(check.check(), one).state() != VIOLATED);
    RuledCheck ruled = RuledCheck.of(check, (name, one) -> rule(name, one, onlyMissing));
    checks.put(check.check(), ruled);
    gaps.addAll(ruled.undecided());
    long from =
        !unrecovered.isEmpty() && hasEndedEarlierRounds(check) ? Long.MAX_VALUE : Long.MIN_VALUE;
    ruled
        .untested()
        .map(why -> check.check() + ": " + Causes.asSentence(why))
        .ifPresent(why -> gaps.add(new Gap(untested, why, from, Long.MAX_VALUE)));
  }

  /**
   * Returns whether a node that stays down leaves nothing of the earlier rounds open in a check.
   */
  private static boolean hasEndedEarlierRounds(CheckResult check) {
    var deliveries =
        Objects.requireNonNullElseGet(check.statuses(), ObligationLog::new).deliveries().keySet();
    return OF_LOGS.contains(check.check())
        || AnomalyKind.GONE_AFTER_RESTART.isReportedBy(check.check())
        || (!deliveries.isEmpty()
            && deliveries.stream().noneMatch(one -> one.state() == ObligationState.UNTESTED));
  }

  /** Returns the ruling of the waivers, unless the harness or its machine can have caused it. */
  private Ruling rule(String check, Anomaly anomaly, boolean onlyMissing) {
    Ruling ruling = waivers.rule(check, anomaly);
    if (ruling.state() != VIOLATED) {
      return ruling;
    }
    if (onlyMissing && wasNotRead(anomaly)) {
      return Ruling.undecided(
          UNDECIDED_CHECK,
          "Not every queue was read to its end, so that what is missing may be there.");
    }
    if (anomaly.kind() == AnomalyKind.NOT_SERVING
        && (info.audit() != null || !ofHarness.isEmpty())) {
      return Ruling.undecided(
          ofHarness.isEmpty() ? NOT_SERVING : ofHarness.getFirst().kind(),
          "The cause may lie outside the cluster.");
    }
    return starvation.explains(anomaly)
        ? Ruling.undecided(UNDECIDED_CHECK, "A deadline was missed under overload.")
        : ruling;
  }

  private boolean wasNotRead(Anomaly anomaly) {
    var message = history.message(String.valueOf(anomaly.details().message()));
    return RoundReads.of(history).missedNanos(message) == Long.MAX_VALUE
        && ofHarness.stream()
            .anyMatch(gap -> gap.kind() == INCOMPLETE_READ || gap.kind() == INCOMPLETE_HISTORY);
  }

  /** Adds what the load has not tested. Each gap would cause the later ones too. */
  private void addGapsOfLoad() {
    long minSamples = info.criteria().minSamples();
    if (ofHarness.isEmpty()) {
      gaps.addAll(
          liveness.inconclusiveReasons(
              minSamples, info.criteria().checks().contains(Feature.OFFSETS.check())));
    }
    if (gaps.isEmpty() && !evidence.queues().isEmpty()) {
      liveness.withoutFreshSends().map(this::dated).ifPresent(gaps::add);
    }
    if (gaps.isEmpty()) {
      int brokers =
          info.spec().cluster().groups()
              * Objects.requireNonNullElse(info.spec().cluster().nodes(), 1);
      Optional<Gap> unread = liveness.unread(evidence.queues(), brokers, needNoFinalRead);
      accounts
          .gap(minSamples)
          .map(gap -> needNoFinalRead.isEmpty() ? gap : dated(gap))
          .or(() -> unread.filter(_ -> info.audit() == null))
          .ifPresent(gaps::add);
      addUnexercised();
    }
  }

  private void addUnexercised() {
    var found =
        checks.values().stream()
            .map(RuledCheck::found)
            .collect(toMap(CheckResult::check, CheckResult::counts));
    String idle =
        info.criteria().features().stream()
            .filter(label -> !Feature.named(label).wasExercised(found))
            .collect(joining(", "));
    if (!idle.isEmpty()) {
      gaps.add(
          new Gap(
              TOO_SHORT,
              "These features were on and never exercised: %s. With 'ordeal run', give a longer --time, or leave them out with --features."
                  .formatted(idle)));
    }
  }

  private void addGapsOfFaults() {
    for (RoundSpan round : RoundSpan.of(evidence)) {
      if (gaps.stream().noneMatch(gap -> gap.overlaps(round.fromNanos(), round.toNanos()))) {
        proofs
            .gaps(round.firstFault(), round.faults().size())
            .forEach(gap -> gaps.add(round.own(gap)));
      }
    }
    evidence.faults().stream()
        .filter(fault -> !fault.tookEffect())
        .forEach(this::addWithoutEvidence);
    if (!InconclusiveReason.byMachine(evidence.inconclusive())) {
      new FailOvers(info, evidence.faults(), proofs.unjudged(), FaultTimeline.of(history))
          .missed(starvation)
          .forEach(gaps::add);
    }
  }

  private void addWithoutEvidence(FaultRecord fault) {
    String seen =
        fault.evidence().isEmpty()
            ? ""
            : " (" + fault.evidence().getLast().observation().replaceAll("\\.$", "") + ")";
    String why =
        "There is no evidence that the planned fault %s:%s took effect%s."
            .formatted(fault.fault(), fault.target(), seen);
    Gap gap = new Gap(FAULT_WITHOUT_EVIDENCE, why);
    gaps.add(
        RoundSpan.of(evidence).stream()
            .filter(round -> round.faults().contains(fault))
            .findFirst()
            .map(round -> round.own(gap))
            .orElse(dated(gap)));
  }
}
