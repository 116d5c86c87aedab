package org.ordeal.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A running cluster that a test uses with its own clients, and breaks. Thread-safe.
 *
 * <p>A method for a fault returns once the fault is in force, and takes a target such as {@code
 * leader} or {@code all}, names of nodes, and settings such as {@code keep=0.5}; {@code ordeal help
 * faults} lists them. Every method throws an {@link IllegalStateException} with the reason where
 * the cluster could not do what was asked.
 */
public final class TestCluster implements AutoCloseable {

  private static final long LOOK_MILLIS = 100;
  private static final long STOP_MILLIS = 60_000;
  private static final int MOST_SHOWN = 5;

  private final ObjectMapper json = new ObjectMapper();
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> faults = Collections.synchronizedList(new ArrayList<>());
  private final Process keeper;
  private final JsonNode addresses;

  private TestCluster(Process keeper, Path file) throws IOException {
    this.keeper = keeper;
    this.addresses = json.readTree(file.toFile());
  }

  /**
   * Starts a cluster, which ends with this JVM at the latest.
   *
   * @param store gets a directory with its configuration, logs and data
   */
  static TestCluster start(Harness harness, Cluster cluster, Path store) {
    try {
      Path directory = Files.createTempDirectory(Files.createDirectories(store), "cluster");
      Path log = directory.resolve("cluster.log");
      List<String> words = new ArrayList<>(List.of("cluster", "keep", "--attached", "--rate=0"));
      words.add("--dir=" + directory);
      words.addAll(Options.of(cluster, directory.resolve("broker.properties")));
      Process keeper = harness.start(words, ProcessBuilder.Redirect.to(log.toFile()));
      Path ready = directory.resolve("cluster.json");
      while (keeper.isAlive() && !Files.exists(ready)) {
        awaitExit(keeper, LOOK_MILLIS);
      }
      if (!keeper.isAlive()) {
        throw new IllegalStateException(
            "The cluster did not start. " + Files.readString(log).strip());
      }
      return new TestCluster(keeper, ready);
    } catch (IOException e) {
      throw new UncheckedIOException("The cluster could not be started", e);
    }
  }

  private static boolean awaitExit(Process keeper, long millis) {
    try {
      return keeper.waitFor(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      keeper.destroy();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while a cluster started or stopped", e);
    }
  }

  /** Returns the NameServer's address for clients in any language. */
  public String nameServer() {
    return addresses.path("nameServer").asText();
  }

  /** Returns the address of a page that shows the cluster live. */
  public URI page() {
    return URI.create(addresses.path("page").asText());
  }

  /** Kills brokers. */
  public void kill(String... words) {
    inject("kill", words);
  }

  /** Pauses brokers. */
  public void pause(String... words) {
    inject("pause", words);
  }

  /** Cuts brokers off from others. */
  public void partition(String... words) {
    inject("partition", words);
  }

  /** Takes away brokers' power: what was not synced to their disks is lost. */
  public void powerLoss(String... words) {
    inject("power-loss", words);
  }

  /**
   * Injects any fault.
   *
   * @param fault one of those that {@code ordeal help faults} prints
   */
  public void inject(String fault, String... words) {
    command("inject", Map.of("fault", fault, "words", List.of(words)));
    faults.add(fault + " " + String.join(" ", words));
  }

  /** Heals every fault, and waits until all nodes are back. */
  public void heal() {
    command("heal", Map.of());
  }

  /** Makes the cluster whole for the next test. */
  void reset() {
    heal();
    faults.clear();
  }

  /**
   * Returns the bodies of all messages of a topic, read from each queue's leader.
   *
   * @return texts in UTF-8, in the order of their offsets for each queue
   */
  public List<String> messages(String topic) {
    List<String> bodies = new ArrayList<>();
    for (JsonNode body : command("messages", Map.of("topic", topic)).path("messages")) {
      try {
        bodies.add(new String(body.binaryValue(), StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException("A message could not be decoded", e);
      }
    }
    return bodies;
  }

  /**
   * Heals every fault, reads a topic, and fails the test if messages are missing. Equal bodies are
   * counted: a body that was acknowledged three times must be stored at least three times.
   *
   * <p>Give each message a body of its own where you can. Otherwise a stored message that was not
   * acknowledged, or was stored twice, can stand in for a lost one.
   *
   * @param acknowledged bodies of messages that were answered with {@code SEND_OK}
   * @throws AssertionError which says how many are lost, and names some; also where none was
   *     acknowledged, since that proves nothing
   */
  public void assertStored(String topic, Collection<String> acknowledged) {
    if (acknowledged.isEmpty()) {
      throw new AssertionError(
          "No message of the topic %s was acknowledged, so the test proves nothing."
              .formatted(topic));
    }
    heal();
    Map<String, Integer> stored = new HashMap<>();
    messages(topic).forEach(body -> stored.merge(body, 1, Integer::sum));
    List<String> lost = new ArrayList<>();
    for (String body : acknowledged) {
      if (stored.merge(body, -1, Integer::sum) < 0) {
        lost.add(body);
      }
    }
    if (!lost.isEmpty()) {
      throw new AssertionError(
          "%,d of %,d acknowledged messages of the topic %s are lost%s: %s%s"
              .formatted(
                  lost.size(),
                  acknowledged.size(),
                  topic,
                  faults.isEmpty() ? "" : " after " + String.join(", ", faults),
                  lost.stream().distinct().limit(MOST_SHOWN).collect(Collectors.joining(", ")),
                  Set.copyOf(lost).size() > MOST_SHOWN ? ", ..." : ""));
    }
  }

  private JsonNode command(String name, Map<String, ?> command) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(page().resolve(name))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(json.writeValueAsString(command)))
              .build();
      JsonNode answer =
          json.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
      if (answer.path("exitCode").asInt(-1) != 0) {
        throw new IllegalStateException(answer.path("sentence").asText());
      }
      return answer;
    } catch (IOException e) {
      throw new IllegalStateException("The cluster's keeper did not carry out: " + name, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while the cluster carried out: " + name, e);
    }
  }

  /** Stops the cluster and keeps its files. */
  @Override
  public void close() {
    keeper.destroy();
    if (!awaitExit(keeper, STOP_MILLIS)) {
      throw new IllegalStateException(
          "The process %d keeps a cluster and did not end within %d ms."
              .formatted(keeper.pid(), STOP_MILLIS));
    }
  }
}
