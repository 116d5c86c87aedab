package org.ordeal.campaigns.matrix;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.ordeal.model.failure.UsageException;

/** Puts the shares of several machines together. */
public final class MatrixMerge {

  private static final Comparator<MatrixEntry> BY_HARM =
      Comparator.comparingInt(MatrixMerge::weight)
          .thenComparingInt(MatrixEntry::unrecovered)
          .thenComparingLong(MatrixEntry::lost);

  private MatrixMerge() {}

  /**
   * Merges into a directory. Of several entries of one run the worst is kept: a failure outweighs a
   * pass, and a pass outweighs an inconclusive run; among equal verdicts, more unrecovered nodes
   * are worse, then more lost messages. Entries that the target holds already count as one more
   * share.
   *
   * @throws UsageException where a source is no matrix, or one of another configuration; nothing is
   *     written then
   */
  public static void into(MatrixDirectory target, List<Path> sources) {
    Merged merged = merged(target, sources);
    target.replace(merged.plan());
    merged.entries().forEach(target::put);
  }

  /**
   * Refuses what cannot be merged, and writes nothing.
   *
   * @throws UsageException where a source is no matrix, or one of another configuration
   */
  public static void check(MatrixDirectory target, List<Path> sources) {
    var _ = merged(target, sources);
  }

  private record Merged(MatrixPlan plan, Collection<MatrixEntry> entries) {}

  private static Merged merged(MatrixDirectory target, List<Path> sources) {
    Set<Path> folders = new LinkedHashSet<>();
    sources.forEach(source -> folders.add(absolute(source)));
    if (target.plan().isPresent()) {
      folders.add(absolute(target.path()));
    } else if (!target.allEntries().isEmpty()) {
      throw new UsageException(
          "%s holds entries and no plan.json, so that nobody can tell what they are of: give another --store."
              .formatted(target.path()));
    }
    List<MatrixPlan> plans = new ArrayList<>();
    Map<MatrixRun, MatrixEntry> merged = new LinkedHashMap<>();
    Path base = absolute(target.path());
    for (Path folder : folders) {
      MatrixDirectory source = new MatrixDirectory(folder);
      MatrixPlan plan = source.requirePlan().whole();
      if (!plans.isEmpty() && !plan.measuresAs(plans.getFirst())) {
        throw new UsageException(
            "%s cannot be merged: it is of another configuration (%s) than %s (%s)."
                .formatted(
                    folder,
                    plan.configuration(),
                    folders.iterator().next(),
                    plans.getFirst().configuration()));
      }
      plans.add(plan);
      for (MatrixRun run : plan.runs()) {
        source
            .entry(run, plan.configuration())
            .map(entry -> entry.seenFrom(base, folder))
            .ifPresent(entry -> merged.merge(run, entry, BinaryOperator.maxBy(BY_HARM)));
      }
    }
    return new Merged(plans.stream().reduce(MatrixPlan::with).orElseThrow(), merged.values());
  }

  private static int weight(MatrixEntry entry) {
    return switch (entry.verdict()) {
      case null -> 0;
      case UNKNOWN -> 1;
      case PASS -> 2;
      case FAIL -> 3;
    };
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
