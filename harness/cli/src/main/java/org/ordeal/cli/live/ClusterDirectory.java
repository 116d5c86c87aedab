package org.ordeal.cli.live;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ordeal.cli.options.StoreOption;
import org.ordeal.cluster.Systems;
import org.ordeal.history.text.StableJson;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.model.configuration.SystemTraits.Lineage;
import org.ordeal.model.configuration.Topology;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The directory of a cluster for manual tests: its configuration, logs and data. */
final class ClusterDirectory {

  /**
   * The kernel derives start times from the time of day: when that is adjusted, they move along.
   */
  private static final long CLOCK_STEP_MILLIS = 10_000;

  private static final ObjectMapper JSON = StableJson.mapper().build();

  @Mixin private StoreOption store;

  /** Returns the directory as the user would write it. */
  Path directory() {
    return store.directory("cluster");
  }

  Path path() {
    return directory().toAbsolutePath().normalize();
  }

  /** Returns the cluster that runs there; empty where none does, or its keeper was killed. */
  Optional<ClusterFile> running() {
    try {
      return ClusterFile.read(path()).filter(ClusterDirectory::kept);
    } catch (IOException e) {
      throw new UsageException(
          "The cluster in %s cannot be read: %s.".formatted(directory(), e.getMessage()), e);
    }
  }

  /**
   * Records which system's data the directory holds. Another version of that system may reuse it.
   *
   * @param system such as {@code rocketmq:5.5.0}
   * @throws UsageException where it holds those of another topology, or of the other broker
   */
  void claim(String system, Topology topology) throws IOException {
    String kind =
        "%s cluster of %s"
            .formatted(
                topology.label(),
                Systems.traits(system).lineage() == Lineage.REFERENCE
                    ? "the reference broker"
                    : "RocketMQ");
    Path file = Files.createDirectories(path()).resolve("cluster.kind");
    if (Files.exists(file) && Files.exists(path().resolve("nodes"))) {
      String former = Files.readString(file).strip();
      if (!former.equals(kind)) {
        throw new UsageException(
            "%s has the data of a %s, which a %s cannot use: delete it, or name another place with --store."
                .formatted(directory(), former, kind));
      }
    }
    Files.writeString(file, kind + "\n");
  }

  static boolean kept(ClusterFile file) {
    return ProcessHandle.of(file.keeper())
        .flatMap(process -> process.info().startInstant())
        .filter(
            start -> Math.abs(start.toEpochMilli() - file.keeperStartMillis()) < CLOCK_STEP_MILLIS)
        .isPresent();
  }

  /**
   * Sends a command to the process that keeps the cluster, as the live page does, and prints the
   * answer.
   *
   * @param name one of those of {@link org.ordeal.live.manual.LiveServer}
   * @return the exit code
   */
  int call(CommandSpec spec, String name, Map<String, ?> command) throws InterruptedException {
    ClusterFile cluster =
        running()
            .orElseThrow(
                () ->
                    new UsageException(
                        "No cluster runs in %s: 'ordeal cluster up' starts one, and --store names another place."
                            .formatted(directory())));
    JsonNode answer = ask(cluster, name, command);
    int code = answer.path("exitCode").asInt(ExitCode.INTERNAL.number());
    String message = answer.path("sentence").asString("");
    PrintWriter out = spec.commandLine().getOut();
    if (code == ExitCode.PASS.number()) {
      out.println(message);
    } else {
      spec.commandLine().getErr().println("ordeal: " + message);
    }
    return code;
  }

  private static JsonNode ask(ClusterFile cluster, String name, Map<String, ?> command)
      throws InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> answer =
          client.send(
              HttpRequest.newBuilder(URI.create(cluster.page() + name))
                  .header("Content-Type", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(command)))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      if (answer.statusCode() != 200) {
        throw new IOException("it answered " + answer.statusCode() + " " + answer.body());
      }
      return JSON.readTree(answer.body());
    } catch (IOException | JacksonException e) {
      throw new EnvironmentException(
          "The process %d keeps the cluster and did not carry the command out: %s."
              .formatted(cluster.keeper(), e.getMessage()),
          e);
    }
  }
}
