package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.STOPS_CLEANLY;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;

/** {@code restart}: nodes end in order (SIGTERM), all at once, and are started again. */
public final class RestartFault extends ProcessFault {

  /** Attribute that names the system which the brokers run until this restart. */
  public static final String FROM = "from";

  /** Attribute that makes the fault fail if a node does not end by itself in so many ms. */
  public static final String CLEAN = "clean_ms";

  private static final int EXIT_AFTER_SIGKILL = 137;

  public RestartFault() {
    super(
        "restart",
        "stops nodes with SIGTERM, all at the same time, and starts them again",
        FaultTraits.of(ENDS_PROCESS, STOPS_CLEANLY).worded("{nodes} {was} restarted {at}."),
        Attribute.number(
            CLEAN,
            "time for a node to end, fixed slaves last; 0: killed after 30 s",
            0,
            0,
            600_000),
        new Attribute(FROM, "system that the brokers run until then", "", null, null, List.of()));
  }

  /** Leaves out the attributes that are not used. */
  @Override
  public Map<String, Object> complete(Map<String, Object> given) {
    Map<String, Object> complete = super.complete(given);
    attributes().forEach(one -> complete.remove(one.name(), one.defaultValue()));
    return complete;
  }

  @Override
  public Set<FaultRequirement> needs(Map<String, Object> attributes) {
    return attributes.containsKey(FROM) ? new UpgradeFault().needs() : needs();
  }

  @Override
  public boolean momentary() {
    return true;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Restarting(environment, resolve(environment, request)).apply(false);
  }

  /** Waves of nodes that are restarted one wave after the other. */
  static class Restarting extends WitnessedInjection {

    /** When a change in several steps was complete; 0 before that, and for a plain restart. */
    volatile long completeNanos;

    Restarting(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    public long completeNanos() {
      return Math.max(startNanos(), completeNanos);
    }

    final Injection apply(boolean inTurn) throws FaultException, InterruptedException {
      List<List<TargetNode>> waves =
          inTurn ? hit.stream().map(this::wave).distinct().toList() : List.of(hit);
      began();
      boolean all = true;
      for (List<TargetNode> wave : waves) {
        all &= restart(wave);
      }
      tookEffect(all && !waves.isEmpty());
      return this;
    }

    /** Returns the nodes that are restarted when it is a node's turn. */
    List<TargetNode> wave(TargetNode node) {
      return List.of(node);
    }

    /** Restarts nodes at the same time; returns whether each is another process now. */
    boolean restart(List<? extends TargetNode> wave) throws FaultException, InterruptedException {
      List<Long> before = pids(wave);
      wave.forEach(node -> log.add(node.name(), "before: " + node.stateEvidence()));
      // To end cleanly, a fixed master needs its slaves for its last writes (finding slow-stop).
      boolean clean = attributes().containsKey(CLEAN);
      var last = wave.stream().filter(one -> clean && environment.isSlave(one.member())).toList();
      NodeActions.onEach(wave.stream().filter(one -> !last.contains(one)).toList(), this::stop);
      NodeActions.onEach(last, this::stop);
      for (TargetNode node : wave) {
        log.add(node.name(), "after SIGTERM: " + node.stateEvidence());
        whileDown(node);
      }
      TimeUnit.NANOSECONDS.sleep(request.downUntilNanos() - environment.nanos());
      NodeActions.onEach(wave, TargetNode::start);
      awaitServing(wave);
      List<Long> after = pids(wave);
      boolean all = true;
      for (int i = 0; i < wave.size(); i++) {
        all &= before.get(i) >= 0 && after.get(i) >= 0 && !before.get(i).equals(after.get(i));
        log.add(
            wave.get(i).name(),
            "was process %d and is process %d now".formatted(before.get(i), after.get(i)));
      }
      awaitLeaders(wave);
      return all;
    }

    private void stop(TargetNode node) throws FaultException, InterruptedException {
      if (!(attributes().get(CLEAN) instanceof Long millis)) {
        node.stop();
        return;
      }
      node.stop(Duration.ofMillis(millis));
      if (node.exitCode().orElse(0) == EXIT_AFTER_SIGKILL) {
        throw new FaultException(
            "%s does not end within %d s of SIGTERM.".formatted(node.name(), millis / 1000));
      }
    }

    /** Does more to a node between its end and its new start. */
    protected void whileDown(TargetNode node) throws FaultException {
      if (attributes().get(FROM) instanceof String old) {
        log.add(node.name(), "changes from %s to %s".formatted(old, node.changeSystem(false)));
      }
    }

    /** A group that is being restarted in turn must be healthy before the next node is stopped. */
    private void awaitLeaders(List<? extends TargetNode> wave)
        throws FaultException, InterruptedException {
      List<String> groups = new ArrayList<>();
      for (TargetNode node : wave) {
        if (node.member().kind() == NodeKind.BROKER && !groups.contains(node.member().group())) {
          groups.add(node.member().group());
        }
      }
      for (String group : groups) {
        String leader = Selection.recoveredLeaderOf(environment, group);
        log.add(group, "is led by " + leader);
      }
    }

    @Override
    protected void undo() throws FaultException, InterruptedException {
      NodeActions.onEach(hit, TargetNode::start);
      awaitServing(hit);
    }

    private static List<Long> pids(List<? extends TargetNode> nodes) {
      return nodes.stream().map(node -> node.pid().orElse(-1)).toList();
    }
  }
}
