package org.ordeal.faults.process;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;

import java.util.List;
import java.util.Optional;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.InjectionRequest;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.process.KillFault.Killing;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.NodeKind;

/**
 * {@code disk-loss}: brokers are killed and their stores emptied. Healing starts them with nothing,
 * as an orchestrator does that gives a node a new volume.
 */
public final class DiskLossFault extends ProcessFault {

  public DiskLossFault() {
    super(
        "disk-loss",
        "kills brokers, deletes their stores, and starts them again when healed",
        FaultTraits.of(ENDS_PROCESS, LOSES_DISK).worded("The disk of {nodes} was lost {at}."));
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(NodeKind.BROKER);
  }

  @Override
  public Injection inject(FaultEnvironment environment, InjectionRequest request)
      throws FaultException, InterruptedException {
    return new Killing(environment, resolve(environment, request)) {

      // The fault shows only if every node had something to lose.
      @Override
      protected boolean crash() throws FaultException, DiskException, InterruptedException {
        boolean showed = super.crash();
        Optional<DiskControl> disks = environment.disks();
        for (TargetNode node : hit) {
          long files = node.emptyStore();
          if (disks.isPresent()) {
            // A later power loss would bring the files back that a fault disk has not synced away.
            disks.get().sync(node.name());
          }
          log.add(node.name(), "its store is empty: %d files were deleted".formatted(files));
          showed &= files > 0;
        }
        return showed;
      }
    }.activated();
  }
}
