package org.ordeal.cluster.systems;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.FileTree;

/**
 * The files of an unpacked release that can change what its servers do.
 *
 * <p>Apache's start script has the class path {@code .:conf:lib/*}. Ordeal starts the servers
 * itself, with the jars alone. So code that the script would load from elsewhere is refused. Other
 * code and changed scripts belong to the digest, and are named as unused.
 */
final class ReleaseFolder {
  private static final int MAX_NAMED = 5;
  private static final int MAX_DEPTH = 16;

  private final Path root;
  private final ReleaseJars lib;
  private final Map<String, String> configuration = new TreeMap<>();
  private final List<Path> binaryConfiguration = new ArrayList<>();
  private final List<Path> changedScripts = new ArrayList<>();

  /** Jars and classes that are not on the class path. */
  private final List<Path> otherCode = new ArrayList<>();

  private ReleaseFolder(Path root, ReleaseJars lib) {
    this.root = root;
    this.lib = lib;
  }

  /**
   * Reads a release.
   *
   * @throws UsageException if {@code conf/} or {@code bin/} cannot be read
   */
  static ReleaseFolder of(Path root, ReleaseJars lib) {
    ReleaseFolder folder = new ReleaseFolder(root, lib);
    try {
      folder.readConfiguration();
      folder.findChangedScripts();
      folder.findOtherCode();
    } catch (IOException | UncheckedIOException e) {
      throw new UsageException("The folder %s could not be read: %s.".formatted(root, e), e);
    }
    return folder;
  }

  private List<Path> files(String folder) throws IOException {
    Path path = root.resolve(folder);
    return Files.isDirectory(path)
        ? FileTree.files(path, FileVisitOption.FOLLOW_LINKS).stream().sorted().toList()
        : List.of();
  }

  private void readConfiguration() throws IOException {
    for (Path file : files("conf")) {
      try {
        configuration.put(root.relativize(file).toString(), Files.readString(file));
      } catch (CharacterCodingException binary) {
        binaryConfiguration.add(file);
      }
    }
  }

  /** Apache's own scripts stay out of the digest: a release is one build with and without them. */
  private void findChangedScripts() throws IOException {
    List<String> apache =
        Resources.readLines(Resources.getResource(getClass(), "apache-scripts.txt"), UTF_8);
    for (Path file : files("bin")) {
      String text = Files.readString(file, ISO_8859_1).replace("\r\n", "\n");
      var hash = Hashing.sha256().hashString(text, ISO_8859_1);
      if (!apache.contains("%s %.16s".formatted(root.relativize(file), hash))) {
        changedScripts.add(file);
      }
    }
  }

  private void findOtherCode() throws IOException {
    Files.walkFileTree(
        root,
        Set.of(FileVisitOption.FOLLOW_LINKS),
        MAX_DEPTH,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            boolean code = ReleaseJars.isJar(file) || JarIndex.isClass(file.toString());
            if (code && attributes.isRegularFile() && !lib.jars().contains(file)) {
              otherCode.add(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE; // such as the store of a broker of another user
          }
        });
    otherCode.sort(null);
  }

  /**
   * Returns the text files below {@code conf/}. Each node gets a copy, since brokers write there.
   */
  Map<String, String> configuration() {
    return configuration;
  }

  /** Returns the SHA-256 over the jars, {@code conf/} and the unused files. */
  String digest() {
    List<Path> unused =
        Stream.of(binaryConfiguration, changedScripts, otherCode).flatMap(List::stream).toList();
    List<Path> files = new ArrayList<>(lib.jars());
    lib.orderFile().ifPresent(files::add);
    configuration.keySet().forEach(name -> files.add(root.resolve(name)));
    files.addAll(unused);
    // A jar that moves out of lib/ keeps its name and its bytes.
    return Digests.of(
        files, unused.stream().map(file -> root.relativize(file) + "\n").collect(joining()));
  }

  /** Returns a phrase for each kind of file that no run uses. */
  List<String> unused() {
    List<String> phrases = new ArrayList<>();
    if (Files.isDirectory(root.resolve("bin"))) {
      phrases.add(
          "the start scripts in bin/, since Ordeal starts the servers itself"
              + (changedScripts.isEmpty()
                  ? ""
                  : "; these differ from Apache's: " + names(changedScripts)));
    }
    if (!otherCode.isEmpty()) {
      phrases.add("code that is not on the class path: " + names(otherCode));
    }
    if (!binaryConfiguration.isEmpty()) {
      phrases.add("files of conf/ that are not UTF-8 text: " + names(binaryConfiguration));
    }
    return phrases;
  }

  private String names(List<Path> files) {
    int more = files.size() - MAX_NAMED;
    return files.stream()
        .limit(MAX_NAMED)
        .map(file -> root.relativize(file).toString())
        .collect(joining(", ", "", more > 0 ? " and %d more".formatted(more) : ""));
  }

  /**
   * Checks that Apache's start script would load the same code as Ordeal.
   *
   * @throws UsageException if it might load other code
   */
  void requireCodeOnlyInJars() {
    List<JarIndex> indexes = lib.jars().stream().map(JarIndex::of).toList();
    Optional<String> problem =
        lib.conflict(indexes).or(() -> looseFile(indexes)).or(() -> linkedCode(indexes));
    if (problem.isPresent()) {
      throw new UsageException(problem.get());
    }
  }

  private Optional<String> looseFile(List<JarIndex> indexes) {
    return Stream.of(
            otherCode.stream(),
            binaryConfiguration.stream(),
            configuration.keySet().stream().map(root::resolve))
        .flatMap(files -> files)
        .filter(file -> comesBeforeJars(file, indexes))
        .findFirst()
        .map(
            "Apache's start script would load %s before lib/, and Ordeal loads only jars. Pack such files into a jar like lib/0-patch.jar, or delete them."
                ::formatted);
  }

  private boolean comesBeforeJars(Path file, List<JarIndex> indexes) {
    Path conf = root.resolve("conf");
    if (file.startsWith(conf)) {
      String name = conf.relativize(file).toString();
      // Apache's conf/ repeats the log settings of the jars.
      return JarIndex.isClass(name)
          || name.startsWith("META-INF/services/")
          || (!name.contains("logback") && inAny(indexes, name));
    }
    // The "." of the class path: people start the script in either folder.
    return Stream.of(root, root.resolve("bin"))
        .anyMatch(start -> inAny(indexes, start.relativize(file).toString()));
  }

  private static boolean inAny(List<JarIndex> indexes, String name) {
    return indexes.stream().anyMatch(index -> index.checksums().containsKey(name));
  }

  private Optional<String> linkedCode(List<JarIndex> indexes) {
    for (JarIndex index : indexes) {
      for (Path linked : index.linked()) {
        if (addsCode(linked)) {
          return Optional.of(
              "The manifest of %s adds %s to the class path. Move that code into a jar of lib/."
                  .formatted(index.jar(), linked));
        }
      }
    }
    return Optional.empty();
  }

  private boolean addsCode(Path linked) {
    if (!Files.isDirectory(linked)) {
      return Files.exists(linked) && !lib.jars().contains(linked);
    }
    return !linked.startsWith(root)
        || otherCode.stream()
            .anyMatch(file -> file.startsWith(linked) && JarIndex.isClass(file.toString()));
  }
}
