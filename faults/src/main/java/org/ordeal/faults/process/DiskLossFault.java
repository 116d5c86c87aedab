package org.ordeal.faults.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.FaultException;
import org.ordeal.faults.Injection;
import org.ordeal.faults.Order;
import org.ordeal.faults.Selection;
import org.ordeal.faults.TargetNode;
import org.ordeal.faults.TargetOption;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;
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
        FaultTraits.of(Trait.ENDS_PROCESS, Trait.LOSES_DISK)
            .worded("The disk of {nodes} was lost {at}."));
  }

  @Override
  public List<TargetOption> options() {
    return Selection.options(NodeKind.BROKER);
  }

  @Override
  public Injection inject(FaultEnvironment environment, Order order)
      throws FaultException, InterruptedException {
    Emptying emptying = new Emptying(environment, resolve(environment, order));
    emptying.apply();
    return emptying;
  }

  private static final class Emptying extends KillFault.Killing {

    Emptying(FaultEnvironment environment, Order order) {
      super(environment, order);
    }

    /** Returns whether every node had something to lose. */
    @Override
    protected boolean whileDown() throws FaultException, InterruptedException {
      List<String> emptied = new ArrayList<>();
      for (TargetNode node : hit) {
        long files = node.emptyStore();
        makeDurable(node.name());
        log.add(node.name(), "its store is empty: %d files were deleted".formatted(files));
        if (files > 0) {
          emptied.add(node.name());
        }
      }
      return emptied.size() == hit.size();
    }

    /** A later power loss would bring the files back that a fault disk has not synced away. */
    private void makeDurable(String node) throws FaultException {
      Optional<DiskControl> disks = environment.disks();
      if (disks.isPresent()) {
        try {
          disks.get().sync(node);
        } catch (DiskException e) {
          throw new FaultException(
              "The emptied disk of %s could not be synced: %s".formatted(node, e.getMessage()), e);
        }
      }
    }
  }
}
