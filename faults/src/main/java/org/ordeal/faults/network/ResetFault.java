package org.ordeal.faults.network;

import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;

import java.util.Map;
import org.ordeal.faults.Attribute;
import org.ordeal.history.FaultTraits;

/** {@code reset}: connections of some nodes break, and new ones break too while it lasts. */
public final class ResetFault extends NodeLinksFault {

  private static final String AFTER = "after_ms";

  public ResetFault() {
    super(
        "reset",
        "resets all connections of nodes, also new ones",
        FaultTraits.of(CUTS_NETWORK).worded("The connections of {nodes} were cut {during}."),
        Attribute.number(AFTER, "how long a connection lives before it is reset", 0, 0, 60_000));
  }

  @Override
  Effect effect(Map<String, Object> attributes) {
    return new Effect.Reset(Attribute.longValue(attributes, AFTER));
  }
}
