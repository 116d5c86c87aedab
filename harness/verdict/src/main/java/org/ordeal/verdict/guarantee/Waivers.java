package org.ordeal.verdict.guarantee;

import static java.util.stream.Collectors.joining;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.UNDECIDED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.VIOLATED;
import static org.ordeal.verdict.guarantee.Ruling.RulingKind.WAIVED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Occurrences;
import org.ordeal.history.Verdict;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;
import org.ordeal.verdict.guarantee.WaiverCondition.StaleReads;
import org.ordeal.verdict.guarantee.WaiverCondition.StaleTime;

/**
 * Applies the {@link Waiver} table to the results of the checks of a run. A waiver covers
 * occurrences of one anomaly, never a check. Immutable.
 *
 * @param system declares the anomalies that it does not guarantee to prevent
 * @param required how much of what it finds fails the run
 * @param faults of the run, as they happened
 * @param timeline of its history; null without one, when no recovery is known
 */
public record Waivers(
    RunInfo run,
    SystemTraits system,
    Requirement required,
    List<FaultRecord> faults,
    @Nullable FaultTimeline timeline) {

  static final String UNDECLARED =
      "Apache RocketMQ may do the same, and this system does not declare what it guarantees; --require keeps makes it a failure.";

  /**
   * Longest lag of a queue behind the log without overload; Apache's dispatcher runs every 1 ms.
   */
  private static final Duration INDEXING = Duration.ofSeconds(1);

  /** Losses that {@code --require none} waives, whatever caused them. */
  private static final Set<AnomalyKind> MISSING =
      EnumSet.of(
          AnomalyKind.LOST,
          AnomalyKind.UNREADABLE,
          AnomalyKind.TRUNCATED,
          AnomalyKind.CONSUMED_THEN_LOST);

  /** Returns the waivers of a run whose history is not known. */
  public static Waivers of(RunInfo run, List<FaultRecord> faults) {
    return new Waivers(run, run.traits(), run.spec().requirement(), faults, null);
  }

  /** Returns these waivers with what the history tells of roles and recoveries. */
  public Waivers in(FaultTimeline history) {
    return new Waivers(run, system, required, faults, history);
  }

  /** Returns a new judge for the anomalies that one check of the run's history reports. */
  public WaiverTally tally(FaultTimeline history) {
    return new WaiverTally(history, faults, system, required);
  }

  /** Returns the guarantee under the faults as they happened, as the requirement has changed it. */
  public Guarantee guarantee() {
    return run.audit() == null
        ? Guarantees.required(required, Guarantees.under(run, faults, timeline).guarantee())
        : run.criteria().guarantee();
  }

  /**
   * Returns the strictest ruling on some anomalies that a check found, with the first few facts on
   * which it rests.
   *
   * @param found at least one
   */
  public Ruling rule(CheckResult result, Set<AnomalyKind> found) {
    List<Ruling> reasons = new ArrayList<>();
    List<Ruling> facts = new ArrayList<>();
    Map<String, Long> waived = new TreeMap<>();
    for (AnomalyKind anomaly : found) {
      Ruling reason = byLimitation(result, anomaly);
      if (reason.state() != WAIVED) {
        Ruling loss = byGuarantee(result, anomaly, facts);
        reason =
            loss.state().compareTo(reason.state()) < 0 || reason.state() == VIOLATED
                ? loss
                : reason;
      }
      reasons.add(reason);
      reason.waived().forEach((row, count) -> waived.merge(row, count, Long::sum));
    }
    RulingKind worst = Collections.max(reasons.stream().map(Ruling::state).toList());
    return new Ruling(
        worst, (describe(worst, reasons) + " " + describe(worst, facts)).strip(), waived);
  }

  /** Decides whether the occurrences that an explanation counts are waived. */
  public Ruling rule(Explanation explanation) {
    if (required == Requirement.KEEPS) {
      return new Ruling(VIOLATED, "");
    }
    if (run.audit() != null) {
      // The groups of an audit may differ: rely on the leader alone, of any number of replicas.
      return new LossEvidence(
              faults, (n, _) -> guarantee().mayLoseTo(n), Integer.MAX_VALUE, 1, true)
          .rule(explanation);
    }
    Guarantees table = Guarantees.under(run, faults, timeline);
    AckQuorum row = table.guarantee;
    return new LossEvidence(faults, table::mayLose, row.replicas(), row.reliedOn(), false)
        .rule(explanation);
  }

  private static String describe(RulingKind state, List<Ruling> rulings) {
    return rulings.stream()
        .filter(ruling -> ruling.state() == state && !ruling.fact().isEmpty())
        .map(Ruling::fact)
        .distinct()
        .limit(3)
        .collect(joining(" "));
  }

  /** Rules on a loss, and adds the facts. An occurrence that no fault explains is a violation. */
  private Ruling byGuarantee(CheckResult result, AnomalyKind anomaly, List<Ruling> facts) {
    Map<RulingKind, Long> ruled = new EnumMap<>(RulingKind.class);
    for (Explanation why : result.explanations()) {
      if (why.anomaly() == anomaly) {
        facts.add(rule(why));
        ruled.merge(facts.getLast().state(), why.count(), Long::sum);
      }
    }
    long explained = anomaly.causes().isEmpty() ? 0 : ruled.getOrDefault(WAIVED, 0L);
    long open = Math.max(1, result.count(anomaly)) - explained;
    long unrequired = 0;
    if (required == Requirement.NONE) {
      unrequired =
          MISSING.contains(anomaly) ? open : result.counts().getOrDefault(anomaly.inLog(), 0L);
    }
    Map<String, Long> waived =
        Map.of(Waiver.UNGUARANTEED_LOSS.id(), explained, Waiver.NOTHING_REQUIRED.id(), unrequired);
    if (open <= unrequired) {
      return new Ruling(WAIVED, guarantee().message(), waived);
    }
    boolean undecided =
        !anomaly.causes().isEmpty() && open - unrequired <= ruled.getOrDefault(UNDECIDED, 0L);
    return new Ruling(undecided ? UNDECIDED : VIOLATED, "", waived);
  }

  /** Finds the row of the system's limitations for the stale reads of a check. */
  private Optional<Waiver> limitation(String check, StaleTime when) {
    return Stream.of(Waiver.values())
        .filter(
            row ->
                row.condition instanceof StaleReads reads
                    && reads.when() == when
                    && reads.checks().contains(check))
        .filter(row -> row.holds(system, required))
        .findFirst();
  }

  /** Returns whether any fault of a broker may take all that a check reads. */
  public boolean isUnguaranteed(String check) {
    return limitation(check, StaleTime.UNTIL_RECOVERY).equals(Optional.of(Waiver.GROUP_OFFSETS));
  }

  private Ruling byLimitation(CheckResult result, AnomalyKind anomaly) {
    Waiver row = limitation(result.check(), StaleTime.UNTIL_RECOVERY).orElse(null);
    if (row == null || !Occurrences.timed(anomaly)) {
      return new Ruling(VIOLATED, "");
    }
    // An offset that a fault has set back may first be read after the recovery.
    long setBack =
        result.explanations().stream()
            .filter(why -> row == Waiver.GROUP_OFFSETS && why.anomaly() == anomaly)
            .mapToLong(Explanation::count)
            .sum();
    if (setBack >= Math.max(1, result.count(anomaly))
        || covers(result, anomaly, this::isUnrecovered)) {
      return new Ruling(WAIVED, row.reason(), Map.of(row.id(), result.count(anomaly)));
    }
    TimeSpans overload =
        timeline == null ? new TimeSpans() : timeline.during(WaiverTally.OVERLOAD, null);
    return covers(
            result,
            anomaly,
            (queue, nanos) ->
                isUnrecovered(queue, nanos) || overload.overlaps(nanos - INDEXING.toNanos(), nanos))
        ? new Ruling(
            UNDECIDED, "The cluster was overloaded, so its queues may have lagged behind its log.")
        : new Ruling(VIOLATED, "");
  }

  /**
   * Returns whether overload is the only reason why anomalies of a complete check are undecided.
   */
  public boolean isUndecidedByOverload(CheckResult result) {
    return result.inconclusive() == null
        && result.violations().stream()
            .filter(kind -> rule(result, Set.of(kind)).state() == UNDECIDED)
            .allMatch(kind -> byLimitation(result, kind).state() == UNDECIDED);
  }

  /** Returns whether the queue and the time of every occurrence of an anomaly pass a test. */
  private static boolean covers(
      CheckResult result, AnomalyKind anomaly, BiPredicate<String, Long> test) {
    long covered =
        result.occurrences().stream()
            .filter(shown -> shown.anomaly() == anomaly)
            .filter(shown -> test.test(String.valueOf(shown.key()), shown.fromNanos()))
            .filter(shown -> test.test(String.valueOf(shown.key()), shown.toNanos()))
            .mapToLong(Occurrences::count)
            .sum();
    return covered > 0 && covered >= result.count(anomaly);
  }

  private boolean isUnrecovered(String queue, long nanos) {
    Map<String, String> groups = timeline == null ? Map.of() : timeline.roles().groups();
    Optional<String> own = LogOperations.groupOf(queue, groups.values());
    return faults.stream()
        .filter(fault -> fault.acted() && fault.startNanos() <= nanos)
        .filter(
            fault ->
                timeline == null
                    || nanos <= timeline.during(Disruption.UNRECOVERED).endOf(fault.lastNanos()))
        .filter(
            fault ->
                own.isEmpty()
                    || fault.nodes().isEmpty()
                    || fault.nodes().stream()
                        .map(groups::get)
                        .anyMatch(of -> of == null || of.equals(own.get())))
        .anyMatch(fault -> Guarantees.under(run, List.of(fault)).disturbsBrokers());
  }

  /**
   * Applies {@link Waiver#READS_BEFORE_INDEXING} to the result of a check. What Apache RocketMQ
   * does not guarantee becomes unknown for a system that declares nothing.
   *
   * @param recheck runs the check again as if each read had begun so much earlier
   */
  public CheckResult apply(CheckResult result, Function<Duration, CheckResult> recheck) {
    CheckResult own = withLateReads(result, recheck);
    if (system.lineage() != Lineage.UNDECLARED || !fails(own)) {
      return own;
    }
    Waivers apache =
        new Waivers(run, SystemTraits.apache("Apache RocketMQ", ""), required, faults, timeline);
    return apache.fails(apache.withLateReads(own, recheck))
        ? own
        : own.with(Verdict.UNKNOWN, own.reason() + " " + UNDECLARED);
  }

  /** Anomalies that remain exceed the window. If the recheck is undecided, so are stale reads. */
  private CheckResult withLateReads(CheckResult result, Function<Duration, CheckResult> recheck) {
    Waiver row = Waiver.READS_BEFORE_INDEXING;

    if (limitation(result.check(), StaleTime.UNTIL_INDEXED).isEmpty()
        || result.verdict() != Verdict.FAIL) {
      return result;
    }
    CheckResult again = recheck.apply(INDEXING);
    long gone =
        result.violations().stream()
            .filter(Occurrences::timed)
            .mapToLong(k -> result.count(k) - again.count(k))
            .sum();
    Map<String, Long> waived = Map.of(row.id(), gone);
    String reason = "%s This is waived: %s".formatted(result.reason(), row.reason());
    return switch (again.verdict()) {
      case PASS -> result.with(Verdict.PASS, reason).withInconclusive(null).withWaived(waived);
      case FAIL -> again.withWaived(waived);
      case UNKNOWN -> result.violations().stream().allMatch(Occurrences::timed) ? again : result;
    };
  }

  /** Returns whether a check has failed by an anomaly that is not waived. */
  public boolean fails(CheckResult result) {
    Set<AnomalyKind> found = result.violations();
    return result.verdict() == Verdict.FAIL
        && (found.isEmpty() || rule(result, found).state() != WAIVED);
  }
}
