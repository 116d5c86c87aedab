package org.ordeal.suite.search;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ordeal.cluster.systems.LineCoverage;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.store.Documents;
import org.ordeal.suite.ledger.ResultScan;

/**
 * What one search has found, or all its shards together. Immutable.
 *
 * @param state its witnesses have absolute directories
 * @param missingShards the numbers of those that a merge did not find, or found unfinished
 */
public record SearchResults(
    SearchSubject subject, SearchProgress state, List<Integer> missingShards) {
  /** From a store to the file of a pod's search: {@code search/shards/1-of-2/search/ID/FILE}. */
  private static final int MAX_DEPTH = 6;

  public static SearchResults of(SearchSubject subject, SearchProgress state, Path directory) {
    return new SearchResults(subject, state.locatedIn(directory.toAbsolutePath()), List.of());
  }

  /**
   * Merges the shards of one search.
   *
   * @throws UsageException if a store has none, or two are of different searches
   */
  public static SearchResults merged(List<Path> stores) {
    List<Path> directories = new ArrayList<>();
    for (Path store : stores) {
      if (!directories.addAll(searchesIn(store))) {
        throw new UsageException("%s has no results of a search.".formatted(store));
      }
    }
    SearchSubject subject = subjectIn(directories.getFirst());
    for (Path other : directories) {
      if (!subjectIn(other).search().equals(subject.search())) {
        throw new UsageException(
            "%s and %s cannot be merged: they differ in a build, an option, or the release of Ordeal."
                .formatted(directories.getFirst(), other));
      }
    }
    return sum(subject, directories);
  }

  /**
   * Merges the shards of one search in folders, which may have none, or those of other searches.
   */
  public static SearchResults mergedFor(SearchSubject subject, List<Path> folders) {
    return sum(
        subject,
        folders.stream()
            .filter(Files::exists)
            .flatMap(folder -> searchesIn(folder).stream())
            .filter(one -> subjectIn(one).search().equals(subject.search()))
            .toList());
  }

  /** Of two copies of a shard, the one that got further counts, and the symptoms of both. */
  private static SearchResults sum(SearchSubject subject, List<Path> directories) {
    Map<Integer, Path> shards = new TreeMap<>();
    for (Path one : directories) {
      shards.merge(
          subjectIn(one).shard().number(),
          one,
          BinaryOperator.maxBy(
              Comparator.comparingInt((Path copy) -> stateIn(copy).effort().trials())
                  .thenComparing(copy -> subjectIn(copy).finished())));
    }
    SearchProgress sum =
        shards.values().stream()
            .map(SearchResults::stateIn)
            .reduce(SearchProgress::merged)
            .orElseGet(() -> SearchProgress.before(LineCoverage.NONE));
    return new SearchResults(
        subject,
        directories.stream().map(SearchResults::stateIn).reduce(sum, SearchProgress::withRowsOf),
        IntStream.rangeClosed(1, subject.shard().of())
            .boxed()
            .filter(
                number ->
                    Stream.ofNullable(shards.get(number))
                        .noneMatch(one -> subjectIn(one).finished()))
            .toList());
  }

  private static SearchProgress stateIn(Path directory) {
    return Documents.read(directory.resolve(ResultScan.SEARCH), SearchProgress.class)
        .locatedIn(directory);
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
