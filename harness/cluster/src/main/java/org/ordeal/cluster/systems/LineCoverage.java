package org.ordeal.cluster.systems;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The coverage of {@link ChangedLines}.
 *
 * @param executed the number of changed lines of which at least one instruction ran
 * @param missed the other changed lines, ascending, by outermost class
 * @param unrecorded the number of results in which no server has recorded coverage
 */
public record LineCoverage(int executed, Map<String, List<Integer>> missed, int unrecorded) {
  private int changed() {
    return executed + missed.values().stream().mapToInt(List::size).sum();
  }

  /** Returns the share of executed lines, from 0 to 100; 100 if no line has changed. */
  public double percent() {
    return missed.isEmpty() ? 100 : 100.0 * executed / changed();
  }

  /** Returns the share for people, rounded down. */
  public String share() {
    return "%d of %d changed lines of store, broker and controller ran (%d %%)"
            .formatted(executed, changed(), (int) percent())
        + (unrecorded == 0 ? "" : "; results without coverage: %d".formatted(unrecorded));
  }

  /** Returns the share, and then the missed lines of each class, the most first. */
  public Stream<String> describe() {
    Stream<String> classes =
        missed.entrySet().stream()
            .sorted(Comparator.comparingInt(type -> -type.getValue().size()))
            .map(type -> "never ran in %s: %s".formatted(type.getKey(), ranges(type.getValue())));
    return Stream.concat(Stream.of(share()), classes);
  }

  private static String ranges(List<Integer> lines) {
    return lines.stream()
        .filter(line -> !lines.contains(line - 1) || !lines.contains(line + 1))
        .map(line -> (lines.contains(line - 1) ? "-" : ", ") + line)
        .collect(Collectors.joining())
        .substring(2);
  }
}
