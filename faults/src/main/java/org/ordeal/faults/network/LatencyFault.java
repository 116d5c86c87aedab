package org.ordeal.faults.network;

import static org.ordeal.history.FaultTraits.Trait.SLOWS_NETWORK;

import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.history.FaultTraits;

/** {@code latency}: everything that some nodes say and hear comes late. */
public final class LatencyFault extends NodeLinksFault {

  private static final String LATENCY = "latency_ms";
  private static final String JITTER = "jitter_ms";

  public LatencyFault() {
    super(
        "latency",
        "delays all traffic of nodes, in each direction",
        FaultTraits.of(SLOWS_NETWORK).worded("The network of {nodes} was slow {during}."),
        Attribute.number(LATENCY, "delay each way", 200, 1, 60_000),
        Attribute.number(JITTER, "how much the delay varies, up and down", 50, 0, 30_000));
  }

  @Override
  Effect effect(Map<String, Object> attributes) {
    return new Effect.Delay(
        Attribute.longValue(attributes, LATENCY), Attribute.longValue(attributes, JITTER));
  }
}
