package org.ordeal.kubernetes.audit;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.ordeal.kubernetes.audit.PodFault.PodAction;
import org.ordeal.model.failure.UsageException;

/**
 * The faults of an audit in Kubernetes.
 *
 * @param faults each is injected once, in this order
 * @param selector label selector of the cluster's pods; null for all of the namespace
 * @param toolsImage has BusyBox's {@code sh}, {@code grep}, {@code ip} and {@code nc}
 * @param upgradeImage the image to which {@code upgrade} changes; null without that fault
 * @param partition how long a partition lasts
 * @param recovery how long Kubernetes may take to replace a pod
 */
public record FaultPlan(
    List<PodFault> faults,
    @Nullable String selector,
    String toolsImage,
    @Nullable String upgradeImage,
    Duration partition,
    Duration recovery) {

  /**
   * Makes a plan.
   *
   * @throws UsageException where its parts contradict each other
   */
  public FaultPlan {
    faults = List.copyOf(faults);
    long upgrades = faults.stream().filter(one -> one.kind() == PodAction.UPGRADE).count();
    if ((upgrades > 0) != (upgradeImage != null)) {
      throw new UsageException("The fault upgrade and --to IMAGE go together.");
    }
    if (faults.stream().filter(one -> one.kind() == PodAction.DISK_LOSS).count() > 1) {
      throw new UsageException(
          "disk-loss can be given once: an audit does not know when a broker has copied all older messages again.");
    }
    if (partition.toSeconds() < 5 || partition.compareTo(recovery) > 0) {
      throw new UsageException("--partition-time must be between 5 s and the time of --recovery.");
    }
  }

  /** Returns whether a fault is of this kind. */
  public boolean has(PodAction kind) {
    return faults.stream().anyMatch(fault -> fault.kind() == kind);
  }
}
