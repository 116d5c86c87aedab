package org.ordeal.faults.process;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.WitnessedInjection;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/**
 * {@code idle}: a quiet period. A steady load heals some bugs, because the next request resets a
 * state or wakes a thread. The run holds its own load for a fault with this trait, and records that
 * in its history.
 */
public final class IdleFault extends ProcessFault {
  public IdleFault() {
    super(
        "idle",
        "lets the producers send nothing, while the consumers go on",
        FaultTraits.of(Trait.PAUSES_LOAD).worded("The producers sent nothing {during}."));
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(FaultTarget.CLIENTS);
  }

  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.LOAD);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Idling(environment, resolve(environment, request)).activated();
  }

  private static final class Idling extends WitnessedInjection {
    Idling(FaultEnvironment environment, InjectionRequest request) {
      super(environment, request);
    }

    @Override
    protected void activate() {
      hit.forEach(node -> log.add(node.name(), "was told to hold its load"));
      tookEffect(true);
    }

    @Override
    protected void undo() {}
  }
}
