package org.ordeal.campaigns.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ordeal.campaigns.matrix.MatrixDirectory;
import org.ordeal.model.failure.UsageException;
import org.ordeal.model.run.AuditInfo;
import org.ordeal.model.run.RunInfo;
import org.ordeal.model.store.RunDirectory;

/** A run directory, and what was run in it. The gate never reads its {@code results.json}. */
record StoredRun(Path path, RunInfo info) {

  /** Returns the runs at or below some directories. An audit judges no build, and is none. */
  static List<StoredRun> below(List<Path> paths) {
    return holding("run.json", paths)
        .map(directory -> new StoredRun(directory, RunDirectory.existing(directory).info()))
        .filter(run -> !run.info().runtime().equals(AuditInfo.RUNTIME))
        .toList();
  }

  /**
   * Returns every directory with a file at or below some, however deep, in order of their paths; of
   * a matrix's directory, its {@link MatrixDirectory#evidence}. Runs of mutants and known bugs,
   * whose directories lie in the store, are left out.
   *
   * @throws UsageException if a directory does not exist or holds no run
   */
  static Stream<Path> holding(String file, List<Path> paths) {
    TreeSet<Path> directories = new TreeSet<>();
    for (Path path : paths) {
      if (!Files.isDirectory(path)) {
        throw new UsageException("There is no run at %s.".formatted(path));
      }
      Set<Path> found = new TreeSet<>();
      try {
        find(path.toRealPath(), file.equals("run.json"), found);
      } catch (IOException e) {
        throw new UsageException("Cannot read the runs of %s: %s.".formatted(path, e), e);
      }
      if (found.stream().noneMatch(directory -> Files.exists(directory.resolve("run.json")))) {
        throw new UsageException("There is no run at or below %s.".formatted(path));
      }
      directories.addAll(found);
    }
    return directories.stream().filter(directory -> Files.exists(directory.resolve(file)));
  }

  private static void find(Path directory, boolean runs, Set<Path> found) throws IOException {
    found.add(directory);
    if (Files.exists(directory.resolve("run.json"))) {
      return; // what is below are the stores of its brokers
    }
    MatrixDirectory matrix = new MatrixDirectory(directory);
    if (runs && Files.isDirectory(directory.resolve("entries")) && matrix.plan().isPresent()) {
      if (matrix.runs().isEmpty()) {
        throw new UsageException("The matrix %s has no run yet.".formatted(directory));
      }
      for (Path run : matrix.evidence()) {
        found.add(run.toRealPath());
      }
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
      find(next, runs, found);
    }
  }

  /**
   * Returns whether {@code ordeal reproduce} or {@code ordeal dev detect} keeps its runs here. The
   * name alone does not tell: a user's directory of failed runs may have the same name.
   */
  private static boolean brokenOnPurpose(Path directory) {
    return switch (directory.getFileName().toString()) {
      case RunDirectory.KNOWN_BUGS -> Files.exists(directory.resolveSibling("known-bugs.json"));
      case RunDirectory.DETECTION -> Files.isDirectory(directory.resolve("trials"));
      default -> false;
    };
  }

  /** Returns whether the run is of a system; {@code rocketmq} stands for each of its versions. */
  boolean isOf(String system) {
    return system.isEmpty() || (info.system() + ":").startsWith(system + ":");
  }
}
