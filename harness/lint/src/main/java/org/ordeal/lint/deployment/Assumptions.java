package org.ordeal.lint.deployment;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.lint.container.BrokerLaunch;
import org.ordeal.lint.container.PropertyValues;
import org.ordeal.model.configuration.Configuration;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/** Sentences on what is assumed about a cluster because its files do not say it. */
public final class Assumptions {

  /** Keys that all members of a group must agree on. */
  public static final List<String> MODES = List.of("enableControllerMode", "enableDLegerCommitLog");

  private Assumptions() {}

  /** Returns a sentence for each key of a guarantee that is a placeholder in some file. */
  static List<String> ofPlaceholders(List<PropertyLines> files) {
    return Configuration.DURABILITY_KEYS.stream()
        .filter(key -> files.stream().anyMatch(f -> PropertyValues.isPlaceholder(f.value(key, ""))))
        .map("The files leave %s open; its default is assumed."::formatted)
        .toList();
  }

  /** Returns what is assumed of the containers that read files. */
  static List<String> ofContainers(List<PropertyLines> files, Release release) {
    List<String> assumed = new ArrayList<>();
    Set<String> changed = new TreeSet<>();
    for (PropertyLines file : files) {
      file.pods().stream()
          .map(BrokerPods::launch)
          .filter(
              launch ->
                  file.entries().stream().allMatch(entry -> entry.line() == 0)
                      && launch.image().sample(launch.file()).isPresent())
          .forEach(
              launch ->
                  assumed.add(
                      "%s is assumed to be the file that Apache ships.".formatted(launch.file())));
      if (file.pods().stream().anyMatch(pods -> pods.launch().isGuess())) {
        assumed.add(
            "By its name, %s is assumed to be the file that is read.".formatted(file.name()));
      }
      file.pods().stream()
          .filter(pods -> pods.launch().start() == BrokerLaunch.Start.SCRIPT)
          .forEach(pods -> changed.addAll(pods.changes(file).keySet()));
    }
    if (!changed.isEmpty()) {
      assumed.add(
          "A start script is assumed to set %s as the pods' manifests say."
              .formatted(String.join(", ", changed)));
    }
    if (!release.version().isEmpty()) {
      imageVersions(files)
          .filter(version -> !version.equals(release.version()))
          .map(
              version ->
                  "Your image has RocketMQ %s, which is assumed to behave as %s does; the system rocketmq:%s is yours."
                      .formatted(version, release.version(), version))
          .forEach(assumed::add);
    }
    return assumed;
  }

  /** Returns the releases in the images of the brokers. */
  static Stream<String> imageVersions(List<PropertyLines> files) {
    return files.stream()
        .filter(file -> file.kind() == ServerKind.BROKER)
        .flatMap(file -> file.pods().stream())
        .map(pods -> pods.launch().image().version())
        .filter(version -> !version.isEmpty())
        .distinct();
  }
}
