package org.ordeal.runner.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.systems.JavaBuild;
import org.ordeal.cluster.systems.RocketmqProvider;
import org.ordeal.model.configuration.AccessSettings;
import org.ordeal.model.configuration.KnownKeys;
import org.ordeal.model.configuration.KnownKeys.ServerKind;
import org.ordeal.model.failure.Suggestions;

/**
 * The properties that the servers of one build read. RocketMQ ignores an unknown key and a value
 * that does not parse, so a run with either would test other settings than the user's. Immutable.
 */
public final class BuildKeys {
  private final KnownKeys table = KnownKeys.load();
  private final String name;
  private final String release;
  private final boolean reference;
  private final ConfigurationClasses classes;

  /** Empty where the build has no classes of Apache's; the table of releases decides then. */
  private final Map<String, KnownKeys.Type> declared;

  BuildKeys(String name, String release, boolean reference, List<Path> classPath) {
    this.name = name;
    this.release = release;
    this.reference = reference;
    this.classes = new ConfigurationClasses(classPath);
    this.declared = classes.keysOfServers();
  }

  /**
   * Reads the keys from the classes of a build, so that a fork's own keys are known.
   *
   * @throws org.ordeal.model.failure.EnvironmentException if a jar cannot be read
   */
  public static BuildKeys of(SystemUnderTest system) {
    Optional<JavaBuild> build = JavaBuild.of(system);
    boolean reference = build.filter(JavaBuild::reference).isPresent();
    List<String> classPath =
        reference ? List.of() : build.map(JavaBuild::classPath).orElse(List.of());
    return new BuildKeys(
        system.name(), system.release(), reference, classPath.stream().map(Path::of).toList());
  }

  /**
   * Returns why the build would not run with a property as it is written, as sentences that begin
   * with the key; empty where it would.
   */
  public Optional<String> refusal(String key, String value) {
    if (AccessSettings.isExternal(key) || KnownKeys.isOfReference(key)) {
      return Optional.empty();
    }
    if (key.contains("=")) {
      return Optional.of(
          "%s is no key, since it has an '='. In YAML, write %s."
              .formatted(key, key.replaceFirst("\\s*=\\s*", ": ")));
    }
    Optional<KnownKeys.Type> type = type(KnownKeys.spelling(release, key));
    if (type.isPresent()) {
      return type.get().problem(value).map(problem -> key + " " + problem);
    }
    Optional<String> nearest =
        declared.isEmpty()
            ? table.nearest(ServerKind.BROKER, key, release)
            : Suggestions.nearest(key, declared.keySet()).stream().findFirst();
    // An image or another program may have keys of its own, which nobody can look up.
    boolean mayBeItsOwn = declared.isEmpty() && !hasOnlyKeysOfTable() && inTable(key).isEmpty();
    if (mayBeItsOwn && nearest.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s is no property of %s, and would be ignored.%s"
            .formatted(
                key,
                mayBeItsOwn ? "Apache RocketMQ" : name,
                nearest.map(" Did you mean %s?"::formatted).orElse("")));
  }

  private boolean hasOnlyKeysOfTable() {
    return reference
        || (name.equals(RocketmqProvider.nameOf(release))
            && !table.isBefore(table.newest(), release));
  }

  private Optional<KnownKeys.Type> type(String key) {
    if (declared.isEmpty()) {
      return inTable(key)
          .filter(known -> release.isEmpty() || !table.lacks(release, known))
          .map(KnownKeys.Key::type);
    }
    return Optional.ofNullable(declared.get(key))
        .or(() -> Optional.ofNullable(classes.keysOfExtensions().get(key)));
  }

  private Optional<KnownKeys.Key> inTable(String key) {
    return Optional.ofNullable(table.key(ServerKind.BROKER, key))
        .or(() -> Optional.ofNullable(table.key(ServerKind.NAMESRV, key)));
  }
}
