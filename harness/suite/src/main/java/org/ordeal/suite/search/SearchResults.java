package org.ordeal.suite.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.ledger.ResultScan;

/**
 * What one search has found, or several of one build together. Immutable.
 *
 * @param state its witnesses have absolute directories
 */
public record SearchResults(SearchSubject subject, SearchProgress state) {
  /** From a store to the file of a pod's search: {@code search/shards/1-of-2/search/ID/FILE}. */
  private static final int MAX_DEPTH = 6;

  public static SearchResults of(SearchSubject subject, SearchProgress state, Path directory) {
    return new SearchResults(subject, state.locatedIn(directory.toAbsolutePath()));
  }

  /**
   * Merges all searches in some stores.
   *
   * @throws UsageException if a store has none, or two are of different builds
   */
  public static SearchResults merged(List<Path> stores) {
    Set<Path> directories = new TreeSet<>();
    for (Path store : stores) {
      List<Path> own = searchesIn(store);
      if (own.isEmpty()) {
        throw new UsageException("%s has no results of a search.".formatted(store));
      }
      directories.addAll(own);
    }
    Path first = directories.iterator().next();
    SearchSubject subject = subjectIn(first);
    for (Path other : directories) {
      if (!subjectIn(other).hasBuildsOf(subject)) {
        throw new UsageException(
            "%s and %s cannot be merged: they are of different builds or baselines. Name only the directories of one."
                .formatted(first, other));
      }
    }
    return sum(subject, directories.stream());
  }

  /**
   * Merges the searches of one subject in folders, which may have none, or those of earlier builds.
   */
  public static SearchResults mergedFor(SearchSubject subject, List<Path> folders) {
    return sum(
        subject,
        folders.stream()
            .filter(Files::exists)
            .flatMap(folder -> searchesIn(folder).stream())
            .filter(one -> subjectIn(one).hasBuildsOf(subject)));
  }

  private static SearchResults sum(SearchSubject subject, Stream<Path> directories) {
    return new SearchResults(
        subject,
        directories
            .map(
                one ->
                    Documents.read(one.resolve(ResultScan.SEARCH), SearchProgress.class)
                        .locatedIn(one))
            .reduce(SearchProgress.NEW, SearchProgress::merged));
  }

  private static SearchSubject subjectIn(Path directory) {
    return Documents.read(directory.resolve(SearchSubject.FILE), SearchSubject.class);
  }

  private static List<Path> searchesIn(Path store) {
    try (Stream<Path> found =
        Files.find(store.toRealPath(), MAX_DEPTH, (file, _) -> file.endsWith(ResultScan.SEARCH))) {
      return found.map(file -> file.resolveSibling("")).toList();
    } catch (NoSuchFileException absent) {
      throw new UsageException("%s does not exist.".formatted(store), absent);
    } catch (IOException | UncheckedIOException unreadable) {
      throw new UsageException(
          "Cannot read the searches of %s: %s.".formatted(store, unreadable), unreadable);
    }
  }

  /** Returns the switches that changed code reads, and that no trial has set. */
  public List<String> unsetSwitches() {
    return subject.changedSwitches().stream()
        .filter(name -> !state.settings().contains(name))
        .toList();
  }
}
