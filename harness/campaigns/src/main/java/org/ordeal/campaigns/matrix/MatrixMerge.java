package org.ordeal.campaigns.matrix;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ordeal.campaigns.ResultJournal;
import org.ordeal.model.failure.UsageException;

/** Puts the shares of several machines together. */
final class MatrixMerge {
  private MatrixMerge() {}

  /**
   * Adds the plans and entries of some matrices to a directory. Its own entries count as one more
   * share.
   *
   * @throws UsageException as {@link #plan}; nothing is written then
   */
  static void into(MatrixDirectory target, List<Path> sources) {
    MatrixPlan plan = plan(target, sources);
    ResultJournal<MatrixEntry> journal = target.journal(plan.configuration());
    Set<MatrixEntry> present = new HashSet<>(journal.all().values());
    target.replace(plan);
    for (Path source : sources) {
      new MatrixDirectory(source)
          .journal(plan.configuration())
          .all()
          .forEach(
              (file, entry) -> {
                MatrixEntry moved = entry.seenFrom(absolute(target.path()), absolute(source));
                if (entry.configuration().equals(plan.configuration()) && present.add(moved)) {
                  journal.adopt(file, moved);
                }
              });
    }
  }

  /**
   * Returns the plan of the merged matrix, and writes nothing.
   *
   * @throws UsageException where a source is no matrix, or one of another configuration
   */
  static MatrixPlan plan(MatrixDirectory target, List<Path> sources) {
    List<Path> folders = new ArrayList<>(sources);
    if (target.plan().isPresent()) {
      folders.add(target.path());
    } else if (!target.allEntries().isEmpty()) {
      throw new UsageException(
          "%s holds entries and no plan.json, so that nobody can tell what they are of: give another --store."
              .formatted(target.path()));
    }
    MatrixPlan all = new MatrixDirectory(folders.getFirst()).requirePlan().whole();
    for (Path folder : folders) {
      MatrixPlan plan = new MatrixDirectory(folder).requirePlan();
      if (!plan.measuresAs(all)) {
        throw new UsageException(
            "%s cannot be merged: it is of another configuration (%s) than %s (%s)."
                .formatted(folder, plan.configuration(), folders.getFirst(), all.configuration()));
      }
      all = all.with(plan);
    }
    return all;
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
