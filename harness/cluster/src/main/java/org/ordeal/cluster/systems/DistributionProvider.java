package org.ordeal.cluster.systems;

import com.google.common.collect.Streams;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.cluster.SystemProvider;
import org.ordeal.cluster.SystemUnderTest;
import org.ordeal.cluster.runtime.BrokerJvm;
import org.ordeal.model.configuration.SystemTraits;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;

/** {@code dist:<directory>}: an unpacked binary release of RocketMQ, or of a build of it. */
public final class DistributionProvider implements SystemProvider {

  @Override
  public String usage() {
    return "dist:<directory>";
  }

  @Override
  public String description() {
    return "an unpacked binary release, with its jars in lib/";
  }

  @Override
  public SystemTraits traits(String directory) {
    return SystemTraits.apache("the build of Apache RocketMQ in " + directory, version(directory));
  }

  /** Returns the release that a build comes from, by the name of its broker's jar; else nothing. */
  private static String version(String directory) {
    return Stream.ofNullable(new File(directory, "lib").list())
        .flatMap(Stream::of)
        .map(Pattern.compile("rocketmq-broker-([45]\\.\\d+\\.\\d+).*\\.jar")::matcher)
        .filter(Matcher::matches)
        .map(jar -> jar.group(1))
        .findFirst()
        .orElse("");
  }

  @Override
  public Optional<SystemUnderTest> outline(String argument) {
    return Optional.of(new ApacheSystem(scheme() + ":" + argument, "", List.of()));
  }

  @Override
  public void checkExists(String argument) {
    var _ = resolve(argument, _ -> {});
  }

  @Override
  public SystemUnderTest resolve(String directory, Consumer<String> progress) {
    if (directory.isEmpty()) {
      throw new UsageException("The system 'dist' needs a directory: dist:<directory>.");
    }
    String name = scheme() + ":" + directory;
    return CarriedSystem.or(
        name, () -> release(name, Path.of(directory).toAbsolutePath().normalize()));
  }

  /**
   * Returns the release in a directory.
   *
   * @param name what the system is called
   * @throws UsageException if the directory has no release
   */
  public static SystemUnderTest release(String name, Path directory) {
    Path lib = directory.resolve("lib");
    Path order = lib.resolve("classpath"); // written by the Maven plugin: a name on each line
    List<Path> jars;
    try (Stream<Path> files = Files.list(lib)) {
      jars =
          Files.exists(order)
              ? Files.readAllLines(order).stream().map(lib::resolve).toList()
              : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException e) {
      throw new UsageException(
          "There is no unpacked release in %s: its folder lib/ could not be read (%s)."
              .formatted(directory, e),
          e);
    }
    for (String part : List.of("namesrv", "broker")) {
      if (jars.stream().noneMatch(jar -> String.valueOf(jar.getFileName()).contains(part))) {
        throw new UsageException(
            "The release in %s has no %s jar in its folder lib/.".formatted(directory, part));
      }
    }
    Map<String, String> configuration = configuration(directory);
    Stream<Path> files =
        Streams.concat(
            jars.stream(),
            Stream.of(order).filter(Files::exists),
            configuration.keySet().stream().map(directory::resolve));
    return new ApacheSystem(
        name, BrokerJvm.chosen().qualify(Digests.of(files.toList())), jars, configuration, null);
  }

  /**
   * Returns the text files below {@code conf/}. Each node gets a copy, since brokers write there.
   */
  private static Map<String, String> configuration(Path release) {
    Path conf = release.resolve("conf");
    Map<String, String> texts = new TreeMap<>();
    if (!Files.isDirectory(conf)) {
      return texts;
    }
    try {
      for (Path file : FileTree.files(conf, FileVisitOption.FOLLOW_LINKS)) {
        try {
          texts.put(release.relativize(file).toString(), Files.readString(file));
        } catch (CharacterCodingException binary) {
          // A binary file such as a key store: runs do not use TLS.
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new UsageException("The folder %s could not be read: %s.".formatted(conf, e), e);
    }
    return texts;
  }
}
