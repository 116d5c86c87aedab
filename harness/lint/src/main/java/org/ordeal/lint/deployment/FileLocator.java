package org.ordeal.lint.deployment;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.lint.container.BrokerLaunch;
import org.ordeal.lint.container.FileMount;
import org.ordeal.lint.deployment.Manifest.Embedded;
import org.ordeal.lint.deployment.Manifest.Reader;
import org.ordeal.model.configuration.KnownKeys.ServerKind;

/** Finds out which of the given files a container reads. For one reading, by one thread. */
final class FileLocator {

  /**
   * A file and where it is.
   *
   * @param manifest null for a file on disk
   * @param source as a {@link FileMount} names it
   */
  record LocatedFile(@Nullable Manifest manifest, String source, PropertyLines file) {
    boolean isMountedBy(Reader reader) {
      return reader.sources().stream().anyMatch(mounted -> FileMount.isWithin(source, mounted));
    }
  }

  private final List<Manifest> manifests;
  private final List<LocatedFile> known = new ArrayList<>();

  /** Creates a locator on a live view of the manifests. */
  FileLocator(List<Manifest> manifests) {
    this.manifests = manifests;
  }

  void add(LocatedFile located) {
    known.add(located);
  }

  Stream<LocatedFile> stream() {
    return known.stream();
  }

  boolean has(String source) {
    return known.stream().anyMatch(located -> located.source.equals(source));
  }

  /** Finds the source of the file that {@code -c} names; it is empty where it is not known. */
  static Optional<String> named(Reader reader) {
    String file = reader.pods().launch().file();
    return reader.mounts().stream()
        .filter(mount -> !file.isEmpty() && mount.sourceOf(file).isPresent())
        .max(Comparator.comparingInt(mount -> mount.target().length()))
        .flatMap(mount -> mount.sourceOf(file));
  }

  /** Returns the brokers' files that pods may read; prefers the nearest, then the named files. */
  List<LocatedFile> read(Reader reader) {
    Manifest manifest = reader.manifest();
    List<LocatedFile> brokers =
        known.stream().filter(p -> p.file.kind() == ServerKind.BROKER).toList();
    List<LocatedFile> read =
        brokers.stream().filter(located -> located.isMountedBy(reader)).toList();
    Optional<String> named = named(reader).filter(FileLocator::isKnown);
    if (named.isPresent() && !isMissing(named.get(), reader)) {
      read = read.stream().filter(located -> located.source.equals(named.get())).toList();
    }
    if (read.isEmpty()) {
      return copied(reader, brokers);
    }
    read = prefer(read, located -> located.manifest != null && located.manifest.isBeside(manifest));
    read = prefer(read, located -> manifest.equals(located.manifest));
    return prefer(
        read,
        located -> {
          String name = "(?<![\\w.-])" + Pattern.quote(lastName(located.source)) + "(?![\\w.-])";
          return reader.hints().stream().anyMatch(Pattern.compile(name).asPredicate());
        });
  }

  /** Returns how pods are launched with one of the files that they may {@link #read}. */
  BrokerLaunch launch(Reader reader, LocatedFile located) {
    BrokerLaunch launch = reader.pods().launch();
    boolean mounted = located.isMountedBy(reader);
    // A custom image may have been built with a copy of a file that is not mounted.
    boolean missed =
        named(reader)
            .map(source -> source.isEmpty() ? mounted : isMissing(source, reader))
            .orElse(!launch.file().isEmpty() && (mounted || launch.image().isApaches()));
    if (missed) {
      return launch.ofOtherFile();
    }
    return mounted ? launch : launch.guessed();
  }

  private static boolean isKnown(String source) {
    return !source.isEmpty() && !source.equals(FileMount.ANY);
  }

  /** Returns whether a ConfigMap or the folder of a Compose file was given, and lacks a file. */
  private boolean isMissing(String source, Reader reader) {
    if (source.startsWith("/")) {
      return isBelow(source, reader) && !Files.exists(Path.of(source));
    }
    List<String> files =
        manifests.stream().flatMap(m -> m.embedded.stream()).map(Embedded::source).toList();
    String map = source.replaceFirst("/.*", "/");
    return isKnown(source)
        && !files.contains(source)
        && files.stream().anyMatch(file -> file.startsWith(map));
  }

  /**
   * Returns the only file on disk that has the name of a file which was not given: in a directory
   * of a server, in a ConfigMap that is made by hand, or in an image.
   */
  private List<LocatedFile> copied(Reader reader, List<LocatedFile> brokers) {
    String named = named(reader).filter(FileLocator::isKnown).orElse(reader.pods().launch().file());
    List<String> absent =
        Stream.concat(Stream.of(named), reader.sources().stream().filter(s -> s.startsWith("/")))
            .filter(source -> !has(source))
            .map(FileLocator::lastName)
            .toList();
    List<LocatedFile> alike =
        prefer(
            brokers.stream()
                .filter(
                    located ->
                        located.manifest == null && absent.contains(lastName(located.source)))
                .filter(located -> !reader.pods().inCompose() || isBelow(located.source, reader))
                .filter(
                    located ->
                        manifests.stream()
                            .flatMap(manifest -> manifest.readers.stream())
                            .noneMatch(
                                other -> !other.equals(reader) && located.isMountedBy(other)))
                .toList(),
            located -> isBelow(located.source, reader));
    return alike.size() == 1 ? alike : List.of();
  }

  private static boolean isBelow(String path, Reader reader) {
    Path manifest = Path.of(reader.pods().manifest()).toAbsolutePath().normalize();
    return Path.of(path).startsWith(manifest.resolveSibling(""));
  }

  private static String lastName(String source) {
    return source.substring(source.lastIndexOf('/') + 1);
  }

  private static List<LocatedFile> prefer(List<LocatedFile> known, Predicate<LocatedFile> better) {
    return known.stream().anyMatch(better) ? known.stream().filter(better).toList() : known;
  }
}
