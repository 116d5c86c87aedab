package org.ordeal.lint.container;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The names of the services of one Compose file, as in "Networking in Compose" of Docker.
 *
 * @param own the service that dials
 * @param open whether the service may also resolve names that the file does not declare
 */
public record ComposeHosts(List<ComposeService> services, ComposeService own, boolean open)
    implements Hosts {

  /**
   * A service.
   *
   * @param names all names that resolve to it, in lower case
   * @param networks empty where it has a {@code network_mode} instead
   * @param ports the ports on which it is known to listen
   * @param published by port of the machine, the port of the container
   */
  public record ComposeService(
      String name,
      Set<String> names,
      Set<String> networks,
      Set<Integer> ports,
      Map<Integer, Integer> published) {}

  public ComposeHosts {
    services = List.copyOf(services);
  }

  @Override
  public Optional<String> problem(String host, int port, boolean expected) {
    if (own.networks.isEmpty()) {
      return Optional.empty();
    }
    if (PropertyValues.isLoopback(host)) {
      return Optional.of("that is the broker's own container");
    }
    String name = host.toLowerCase(Locale.ROOT);
    List<ComposeService> found = services.stream().filter(one -> answers(one, name)).toList();
    if (found.isEmpty()) {
      return open || !expected || name.contains(".")
          ? Optional.empty()
          : Optional.of("the Compose file has no service of that name");
    }
    ComposeService first = found.getFirst();
    if (!open && found.stream().allMatch(this::isApart)) {
      return Optional.of("%s and %s share no network".formatted(own.name, first.name));
    }
    return found.size() == 1 && first.published.containsKey(port) && !first.ports.contains(port)
        ? Optional.of(
            "that port is the machine's; between containers %s has the port %d"
                .formatted(first.name, first.published.get(port)))
        : Optional.empty();
  }

  @Override
  public boolean offers(int port) {
    return services.stream().anyMatch(one -> one.ports.contains(port));
  }

  @Override
  public boolean declares(String host) {
    return services.stream().anyMatch(one -> answers(one, host.toLowerCase(Locale.ROOT)));
  }

  @Override
  public boolean isIsolated() {
    return !own.networks.isEmpty();
  }

  /** Compose also names a container PROJECT-SERVICE-1, in older versions with underscores. */
  private static boolean answers(ComposeService service, String name) {
    String base = name.replaceFirst("[-_]\\d+$", "");
    String suffix = service.name.toLowerCase(Locale.ROOT);
    return service.names.contains(name)
        || (!base.equals(name) && (base.endsWith("-" + suffix) || base.endsWith("_" + suffix)));
  }

  private boolean isApart(ComposeService other) {
    return !other.networks.isEmpty() && Collections.disjoint(own.networks, other.networks);
  }
}
