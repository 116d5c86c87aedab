package org.ordeal.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The specification of a run, made of annotations, and the system properties that override it. */
final class AnnotationSpec {

  private AnnotationSpec() {}

  /** Returns the folder for all files: {@code ordeal.store}, or one in the build's output. */
  static Path store() {
    boolean gradle = System.getProperty("org.gradle.test.worker") != null;
    return Path.of(property("ordeal.store", gradle ? "build/ordeal" : "target/ordeal"))
        .toAbsolutePath();
  }

  /** Creates a folder for the files of one cluster. */
  static Path clusterDirectory() throws IOException {
    return Files.createTempDirectory(Files.createDirectories(store()), "cluster");
  }

  /** Returns the file for {@code ordeal run --spec}. A null stands for the default. */
  static ObjectNode spec(Cluster cluster, Faults faults) throws IOException {
    ObjectMapper json = new ObjectMapper();
    Properties properties = new Properties();
    properties.load(new StringReader(String.join("\n", cluster.properties())));
    properties.replaceAll((name, value) -> value.toString().strip());
    ObjectNode spec =
        json.createObjectNode()
            .put("system", cluster.system())
            .put("requirement", faults.require());
    spec.putObject("cluster")
        .put("topology", label(cluster.topology()))
        .put("flush", label(cluster.flush()))
        .put("nodes", positive(cluster.nodes()))
        .put("groups", cluster.groups())
        .put("nameServers", cluster.nameServers())
        .put("proxies", cluster.proxies())
        .put("runtime", cluster.runtime())
        .set("properties", json.valueToTree(properties));
    spec.putObject("load")
        .put("workload", faults.workload())
        .put("rate", positive(faults.rate()))
        .put("clients", positive(faults.clients()))
        .putObject("shape")
        .put("topics", positive(faults.topics()))
        .put("queues", positive(faults.queues()))
        .put("messageBytes", positive(faults.messageBytes()));
    if (faults.schedule().isEmpty()) {
      ArrayNode requests = spec.putObject("faults").putArray("requests");
      Stream.of(String.join(",", faults.value()).split(","))
          .filter(fault -> !fault.matches("|none"))
          .forEach(requests::add);
      spec.put("seed", new SecureRandom().nextLong(1L << 48));
    } else {
      JsonNode file = json.readTree(Path.of(faults.schedule()).toFile());
      spec.putObject("faults")
          .put("pace", file.has("rounds") ? "eager" : "exact")
          .set(file.has("rounds") ? "script" : "schedule", file);
    }
    return faults.seed() > 0 ? spec.put("seed", faults.seed()) : spec;
  }

  /**
   * Returns the options that override the file: the build's system properties, and the durations,
   * whose units only the command line reads.
   */
  static List<String> overrides(Faults faults) {
    boolean annotated = faults.spec().isEmpty();
    return Stream.of(
            "--system=" + property("ordeal.system", ""),
            "--runtime=" + property("ordeal.runtime", ""),
            "--seed=" + property("ordeal.seed", ""),
            "--time=" + (annotated ? property("ordeal.time", faults.time()) : ""),
            "--recovery=" + (annotated ? faults.recovery() : ""))
        .filter(option -> !option.matches("--\\w+=|--seed=0"))
        .toList();
  }

  /** Returns Ordeal's spelling of a value such as {@code SYNC_MASTER} or {@code ASYNC_FLUSH}. */
  private static String label(String value) {
    return value.toLowerCase(Locale.ROOT).replace('_', '-').replace("-flush", "");
  }

  private static @Nullable Integer positive(int value) {
    return value > 0 ? value : null;
  }

  /** Returns a system property, with which a build overrides an annotation. */
  static String property(String name, String otherwise) {
    String given = System.getProperty(name, "");
    return given.isEmpty() ? otherwise : given;
  }
}
