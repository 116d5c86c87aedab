package org.ordeal.verdict.evidence;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_IMITATED;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Evidence;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.InconclusiveReason;

/**
 * Inconclusive reasons that follow from what fault disks report: nothing that they did then may be
 * judged.
 */
public final class DiskFacts {

  private DiskFacts() {}

  /** Returns an inconclusive reason for each disk that did what no local disk does. */
  public static List<InconclusiveReason> inconclusiveReasons(List<FaultRecord> faults) {
    List<InconclusiveReason> inconclusive = new ArrayList<>();
    for (Evidence seen : faults.stream().flatMap(fault -> fault.evidence().stream()).toList()) {
      if (seen.fact() == Fact.MAPPED_WRITE_ON_FULL_DISK) {
        inconclusive.add(
            new InconclusiveReason(
                NOT_IMITATED,
                "%s wrote to a memory map for which its full disk had no room (%s). A local disk answers with SIGBUS, which a fault disk cannot imitate."
                    .formatted(seen.node(), seen.observation())));
      } else if (seen.fact() == Fact.HOST_REFUSED) {
        inconclusive.add(
            new InconclusiveReason(
                HARNESS,
                "This machine could not store what the disk of %s had taken (%s), which is no fault and no failure of the broker. Free some room, or give another --store."
                    .formatted(seen.node(), seen.observation())));
      }
    }
    return inconclusive;
  }
}
