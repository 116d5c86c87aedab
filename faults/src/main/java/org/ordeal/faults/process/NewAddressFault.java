package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.FaultRequirement;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.process.KillFault.Killing;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;

/**
 * {@code new-address}: nodes are killed, and come back with their names and data at other
 * addresses, as pods do. A peer that does not look the name up again never reaches them.
 */
public final class NewAddressFault extends ProcessFault {

  public NewAddressFault() {
    super(
        "new-address",
        "kills nodes, and starts them at other addresses when healed",
        FaultTraits.of(ENDS_PROCESS)
            .worded("{nodes} {was} killed {at}, and moved to another address."));
  }

  /** A node's address is that of the proxies before it. */
  @Override
  public Set<FaultRequirement> needs() {
    return EnumSet.of(FaultRequirement.PROCESS, FaultRequirement.NETWORK);
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options().stream()
        .filter(option -> option.target().kind() != NodeKind.CLIENT)
        .toList();
  }

  /**
   * A JVM remembers an address for 30 s, so a second move would hit a group that is not healthy.
   */
  @Override
  public boolean once() {
    return true;
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Killing(environment, resolve(environment, request)) {

      @Override
      protected boolean crash() throws FaultException, DiskException, InterruptedException {
        boolean showed = super.crash();
        for (TargetNode node : hit) {
          List<String> changes = environment.changeAddress(node.name());
          changes.forEach(change -> log.add(node.name(), change));
          showed &= !changes.isEmpty();
        }
        return showed;
      }
    }.activated();
  }
}
