package org.ordeal.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.security.SecureRandom;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The specification of a run, made of annotations, and the system properties that override it. */
final class AnnotationSpec {

  private AnnotationSpec() {}

  /** Returns the folder for all files: {@code ordeal.store}, or one in the build's output. */
  static Path store() {
    boolean gradle = System.getProperty("org.gradle.test.worker") != null;
    return Paths.get(property("ordeal.store", gradle ? "build/ordeal" : "target/ordeal"))
        .toAbsolutePath();
  }

  /** Creates a folder for the files of one cluster. */
  static Path clusterDirectory() throws IOException {
    return Files.createTempDirectory(Files.createDirectories(store()), "cluster");
  }

  /**
   * Returns the file for {@code ordeal run --spec}, without the cluster: options describe that. A
   * null stands for the default.
   */
  static ObjectNode spec(Faults faults) throws IOException {
    ObjectMapper json = new ObjectMapper();
    ObjectNode spec = json.createObjectNode().put("requirement", faults.require());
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
      spec.put("seed", new SecureRandom().nextLong() >>> 16);
    } else {
      JsonNode file = json.readTree(Paths.get(faults.schedule()).toFile());
      spec.putObject("faults")
          .put("pace", file.has("rounds") ? "eager" : "exact")
          .set(file.has("rounds") ? "script" : "schedule", file);
    }
    return faults.seed() > 0 ? spec.put("seed", faults.seed()) : spec;
  }

  /**
   * Returns the options that override the file: the build's system properties, and the durations,
   * whose units only the command line reads.
   *
   * @param runtime that of the annotation; empty for that of the file
   */
  static List<String> overrides(Faults faults, String runtime) {
    boolean annotated = faults.spec().isEmpty();
    return Stream.of(
            "--system=" + (annotated ? "" : property("ordeal.system", "")),
            "--runtime=" + property("ordeal.runtime", runtime),
            "--seed=" + property("ordeal.seed", ""),
            "--time=" + (annotated ? property("ordeal.time", faults.time()) : ""),
            "--recovery=" + (annotated ? faults.recovery() : ""))
        .filter(option -> !option.matches("--\\w+=|--seed=0"))
        .collect(Collectors.toList());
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
