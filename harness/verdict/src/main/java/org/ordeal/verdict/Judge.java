package org.ordeal.verdict;

import static org.ordeal.history.InconclusiveReason.Kind.FAULT_WITHOUT_EVIDENCE;
import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;
import static org.ordeal.history.InconclusiveReason.Kind.TOO_SHORT;
import static org.ordeal.history.Obligations.ObligationState.WAIVED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.HistoryCheck;
import org.ordeal.checks.HistoryChecks;
import org.ordeal.checks.availability.Availability;
import org.ordeal.checks.availability.LivenessCheck;
import org.ordeal.checks.delivery.DeliveryMeter;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.log.EarlierReads;
import org.ordeal.checks.metadata.FinalStateCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultProof;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Results.Unavailability;
import org.ordeal.history.Verdict;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.messages.DeliveryFigures;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.text.Caveat;
import org.ordeal.history.typed.History;
import org.ordeal.model.configuration.Flush;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.evidence.Accounts;
import org.ordeal.verdict.evidence.Causes;
import org.ordeal.verdict.evidence.Proofs;
import org.ordeal.verdict.findings.Recognizer;
import org.ordeal.verdict.guarantee.WaiverTally;
import org.ordeal.verdict.guarantee.Waivers;
import org.ordeal.verdict.program.QueueReading;

/**
 * Reaches the verdict of a run or an audit from its directory alone: {@code run.json} has the
 * criteria, {@code history.jsonl}, {@code evidence.json} and {@code durable/} have what happened.
 * So the verdict is the same when the run ends and whenever it is asked for again. Writes nothing.
 * Immutable.
 */
public final class Judge {

  /** The check whose verdict rests on consumers that were served. */
  private static final String CONSUMPTION = "consumption";

  private static final String USE_SYNC =
      "ASYNC_FLUSH allows this loss, and --require keeps forbids it. What to do: use SYNC_FLUSH.";
  private static final String USE_OTHERS =
      "These settings allow this, and --require keeps forbids it. What to do: look for safer settings with 'ordeal lint', or leave out --require keeps.";

  private final RunInfo info;
  private final RunEvidence evidence;
  private final HistorySource source;
  private final WorkloadChecks checks;

  /** By broker; the files need not exist. */
  private final Map<String, Path> durabilityLogs;

  /** The directory of the run's program; it need not exist. */
  private final Path program;

  Judge(RunInfo info, RunEvidence evidence, HistorySource source, WorkloadChecks checks) {
    this(info, evidence, source, checks, Map.of(), Path.of(QueueReading.DIRECTORY));
  }

  private Judge(
      RunInfo info,
      RunEvidence evidence,
      HistorySource source,
      WorkloadChecks checks,
      Map<String, Path> durabilityLogs,
      Path program) {
    this.program = program;
    this.durabilityLogs = durabilityLogs;
    this.info = info;
    this.evidence = evidence;
    this.source = source;
    this.checks =
        new WorkloadChecks(
            checks.names(), checks.known(), Waivers.of(info, evidence.faults())::tally);
  }

  /**
   * Returns the judge of a run, with the checks on the class path.
   *
   * @throws UsageException where a document of the run is corrupt
   */
  public static Judge of(RunDirectory run) {
    return of(run, HistoryChecks.byName());
  }

  /** Returns the judge of a run that finds its checks by name among the given ones. */
  public static Judge of(RunDirectory run, Map<String, HistoryCheck> known) {
    return of(run, known, HistorySource.of(run.history()));
  }

  /** Returns the same judge for a run whose history may be decoded already. */
  public static Judge of(RunDirectory run, Map<String, HistoryCheck> known, HistorySource history) {
    RunInfo info = run.info();
    Map<String, Path> logs = run.durabilityLogs();
    return new Judge(
        info,
        run.evidence().orElseGet(Judge::unfinished),
        history,
        new WorkloadChecks(info.criteria().checks(), known),
        logs,
        run.file(QueueReading.DIRECTORY));
  }

  private static RunEvidence unfinished() {
    String why = "The run has no evidence.json: it ended before its queues were read.";
    return RunEvidence.of(List.of(), List.of(new InconclusiveReason(INCOMPLETE_READ, why)));
  }

  /**
   * Returns the results of the run. A history that cannot be read makes them unknown.
   *
   * @param budget of each check
   */
  public Results judge(CheckBudget budget) {
    return markAllowed(List.of(judge(budget, true)), budget).getFirst();
  }

  /** Judges a whole run, or a round, to which early acknowledgements are added later. */
  Results judge(CheckBudget budget, boolean whole) {
    try {
      // No local variable keeps the history while the heap is full.
      return whole ? sum(read(), budget) : results(read(), budget);
    } catch (IOException | HistoryFormatException | OutOfMemoryError unreadable) {
      List<InconclusiveReason> inconclusive = new ArrayList<>(evidence.inconclusive());
      String why =
          unreadable instanceof OutOfMemoryError ? History.TOO_LARGE : unreadable.getMessage();
      inconclusive.add(new InconclusiveReason(HARNESS, "The history cannot be read: " + why));
      Judgement judgement =
          Judgement.of(
              Waivers.of(info, evidence.faults()),
              Map.of(),
              evidence.nodes().unrecovered(),
              Causes.withoutHistory(info),
              inconclusive);
      return results(
          judgement,
          "",
          MessageCounts.of(Map.of()),
          Obligations.NONE,
          recognizer(List.of(), new FaultTimeline()),
          List.of(),
          DeliveryFigures.NONE);
    }
  }

  /**
   * Returns the results as {@link #judge} does, but refuses a history that cannot be read.
   *
   * @throws HistoryFormatException or {@link IllegalArgumentException} if it is corrupt
   */
  public Results judgeOrRefuse(CheckBudget budget) throws IOException {
    Rounds rounds = read();
    History history = rounds.withoutRoundReads();
    Map<String, CheckResult> found = new TreeMap<>();
    for (String name : checks.names()) {
      found.put(name, checks.judge(name, history, budget));
    }
    Results bare = results(history, budget, () -> WorkloadChecks.withTags(found, history, budget));
    return markAllowed(List.of(program(rounds).addTo(rounds.sum(bare, budget))), budget).getFirst();
  }

  /** Returns the results of each round of a series; none of another or an unreadable run. */
  public List<Results> rounds(CheckBudget budget) {
    try {
      if (evidence.rounds().isEmpty()) {
        return List.of();
      }
      Rounds rounds = read();
      List<Results> each = rounds.eachWithExposure(results(rounds, budget), budget);
      var all =
          IntStream.range(0, each.size()).mapToObj(i -> program(rounds).addTo(each.get(i), i));
      return markAllowed(all.toList(), budget);
    } catch (IOException | HistoryFormatException | OutOfMemoryError unreadable) {
      return List.of();
    }
  }

  private Results sum(Rounds rounds, CheckBudget budget) throws IOException {
    return program(rounds).addTo(rounds.sum(results(rounds, budget), budget));
  }

  private ProgramRounds program(Rounds rounds) {
    return new ProgramRounds(info, evidence, rounds.history(), program);
  }

  /** Reads and decodes the history. Everything else in a verdict works on the result. */
  private Rounds read() throws IOException {
    History history = History.of(source);
    ExposureCheck exposure = ExposureCheck.of(info, evidence, history, durabilityLogs);
    return new Rounds(info, evidence, history.with(exposure.copies()), checks.known(), exposure);
  }

  private Results results(Rounds rounds, CheckBudget budget) throws IOException {
    History history = rounds.withoutRoundReads();
    return results(history, budget, () -> checks.judge(history, budget));
  }

  /** Marks the failures that the run would not have without {@code --require keeps}. */
  private List<Results> markAllowed(List<Results> all, CheckBudget budget) {
    if (info.spec().requirement() != Requirement.KEEPS
        || all.stream().allMatch(one -> one.failures().isEmpty())) {
      return all;
    }
    RunSpec spec = info.spec().withRequirement(Requirement.DOCUMENTED);
    RunInfo usual = info.with(spec, info.criteria());
    Results documented =
        new Judge(usual, evidence, source, checks, durabilityLogs, program).judge(budget);
    RunSpec synced = spec.withCluster(spec.cluster().withMode(info.topology(), Flush.SYNC));
    Waivers ifSynced = Waivers.of(info.with(synced, info.criteria()), evidence.faults());
    boolean syncHelps = info.flush() == Flush.ASYNC && ifSynced.guarantee().keeps();
    UnaryOperator<Failure> mark =
        one ->
            isAbsent(one, documented)
                ? one.allowed(syncHelps && one.acknowledged() != null ? USE_SYNC : USE_OTHERS)
                : one;
    return all.stream()
        .map(one -> one.withFailures(one.failures().stream().map(mark).toList()))
        .toList();
  }

  /** Returns whether other results are conclusive, and have no part of a failure. */
  private static boolean isAbsent(Failure failure, Results other) {
    List<String> kinds = failure.anomalies().keySet().stream().map(AnomalyKind::id).toList();
    boolean apart = !kinds.isEmpty() && Collections.disjoint(kinds, other.violations());
    return other.inconclusive().isEmpty() && (apart || other.verdict() == Verdict.PASS);
  }

  private Results results(
      History history, CheckBudget budget, Supplier<Map<String, CheckResult>> checking)
      throws IOException {
    FaultTimeline timeline = FaultTimeline.of(history);
    WaiverTally ofLiveness = checks.tallies().apply(timeline);
    LivenessCheck liveness = new LivenessCheck(history, evidence.faults(), ofLiveness);
    // If the load never began, the harness's inconclusive reasons explain more than the checks
    // could.
    Map<String, CheckResult> found =
        new TreeMap<>(
            liveness.isEmpty() && !evidence.inconclusive().isEmpty() ? Map.of() : checking.get());
    Starvation starvation = new Starvation(history, evidence, info.spec().faults().recovery());
    found.replaceAll((_, result) -> starvation.apply(result));
    long minSamples = info.criteria().minSamples();
    Proofs proofs = new Proofs(evidence.faults(), timeline, minSamples, info.topology().elects());
    Waivers waivers = Waivers.of(info, evidence.faults()).in(timeline);
    Accounts accounts = new Accounts(history, waivers);
    WaiverTally ofState = waivers.tally(timeline).withIdleState(waivers);
    FinalStateCheck finalState = new FinalStateCheck(history, ofState);
    finalState.result().ifPresent(one -> found.put(one.check(), ofState.applyTo(one)));
    accounts.add(found.values(), proofs);
    found.replaceAll(
        (name, result) ->
            waivers.apply(
                result, lag -> checks.judgeOrUnknown(name, EarlierReads.of(history, lag), budget)));
    List<String> unrecovered = new ArrayList<>(evidence.nodes().unrecovered());
    List<InconclusiveReason> inconclusive = new ArrayList<>(evidence.inconclusive());
    // A stall is the cluster's doing: unlike the other inconclusive reasons, it must waive no
    // failure.
    List<InconclusiveReason> stalls =
        inconclusive.stream().filter(d -> d.kind() == NOT_SERVING).toList();
    inconclusive.removeAll(stalls);
    Map<String, String> unrouted = inconclusive.isEmpty() ? finalState.unrouted() : Map.of();
    unrecovered.addAll(unrouted.keySet());
    List<String> needNoFinalRead = new ArrayList<>(evidence.nodes().withoutMessages());
    needNoFinalRead.addAll(unrecovered);
    inconclusive.addAll(liveness.gaps(evidence.acknowledged(), needNoFinalRead));
    boolean down = !unrecovered.isEmpty();
    if (starvation.explainsUnrecovered(
        unrecovered, unrecovered.stream().anyMatch(liveness::isUpAndBehind))) {
      unrecovered.clear();
    }
    List<String> behind = unrecovered.stream().filter(liveness::isUpAndBehind).toList();
    unrecovered.removeAll(behind);
    liveness
        .failure(
            behind,
            !inconclusive.isEmpty() || info.audit() != null,
            down || found.values().stream().anyMatch(waivers::fails))
        .map(starvation::apply)
        .or(() -> Optional.of(liveness.passed()))
        .map(ofLiveness::applyTo)
        .filter(one -> one.verdict() != Verdict.PASS || !one.waived().isEmpty())
        .ifPresent(one -> found.put(one.check(), one));
    // Each inconclusive reason would cause the later ones too.
    // Behind an endpoint, nobody knows when no fault was active; that audit has its own minimum.
    boolean unseen = info.audit() != null && info.audit().throughEndpoint();
    if (inconclusive.isEmpty() && !unseen) {
      inconclusive.addAll(
          liveness.inconclusiveReasons(minSamples, checks.names().contains(CONSUMPTION)));
    }
    inconclusive.addAll(stalls);
    if (inconclusive.isEmpty() && !evidence.queues().isEmpty()) { // a round ends too early for this
      liveness.withoutFreshSends().ifPresent(inconclusive::add);
    }
    List<InconclusiveReason> ofFaults = List.of();
    if (inconclusive.isEmpty()
        && found.values().stream().noneMatch(one -> one.verdict() == Verdict.UNKNOWN)) {
      accounts
          .whyInconclusive(minSamples)
          .or(
              () ->
                  info.audit() == null
                      ? liveness.unread(evidence.queues(), brokers(), needNoFinalRead)
                      : Optional.empty())
          .ifPresent(inconclusive::add);
      unexercised(found).ifPresent(inconclusive::add);
      ofFaults = inconclusive.isEmpty() ? proofs.inconclusiveReasons() : ofFaults;
      inconclusive.addAll(ofFaults);
    }
    starvation.reason(inconclusive).ifPresent(inconclusive::addFirst);
    if (!found.isEmpty() || !inconclusive.isEmpty()) {
      // Only beside other checks: a correct disk proves nothing about the system that runs on it.
      evidence.proofs().forEach(proof -> found.put(proof.check(), proof));
    }
    Causes causes =
        new Causes(history, recognizer(proofs.unjudged(), timeline), accounts.violations());
    Judgement judgement = Judgement.of(waivers, found, unrecovered, causes, inconclusive);
    List<InconclusiveReason> ofRun = new ArrayList<>(judgement.inconclusive());
    ofRun.removeAll(ofFaults);
    ofRun.removeIf(reason -> reason.kind() == FAULT_WITHOUT_EVIDENCE);
    List<FaultProof> proven =
        proofs.proven(judgement.failures(), accounts.violations(), ofRun.isEmpty());
    MessageCounts messages = accounts.messages(found.values());
    return results(
        judgement,
        judgement.verdict() == Verdict.PASS
            ? proofs.summary(proven, accounts.obligations(), unseen)
            : String.join(" ", unrouted.values()),
        messages,
        accounts.obligations(),
        recognizer(proven, timeline),
        messages.acknowledged() == 0 ? List.of() : Availability.of(history).unavailability(),
        DeliveryMeter.measure(history, evidence.faults()));
  }

  private Results results(
      Judgement judgement,
      String summary,
      MessageCounts messages,
      Obligations obligations,
      Recognizer recognizer,
      List<Unavailability> unavailability,
      DeliveryFigures deliveries) {
    List<String> descriptions = new ArrayList<>(List.of(judgement.reason()));
    // A waived loss is the news.
    descriptions.add(obligations.count(WAIVED) > 0 ? 1 : 0, summary);
    if (info.spec().cluster().proxies() > 0) {
      descriptions.add("The load used Apache's gRPC client, through Apache's proxy.");
    }
    descriptions.addAll(recognizer.logged());
    descriptions.add(unwaivedShare(obligations, judgement));
    descriptions.add(features());
    descriptions.removeIf(String::isEmpty);
    descriptions.add("System under test: %s.".formatted(info.traits().title()));
    List<String> unrecovered = judgement.unrecovered();
    if (judgement.verdict() == Verdict.FAIL && !unrecovered.isEmpty()) {
      descriptions.addAll(evidence.nodes().reasons());
    }
    Results results =
        new Results(
            judgement.verdict(),
            judgement.verdict().exitCode(),
            String.join(" ", descriptions),
            messages,
            judgement.verdict() == Verdict.FAIL ? obligations : obligations.withoutVerdict(),
            recognizer.proofs(),
            unrecovered,
            unavailability,
            judgement.checks(),
            evidence.faults(),
            judgement.failures(),
            judgement.inconclusive(),
            evidence.notes(),
            AckTable.NONE,
            MessageExposure.NONE,
            deliveries);
    return recognizer.label(results);
  }

  private Recognizer recognizer(List<FaultProof> proofs, FaultTimeline timeline) {
    return Recognizer.of(info, evidence.faults(), proofs, evidence.nodes(), timeline);
  }

  /** Returns an inconclusive reason if a feature was on, and no check saw it at work. */
  private Optional<InconclusiveReason> unexercised(Map<String, CheckResult> found) {
    List<String> idle =
        info.criteria().features().stream()
            .filter(label -> !Feature.named(label).wasExercised(found))
            .toList();
    String why =
        "These features were on and never exercised: %s. Give a longer --time, or leave them out with --features."
            .formatted(String.join(", ", idle));
    return Optional.of(new InconclusiveReason(TOO_SHORT, why)).filter(_ -> !idle.isEmpty());
  }

  /** Counts the deliveries that were not judged, and those for which no duplicate is permitted. */
  private static String unwaivedShare(Obligations all, Judgement judgement) {
    Obligations owed = all.only(count -> count.kind() == Category.DELIVERY);
    long excused = owed.count(WAIVED) + owed.count(ObligationState.UNTESTED);
    long strict =
        judgement.checks().values().stream()
            .mapToLong(one -> one.counts().getOrDefault(GroupsCheck.STRICT, 0L))
            .sum();
    return owed.opened() == 0 ? "" : Caveat.UNWAIVED_SHARE.with(owed.opened(), excused, strict);
  }

  /** Says which features were on, if the workload has a choice. */
  private String features() {
    List<String> on = info.criteria().features();
    List<String> off =
        Stream.of(Feature.values())
            .map(Feature::label)
            .filter(label -> !on.contains(label))
            .toList();
    return on.isEmpty()
        ? ""
        : off.isEmpty()
            ? "All %d features were on.".formatted(on.size())
            : "Features on: %s; off: %s.".formatted(String.join(", ", on), String.join(", ", off));
  }

  private int brokers() {
    return info.spec().cluster().groups()
        * Objects.requireNonNullElse(info.spec().cluster().nodes(), 1);
  }
}
