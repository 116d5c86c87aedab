package org.ordeal.kubernetes.audit;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The faults of an audit in Kubernetes.
 *
 * @param faults each is injected once, in this order
 * @param selector label selector of the cluster's pods; null for all of the namespace
 * @param recovery how long Kubernetes may take to replace a pod
 */
public record FaultPlan(List<PodFault> faults, @Nullable String selector, Duration recovery) {
  public FaultPlan {
    faults = List.copyOf(faults);
  }
}
