package org.ordeal.live.audit;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.live.audit.ClusterSnapshot.Broker;

/**
 * The faults that a user or a script injected into an audited cluster, one line each:
 *
 * <pre>
 *   2026-12-18T18:40:00Z power-loss           10.0.0.5 10.0.0.6
 *   2026-12-18T18:45:00Z partition            broker-a
 *   time, ISO 8601       fault                brokers or groups, where they are known
 * </pre>
 *
 * <p>From outside, a broker whose machine lost power looks like one whose process was killed; only
 * the log can tell, and the guarantee depends on it. A line only names what was seen: one of which
 * nothing was seen is no fault. Immutable.
 */
record FaultLog(List<FaultLine> entries) {

  /**
   * Longest time between a line and the disturbance that it describes: the line may be written
   * before or after the fault, and by another clock.
   */
  private static final long NEAR_NANOS = 30_000_000_000L;

  /**
   * One line.
   *
   * @param nanos when, in nanoseconds since the start of the audit
   * @param fault a fault that {@code ordeal help faults} names
   * @param traits of that fault with its default attributes
   * @param nodes brokers or groups, as they were written
   */
  record FaultLine(long nanos, String fault, FaultTraits traits, List<String> nodes) {

    /** Returns whether the line may mean a disturbance, by their times and kinds. */
    boolean mayMean(FaultRecord seen) {
      // Disks and files can fail under a broker that runs on.
      boolean ends =
          traits.has(ENDS_PROCESS) && !traits.has(FAILS_SYNCS, DAMAGES_FILES, ROLLS_BACK_FILES);
      return distance(seen) <= NEAR_NANOS
          && (seen.traits().has(ENDS_PROCESS) ? ends || traits.destroys() : !ends);
    }

    long distance(FaultRecord seen) {
      Long end = seen.endNanos();
      return Math.max(0, Math.max(seen.startNanos() - nanos, end == null ? 0 : nanos - end));
    }
  }

  /**
   * Reads a log; lines from before the audit, and empty ones, do not count.
   *
   * @param startMillis start of the audit, in milliseconds since 1970
   * @param known traits of the faults, by name
   * @param unusable gets a sentence for each line that is no entry
   * @throws IOException where the file cannot be read
   */
  static FaultLog read(
      Path file, long startMillis, Map<String, FaultTraits> known, Consumer<String> unusable)
      throws IOException {
    List<FaultLine> entries = new ArrayList<>();
    int number = 0;
    for (String line : Files.readAllLines(file)) {
      number++;
      List<String> fields = List.of(line.strip().split("\\s+"));
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      long millis;
      try {
        millis = OffsetDateTime.parse(fields.getFirst()).toInstant().toEpochMilli();
      } catch (DateTimeException none) {
        unusable.accept(
            "%s:%d does not begin with a time such as 2026-12-18T18:40:00Z: %s"
                .formatted(file, number, line));
        continue;
      }
      FaultTraits traits = fields.size() < 2 ? null : known.get(fields.get(1));
      if (traits == null) {
        unusable.accept(
            "%s:%d names no fault of 'ordeal help faults' behind the time: %s"
                .formatted(file, number, line));
      } else if (millis >= startMillis) {
        List<String> nodes = fields.subList(2, fields.size());
        entries.add(
            new FaultLine((millis - startMillis) * 1_000_000, fields.get(1), traits, nodes));
      }
    }
    return new FaultLog(entries);
  }

  /**
   * Gives disturbances the names of this log. A line means the nearest disturbance of each group
   * that it names, and of its nodes only those that it names or that are new.
   *
   * @param names all names that the brokers of each group have had
   * @param unusable gets a sentence for each line that may waive a loss for the wrong disturbance
   * @param unseen gets each line of which nothing was seen
   * @return the faults in order of their beginning
   */
  List<ObservedFault> explain(
      List<ObservedFault> seen,
      Map<String, Set<String>> names,
      Consumer<String> unusable,
      Consumer<FaultLine> unseen) {
    IdentityHashMap<ObservedFault, List<FaultLine>> lines = new IdentityHashMap<>();
    for (FaultLine entry : entries) {
      Map<String, ObservedFault> meant = new TreeMap<>();
      seen.stream()
          .filter(fault -> entry.mayMean(fault.record()) && !hit(entry, fault, names).isEmpty())
          .sorted(Comparator.comparingLong(fault -> entry.distance(fault.record())))
          .forEach(fault -> meant.putIfAbsent(fault.group(), fault));
      if (meant.isEmpty()) {
        unseen.accept(entry);
      } else if (entry.traits().destroys()
          && !namesAny(entry, names)
          && meant.keySet().stream().filter(names::containsKey).count() > 1) {
        unusable.accept(
            "several groups were disturbed at the time of a %s, and its line names none of them: write the brokerName of each that it hit (%s)."
                .formatted(entry.fault(), String.join(", ", names.keySet())));
      }
      meant
          .values()
          .forEach(fault -> lines.computeIfAbsent(fault, _ -> new ArrayList<>()).add(entry));
    }
    return seen.stream()
        .flatMap(fault -> named(fault, lines.getOrDefault(fault, List.of()), names))
        .sorted(Comparator.comparingLong(fault -> fault.record().startNanos()))
        .toList();
  }

  /** Returns one fault for each name that lines give a disturbance, and one for its other nodes. */
  private static Stream<ObservedFault> named(
      ObservedFault fault, List<FaultLine> lines, Map<String, Set<String>> names) {
    FaultRecord seen = fault.record();
    List<String> others = new ArrayList<>(seen.nodes());
    List<ObservedFault> faults = new ArrayList<>();
    for (List<FaultLine> alike :
        lines.stream().collect(groupingBy(FaultLine::fault, TreeMap::new, toList())).values()) {
      List<String> nodes =
          alike.stream().flatMap(line -> hit(line, fault, names).stream()).distinct().toList();
      FaultLine line = alike.getFirst();
      faults.add(fault.as(line.fault(), line.traits(), FaultTarget.TOLD, nodes, seen.startNanos()));
      others.removeAll(nodes);
    }
    if (!others.isEmpty()) {
      faults.add(fault.as(seen.fault(), seen.traits(), seen.target(), others, seen.startNanos()));
    }
    return faults.stream();
  }

  /** Returns the nodes of a disturbance that a line is about; none if it is about others. */
  private static List<String> hit(
      FaultLine line, ObservedFault fault, Map<String, Set<String>> names) {
    List<String> nodes = fault.record().nodes();
    if (!namesAny(line, names) || line.nodes().contains(fault.group())) {
      return nodes;
    }
    List<String> members = fault.before().of(fault.group()).stream().map(Broker::name).toList();
    List<String> named = nodes.stream().filter(line.nodes()::contains).toList();
    if (named.isEmpty() || !members.containsAll(named)) {
      return named.isEmpty() ? named : nodes; // nobody knows whose place a new broker took
    }
    return nodes.stream().filter(node -> named.contains(node) || !members.contains(node)).toList();
  }

  /** Returns whether a line names a group or a broker that is known; the name of a pod is not. */
  private static boolean namesAny(FaultLine line, Map<String, Set<String>> names) {
    return line.nodes().stream()
        .anyMatch(
            name ->
                names.containsKey(name)
                    || names.values().stream().anyMatch(group -> group.contains(name)));
  }
}
