package org.ordeal.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a cluster in code, with the attributes and defaults of {@link Cluster}. Not
 * thread-safe.
 *
 * <pre>{@code
 * try (TestCluster cluster = TestCluster.builder().topology("single").flush("async").start()) {
 *   ...
 * }
 * }</pre>
 */
public final class ClusterBuilder {

  private final Map<String, Object> options = new LinkedHashMap<>();
  private final List<String> properties = new ArrayList<>();
  private final List<Path> like = new ArrayList<>();

  ClusterBuilder(Cluster cluster) {
    like(cluster.like());
    system(cluster.system()).topology(cluster.topology()).flush(cluster.flush());
    groups(cluster.groups()).nameServers(cluster.nameServers());
    nodes(cluster.nodes()).proxies(cluster.proxies()).properties(cluster.properties());
  }

  /** Adds files to {@link Cluster#like}. */
  public ClusterBuilder like(String... files) {
    Stream.of(files).forEach(file -> like.add(Paths.get(file).toAbsolutePath().normalize()));
    return this;
  }

  /** Sets {@link Cluster#system}. */
  public ClusterBuilder system(String system) {
    return option("system", AnnotationSpec.property("ordeal.system", system));
  }

  /** Sets {@link Cluster#topology}. */
  public ClusterBuilder topology(String topology) {
    return option("topology", topology);
  }

  /** Sets {@link Cluster#flush}. */
  public ClusterBuilder flush(String flush) {
    return option("flush", flush);
  }

  /** Sets {@link Cluster#nodes}. */
  public ClusterBuilder nodes(int nodes) {
    return option("nodes", nodes);
  }

  /** Sets {@link Cluster#groups}. */
  public ClusterBuilder groups(int groups) {
    return option("groups", groups);
  }

  /** Sets {@link Cluster#nameServers}. */
  public ClusterBuilder nameServers(int nameServers) {
    return option("nameservers", nameServers);
  }

  /** Sets {@link Cluster#proxies}. */
  public ClusterBuilder proxies(int proxies) {
    return option("proxies", proxies);
  }

  /** Adds broker properties, each as {@code key=value}. */
  public ClusterBuilder properties(String... more) {
    properties.addAll(Arrays.asList(more));
    return this;
  }

  private ClusterBuilder option(String name, Object value) {
    options.put(name, value);
    return this;
  }

  /**
   * Starts the cluster, which ends when it is closed, and with this JVM at the latest. It runs in
   * an {@link OrdealContainer} if this is not Linux, or if the system property {@code ordeal.image}
   * names an image.
   *
   * @throws IllegalStateException with the reason where it does not start
   */
  public TestCluster start() {
    if (System.getProperty("os.name").equals("Linux")
        && AnnotationSpec.property("ordeal.image", "").isEmpty()) {
      return TestCluster.start(Harness.find(), this);
    }
    try {
      return OrdealContainer.startCluster(this);
    } catch (NoClassDefFoundError e) {
      if (!String.valueOf(e.getMessage()).matches(".*(testcontainers|dockerjava).*")) {
        throw e;
      }
      throw new IllegalStateException(
          "Here a cluster runs in a container: add org.testcontainers:testcontainers to the dependencies of your tests.",
          e);
    }
  }

  /**
   * Returns the brokers' properties as a file of arguments, which keeps secrets out of {@code ps}.
   */
  String propertyFile() {
    Properties read = new Properties();
    try {
      read.load(new StringReader(String.join("\n", properties)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return read.entrySet().stream()
        .map(one -> one.toString().replaceAll("[\\\\\"]", "\\\\$0").replace("\n", "\\n"))
        .map(one -> "\"--property=" + one + "\"\n")
        .collect(Collectors.joining());
  }

  /**
   * Writes {@link #propertyFile} outside the results, for its owner only. The caller deletes it.
   */
  Path writePropertyFile() throws IOException {
    return Files.write(Files.createTempFile("ordeal", ".args"), propertyFile().getBytes(UTF_8));
  }

  /** Returns the user's files and folders, as absolute paths. */
  List<Path> files() {
    return like;
  }

  /**
   * Returns the options of the command line.
   *
   * @param conf the place of {@link #propertyFile}
   * @param seen gives the place of each of the {@link #files}, as the command sees it
   */
  List<String> options(String conf, Function<Path, String> seen) {
    Map<String, Object> stated = new LinkedHashMap<>();
    if (like.isEmpty()) {
      stated.put("system", "reference");
      stated.put("topology", "dledger");
      stated.put("flush", "sync");
      stated.put("groups", 1);
      stated.put("nameservers", 3);
    }
    options.forEach(
        (name, value) -> {
          if (!value.equals("") && !value.equals(0)) {
            stated.put(name, value);
          }
        });
    List<String> args = new ArrayList<>();
    like.forEach(file -> args.add("--like=" + seen.apply(file)));
    stated.forEach((name, value) -> args.add("--" + name + "=" + value));
    if (!properties.isEmpty()) {
      args.add("@" + conf);
    }
    return args;
  }
}
