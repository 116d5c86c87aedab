package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.IN_TURN;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NotRecoveredException;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.process.RestartFault.Restarting;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;

/**
 * {@code upgrade}: nodes are restarted with another version or build on the data that they have,
 * one after the other. Healing takes them back in the reverse order. Each step waits for
 * replication. Brokers that swap roles are drained and restarted together, so that no group has two
 * masters.
 */
public final class UpgradeFault extends ProcessFault {

  /** Name on the command line and in schedules. */
  public static final String NAME = "upgrade";

  /** Attribute that names the system to change to. */
  public static final String TO = "to";

  public UpgradeFault() {
    super(
        NAME,
        "restarts nodes with another version, one after the other, and with their own when healed",
        FaultTraits.of(ENDS_PROCESS, IN_TURN)
            .worded("{nodes} ran {to} instead of {its} own version {during}."),
        new Attribute(TO, "system to change to, as --system", "", null, null, List.of()));
  }

  /** Every broker, where no target is named. */
  @Override
  public List<TargetOption> options() {
    return Selection.options(
            FaultTarget.ALL, FaultTarget.ONE, FaultTarget.NAMESERVERS, FaultTarget.PROXIES)
        .stream()
        .map(
            each ->
                new TargetOption(
                    each.target(), each.description(), each.target() != FaultTarget.ALL))
        .toList();
  }

  @Override
  public Map<String, Object> complete(Map<String, Object> given) {
    Map<String, Object> complete = super.complete(given);
    if ("".equals(complete.get(TO))) {
      throw new IllegalArgumentException(
          "The fault upgrade needs a version to change to: write upgrade@to=SYSTEM, such as"
              + " rocketmq:5.5.0.");
    }
    return complete;
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.PROCESS, FaultRequirement.UPGRADE);
  }

  /** A second one could begin while the first is being taken back. */
  @Override
  public boolean once() {
    return true;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Upgrading(environment, resolve(environment, request)).activated();
  }

  private static final class Upgrading extends Restarting {

    /** Nodes that do not run their own version, in the order of their upgrade. */
    private final List<TargetNode> upgraded = new ArrayList<>();

    private boolean back;

    Upgrading(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    protected void activate() throws FaultException, InterruptedException {
      try {
        apply(true);
        for (TargetNode node : upgraded) {
          environment.confirmUpgrade(node.name());
        }
        completeNanos = environment.nanos();
      } catch (FaultException failed) {
        String message = message(failed);
        try {
          undo();
        } catch (FaultException stuck) {
          message += " Nor is it back on its own version: " + stuck.getMessage();
        }
        throw new FaultException(message, failed);
      }
    }

    @Override
    List<TargetNode> wave(TargetNode node) {
      List<TargetNode> swapped =
          replicas(node).filter(one -> environment.upgradeChangesRole(one.member())).toList();
      return swapped.contains(node) ? swapped : List.of(node);
    }

    @Override
    boolean restart(List<? extends TargetNode> wave) throws FaultException, InterruptedException {
      if (wave.size() > 1 && (!back || completeNanos > 0)) { // After a failure, go back at once.
        awaitReplication(wave.getFirst()); // If this fails, the group still takes writes.
        wave.forEach(node -> environment.forbidWrites(node.name()));
        awaitReplication(wave.getFirst());
      }
      boolean restarted = super.restart(wave);
      if (wave.getFirst().member().kind() == NodeKind.BROKER
          && replicas(wave.getFirst()).count() > 1) {
        awaitReplication(wave.getFirst());
      }
      return restarted;
    }

    /** Waits until each replica of a broker's group has all that the leader has now. */
    private void awaitReplication(TargetNode broker) throws FaultException, InterruptedException {
      String leader = Selection.leaderOf(environment, broker.member().group());
      String silent = leader + " did not tell the end of its log";
      long end = Selection.await(environment, () -> logEnd(leader), silent);
      for (String replica : replicas(broker).map(TargetNode::name).toList()) {
        String behind = "%s did not copy the log of %s".formatted(replica, leader);
        Selection.await(environment, () -> logEnd(replica).filter(own -> own >= end), behind);
        log.add(replica, "has the log up to byte " + end);
      }
    }

    private Optional<Long> logEnd(String broker) {
      return environment.logEnd(broker).stream().boxed().findFirst();
    }

    private Stream<TargetNode> replicas(TargetNode node) {
      return environment.targets().stream()
          .map(TargetNode.class::cast)
          .filter(other -> other.member().group().equals(node.member().group()));
    }

    private String message(FaultException failed) {
      return failed instanceof NotRecoveredException lost
              && lost.nodes().contains(upgraded.getLast().name())
          ? "%s does not serve with %s on the data that it has: %s."
              .formatted(
                  upgraded.getLast().name(),
                  attributes().get(TO),
                  upgraded.getLast().stateEvidence())
          : String.valueOf(failed.getMessage());
    }

    @Override
    protected void whileDown(TargetNode node) throws FaultException {
      String system = node.changeSystem(!back);
      if (!back) {
        upgraded.add(node);
      }
      log.add(node.name(), "runs %s from its next start on".formatted(system));
    }

    @Override
    protected void undo() throws FaultException, InterruptedException {
      back = true;
      while (!upgraded.isEmpty()) {
        List<TargetNode> wave = wave(upgraded.getLast());
        restart(wave);
        upgraded.removeAll(wave);
      }
    }
  }
}
