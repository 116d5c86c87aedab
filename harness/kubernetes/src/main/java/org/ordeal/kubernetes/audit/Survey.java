package org.ordeal.kubernetes.audit;

import static org.ordeal.kubernetes.job.Namespace.rule;

import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.kubernetes.audit.Installation.PodRole;
import org.ordeal.kubernetes.audit.Installation.ServerPod;
import org.ordeal.kubernetes.audit.PodFault.PodAction;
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
    // It outlasts a killed command, and with a second fault it could cost a group its majority.
    List<ServerPod> cut = found.servers().stream().filter(ServerPod::partitioned).toList();
    if (!cut.isEmpty() && !plan.faults().isEmpty()) {
      throw new UsageException(
          "The partition of an earlier audit still cuts %s off. It ends by itself: try again then."
              .formatted(Installation.names(cut)));
    }
    for (PodFault fault : plan.faults()) {
      if (candidates(fault).isEmpty()) {
        throw new UsageException(
            "%s hits nobody: the namespace has no %s.".formatted(fault, fault.role().plural));
      }
      for (ServerPod server : candidates(fault)) {
        Optional<String> why = refusal(fault.kind(), server);
        if (why.isPresent()) {
          throw new UsageException(
              "%s is refused, since %s %s.".formatted(fault, server.name(), why.get()));
        }
      }
    }
  }

  private List<ServerPod> candidates(PodFault fault) {
    return found.of(fault.role());
  }

  private Optional<String> refusal(PodAction kind, ServerPod server) {
    if (kind == PodAction.PARTITION) {
      return Optional.of("uses the network of its node: the whole node would be cut off")
          .filter(_ -> server.onHostNetwork());
    } else if (kind == PodAction.KILL) {
      return Optional.of("would not be started again: its restartPolicy is Never")
          .filter(_ -> "Never".equals(server.pod().getSpec().getRestartPolicy()));
    } else if (server.owner().isEmpty()) {
      return Optional.of("would not come back: no StatefulSet or Deployment owns it");
    } else if (kind == PodAction.DISK_LOSS && server.claims().isEmpty()) {
      return Optional.of("has no claim that a StatefulSet would make again");
    } else if (kind == PodAction.UPGRADE && !PodInjector.rollsByItself(namespace, server)) {
      return Optional.of(
          "is of no StatefulSet that may be patched, as under an operator. Upgrade it your own way"
              + " during an audit without this fault");
    } else if (kind == PodAction.UPGRADE
        && server.container().getImage().equals(plan.upgradeImage())) {
      return Optional.of("has that image already");
    }
    String own = server.pod().getStatus().getPodIP() + ":";
    return Optional.of("has no Service: the brokers would not find it at its next address")
        .filter(_ -> server.role() == PodRole.NAMESERVER && !server.onHostNetwork())
        .filter(_ -> found.nameServers().stream().anyMatch(address -> address.startsWith(own)));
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
      String lasting =
          switch (fault.kind()) {
            case UPGRADE -> "; they KEEP the image " + plan.upgradeImage();
            case DISK_LOSS -> ", and DELETES ITS VOLUMES with all their data";
            case PARTITION -> ", for %d s".formatted(plan.partition().toSeconds());
            case DELETE_POD, KILL, ROLLING_RESTART -> "";
          };
      lines.add(
          "%s hits %s %s%s"
              .formatted(
                  fault,
                  fault.target().selectsAll() ? "each of" : "one of",
                  Installation.names(candidates(fault)),
                  lasting));
    }
    return lines;
  }

  /** Returns the images that the faults start. */
  public List<String> images() {
    boolean tools = plan.has(PodAction.KILL) || plan.has(PodAction.PARTITION);
    return Stream.of(tools ? plan.toolsImage() : null, plan.upgradeImage())
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns the least rights of the audit's pod. They name the pods whose names are stable. */
  public List<PolicyRule> rules() {
    List<PolicyRule> rules = new ArrayList<>();
    rules.add(rule("", "pods", List.of(), "get", "list"));
    rules.add(rule("", "services", List.of(), "list"));
    for (PodFault fault : plan.faults()) {
      List<ServerPod> servers = candidates(fault);
      List<String> sets = servers.stream().flatMap(one -> one.statefulSet().stream()).toList();
      List<String> pods =
          sets.size() == servers.size()
              ? servers.stream().map(ServerPod::name).toList()
              : List.of();
      List<String> named = sets.stream().distinct().toList();
      boolean patches =
          fault.kind().rolls()
              && servers.stream().allMatch(one -> PodInjector.rollsByItself(namespace, one));
      if (fault.kind().rolls() && !named.isEmpty()) {
        rules.add(rule("apps", "statefulsets", named, "get"));
      }
      if (fault.kind() == PodAction.DISK_LOSS) {
        List<String> claims = servers.stream().flatMap(one -> one.claims().stream()).toList();
        rules.add(rule("", "persistentvolumeclaims", claims, "get", "delete"));
      }
      rules.add(
          switch (fault.kind()) {
            case KILL -> rule("", "pods", List.of(), "create");
            case PARTITION -> rule("", "pods/ephemeralcontainers", pods, "patch");
            case DELETE_POD, DISK_LOSS, ROLLING_RESTART, UPGRADE ->
                patches
                    ? rule("apps", "statefulsets", named, "patch")
                    : rule("", "pods", pods, "delete");
          });
    }
    return rules.stream().distinct().toList();
  }

  /**
   * Asks the rules of admission about every fault, by dry runs.
   *
   * @throws io.fabric8.kubernetes.client.KubernetesClientException where one would be refused
   */
  public void rehearse() {
    PodInjector injector = new PodInjector(namespace, plan);
    plan.faults().forEach(fault -> injector.rehearse(fault, candidates(fault)));
  }
}
