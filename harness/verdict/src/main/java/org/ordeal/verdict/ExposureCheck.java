package org.ordeal.verdict;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LossCause;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.messages.MessageExposure;
import org.ordeal.history.messages.MessageExposure.TimeToDurable;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunEvidence;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.evidence.DiskFacts;

/**
 * {@code exposure}: measures the time for which acknowledged messages were not durable, and reports
 * those that SYNC_FLUSH must have synced. It compares the order of events, so a slow machine can
 * hide a violation but cannot cause one.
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
  static final String NAME = "exposure";

  /** Reads the durability logs of a run, if it has a directory. */
  static ExposureCheck of(
      RunInfo info, RunEvidence evidence, History history, @Nullable RunDirectory run) {
    DurableCopies copies = null;
    try {
      if (run != null
          && hadLogs(run)
          && DiskFacts.inconclusiveReasons(evidence.faults()).isEmpty()) {
        copies = DurableCopies.read(history, run.durabilityLogs());
      }
      return new ExposureCheck(info, evidence, history, copies, null);
    } catch (IOException unreadable) {
      return new ExposureCheck(info, evidence, history, null, unreadable.getMessage());
    }
  }

  /** Stored results waive nothing, but they can tell that logs were deleted. */
  private static boolean hadLogs(RunDirectory run) {
    return run.durabilityLogs().values().stream().anyMatch(Files::exists) || run.hadCheck(NAME);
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

  /** Returns the sends that can be measured. */
  private List<SendOp> sends(DurableCopies copies) {
    // Disks write everything back in the end. So a message that is served and was never found has
    // another encoding, unless a failed sync has left it in the page cache alone.
    Predicate<SendOp> found = send -> copies.nanos(send.message(), 1) != DurableCopies.NEVER;
    boolean dropped =
        evidence.faults().stream().anyMatch(one -> one.traits().has(Trait.FAILS_SYNCS));
    boolean readable = whole.ok(SendOp.class).anyMatch(found);
    Predicate<SendOp> taken = send -> readable && (dropped || !whole.survived(send.message()));
    return whole.ok(SendOp.class).filter(found.or(taken)).toList();
  }

  /** Measures the messages that were acknowledged in a round. */
  MessageExposure during(RoundSpan round) {
    if (copies == null) {
      return problem == null ? MessageExposure.NONE : new MessageExposure(List.of(), problem, 0);
    }
    Predicate<SendOp> own = send -> round.contains(send.endNanos());
    long all = whole.ok(SendOp.class).filter(own).count();
    List<SendOp> sends = sends(copies).stream().filter(own).toList();
    String unfound =
        "%d of %d messages were not found in the brokers' files".formatted(all - sends.size(), all);
    String notMeasured =
        all == 0 ? "no message was acknowledged" : sends.size() == all ? "" : unfound;
    List<TimeToDurable> times =
        IntStream.of(1, info.spec().cluster().groupSize() / 2 + 1)
            .distinct()
            .filter(_ -> !sends.isEmpty())
            .mapToObj(disks -> measure(copies, sends, disks))
            .toList();
    var acknowledged = sends.stream().mapToLong(SendOp::endNanos).summaryStatistics();
    long load = sends.isEmpty() ? 0 : acknowledged.getMax() - acknowledged.getMin();
    return new MessageExposure(times, notMeasured, load);
  }

  /** Returns the result; empty if nothing is guaranteed, or nothing was recorded. */
  Optional<CheckResult> result() {
    if (required() > 0 && problem != null) {
      String why = "It is not known when the messages became durable: %s.".formatted(problem);
      return Optional.of(CheckResult.unknown(NAME, why));
    }
    return Optional.ofNullable(required() > 0 ? copies : null)
        .map(read -> check(read, sends(read)))
        .filter(check -> check.operations() > 0);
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

  private CheckResult check(DurableCopies copies, List<SendOp> sends) {
    int required = required();
    boolean own = info.topology() != Topology.DLEDGER && info.spec().cluster().groupSize() > 1;
    String disks = own ? "the master's disk" : required == 1 ? "a disk" : required + " disks";
    AnomalyCollector anomalies = new AnomalyCollector(whole);
    for (SendOp send : sends) {
      long durable = own ? copies.nanosOnMaster(send) : copies.nanos(send.message(), required);
      if (durable > send.endNanos()) {
        double millis = (durable - send.endNanos()) / 1e6;
        String before = String.format(Locale.ROOT, " %.3f ms before it was on", millis);
        String when = durable == DurableCopies.NEVER ? ", and never reached" : before;
        String summary = "%s was acknowledged%s %s.".formatted(send.message(), when, disks);
        var details = AnomalyDetails.of(send.message().value()).node(send.completion().node());
        anomalies.add(
            AnomalyKind.NOT_DURABLE,
            send.key(),
            details,
            summary,
            send.invokedAt(),
            send.completedAt());
      }
    }
    long early = anomalies.count(AnomalyKind.NOT_DURABLE.id());
    String reason =
        "%d of %d messages were acknowledged before they were on %s; SYNC_FLUSH guarantees that none is."
            .formatted(early, sends.size(), disks);
    return anomalies.resultWith(NAME, Verdict.of(early > 0, false), reason, sends.size(), Map.of());
  }
}
