package org.ordeal.lint.deployment;

import static java.util.stream.Collectors.toMap;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.lint.container.Container;
import org.ordeal.lint.container.ContainerRole;
import org.ordeal.lint.container.FileMount;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.failure.UsageException;

/** The embedded files and the brokers in one file of Kubernetes objects, or one Compose file. */
final class Manifest {

  private static final Pattern WORD = Pattern.compile("\\w+");

  static final Pattern OF_ROCKETMQ = Pattern.compile("(?i)rocketmq|broker|namesrv|rmq");

  /** Variables and references to other files, which only Compose resolves. */
  private static final Pattern UNRESOLVED_COMPOSE =
      Pattern.compile(
          "(?m)^[^#\\n]*(?<!\\$)\\$(?!\\{?PWD\\b)[{A-Za-z_]|^\\s*(include|extends|env_file|volumes_from):");

  /** Placeholders in values of Kubernetes objects; those in commands are the shell's. */
  private static final Pattern UNRESOLVED_OBJECT =
      Pattern.compile("(?m)^[ -]*(?!command:|args:)\\w+: [^#\\n]*(\\{\\{|\\$\\{)");

  /** Fields of a kustomization that change its objects. */
  private static final Pattern OVERLAY =
      Pattern.compile(
          "(?m)^(patches\\w*|replicas|replacements|images|components|configMapGenerator):");

  /**
   * A file in a ConfigMap, or in the {@code configs} of Compose.
   *
   * @param map name of the ConfigMap
   * @param line line of the manifest on which the text begins
   */
  record Embedded(String map, String key, String text, int line) {
    /** Returns whether a command writes it. No name in Kubernetes or Compose has this sign. */
    boolean isWritten() {
      return map.contains("#");
    }

    /** Returns it as the {@linkplain FileMount#source source of a mount}. */
    String source() {
      return FileMount.inMap(map) + "/" + key;
    }
  }

  /**
   * Pods, and where they find their configuration.
   *
   * @param sources the files, folders and ConfigMaps that any of their containers gets
   * @param mounts all that the broker's container mounts
   * @param variableMaps names of the ConfigMaps that their environment is filled from
   * @param hints the texts by which they may choose a file of these, such as their command
   */
  record Reader(
      Manifest manifest,
      BrokerPods pods,
      Set<String> sources,
      List<FileMount> mounts,
      Set<String> variableMaps,
      List<String> hints) {}

  private final String name;
  private final String text;
  private final Map<String, String> keysByVariable;
  final List<Embedded> embedded = new ArrayList<>();
  final List<Reader> readers = new ArrayList<>();

  /** Containers that may start anything; they are brokers if they mount a broker's file. */
  final List<Reader> candidates = new ArrayList<>();

  final List<DeclaredWorkload> workloads = new ArrayList<>();
  private final Set<String> words = new HashSet<>();
  final KubernetesObjects objects;

  /**
   * The services that may be brokers but are not readers. A partly declared service is listed by
   * name, any other service as an empty name.
   */
  final Set<String> partialServices = new HashSet<>();

  /** The sources of what NameServers, controllers and the like mount. */
  final Set<String> companionFiles = new TreeSet<>();

  /** The containers of all services and pods. */
  final List<Container> containers = new ArrayList<>();

  /**
   * Reads objects, also in lists of them.
   *
   * @throws UsageException if the text is no YAML
   * @throws YamlDocuments.TemplateException if it is a template
   */
  Manifest(String name, String text, KnownKeys keys) {
    this.name = name;
    this.text = text;
    keysByVariable =
        keys.names(ServerKind.BROKER).stream()
            .sorted()
            .collect(toMap(Manifest::normalize, key -> key, (first, _) -> first));
    objects = new KubernetesObjects(this);
    for (YamlValue document : new YamlDocuments(name, text).read()) {
      objects.read(document);
      document.at("items").items().forEach(objects::read);
      new ComposeServices(this, document).read();
    }
  }

  String name() {
    return name;
  }

  /** Returns a sentence if only another tool can tell what this file declares for brokers. */
  Optional<String> unread() {
    String message = "%s is not complete as it is written: give %s.";
    if (name.matches(".*kustomization\\.ya?ml") && OVERLAY.matcher(text).find()) {
      return Optional.of(message.formatted(name, "the output of 'kubectl kustomize'"));
    }
    if (readers.isEmpty() && !OF_ROCKETMQ.matcher(text).find()) {
      return Optional.empty();
    }
    if (text.lines().noneMatch(line -> line.matches("\ufeff?services:.*"))) {
      return Optional.of(message.formatted(name, "the rendered file"))
          .filter(_ -> UNRESOLVED_OBJECT.matcher(text).find());
    }
    return Optional.of(message.formatted(name, "the output of 'docker compose config'"))
        .filter(
            _ ->
                UNRESOLVED_COMPOSE.matcher(text).find()
                    || partialServices.stream().anyMatch(OF_ROCKETMQ.asPredicate()));
  }

  /** Returns whether two manifests are in one folder. */
  boolean isBeside(Manifest other) {
    return Objects.equals(Path.of(name).getParent(), Path.of(other.name).getParent());
  }

  /**
   * Adds a reader, with the files that its command writes.
   *
   * @param role {@code UNKNOWN} for one of the {@link #candidates}
   * @param command its entry point and its arguments
   */
  void add(
      Reader reader,
      ContainerRole role,
      List<YamlValue> command,
      Map<String, YamlValue> variables) {
    String map = name.replace('/', ' ') + "#" + (readers.size() + candidates.size());
    List<Embedded> written = WrittenFiles.of(map, reader.pods().name(), command, variables);
    embedded.addAll(written);
    Set<String> sources = new HashSet<>(reader.sources());
    written.forEach(text -> sources.add(text.source()));
    (role == ContainerRole.UNKNOWN ? candidates : readers)
        .add(
            new Reader(
                this,
                reader.pods(),
                sources,
                reader.mounts(),
                reader.variableMaps(),
                reader.hints()));
  }

  /** Records the keys that the command or the environment of a container names. */
  void mention(Container container) {
    mention(Stream.concat(container.command(), container.environment().keySet().stream()));
  }

  void mention(Stream<String> texts) {
    texts
        .flatMap(text -> WORD.matcher(text).results())
        .forEach(word -> words.add(normalize(word.group())));
  }

  /** Returns whether a container's command or environment names a key. */
  boolean mentions(String key) {
    return words.contains(normalize(key));
  }

  /** Returns the broker's keys that variables name, with their values. */
  Map<String, String> settingsIn(Map<String, String> environment) {
    Map<String, String> settings = new HashMap<>();
    environment.forEach(
        (variable, value) -> {
          String key = keysByVariable.get(normalize(variable));
          if (key != null && !value.isEmpty()) {
            settings.put(key, value);
          }
        });
    return settings;
  }

  /** Returns the broker's keys that the entries of ConfigMaps name, if used as variables. */
  Map<String, String> variablesIn(Set<String> maps) {
    Map<String, String> environment = new HashMap<>();
    embedded.stream()
        .filter(entry -> maps.contains(entry.map()))
        .forEach(entry -> environment.put(entry.key(), entry.text()));
    return settingsIn(environment);
  }

  /** Returns one spelling for {@code ROCKETMQ_CONF_brokerRole}, {@code BROKER_ROLE} and the key. */
  private static String normalize(String word) {
    return word.toLowerCase(Locale.ROOT)
        .replaceFirst("^(rocketmq|rmq)_(conf_)?", "")
        .replace("_", "");
  }
}
