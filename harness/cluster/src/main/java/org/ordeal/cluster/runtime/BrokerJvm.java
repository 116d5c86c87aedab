package org.ordeal.cluster.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.NodeProgram;
import org.ordeal.faults.PlannedNode;
import org.ordeal.history.NodeKind;
import org.ordeal.model.configuration.Secrets;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.UsageException;

/**
 * The JDK and the JVM options that the user has chosen for the brokers.
 *
 * @param jdk of brokers, NameServers and controllers; null for Ordeal's own
 * @param options of the brokers, beyond Ordeal's own
 */
public record BrokerJvm(@Nullable Jdk jdk, List<String> options) {

  /** Environment variable with the folder of the JDK. */
  public static final String HOME = "ORDEAL_BROKER_JAVA_HOME";

  /** Environment variable with the options, separated by blanks. */
  public static final String OPTIONS = "ORDEAL_BROKER_JAVA_OPTIONS";

  /** The release that introduced each of Ordeal's flags, by the flag's beginning. */
  private static final Map<String, Integer> FLAG_SINCE =
      Map.of(
          "--add-", 9,
          "-XX:CompileThresholdScaling", 9,
          "-XX:ArchiveRelocationMode", 14,
          "--enable-native-access", 17,
          "--sun-misc-unsafe-memory-access", 23,
          "-XX:-AOTReplayTraining", 25);

  /** The first release that reads {@code jdk.net.hosts.file}. */
  private static final int HOSTS_FILE_SINCE = 9;

  private static final Supplier<BrokerJvm> CHOSEN = Suppliers.memoize(() -> of(System.getenv()));

  public BrokerJvm {
    options = List.copyOf(options);
  }

  /**
   * Returns the choice of this process's environment.
   *
   * @throws UsageException if it names no JDK that starts
   */
  public static BrokerJvm chosen() {
    return CHOSEN.get();
  }

  /** Returns the choice of an environment. */
  public static BrokerJvm of(Map<String, String> environment) {
    String home = environment.getOrDefault(HOME, "");
    String options = environment.getOrDefault(OPTIONS, "").strip();
    return new BrokerJvm(
        home.isBlank() ? null : Jdk.at(Path.of(home), HOME),
        options.isEmpty() ? List.of() : List.of(options.split("\\s+")));
  }

  /** Returns whether the user has chosen neither a JDK nor an option. */
  public boolean isStandard() {
    return jdk == null && options.isEmpty();
  }

  /** Returns the JDK and the options for a summary, without secrets. */
  public String description() {
    String name = jdk == null ? ownJdk() : jdk.name();
    return options.isEmpty()
        ? name + " with Ordeal's JVM options"
        : name + " with " + String.join(" ", Secrets.hidden(options));
  }

  /** Returns the JVM of simulated brokers for a summary; no choice of the user applies to them. */
  public static String ofSimulation() {
    return ownJdk() + " in simulated trials";
  }

  private static String ownJdk() {
    return "Ordeal's JDK " + Runtime.version();
  }

  /** Returns the digest of a build on this JVM, so that results of another JVM do not count. */
  public String qualify(String digest) {
    return isStandard()
        ? digest
        : Hashing.sha256().hashString(digest + description(), UTF_8).toString();
  }

  /**
   * Returns the program of a node for the chosen JDK. Clients, proxies and programs that are not
   * written in Java stay as they are.
   *
   * @param directory the node's directory on this machine
   * @param seenDirectory the node's directory, as its process sees it
   * @throws UsageException if the program was compiled for a newer Java
   */
  public NodeProgram adapt(
      NodeProgram program, PlannedNode node, Path directory, Path seenDirectory) {
    if (jdk == null
        || program.isForeign()
        || node.kind() == NodeKind.CLIENT
        || node.kind() == NodeKind.PROXY) {
      return program;
    }
    jdk.requireRuns(program.mainClass(), program.classPath());
    List<String> flags = new ArrayList<>(program.jvmFlags());
    flags.removeIf(flag -> !options.contains(flag) && since(flag) > jdk.feature());
    Map<String, String> environment = new HashMap<>(program.environment());
    environment.put(NodeProgram.JAVA_HOME, jdk.home().toString());
    if (jdk.feature() < HOSTS_FILE_SINCE) {
      try {
        NodeClock.install(directory);
      } catch (IOException e) {
        throw new EnvironmentException(
            "On JDK 8, %s cannot resolve its peers: %s.".formatted(node.name(), e.getMessage()), e);
      }
      environment.putAll(NodeClock.network(seenDirectory));
    }
    return new NodeProgram(
        program.mainClass(),
        program.classPath(),
        flags,
        program.arguments(),
        environment,
        program.files(),
        null);
  }

  private static int since(String flag) {
    Optional<String> known = FLAG_SINCE.keySet().stream().filter(flag::startsWith).findFirst();
    return known.map(FLAG_SINCE::get).orElse(0);
  }
}
