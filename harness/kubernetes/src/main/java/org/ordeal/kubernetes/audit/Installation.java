package org.ordeal.kubernetes.audit;

import static java.util.stream.Collectors.joining;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.kubernetes.job.Namespace;
import org.ordeal.model.failure.UsageException;

/**
 * The pods of RocketMQ in a namespace at one moment. They are known by what they run, not by their
 * labels, which differ between charts and operators.
 *
 * @param services those that lead to any of the pods
 */
public record Installation(List<ServerPod> servers, List<Service> services) {

  /** The programs of RocketMQ. A broker may have a proxy inside, a NameServer a controller. */
  enum PodRole {
    BROKER("brokers", 10911, "mqbroker|BrokerStartup"),
    NAMESERVER("NameServers", 9876, "mqnamesrv|NamesrvStartup"),
    CONTROLLER("controllers", 9878, "mqcontroller|ControllerStartup"),
    PROXY("proxies", -1, "mqproxy|ProxyStartup");

    final String plural;
    private final int port;
    private final String program;

    PodRole(String plural, int port, String program) {
      this.plural = plural;
      this.port = port;
      this.program = program;
    }

    /** The operator's images have their program as entry point: only their ports tell. */
    private boolean runsIn(Container container) {
      return (container.getCommand() + " " + container.getArgs())
              .matches("(?s).*\\b(%s)\\b.*".formatted(program))
          || container.getPorts().stream().anyMatch(one -> one.getContainerPort() == port);
    }
  }

  /** A pod, and the program of RocketMQ that it runs. */
  record ServerPod(Pod pod, PodRole role) {

    String name() {
      return pod.getMetadata().getName();
    }

    private boolean isBehind(Service service) {
      Map<String, String> selector = service.getSpec().getSelector();
      return !selector.isEmpty()
          && pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet());
    }
  }

  /**
   * Finds the pods of a cluster that is to be audited.
   *
   * @throws UsageException if no broker runs
   */
  public static Installation require(Namespace namespace, @Nullable String selector) {
    Installation found = find(namespace, selector);
    if (found.of(PodRole.BROKER).isEmpty()) {
      throw new UsageException(
          "No broker runs in %s: no pod starts mqbroker or has the port 10911."
              .formatted(namespace.describe()));
    }
    return found;
  }

  /** Finds the pods that run, among those of a label selector; null selects all. */
  static Installation find(Namespace namespace, @Nullable String selector) {
    var all = namespace.client().pods();
    List<ServerPod> servers = new ArrayList<>();
    for (Pod pod : (selector == null ? all : all.withLabelSelector(selector)).list().getItems()) {
      if (pod.getStatus() != null
          && "Running".equals(pod.getStatus().getPhase())
          && !pod.getMetadata().getLabels().entrySet().containsAll(Namespace.LABELS.entrySet())) {
        Stream.of(PodRole.values())
            .filter(role -> pod.getSpec().getContainers().stream().anyMatch(role::runsIn))
            .map(role -> new ServerPod(pod, role))
            .findFirst()
            .ifPresent(servers::add);
      }
    }
    servers.sort(Comparator.comparing(ServerPod::name));
    return new Installation(
        servers,
        namespace.client().services().list().getItems().stream()
            .filter(service -> servers.stream().anyMatch(server -> server.isBehind(service)))
            .toList());
  }

  List<ServerPod> of(PodRole role) {
    return servers.stream().filter(server -> server.role() == role).toList();
  }

  /** Returns the pod of an address or a DNS name, its own or that of a Service for it alone. */
  Optional<ServerPod> at(String host) {
    String label = host.split("\\.", -1)[0];
    List<ServerPod> found =
        of(PodRole.BROKER).stream()
            .filter(
                server ->
                    host.equals(server.pod().getStatus().getPodIP())
                        || label.equals(server.name())
                        || services.stream()
                            .filter(server::isBehind)
                            .anyMatch(
                                service ->
                                    host.equals(service.getSpec().getClusterIP())
                                        || label.equals(service.getMetadata().getName())))
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  /**
   * Returns {@code host:port} of the NameServers, by names that outlast a pod where they exist.
   *
   * @throws UsageException if there is none
   */
  public List<String> nameServers() {
    if (of(PodRole.NAMESERVER).isEmpty()) {
      throw new UsageException("No NameServer runs in the namespace: name one with --namesrv.");
    }
    return of(PodRole.NAMESERVER).stream().map(this::address).distinct().toList();
  }

  private String address(ServerPod server) {
    String own = server.pod().getStatus().getPodIP();
    String host = own.contains(":") ? "[" + own + "]" : own;
    int port = PodRole.NAMESERVER.port;
    for (Service service : services.stream().filter(server::isBehind).toList()) {
      String name = service.getMetadata().getName();
      var ports = service.getSpec().getPorts();
      if (name.equals(server.pod().getSpec().getSubdomain())) {
        return "%s.%s:%d".formatted(server.name(), name, PodRole.NAMESERVER.port);
      } else if (ports.size() == 1 || ports.stream().anyMatch(one -> one.getPort() == 9876)) {
        host = name;
        port = ports.size() == 1 ? ports.getFirst().getPort() : PodRole.NAMESERVER.port;
      }
    }
    return host + ":" + port;
  }

  /** Returns a line for each role that has pods. */
  public List<String> describe() {
    return Stream.of(PodRole.values())
        .filter(role -> !of(role).isEmpty())
        .map(role -> "%-12s %s".formatted(role.plural, names(of(role))))
        .toList();
  }

  private static String names(List<ServerPod> servers) {
    return servers.stream().map(ServerPod::name).collect(joining(", "));
  }
}
