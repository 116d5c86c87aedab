package org.ordeal.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ordeal.launcher.Installation;

/**
 * A running cluster that a test uses with its own clients, and breaks. Thread-safe.
 *
 * <p>A method for a fault returns once the fault is active, and takes a target such as {@code
 * leader} or {@code all}, names of nodes, and settings such as {@code keep=0.5}; {@code ordeal help
 * faults} lists them. Every method throws an {@link IllegalStateException} with the reason where
 * the cluster could not do what was asked.
 */
public final class TestCluster implements AutoCloseable {

  private static final long LOOK_MILLIS = 100;
  private static final long STOP_MILLIS = 60_000;

  private final ObjectMapper json = new ObjectMapper();
  private final List<String> faults = new CopyOnWriteArrayList<>();
  private final JsonNode addresses;
  private final Runnable stop;

  @Cluster
  private interface Defaults {}

  /**
   * @param addresses the content of {@code cluster.json}
   */
  TestCluster(JsonNode addresses, Runnable stop) {
    this.addresses = addresses;
    this.stop = stop;
  }

  /**
   * Returns a builder, for a cluster that several classes share or that a framework needs early.
   */
  public static ClusterBuilder builder() {
    return new ClusterBuilder(Defaults.class.getAnnotation(Cluster.class));
  }

  /** Starts a cluster on this machine, which ends with this JVM at the latest. */
  static TestCluster start(Installation ordeal, ClusterBuilder cluster) {
    try {
      Path directory = AnnotationSpec.clusterDirectory();
      Path log = directory.resolve("cluster.log");
      List<String> args =
          new ArrayList<>(Arrays.asList("cluster", "keep", "--attached", "--rate=0"));
      args.add("--dir=" + directory);
      Path ready = directory.resolve("cluster.json");
      Path conf = cluster.writePropertyFile();
      Process keeper;
      try {
        args.addAll(cluster.options(conf.toString(), Path::toString));
        // Its standard input stays open as long as this JVM lives.
        keeper = ordeal.command(args).redirectOutput(log.toFile()).start();
        while (keeper.isAlive() && !Files.exists(ready)) {
          awaitExit(keeper, LOOK_MILLIS);
        }
      } finally {
        Files.delete(conf);
      }
      if (!keeper.isAlive()) {
        throw new IllegalStateException(
            "The cluster did not start. "
                + new String(Files.readAllBytes(log), StandardCharsets.UTF_8).trim());
      }
      return new TestCluster(new ObjectMapper().readTree(ready.toFile()), () -> stop(keeper));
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

  /**
   * Returns the addresses of Apache's proxies, as a gRPC client's {@code setEndpoints} takes them.
   *
   * @throws IllegalStateException if the cluster has no {@link Cluster#proxies}
   */
  public String grpcEndpoints() {
    String endpoints = addresses.path("endpoints").asText();
    if (endpoints.isEmpty()) {
      throw new IllegalStateException("gRPC clients need a proxy: give the cluster proxies = 1.");
    }
    return endpoints;
  }

  /** Returns the access key of the cluster's administrator; empty without access control. */
  public String accessKey() {
    return addresses.path("account").path("accessKey").asText();
  }

  /** Returns the secret key of that account, which is made for this cluster. */
  public String secretKey() {
    return addresses.path("account").path("secretKey").asText();
  }

  /** Creates a topic with 4 queues in each group, and waits until clients can find it. */
  public void createTopic(String topic) {
    createTopic(topic, 4, "");
  }

  /**
   * Creates a topic in each group, and waits until clients can find it.
   *
   * @param queues in each group, at least 1
   * @param attributes such as {@code +message.type=FIFO}; empty for none
   */
  public void createTopic(String topic, int queues, String attributes) {
    command(
        "topic", body().put("topic", topic).put("queues", queues).put("attributes", attributes));
  }

  /**
   * Waits until every group has a leader that acknowledges messages, for 90 s at most. Heals
   * nothing. Your client learns of a new leader when it next asks for routes, by default after up
   * to 30 s: call {@code setPollNameServerInterval(1000)} on it.
   */
  public void awaitLeader() {
    command("leaders", body());
  }

  /** Returns the address of a page that shows the cluster live. */
  public URI page() {
    return URI.create(addresses.path("page").asText());
  }

  /** Kills brokers. */
  public void kill(String... args) {
    inject("kill", args);
  }

  /** Pauses brokers. */
  public void pause(String... args) {
    inject("pause", args);
  }

  /** Cuts brokers off from others. */
  public void partition(String... args) {
    inject("partition", args);
  }

  /** Takes away brokers' power: what was not synced to their disks is lost. */
  public void powerLoss(String... args) {
    inject("power-loss", args);
  }

  /**
   * Injects any fault.
   *
   * @param fault one of those that {@code ordeal help faults} prints
   */
  public void inject(String fault, String... args) {
    StringJoiner aims = new StringJoiner(",", fault + ":", "").setEmptyValue(fault);
    StringBuilder settings = new StringBuilder();
    for (String word : args) {
      if (word.contains("=")) {
        settings.append('@').append(word);
      } else {
        aims.add(word);
      }
    }
    command("inject", body().put("fault", aims.toString() + settings));
    faults.add((fault + " " + String.join(" ", args)).trim());
  }

  /** Heals every fault, and waits until all nodes are back. */
  public void heal() {
    command("heal", body());
  }

  /**
   * Heals every fault and forgets the faults and messages so far, for the next test. {@link
   * Cluster} does that by itself.
   */
  public void reset() {
    heal();
    faults.clear();
    command("forget", body());
  }

  /**
   * Returns the bodies of all messages of a topic, read from each queue's leader.
   *
   * @return texts in UTF-8, in the order of their offsets for each queue
   */
  public List<String> messages(String topic) {
    return command("messages", body().put("topic", topic))
        .path("messages")
        .findParents("body")
        .stream()
        .map(TestCluster::text)
        .collect(Collectors.toList());
  }

  private static String text(JsonNode message) {
    return new String(
        Base64.getDecoder().decode(message.path("body").asText()), StandardCharsets.UTF_8);
  }

  /**
   * Heals every fault, and fails if the topic lacks a message that was acknowledged to any client
   * of this test. The cluster sees the clients' traffic, so the test keeps no list.
   *
   * @throws AssertionError also if the test proves nothing: nothing was sent during a fault or in
   *     the 2 s before, nothing was acknowledged after it, or the traffic cannot be read
   */
  public void assertNoneLost(String topic) {
    check(topic, "", "lost");
  }

  /**
   * Does what {@link #assertNoneLost} does, and fails if a consumer group has not committed or
   * acknowledged each message that passes its filter. Waits until it has made no progress for up to
   * 150 s. A group that keeps its offsets elsewhere, as a broadcast group does, cannot pass.
   */
  public void assertAllConsumed(String topic, String group) {
    check(topic, group, "lost", "missed");
  }

  /**
   * Does what {@link #assertAllConsumed} does, and fails if a message has come to the library twice
   * so far, as it may after any fault.
   */
  public void assertNoneRepeated(String topic, String group) {
    check(topic, group, "lost", "missed", "repeated");
  }

  private void check(String topic, String group, String... counts) {
    heal();
    awaitLeader();
    JsonNode answer = command("check", body().put("topic", topic).put("group", group));
    JsonNode program = answer.path("program");
    program.path("warnings").forEach(one -> System.err.println("warning: " + one.asText()));
    boolean absent = !group.isEmpty() && program.findValuesAsText("reader").contains("");
    if (absent
        || program.path("lasts").asBoolean(true)
        || !program.required("unknown").isEmpty()
        || Stream.of(counts)
            .flatMap(
                name -> program.findParents("reader").stream().map(flow -> flow.required(name)))
            .anyMatch(count -> count.asLong() > 0)) {
      throw new AssertionError(
          (faults.isEmpty() ? "" : "After " + String.join(", ", faults) + ": ")
              + answer.path("sentence").asText()
              + (absent ? "\nNo member of " + group + " has subscribed to the topic." : ""));
    }
  }

  private ObjectNode body() {
    return json.createObjectNode();
  }

  private JsonNode post(String name, JsonNode body) throws IOException {
    HttpURLConnection http =
        (HttpURLConnection) page().resolve(name).toURL().openConnection(Proxy.NO_PROXY);
    try {
      byte[] bytes = json.writeValueAsBytes(body);
      http.setRequestProperty("Content-Type", "application/json");
      http.setDoOutput(true);
      // Without it, a request that fails is sent again, and a fault might be injected twice.
      http.setFixedLengthStreamingMode(bytes.length);
      try (OutputStream out = http.getOutputStream()) {
        out.write(bytes);
      }
      boolean refused = http.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
      try (InputStream in =
          refused && http.getErrorStream() != null
              ? http.getErrorStream()
              : http.getInputStream()) {
        return json.readTree(in);
      }
    } finally {
      http.disconnect();
    }
  }

  private JsonNode command(String name, JsonNode body) {
    try {
      JsonNode answer = post(name, body);
      if (answer.path("exitCode").asInt(-1) != 0) {
        throw new IllegalStateException(answer.path("sentence").asText());
      }
      return answer;
    } catch (IOException e) {
      throw new IllegalStateException("The cluster's keeper did not carry out: " + name, e);
    }
  }

  /** Stops the cluster and keeps its files. */
  @Override
  public void close() {
    stop.run();
  }

  private static void stop(Process keeper) {
    keeper.destroy();
    if (!awaitExit(keeper, STOP_MILLIS)) {
      throw new IllegalStateException(
          "The process that keeps a cluster did not end within " + STOP_MILLIS + " ms.");
    }
  }
}
