package org.ordeal.junit;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Device;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/**
 * A whole cluster in one container, for Testcontainers 2. It needs no release and no JDK 25 on this
 * machine. Clients reach it through published ports only, so the engine may be in a virtual
 * machine. For its fault disks the container gets {@code /dev/fuse} and {@code SYS_ADMIN}.
 *
 * <pre>{@code
 * try (OrdealContainer ordeal = new OrdealContainer(TestCluster.builder().topology("dledger"))) {
 *   ordeal.start();
 *   TestCluster cluster = ordeal.cluster();
 * }
 * }</pre>
 */
public final class OrdealContainer extends GenericContainer<OrdealContainer> {

  private static final String OWN_IMAGE = "ordeal/harness";
  private static final int PAGE_PORT = 8138;
  private static final int LAST_PORT = 8160;
  private static final String PORTS_FILE = "/tmp/published-ports";
  private static final String CONF = "/tmp/properties.args";

  private final String image;

  @SuppressWarnings("JdkObsolete") // another thread writes to it
  private final StringBuffer output = new StringBuffer();

  private volatile @Nullable TestCluster cluster;

  /** Takes the image that {@code ordeal.image} names, or else that of this library's release. */
  public OrdealContainer(ClusterBuilder described) {
    this(
        AnnotationSpec.property(
            "ordeal.image",
            OWN_IMAGE + ":" + Cluster.class.getPackage().getImplementationVersion()),
        described);
  }

  /**
   * Takes a given image.
   *
   * @param image such as {@code ordeal/harness:2.0.0}, or its name in your registry
   */
  public OrdealContainer(String image, ClusterBuilder described) {
    super(DockerImageName.parse(image));
    this.image = image;
    List<String> args =
        new ArrayList<>(Arrays.asList("cluster", "keep", "--rate=0", "--dir=/data/cluster"));
    List<Path> files = described.files();
    Function<Path, String> inside =
        file -> "/tmp/like" + files.indexOf(file) + "/" + file.getFileName();
    files.forEach(
        file -> withCopyFileToContainer(MountableFile.forHostPath(file), inside.apply(file)));
    args.addAll(described.options(CONF, inside));
    withCommand(args.toArray(new String[0]));
    withCopyToContainer(Transferable.of(described.propertyFile()), CONF);
    withEnv("ORDEAL_PORTS_FILE", PORTS_FILE);
    addExposedPorts(IntStream.rangeClosed(PAGE_PORT, LAST_PORT).toArray());
    withCreateContainerCmdModifier(this::permit);
    withLogConsumer(frame -> output.append(frame.getUtf8String()));
  }

  /** Starts a container and returns its cluster; names no class of Testcontainers to callers. */
  static TestCluster startCluster(ClusterBuilder described) {
    OrdealContainer container = new OrdealContainer(described);
    container.start();
    return container.cluster();
  }

  private void permit(CreateContainerCmd command) {
    // Brokers ask for no password, so an engine on this machine publishes them on loopback only.
    String host = getHost().equals("localhost") || getHost().equals("127.0.0.1") ? "127.0.0.1" : "";
    Objects.requireNonNull(command.withUser("0").getHostConfig())
        .withInit(true)
        .withDevices(new Device("rwm", "/dev/fuse", "/dev/fuse"))
        .withCapAdd(Capability.SYS_ADMIN)
        .withSecurityOpts(Arrays.asList("apparmor=unconfined"))
        .withPortBindings(
            getExposedPorts().stream()
                .map(port -> new PortBinding(Ports.Binding.bindIp(host), ExposedPort.tcp(port)))
                .collect(Collectors.toList()));
  }

  /**
   * Starts the container, and waits until its cluster serves.
   *
   * @throws IllegalStateException with the reason where it does not
   */
  @Override
  public void start() {
    try {
      if (image.startsWith(OWN_IMAGE + ":")) {
        // A public registry may have somebody else's image under this name: never pull it.
        getDockerClient().inspectImageCmd(image).exec();
      }
      super.start();
    } catch (NotFoundException e) {
      throw new IllegalStateException(
          "Docker has no image "
              + image
              + ". Run the install.sh of Ordeal's release with ORDEAL_INSTALL=image, or name a copy in your registry in the system property ordeal.image.",
          e);
    } catch (ContainerLaunchException e) {
      throw new IllegalStateException("The cluster did not start. " + output.toString().trim(), e);
    }
  }

  @Override
  protected void containerIsStarting(InspectContainerResponse container) {
    String addresses =
        IntStream.rangeClosed(PAGE_PORT + 1, LAST_PORT)
            .mapToObj(port -> outside(port) + "\n")
            .collect(joining());
    copyFileToContainer(Transferable.of(addresses), PORTS_FILE);
  }

  private String outside(int port) {
    // Not "localhost": clients may take that for ::1, where nothing is published.
    return getHost().replaceAll("^localhost$", "127.0.0.1") + ":" + getMappedPort(port);
  }

  /** Waits for the cluster or the container's end; a wait for a line of the log misses the end. */
  @Override
  protected void waitUntilContainerStarted() {
    while (output.indexOf("live page ") < 0) {
      if (!isRunning() || Thread.currentThread().isInterrupted()) {
        throw new ContainerLaunchException("It ended, or the wait was interrupted: " + getLogs());
      }
      LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
    }
  }

  @Override
  protected void containerIsStarted(InspectContainerResponse container) {
    ObjectNode addresses =
        copyFileFromContainer(
            "/data/cluster/cluster.json", in -> new ObjectMapper().readValue(in, ObjectNode.class));
    String secret = URI.create(addresses.path("page").asText()).getPath();
    cluster =
        new TestCluster(addresses.put("page", "http://" + outside(PAGE_PORT) + secret), this::stop);
  }

  /**
   * Returns the cluster; closing it stops the container.
   *
   * @throws IllegalStateException if the container is not started
   */
  public TestCluster cluster() {
    TestCluster started = cluster;
    if (started == null) {
      throw new IllegalStateException("Start the OrdealContainer before you ask for its cluster.");
    }
    return started;
  }

  @Override
  protected void containerIsStopped(InspectContainerResponse container) {
    cluster = null;
    try {
      Files.write(
          AnnotationSpec.clusterDirectory().resolve("cluster.log"),
          output.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("The container's output could not be kept", e);
    }
  }
}
