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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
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
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.Guarantee;
import org.ordeal.model.run.RunInfo;
import org.ordeal.verdict.guarantee.Ruling.RulingKind;
import org.ordeal.verdict.guarantee.WaiverCondition.Declared;
import org.ordeal.verdict.guarantee.WaiverCondition.WindowStart;

/**
 * Applies the {@link Waiver} table to the results of the checks of a run. A waiver covers
 * occurrences of one anomaly, never a check. Immutable.
 *
 * @param system declares the anomalies that it does not guarantee to prevent
 * @param required how much of what it finds fails the run
 * @param faults of the run, as they happened
 * @param groups names of broker groups by node; a node that is missing may be of any
 * @param spared the faults that were seen to hit followers only, and to replace no leader
 */
public record Waivers(
    RunInfo run,
    SystemTraits system,
    Requirement required,
    List<FaultRecord> faults,
    Map<String, String> groups,
    List<FaultRecord> spared) {

  /** Losses that {@code --require none} waives, whatever caused them. */
  private static final Set<AnomalyKind> MISSING =
      EnumSet.of(
          AnomalyKind.LOST,
          AnomalyKind.UNREADABLE,
          AnomalyKind.TRUNCATED,
          AnomalyKind.CONSUMED_THEN_LOST);

  /** Returns the waivers of a run whose roles are not known. */
  public static Waivers of(RunInfo run, List<FaultRecord> faults) {
    return new Waivers(run, run.traits(), run.spec().requirement(), faults, Map.of(), List.of());
  }

  /** Returns the waivers that another system, or another requirement, would have in the run. */
  public Waivers as(SystemTraits other, Requirement requirement) {
    return new Waivers(run, other, requirement, faults, groups, spared);
  }

  /** Returns these waivers with what the history tells of roles. */
  public Waivers in(Map<String, String> groupsByNode, List<FaultRecord> sparedLeaders) {
    return new Waivers(run, system, required, faults, groupsByNode, sparedLeaders);
  }

  /** Returns the guarantee under the faults as they happened, as the requirement has changed it. */
  public Guarantee guarantee() {
    return run.audit() == null
        ? Guarantees.required(required, Guarantees.under(run, faults).guarantee())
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
    Guarantees table = Guarantees.under(run, faults);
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

  /** Returns the rows of the system's limitations that concern a check. */
  private Map<Waiver, Declared> limitations(String check) {
    Map<Waiver, Declared> rows = new EnumMap<>(Waiver.class);
    for (Waiver row : Waiver.values()) {
      if (row.condition instanceof Declared declared
          && declared.checks().contains(check)
          && row.isDeclared(system, required)) {
        rows.put(row, declared);
      }
    }
    return rows;
  }

  /** Returns whether some anomaly of a check is waived even in a run without faults. */
  public boolean waivesAlways(String check) {
    return limitations(check).values().stream().anyMatch(row -> row.start() == WindowStart.RUN);
  }

  private Ruling byLimitation(CheckResult result, AnomalyKind anomaly) {
    List<FaultRecord> atMasters = faults.stream().filter(one -> !spared.contains(one)).toList();
    for (var entry : limitations(result.check()).entrySet()) {
      Waiver row = entry.getKey();
      if (covers(entry.getValue(), faults, result, anomaly)) {
        return dependsOnSlaves(row, result) || covers(entry.getValue(), atMasters, result, anomaly)
            ? new Ruling(WAIVED, row.reason(), Map.of(row.id(), result.count(anomaly)))
            : new Ruling(
                UNDECIDED,
                "No master was hit or replaced, so it is not known whether this is waived.");
      }
    }
    return new Ruling(VIOLATED, "");
  }

  /**
   * Apache RocketMQ serves only what its slaves have confirmed, so a slave can delay reads. That
   * includes the master's own reads of acknowledged pops, for which it waits only three seconds.
   */
  private boolean dependsOnSlaves(Waiver row, CheckResult result) {
    return row == Waiver.READS_ACROSS_FAULTS
        || (result.check().equals("pops")
            && run.configuration().topology() == Topology.CONTROLLER
            && run.configuration().acknowledgesInAllReplicas());
  }

  /** Returns whether every occurrence of an anomaly lies in the window of a row. */
  private boolean covers(
      Declared row, List<FaultRecord> causes, CheckResult result, AnomalyKind anomaly) {
    if (!row.anomalies().contains(anomaly) || row.start() == WindowStart.ACKNOWLEDGEMENT) {
      return false;
    }
    long covered =
        result.occurrences().stream()
            .filter(shown -> shown.anomaly() == anomaly)
            .filter(shown -> inWindow(row, causes, shown.key(), shown.fromNanos()))
            .filter(shown -> inWindow(row, causes, shown.key(), shown.toNanos()))
            .mapToLong(Occurrences::count)
            .sum();
    return row.start() == WindowStart.RUN || (covered > 0 && covered >= result.count(anomaly));
  }

  private boolean inWindow(
      Declared row, List<FaultRecord> causes, @Nullable String queue, long nanos) {
    long since = nanos - Duration.ofSeconds(row.seconds()).toNanos();
    return causes.stream()
        .filter(
            fault ->
                fault.tookEffect() && fault.startNanos() <= nanos && fault.lastNanos() >= since)
        .filter(fault -> queue == null || mayHit(fault, queue))
        .anyMatch(fault -> Guarantees.under(run, List.of(fault)).disturbsBrokers());
  }

  private boolean mayHit(FaultRecord fault, String queue) {
    String own = LogOperations.groupOf(queue, groups.values()).orElse(null);
    return fault.nodes().isEmpty()
        || fault.nodes().stream().map(groups::get).anyMatch(of -> of == null || of.equals(own));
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
    Waivers apache = as(SystemTraits.apache("Apache RocketMQ", ""), required);
    String why =
        " Apache RocketMQ may do the same, and this system does not declare what it guarantees; --require keeps makes it a failure.";
    return apache.fails(apache.withLateReads(own, recheck))
        ? own
        : own.with(Verdict.UNKNOWN, own.reason() + why);
  }

  /** Anomalies that remain exceed the window. If the recheck is undecided, so are stale reads. */
  private CheckResult withLateReads(CheckResult result, Function<Duration, CheckResult> recheck) {
    Waiver row = Waiver.READS_BEFORE_INDEXING;
    Declared lag = limitations(result.check()).get(row);
    if (lag == null || result.verdict() != Verdict.FAIL) {
      return result;
    }
    CheckResult again = recheck.apply(Duration.ofSeconds(lag.seconds()));
    long gone = lag.anomalies().stream().mapToLong(k -> result.count(k) - again.count(k)).sum();
    Map<String, Long> waived = Map.of(row.id(), gone);
    String reason = "%s This is waived: %s".formatted(result.reason(), row.reason());
    return switch (again.verdict()) {
      case PASS -> result.with(Verdict.PASS, reason).withInconclusive(null).withWaived(waived);
      case FAIL -> again.withWaived(waived);
      case UNKNOWN -> lag.anomalies().containsAll(result.violations()) ? again : result;
    };
  }

  private boolean fails(CheckResult result) {
    Set<AnomalyKind> found = result.violations();
    return result.verdict() == Verdict.FAIL
        && (found.isEmpty() || rule(result, found).state() != WAIVED);
  }
}
