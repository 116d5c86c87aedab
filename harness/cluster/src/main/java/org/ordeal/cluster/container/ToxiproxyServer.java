package org.ordeal.cluster.container;

import java.util.function.BooleanSupplier;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.image.Images;
import org.ordeal.faults.toxiproxy.ToxiproxyMain;
import org.ordeal.model.failure.UsageException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.toxiproxy.ToxiproxyContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Server of the proxies between containers: Ordeal's own, or the original where the environment
 * asks for it. Before 2.13.0, the original can hang when a toxic is removed under load (Toxiproxy
 * issue 412), so that a fault does not heal.
 */
enum ToxiproxyServer {
  EMBEDDED {
    @Override
    String image(NodeImages images) {
      return images.java("client", NodeProgram.ownClassPath());
    }

    @Override
    GenericContainer<?> container(String image) {
      GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
      container.withCommand(
          "-Xmx192m",
          "-XX:+UseSerialGC",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-Djdk.net.hosts.file=/etc/hosts", // The C library may give one address of a name only.
          "-cp",
          Images.classPath(NodeProgram.ownClassPath()),
          ToxiproxyMain.class.getName());
      return container;
    }
  },
  ORIGINAL {
    @Override
    String image(NodeImages images) {
      return images.toxiproxy();
    }

    @Override
    GenericContainer<?> container(String image) {
      return new ToxiproxyContainer(
          DockerImageName.parse(image).asCompatibleSubstituteFor("shopify/toxiproxy"));
    }
  };

  /** Variable of the environment that chooses the server. */
  static final String VARIABLE = "ORDEAL_TOXIPROXY";

  /**
   * Returns the server that the environment asks for.
   *
   * @param originalAvailable decides if the environment says {@code auto}
   * @throws UsageException if it names none
   */
  static ToxiproxyServer chosen(BooleanSupplier originalAvailable) {
    return named(System.getenv().getOrDefault(VARIABLE, ""), originalAvailable);
  }

  static ToxiproxyServer named(String name, BooleanSupplier originalAvailable) {
    return switch (name) {
      case "", "embedded" -> EMBEDDED;
      case "original" -> ORIGINAL;
      case "auto" -> originalAvailable.getAsBoolean() ? ORIGINAL : EMBEDDED;
      default ->
          throw new UsageException(
              "%s must be 'embedded', 'original' or 'auto', not '%s'.".formatted(VARIABLE, name));
    };
  }

  /** Returns the name of its image, which the engine then has. */
  abstract String image(NodeImages images);

  /** Describes its container, which is not created yet. */
  abstract GenericContainer<?> container(String image);
}
