package org.ordeal.verdict.promise;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Occurrences;
import org.ordeal.model.configuration.Requirement;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.configuration.Unpromised;
import org.ordeal.model.configuration.Unpromised.When;
import org.ordeal.model.run.Promise;
import org.ordeal.model.run.RunInfo;
import org.ordeal.verdict.promise.Ruling.State;

/**
 * The findings that break no promise of a run. An excuse covers occurrences of one anomaly, never a
 * check. Immutable.
 *
 * @param system declares the anomalies that it does not promise to prevent
 * @param required how much of what it finds fails the run
 * @param faults of the run, as they happened
 * @param groups names of broker groups by node; a node that is missing may be of any
 * @param spared the faults that were seen to hit followers only, and to replace no leader
 */
public record Excuses(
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

  /** Returns the excuses of a run whose roles are not known. */
  public static Excuses of(RunInfo run, List<FaultRecord> faults) {
    return new Excuses(run, run.traits(), run.spec().requirement(), faults, Map.of(), List.of());
  }

  /** Returns the excuses that another system, or another requirement, would have in the run. */
  public Excuses as(SystemTraits other, Requirement requirement) {
    return new Excuses(run, other, requirement, faults, groups, spared);
  }

  /** Returns these excuses with what the history tells of roles. */
  public Excuses in(Map<String, String> groupsByNode, List<FaultRecord> sparedLeaders) {
    return new Excuses(run, system, required, faults, groupsByNode, sparedLeaders);
  }

  /** Returns the promise under the faults as they happened, as the requirement has changed it. */
  public Promise promise() {
    return run.audit() == null
        ? Promises.required(required, Promises.under(run, faults).promise())
        : run.criteria().promise();
  }

  /**
   * Returns the strictest ruling on some anomalies that a check found, with the first few facts on
   * which it rests.
   *
   * @param found at least one
   */
  public Ruling rule(CheckResult result, Set<AnomalyKind> found) {
    State worst = State.WAIVED;
    List<Ruling> reasons = new ArrayList<>();
    List<Ruling> facts = new ArrayList<>();
    for (AnomalyKind anomaly : found) {
      Ruling reason = unpromised(result, anomaly);
      if (reason.state() != State.WAIVED) {
        Map<State, Long> ruled = new EnumMap<>(State.class);
        for (Explanation why : result.explanations()) {
          if (why.anomaly() == anomaly) {
            facts.add(rule(why));
            ruled.merge(facts.getLast().state(), why.count(), Long::sum);
          }
        }
        State state = state(result, anomaly, ruled);
        if (state.compareTo(reason.state()) < 0) {
          reason = new Ruling(state, state == State.WAIVED ? promise().sentence() : "");
        }
      }
      reasons.add(reason);
      worst = Collections.max(List.of(worst, reason.state()));
    }
    return new Ruling(worst, (words(worst, reasons) + " " + words(worst, facts)).strip());
  }

  /** Decides whether the occurrences that an explanation counts are waived. */
  public Ruling rule(Explanation explanation) {
    if (required == Requirement.KEEPS) {
      return new Ruling(State.BROKEN, "");
    }
    if (run.audit() != null) {
      // The groups of an audit may differ: rely on the leader alone, of any number of replicas.
      return new Waivers(faults, (n, _) -> promise().mayLoseTo(n), Integer.MAX_VALUE, 1, true)
          .rule(explanation);
    }
    Promises table = Promises.under(run, faults);
    Guarantee row = table.guarantee;
    return new Waivers(faults, table::mayLose, row.replicas(), row.reliedOn(), false)
        .rule(explanation);
  }

  private static String words(State state, List<Ruling> rulings) {
    return rulings.stream()
        .filter(ruling -> ruling.state() == state && !ruling.fact().isEmpty())
        .map(Ruling::fact)
        .distinct()
        .limit(3)
        .collect(Collectors.joining(" "));
  }

  /** Returns the strictest state of an anomaly's occurrences; one without a ruling is broken. */
  private State state(CheckResult result, AnomalyKind anomaly, Map<State, Long> ruled) {
    boolean none = required == Requirement.NONE;
    long open =
        result.counts().getOrDefault(anomaly.id(), Long.MAX_VALUE)
            - (none ? result.counts().getOrDefault(anomaly.inLog(), 0L) : 0)
            - ruled.getOrDefault(State.WAIVED, 0L);
    if (none && MISSING.contains(anomaly)) {
      return State.WAIVED;
    }
    if (anomaly.causes().isEmpty() || open > ruled.getOrDefault(State.UNDECIDED, 0L)) {
      return State.BROKEN;
    }
    return open > 0 ? State.UNDECIDED : State.WAIVED;
  }

  /** Returns what the system does not promise of the things that a check looks at. */
  public List<Unpromised> unpromised(String check, When when) {
    return system.unpromised().stream()
        .filter(entry -> entry.when() == when && entry.checks().contains(check))
        .filter(_ -> required != Requirement.KEEPS)
        .toList();
  }

  private Ruling unpromised(CheckResult result, AnomalyKind anomaly) {
    List<FaultRecord> atMasters = faults.stream().filter(one -> !spared.contains(one)).toList();
    for (When when : List.of(When.ALWAYS, When.AFTER_FAULTS)) {
      for (Unpromised entry : unpromised(result.check(), when)) {
        if (entry.anomalies().contains(anomaly)
            && (when == When.ALWAYS || showedUnder(faults, entry.window(), result, anomaly))) {
          return when == When.ALWAYS
                  || dependsOnSlaves(entry, result)
                  || showedUnder(atMasters, entry.window(), result, anomaly)
              ? new Ruling(State.WAIVED, entry.reason())
              : new Ruling(
                  State.UNDECIDED,
                  "No master was hit or replaced, so it is not known whether this is permitted.");
        }
      }
    }
    return new Ruling(State.BROKEN, "");
  }

  /**
   * Apache RocketMQ serves only what its slaves have confirmed, so a slave can delay reads. That
   * includes the master's own reads of acknowledged pops, for which it waits only three seconds.
   */
  private boolean dependsOnSlaves(Unpromised entry, CheckResult result) {
    return entry == Unpromised.READS_ACROSS_FAULTS
        || (result.check().equals("pops")
            && run.configuration().topology() == Topology.CONTROLLER
            && run.configuration().acknowledgesInAllReplicas());
  }

  /** Returns whether every occurrence has a time, during one of some faults or shortly after it. */
  private boolean showedUnder(
      List<FaultRecord> some, Duration after, CheckResult result, AnomalyKind anomaly) {
    long excused =
        result.occurrences().stream()
            .filter(shown -> shown.anomaly() == anomaly)
            .filter(shown -> under(some, after, shown.key(), shown.fromNanos()))
            .filter(shown -> under(some, after, shown.key(), shown.toNanos()))
            .mapToLong(Occurrences::count)
            .sum();
    return excused > 0 && excused >= result.count(anomaly);
  }

  private boolean under(
      List<FaultRecord> some, Duration after, @Nullable String queue, long nanos) {
    Optional<String> own =
        Optional.ofNullable(queue).flatMap(key -> LogOperations.groupOf(key, groups.values()));
    return some.stream()
        .filter(fault -> Promises.under(run, List.of(fault)).disturbsBrokers() && fault.took())
        .filter(
            fault ->
                queue == null
                    || fault.nodes().isEmpty()
                    || fault.nodes().stream()
                        .map(groups::get)
                        .anyMatch(group -> group == null || own.equals(Optional.of(group))))
        .anyMatch(
            fault ->
                fault.startNanos() <= nanos
                    && (fault.endNanos() == null || nanos <= fault.endNanos() + after.toNanos()));
  }
}
