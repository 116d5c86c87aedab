package org.ordeal.verdict;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.ordeal.history.InconclusiveReason.Kind.DAMAGED_EVIDENCE;
import static org.ordeal.history.InconclusiveReason.Kind.FAULT_WITHOUT_EVIDENCE;
import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.MISTIMED_FAULT;
import static org.ordeal.history.InconclusiveReason.Kind.UNDECIDED_CHECK;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.VIOLATED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.WAIVED;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.checks.Gap;
import org.ordeal.checks.availability.Availability;
import org.ordeal.checks.delivery.DeliveryMeter;
import org.ordeal.checks.delivery.PendingWork;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.GuaranteeKind;
import org.ordeal.history.GuaranteeStatus;
import org.ordeal.history.Incident;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.Seal.PlannedStage;
import org.ordeal.verdict.evidence.Causes;
import org.ordeal.verdict.evidence.DiskFacts;
import org.ordeal.verdict.guarantee.Guarantees;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;
import org.ordeal.verdict.guarantee.Waivers;

/**
 * A run with its one {@link Assessment}. Describes the whole run, or a round, as results. For one
 * thread.
 */
final class AssessedRun {

  private static final String USE_SYNC =
      "ASYNC_FLUSH allows this loss, and --require keeps forbids it. What to do: use SYNC_FLUSH.";
  private static final String USE_OTHERS =
      "These settings allow this, and --require keeps forbids it. What to do: look for safer settings with 'ordeal lint', or leave out --require keeps.";

  private final RunInfo info;
  private final RunEvidence evidence;
  private final History history;
  private final ExposureCheck exposure;
  private final RunRulings seen;
  private final Causes causes;
  private final DeliveryFigures figures;
  private final List<RoundSpan> rounds;

  /** The results of the user's program, by round; none without a program. */
  private final List<RuledCheck> program;

  private final List<GuaranteeStatus> guarantees;
  private final Assessment assessment;
  private final List<FaultProof> proven;

  /**
   * Assesses a run.
   *
   * @param damage gives the gaps that damaged files leave, from the assessment without these gaps
   */
  AssessedRun(
      ExposureCheck exposure,
      History history,
      List<CheckResult> found,
      List<CheckResult> program,
      Function<Assessment, List<Gap>> damage) {
    this.exposure = exposure;
    this.history = history;
    info = exposure.info();
    evidence = exposure.evidence();
    rounds = RoundSpan.of(evidence);
    seen = new RunRulings(info, evidence, history, found);
    this.program = program.stream().map(one -> RuledCheck.of(one, seen.waivers::rule)).toList();
    figures = DeliveryMeter.measure(history, evidence.faults());
    causes =
        new Causes(info, evidence, history, seen.proofs.unjudged(), seen.accounts.violations());
    guarantees = guarantees();
    Assessment ofFiles = assess();
    assessment = ofFiles.withFirst(damage.apply(ofFiles));
    // Some systems acknowledge early in every run, which says nothing about a fault.
    var harmful = assessment.failures().stream().filter(one -> !RoundSpan.isUnsynced(one));
    proven = seen.proofs.proven(harmful.toList(), seen.accounts.violations(), this::canProve);
  }

  private List<GuaranteeStatus> guarantees() {
    RoundSpan whole = RoundSpan.whole(evidence);
    return new TestedGuarantees(
            info,
            evidence,
            history,
            storedChecks(whole),
            seen.accounts.obligations(_ -> true),
            seen.proofs.unjudged(),
            exposure.during(whole))
        .list();
  }

  private Map<String, CheckResult> storedChecks(RoundSpan span) {
    boolean whole = span.equals(RoundSpan.whole(evidence));
    Map<String, CheckResult> checks = new HashMap<>();
    seen.checks.forEach((name, check) -> checks.put(name, check.stored()));
    program.stream()
        .skip(whole ? 0 : rounds.indexOf(span))
        .limit(whole ? program.size() : 1)
        .map(RuledCheck::stored)
        .max(Comparator.comparing(CheckResult::verdict))
        .ifPresent(check -> checks.put(check.check(), check));

    return checks;
  }

  private Assessment assess() {
    var failed =
        seen.checks.values().stream().filter(RuledCheck::fails).map(check -> check.only(VIOLATED));
    List<Failure> failures = new ArrayList<>(causes.of(failed.toList()));
    failures.addAll(causes.ofUnrecovered(seen.unrecovered));
    List<Gap> gaps = new ArrayList<>(seen.gaps);
    for (int i = 0; i < program.size(); i++) {
      RoundSpan round = rounds.get(i);
      RuledCheck check = program.get(i);
      var kinds = check.only(VIOLATED).found().stream().collect(groupingBy(Anomaly::kind));
      for (List<Anomaly> alike : new TreeMap<>(kinds).values()) {
        failures.add(Causes.ofRound(alike, round.faults()));
      }
      check.undecided().forEach(gap -> gaps.add(round.own(gap)));
      check.untested().ifPresent(why -> gaps.add(round.own(new Gap(UNDECIDED_CHECK, why))));
    }
    if (failures.isEmpty()
        && gaps.isEmpty()
        && seen.accounts.obligations(_ -> true).count(ObligationState.VIOLATED) > 0) {
      gaps.add(new Gap(UNDECIDED_CHECK, "An obligation is violated, and no check failed."));
    }
    // Any other gap may be the reason why a guarantee was not tested, and may allow another try.
    if (gaps.isEmpty()) {
      gaps.addAll(TestedGuarantees.gaps(guarantees));
    }
    var untrusted =
        evidence.proofs().stream()
            .filter(proof -> proof.verdict() != Verdict.PASS)
            .map(proof -> new Gap(HARNESS, proof.reason()));
    var unreal =
        Stream.concat(Gap.of(DiskFacts.inconclusiveReasons(evidence.faults())).stream(), untrusted);
    return Assessment.of(failures.stream().map(this::advise).toList(), gaps, unreal.toList());
  }

  /** Marks a failure that the run would not have without {@code --require keeps}. */
  private Failure advise(Failure failure) {
    RunSpec usual = info.spec().withRequirement(Requirement.DOCUMENTED);
    Waivers documented = waivers(usual);
    Predicate<Incident> waived = it -> documented.rule(it.check(), it.anomaly()).state() == WAIVED;
    if (info.spec().requirement() != Requirement.KEEPS || !failure.evidence().holdsForAll(waived)) {
      return failure;
    }
    RunSpec synced = usual.withCluster(usual.cluster().withMode(info.topology(), Flush.SYNC));
    boolean syncHelps = info.flush() == Flush.ASYNC && waivers(synced).guarantee().keeps();
    return failure.allowed(syncHelps && failure.acknowledged() != null ? USE_SYNC : USE_OTHERS);
  }

  private Waivers waivers(RunSpec spec) {
    return new Waivers(
        info.with(spec, info.criteria()), evidence.faults(), FaultTimeline.of(history));
  }

  /** A fault proves nothing beside a gap of its round, or harm that no other fault accounts for. */
  private boolean canProve(long faultNanos) {
    Assessment own =
        assessment.during(
            rounds.stream().filter(one -> one.contains(faultNanos)).findFirst().orElseThrow(),
            rounds);
    Predicate<Incident> explained =
        one -> one.fault() != null && one.anomaly().explanation() != null;
    return own.gaps().stream()
            .allMatch(gap -> gap.kind() == MISTIMED_FAULT || gap.kind() == FAULT_WITHOUT_EVIDENCE)
        && own.failures().stream()
            .filter(one -> !one.isEarlyAcknowledgement())
            .allMatch(one -> one.evidence().holdsForAll(explained));
  }

  /** Returns the planned stages. */
  List<PlannedStage> stages() {
    return RunStage.planned(info, evidence.faults()).stream()
        .map(stage -> new PlannedStage(stage.label(), stage.isIn(history)))
        .toList();
  }

  Results whole() {
    return describe(assessment, RoundSpan.whole(evidence), proven);
  }

  /** Returns every anomaly that the checks have found; results store only the first of a kind. */
  List<Anomaly> anomalies() {
    return Stream.concat(seen.checks.values().stream(), program.stream())
        .flatMap(check -> check.found().found().stream())
        .toList();
  }

  /** Returns the results of each round of a series; their faults are numbered from 0. */
  List<Results> rounds() {
    return rounds.stream()
        .limit(evidence.rounds().size())
        .map(round -> describe(assessment.during(round, rounds), round, proven))
        .toList();
  }

  private Results describe(Assessment part, RoundSpan span, List<FaultProof> all) {
    int first = span.firstFault();
    List<FaultProof> proofs =
        all.stream()
            .skip(first)
            .limit(span.faults().size())
            .map(one -> one.at(one.number() - first))
            .toList();
    Obligations obligations = seen.accounts.obligations(span::contains);
    MessageCounts messages = seen.accounts.messages(span::contains);
    boolean whole = span.equals(RoundSpan.whole(evidence));
    return new Results(
        part.verdict(),
        part.verdict().exitCode(),
        reason(part, proofs, obligations, whole),
        messages,
        part.failures().isEmpty() ? obligations.withoutVerdict() : obligations,
        proofs,
        part.failures().stream().flatMap(failure -> failure.unrecovered().stream()).toList(),
        messages.acknowledged() == 0
            ? List.of()
            : Availability.of(whole ? history : history.range(span.fromNanos(), span.toNanos()))
                .unavailability(),
        storedChecks(span),
        span.faults(),
        part.failures(),
        part.inconclusive(),
        evidence.notes(),
        seen.acknowledgements,
        exposure.during(span),
        whole ? figures : figures.ofFaults(first, proofs.size()),
        List.of(),
        // Faults that spare the leader only prepare the one that hits it.
        proofs.stream()
            .min(Comparator.comparing(one -> !one.hitLeader()))
            .map(one -> FaultTimeline.of(history).injectedNanos(span.faults().get(one.number())))
            .map(nanos -> PendingWork.at(history, nanos))
            .orElse(Set.of()),
        guarantees);
  }

  private String reason(
      Assessment part, List<FaultProof> proofs, Obligations obligations, boolean whole) {
    List<String> sentences = new ArrayList<>(List.of(part.reason("")));
    if (part.verdict() == Verdict.PASS) {
      sentences.add(whole ? waived() : "");
      // A waived loss is the news.
      sentences.add(
          obligations.count(ObligationState.WAIVED) > 0 ? 2 : 0,
          seen.proofs.summary(proofs, obligations));
    } else if (part.verdict() == Verdict.FAIL) {
      sentences.add(facts(VIOLATED));
      sentences.addAll(seen.unrouted.values());
      part.gaps().stream()
          .filter(gap -> gap.kind() == DAMAGED_EVIDENCE)
          .forEach(gap -> sentences.add(gap.message()));
    }
    if (info.spec().cluster().proxies() > 0) {
      sentences.add("The load used Apache's gRPC client, through Apache's proxy.");
    }
    sentences.add(part.verdict() == Verdict.PASS && whole ? untested() : "");
    sentences.add(features());
    sentences.add("System under test: %s.".formatted(info.traits().title()));
    if (part.failures().stream().anyMatch(one -> !one.unrecovered().isEmpty())) {
      sentences.addAll(evidence.nodes().reasons());
    }
    return sentences.stream().filter(one -> !one.isEmpty()).collect(joining(" "));
  }

  /** Names what a reader would take a pass to include, and this pass does not. */
  private String untested() {
    List<String> missing =
        guarantees.stream()
            .filter(one -> !one.tested())
            .filter(
                one -> one.kind() == GuaranteeKind.SYNCED || one.kind() == GuaranteeKind.RESTART)
            .map(one -> "%s (%s)".formatted(one.kind().describe(), one.reason()))
            .toList();
    return missing.isEmpty() ? "" : "Not tested: %s.".formatted(String.join("; ", missing));
  }

  /** Says what the guarantee is, and what was waived. */
  private String waived() {
    boolean testedFlush =
        guarantees.stream().anyMatch(one -> one.kind() == GuaranteeKind.SYNCED && one.tested());
    Guarantee given = seen.waivers.guarantee();
    String guarantee = (testedFlush ? given : Guarantees.withoutSyncFlush(given)).message();
    var waived =
        seen.checks.values().stream()
            .filter(one -> !one.rulings().isEmpty())
            .map(one -> one.only(WAIVED));
    String what = causes.of(waived.toList()).stream().map(Failure::message).collect(joining(" "));
    String why = (seen.waivers.guarantee().keeps() ? "" : guarantee + " ") + facts(WAIVED);
    return what.isEmpty() ? guarantee : what + " This is waived: " + why;
  }

  private String facts(RulingKind state) {
    return seen.checks.values().stream()
        .flatMap(check -> check.facts(state))
        .distinct()
        .collect(joining(" "));
  }

  /** Says which features were on, if the workload has a choice. */
  private String features() {
    List<String> on = info.criteria().features();
    List<String> off =
        Stream.of(Feature.values())
            .map(Feature::label)
            .filter(label -> !on.contains(label))
            .toList();
    return on.isEmpty() || info.spec().load().program() != null
        ? ""
        : off.isEmpty()
            ? "All %d features were on.".formatted(on.size())
            : "Features on: %s; off: %s.".formatted(String.join(", ", on), String.join(", ", off));
  }
}
