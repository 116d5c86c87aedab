package org.ordeal.lint.deployment;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/** Sorts files into clusters. A folder may keep variants, such as the samples of a release. */
public final class Clusters {

  private Clusters() {}

  /**
   * The files of one cluster.
   *
   * @param unread a sentence for each thing that could not be read, with what to give instead
   * @param release the one that was asked for, or else that of the images
   */
  public record ClusterFiles(
      List<PropertyLines> files,
      List<String> unread,
      boolean hasProxy,
      WorkloadAudit.Result workloads,
      Release release) {

    /** Returns the brokers of this cluster whose configuration is not known. */
    public List<UnreadWorkload> missing() {
      return workloads.missing();
    }
  }

  /**
   * Reads files and folders as a release does.
   *
   * @return the files of each cluster; several clusters only where a folder was named
   * @throws org.ordeal.model.failure.UsageException if a file is missing or unreadable
   */
  public static List<ClusterFiles> read(List<Path> paths, Release release) {
    ConfigurationFiles reader = new ConfigurationFiles(release.keys());
    List<ClusterFiles> clusters = new ArrayList<>();
    List<PropertyLines> all = reader.read(paths);
    List<List<PropertyLines>> sorted = sort(all, paths);
    Optional<String> unused = reader.unused(sorted);
    for (List<PropertyLines> written : sorted) {
      List<String> named = Assumptions.imageVersions(written).toList();
      Release own =
          release.version().isEmpty() && named.size() == 1
              ? new Release(release.keys(), named.getFirst())
              : release;
      List<PropertyLines> files =
          written.stream().map(own::trimmed).map(reader::withAccess).toList();
      List<String> unread = new ArrayList<>(reader.unread(files));
      WorkloadAudit.Result workloads = reader.audit(all).of(files);
      workloads.doubtful().forEach(workload -> unread.add(workload.text()));
      unused.ifPresent(unread::add);
      clusters.add(new ClusterFiles(files, unread, reader.hasProxy(files), workloads, own));
    }
    return clusters;
  }

  private static List<List<PropertyLines>> sort(List<PropertyLines> found, List<Path> paths) {
    List<PropertyLines> files = found;
    if (files.stream().anyMatch(file -> startsBroker(file, paths))) {
      files =
          files.stream()
              .filter(f -> f.kind() != ServerKind.BROKER || startsBroker(f, paths))
              .toList();
    }
    files = withoutTemplates(files, paths);
    if (paths.stream().noneMatch(Files::isDirectory) || !hasVariants(files)) {
      return List.of(files);
    }
    Map<String, List<PropertyLines>> byFolder = new TreeMap<>();
    List<PropertyLines> copies = files.stream().flatMap(Clusters::byComposeFile).toList();
    for (PropertyLines file : copies) {
      for (String home : homes(file, copies)) {
        byFolder.computeIfAbsent(home, _ -> new ArrayList<>()).add(file);
      }
    }
    return List.copyOf(byFolder.values());
  }

  /**
   * Distinguishes a broker's file from a client's and a BrokerContainer's, which share some keys.
   * {@code namesrvAddr} alone may be either: a broker's if the user named the file, or its name
   * says so.
   */
  private static boolean startsBroker(PropertyLines file, List<Path> paths) {
    boolean named =
        paths.stream().anyMatch(path -> path.toString().equals(file.name()))
            || !file.pods().isEmpty()
            || file.name().matches("(?i).*broker[^/]*");
    return file.kind() == ServerKind.BROKER
        && file.get("brokerConfigPaths") == null
        && (named || file.entries().stream().anyMatch(entry -> !entry.key().equals("namesrvAddr")));
  }

  /** Leaves out a template that was found in a folder, if the file of its broker is beside it. */
  private static List<PropertyLines> withoutTemplates(List<PropertyLines> files, List<Path> paths) {
    Predicate<PropertyLines> template =
        file ->
            file.kind() == ServerKind.BROKER
                && file.name().matches("(?i).*template[^/#]*")
                && file.pods().isEmpty()
                && paths.stream().noneMatch(path -> path.toString().equals(file.name()));
    List<PropertyLines> others = files.stream().filter(template.negate()).toList();
    return files.stream()
        .filter(
            file ->
                !template.test(file)
                    || others.stream()
                        .noneMatch(
                            other ->
                                other.kind() == ServerKind.BROKER
                                    && directory(other).equals(directory(file))
                                    && sameBroker(file, other)))
        .toList();
  }

  private static boolean sameBroker(PropertyLines one, PropertyLines other) {
    return Stream.of("brokerName", "brokerId", "dLegerSelfId").allMatch(k -> same(one, other, k));
  }

  /** Returns a file once for each Compose file that reads it. */
  private static Stream<PropertyLines> byComposeFile(PropertyLines file) {
    return file.pods().stream().anyMatch(BrokerPods::inCompose)
        ? file.pods().stream()
            .collect(groupingBy(BrokerPods::manifest, TreeMap::new, toList()))
            .values()
            .stream()
            .map(file::readBy)
        : Stream.of(file);
  }

  /** Returns the clusters of a file; without containers, the nearby clusters that it fits. */
  private static List<String> homes(PropertyLines file, List<PropertyLines> files) {
    List<PropertyLines> brokers =
        files.stream().filter(f -> f.kind() == ServerKind.BROKER).toList();
    boolean isBroker = file.kind() == ServerKind.BROKER;
    List<String> beside =
        brokers.stream()
            .filter(other -> file.pods().isEmpty() && directory(other).equals(directory(file)))
            .filter(other -> !isBroker || !other.pods().isEmpty())
            .map(Clusters::folder)
            .distinct()
            .filter(
                home ->
                    !isBroker
                        || brokers.stream()
                            .noneMatch(b -> folder(b).equals(home) && areVariants(file, b)))
            .toList();
    return beside.isEmpty() ? List.of(folder(file)) : beside;
  }

  /** Returns the key of a variant: the Compose file that reads a file, else the file's folder. */
  static String folder(PropertyLines file) {
    return file.pods().stream()
        .filter(pods -> pods.inCompose())
        .map(BrokerPods::manifest)
        .findFirst()
        .orElseGet(() -> directory(file));
  }

  /** Returns the folder of a file; each file in a ConfigMap counts as one of its own. */
  private static String directory(PropertyLines file) {
    String name = file.name();
    return name.contains("#") ? name : String.valueOf(Path.of(name).getParent());
  }

  private static boolean hasVariants(List<PropertyLines> files) {
    List<PropertyLines> brokers =
        files.stream()
            .filter(f -> f.kind() == ServerKind.BROKER)
            .flatMap(file -> BrokerPods.brokers(file).stream().limit(1))
            .toList();
    return brokers.stream()
        .anyMatch(one -> brokers.stream().anyMatch(other -> areVariants(one, other)));
  }

  /** Returns whether files of two folders describe one broker, and not two of one cluster. */
  private static boolean areVariants(PropertyLines one, PropertyLines other) {
    boolean elected =
        one.isTrue("enableControllerMode")
            && other.isTrue("enableControllerMode")
            && same(one, other, "controllerAddr");
    boolean twoMachines =
        one.get("brokerIP1") != null
            && other.get("brokerIP1") != null
            && !same(one, other, "brokerIP1")
            && same(one, other, "namesrvAddr");
    return !folder(one).equals(folder(other)) && sameBroker(one, other) && !elected && !twoMachines;
  }

  private static boolean same(PropertyLines one, PropertyLines other, String key) {
    return one.text(key).equals(other.text(key));
  }
}
