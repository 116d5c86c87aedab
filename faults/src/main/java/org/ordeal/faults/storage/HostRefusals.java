package org.ordeal.faults.storage;

import java.util.List;
import org.ordeal.faults.EvidenceLog;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.disk.DiskControl;
import org.ordeal.faults.disk.DiskException;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;

/**
 * Writes that the machine's own disk refused, such as for lack of room. They look like a failure of
 * the broker, and are none.
 */
final class HostRefusals {

  private HostRefusals() {}

  /** Notes the last refusal under the disk of each of these nodes, if there was one. */
  static void note(
      FaultEnvironment environment, DiskControl disks, List<String> nodes, EvidenceLog log)
      throws DiskException {
    for (String node : nodes) {
      String refusal = disks.statistics(node).hostRefusal();
      if (refusal != null) {
        log.add(new Evidence(environment.nanos(), node, refusal, Fact.HOST_REFUSED));
      }
    }
  }
}
