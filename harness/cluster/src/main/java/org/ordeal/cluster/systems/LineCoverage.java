package org.ordeal.cluster.systems;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
  /** The coverage of a build whose changes are not known. */
  public static final LineCoverage NONE = new LineCoverage(0, Map.of(), 0);

  /**
   * Returns the key of {@link #missed} for a class or its file, such as {@code store.CommitLog}.
   */
  static String outermost(String type) {
    return type.replaceAll("^org/apache/rocketmq/|[$.].*", "").replace('/', '.');
  }

  /** Returns the coverage once a simulated run has passed some places. */
  public LineCoverage after(Collection<CodePlace> places) {
    Map<String, List<Integer>> left = new TreeMap<>();
    missed.forEach((type, lines) -> left.put(type, new ArrayList<>(lines)));
    Map<String, Set<Integer>> passed =
        places.stream()
            .filter(place -> place.line() > 0) // Line 0 stands for all code without numbers.
            .collect(groupingBy(CodePlace::type, mapping(CodePlace::line, toSet())));
    passed.forEach(
        (type, lines) -> left.getOrDefault(outermost(type), new ArrayList<>()).removeAll(lines));
    return withMissed(left);
  }

  /** Returns the coverage of the same lines by these results and by others. */
  public LineCoverage merged(LineCoverage other) {
    Map<String, List<Integer>> left = new TreeMap<>();
    missed.forEach(
        (type, lines) ->
            left.put(
                type,
                lines.stream()
                    .filter(other.missed.getOrDefault(type, List.of())::contains)
                    .toList()));
    return withMissed(left);
  }

  private LineCoverage withMissed(Map<String, List<Integer>> left) {
    left.values().removeIf(List::isEmpty);
    return new LineCoverage(
        changed() - left.values().stream().mapToInt(List::size).sum(), left, unrecorded);
  }

  /** Returns the number of changed lines. */
  public int changed() {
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
