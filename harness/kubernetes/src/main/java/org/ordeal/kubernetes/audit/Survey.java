package org.ordeal.kubernetes.audit;

import static org.ordeal.kubernetes.job.Namespace.rule;

import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.ArrayList;
import java.util.List;
import org.ordeal.history.FaultTarget;
import org.ordeal.kubernetes.audit.Installation.PodRole;
import org.ordeal.kubernetes.audit.Installation.ServerPod;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.model.failure.UsageException;

/**
 * The planned effects of an audit on a namespace, and the rights that it needs. Changes nothing.
 */
public final class Survey {

  private final Namespace namespace;
  private final FaultPlan plan;
  private final Installation found;

  /**
   * Finds RocketMQ's pods.
   *
   * @throws UsageException where there are none, or a fault would not work or not end by itself
   */
  public Survey(Namespace namespace, FaultPlan plan) {
    this.namespace = namespace;
    this.plan = plan;
    this.found = Installation.find(namespace, plan.selector());
    if (found.of(PodRole.BROKER).isEmpty()) {
      throw new UsageException(
          "No broker runs in %s: no pod starts mqbroker or has the port 10911."
              .formatted(namespace.describe()));
    }
    for (PodFault fault : plan.faults()) {
      for (ServerPod server : found.of(PodRole.BROKER)) {
        if (server.owner().isEmpty()) {
          throw new UsageException(
              "%s is refused, since %s would not come back: no StatefulSet or Deployment owns it."
                  .formatted(fault, server.name()));
        }
      }
    }
  }

  /**
   * Returns {@code host:port} of the NameServers.
   *
   * @throws UsageException where there is none
   */
  public List<String> nameServers() {
    if (found.nameServers().isEmpty()) {
      throw new UsageException(
          "No NameServer runs in %s: name one with --namesrv.".formatted(namespace.describe()));
    }
    return found.nameServers();
  }

  /** Returns lines that say which pods there are, and which each fault may hit. */
  public List<String> describe() {
    List<String> lines = new ArrayList<>(found.describe());
    for (PodFault fault : plan.faults()) {
      lines.add(
          "%s hits %s %s"
              .formatted(
                  fault,
                  fault.target() == FaultTarget.ALL ? "each of" : "one of",
                  Installation.names(found.of(PodRole.BROKER))));
    }
    return lines;
  }

  /** Returns the least rights of the audit's pod. They name the pods whose names are stable. */
  public List<PolicyRule> rules() {
    List<PolicyRule> rules = new ArrayList<>();
    rules.add(rule("", "pods", List.of(), "get", "list"));
    rules.add(rule("", "services", List.of(), "list"));
    if (!plan.faults().isEmpty()) {
      List<ServerPod> servers = found.of(PodRole.BROKER);
      List<String> sets = servers.stream().flatMap(one -> one.statefulSet().stream()).toList();
      List<String> pods =
          sets.size() == servers.size()
              ? servers.stream().map(ServerPod::name).toList()
              : List.of();
      rules.add(rule("", "pods", pods, "delete"));
    }
    return rules;
  }
}
