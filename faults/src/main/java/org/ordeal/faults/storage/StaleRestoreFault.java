package org.ordeal.faults.storage;

import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.faults.disk.Corruption;
import org.ordeal.faults.disk.Corruption.StaleRestore;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.history.FaultTraits;

/** {@code stale-restore}: files are rolled back to what they were when the fault began. */
public final class StaleRestoreFault extends DamageFault {

  public StaleRestoreFault() {
    super(
        "stale-restore",
        "saves files of nodes; when healed, kills the nodes, restores the files and starts the nodes",
        FaultTraits.of(ENDS_PROCESS, ROLLS_BACK_FILES)
            .worded("The files of {nodes} were rolled back to an older state {at}."),
        PATH);
  }

  @Override
  String prepare(DiskControl disks, String disk, Map<String, Object> attributes)
      throws DiskException {
    return disks.snapshot(disk, word(attributes, PATH.name()));
  }

  @Override
  Corruption corruption(Map<String, Object> attributes, @Nullable String prepared, long seed) {
    return new StaleRestore(java.util.Objects.requireNonNull(prepared, "a snapshot was taken"));
  }
}
