package org.ordeal.verdict.promise;

import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashSet;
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
import org.ordeal.model.configuration.Configuration;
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
 * check.
 *
 * @param system declares the anomalies that it does not promise to prevent
 * @param promise of the configuration under the faults of the run
 * @param everything whether all checks count, whatever the system promises
 * @param controllers whether masters are elected by controllers that run in the name servers
 * @param groups names of broker groups by node; a node that is missing may be of any
 * @param run gives the promise under what happened; null where {@code promise} is that already
 */
public record Excuses(
    SystemTraits system,
    Promise promise,
    boolean everything,
    boolean controllers,
    Map<String, String> groups,
    @Nullable RunInfo run) {

  /** Losses that {@code --require none} waives, whatever caused them. */
  private static final Set<AnomalyKind> MISSING =
      EnumSet.of(
          AnomalyKind.LOST,
          AnomalyKind.UNREADABLE,
          AnomalyKind.TRUNCATED,
          AnomalyKind.CONSUMED_THEN_LOST);

  public Excuses {
    groups = Map.copyOf(groups);
  }

  /** Makes the excuses of a cluster whose groups are not known. */
  public Excuses(SystemTraits system, Promise promise, boolean everything, boolean controllers) {
    this(system, promise, everything, controllers, Map.of(), null);
  }

  /** Returns the excuses of a run. */
  public static Excuses of(RunInfo run) {
    return of(run, run.criteria().promise(), run.spec().requirement() == Requirement.KEEPS);
  }

  /** Returns the excuses that a run would have had without {@code --require}. */
  public static Excuses documented(RunInfo run) {
    return of(run, run.criteria().promise().documented(), false);
  }

  private static Excuses of(RunInfo run, Promise promise, boolean everything) {
    boolean controllers =
        run.topology() == Topology.CONTROLLER
            && !Configuration.standaloneControllers(run.spec().cluster().properties());
    RunInfo own = run.audit() == null ? run : null;
    return new Excuses(run.traits(), promise, everything, controllers, Map.of(), own);
  }

  /** Returns the excuses that another system would have in the same run. */
  public Excuses as(SystemTraits other) {
    return new Excuses(other, promise, everything, controllers, groups, run);
  }

  /** Returns these excuses for a cluster with the given groups, by node. */
  public Excuses in(Map<String, String> byNode) {
    return new Excuses(system, promise, everything, controllers, byNode, run);
  }

  /**
   * Returns why nothing that a check found breaks a promise; empty where something does.
   *
   * @param found the anomalies of the result, at least one
   * @param faults of the run
   */
  public Optional<String> of(CheckResult result, Set<AnomalyKind> found, List<FaultRecord> faults) {
    Set<String> reasons = new LinkedHashSet<>();
    Set<String> facts = new LinkedHashSet<>();
    for (AnomalyKind anomaly : found) {
      Optional<String> reason = unpromised(result, anomaly, faults);
      if (reason.isEmpty() && atMost(State.WAIVED, result, anomaly, faults)) {
        reason = Optional.of(promise(faults).sentence());
        facts.addAll(facts(State.WAIVED, result, Set.of(anomaly), faults));
      }
      if (reason.isEmpty()) {
        return Optional.empty();
      }
      reasons.add(reason.get());
    }
    reasons.addAll(facts);
    return Optional.of(String.join(" ", reasons));
  }

  /**
   * Returns whether a check cannot fail a run over what was lost, since the system never promised
   * to keep what the check looks at.
   */
  public boolean waivesLosses(String check) {
    return unpromised().stream()
        .anyMatch(entry -> entry.when() == When.ALWAYS && entry.checks().contains(check));
  }

  /** Returns what the system does not promise of reads that a check looks at; empty for nothing. */
  public Optional<Unpromised> ofReads(String check) {
    return unpromised().stream()
        .filter(entry -> entry.when() == When.AFTER_ACKNOWLEDGEMENT)
        .filter(entry -> entry.checks().contains(check))
        .findFirst();
  }

  private Set<Unpromised> unpromised() {
    return everything ? Set.of() : system.unpromised();
  }

  private Optional<String> unpromised(
      CheckResult result, AnomalyKind anomaly, Collection<FaultRecord> faults) {
    for (Unpromised entry : unpromised()) {
      if (entry.checks().contains(result.check()) && entry.anomalies().contains(anomaly)) {
        if (entry.when() == When.ALWAYS
            || (entry.when() == When.AFTER_FAULTS
                && showedUnder(faults, entry.window(), result, anomaly))) {
          return Optional.of(entry.reason());
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether every occurrence of an anomaly showed during a fault or shortly after it. One
   * without a time did not. Faults of clients do not count, and those of name servers only where
   * they elect the masters: no broker fails under them.
   */
  private boolean showedUnder(
      Collection<FaultRecord> faults, Duration after, CheckResult result, AnomalyKind anomaly) {
    long excused =
        result.occurrences().stream()
            .filter(shown -> shown.anomaly() == anomaly)
            .filter(shown -> under(faults, after, shown.key(), shown.fromNanos()))
            .filter(shown -> under(faults, after, shown.key(), shown.toNanos()))
            .mapToLong(Occurrences::count)
            .sum();
    return excused > 0 && excused >= result.count(anomaly);
  }

  private boolean under(
      Collection<FaultRecord> faults, Duration after, @Nullable String queue, long nanos) {
    return faults.stream()
        .filter(this::disturbsBrokers)
        .filter(fault -> mayHit(fault, queue))
        .anyMatch(
            fault ->
                fault.startNanos() <= nanos
                    && (fault.endNanos() == null || nanos <= fault.endNanos() + after.toNanos()));
  }

  /** Returns whether a fault left evidence, and hit a broker or a controller. */
  public boolean disturbsBrokers(FaultRecord fault) {
    return fault.took()
        && (controllers
            ? !Promises.missesServers(fault.target(), fault.nodes())
            : !Promises.missesBrokers(fault.target(), fault.nodes())
                || Promises.anyController(fault.nodes()));
  }

  /** Returns whether a fault hit the group of a queue, or an unknown group. */
  private boolean mayHit(FaultRecord fault, @Nullable String queue) {
    return queue == null
        || fault.nodes().isEmpty()
        || fault.nodes().stream()
            .map(groups::get)
            .anyMatch(
                group ->
                    group == null
                        || LogOperations.groupOf(queue, groups.values())
                            .filter(group::equals)
                            .isPresent());
  }

  /** Returns the promise under the faults as they happened, as the requirement has changed it. */
  public Promise promise(List<FaultRecord> faults) {
    if (run == null) {
      return promise;
    }
    Requirement required =
        everything
            ? Requirement.KEEPS
            : promise.waived() ? Requirement.NONE : Requirement.DOCUMENTED;
    return Promises.required(required, Promises.under(run, faults).promise());
  }

  /** Decides whether the occurrences that an explanation counts are waived. */
  public Ruling ruling(Explanation explanation, List<FaultRecord> faults) {
    if (everything) {
      return new Ruling(State.BROKEN, "");
    }
    if (run == null) {
      // The groups of an audit may differ: rely on the leader alone, of any number of replicas.
      return new Waivers(faults, (number, _) -> promise.mayLoseTo(number), Integer.MAX_VALUE, 1)
          .rule(explanation);
    }
    Promises table = Promises.under(run, faults);
    Guarantee row = table.guarantee;
    return new Waivers(faults, table::mayLose, row.replicas(), row.reliedOn()).rule(explanation);
  }

  /** Returns why it is not known whether a check's findings break a promise; else empty. */
  public Optional<String> undecided(
      CheckResult result, Set<AnomalyKind> found, List<FaultRecord> faults) {
    Set<AnomalyKind> open =
        found.stream()
            .filter(anomaly -> of(result, Set.of(anomaly), faults).isEmpty())
            .collect(Collectors.toSet());
    return open.stream().allMatch(anomaly -> atMost(State.UNDECIDED, result, anomaly, faults))
        ? facts(State.UNDECIDED, result, open, faults).stream().findFirst()
        : Optional.empty();
  }

  /** Returns the first few facts on which the rulings of one kind about some anomalies rest. */
  public List<String> facts(
      State state, CheckResult result, Set<AnomalyKind> anomalies, List<FaultRecord> faults) {
    return result.explanations().stream()
        .filter(explanation -> anomalies.contains(explanation.anomaly()))
        .map(explanation -> ruling(explanation, faults))
        .filter(ruling -> ruling.state() == state && !ruling.fact().isEmpty())
        .map(Ruling::fact)
        .distinct()
        .limit(3)
        .toList();
  }

  /** Returns whether no occurrence of an anomaly has a stricter ruling. */
  private boolean atMost(
      State state, CheckResult result, AnomalyKind anomaly, List<FaultRecord> faults) {
    if (promise.waived() && MISSING.contains(anomaly)) {
      return true;
    }
    long ruled =
        result.explanations().stream()
            .filter(explanation -> explanation.anomaly() == anomaly)
            .filter(explanation -> ruling(explanation, faults).state().compareTo(state) <= 0)
            .mapToLong(Explanation::count)
            .sum();
    long waived = promise.waived() ? result.counts().getOrDefault(anomaly.inLog(), 0L) : 0;
    return !anomaly.causes().isEmpty()
        && ruled + waived >= result.counts().getOrDefault(anomaly.id(), Long.MAX_VALUE);
  }
}
