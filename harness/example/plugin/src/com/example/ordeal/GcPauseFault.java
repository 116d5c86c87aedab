package com.example.ordeal;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.Fault;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/** Stops brokers for a moment. */
public final class GcPauseFault implements Fault {

  @Override
  public String name() {
    return "gc-pause";
  }

  @Override
  public String description() {
    return "stops brokers for a moment, as a long garbage collection does";
  }

  @Override
  public FaultTraits traits(Map<String, Object> attributes) {
    return FaultTraits.of(Trait.DEPOSES_LEADER).worded("{nodes} stood still {at}.");
  }

  @Override
  public List<Attribute> attributes() {
    return List.of(Attribute.number("pause_ms", "length of the pause", 800, 10, 60_000));
  }

  @Override
  public Set<FaultRequirement> needs() {
    return Set.of(FaultRequirement.PROCESS);
  }

  @Override
  public boolean momentary() {
    return true;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    Pause pause = new Pause(environment, resolve(environment, request));
    pause.inject();
    return pause;
  }

  private static final class Pause extends WitnessedInjection {

    Pause(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    void inject() throws FaultException, InterruptedException {
      boolean stopped = true;
      for (TargetNode node : hit) {
        environment.claims().claim(node.name(), "paused", request.id());
        node.pause();
        log.add(node.name(), "stopped: " + node.stateEvidence());
        stopped &= node.state() == NodeState.PAUSED;
      }
      Thread.sleep(Attribute.longValue(attributes(), "pause_ms"));
      for (TargetNode node : hit) {
        // Another fault may want it to stay as it is.
        if (environment.claims().release(node.name(), "paused", request.id())) {
          node.resume();
        }
      }
      tookEffect(stopped);
    }

    @Override
    protected void undo() {
      // The pause was over when inject returned.
    }
  }
}
