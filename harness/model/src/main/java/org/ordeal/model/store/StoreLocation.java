package org.ordeal.model.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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

  /**
   * Each command that writes into a store leaves one of these at most {@link #DEPTH} levels down.
   */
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
          "explore-shards");

  private static final int DEPTH = 8;

  /**
   * The files that a summary replaces in a store, each with a text near the top of Ordeal's own.
   */
  private static final Map<String, String> SUMMARY =
      Map.of(
          "index.html", "href=\"summary.css\"",
          "summary.md", "## Ordeal",
          "junit.xml", "<testsuite name=\"ordeal");

  private static final int TOP_BYTES = 1 << 16;

  private StoreLocation() {}

  /**
   * Returns the store of a command that names none: {@code store} in the working directory, or
   * {@code ordeal-store} if that name is taken by other files. Results stay where they are.
   *
   * @throws UsageException if the store has results and a page of the user's
   */
  public static Path byDefault(Path workingDirectory) {
    Path usual = workingDirectory.resolve(USUAL);
    Path substitute = workingDirectory.resolve(SUBSTITUTE);
    if (Files.isRegularFile(usual) || foreignFile(usual).isPresent()) {
      return substitute;
    }
    try (Stream<Path> files =
        Files.exists(usual) ? Files.walk(usual.resolve("."), DEPTH) : Stream.empty()) {
      if (isOwnSummary(usual, "index.html")
          || files.anyMatch(file -> OWN.contains(String.valueOf(file.getFileName())))) {
        return checked(usual);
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
    // A store that was pruned to nothing keeps its folders and its link.
    try (Stream<Path> files = Files.walk(folder.resolve("."), DEPTH)) {
      return !RunDirectory.leadsToTry(folder.resolve("latest"))
          && files
              .filter(Files::isRegularFile)
              .anyMatch(file -> !String.valueOf(file.getFileName()).startsWith("."));
    }
  }

  /**
   * Returns a store that the user has named.
   *
   * @throws UsageException if the folder has sources, a broker's data, or a file of the user's that
   *     a summary would replace
   */
  public static Path checked(Path store) {
    Optional<String> foreign = foreignFile(store);
    if (foreign.isPresent()) {
      throw new UsageException(
          "%s cannot be the --store: it has %s, so it holds sources or a broker's data. Name a folder for Ordeal's results alone, such as %s."
              .formatted(store, foreign.get(), SUBSTITUTE));
    }
    for (String name : new TreeSet<>(SUMMARY.keySet())) {
      if (store.resolve(name).toFile().length() > 0 && !isOwnSummary(store, name)) {
        throw new UsageException(
            "%s cannot be the --store: Ordeal would replace its %s, which Ordeal did not write. Move that file, or name a folder for Ordeal's results alone, such as %s."
                .formatted(store, name, SUBSTITUTE));
      }
    }
    return store;
  }

  private static boolean isOwnSummary(Path folder, String name) {
    try (InputStream file = Files.newInputStream(folder.resolve(name))) {
      return new String(file.readNBytes(TOP_BYTES), UTF_8).contains(SUMMARY.get(name));
    } catch (IOException absentOrUnreadable) {
      return false;
    }
  }

  private static Optional<String> foreignFile(Path folder) {
    return FOREIGN.stream().sorted().filter(name -> Files.exists(folder.resolve(name))).findFirst();
  }
}
