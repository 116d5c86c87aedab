package org.ordeal.model.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.model.failure.UsageException;

/**
 * Chooses the folder of Ordeal's results. {@code store} is also the name of a source module of
 * RocketMQ, and of a broker's data in its user's home. Ordeal writes into neither, and prunes
 * neither.
 */
public final class StoreLocation {

  private static final String USUAL = "store";
  private static final String SUBSTITUTE = "ordeal-store";

  /** Names that only a folder of sources or a broker's store has. */
  private static final Set<String> FOREIGN =
      Set.of("pom.xml", "build.gradle", "BUILD.bazel", "src", "commitlog", "consumequeue");

  /** Each command that writes into a store leaves one of these at most four levels down. */
  private static final Set<String> OWN =
      Set.of(
          "run.json",
          RunFormat.FILE,
          "exploration.json",
          "conformance.json",
          "ledger.jsonl",
          "candidate.json",
          "cluster.kind",
          "gate-baseline",
          "shards",
          "explore-shards",
          "entries",
          "trials");

  private StoreLocation() {}

  /**
   * Returns the store of a command that names none: {@code store} in the working directory, or
   * {@code ordeal-store} if that name is taken by other files. Results stay where they are.
   */
  public static Path byDefault(Path workingDirectory) {
    Path usual = workingDirectory.resolve(USUAL);
    Path substitute = workingDirectory.resolve(SUBSTITUTE);
    if (Files.isRegularFile(usual) || foreignFile(usual).isPresent()) {
      return substitute;
    }
    try (Stream<Path> files =
        Files.exists(usual) ? Files.walk(usual.resolve("."), 4) : Stream.empty()) {
      if (files.anyMatch(file -> OWN.contains(String.valueOf(file.getFileName())))) {
        return usual;
      }
      return Files.exists(substitute) || hasOtherFiles(usual) ? substitute : usual;
    } catch (IOException | UncheckedIOException unreadable) {
      return usual; // The command that needs it says what is wrong with it.
    }
  }

  private static boolean hasOtherFiles(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return false;
    }
    // A store that was pruned to nothing keeps its folders, its link and its summary.
    try (Stream<Path> files = Files.walk(folder.resolve("."), 4)) {
      return !Files.isSymbolicLink(folder.resolve("latest"))
          && files
              .filter(Files::isRegularFile)
              .anyMatch(file -> !String.valueOf(file.getFileName()).startsWith("."));
    }
  }

  /**
   * Returns a store that the user has named.
   *
   * @throws UsageException if the folder has sources or a broker's data
   */
  public static Path checked(Path store) {
    Optional<String> foreign = foreignFile(store);
    if (foreign.isPresent()) {
      throw new UsageException(
          "%s cannot be the --store: it has %s, so it holds sources or a broker's data. Name a folder for Ordeal's results alone, such as %s."
              .formatted(store, foreign.get(), SUBSTITUTE));
    }
    return store;
  }

  private static Optional<String> foreignFile(Path folder) {
    return FOREIGN.stream().sorted().filter(name -> Files.exists(folder.resolve(name))).findFirst();
  }
}
