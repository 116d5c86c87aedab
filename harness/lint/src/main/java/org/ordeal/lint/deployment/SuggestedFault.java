package org.ordeal.lint.deployment;

import org.ordeal.findings.LossForecast;
import org.ordeal.verdict.guarantee.FaultImpact;

/** The scenario that lint proposes for a cluster. */
public final class SuggestedFault {

  private SuggestedFault() {}

  /** Returns the fault that is most worth a try: one that can lose messages, if there is any. */
  public static String of(Deployment cluster) {
    LossForecast forecast = cluster.master().forecast();
    if (!forecast.keeps(FaultImpact.KILL_ONE)) {
      return "kill:leader";
    }
    boolean onlyDisk =
        forecast.keeps(FaultImpact.POWER_MANY)
            && !forecast.keeps(FaultImpact.DISK_LOST)
            && cluster.sizes().getFirst() > 1;
    return onlyDisk ? "disk-loss:leader" : "power-loss:all";
  }
}
