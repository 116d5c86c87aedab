package org.ordeal.lint.deployment;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.lint.container.BrokerLaunch;
import org.ordeal.lint.container.BrokerLaunch.Start;
import org.ordeal.lint.container.FileMount;
import org.ordeal.lint.container.Hosts;
import org.ordeal.lint.container.KubernetesHosts;
import org.ordeal.lint.deployment.FileLocator.LocatedFile;
import org.ordeal.lint.deployment.Manifest.Embedded;
import org.ordeal.lint.deployment.Manifest.Reader;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/**
 * Joins files with the containers that read them and the scripts that complete them, which may
 * stand in other manifests. For one reading of files, by one thread.
 */
final class Manifests {

  private final List<Manifest> manifests = new ArrayList<>();
  private final FileLocator locator = new FileLocator(manifests);
  private final Map<Manifest, List<String>> scripts = new LinkedHashMap<>();
  private final List<UnreadWorkload> templates = new ArrayList<>();

  List<Manifest> all() {
    return List.copyOf(manifests);
  }

  /** Returns the templates that may declare brokers. */
  List<UnreadWorkload> templates() {
    return List.copyOf(templates);
  }

  void addTemplate(Path path) {
    templates.add(
        new UnreadWorkload(
            path.toString(),
            0,
            "the workload",
            "the file is a template",
            "Give the rendered file, or " + UnreadWorkload.PLAIN_FILES));
  }

  /** Takes a container for a broker if it mounts a broker's file that no other broker reads. */
  void adoptCandidates() {
    List<LocatedFile> taken = readers().flatMap(reader -> locator.read(reader).stream()).toList();
    for (Manifest manifest : manifests) {
      manifest.candidates.stream()
          .filter(candidate -> mountedFiles(candidate).anyMatch(file -> !taken.contains(file)))
          .forEach(manifest.readers::add);
    }
  }

  /** Returns the brokers' files that a container mounts and may read. */
  Stream<LocatedFile> mountedFiles(Reader reader) {
    return locator.read(reader).stream().filter(file -> file.isMountedBy(reader));
  }

  /** Returns whether brokers read one of the given files, or need none. */
  boolean hasKnownSettings(Reader reader) {
    return !locator.read(reader).isEmpty() || needsNoFile(reader, completed(reader));
  }

  void add(Manifest manifest) {
    manifests.add(manifest);
  }

  void addFile(Manifest manifest, Embedded entry, PropertyLines file) {
    locator.add(new LocatedFile(manifest, entry.source(), file));
  }

  void addFile(Path path, PropertyLines file) {
    locator.add(new LocatedFile(null, path.toAbsolutePath().normalize().toString(), file));
  }

  /** Records a text that is not a configuration, and may be a start script. */
  void addScript(Manifest manifest, Embedded entry) {
    scripts.computeIfAbsent(manifest, _ -> new ArrayList<>()).add(entry.text());
  }

  Stream<Reader> readers() {
    return manifests.stream().flatMap(manifest -> manifest.readers.stream());
  }

  /** Returns the names of the manifests that declare a container, a Service or a file. */
  Stream<String> used() {
    return manifests.stream()
        .filter(
            one ->
                Stream.of(one.containers, one.workloads, one.embedded, one.objects.services)
                    .anyMatch(all -> !all.isEmpty()))
        .map(Manifest::name);
  }

  /** Returns the manifests that may belong to the cluster of some files. */
  Stream<Manifest> of(List<PropertyLines> files) {
    List<String> own =
        files.stream().flatMap(file -> file.pods().stream()).map(BrokerPods::manifest).toList();
    return manifests.stream()
        .filter(
            manifest ->
                manifest.readers.isEmpty() || own.isEmpty() || own.contains(manifest.name()));
  }

  /**
   * Returns a sentence for each manifest and script of a cluster that could not be read in full.
   */
  List<String> unread(List<PropertyLines> files) {
    List<BrokerPods> pods = files.stream().flatMap(file -> file.pods().stream()).toList();
    List<String> unread = new ArrayList<>();
    of(files).forEach(manifest -> manifest.unread().ifPresent(unread::add));
    of(files)
        .flatMap(manifest -> manifest.workloads.stream())
        .filter(workload -> workload.kind().equals("DaemonSet") && workload.mayBeBroker())
        .map(DeclaredWorkload::name)
        .map("The DaemonSet %s has a broker on each machine; one is assumed."::formatted)
        .forEach(unread::add);
    pods.stream()
        .filter(one -> one.launch().start() == Start.SCRIPT)
        .map(BrokerPods::name)
        .distinct()
        .reduce((some, other) -> some + ", " + other)
        .map(
            "A script or an entry point may change the file of %s: to be sure, give the file from a running container."
                ::formatted)
        .ifPresent(unread::add);
    return unread;
  }

  /** Returns the files on disk that brokers read or get, and that were not added. */
  List<Path> missingFiles() {
    return missing(
        Stream.concat(
                readers(), manifests.stream().flatMap(manifest -> manifest.candidates.stream()))
            .flatMap(
                reader ->
                    Stream.concat(
                        FileLocator.named(reader).stream(), reader.sources().stream().sorted())));
  }

  /** Returns the files on disk that NameServers and controllers read, and that were not added. */
  List<Path> missingCompanions() {
    return missing(manifests.stream().flatMap(manifest -> manifest.companionFiles.stream()));
  }

  private List<Path> missing(Stream<String> sources) {
    return sources
        .filter(source -> source.matches("/.*\\.(conf|properties)") && !locator.has(source))
        .distinct()
        .map(Path::of)
        .filter(Files::isRegularFile)
        .toList();
  }

  /**
   * Returns a file for each set of brokers that needs none of the given files, unless it may be
   * another variant of their cluster.
   *
   * @param noFiles whether no broker's file was given
   */
  List<PropertyLines> brokersWithoutFile(boolean noFiles) {
    List<PropertyLines> files = new ArrayList<>();
    for (Manifest manifest : manifests) {
      Map<String, PropertyLines> sets = new LinkedHashMap<>();
      for (Reader reader : manifest.readers) {
        BrokerPods pods = completed(reader);
        if (locator.read(reader).isEmpty()
            && needsNoFile(reader, pods)
            && isOfRocketmq(pods)
            && hasKnownNeighbour(manifest, pods, noFiles)) {
          var shipped = pods.launch().image().sample(pods.launch().file()).orElse(Map.of());
          PropertyLines file =
              new PropertyLines(
                      manifest.name() + "#" + pods.name(),
                      ServerKind.BROKER,
                      List.of(),
                      List.of(),
                      List.of())
                  .with(shipped)
                  .readBy(
                      List.of(
                          lacksFile(reader) ? pods.launched(pods.launch().ofOtherFile()) : pods));
          sets.merge(
              pods.name(),
              file,
              (a, b) -> a.readBy(Stream.concat(a.pods().stream(), b.pods().stream()).toList()));
        }
      }
      files.addAll(sets.values());
    }
    return files;
  }

  private static boolean isOfRocketmq(BrokerPods pods) {
    return pods.launch().start() != Start.SCRIPT || pods.launch().image().isOfRocketmq();
  }

  /** Returns whether the configuration of these brokers, or of a nearby broker, is known. */
  private boolean hasKnownNeighbour(Manifest own, BrokerPods pods, boolean noFiles) {
    return readers()
        .filter(one -> one.pods().inCompose() == pods.inCompose())
        .filter(one -> pods.inCompose() ? own.equals(one.manifest()) : own.isBeside(one.manifest()))
        .anyMatch(
            one ->
                noFiles
                    ? isOfRocketmq(one.pods()) && needsNoFile(one, completed(one))
                    : !locator.read(one).isEmpty());
  }

  /** Returns whether neither a mount nor the image has the file that {@code -c} names. */
  private static boolean lacksFile(Reader reader) {
    BrokerLaunch launch = reader.pods().launch();
    return !launch.file().isEmpty()
        && FileLocator.named(reader).isEmpty()
        && !launch.image().mayHave(launch.file());
  }

  private static boolean needsNoFile(Reader reader, BrokerPods pods) {
    return switch (pods.launch().start()) {
      case DEFAULTS -> true;
      case DIRECT, OTHER_FILE ->
          lacksFile(reader)
              || (pods.launch().image().sample(pods.launch().file()).isPresent()
                  && FileLocator.named(reader).isEmpty());
      case SCRIPT ->
          BrokerPods.hasSettings(pods.variables())
              && reader.sources().stream().noneMatch(s -> s.startsWith(FileMount.inMap("")))
              && reader.mounts().stream().noneMatch(mount -> mount.target().contains("conf"));
    };
  }

  /**
   * Returns a file with its pods, and with a placeholder for each key that it needs and leaves to a
   * script. A file that no container gets stays as it is.
   */
  PropertyLines complete(PropertyLines file) {
    return locator.stream()
        .filter(located -> located.file().equals(file))
        .findFirst()
        .map(located -> complete(located, pods(located)))
        .orElse(file);
  }

  private PropertyLines complete(LocatedFile located, List<BrokerPods> pods) {
    Map<String, String> supplied = new TreeMap<>();
    needed(located.file())
        .filter(key -> located.file().get(key) == null && isSupplied(key, located, pods))
        .forEach(key -> supplied.put(key, "${" + key + "}"));
    return located.file().with(supplied).readBy(pods);
  }

  /** Returns the keys without which a process is not one member of its cluster. */
  private static Stream<String> needed(PropertyLines file) {
    if (file.kind() != ServerKind.BROKER) {
      return Stream.of("controllerDLegerSelfId")
          .filter(_ -> file.get("controllerDLegerPeers") != null);
    }
    List<String> keys = new ArrayList<>(List.of("brokerName", "namesrvAddr"));
    if (file.isTrue("enableDLegerCommitLog")) {
      keys.addAll(List.of("dLegerGroup", "dLegerPeers", "dLegerSelfId"));
    }
    if (file.isTrue("enableControllerMode")) {
      keys.add("controllerAddr");
    }
    if (!file.mayLead()) {
      keys.add("brokerId");
    }
    return keys.stream();
  }

  private boolean isSupplied(String key, LocatedFile located, List<BrokerPods> pods) {
    if (!pods.isEmpty() && pods.stream().allMatch(one -> one.launch().start() != Start.SCRIPT)) {
      return false; // nothing can add a key, and BrokerPods knows of -n and NAMESRV_ADDR
    }
    Predicate<String> assigns = Pattern.compile("(?m)^(?!\\s*#).*\\b" + key + "\\b").asPredicate();
    return manifests.stream()
        .filter(
            other ->
                located.manifest() == null
                    ? pods.stream().anyMatch(one -> one.manifest().equals(other.name()))
                    : other.equals(located.manifest()) || !hasFiles(other))
        .anyMatch(
            other ->
                other.mentions(key)
                    || scripts.getOrDefault(other, List.of()).stream().anyMatch(assigns));
  }

  /** A manifest with files of its own may be another variant of the cluster. */
  private boolean hasFiles(Manifest manifest) {
    return locator.stream().anyMatch(located -> manifest.equals(located.manifest()));
  }

  private List<BrokerPods> pods(LocatedFile located) {
    List<BrokerPods> pods = new ArrayList<>();
    for (Reader reader : readers().toList()) {
      List<LocatedFile> read = locator.read(reader);
      if (read.contains(located)) {
        BrokerPods readers = completed(reader).launched(locator.launch(reader, located));
        if (readers.launch().ignoresFile() && isOverridden(reader)) {
          readers = readers.launched(BrokerLaunch.byScript(readers.launch().image()));
        }
        // A folder may have several Compose files for the same brokers.
        boolean again =
            readers.inCompose()
                && !readers.launch().ignoresFile()
                && pods.stream()
                    .anyMatch(other -> !other.manifest().equals(reader.pods().manifest()));
        pods.add(read.size() == 1 && !again ? readers : readers.uncounted());
      }
    }
    return pods;
  }

  private boolean isOverridden(Reader reader) {
    return manifests.stream()
        .filter(reader.manifest()::isBeside)
        .anyMatch(other -> other.partialServices.contains(reader.pods().name()));
  }

  /** Returns pods with the variables and the Services that other manifests declare. */
  private BrokerPods completed(Reader reader) {
    BrokerPods pods = reader.pods().withDefaults(mapped(reader));
    if (!(pods.hosts() instanceof KubernetesHosts alone)) {
      return pods;
    }
    List<KubernetesObjects> all = manifests.stream().map(one -> one.objects).toList();
    return pods.dialling(
        all.stream().anyMatch(objects -> objects.renames)
            ? Hosts.UNKNOWN
            : new KubernetesHosts(
                all.stream().flatMap(objects -> objects.services.stream()).toList(),
                all.stream().flatMap(objects -> objects.sets.stream()).toList(),
                alone.namespace(),
                alone.sharesLoopback()));
  }

  /** Returns the variables that pods get from whole ConfigMaps; the nearest one counts. */
  private Map<String, String> mapped(Reader reader) {
    Manifest own = reader.manifest();
    Map<String, String> variables = new TreeMap<>();
    manifests.stream()
        .sorted(Comparator.<Manifest, Boolean>comparing(own::equals).thenComparing(own::isBeside))
        .forEach(other -> variables.putAll(other.variablesIn(reader.variableMaps())));
    return variables;
  }

  /** Returns whether a file is in a mounted folder from which the brokers read only other files. */
  boolean isSpare(PropertyLines file) {
    return manifests.stream().allMatch(manifest -> manifest.partialServices.isEmpty())
        && locator.stream()
            .filter(located -> located.manifest() == null && located.file().equals(file))
            .filter(
                located -> located.file().kind() == ServerKind.BROKER && pods(located).isEmpty())
            .anyMatch(located -> readers().anyMatch(located::isMountedBy));
  }
}
