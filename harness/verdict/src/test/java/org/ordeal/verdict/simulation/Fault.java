package org.ordeal.verdict.simulation;

import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/** The faults of a simulation. */
enum Fault {
  KILL_LEADER("kill", FaultTarget.LEADER),
  KILL_FOLLOWER("kill", FaultTarget.FOLLOWER),
  KILL_ALL("kill", FaultTarget.ALL),
  POWER_LEADER("power-loss", FaultTarget.LEADER),
  POWER_ALL("power-loss", FaultTarget.ALL),
  /** The leader reaches no other broker, and goes on answering clients. */
  ISOLATE_LEADER("partition", FaultTarget.LEADER);

  final String label;
  final FaultTarget target;

  Fault(String label, FaultTarget target) {
    this.label = label;
    this.target = target;
  }

  boolean endsProcess() {
    return this != ISOLATE_LEADER;
  }

  boolean cutsPower() {
    return this == POWER_LEADER || this == POWER_ALL;
  }

  FaultTraits traits() {
    return endsProcess()
        ? FaultTraits.of(Trait.ENDS_PROCESS).withIf(cutsPower(), Trait.DROPS_UNSYNCED)
        : FaultTraits.of(Trait.CUTS_NETWORK, Trait.SILENCES);
  }
}
