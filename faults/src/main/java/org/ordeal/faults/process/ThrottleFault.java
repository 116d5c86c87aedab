package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.SLOWS_PROCESS;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.NodeState;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.Throttle;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTraits;

/**
 * {@code throttle}: nodes get a share of one processor, as on a machine that others overload.
 * Everything that they do comes late, heartbeats included, and nothing fails outright.
 */
public final class ThrottleFault extends ProcessFault {

  private static final String SHARE = "share";
  private static final String THROTTLED = "throttled";

  public ThrottleFault() {
    super(
        "throttle",
        "limits nodes to a share of one processor",
        FaultTraits.of(SLOWS_PROCESS).worded("{nodes} got little processor time {during}."),
        Attribute.fraction(SHARE, "part of one processor that each node gets", 0.1, 0.01, 0.95));
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Throttling(environment, resolve(environment, request)).activated();
  }

  private static final class Throttling extends WitnessedInjection {

    private final Map<TargetNode, Throttle> throttles = new LinkedHashMap<>();

    Throttling(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    protected void activate() throws FaultException, InterruptedException {
      double share = ((Number) attributes().getOrDefault(SHARE, 1)).doubleValue();
      environment.claims().claimAlone(nodes(), THROTTLED, request.id());
      began();
      try {
        for (TargetNode node : hit) {
          Throttle throttle = node.throttle(share);
          throttles.put(node, throttle);
          log.add(
              node.name(),
              "gets %.0f %% of a processor %s".formatted(share * 100, throttle.means()));
        }
      } catch (FaultException | InterruptedException e) {
        for (Throttle throttle : throttles.values()) {
          throttle.end();
        }
        release();
        throw e;
      }
    }

    private void release() {
      nodes().forEach(node -> environment.claims().release(node, THROTTLED, request.id()));
    }

    /** A node that had nothing to do was not held back: then nothing shows that it would be. */
    @Override
    protected void undo() throws FaultException, InterruptedException {
      boolean all = true;
      for (Map.Entry<TargetNode, Throttle> entry : throttles.entrySet()) {
        long waits = entry.getValue().waits();
        all &= waits > 0;
        entry.getValue().end();
        log.add(
            entry.getKey().name(),
            "had to wait %d times; it gets all it asks for now".formatted(waits));
      }
      tookEffect(tookEffect() || all);
      throttles.clear();
      release();
      awaitServing(hit.stream().filter(node -> node.state() != NodeState.GONE).toList());
    }
  }
}
