package org.ordeal.verdict;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.DurableCopies;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.holds.HoldCheck;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LossCause;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.Count;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Results;
import org.ordeal.history.Results.Failure;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.holds.AckRule;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.verdict.evidence.Causes;
import org.ordeal.verdict.evidence.DiskFacts;
import org.ordeal.verdict.findings.Recognizer;
import org.ordeal.verdict.guarantee.AckQuorum;

/**
 * Applies the two checks of early acknowledgements: the {@link HoldCheck}, and exposure, the time
 * for which acknowledged messages were not durable. Both compare the order of events, so a slow
 * machine can hide a violation but cannot cause one.
 *
 * <p>They are applied to finished results. An early acknowledgement needs no fault, and some
 * systems have it in every run: it must not change what the faults proved, nor hide another result.
 *
 * @param copies null if the run has no usable durability logs
 * @param problem why logs that exist cannot be used; otherwise null
 */
record ExposureCheck(
    RunInfo info,
    RunEvidence evidence,
    History whole,
    @Nullable DurableCopies copies,
    @Nullable String problem) {
  private static final String NAME = "exposure";

  /** Reads the durability logs of a run, given by broker. */
  static ExposureCheck of(
      RunInfo info, RunEvidence evidence, History history, Map<String, Path> logs) {
    try {
      boolean recorded =
          logs.values().stream().anyMatch(Files::exists)
              && DiskFacts.inconclusiveReasons(evidence.faults()).isEmpty();
      return new ExposureCheck(
          info, evidence, history, recorded ? DurableCopies.read(history, logs) : null, null);
    } catch (IOException unreadable) {
      return new ExposureCheck(info, evidence, history, null, unreadable.getMessage());
    }
  }

  /** Returns the number of disks that must have a message when it is acknowledged. */
  private int required() {
    if (!info.configuration().sync() || info.spec().requirement() == Requirement.NONE) {
      return 0;
    }
    // A slave confirms from memory. Only a Raft group guarantees the disks of a majority, and a
    // fault that does nothing but command the group may have removed a member.
    boolean commanded =
        evidence.faults().stream()
            .anyMatch(fault -> fault.traits().effects().equals(Set.of(Trait.DEPOSES_LEADER)));
    int members = info.spec().cluster().groupSize() - (commanded ? 1 : 0);
    return info.topology() == Topology.DLEDGER ? members / 2 + 1 : 1;
  }

  /** Adds both checks to the results of the run. */
  Results addTo(Results run) {
    return withExposure(withHolds(run, run, whole), run, whole);
  }

  /**
   * Adds both checks to the results of one round, given by a range of time. A known defect that
   * exposes messages all the time fails only the rounds whose faults can take them.
   */
  Results addToRound(Results bare, Results run, long afterNanos, long untilNanos) {
    History requests =
        whole.only(
            op ->
                op instanceof NemesisOp
                    || (op.startNanos() > afterNanos && op.startNanos() <= untilNanos));
    Results round = withHolds(bare, run, requests);
    Results judged = withExposure(round, run, requests);
    List<Failure> added = judged.failures().stream().skip(round.failures().size()).toList();
    boolean known = !added.isEmpty() && added.stream().allMatch(one -> one.known() != null);
    return known && round.faults().stream().noneMatch(fault -> fault.traits().dropsUnsynced())
        ? round.withExposure(judged.exposure())
        : judged;
  }

  /** Adds the check of holds if it fails or the run has trials, and then their table too. */
  private Results withHolds(Results results, Results run, History requests) {
    if (info.audit() != null || run.checks().isEmpty()) {
      return results;
    }
    AckRule rule =
        AckQuorum.rule(info.traits(), info.configuration(), info.spec().cluster().groupSize());
    boolean required = info.spec().requirement() != Requirement.NONE;
    HoldCheck holds =
        new HoldCheck(requests, evidence.faults(), required ? rule : rule.unrequired());
    boolean disks = info.setup().disks() != null;
    boolean complete = info.workload().equals(HoldTrial.NAME);
    boolean trials = complete || has(results.faults(), Trait.TESTS_ACKNOWLEDGEMENTS);
    AckTable table = trials ? holds.table(disks) : AckTable.NONE;
    CheckResult check = holds.result(table, disks, complete);
    return trials || holds.failed()
        ? results
            .withAcknowledgements(table)
            .plus(check, holds.gap(), List.of(), failures(check, run))
        : results;
  }

  private static boolean has(List<FaultRecord> faults, Trait trait) {
    return faults.stream().anyMatch(fault -> fault.traits().has(trait));
  }

  private List<Failure> failures(CheckResult check, Results run) {
    if (check.verdict() != Verdict.FAIL) {
      return List.of();
    }
    Recognizer recognizer =
        Recognizer.of(info, run.faults(), run.proven(), evidence.nodes(), FaultTimeline.of(whole));
    List<Failure> found = new Causes(whole, recognizer, List.of()).of(List.of(check), _ -> false);
    return recognizer.label(run.withFailures(found)).failures();
  }

  private Results withExposure(Results results, Results run, History sent) {
    if (copies == null) {
      return problem == null ? results : unreadable(results, problem);
    }
    List<SendOp> all = sent.ok(SendOp.class).toList();
    // Disks write everything back in the end. So a message that is served and was never found has
    // another encoding, unless a failed sync has left it in the page cache alone.
    Predicate<SendOp> found = send -> copies.nanos(send.message(), 1) != DurableCopies.NEVER;
    boolean dropped = has(evidence.faults(), Trait.FAILS_SYNCS);
    boolean readable = whole.ok(SendOp.class).anyMatch(found);
    Predicate<SendOp> taken = send -> readable && (dropped || !whole.survived(send.message()));
    List<SendOp> sends = all.stream().filter(found.or(taken)).toList();
    String notMeasured =
        all.isEmpty()
            ? "no message was acknowledged"
            : sends.size() == all.size()
                ? ""
                : "%d of %d messages were not found in the brokers' files"
                    .formatted(all.size() - sends.size(), all.size());
    List<TimeToDurable> times =
        IntStream.of(1, info.spec().cluster().groupSize() / 2 + 1)
            .distinct()
            .filter(_ -> !sends.isEmpty())
            .mapToObj(disks -> measure(copies, sends, disks))
            .toList();
    var acknowledged = sends.stream().mapToLong(SendOp::endNanos).summaryStatistics();
    long load = sends.isEmpty() ? 0 : acknowledged.getMax() - acknowledged.getMin();
    Results measured = results.withExposure(new MessageExposure(times, notMeasured, load));
    return sends.isEmpty() || required() == 0 ? measured : judge(copies, measured, run, sends);
  }

  private TimeToDurable measure(DurableCopies copies, List<SendOp> sends, int disks) {
    Histogram times = new Histogram(3);
    long lost = 0;
    long lostNanos = 0;
    TreeSet<Long> holds =
        evidence.faults().stream()
            .filter(fault -> fault.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS))
            .map(FaultRecord::startNanos)
            .collect(Collectors.toCollection(TreeSet::new));
    // The closing restart is Ordeal's own doing, and delays the next sync.
    long[] restarts =
        whole.events().stream()
            .filter(op -> op.event() instanceof BrokersRestarted)
            .mapToLong(NemesisOp::startNanos)
            .toArray();
    for (SendOp send : sends) {
      long durable = copies.nanos(send.message(), disks);
      // If a hold began while a message was exposed, its time is the hold's.
      Long nextHold = holds.higher(send.endNanos());
      if (durable == DurableCopies.NEVER) {
        lost++;
        lostNanos = Math.max(lostNanos, untilFault(send));
      } else if (nextHold == null || nextHold >= durable) {
        long until =
            LongStream.of(restarts).filter(at -> at > send.endNanos()).reduce(durable, Math::min);
        times.recordValue(Math.max(0, until - send.endNanos()));
      }
    }
    return TimeToDurable.of(disks, lost, lostNanos, times);
  }

  /**
   * Returns the time from an acknowledgement to the first fault that can have taken its message.
   */
  private long untilFault(SendOp send) {
    return evidence.faults().stream()
        .filter(fault -> fault.lastNanos() >= send.endNanos())
        .filter(fault -> fault.traits().destroys() || fault.traits().takes(LossCause.UNREPLICATED))
        .mapToLong(fault -> fault.startNanos() - send.endNanos())
        .min()
        .orElse(0);
  }

  private Results unreadable(Results results, String why) {
    Results unmeasured = results.withExposure(new MessageExposure(List.of(), why, 0));
    String reason = "It is not known when the messages became durable: %s.".formatted(why);
    return required() == 0
        ? unmeasured
        : unmeasured.plus(WorkloadChecks.unknown(NAME, reason), HARNESS, List.of(), List.of());
  }

  private Results judge(DurableCopies copies, Results results, Results run, List<SendOp> sends) {
    int required = required();
    boolean own = info.topology() != Topology.DLEDGER && info.spec().cluster().groupSize() > 1;
    String disks = own ? "the master's disk" : required == 1 ? "a disk" : required + " disks";
    AnomalyCollector anomalies = new AnomalyCollector(whole);
    for (SendOp send : sends) {
      long durable = own ? copies.nanosOnMaster(send) : copies.nanos(send.message(), required);
      if (durable > send.endNanos()) {
        anomalies.add(
            AnomalyKind.NOT_DURABLE,
            send.key(),
            AnomalyDetails.of(send.message().value()).node(send.completion().node()),
            durable == DurableCopies.NEVER
                ? "%s was acknowledged, and never reached %s.".formatted(send.message(), disks)
                : String.format(
                    Locale.ROOT,
                    "%s was acknowledged %.3f ms before it was on %s.",
                    send.message(),
                    (durable - send.endNanos()) / 1e6,
                    disks),
            send.invokedAt(),
            send.completedAt());
      }
    }
    long early = anomalies.count(AnomalyKind.NOT_DURABLE.id());
    String reason =
        "%d of %d messages were acknowledged before they were on %s; SYNC_FLUSH guarantees that none is."
            .formatted(early, sends.size(), disks);
    CheckResult check =
        anomalies.resultWith(
            NAME, early == 0 ? Verdict.PASS : Verdict.FAIL, reason, sends.size(), Map.of());
    List<Count> counts =
        List.of(
            new Count(Category.SYNCED_SEND, ObligationState.SATISFIED, "", sends.size() - early),
            new Count(
                Category.SYNCED_SEND,
                ObligationState.VIOLATED,
                AnomalyKind.NOT_DURABLE.id(),
                early));
    return results.plus(check, HARNESS, counts, failures(check, run));
  }
}
