package org.ordeal.faults.process;

import java.util.EnumSet;
import java.util.Set;
import org.ordeal.faults.Attribute;
import org.ordeal.faults.DescribedFault;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.history.FaultTraits;

/** Common part of all faults of processes: they hit nodes, by selector. */
abstract class ProcessFault extends DescribedFault {

  ProcessFault(String name, String description, FaultTraits traits, Attribute... attributes) {
    super(name, description, traits, attributes);
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.PROCESS);
  }
}
