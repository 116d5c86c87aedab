package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeActions;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTraits;

/**
 * {@code pause}: SIGSTOP. The process stands still, its connections stay open, and when it goes on
 * it does not know that time has passed: a leader still believes that it leads.
 */
public final class PauseFault extends ProcessFault {

  private static final String PAUSED = "paused";

  public PauseFault() {
    super(
        "pause",
        "freezes nodes with SIGSTOP, and continues them with SIGCONT when healed",
        FaultTraits.of(SILENCES).worded("{nodes} {was} frozen {during}."));
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Pausing(environment, resolve(environment, request)).activated();
  }

  private static final class Pausing extends WitnessedInjection {

    Pausing(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    protected void activate() throws FaultException, InterruptedException {
      boolean anyRan = false;
      for (TargetNode node : hit) {
        log.add(node.name(), "before: " + node.stateEvidence());
        anyRan |= node.state() == NodeState.RUNNING;
        environment.claims().claim(node.name(), PAUSED, request.id());
      }
      began();
      try {
        NodeActions.onEach(hit, TargetNode::pause);
      } catch (FaultException | InterruptedException e) {
        for (TargetNode node : hit) {
          if (environment.claims().release(node.name(), PAUSED, request.id())) {
            node.resume();
          }
        }
        throw e;
      }
      boolean stopped = true;
      for (TargetNode node : hit) {
        log.add(node.name(), "after SIGSTOP: " + node.stateEvidence(), Fact.NODE_HELD);
        stopped &= node.state() == NodeState.PAUSED;
      }
      tookEffect(stopped && anyRan);
    }

    @Override
    protected void undo() throws FaultException, InterruptedException {
      List<TargetNode> mine = new ArrayList<>();
      for (TargetNode node : hit) {
        log.add(node.name(), "before SIGCONT: " + node.stateEvidence());
        if (node.state() == NodeState.RUNNING) {
          // Somebody else let it go on: nobody knows for how long it really stood still.
          tookEffect(false);
        }
        if (!environment.claims().release(node.name(), PAUSED, request.id())) {
          log.add(node.name(), "stays frozen: another fault holds it there");
        } else if (node.state() != NodeState.GONE) {
          mine.add(node);
        }
      }
      NodeActions.onEach(mine, TargetNode::resume);
      for (TargetNode node : mine) {
        log.add(node.name(), "after SIGCONT: " + node.stateEvidence());
      }
      awaitServing(mine.stream().filter(node -> node.state() != NodeState.GONE).toList());
    }
  }
}
