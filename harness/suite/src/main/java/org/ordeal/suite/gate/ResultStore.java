package org.ordeal.suite.gate;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.explore.results.ExplorationResults;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.store.Documents;
import org.ordeal.model.store.FileTree;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.reports.ConformanceReport;
import org.ordeal.suite.gate.Build.Provenance;

/**
 * The results at or below some directories, however deep, in order of their paths.
 *
 * @param runs without audits, which judge no build, and without runs of mutants and known bugs,
 *     which are broken on purpose
 * @param candidates for each store, the last build that a gate has begun to test
 * @param baselines the directories that {@link Work} for a baseline has filled; not searched
 */
record ResultStore(
    List<StoredRun> runs,
    Map<Path, ExplorationResults> explorations,
    Map<Path, ConformanceReport> conformance,
    Map<Path, Provenance> candidates,
    List<Path> baselines) {

  static final String BASELINE = "gate-baseline";
  private static final String RUN = "run.json";

  /**
   * Reads directories.
   *
   * @throws UsageException if one does not exist, or has a corrupt document
   */
  static ResultStore below(List<Path> paths) {
    Set<Path> found = new TreeSet<>();
    List<Path> baselines = new ArrayList<>();
    for (Path path : paths) {
      if (!Files.isDirectory(path)) {
        throw new UsageException("There is no run at %s.".formatted(path));
      }
      try {
        find(path.toRealPath(), found, baselines);
      } catch (IOException e) {
        throw new UsageException("Cannot read the runs of %s: %s.".formatted(path, e), e);
      }
    }
    return new ResultStore(
        read(found, RUN, run -> new StoredRun(run, RunDirectory.existing(run).info()))
            .values()
            .stream()
            .filter(run -> !run.info().runtime().equals(AuditInfo.RUNTIME))
            .toList(),
        read(found, ExplorationResults.FILE, ExplorationResults::read),
        read(found, ConformanceReport.FILE, ConformanceReport.class),
        read(found, Provenance.FILE, Provenance.class),
        baselines);
  }

  ResultStore only(Predicate<StoredRun> wanted) {
    return new ResultStore(
        runs.stream().filter(wanted).toList(), explorations, conformance, candidates, baselines);
  }

  /**
   * Returns the provenance of each result and candidate. A running cluster's answers tell no build.
   */
  Stream<Provenance> provenances() {
    return Streams.concat(
        candidates.values().stream(),
        runs.stream().map(StoredRun::provenance),
        explorations.values().stream()
            .map(ExplorationResults::subject)
            .map(one -> new Provenance(one.spec().system(), one.digest(), one.startedAt(), 0)),
        conformance.values().stream()
            .filter(one -> !one.build().isEmpty())
            .map(one -> new Provenance(one.system(), digest(one), one.startedAt(), 0)));
  }

  /** Returns the digest of the files that were compared, without that of their settings. */
  static String digest(ConformanceReport report) {
    return report.build().split("\\+", -1)[0];
  }

  boolean isEmpty() {
    return runs.isEmpty() && explorations.isEmpty() && conformance.isEmpty();
  }

  private static <T> Map<Path, T> read(Set<Path> found, String file, Class<T> type) {
    return read(found, file, directory -> Documents.read(directory.resolve(file), type));
  }

  private static <T> Map<Path, T> read(Set<Path> found, String file, Function<Path, T> reader) {
    Map<Path, T> documents = new TreeMap<>();
    found.stream()
        .filter(directory -> Files.exists(directory.resolve(file)))
        .forEach(directory -> documents.put(directory, reader.apply(directory)));
    return documents;
  }

  private static void find(Path directory, Set<Path> found, List<Path> baselines)
      throws IOException {
    found.add(directory);
    if (Files.exists(directory.resolve(RUN))) {
      return; // what is below are the stores of its brokers
    }
    for (Path next : FileTree.directories(directory)) {
      if (next.endsWith(BASELINE)) {
        baselines.add(next);
      } else if (!brokenOnPurpose(next)) {
        find(next, found, baselines);
      }
    }
  }

  /**
   * Returns whether the detection benchmark keeps its runs here. The name alone does not tell: a
   * user's directory of failed runs may have the same name.
   */
  private static boolean brokenOnPurpose(Path directory) {
    return directory.endsWith(RunDirectory.DETECTION)
        && Files.isDirectory(directory.resolve("trials"));
  }
}
