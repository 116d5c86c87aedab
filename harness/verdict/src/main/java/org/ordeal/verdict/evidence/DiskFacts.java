package org.ordeal.verdict.evidence;

import java.util.ArrayList;
import java.util.List;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Fact;

/** Doubts that follow from what fault disks report: nothing that they did then may be judged. */
public final class DiskFacts {

  private DiskFacts() {}

  /** Returns a doubt for each disk that did what no local disk does. */
  public static List<Doubt> doubts(List<FaultRecord> faults) {
    List<Doubt> doubts = new ArrayList<>();
    for (FaultRecord fault : faults) {
      for (FaultRecord.Evidence seen : fault.evidence()) {
        if (seen.fact() == Fact.MAPPED_WRITE_ON_FULL_DISK) {
          doubts.add(
              new Doubt(
                  Doubt.Kind.NOT_IMITATED,
                  "%s wrote to a memory map for which its full disk had no room (%s). A local disk answers with SIGBUS, which a fault disk cannot imitate."
                      .formatted(seen.node(), seen.observation())));
        } else if (seen.fact() == Fact.HOST_REFUSED) {
          doubts.add(
              new Doubt(
                  Doubt.Kind.HARNESS,
                  "This machine could not store what the disk of %s had taken (%s), which is no fault and no failure of the broker. Free some room, or give another --store."
                      .formatted(seen.node(), seen.observation())));
        }
      }
    }
    return doubts;
  }
}
