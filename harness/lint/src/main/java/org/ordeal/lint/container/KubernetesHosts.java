package org.ordeal.lint.container;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The names of Services and of their pods, as in "DNS for Services and Pods" of Kubernetes.
 *
 * @param namespace the namespace of the calling pod; empty where it is chosen at installation
 * @param sharesLoopback whether other processes than the broker may listen on its loopback
 */
public record KubernetesHosts(
    List<KubeService> services, List<PodSet> sets, String namespace, boolean sharesLoopback)
    implements Hosts {

  /**
   * A Service.
   *
   * @param direct whether its name leads to pods or to another name, whatever ports it lists
   */
  public record KubeService(String name, String namespace, Set<Integer> ports, boolean direct) {}

  /** A StatefulSet, whose pods have names below that of one Service. */
  public record PodSet(String name, String service, int replicas) {}

  public KubernetesHosts {
    services = List.copyOf(services);
    sets = List.copyOf(sets);
  }

  @Override
  public Optional<String> problem(String host, int port, boolean expected) {
    if (PropertyValues.isLoopback(host)) {
      return sharesLoopback ? Optional.empty() : Optional.of("that is the broker's own pod");
    }
    String name = host.toLowerCase(Locale.ROOT);
    String local = name.replaceFirst("^(.+\\..+)\\.svc(\\..*)?$", "$1");
    List<String> labels = List.of(local.split("\\.", -1));
    boolean qualified = !local.equals(name);
    boolean ofPod = labels.size() == 3 || (labels.size() == 2 && !qualified && has(labels.get(1)));
    if (ofPod && labels.size() == 2 && has(labels.getFirst())) {
      return Optional.empty(); // a namespace is named like a Service, so both readings may hold
    }
    List<String> service = labels.subList(ofPod ? 1 : 0, labels.size());
    if (labels.size() > 3) {
      return Optional.empty();
    }
    if (!has(service.getFirst())) {
      return !expected || (labels.size() > 1 && !qualified)
          ? Optional.empty()
          : Optional.of("the manifests have no Service " + service.getFirst());
    }
    String sought = service.size() > 1 ? service.get(1) : namespace;
    List<KubeService> found =
        named(service.getFirst()).stream()
            .filter(
                one -> sought.isEmpty() || one.namespace.isEmpty() || one.namespace.equals(sought))
            .toList();
    if (found.isEmpty()) {
      // rocketmq.example.com is no pod, and mq.internal no Service.
      return labels.size() > 1 && !qualified && !isKnownPod(labels.getFirst())
          ? Optional.empty()
          : Optional.of(
              "the Service %s is in the namespace %s, not in %s"
                  .formatted(
                      service.getFirst(), named(service.getFirst()).getFirst().namespace, sought));
    }
    return ofPod ? ofPod(labels.getFirst(), service.getFirst()) : ofPort(found, port);
  }

  @Override
  public boolean offers(int port) {
    return services.stream().anyMatch(one -> one.ports.contains(port));
  }

  @Override
  public boolean declares(String host) {
    return Stream.of(host.toLowerCase(Locale.ROOT).split("\\.")).limit(2).anyMatch(this::has);
  }

  @Override
  public boolean isIsolated() {
    return !sharesLoopback;
  }

  private boolean has(String service) {
    return !named(service).isEmpty();
  }

  private List<KubeService> named(String service) {
    return services.stream().filter(one -> one.name.equals(service)).toList();
  }

  private boolean isKnownPod(String pod) {
    return !setsOf(pod).isEmpty();
  }

  private List<PodSet> setsOf(String pod) {
    return sets.stream()
        .filter(set -> set.name.equals(pod.replaceFirst("-\\d{1,3}$", "")))
        .toList();
  }

  private Optional<String> ofPod(String pod, String service) {
    List<PodSet> own = pod.matches(".*-\\d{1,3}") ? setsOf(pod) : List.of();
    if (own.isEmpty()) {
      return sets.stream()
          .filter(set -> set.service.equals(service))
          .findFirst()
          .map(set -> "the pods of %s are %s-0 and so on".formatted(service, set.name));
    }
    if (own.stream().noneMatch(set -> set.service.equals(service))) {
      return Optional.of(
          "the serviceName of %s is '%s', so its pods have no names below %s"
              .formatted(own.getFirst().name, own.getFirst().service, service));
    }
    int ordinal = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    return own.stream().anyMatch(set -> ordinal < set.replicas)
        ? Optional.empty()
        : Optional.of(
            "%s has replicas: %d".formatted(own.getFirst().name, own.getFirst().replicas));
  }

  private static Optional<String> ofPort(List<KubeService> found, int port) {
    if (found.stream()
        .anyMatch(one -> one.direct || one.ports.isEmpty() || one.ports.contains(port))) {
      return Optional.empty();
    }
    return Optional.of(
        "the Service %s has only the port %s"
            .formatted(
                found.getFirst().name,
                found.getFirst().ports.stream()
                    .sorted()
                    .map(String::valueOf)
                    .collect(joining(", "))));
  }
}
