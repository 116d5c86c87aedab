package org.ordeal.verdict;

import static org.ordeal.history.FaultTarget.LEADER;
import static org.ordeal.history.FaultTarget.LEADER_SITE;
import static org.ordeal.history.FaultTarget.MINORITY;
import static org.ordeal.history.FaultTarget.NEW_LEADER;
import static org.ordeal.history.FaultTarget.ONE;
import static org.ordeal.history.InconclusiveReason.Kind.NO_FAIL_OVER;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.checks.Gap;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.RunInfo;

/** Tells a fail-over that did not happen from a fault that was too short or too wide for one. */
record FailOvers(
    RunInfo info, List<FaultRecord> faults, List<FaultProof> proofs, FaultTimeline timeline) {
  /** The shortest time for which a schedule waits for a fail-over. */
  private static final Duration MIN_HOLD = Duration.ofSeconds(5);

  /** The shapes of a partition that leave a leader on its own. */
  private static final Set<FaultTarget> ISOLATING =
      Set.of(ONE, MINORITY, LEADER, NEW_LEADER, LEADER_SITE);

  /**
   * Returns a gap for each master that was out for longer than its system needs to replace it,
   * while the rest of the cluster could elect, and no broker took over.
   */
  Stream<Gap> missed(Starvation starvation) {
    return proofs.stream()
        .filter(_ -> info.topology().elects() && info.audit() == null)
        .filter(proof -> couldElect(proof) && stayedLeaderless(proof, starvation))
        .map(proof -> gap(record(proof)));
  }

  private static Gap gap(FaultRecord fault) {
    String why =
        "A fail-over did not happen: no broker took over from %s under %s."
            .formatted(fault.nodes().getFirst(), fault.fault());
    return new Gap(NO_FAIL_OVER, why, fault.startNanos(), fault.startNanos());
  }

  private boolean couldElect(FaultProof proof) {
    FaultRecord fault = record(proof);
    long out = proof.nodes().stream().filter(hit -> !hit.group().isEmpty()).count();
    // A controller keeps a master that it still hears, and can elect the last slave.
    boolean possible =
        info.topology() == Topology.CONTROLLER
            ? out < proof.groupSize()
                && (!fault.traits().has(Trait.CUTS_NETWORK) || fault.target() == LEADER_SITE)
            : out * 2 < proof.groupSize();
    return possible
        && proof.hitLeader()
        && fault.tookEffect()
        && fault.traits().has(Trait.ENDS_PROCESS, Trait.SILENCES)
        && !fault.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS)
        && ISOLATING.contains(fault.target())
        && overlapping(fault)
            .map(this::record)
            .allMatch(
                other ->
                    fault.nodes().containsAll(other.nodes())
                        && other.preconditions().size() <= fault.preconditions().size());
  }

  /**
   * An election after the healing counts, and mixed faults wait for none, up to twice the due time.
   */
  private boolean stayedLeaderless(FaultProof proof, Starvation starvation) {
    FaultRecord fault = record(proof);
    var reaction = info.traits().reactionToSilence(info.configuration());
    long due = Math.max(MIN_HOLD.toNanos(), reaction.orElse(MIN_HOLD).toNanos());
    boolean late =
        info.spec().faults().mixed() || overlapping(fault).anyMatch(FaultProof::leaderChanged);
    long healing = timeline.healingNanos(proof.number()).orElse(fault.lastNanos());
    long from =
        overlapping(fault).map(this::record).mapToLong(timeline::injectedNanos).min().orElse(0);
    // Some faults end a process only when they are healed, or only if it gives up.
    boolean out =
        fault.traits().has(Trait.SILENCES)
            || fault.nodes().stream()
                .noneMatch(
                    node -> timeline.roles().hitByFault(node, healing).role() == NodeRole.LEADER);
    return out
        && healing - fault.startNanos() >= (late ? 2 : 1) * due
        && timeline.roles().takeOvers().stream()
            .noneMatch(change -> from <= change.nanos() && change.nanos() <= healing)
        && !starvation.explainsElection(fault.nodes(), from, healing);
  }

  private FaultRecord record(FaultProof proof) {
    return faults.get(proof.number());
  }

  private Stream<FaultProof> overlapping(FaultRecord own) {
    return proofs.stream().filter(other -> own.overlaps(record(other)));
  }
}
