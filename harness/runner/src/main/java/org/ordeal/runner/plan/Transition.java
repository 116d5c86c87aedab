package org.ordeal.runner.plan;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ordeal.faults.process.RestartFault;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.NodeKind;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.run.FaultRequest;
import org.ordeal.model.run.RunSpec.Servers;
import org.ordeal.model.run.ScriptStep;

/**
 * The changes of state that every feature must survive, each made by one fault of the {@link
 * FaultCatalogue}.
 *
 * <p>One cluster takes them as a {@link #series}. Apache RocketMQ first looks at its disk a minute
 * after its start, so it refuses writes and deletes old files before the restarts begin. The
 * crashes that may damage a store come last.
 */
public enum Transition implements Labeled {
  /** An upgrade from the baseline. */
  UPGRADE,
  /** A step of the clock. */
  CLOCK_STEP,
  /** Writes refused for a while. */
  REFUSED_WRITES,
  /** A fail-over and back. */
  FAIL_OVER,
  /** The same master again. */
  SAME_MASTER,
  /** Master and controller killed together. */
  MASTER_AND_CONTROLLER,
  /** A clean restart. */
  RESTART,
  /** A kill under load. */
  KILL,
  /** A power loss. */
  POWER_LOSS;

  /** Returns why a cluster cannot have this transition, as a clause; empty if it can. */
  public Optional<String> refusal(Servers cluster) {
    boolean raft = cluster.topology() == Topology.DLEDGER;
    int brokers = cluster.groupSize();
    return Optional.ofNullable(
        switch (this) {
          case FAIL_OVER ->
              cluster.topology().elects() && brokers > (raft ? 2 : 1)
                  ? null
                  : "no broker can replace the master";
          case SAME_MASTER ->
              (raft ? brokers == 3 : brokers > 1)
                  ? null
                  : "it needs a master with slaves, or a Raft group of three";
          case MASTER_AND_CONTROLLER ->
              cluster.topology() == Topology.CONTROLLER ? null : "there is no controller";
          case UPGRADE, CLOCK_STEP, REFUSED_WRITES, RESTART, KILL, POWER_LOSS -> null;
        });
  }

  /**
   * Returns the fault that makes this transition in a cluster that can have it.
   *
   * @param baseline the system that writes the store before an {@link #UPGRADE}; otherwise unused
   */
  public FaultRequest fault(Servers cluster, String baseline) {
    boolean raft = cluster.topology() == Topology.DLEDGER;
    return switch (this) {
      case UPGRADE -> {
        FaultRequest restart = CompoundFault.CLEAN_RESTART.steps(true).getFirst().request();
        Map<String, Object> attributes = new HashMap<>(restart.attributes());
        attributes.put(RestartFault.FROM, baseline);
        yield new FaultRequest(restart.fault(), restart.target(), attributes);
      }
      case CLOCK_STEP -> CompoundFault.CLOCK_STEP.request();
      case REFUSED_WRITES -> CompoundFault.REFUSED_WRITES.request();
      // A killed DLedger leader that is ahead always meets the defect other-queues.
      case FAIL_OVER ->
          (raft ? CompoundFault.CUT_OFF_AND_BACK : CompoundFault.KILL_AND_BACK).request();
      case SAME_MASTER -> (raft ? CompoundFault.SAME_LEADER : CompoundFault.SAME_MASTER).request();
      // A second controller would elect one of the frozen slaves.
      case MASTER_AND_CONTROLLER ->
          cluster.groupSize() > 1 && hasOneController(cluster)
              ? CompoundFault.MASTER_AND_CONTROLLER.request()
              : CompoundFault.MASTER_AND_CONTROLLER.steps(true).getLast().request();
      case RESTART -> CompoundFault.CLEAN_RESTART.request();
      case KILL -> crash(cluster, CompoundFault.RAFT_KILL, CompoundFault.KILL_WORK_DUE);
      case POWER_LOSS -> crash(cluster, CompoundFault.RAFT_BLACKOUT, CompoundFault.BLACKOUT);
    };
  }

  /** Returns the rounds in which a new cluster takes some transitions. */
  public static List<Transition> series(Servers cluster, List<Transition> wanted) {
    List<Transition> all = Arrays.asList(values());
    if (!cluster.settings().containsKey("storeType")) {
      // A power loss soon after a kill meets the defect unsynced-queues.
      Collections.swap(all, all.indexOf(RESTART), all.indexOf(KILL));
    }
    // In a cluster's first epoch, the defect reused-epoch stops the slaves for good.
    boolean elect = wanted.contains(MASTER_AND_CONTROLLER) && cluster.groupSize() > 1;
    return all.stream().filter(t -> wanted.contains(t) || (elect && t == SAME_MASTER)).toList();
  }

  private static boolean hasOneController(Servers cluster) {
    long standalone = cluster.files().keySet().stream().filter(NodeKind.CONTROLLER::names).count();
    return (standalone > 0 ? standalone : cluster.nameServers()) == 1;
  }

  private static FaultRequest crash(Servers cluster, CompoundFault raft, CompoundFault other) {
    boolean three = cluster.topology() == Topology.DLEDGER && cluster.groupSize() == 3;
    return (three ? raft : other).request();
  }

  /** Returns the steps of {@link #fault}. */
  public List<ScriptStep> round(Servers cluster, String baseline) {
    return FaultCatalogue.ofClassPath().trial(fault(cluster, baseline), cluster.groupSize() > 1);
  }

  /** Returns whether the faults of one round were meant as this transition. */
  public boolean isOf(Servers cluster, List<FaultRecord> faults) {
    List<ScriptStep> steps = round(cluster, "any");
    return refusal(cluster).isEmpty()
        && steps.size() == faults.size()
        && IntStream.range(0, steps.size()).allMatch(i -> matches(steps.get(i), faults.get(i)));
  }

  private static boolean matches(ScriptStep step, FaultRecord fault) {
    FaultRequest request = step.request();
    return request.fault().equals(fault.fault())
        && request.target() == fault.target()
        && fault.attributes().keySet().containsAll(request.attributes().keySet())
        && fault.preconditions().keySet().containsAll(step.preconditions());
  }

  /** Returns whether each fault of a round took effect, and met all its preconditions. */
  public static boolean happened(List<FaultRecord> faults) {
    return !faults.isEmpty()
        && faults.stream().allMatch(one -> one.tookEffect() && one.preconditions(false).isEmpty());
  }
}
