package org.ordeal.cluster.container;

import static org.ordeal.history.text.Plurals.counted;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateNetworkResponse;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Network;
import com.github.dockerjava.api.model.Volume;
import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.image.ContainerImage;
import org.ordeal.model.failure.EnvironmentException;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/**
 * The container engine, and the labels by which we find our own things in it again. Safe for use by
 * several threads.
 *
 * <p>Everything carries {@code org.ordeal} (what it is) and {@code org.ordeal.owner} ({@link
 * Owner}): the next harness removes what a dead harness left.
 */
record Engine(DockerClient client, String owner) {
  static final String OWNER_LABEL = ContainerImage.LABEL + ".owner";

  private static final Supplier<Optional<String>> MISSING =
      Suppliers.memoize(() -> unfit().or(() -> EngineTrial.failure(connect())));

  /**
   * Connects to the engine.
   *
   * @throws EnvironmentException where no engine answers
   */
  static Engine connect() {
    Optional<String> unreachable = unreachable();
    if (unreachable.isPresent()) {
      throw new EnvironmentException(unreachable.get());
    }
    return new Engine(DockerClientFactory.lazyClient(), Owner.current().label());
  }

  /** Returns why no engine is reachable; empty where one answers. */
  static Optional<String> unreachable() {
    try {
      if (!DockerClientFactory.instance().isDockerAvailable()) {
        return Optional.of(
            "No container engine answers (DOCKER_HOST, /var/run/docker.sock): install Docker Engine"
                + " and start dockerd.");
      }
      return elsewhere(
          System.getenv("DOCKER_HOST"),
          DockerClientFactory.instance().getTransportConfig().getDockerHost().toString());
    } catch (RuntimeException e) {
      return Optional.of(
          "The container engine cannot be reached: %s. Start dockerd, or set DOCKER_HOST."
              .formatted(
                  String.valueOf(e.getMessage()).lines().findFirst().orElse("no reason given")));
    }
  }

  /**
   * Returns whether another engine answers than the one that was asked for: Testcontainers goes on
   * to the usual socket where it finds none at {@code DOCKER_HOST}.
   */
  static Optional<String> elsewhere(@Nullable String wanted, String found) {
    if (wanted == null
        || wanted.isBlank()
        || wanted.replaceFirst("/+$", "").equals(found.replaceFirst("/+$", ""))) {
      return Optional.empty();
    }
    return Optional.of(
        "No container engine answers at DOCKER_HOST=%s; only at %s. Start it, or unset DOCKER_HOST."
            .formatted(wanted, found));
  }

  /**
   * Returns why no cluster can be run in containers on this machine; empty where one can. The first
   * call makes an {@link EngineTrial}, which takes seconds.
   */
  static Optional<String> missing() {
    return MISSING.get();
  }

  /** Returns why no engine answers, or why the one that answers is of a kind that cannot work. */
  static Optional<String> unfit() {
    return unreachable()
        .or(
            () ->
                EngineLimits.firstBlocking(
                    System.getenv().getOrDefault("DOCKER_HOST", ""),
                    connect().client().infoCmd().exec()));
  }

  /** Returns the labels for a container or network of this harness. */
  Map<String, String> labels(String what) {
    return new HashMap<>(Map.of(ContainerImage.LABEL, what, OWNER_LABEL, owner));
  }

  /** Names and labels a container; it is never pulled, and the caller waits until it serves. */
  void describe(GenericContainer<?> container, String image, String what, String name) {
    container.withLabels(labels(what));
    container.withImagePullPolicy(_ -> false);
    // Testcontainers may put a registry's prefix before the name of an image that we have loaded.
    container.withCreateContainerCmdModifier(create -> create.withName(name).withImage(image));
    container.setExposedPorts(List.of());
    container.setWaitStrategy(new NoWait());
  }

  /**
   * Gives a container a directory at {@link ContainerAddresses#MOUNT}. The directory's owner runs
   * it, so that what the container writes is the harness's.
   */
  static void bind(GenericContainer<?> container, Path directory) throws IOException {
    String user =
        Files.getAttribute(directory, "unix:uid") + ":" + Files.getAttribute(directory, "unix:gid");
    Bind bind = new Bind(directory.toString(), new Volume(ContainerAddresses.MOUNT.toString()));
    container.withCreateContainerCmdModifier(
        create ->
            create
                .withUser(user)
                .withHostConfig(
                    Objects.requireNonNullElseGet(create.getHostConfig(), HostConfig::newHostConfig)
                        // SELinux refuses a bind without a label, and a FUSE mount takes none.
                        .withSecurityOpts(List.of("label=disable"))
                        .withBinds(bind)));
  }

  /** Connects a container that exists to a further network. */
  void attach(String containerId, String networkId, String address) {
    ContainerNetwork.Ipam fixed = new ContainerNetwork.Ipam().withIpv4Address(address);
    client
        .connectToNetworkCmd()
        .withNetworkId(networkId)
        .withContainerId(containerId)
        .withContainerNetwork(new ContainerNetwork().withIpamConfig(fixed))
        .exec();
  }

  /** Takes a container off a network. Its connections there get no further packet from it. */
  void detach(String containerId, String networkId) {
    client.disconnectFromNetworkCmd().withNetworkId(networkId).withContainerId(containerId).exec();
  }

  /** Returns the IPv4 ranges of all networks of the engine. */
  List<Subnet> subnets() {
    return client.listNetworksCmd().exec().stream()
        .flatMap(network -> Stream.ofNullable(network.getIpam()))
        .flatMap(ipam -> Stream.ofNullable(ipam.getConfig()).flatMap(List::stream))
        .flatMap(config -> Subnet.parse(String.valueOf(config.getSubnet())).stream())
        .toList();
  }

  /**
   * Makes an internal network.
   *
   * @return its id; empty where the subnet is taken
   */
  Optional<String> createNetwork(String name, String subnet) {
    try {
      CreateNetworkResponse created =
          client
              .createNetworkCmd()
              .withName(name)
              .withDriver("bridge")
              .withInternal(true)
              .withCheckDuplicate(true)
              .withLabels(labels("network"))
              .withIpam(new Network.Ipam().withConfig(new Network.Ipam.Config().withSubnet(subnet)))
              .exec();
      return Optional.of(created.getId());
    } catch (ConflictException e) {
      return Optional.empty();
    } catch (DockerException e) {
      if (String.valueOf(e.getMessage()).matches("(?s).*(overlaps|already used).*")) {
        return Optional.empty();
      }
      throw new EnvironmentException(
          "The container engine refused the network %s: %s.".formatted(subnet, e.getMessage()), e);
    }
  }

  /** Removes a container; null stands for one that was never created. */
  void removeContainer(@Nullable String id) {
    try {
      if (id != null) {
        client.removeContainerCmd(id).withForce(true).withRemoveVolumes(true).exec();
      }
    } catch (NotFoundException | ConflictException gone) {
      // Already removed, or being removed.
    }
  }

  void removeNetwork(String id) {
    try {
      client.removeNetworkCmd(id).exec();
    } catch (NotFoundException gone) {
      // Another process removed it first.
    }
  }

  /** Removes containers and networks of harnesses that have ended, and tells how many. */
  Optional<String> sweep() {
    int containers = 0;
    int networks = 0;
    List<String> stuck = new ArrayList<>();
    for (Container container :
        client.listContainersCmd().withShowAll(true).withLabelFilter(List.of(OWNER_LABEL)).exec()) {
      if (Owner.isGone(container.getLabels().get(OWNER_LABEL))) {
        try {
          removeContainer(container.getId());
          containers++;
        } catch (DockerException e) {
          stuck.add("container " + container.getId() + ": " + e.getMessage());
        }
      }
    }
    for (Network network : client.listNetworksCmd().exec()) {
      Map<String, String> labels = network.getLabels();
      if (labels != null && Owner.isGone(labels.get(OWNER_LABEL))) {
        try {
          removeNetwork(network.getId());
          networks++;
        } catch (DockerException e) {
          stuck.add("network " + network.getName() + ": " + e.getMessage());
        }
      }
    }

    if (containers == 0 && networks == 0 && stuck.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "Removed %s and %s of a run that was killed.%s"
            .formatted(
                counted(containers, "container"),
                counted(networks, "network"),
                stuck.isEmpty() ? "" : " Could not remove " + String.join("; ", stuck) + "."));
  }
}
