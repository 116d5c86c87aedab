package org.ordeal.faults.network;

import static org.ordeal.history.FaultTraits.Trait.SLOWS_NETWORK;

import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.history.FaultTraits;

/** {@code bandwidth}: each connection of some nodes carries only so much. */
public final class BandwidthFault extends NodeLinksFault {

  private static final String RATE = "rate_kb_s";

  public BandwidthFault() {
    super(
        "bandwidth",
        "limits the bandwidth of each connection of nodes, in each direction",
        FaultTraits.of(SLOWS_NETWORK).worded("The network of {nodes} was slow {during}."),
        Attribute.number(RATE, "kilobytes a second, each way, each connection", 64, 1, 1_000_000));
  }

  @Override
  Effect effect(Map<String, Object> attributes) {
    return new Effect.Narrowing(Attribute.longValue(attributes, RATE));
  }
}
