package org.ordeal.campaigns.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.campaigns.matrix.MatrixDirectory;
import org.ordeal.checks.CheckBudget;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.Results;
import org.ordeal.history.Verdict;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;
import org.ordeal.verdict.Judge;
import org.ordeal.verdict.promise.Excuses;

/**
 * A run as a gate sees it.
 *
 * @param path its directory
 * @param info what was run
 * @param results what was found
 */
record StoredRun(Path path, RunInfo info, Results results) {

  /**
   * Returns every run at or below the given directories, however deep, in order of their paths; of
   * a matrix's directory, those that its entries stand for. A copy of a run is left out, and so are
   * runs of mutants and known bugs, whose directories lie in the store.
   *
   * @throws UsageException if one does not exist, holds no run, or holds one without results, or if
   *     a copy of a run or a verdict was changed
   */
  static List<StoredRun> below(List<Path> paths) {
    TreeSet<Path> directories = new TreeSet<>();
    for (Path path : paths) {
      if (!Files.isDirectory(path)) {
        throw new UsageException("There is no run at %s.".formatted(path));
      }
      int before = directories.size();
      MatrixDirectory matrix = new MatrixDirectory(path);
      if (matrix.plan().isPresent()) {
        directories.addAll(matrixRuns(matrix));
        continue;
      }
      try {
        find(path.toRealPath(), directories);
      } catch (IOException e) {
        throw new UsageException("Cannot read %s: %s.".formatted(path, e), e);
      }
      if (directories.size() == before) {
        throw new UsageException("There is no run at or below %s.".formatted(path));
      }
    }
    List<StoredRun> runs = new ArrayList<>();
    Map<RunInfo, StoredRun> seen = new HashMap<>();
    for (Path directory : directories) {
      RunDirectory run = RunDirectory.existing(directory);
      if (run.info().runtime().equals(AuditInfo.RUNTIME)) {
        continue; // an audit judges somebody's cluster, not a build
      }
      if (!Files.exists(run.results())) {
        throw new UsageException(
            "The run %s was ended before it had results; run it again, or leave it out."
                .formatted(directory));
      }
      StoredRun stored = new StoredRun(directory, run.info(), run.readResults());
      stored.checkResults();
      StoredRun copy = seen.putIfAbsent(stored.info(), stored);
      if (copy == null) {
        runs.add(stored);
      } else if (!copy.results().equals(stored.results())) {
        throw new UsageException(
            "%s and %s are copies of one run with different results: one of them was changed. Leave it out."
                .formatted(copy.path(), directory));
      }
    }
    return runs;
  }

  private static void find(Path directory, Set<Path> found) throws IOException {
    if (Files.exists(directory.resolve("run.json"))) {
      found.add(directory); // what is below are the stores of its brokers
      return;
    }
    MatrixDirectory matrix = new MatrixDirectory(directory);
    if (Files.isDirectory(directory.resolve("entries")) && matrix.plan().isPresent()) {
      found.addAll(matrixRuns(matrix));
      return;
    }
    List<Path> below;
    try (Stream<Path> files = Files.list(directory)) {
      below =
          files
              .filter(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
              .filter(file -> !brokenOnPurpose(file))
              .toList();
    }
    for (Path next : below) {
      find(next, found);
    }
  }

  /**
   * Returns whether {@code ordeal reproduce} or {@code ordeal detect} keeps its runs here. The name
   * alone does not tell: a user's directory of failed runs may have the same name.
   */
  private static boolean brokenOnPurpose(Path directory) {
    return switch (directory.getFileName().toString()) {
      case RunDirectory.KNOWN_BUGS -> Files.exists(directory.resolveSibling("known-bugs.json"));
      case RunDirectory.DETECTION -> Files.isDirectory(directory.resolve("trials"));
      default -> false;
    };
  }

  /** Returns the real paths of the runs that count in the matrix. */
  private static List<Path> matrixRuns(MatrixDirectory matrix) {
    List<Path> runs = new ArrayList<>();
    for (Path run : matrix.runs()) {
      try {
        runs.add(run.toRealPath());
      } catch (IOException gone) {
        throw new UsageException(
            "The matrix %s counts the run %s, which is not there.".formatted(matrix.path(), run),
            gone);
      }
    }
    if (runs.isEmpty()) {
      throw new UsageException("The matrix %s has no run yet.".formatted(matrix.path()));
    }
    return runs;
  }

  /** Returns the run as its history is judged now; one without a history keeps its results. */
  StoredRun judged() {
    RunDirectory run = new RunDirectory(path);
    return Files.exists(run.history())
        ? new StoredRun(path, info, Judge.of(run).judge(CheckBudget.standard()))
        : this;
  }

  /** Returns whether a demand is about this run. */
  boolean in(Policy.Scope scope) {
    return fits(scope.workload(), info.workload())
        && (scope.system() == null || of(scope.system()))
        && fits(scope.topology(), info.topology())
        && fits(scope.flush(), info.flush())
        && fits(scope.runtime(), info.runtime())
        && scope.faults().stream().allMatch(this::planned);
  }

  private static <T> boolean fits(@Nullable T wanted, T found) {
    return wanted == null || wanted.equals(found);
  }

  /** Returns whether the run is of a system; {@code rocketmq} stands for each of its versions. */
  boolean of(String wanted) {
    return wanted.isEmpty()
        || wanted.equals(info.system())
        || info.system().startsWith(wanted + ":");
  }

  Excuses excuses() {
    return Excuses.of(info);
  }

  /** Returns whether the run would have failed by the loss of an acknowledged message. */
  boolean promisesToKeep() {
    Excuses excuses = excuses();
    return info.criteria().promise().keeps()
        && results.checks().keySet().stream().noneMatch(excuses::waivesLosses);
  }

  /**
   * Refuses results that no run ends with, such as a pass that lost what it had promised to keep.
   *
   * @throws UsageException where somebody changed the file
   */
  private void checkResults() {
    long missing = results.messages().lost() + results.messages().unreadable();
    boolean sound =
        results.failures().isEmpty()
            && results.doubts().isEmpty()
            && results.checks().values().stream().allMatch(c -> c.verdict() == Verdict.PASS)
            && (missing == 0 || !info.criteria().promise().keeps());
    if (results.verdict() == Verdict.PASS && !sound) {
      throw new UsageException(
          "The results of %s contradict themselves: they say pass, and name %s. Run it again, or leave it out."
              .formatted(
                  path,
                  missing > 0
                      ? missing + " missing messages"
                      : "failures, checks that did not pass or reasons to doubt"));
    }
  }

  /** Returns the promise of a run that does not promise to keep messages, in a sentence. */
  String weakPromise() {
    return info.criteria().promise().keeps()
        ? "%s never promised to keep what the workload %s reads."
            .formatted(info.system(), info.workload())
        : info.promise();
  }

  /**
   * Returns whether the run would have passed if only what is documented of its configuration had
   * been required of it.
   */
  boolean passesAsDocumented() {
    return Judge.passesAsDocumented(info, results);
  }

  private boolean planned(String fault) {
    return results.faults().stream().anyMatch(record -> named(record, fault));
  }

  /** Returns whether a fault, {@code name} or {@code name:target}, was in force with evidence. */
  boolean hadFault(String fault) {
    return results.faults().stream().anyMatch(record -> named(record, fault) && record.took());
  }

  private static boolean named(FaultRecord record, String fault) {
    return fault.equals(record.fault()) || fault.equals(record.fault() + ":" + record.target());
  }
}
