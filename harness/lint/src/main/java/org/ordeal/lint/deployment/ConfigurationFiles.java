package org.ordeal.lint.deployment;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.ordeal.history.text.StableJson;
import org.ordeal.lint.container.Container;
import org.ordeal.lint.container.ContainerRole;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.lint.deployment.PropertyLines.Property;
import org.ordeal.lint.deployment.YamlDocuments.TemplateException;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.failure.UsageException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Finds the configuration of RocketMQ in property files, in the proxy's JSON, in Kubernetes
 * ConfigMaps, behind Compose files and in folders of these. For one reading, by one thread.
 */
final class ConfigurationFiles {

  /** Keys that distinguish a RocketMQ file from others with the same ending. */
  private static final int IDENTIFYING_KEYS = 2;

  /**
   * RocketMQ must know at least one in this many keys of a file. Apache Pulsar's {@code
   * broker.conf} has some of the same names.
   */
  private static final int KNOWN_ONE_IN = 4;

  /** Number of keys from which {@link #KNOWN_ONE_IN} also applies to a file named alone. */
  private static final int LONG_FILE = 10;

  private static final int MAX_NAMED = 12;

  private static final Path STANDARD_INPUT = Path.of("-");

  private static final Pattern MANIFEST = Pattern.compile("(?m)^(apiVersion: |services:\\s*$)");

  private static final Pattern WORKLOAD =
      Pattern.compile(
          "(?m)^\\W?(services:|kind: *(StatefulSet|Deployment|DaemonSet|Pod|Broker)\\b)");

  private static final Pattern OF_CLUSTER =
      Pattern.compile("(?i)image.*rocketmq|\\bmqbroker\\b|\\b(brokerName|flushDiskType) *=");

  /** RocketMQ takes the first two keys only from the JVM. Paths and passwords are not needed. */
  private static final Pattern TLS =
      Pattern.compile(
          "((?<=-D)tls\\.(?:server\\.mode|enable)|tls\\.(?:protocols|ciphers|test\\.mode\\.enable"
              + "|server\\.need\\.client\\.auth|server\\.authClient|client\\.authServer)) *= *([\\w.,-]+|\\$)");

  private static final List<String> BY_STRICTNESS =
      List.of("permissive", "enforcing", "optional", "require", "true");

  private static final Pattern WHITELIST =
      Pattern.compile(AccessSettings.WHITELIST + ":\\s*[-\\[] *[^\\s\\]]");

  private final Map<String, String> access = new TreeMap<>();
  private final KnownKeys keys;
  private final Manifests manifests = new Manifests();
  private final List<String> leftOut = new ArrayList<>();

  /** The files of the given folders from which nothing was taken, and of which nothing was said. */
  private final Set<Path> unused = new TreeSet<>();

  ConfigurationFiles(KnownKeys keys) {
    this.keys = keys;
  }

  /**
   * Reads files and folders.
   *
   * @throws UsageException where one is missing or unreadable, or nothing in it is RocketMQ's
   */
  List<PropertyLines> read(List<Path> paths) {
    List<PropertyLines> files = new ArrayList<>();
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        long before = declaredBrokers();
        List<PropertyLines> found = folder(path, paths);
        if (found.isEmpty() && Files.exists(path.resolve("Chart.yaml"))) {
          throw new UsageException(
              "The folder %s is a Helm chart: render it first, with 'helm template'."
                  .formatted(path));
        }
        if (found.isEmpty() && declaredBrokers() == before) {
          throw nothingIn(path);
        }
        files.addAll(found);
      } else if (Files.isRegularFile(path) || isPipe(path)) {
        List<PropertyLines> found = file(path);
        found.forEach(this::refuseForeign);
        files.addAll(found);
      } else {
        throw new UsageException("Cannot lint %s: there is no such file.".formatted(path));
      }
    }
    for (Path mounted : manifests.missingFiles()) {
      file(shortened(mounted)).stream().filter(this::ofRocketmq).forEach(files::add);
    }
    for (Path mounted : manifests.missingCompanions()) {
      file(shortened(mounted)).stream()
          .filter(file -> file.kind() != ServerKind.BROKER && ofRocketmq(file))
          .forEach(files::add);
    }
    manifests.adoptCandidates();
    files.removeIf(
        file ->
            paths.stream().noneMatch(path -> path.toString().equals(file.name()))
                && manifests.isSpare(file));
    files.addAll(
        manifests.brokersWithoutFile(
            files.stream().noneMatch(file -> file.kind() == ServerKind.BROKER)));
    if (files.isEmpty()) {
      throw audit(files).of(files).missing().stream()
          .findFirst()
          .map(unread -> new UsageException("Cannot lint " + unread.text()))
          .orElseGet(() -> nothingIn(paths.getFirst()));
    }
    files.forEach(ConfigurationFiles::refuseTemplate);
    return files.stream().map(manifests::complete).toList();
  }

  private long declaredBrokers() {
    return manifests.readers().count()
        + manifests.templates().size()
        + manifests.all().stream()
            .flatMap(manifest -> manifest.workloads.stream())
            .filter(DeclaredWorkload::mayBeBroker)
            .count();
  }

  /** Returns the account of the workloads, given all files that {@link #read} has returned. */
  WorkloadAudit audit(List<PropertyLines> files) {
    return new WorkloadAudit(manifests, files);
  }

  private UsageException nothingIn(Path path) {
    return new UsageException(
        (Files.isDirectory(path)
                    ? "The folder %s has no configuration of RocketMQ: no .conf, .properties, .json or .yaml file with its keys."
                    : "Cannot lint %s: it has no ConfigMap with a configuration of RocketMQ, and no broker of a Compose file.")
                .formatted(path)
            + leftOut.stream().map(" "::concat).collect(joining()));
  }

  private static Path shortened(Path absolute) {
    Path here = Path.of("").toAbsolutePath();
    return absolute.startsWith(here) ? here.relativize(absolute) : absolute;
  }

  /** Returns whether a path can be read only once, as the standard input can. */
  static boolean isPipe(Path path) {
    return path.equals(STANDARD_INPUT)
        || (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path));
  }

  private List<PropertyLines> folder(Path folder, List<Path> given) {
    List<PropertyLines> found = new ArrayList<>();
    FolderListing listing = FolderListing.of(folder, FolderListing::isOpen);
    leftOut.addAll(listing.unread());
    unused.addAll(listing.files());
    unused.addAll(listing.others());
    for (Path candidate : listing.files()) {
      boolean plain = candidate.toString().matches(FolderListing.PLAIN);
      boolean other = !plain && candidate.toString().matches(FolderListing.KNOWN);
      List<PropertyLines> files = plain ? file(candidate) : other ? ifAny(candidate) : List.of();
      boolean read = found.addAll(files.stream().filter(this::ofRocketmq).toList());
      if (!read && !other && !given.contains(candidate) && FolderListing.hasBrokerKeys(candidate)) {
        leftOut.add(candidate + " has keys of a broker, and is left out: name it if it is in use.");
        unused.remove(candidate);
      }
    }
    return found;
  }

  /** Reads JSON or YAML, which may be another tool's, or a template that is neither. */
  private List<PropertyLines> ifAny(Path path) {
    String text = "";
    Manifest manifest;
    try {
      text = text(path, bytes(path));
      if (path.toString().matches(".*\\.sh(\\.\\w+)?")) {
        return List.of(); // It was read for its JVM flags.
      }
      if (path.toString().matches(".*" + FolderListing.TEMPLATE)) {
        return leaveOut(path, text);
      }
      if (path.toString().endsWith(".json")) {
        return file(path);
      }
      manifest = new Manifest(path.toString(), text, keys);
    } catch (TemplateException | IOException unreadable) {
      return leaveOut(path, text);
    } catch (UsageException broken) {
      if (OF_CLUSTER.matcher(text).find() && !path.toString().endsWith(".json")) {
        throw broken; // Without this file, the others would describe another cluster.
      }
      return leaveOut(path, text);
    }
    return configMaps(manifest);
  }

  private List<PropertyLines> leaveOut(Path path, String text) {
    if (!Manifest.OF_ROCKETMQ.matcher(path.getFileName() + text).find()) {
      return List.of();
    }
    if (WORKLOAD.matcher(text).find() && text.matches("(?s).*\\{[{%].*")) {
      manifests.addTemplate(path);
    } else {
      leftOut.add(
          "%s cannot be read, and is left out: if it is a template, give the rendered file."
              .formatted(path));
    }
    unused.remove(path);
    return List.of();
  }

  /** Returns a sentence on the files of the given folders that are in none of the clusters. */
  Optional<String> unused(List<List<PropertyLines>> clusters) {
    Set<Path> left = new TreeSet<>(unused);
    clusters.stream()
        .flatMap(List::stream)
        .forEach(file -> left.remove(Path.of(file.name().replaceFirst("#[^/]*$", ""))));
    manifests.used().forEach(name -> left.remove(Path.of(name)));
    String named =
        left.stream()
            .sorted(Comparator.comparing(path -> !path.toString().matches(FolderListing.PLAIN)))
            .limit(MAX_NAMED)
            .map(Path::toString)
            .collect(joining(", "));
    String more = left.size() > MAX_NAMED ? " and %d more".formatted(left.size() - MAX_NAMED) : "";
    return left.isEmpty()
        ? Optional.empty()
        : Optional.of("Left out, since no server seems to read them: %s%s.".formatted(named, more));
  }

  /** Returns a sentence for each thing that could not be read of the files of one cluster. */
  List<String> unread(List<PropertyLines> files) {
    List<String> unread = new ArrayList<>(leftOut.stream().distinct().toList());
    unread.addAll(manifests.unread(files));
    for (PropertyLines file : files) {
      String open =
          file.entries().stream()
              .filter(entry -> entry.line() > 0 && PropertyValues.isPlaceholder(entry.value()))
              .map(Property::key)
              .collect(joining(", "));
      if (!open.isEmpty()) {
        unread.add(
            "%s has placeholders for %s: give the rendered file to have them checked. Until then, runs use defaults."
                .formatted(file.name(), open));
      }
    }
    return unread;
  }

  /** Returns whether the cluster of some files has a proxy. */
  boolean hasProxy(List<PropertyLines> files) {
    return files.stream().anyMatch(file -> file.kind() == ServerKind.PROXY)
        || manifests
            .of(files)
            .flatMap(one -> one.containers.stream())
            .anyMatch(Container::runsProxy)
        || manifests
            .of(files)
            .flatMap(manifest -> manifest.workloads.stream())
            .anyMatch(workload -> workload.role() == ContainerRole.PROXY);
  }

  private void refuseForeign(PropertyLines file) {
    if (file.entries().size() >= LONG_FILE && !ofRocketmq(file)) {
      throw new UsageException(
          "Cannot lint %s: it is no configuration of RocketMQ, which knows %d of its %d keys."
              .formatted(file.name(), known(file), file.entries().size()));
    }
  }

  /** Rejects lines like <code>{{ if .Values.sync }}</code>: they hide which lines count. */
  private static void refuseTemplate(PropertyLines file) {
    for (Property entry : file.entries()) {
      if (entry.key().matches("(\\{\\{|\\{%|<%).*")) {
        throw new UsageException(
            "Cannot lint %s:%d: it is a template; render it first."
                .formatted(file.name(), entry.line()));
      }
    }
  }

  private boolean ofRocketmq(PropertyLines file) {
    if (file.name().endsWith("rmq-proxy.json")) {
      return true;
    }
    int size = file.entries().size();
    long known = known(file);
    return known >= Math.min(IDENTIFYING_KEYS, Math.max(1, size)) && known * KNOWN_ONE_IN >= size;
  }

  private long known(PropertyLines file) {
    return file.entries().stream()
        .filter(entry -> keys.knows(file.kind(), OddCharacters.removeFrom(entry.key())))
        .count();
  }

  private List<PropertyLines> file(Path path) {
    String name = path.toString();
    try {
      byte[] bytes = bytes(path);
      String text = text(path, bytes);
      if (name.endsWith(".json") || (isPipe(path) && text.matches("(?s)\\s*\\{\\s*\".*"))) {
        return List.of(proxy(name, text, 1));
      }
      if (name.endsWith(".yaml") || name.endsWith(".yml") || MANIFEST.matcher(text).find()) {
        return configMaps(new Manifest(name, text, keys));
      }
      PropertyLines file = PropertyLines.read(name, bytes, 1);
      manifests.addFile(path, file);
      return List.of(file);
    } catch (IOException e) {
      throw new UsageException("Cannot read %s: %s.".formatted(path, e.getMessage()), e);
    } catch (IllegalArgumentException | TemplateException e) {
      throw new UsageException(String.valueOf(e.getMessage()), e);
    }
  }

  private static byte[] bytes(Path path) throws IOException {
    return path.equals(STANDARD_INPUT) ? System.in.readAllBytes() : Files.readAllBytes(path);
  }

  /** Decodes a manifest, a script or JSON. Bytes that are no UTF-8 do no harm in a comment. */
  private String text(Path path, byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    if (text.isBlank() && isPipe(path)) {
      throw new UsageException("Cannot lint %s: nothing came from it.".formatted(path));
    }
    if (text.indexOf(0) >= 0) {
      throw new UsageException(
          "Cannot lint %s: it is binary or UTF-16, so it is no property file.".formatted(path));
    }
    if (noteAccess(text.replaceAll("(?m)(^|\\s)#.*", ""))) {
      unused.remove(path);
    }
    return text;
  }

  /**
   * Notes the settings of TLS and of ACL 1.0 in a file of any kind, without its comments.
   *
   * @return whether it has any
   */
  private boolean noteAccess(String text) {
    List<MatchResult> tls = TLS.matcher(text).results().toList();
    tls.forEach(found -> noteTls(found.group(1), found.group(2)));
    if (WHITELIST.matcher(text).find()) {
      access.put(AccessSettings.WHITELIST, "brokers");
    } else if (text.contains("accounts:") && text.contains("accessKey:")) {
      access.putIfAbsent(AccessSettings.WHITELIST, "");
    } else {
      return !tls.isEmpty();
    }
    return true;
  }

  /** All nodes of a run share one value: the strictest. */
  private void noteTls(String key, String value) {
    String other = value.equals("$") ? "" : access.putIfAbsent(key, value);
    if (other != null && !other.equals(value)) {
      access.computeIfPresent(
          key, (_, old) -> BY_STRICTNESS.indexOf(value) > BY_STRICTNESS.indexOf(old) ? value : old);
      leftOut.add(
          "%s has a placeholder or several values: a run gives all nodes the strictest that is written out, or that of --property."
              .formatted(key));
    }
  }

  /** Returns the file of a broker with the {@link AccessSettings} that stand in other files. */
  PropertyLines withAccess(PropertyLines file) {
    return file.kind() == ServerKind.BROKER ? file.with(access) : file;
  }

  /**
   * Reads the proxy's JSON: one object of single values. Of a nested value only the key is kept.
   *
   * @param start line of the file on which the text begins
   */
  private static PropertyLines proxy(String name, String text, int start) {
    List<Property> entries = new ArrayList<>();
    try (JsonParser json = StableJson.mapper().build().createParser(text)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        throw new UsageException("Cannot lint %s: it holds no JSON object.".formatted(name));
      }
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        String key = json.currentName();
        int line = json.currentTokenLocation().getLineNr() + start - 1;
        json.nextToken();
        entries.add(new Property(name, line, key, json.getString()));
        json.skipChildren();
      }
    } catch (JacksonException e) {
      throw new UsageException(
          "Cannot lint %s:%d: it is no JSON: %s."
              .formatted(
                  name,
                  e.getLocation() == null ? start : e.getLocation().getLineNr(),
                  e.getOriginalMessage()),
          e);
    }
    return new PropertyLines(name, ServerKind.PROXY, entries, List.of(), List.of());
  }

  /** Reads the files in the ConfigMaps of a manifest. */
  private List<PropertyLines> configMaps(Manifest manifest) {
    manifests.add(manifest);
    List<PropertyLines> files = new ArrayList<>();
    for (Manifest.Embedded entry : manifest.embedded) {
      Optional<PropertyLines> file = embedded(manifest.name() + "#" + entry.key(), entry);
      file.ifPresent(files::add);
      file.ifPresentOrElse(
          found -> manifests.addFile(manifest, entry, found),
          () -> manifests.addScript(manifest, entry));
    }
    return files;
  }

  private Optional<PropertyLines> embedded(String name, Manifest.Embedded entry) {
    if (entry.key().endsWith(".sh") || entry.text().startsWith("#!")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
              entry.text().stripLeading().startsWith("{")
                  ? proxy(name, entry.text(), entry.line())
                  : PropertyLines.read(
                      name, entry.text().getBytes(StandardCharsets.UTF_8), entry.line()))
          .filter(file -> ofRocketmq(file) && !file.entries().isEmpty());
    } catch (UsageException | IllegalArgumentException unreadable) {
      if (!entry.isWritten() && entry.key().matches("(?i).*(broker|namesrv|controller|proxy).*")) {
        throw new UsageException(String.valueOf(unreadable.getMessage()), unreadable);
      }
      return Optional.empty(); // a ConfigMap may hold anything
    }
  }
}
