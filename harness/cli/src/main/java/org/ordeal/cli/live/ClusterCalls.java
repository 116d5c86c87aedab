package org.ordeal.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.ordeal.live.manual.ClusterFile;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.model.failure.ExitCode;
import org.ordeal.model.failure.UsageException;
import picocli.CommandLine.Model.CommandSpec;

/** Passes commands on to the process that keeps a cluster, as the live page does. */
final class ClusterCalls {

  private static final ObjectMapper JSON = new ObjectMapper();

  private ClusterCalls() {}

  /**
   * Sends a command, waits until it is done and prints what came of it.
   *
   * @param name one of those of {@link org.ordeal.live.manual.LiveServer}
   * @return the exit code
   */
  static int call(ClusterDirectory place, CommandSpec spec, String name, Map<String, ?> command)
      throws InterruptedException {
    ClusterFile cluster =
        place
            .running()
            .orElseThrow(
                () ->
                    new UsageException(
                        "No cluster runs in %s: 'ordeal cluster up' starts one, and --dir names another place."
                            .formatted(place.directory)));
    JsonNode answer = ask(cluster, name, command);
    int code = answer.path("exitCode").asInt(ExitCode.INTERNAL.number());
    String sentence = answer.path("sentence").asText();
    PrintWriter out = spec.commandLine().getOut();
    if (code == ExitCode.PASS.number()) {
      out.println(sentence);
    } else {
      spec.commandLine().getErr().println("ordeal: " + sentence);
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
    } catch (IOException e) {
      throw new EnvironmentException(
          "The process %d keeps the cluster and did not carry the command out: %s."
              .formatted(cluster.keeper(), e.getMessage()),
          e);
    }
  }
}
