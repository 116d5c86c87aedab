package org.ordeal.cluster.systems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.runtime.Machine;
import org.ordeal.model.failure.UsageException;

/**
 * The options of Maven's command line that decide where artifacts come from.
 *
 * @param globalSettings null if Maven is not installed
 * @param profiles as {@code -P} takes them, one by one
 * @param properties those of {@code -D}
 */
record MavenOptions(
    Path userSettings,
    @Nullable Path globalSettings,
    boolean offline,
    List<String> profiles,
    Map<String, String> properties) {

  /** Replaces Maven's own variable. The Maven plugin writes one word on each line. */
  private static final String VARIABLE = "ORDEAL_MAVEN_ARGS";

  /**
   * Returns the options in {@value #VARIABLE}, or else in {@code MAVEN_ARGS}. Skips other options.
   *
   * @throws UsageException if they name a file of settings that does not exist
   */
  static MavenOptions of(Map<String, String> environment) {
    String text = environment.getOrDefault(VARIABLE, environment.getOrDefault("MAVEN_ARGS", ""));
    Iterator<String> words = List.of(text.split(text.endsWith("\n") ? "\n" : "\\s+")).iterator();
    Path user = userFolder().resolve("settings.xml");
    Path global =
        installation(environment).map(home -> home.resolve("conf/settings.xml")).orElse(null);
    boolean offline = false;
    List<String> profiles = new ArrayList<>();
    Map<String, String> properties = new TreeMap<>();
    while (words.hasNext()) {
      String[] option = split(words.next());
      switch (option[0]) {
        case "-s", "--settings" -> user = existing(value(option, words));
        case "-gs", "--global-settings" -> global = existing(value(option, words));
        case "-o", "--offline" -> offline = true;
        case "-P", "--activate-profiles" ->
            profiles.addAll(List.of(value(option, words).split(",")));
        case "-D", "--define" -> {
          String[] property = value(option, words).split("=", 2);
          properties.put(property[0], property.length == 2 ? property[1] : "true");
        }
        default -> {}
      }
    }
    return new MavenOptions(user, global, offline, profiles, properties);
  }

  /** Splits a word into an option and the value that is attached to it, if any. */
  private static String[] split(String word) {
    return word.matches("-[DP].+")
        ? new String[] {word.substring(0, 2), word.substring(2)}
        : word.split("=", 2);
  }

  private static String value(String[] option, Iterator<String> words) {
    if (option.length == 1 && !words.hasNext()) {
      throw new UsageException("Maven's option %s lacks its value.".formatted(option[0]));
    }
    return option.length == 2 ? option[1] : words.next();
  }

  private static Path existing(String file) {
    if (!Files.isRegularFile(Path.of(file))) {
      throw new UsageException("Maven's settings %s do not exist.".formatted(file));
    }
    return Path.of(file).toAbsolutePath();
  }

  /** Returns the folder that Maven uses, which ignores HOME; the one in HOME if there is none. */
  static Path userFolder() {
    Path mavens = Path.of(System.getProperty("user.home"), ".m2");
    return Files.isDirectory(mavens) ? mavens : Machine.home().resolve(".m2");
  }

  private static Optional<Path> installation(Map<String, String> environment) {
    return Stream.of("MAVEN_HOME", "M2_HOME")
        .map(name -> environment.getOrDefault(name, ""))
        .filter(home -> !home.isBlank())
        .map(Path::of)
        .findFirst()
        .or(() -> Machine.program("mvn").flatMap(MavenOptions::installationOf));
  }

  private static Optional<Path> installationOf(Path program) {
    try {
      return Optional.of(program.toRealPath().resolve("../..").normalize());
    } catch (IOException brokenLink) {
      return Optional.empty();
    }
  }

  /** Returns a text that changes with what decides where the local repository is. */
  String fingerprint() {
    String local = "maven.repo.local";
    return Stream.of(userSettings, globalSettings)
            .map(file -> file == null ? "" : file + " " + file.toFile().lastModified())
            .toList()
        + properties.getOrDefault(local, System.getProperty(local, ""));
  }
}
