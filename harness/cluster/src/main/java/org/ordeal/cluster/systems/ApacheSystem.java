package org.ordeal.cluster.systems;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.Addresses;
import org.ordeal.cluster.ClusterSpec;
import org.ordeal.cluster.ClusterSpec.JvmProfile;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.cluster.Port;
import org.ordeal.cluster.Port.Protocol;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.cluster.runtime.ClusterSecurity;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.cluster.runtime.NodeClock;
import org.ordeal.faults.GroupCommands;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.history.settings.HarnessSetting;
import org.ordeal.model.configuration.ControllerType;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.Profile;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;

/**
 * A build of Apache RocketMQ, 4.4 or later.
 *
 * @param name as on the command line
 * @param digest SHA-256 over its jars
 * @param jars its class path; empty where only the name is known yet
 * @param homeFiles text of the files that it reads below {@code ROCKETMQ_HOME}, by relative path
 * @param cache with which its nodes start; null for none
 */
record ApacheSystem(
    String name,
    String digest,
    List<Path> jars,
    Map<String, String> homeFiles,
    @Nullable AotCache cache)
    implements SystemUnderTest {

  /** DLedger's peers are told each other's ports in files, which can name proxies. */
  private static final ApachePorts SHARED = new ApachePorts(true, Protocol.REMOTING);

  /**
   * Brokers announce the HA port that they listen on, so proxies must have the same numbers. HA and
   * controller servers ignore {@code bindAddress}: {@link NodeClock#binding} keeps them apart.
   */
  private static final ApachePorts ANNOUNCED = new ApachePorts(false, Protocol.REMOTING);

  private static final List<String> FLAGS =
      List.of(
          // Without these, 5.1.0 on JDK 17 and newer dies at the restart after a kill.
          "--add-exports=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
          "--add-opens=java.base/java.nio=ALL-UNNAMED",
          "--add-opens=java.base/jdk.internal.ref=ALL-UNNAMED",
          // Generating keys takes half of the processor time of a start. A run with TLS overrides
          // it.
          "-Dtls.server.mode=disabled",
          // JRaft gets the transport that the brokers have.
          "-Dbolt.netty.epoll.switch=false");

  /** 4.x and 5.0 do not start without such a file, and their jars have none. */
  private static final String LOGBACK =
      """
      <configuration>
        <appender name="file" class="ch.qos.logback.core.FileAppender">
          <file>${user.home}/logs/rocketmqlogs/server.log</file>
          <encoder><pattern>%d{yyyy-MM-dd HH:mm:ss.SSS,GMT+8} %p %t - %m%n</pattern></encoder>
        </appender>
        <root level="INFO"><appender-ref ref="file"/></root>
      </configuration>
      """;

  ApacheSystem {
    jars = List.copyOf(jars);
    homeFiles = Map.copyOf(homeFiles);
  }

  ApacheSystem(String name, String digest, List<Path> jars) {
    this(name, digest, jars, Map.of(), null);
  }

  boolean hasJar(String prefix) {
    return jars.stream().anyMatch(jar -> String.valueOf(jar.getFileName()).startsWith(prefix));
  }

  /** Returns whether it is of the 4.x line, which has no controllers and no {@code bindAddress}. */
  private boolean version4() {
    return release().startsWith("4.");
  }

  @Override
  public String release() {
    Matcher found =
        Pattern.compile("(?:^rocketmq:|rocketmq-broker-)(\\d+\\.\\d+\\.\\d+)").matcher(name + jars);
    return found.find() ? found.group(1) : "";
  }

  @Override
  public Optional<String> refusal(ClusterSpec spec) {
    if (spec.proxies() > 0 && version4()) {
      return Optional.of("%s has no proxy: it came with 5.0.0.".formatted(name));
    }
    if (spec.topology() == Topology.CONTROLLER && version4()) {
      return Optional.of("%s has no topology controller: it came with 5.0.0.".formatted(name));
    }
    if (spec.topology() == Topology.CONTROLLER
        && spec.controllerType() == ControllerType.JRAFT
        && !jars.isEmpty()
        && !hasJar("jraft-core")) {
      return Optional.of("%s has no controllerType=jRaft: it came with 5.2.0.".formatted(name));
    }
    if (spec.topology() == Topology.DLEDGER && release().startsWith("4.4.")) {
      return Optional.of("%s has no topology dledger: it came with 4.5.0.".formatted(name));
    }
    return spec.brokerProperties().entrySet().stream()
        .filter(one -> spec.files().isEmpty() && lacksSwitch(one))
        .findFirst()
        .map(one -> "%s has no setting %s, and would ignore it.".formatted(name, one.getKey()));
  }

  /** A broker reports any key of its file. Only its classes tell whether a fork has a switch. */
  @Override
  public boolean lacksSwitch(Map.Entry<String, String> property) {
    return Profile.isSwitch(property) && !jars.isEmpty() && !hasField(property.getKey());
  }

  private boolean hasField(String key) {
    return Stream.of("common/BrokerConfig", "store/config/MessageStoreConfig")
        .flatMap(type -> resource(jars, "org/apache/rocketmq/" + type + ".class").stream())
        .anyMatch(constants -> constants.contains(key));
  }

  /** Returns the first file of a name in some jars, as text. */
  private static Optional<String> resource(List<Path> jars, String name) {
    for (Path jar : jars) {
      try (ZipFile zip = new ZipFile(jar.toFile())) {
        ZipEntry entry = zip.getEntry(name);
        if (entry != null) {
          return Optional.of(new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
        }
      } catch (IOException noJar) {
        // The JVM skips it too.
      }
    }
    return Optional.empty();
  }

  @Override
  public List<Port> ports(ClusterSpec spec, PlannedNode node) {
    return ports(spec).of(spec, node);
  }

  private static ApachePorts ports(ClusterSpec spec) {
    return announced(spec) ? ANNOUNCED : SHARED;
  }

  private static boolean announced(ClusterSpec spec) {
    return switch (spec.topology()) {
      case SINGLE, DLEDGER -> false;
      case ASYNC_MASTER, SYNC_MASTER, CONTROLLER -> true;
    };
  }

  @Override
  public Map<String, String> settings(ClusterSpec spec) {
    return new BrokerProperties(ports(spec), true).settings(spec);
  }

  @Override
  public Optional<GroupCommands> commands(
      ClusterSpec spec, BiFunction<PlannedNode, Port, InetSocketAddress> addresses) {
    if (spec.topology() == Topology.CONTROLLER) {
      Function<PlannedNode, Port> port =
          node -> node.kind() == NodeKind.BROKER ? ANNOUNCED.listen() : ANNOUNCED.controller();
      return Optional.of(
          new ControllerCommands(
              spec, node -> new ClusterSecurity(spec).at(addresses.apply(node, port.apply(node)))));
    }
    return spec.topology() == Topology.DLEDGER
        ? Optional.of(
            new DledgerCommands(
                spec,
                broker -> new ClusterSecurity(spec).at(addresses.apply(broker, SHARED.raft()))))
        : Optional.empty();
  }

  @Override
  public NodeProgram program(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    Map<String, String> told = new BrokerProperties(ports(spec), true).of(spec, node, addresses);
    String module = BrokerProperties.module(node);
    String main = Character.toUpperCase(module.charAt(0)) + module.substring(1) + "Startup";
    String file = module + ".conf";
    Map<String, String> files = files();
    Path home = addresses.directory(node);
    if (node.kind() == NodeKind.BROKER && !version4()) {
      // It saves a change at run time there, and not in the file that it starts with.
      told.put("brokerConfigPath", home.resolve("conf/changed.properties").toString());
    }
    files.put(file, BrokerProperties.text(KnownKeys.spelling(release(), told)));
    List<String> flags = new ArrayList<>(FLAGS);
    // Its logs go below the user's home.
    flags.add("-Duser.home=" + home);
    flags.addAll(logMilliseconds(jars, module, home, files));
    if (cache != null) {
      flags.addAll(JvmFlags.SHARED_CACHE);
    }
    if ("false".equals(told.get(HarnessSetting.TIMER_WHEEL.key()))) {
      flags.add(JvmFlags.QUICK_COMPILER);
    } else if (node.kind() == NodeKind.BROKER) {
      // With its timer wheel and ten groups, 5.5.1 ran out of 256 MiB.
      flags.addAll(List.of("-Xms256m", "-Xmx1g"));
      flags.addAll(spec.jvms() == JvmProfile.LIGHT_LOAD ? JvmFlags.LOOPS_ONLY : List.of());
      flags.addAll(cache == null ? List.of() : List.of(JvmFlags.OWN_PROFILES));
    }
    Map<String, String> environment = new HashMap<>(binding(spec, node, addresses));
    environment.put("ROCKETMQ_HOME", home.toString());
    NodeProgram program =
        new NodeProgram(
            "org.apache.rocketmq.%s.%s".formatted(module, main),
            cache == null ? jars : cache.classPath(jars),
            JvmFlags.of(node.kind(), spec.jvms(), flags),
            List.of("-c", home.resolve(file).toString()),
            environment,
            files,
            cache == null ? null : cache.file());
    return new ClusterSecurity(spec).secured(program, node, addresses);
  }

  /**
   * Adds milliseconds to the time stamps of a server's logs, and changes nothing else in them.
   *
   * @param files of the node; gets the logback file of the jars, which have one since 5.1
   * @return the JVM flag that names this file, as Apache's start scripts do
   */
  static List<String> logMilliseconds(
      List<Path> jars, String module, Path home, Map<String, String> files) {
    String name = "rmq.%s.logback.xml".formatted(module);
    resource(jars, name).ifPresent(text -> files.put(name, text));
    files.replaceAll((_, text) -> text.replace(":ss,GMT+8}", ":ss.SSS,GMT+8}"));
    return files.containsKey(name)
        ? List.of("-Drmq.logback.configurationFile=" + home.resolve(name))
        : List.of();
  }

  private Map<String, String> files() {
    Map<String, String> files = new HashMap<>(homeFiles);
    if (version4() || release().startsWith("5.0.")) {
      files.putIfAbsent("conf/logback_broker.xml", LOGBACK);
      files.putIfAbsent("conf/logback_namesrv.xml", LOGBACK);
    }
    return files;
  }

  /** Returns the variables that keep a node on its own address, where nodes share a machine. */
  private Map<String, String> binding(ClusterSpec spec, PlannedNode node, Addresses addresses) {
    return NodeClock.available() || announced(spec) || version4()
        ? ownAddress(node, addresses)
        : Map.of();
  }

  /** Returns the environment that keeps a process on its loopback address; none for a container. */
  static Map<String, String> ownAddress(PlannedNode node, Addresses addresses) {
    String address = addresses.bindAddress(node);
    try {
      return addresses.sharesHost(node)
          ? NodeClock.binding(addresses.directory(node), address)
          : Map.of();
    } catch (IOException e) {
      throw new EnvironmentException(
          "%s could not be given an address of its own: %s.".formatted(node.name(), e), e);
    }
  }

  @Override
  public SystemUnderTest trained(Consumer<String> progress) throws InterruptedException {
    if (BrokerJvm.chosen().jdk() != null) {
      return this; // A cache fits only the JDK that made it.
    }
    List<String> flags =
        new ArrayList<>(JvmFlags.of(NodeKind.BROKER, JvmProfile.LIGHT_LOAD, FLAGS));
    flags.addAll(List.of("-Xmx1g", JvmFlags.QUICK_COMPILER));
    NodeProgram training =
        new NodeProgram(
            ApacheTraining.class.getName(), jars, flags, List.of(), Map.of(), files(), null);
    AotCache made = AotCache.of(Machine.cache("aot"), this, training, progress).orElse(null);
    return new ApacheSystem(name, digest, jars, homeFiles, made);
  }
}
