package org.ordeal.cluster.container;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.image.Images;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.runtime.Polling;
import org.ordeal.cluster.runtime.Teardown;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Does once what a cluster asks of an engine: loads an image, starts it, connects it to an internal
 * network, dials it, and reads a file through its bind mount. Only the image stays, which runs need
 * too.
 */
final class EngineTrial {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final int DIAL_TIMEOUT_MILLIS = 10_000;
  private static final String FILE = "token";
  private static final int HOST = 2;

  private final Engine engine;
  private final Teardown teardown = new Teardown();
  private final Teardown networks = new Teardown();
  private final String token = UUID.randomUUID().toString();
  private final String name = "ordeal-trial-" + token;

  private EngineTrial(Engine engine) {
    this.engine = engine;
  }

  /** Returns the error and its remedy; empty if every step worked. */
  static Optional<String> failure(Engine engine) {
    EngineTrial trial = new EngineTrial(engine);
    try {
      trial.run();
      return Optional.empty();
    } catch (EnvironmentException known) {
      return Optional.of(String.valueOf(known.getMessage()));
    } catch (UsageException wrongSetting) {
      throw wrongSetting;
    } catch (IOException | RuntimeException e) {
      return Optional.of(
          "The container engine did not start a container: %s. See the engine's log."
              .formatted(String.valueOf(Throwables.getRootCause(e).getMessage()).strip()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("The trial of the container engine was interrupted.", e);
    } finally {
      trial.teardown.run();
    }
  }

  private void run() throws IOException, InterruptedException {
    List<Path> classPath = NodeProgram.ownClassPath();
    String image =
        new NodeImages(engine.client(), Images.standard(), _ -> {}).java("client", classPath);
    Path directory = Machine.scratchInWorkspace();
    teardown.add(() -> FileTree.discard(directory));
    Files.writeString(directory.resolve(FILE), token);

    GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
    engine.describe(container, image, "trial", name);
    Engine.bind(container, directory);
    container.withCommand(
        "-Xmx32m",
        "-XX:+UseSerialGC",
        "-cp",
        Images.classPath(classPath),
        TrialServer.class.getName(),
        ContainerAddresses.MOUNT.resolve(FILE).toString());
    teardown.add(networks::run); // after the container has left them
    teardown.add(() -> engine.removeContainer(container.getContainerId()));
    container.start();
    Polling.until(START_TIMEOUT, () -> listens(container) || !container.isRunning());
    if (!listens(container)) {
      throw new EnvironmentException(
          "Java did not start in a container, and printed '%s'. Old engines forbid system calls of a new C library: update the engine."
              .formatted(container.getLogs().strip()));
    }
    if (!token.equals(read(attach(container)))) {
      throw new EnvironmentException(
          "A container cannot read %s through a bind mount (%s). If Ordeal runs in a container, mount its working directory at the same path as on the engine's machine."
              .formatted(directory, container.getLogs().replace(TrialServer.READY, "").strip()));
    }
  }

  private static boolean listens(GenericContainer<?> container) {
    return container.getLogs().contains(TrialServer.READY);
  }

  private Subnet attach(GenericContainer<?> container) {
    AddressPool pool = AddressPool.ofEnvironment();
    for (Subnet block : pool.freeBlocks(engine)) {
      Subnet subnet = block.part(ContainerAddresses.NETWORK_PREFIX, 0);
      Optional<String> id = engine.createNetwork(name, subnet.toString());
      if (id.isPresent()) {
        networks.add(() -> engine.removeNetwork(id.get()));
        engine.attach(container.getContainerId(), id.get(), subnet.host(HOST));
        return subnet;
      }
    }
    throw pool.exhausted();
  }

  private static String read(Subnet subnet) {
    String address = subnet.host(HOST);
    // Without an interface on that network, the address would be somebody else's.
    if (AddressPool.localAddresses().stream().noneMatch(subnet::overlaps)) {
      throw new EnvironmentException(
          "Ordeal reaches the container engine, but not its networks: this machine has no interface in %s. If Ordeal runs in a container, start that with --network host."
              .formatted(subnet));
    }
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, TrialServer.PORT), DIAL_TIMEOUT_MILLIS);
      socket.setSoTimeout(DIAL_TIMEOUT_MILLIS);
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new EnvironmentException(
          "A container does not answer at %s:%d (%s). Let the firewall of this machine pass %s, or name another range in %s."
              .formatted(address, TrialServer.PORT, e.getMessage(), subnet, AddressPool.VARIABLE),
          e);
    }
  }
}
