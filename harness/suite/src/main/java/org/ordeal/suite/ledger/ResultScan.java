package org.ordeal.suite.ledger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.explore.WalkResult;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.model.store.RunFormat;
import org.ordeal.model.store.Seal;
import org.ordeal.reports.ConformanceReport;

/**
 * The ledgers and results at or below some directories, however deep. The scan follows links, and
 * leaves out the runs of the detection benchmark, which are broken on purpose.
 *
 * @param results the real paths of all directories with a file of a result, complete or not
 * @param searches the directories of searches, whose runs are not among the results
 * @param brokenLinks links that lead nowhere, and so may have led to a failed run
 */
public record ResultScan(
    List<TryLedger> ledgers, List<Path> results, List<Path> searches, List<Path> brokenLinks) {

  /** The folder of a store with the tries of baselines, and a ledger of its own. */
  public static final String BASELINE = "gate-baseline";

  /** The state of a search, which deletes most of its runs and judges the others itself. */
  public static final String SEARCH = "search.json";

  /** Any of these marks a result, so that none hides by losing one file. */
  private static final List<String> MARKS =
      List.of(
          "run.json",
          "evidence.json",
          "history.jsonl",
          "history.jsonl.gz",
          Seal.NAME,
          ExplorationResults.FILE,
          WalkResult.FILE,
          ConformanceReport.FILE);

  /**
   * Scans directories.
   *
   * @throws UsageException if one cannot be read
   */
  public static ResultScan of(List<Path> directories) {
    ResultScan scan =
        new ResultScan(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    Set<Path> visited = new HashSet<>();
    for (Path directory : directories) {
      try {
        scan.visit(directory.toRealPath(), visited);
      } catch (IOException | UncheckedIOException unreadable) {
        throw new UsageException(
            "Cannot read the runs of %s: %s.".formatted(directory, unreadable), unreadable);
      }
    }
    return new ResultScan(
        List.copyOf(scan.ledgers),
        List.copyOf(scan.results),
        List.copyOf(scan.searches),
        List.copyOf(scan.brokenLinks));
  }

  public boolean isEmpty() {
    return ledgers.isEmpty() && results.isEmpty() && searches.isEmpty();
  }

  private void visit(Path directory, Set<Path> visited) throws IOException {
    // The name alone does not tell: a user's folder of failed runs may have the same name.
    boolean brokenOnPurpose =
        directory.endsWith(RunDirectory.DETECTION)
            && Files.isDirectory(directory.resolve("trials"));
    if (!visited.add(directory) || (brokenOnPurpose && visited.size() > 1)) {
      return;
    }
    if (Files.exists(directory.resolve(SEARCH))
        && Files.exists(directory.resolve(TryLedger.FILE))) {
      searches.add(directory);
      return;
    }
    // A result may have been moved into another, or its files copied beside a ledger.
    boolean result = isResult(directory);
    if (result) {
      results.add(directory);
    }
    if (Files.exists(directory.resolve(TryLedger.FILE), LinkOption.NOFOLLOW_LINKS)) {
      ledgers.add(new TryLedger(directory));
    }
    boolean store =
        Stream.of(TryLedger.FILE, "latest")
            .anyMatch(name -> Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS));
    boolean ofOneTry = !store && (result || RunFormat.needsSeal(directory));
    List<Path> children;
    try (Stream<Path> listed = Files.list(directory)) {
      children = listed.sorted().toList();
    }
    for (Path child : children) {
      if (ofOneTry && !isResult(child)) {
        continue; // the files of servers and programs
      }
      if (Files.isDirectory(child)) {
        visit(child.toRealPath(), visited);
      } else if (Files.isSymbolicLink(child) && !Files.exists(child) && !child.endsWith("latest")) {
        brokenLinks.add(child);
      }
    }
  }

  private static boolean isResult(Path directory) {
    return MARKS.stream()
        .anyMatch(name -> Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS));
  }
}
