package org.ordeal.faults.process;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.Order;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/**
 * {@code kill}: SIGKILL. What the process had in memory is gone; what it had written to files,
 * forced or not, survives in the page cache. Healing starts it again on the data that it left.
 */
public final class KillFault extends ProcessFault {

  private static final String DOWN = "down";

  public KillFault() {
    super(
        "kill",
        "kills nodes with SIGKILL, and starts them again when healed",
        FaultTraits.of(Trait.ENDS_PROCESS).worded("{nodes} {was} killed {at}."));
  }

  @Override
  public Injection inject(FaultEnvironment environment, Order order)
      throws FaultException, InterruptedException {
    Killing killing = new Killing(environment, resolve(environment, order));
    killing.apply();
    return killing;
  }

  /** Nodes that are down until they are let go. */
  static class Killing extends WitnessedInjection {

    Killing(FaultEnvironment environment, Order order) {
      super(environment, order);
    }

    /**
     * Does more to the nodes once they are gone.
     *
     * @return whether it had an effect on each
     */
    protected boolean whileDown() throws FaultException, InterruptedException {
      return true;
    }

    final void apply() throws FaultException, InterruptedException {
      List<TargetNode> alive = new ArrayList<>();
      for (TargetNode node : hit) {
        log.add(node.name(), "before: " + node.stateEvidence());
        if (node.state() != NodeState.GONE) {
          alive.add(node);
        }
        environment.holds().hold(node.name(), DOWN, order.id());
      }
      began();
      boolean more;
      try {
        NodeActions.onEach(hit, TargetNode::kill);
        more = whileDown();
      } catch (FaultException | InterruptedException e) {
        for (TargetNode node : hit) {
          if (environment.holds().release(node.name(), DOWN, order.id())) {
            node.start();
          }
        }
        throw e;
      }
      boolean gone = true;
      for (TargetNode node : hit) {
        log.add(node.name(), "after SIGKILL: " + node.stateEvidence());
        gone &= node.state() == NodeState.GONE;
      }
      // A node that was dead already shows nothing.
      took(gone && more && !alive.isEmpty());
    }

    @Override
    protected final void mend() throws FaultException, InterruptedException {
      List<TargetNode> mine = new ArrayList<>();
      for (TargetNode node : hit) {
        if (environment.holds().release(node.name(), DOWN, order.id())) {
          mine.add(node);
        } else {
          log.add(node.name(), "stays down: another fault holds it there");
        }
      }
      NodeActions.onEach(mine, TargetNode::start);
      awaitServing(mine);
    }
  }
}
