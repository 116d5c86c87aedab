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
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.runner.plan.FaultCatalogue;

/**
 * A fault that a policy names, and the rule for what counts as a trial of it. The rule reads what
 * happened, not what was planned.
 *
 * @param target null for the hard case: the leader, and a fail-over if the fault silences it
 */
record RequiredFault(String name, @Nullable FaultTarget target, Map<String, Object> attributes) {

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
      new RequiredFault(FaultRequest.MIXED.fault(), null, Map.of());

  /**
   * Reads {@code name}, {@code name:target}, either with {@code @attribute=value}, or {@code
   * mixed}.
   */
  static RequiredFault parse(String word) {
    if (word.equals(MIXED.name)) {
      return MIXED;
    }
    FaultRequest request =
        FaultRequest.parse(List.of(word)).stream()
            .findFirst()
            .orElseThrow(
                () ->
                    new UsageException(
                        "A rule needs a fault. To accept any fault, leave 'faults' out."));
    Fault fault = FaultCatalogue.ofClassPath().named(request.fault());
    FaultTarget target = request.target() == null ? null : request.targetAmong(fault.targets());
    return new RequiredFault(fault.name(), target, request.attributes());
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
        && attributes.entrySet().stream()
            .allMatch(
                set -> plain(set.getValue()).equals(plain(fault.attributes().get(set.getKey()))));
  }

  /** Returns a value as text, in which 1 and 1.0 are equal. */
  private static String plain(@Nullable Object value) {
    return String.valueOf(value).replaceFirst("\\.0+$", "");
  }

  /** Returns whether a run had this fault, whatever came of it. */
  boolean isOf(JudgedRun run) {
    return isMixed()
        ? run.info().spec().faults().mixed()
        : run.results().faults().stream().anyMatch(this::names);
  }

  /** Returns the injections of this fault in a run, whatever they proved. */
  List<FaultProof> in(JudgedRun run) {
    return run.results().proven().stream()
        .filter(proof -> isMixed() || names(run.record(proof)))
        .toList();
  }

  /**
   * Returns why an injection is no trial of this fault; empty if it is one.
   *
   * @param groupSize brokers that the group must have had
   * @param elects whether the topology replaces leaders
   */
  Optional<String> shortfall(FaultProof proof, long groupSize, boolean elects) {
    if (proof.verdict() != Verdict.PASS) {
      return Optional.of("too little was at stake under the fault");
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
    return elects && groupSize > 1 && silences && !outage && !proof.leaderChanged()
        ? Optional.of("the leader was not replaced")
        : Optional.empty();
  }

  @Override
  public String toString() {
    return new FaultRequest(name, target, attributes).toString();
  }
}
