package org.ordeal.model.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Labeled;
import org.ordeal.model.failure.UsageException;
import tools.jackson.databind.JsonNode;

/**
 * A finished run, exploration or comparison of a store, and what pruning takes of it.
 *
 * <p>Pruning leaves alone a run without results, which may be going on; an audit, whose ledger is
 * read later; and a run that the user has renamed. It follows no links.
 *
 * @param verdict {@code fail} also where the results do not tell
 * @param indexed whether a ledger, a matrix or a benchmark refers to it; it then loses only the
 *     nodes' files
 */
public record Pruning(Path run, Verdict verdict, boolean indexed) {

  /**
   * Returns what must go so that a number of runs stay: passed runs before inconclusive ones,
   * failed runs last, and of each the oldest first. Changes nothing.
   */
  public static List<Pruning> plan(Path store, int keep) throws IOException {
    List<Pruning> runs = new ArrayList<>();
    find(store, false, runs);
    runs.sort(Comparator.comparing(Pruning::verdict).thenComparing(each -> each.run.getFileName()));
    return List.copyOf(runs.subList(0, Math.max(0, runs.size() - keep)));
  }

  private static void find(Path directory, boolean indexed, List<Pruning> runs) throws IOException {
    Optional<Path> results =
        Stream.of("results.json", "exploration.json", "conformance.json")
            .map(directory::resolve)
            .filter(Files::isRegularFile)
            // Other tools write a results.json, too.
            .filter(file -> !file.endsWith("results.json") || isRun(directory))
            .findFirst();
    if (results.isPresent() && RunDirectory.isStamped(directory)) {
      if (!directory.toRealPath().endsWith(Path.of("audit").resolve(directory.getFileName()))
          && (!indexed || Files.exists(directory.resolve("nodes")))) {
        runs.add(new Pruning(directory, read(results.get()), indexed));
      }
    } else if (!Files.exists(directory.resolve("nodes")) && !isRun(directory)) {
      boolean index =
          indexed
              || directory.endsWith("tries")
              || Stream.of("specs", "entries", "trials")
                  .anyMatch(name -> Files.isDirectory(directory.resolve(name)));
      for (Path below : FileTree.directories(directory)) {
        find(below, index, runs);
      }
    }
  }

  private static boolean isRun(Path directory) {
    return Files.exists(directory.resolve("run.json"));
  }

  private static Verdict read(Path results) {
    try {
      String label = Documents.read(results, JsonNode.class).path("verdict").asString("");
      return Labeled.find(Verdict.values(), label).orElse(Verdict.FAIL);
    } catch (UsageException corrupt) {
      return Verdict.FAIL;
    }
  }

  /** Returns the directory to delete. */
  public Path target() {
    return indexed ? run.resolve("nodes") : run;
  }
}
