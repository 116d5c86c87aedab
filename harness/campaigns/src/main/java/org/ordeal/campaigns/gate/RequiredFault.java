package org.ordeal.campaigns.gate;

import static org.ordeal.history.FaultTraits.Trait.DEPOSES_LEADER;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;
import static org.ordeal.history.FaultTraits.Trait.UNKNOWN;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Fault;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Stake;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.run.ScriptStep.HoldCondition;
import org.ordeal.runner.plan.FaultCatalogue;
import org.ordeal.runner.plan.ScheduleFile;

/**
 * A fault that a policy names, and the rule for what counts as a trial of it. The rule reads what
 * happened, not what was planned.
 *
 * @param target null for the hard case: the leader, and a fail-over if the fault silences it
 * @param arranged the built-in schedule whose stakes a trial must have had; empty for none
 */
record RequiredFault(
    String name, @Nullable FaultTarget target, Map<String, Object> attributes, String arranged) {

  /** The schedules that make a fail-over worth testing. */
  private static final List<String> FAIL_OVERS = List.of("kill-ahead", "cut-off-ahead");

  /** The schedules that a policy may name in place of a fault. */
  private static final List<String> SCHEDULES =
      List.of(
          "kill-ahead",
          "cut-off-ahead",
          "slave-ahead",
          "stale-replica",
          "stale-candidate",
          "quiet-queue",
          "slow-syncs",
          "work-due");

  /** Targets that leave enough brokers to replace a leader among those that they hit. */
  private static final Set<FaultTarget> AT_LEADER =
      Set.of(
          FaultTarget.ONE,
          FaultTarget.MINORITY,
          FaultTarget.LEADER,
          FaultTarget.NEW_LEADER,
          FaultTarget.LEADERS,
          FaultTarget.LEADER_SITE);

  /** Stands for every fault of a run whose faults Ordeal has chosen. */
  private static final RequiredFault MIXED =
      new RequiredFault(FaultRequest.MIXED.fault(), null, Map.of(), "");

  /**
   * Reads {@code name}, {@code name:target}, either with {@code @attribute=value}, the name of a
   * schedule, or {@code mixed}.
   */
  static RequiredFault parse(String word) {
    if (word.equals(MIXED.name)) {
      return MIXED;
    }
    if (SCHEDULES.contains(word)) {
      RequiredFault trial = parse(trial(word).fault());
      return new RequiredFault(trial.name, trial.target, Map.of(), word);
    }
    List<FaultRequest> requests = FaultRequest.parse(List.of(word));
    if (requests.isEmpty()) {
      throw new UsageException("A rule needs a fault. To accept any fault, leave 'faults' out.");
    }
    FaultRequest request = requests.getFirst();
    Fault fault = FaultCatalogue.ofClassPath().named(request.fault());
    FaultTarget target = request.target() == null ? null : request.targetAmong(fault.targets());
    return new RequiredFault(fault.name(), target, request.attributes(), "");
  }

  private static List<ScriptStep> steps(String schedule) {
    return ScheduleFile.builtIn("stakes/" + schedule).rounds().getFirst();
  }

  /** Returns the step of a schedule for which the others arrange a state, or else its last. */
  private static ScriptStep trial(String schedule) {
    return steps(schedule).stream()
        .filter(step -> !step.stakes().isEmpty())
        .findFirst()
        .orElse(steps(schedule).getLast());
  }

  /**
   * Returns the schedule that gives a new run of this fault something at stake, if there is one.
   */
  Optional<String> schedule(boolean failsOver) {
    boolean plain = failsOver && target == null && attributes.isEmpty();
    return arranged.isEmpty()
        ? FAIL_OVERS.stream().filter(one -> plain && parse(one).name.equals(name)).findFirst()
        : Optional.of(arranged);
  }

  /** Returns the steps of one trial. */
  List<ScriptStep> round(boolean failsOver) {
    Fault fault = FaultCatalogue.ofClassPath().named(name);
    FaultRequest aimed = new FaultRequest(name, request().targetAmong(fault.targets()), attributes);
    boolean deposes =
        AT_LEADER.contains(aimed.target())
            && !fault.momentary()
            && fault.traits(attributes).has(ENDS_PROCESS, SILENCES);
    String length = fault.momentary() ? "0" : "long";
    HoldCondition until = deposes ? HoldCondition.FAIL_OVER : null;
    var alone =
        new ScriptStep(aimed.toString(), List.of(), Event.ACTIVE, "0", length, until, List.of());
    return schedule(failsOver).map(RequiredFault::steps).orElse(List.of(alone));
  }

  boolean isMixed() {
    return equals(MIXED);
  }

  /** Returns the request for a run: without a target, the leader if the fault can hit it. */
  FaultRequest request() {
    boolean leader =
        target == null
            && !isMixed()
            && FaultCatalogue.ofClassPath().named(name).targets().contains(FaultTarget.LEADER);
    return new FaultRequest(name, leader ? FaultTarget.LEADER : target, attributes);
  }

  private boolean names(FaultRecord fault) {
    return name.equals(fault.fault())
        && (target == null || target == fault.target())
        && (arranged.isEmpty() || fault.stakes().keySet().containsAll(trial(arranged).stakes()))
        && attributes.entrySet().stream()
            .allMatch(
                set -> plain(set.getValue()).equals(plain(fault.attributes().get(set.getKey()))));
  }

  /** Returns a value as text, in which 1 and 1.0 are equal. */
  private static String plain(@Nullable Object value) {
    return String.valueOf(value).replaceFirst("\\.0+$", "");
  }

  /**
   * Returns whether a run had this fault, whatever came of it. A given schedule is not mixed,
   * whatever it calls itself.
   */
  boolean isOf(JudgedRun run) {
    return isMixed()
        ? run.info().spec().faults().mixed() && run.info().spec().faults().schedule() == null
        : run.results().faults().stream().anyMatch(this::names);
  }

  /** Returns the injections of this fault in a run, whatever they proved. */
  List<FaultProof> in(JudgedRun run) {
    return run.results().proven().stream()
        .filter(proof -> isMixed() || names(run.record(proof)))
        .filter(proof -> !run.onlyArranges(proof) && isPrepared(run, proof))
        .toList();
  }

  /** A replica that is behind is at stake in an election only if the right fault held it back. */
  private boolean isPrepared(JudgedRun run, FaultProof proof) {
    return arranged.isEmpty()
        || !trial(arranged).stakes().contains(Stake.REPLICA_BEHIND)
        || run.overlapping(proof)
            .map(run::record)
            .anyMatch(parse(steps(arranged).getFirst().fault())::names);
  }

  /**
   * Returns why an injection is no trial of this fault; empty if it is one.
   *
   * @param groupSize brokers that the group must have had
   * @param elects whether the topology replaces leaders
   */
  Optional<String> shortfall(FaultProof proof, long groupSize, boolean elects) {
    if (!proof.hadStake()) {
      return Optional.of("the precondition of the fault was not met");
    }
    if (proof.groupSize() != groupSize) {
      return Optional.of("the group's size was %d, not %d".formatted(proof.groupSize(), groupSize));
    }
    if (target != null && !AT_LEADER.contains(target)) {
      return target.hitsBrokers() && proof.nodes().stream().allMatch(hit -> hit.group().isEmpty())
          ? Optional.of("the fault hit no broker")
          : Optional.empty();
    }
    // A transfer of leadership names the successor as its node.
    if (!proof.hitLeader() && !(proof.traits().has(DEPOSES_LEADER) && proof.leaderChanged())) {
      return Optional.of("the fault hit no leader");
    }
    boolean silences = proof.traits().has(ENDS_PROCESS, SILENCES, UNKNOWN);
    // No broker can take over from a majority, and the loss of its data is the harder test.
    long max =
        proof.nodes().stream()
            .filter(hit -> hit.role() == NodeRole.LEADER)
            .mapToLong(l -> proof.nodes().stream().filter(n -> n.group().equals(l.group())).count())
            .max()
            .orElse(0);
    boolean outage = proof.traits().destroys() && max * 2 > groupSize;
    boolean failsOver =
        elects && groupSize > 1 && (arranged.isEmpty() || FAIL_OVERS.contains(arranged));
    boolean stayed = failsOver && silences && !outage && !proof.leaderChanged();
    return stayed ? Optional.of("the leader was not replaced") : Optional.empty();
  }

  @Override
  public String toString() {
    return arranged.isEmpty() ? new FaultRequest(name, target, attributes).toString() : arranged;
  }
}
