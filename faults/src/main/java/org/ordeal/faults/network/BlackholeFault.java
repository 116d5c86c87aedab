package org.ordeal.faults.network;

import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.SILENCES;

import java.util.Map;
import org.ordeal.history.FaultTraits;

/**
 * {@code blackhole}: connections of some nodes stay open, and nothing that is put into them comes
 * out. Unlike a partition it cuts a node off from everybody: brokers, NameServers and clients.
 */
public final class BlackholeFault extends NodeLinksFault {

  public BlackholeFault() {
    super(
        "blackhole",
        "drops all traffic of nodes, while their connections stay open",
        FaultTraits.of(CUTS_NETWORK, SILENCES)
            .worded("The connections of {nodes} were cut {during}."));
  }

  @Override
  Effect effect(Map<String, Object> attributes) {
    return new Effect.Silence();
  }
}
