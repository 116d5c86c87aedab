package org.ordeal.faults.storage;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.faults.disk.DiskToxic;
import org.ordeal.faults.disk.ToxicEvidence;

/**
 * Disks on which a toxic holds operations back until this is closed. An operation ends without
 * effect when its caller is killed. For use by one thread.
 */
final class HeldDisks implements AutoCloseable {
  private final DiskControl disks;
  private final String toxic;
  private final List<String> holding = new ArrayList<>();

  private HeldDisks(DiskControl disks, String toxic) {
    this.disks = disks;
    this.toxic = toxic;
  }

  /**
   * Puts a toxic on these disks.
   *
   * @throws DiskException if one refuses it; then none has it
   */
  static HeldDisks on(DiskControl disks, List<String> names, DiskToxic toxic) throws DiskException {
    HeldDisks held = new HeldDisks(disks, toxic.name());
    try {
      for (String name : names) {
        disks.addToxic(name, toxic);
        held.holding.add(name);
      }
    } catch (DiskException e) {
      try {
        held.close();
      } catch (DiskException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
    return held;
  }

  ToxicEvidence evidence(String disk) throws DiskException {
    return disks.evidence(disk, toxic);
  }

  @Override
  public void close() throws DiskException {
    for (String name : List.copyOf(holding)) {
      disks.removeToxic(name, toxic);
      holding.remove(name);
    }
  }
}
