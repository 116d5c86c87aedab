package org.ordeal.cluster.image;

import static java.util.stream.Collectors.joining;

import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.cluster.image.RuntimeLayer.Extent;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.systems.Digests;
import org.ordeal.cluster.wire.PublishedPorts;
import org.ordeal.faults.disk.daemon.DiskMain;
import org.ordeal.model.failure.EnvironmentException;

/**
 * The images that Ordeal makes, and what is in each. Every method throws {@link
 * EnvironmentException} if the machine lacks {@code ldd}, or the disk is full.
 *
 * @param cache directory in which runtimes and layers are kept between uses; need not exist
 */
public record Images(Path cache) {
  /** Version of Toxiproxy's original server. */
  public static final String TOXIPROXY_VERSION = "2.13.0";

  private static final String JAVA = RuntimeLayer.HOME + "/bin/java";
  private static final String DATA = "/data";
  private static final List<String> ACCESS =
      List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

  private interface Recipe {
    JibContainerBuilder content() throws IOException;
  }

  /** Returns the images that are kept in the user's cache. */
  public static Images standard() {
    return new Images(Machine.cache("images"));
  }

  /**
   * Returns an image that runs Java programs: {@code docker run IMAGE [JVM flags] CLASS ...}.
   *
   * @param name repository and tag
   * @param jars jars and directories of classes; see {@link #classPath}
   */
  public ContainerImage java(String name, List<Path> jars) {
    return image(name, () -> java(Jib.fromScratch(), Extent.FULL, jars).setEntrypoint(JAVA));
  }

  /** Returns such an image with a JDK of this machine, which has the same path in the image. */
  public ContainerImage java(String name, List<Path> jars, Path jdk) {
    return image(
        name,
        () ->
            java(Jib.fromScratch(), RuntimeLayer.ofJdk(jdk, cache), jdk.toString(), jars)
                .setEntrypoint(jdk.resolve("bin/java").toString()));
  }

  /**
   * Returns the reference broker and NameServer: {@code docker run IMAGE mqbroker|mqnamesrv ...}.
   * Settings come from mounted files or the environment, see {@code docker run IMAGE --help}.
   */
  public ContainerImage broker(String name, List<Path> jars) {
    String main = "org.ordeal.entry.ImageMain";
    String flags = "-XX:+UseSerialGC -XX:-UsePerfData -Duser.home=" + DATA;
    List<String> server = command(flags + " -Xss512k -XX:+ExitOnOutOfMemoryError", jars, main);
    List<String> health = command(flags + " -Xmx32m -XX:TieredStopAtLevel=1", jars, main);
    health.add("health");
    return image(
        name,
        () ->
            java(ContainerImage.withHealthCheck(health, cache), Extent.SMALL, jars)
                .setEntrypoint(server)
                .setProgramArguments("mqbroker")
                // The java command reads this variable, so users can set the heap.
                .addEnvironmentVariable("JDK_JAVA_OPTIONS", "-Xmx256m -XX:MaxDirectMemorySize=512m")
                .setWorkingDirectory(AbsoluteUnixPath.get(DATA))
                .setExposedPorts(Port.tcp(9876), Port.tcp(10911)));
  }

  /**
   * Returns the harness with the reference broker: {@code docker run IMAGE run durability ...} runs
   * everything inside one container, by the process runtime.
   *
   * @param jars the harness's class path
   * @param broker the reference broker's class path: its own classes first, then its libraries
   */
  public ContainerImage harness(String name, List<Path> jars, List<Path> broker) {
    String flags = "-Dordeal.home=/app -Dslf4j.internal.verbosity=ERROR -Duser.home=" + DATA;
    List<String> ordeal = command("-ea:org.ordeal... " + flags, jars, "org.ordeal.cli.Main");
    return image(
        name,
        () ->
            java(Jib.fromScratch(), Extent.FULL, jars)
                .addFileEntriesLayer(systems(broker).entries())
                .addFileEntriesLayer(tools(ordeal).entries())
                .addEnvironmentVariable("PATH", RuntimeLayer.HOME + "/bin:/usr/bin")
                .addEnvironmentVariable(PublishedPorts.VARIABLE, "true")
                .setEntrypoint(ordeal)
                .setProgramArguments("--help")
                .setWorkingDirectory(AbsoluteUnixPath.get(DATA)));
  }

  /** Returns the programs that the harness calls, and {@code ordeal} for {@code docker exec}. */
  private Layer tools(List<String> ordeal) throws IOException {
    List<Path> programs =
        Stream.of("sh", "setsid", "setpriv")
            .flatMap(name -> Machine.program(name).stream())
            .toList();
    Layer layer = new Layer(cache).libraries(SharedLibraries.neededBy(programs));
    programs.forEach(program -> layer.file("/usr/bin/" + program.getFileName(), program));
    Machine.program("sh").ifPresent(shell -> layer.file("/bin/sh", shell));
    return layer.script(
        "/usr/bin/ordeal", "#!/usr/bin/sh\nexec '" + String.join("' '", ordeal) + "' \"$@\"\n");
  }

  /** Returns the reference broker, and libraries for the systems that users bring along. */
  private Layer systems(List<Path> broker) throws IOException {
    String target = "/app/reference-broker/target/";
    Layer layer = layerFor(broker, target).libraries(SharedLibraries.commonlyNeeded());
    layer.directory(target + "classes", "755", "");
    for (Path entry : broker) {
      String jar = (entry.equals(broker.getFirst()) ? "" : "lib/") + entry.getFileName();
      layer.tree(target + (Files.isDirectory(entry) ? "classes" : jar), entry);
    }
    // Any user that runs the image can keep runs and locks there.
    return layer.directory(DATA, "777", RuntimeLayer.USER);
  }

  /**
   * Returns the daemon of fault disks. It mounts, so it runs as root, and needs {@code --device
   * /dev/fuse --cap-add SYS_ADMIN}; containers that use the disks must share their directory with
   * it.
   */
  public ContainerImage disk(String name, List<Path> jars) {
    List<String> daemon = command("-Xmx160m -XX:+UseSerialGC", jars, DiskMain.class.getName());
    return image(
        name,
        () -> java(Jib.fromScratch(), Extent.SMALL, jars).setEntrypoint(daemon).setUser("0:0"));
  }

  /**
   * Returns Toxiproxy's original server.
   *
   * @param server the program, as {@code go install} leaves it
   */
  public ContainerImage toxiproxy(Path server) {
    return image(
        "ordeal/toxiproxy:" + TOXIPROXY_VERSION,
        () ->
            Jib.fromScratch()
                .addFileEntriesLayer(
                    new Layer(cache)
                        .file("/toxiproxy-server", server)
                        .libraries(SharedLibraries.neededBy(List.of(server)))
                        .text("/etc/nsswitch.conf", "hosts: files dns\n")
                        .text("/etc/passwd", "ordeal:x:1000:1000::/:/none\n")
                        .entries())
                .setEntrypoint("/toxiproxy-server", "-host=0.0.0.0")
                .setUser(RuntimeLayer.USER)
                .setExposedPorts(Port.tcp(8474)));
  }

  /** Returns why this machine cannot make images, as a sentence; empty if it can. */
  public static Optional<String> missing() {
    return Machine.program("ldd").isPresent()
        ? Optional.empty()
        : Optional.of("No image can be made without ldd: install the package libc-bin.");
  }

  /** Returns the class path of an image's jars, as a JVM in the image is told. */
  public static String classPath(List<Path> jars) {
    return IntStream.range(0, jars.size())
        .mapToObj(index -> place(index, jars.get(index)))
        .collect(joining(":"));
  }

  private static String place(int index, Path entry) {
    return Files.isDirectory(entry)
        ? "/app/classes%d".formatted(index)
        : "/app/lib/%03d-%s".formatted(index, entry.getFileName());
  }

  private static List<String> command(String flags, List<Path> jars, String mainClass) {
    List<String> command = new ArrayList<>(List.of(JAVA));
    command.addAll(ACCESS);
    command.addAll(List.of(flags.split(" ")));
    command.addAll(List.of("-cp", classPath(jars), mainClass));
    return command;
  }

  private JibContainerBuilder java(JibContainerBuilder base, Extent extent, List<Path> jars)
      throws IOException {
    return java(base, RuntimeLayer.of(extent, cache), RuntimeLayer.HOME, jars);
  }

  private JibContainerBuilder java(
      JibContainerBuilder base, Layer runtime, String javaHome, List<Path> jars)
      throws IOException {
    Layer application = layerFor(jars, "/app/");
    for (int i = 0; i < jars.size(); i++) {
      application.tree(place(i, jars.get(i)), jars.get(i));
    }
    return base.addFileEntriesLayer(runtime.entries())
        .addFileEntriesLayer(application.entries())
        .addEnvironmentVariable("PATH", javaHome + "/bin")
        .addEnvironmentVariable("JAVA_HOME", javaHome)
        .addEnvironmentVariable("LANG", "C.UTF-8")
        .addEnvironmentVariable("HOME", DATA)
        .setUser(RuntimeLayer.USER);
  }

  /**
   * Begins the layer of a class path with the shared libraries that its jars need, and its digest.
   * Jib reuses a layer whose files have the same paths and times, and reproducible builds keep
   * both: without the digest, a run could test the build before.
   */
  private Layer layerFor(List<Path> jars, String directory) throws IOException {
    return new Layer(cache)
        .text(directory + "sha256", Digests.of(jars))
        .libraries(SharedLibraries.neededByJars(jars, cache));
  }

  private ContainerImage image(String name, Recipe recipe) {
    Optional<String> missing = missing();
    if (missing.isPresent()) {
      throw new EnvironmentException(missing.get());
    }
    try {
      return new ContainerImage(name, recipe.content(), cache);
    } catch (IOException | UncheckedIOException e) {
      throw ContainerImage.failed(name, e);
    }
  }
}
