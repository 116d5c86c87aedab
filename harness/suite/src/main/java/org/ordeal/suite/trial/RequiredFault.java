package org.ordeal.suite.trial;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;
import static org.ordeal.history.FaultTraits.Trait.UNKNOWN;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.Fault;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.model.failure.ImpossibleException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec;
import org.ordeal.model.run.RunSpec.FaultSpec;
import org.ordeal.model.run.ScriptStep;
import org.ordeal.model.run.ScriptStep.HoldCondition;
import org.ordeal.runner.plan.CompoundFault;
import org.ordeal.runner.plan.FaultCatalogue;

/**
 * A fault that a policy names, and the rule for what counts as a trial of it. The rule reads what
 * happened, not what was planned.
 *
 * @param target null for the hard case: the leader, and a fail-over if the fault silences it
 * @param compound the compound fault whose preconditions a trial must have met; null for a single
 *     fault
 */
public record RequiredFault(
    String name,
    @Nullable FaultTarget target,
    Map<String, Object> attributes,
    @Nullable CompoundFault compound) {

  /** The compound faults that make a fail-over worth testing. */
  private static final List<CompoundFault> FAIL_OVERS =
      List.of(CompoundFault.KILL_AHEAD, CompoundFault.CUT_OFF_AHEAD);

  /** Stands for every fault of a run whose faults Ordeal has chosen. */
  private static final RequiredFault MIXED =
      new RequiredFault(FaultRequest.MIXED.fault(), null, Map.of(), null);

  /** Reads a fault as {@code --faults} does, for a master with or without replicas. */
  public static RequiredFault parse(String word, boolean replicas) {
    if (word.equals(MIXED.name)) {
      return MIXED;
    }

    List<FaultRequest> requests = FaultRequest.parse(List.of(word));
    if (requests.isEmpty()) {
      throw new UsageException("A rule needs a fault. To accept any fault, leave 'faults' out.");
    }
    FaultRequest request = requests.getFirst();
    CompoundFault compound = CompoundFault.of(request).orElse(null);
    if (compound != null) {
      if (compound.hitsProgram()) {
        throw new UsageException(
            "The fault %s needs your program, and a gate runs none.".formatted(word));
      }
      FaultRequest trial = trial(compound, replicas).request();
      return new RequiredFault(trial.fault(), trial.target(), Map.of(), compound);
    }
    Fault fault = FaultCatalogue.ofClassPath().named(request.fault());
    FaultTarget target = request.target() == null ? null : request.targetAmong(fault.targets());
    return new RequiredFault(fault.name(), target, request.attributes(), null);
  }

  /**
   * Returns the step of a compound fault for which the others arrange a state, or else its last.
   */
  private static ScriptStep trial(CompoundFault compound, boolean replicas) {
    List<ScriptStep> steps = compound.steps(replicas);
    return steps.stream()
        .filter(step -> !step.preconditions().isEmpty())
        .findFirst()
        .orElse(steps.getLast());
  }

  /**
   * Returns the steps of one trial. In a group that elects, a plain kill or partition hits a master
   * that is ahead of its successor.
   *
   * @throws ImpossibleException if the cluster lacks the brokers for it
   */
  public List<ScriptStep> round(RunSpec run) {
    boolean failsOver = run.cluster().topology().elects() && run.cluster().groupSize() > 1;
    boolean plain = failsOver && target == null && attributes.isEmpty();
    FaultRequest request =
        Stream.concat(
                Stream.ofNullable(compound),
                FAIL_OVERS.stream()
                    .filter(one -> plain && trial(one, true).request().fault().equals(name)))
            .findFirst()
            .map(one -> new FaultRequest(one.label(), null))
            .orElseGet(this::onSettledCluster);
    return FaultCatalogue.ofClassPath().round(request, run);
  }

  /** Returns whether the fault of a row is a kill before which the master is cut off. */
  public static boolean cutsOffBeforeKill(String fault, RunSpec.Servers cluster) {
    return fault.equals("kill")
        && parse(fault, true).round(RunSpec.of("durability").withCluster(cluster)).size() > 1;
  }

  /**
   * A guarantee is about a cluster in service. If a fault took the files of a cluster's first
   * start, no broker might start again, on either build, and a new loss would stay hidden.
   */
  private FaultRequest onSettledCluster() {
    FaultRequest asked = request();
    if (isMixed()) {
      return asked;
    }
    Map<String, Object> all =
        new HashMap<>(FaultCatalogue.ofClassPath().named(name).ofSettledCluster());
    all.putAll(attributes);
    return new FaultRequest(name, asked.target(), all);
  }

  /** Returns whether it restarts a cluster that another build has written. */
  public boolean isUpgrade() {
    return attributes.containsKey(RestartFault.FROM);
  }

  public boolean isMixed() {
    return equals(MIXED);
  }

  /** Returns the request for a run: without a target, the leader if the fault can hit it. */
  public FaultRequest request() {
    boolean leader =
        target == null
            && !isMixed()
            && FaultCatalogue.ofClassPath().named(name).targets().contains(FaultTarget.LEADER);
    return new FaultRequest(name, leader ? FaultTarget.LEADER : target, attributes);
  }

  private boolean names(FaultRecord fault) {
    return name.equals(fault.fault())
        && (target == null || target == fault.target())
        && (compound == null
            || fault.preconditions().keySet().containsAll(trial(compound, true).preconditions()))
        && attributes.entrySet().stream()
            .allMatch(
                set -> plain(set.getValue()).equals(plain(fault.attributes().get(set.getKey()))));
  }

  /** Returns a value as text, in which 1 and 1.0 are equal. */
  private static String plain(@Nullable Object value) {
    return String.valueOf(value).replaceFirst("\\.0+$", "");
  }

  /** Returns the injections of this fault in a run, whatever they proved. */
  List<FaultProof> in(JudgedRun run) {
    // A given schedule is not mixed, whatever it calls itself.
    FaultSpec asked = run.info().spec().faults();
    boolean mixed = isMixed() && asked.mixed() && asked.schedule() == null;
    return run.results().proven().stream()
        .filter(proof -> mixed || names(run.record(proof)))
        .filter(proof -> !run.onlyArranges(proof) && isPrepared(run, proof))
        .toList();
  }

  /** A replica that is behind is at stake in an election only if the right fault held it back. */
  private boolean isPrepared(JudgedRun run, FaultProof proof) {
    return compound == null
        || !trial(compound, true).preconditions().contains(Precondition.REPLICA_BEHIND)
        || run.overlapping(proof)
            .map(run::record)
            .anyMatch(parse(compound.steps(true).getFirst().fault(), true)::names);
  }

  /** Returns why some faults of a run are no trial of this fault; empty if they are one. */
  Optional<String> whyNoTrial(JudgedRun run, List<FaultProof> faults) {
    List<Optional<String>> shortfalls =
        in(run).stream()
            .filter(faults::contains)
            .map(
                one ->
                    shortfall(
                        one,
                        run.info().spec().cluster().groupSize(),
                        run.info().topology().elects()))
            .toList();
    if (shortfalls.isEmpty()
        || (compound != null && !faults.stream().allMatch(one -> run.record(one).tookEffect()))) {
      return Optional.of("a fault took no effect");
    }
    return shortfalls.contains(Optional.<String>empty()) ? Optional.empty() : shortfalls.getFirst();
  }

  private Optional<String> shortfall(FaultProof proof, long groupSize, boolean elects) {
    if (!proof.hadStake()) {
      return Optional.of("the precondition of the fault was not met");
    }
    if (proof.groupSize() != groupSize) {
      return Optional.of("the group's size was %d, not %d".formatted(proof.groupSize(), groupSize));
    }
    if (target != null && !FaultCatalogue.AT_LEADER.contains(target)) {
      return target.hitsBrokers() && proof.nodes().stream().allMatch(hit -> hit.group().isEmpty())
          ? Optional.of("the fault hit no broker")
          : Optional.empty();
    }
    if (!proof.hitLeader() && !proof.failedOver()) {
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
        elects
            && groupSize > 1
            && (compound == null || trial(compound, true).until() == HoldCondition.FAIL_OVER);
    boolean stayed = failsOver && silences && !outage && !proof.leaderChanged();
    return stayed ? Optional.of("the leader was not replaced") : Optional.empty();
  }

  @Override
  public String toString() {
    if (isUpgrade()) {
      return "upgrade";
    }
    return compound == null
        ? new FaultRequest(name, target, attributes).toString()
        : compound.label();
  }
}
