package org.ordeal.live.audit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.FaultTraits.Trait;

/**
 * The faults that a user or a script injected into an audited cluster, one line each:
 *
 * <pre>
 *   2026-12-18T18:40:00Z power-loss           10.0.0.5 10.0.0.6
 *   2026-12-18T18:45:00Z latency    for=30s   broker-a
 *   time, ISO 8601       fault      length    brokers or groups, where they are known
 * </pre>
 *
 * <p>From outside, a broker whose machine lost power looks like one whose process was killed; only
 * the log can tell, and the promise depends on it. Immutable.
 *
 * @param entries in order of time
 */
record FaultLog(List<Entry> entries) {

  /**
   * Longest time between a line and the disturbance that it describes: the line may be written
   * before or after the fault, and by another clock.
   */
  private static final long NEAR_NANOS = 30_000_000_000L;

  private static final Pattern LENGTH = Pattern.compile("for=(\\d{1,6})s");

  FaultLog {
    entries = entries.stream().sorted(Comparator.comparingLong(Entry::nanos)).toList();
  }

  /**
   * One line.
   *
   * @param nanos when, in nanoseconds since the start of the audit
   * @param fault a fault that {@code ordeal list faults} names
   * @param traits of that fault with its default attributes
   * @param lastsNanos its length, where nothing of it is seen
   * @param nodes brokers or groups, as they were written
   */
  record Entry(long nanos, String fault, FaultTraits traits, long lastsNanos, List<String> nodes) {

    /**
     * Returns whether the fault did not happen unless a broker was seen to restart. Disks and files
     * can fail under a broker that runs on.
     */
    boolean needsRestart() {
      return traits.has(Trait.ENDS_PROCESS)
          && !traits.has(Trait.FAILS_SYNCS, Trait.DAMAGES_FILES, Trait.ROLLS_BACK_FILES);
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
    List<Entry> entries = new ArrayList<>();
    int number = 0;
    for (String line : Files.readAllLines(file)) {
      number++;
      List<String> words = List.of(line.strip().split("\\s+"));
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      long millis;
      try {
        millis = OffsetDateTime.parse(words.getFirst()).toInstant().toEpochMilli();
      } catch (DateTimeException none) {
        unusable.accept(
            "%s:%d does not begin with a time such as 2026-12-18T18:40:00Z: %s"
                .formatted(file, number, line));
        continue;
      }
      FaultTraits traits = words.size() < 2 ? null : known.get(words.get(1));
      if (traits == null) {
        unusable.accept(
            "%s:%d names no fault of 'ordeal list faults' behind the time: %s"
                .formatted(file, number, line));
      } else if (millis >= startMillis) {
        entries.add(entry((millis - startMillis) * 1_000_000, traits, words));
      }
    }
    return new FaultLog(entries);
  }

  private static Entry entry(long nanos, FaultTraits traits, List<String> words) {
    Matcher length = LENGTH.matcher(words.size() > 2 ? words.get(2) : "");
    boolean given = length.matches();
    return new Entry(
        nanos,
        words.get(1),
        traits,
        given ? Long.parseLong(length.group(1)) * 1_000_000_000L : Disturbances.LEAST_OUTAGE_NANOS,
        words.subList(given ? 3 : 2, words.size()));
  }

  /**
   * Returns what happened to a cluster, with this log's fault names where they say more than the
   * observations.
   *
   * @param seen disturbances that were seen from outside
   * @param groups the names of the brokers, by group
   * @param unusable gets a sentence for each line that may excuse the wrong disturbance
   */
  List<FaultRecord> explain(
      List<FaultRecord> seen, Map<String, List<String>> groups, Consumer<String> unusable) {
    Set<FaultRecord> explained = new LinkedHashSet<>();
    List<FaultRecord> all = new ArrayList<>();
    List<String> brokers = groups.values().stream().flatMap(List::stream).toList();
    for (Entry written : entries) {
      Entry entry = withBrokers(written, groups);
      boolean restarts = entry.needsRestart() || entry.traits().destroys();
      List<FaultRecord> near =
          seen.stream()
              .filter(fault -> isNear(entry, fault))
              .filter(fault -> restarts || !fault.traits().has(Trait.ENDS_PROCESS))
              .toList();
      List<FaultRecord> same =
          near.stream()
              .filter(fault -> fault.nodes().stream().anyMatch(entry.nodes()::contains))
              .toList();
      boolean named = !same.isEmpty() || brokers.stream().anyMatch(entry.nodes()::contains);
      List<FaultRecord> effect = named ? same : near;
      if (!named && entry.traits().destroys() && groupsOf(effect, groups) > 1) {
        unusable.accept(
            "several groups were disturbed at the time of a %s, and its line names none of them: write the brokerName of each that it hit (%s)."
                .formatted(entry.fault(), String.join(", ", new TreeSet<>(groups.keySet()))));
      }
      explained.addAll(effect);
      all.add(record(entry, effect, brokers));
    }
    seen.stream().filter(fault -> !explained.contains(fault)).forEach(all::add);
    return all.stream()
        .flatMap(fault -> byGroup(fault, groups))
        .sorted(Comparator.comparingLong(FaultRecord::startNanos))
        .toList();
  }

  /**
   * Returns a fault once for each group that it hit: groups may have different promises. Nodes of
   * no group count only where it hit no broker, since they may stand for any.
   */
  private static Stream<FaultRecord> byGroup(FaultRecord fault, Map<String, List<String>> groups) {
    List<List<String>> hitByGroup =
        new TreeMap<>(groups)
            .values().stream()
                .map(brokers -> fault.nodes().stream().filter(brokers::contains).toList())
                .filter(hit -> !hit.isEmpty())
                .distinct()
                .toList();
    if (hitByGroup.isEmpty()) {
      return Stream.of(fault);
    }
    // An address may have passed from one group to another.
    return hitByGroup.stream()
        .filter(
            hit ->
                hitByGroup.stream()
                    .noneMatch(other -> other.size() > hit.size() && other.containsAll(hit)))
        .map(
            nodes ->
                new FaultRecord(
                    fault.fault(),
                    fault.traits(),
                    fault.target(),
                    nodes,
                    fault.attributes(),
                    fault.startNanos(),
                    fault.endNanos(),
                    fault.took(),
                    fault.evidence()));
  }

  /** Replaces the name of a group by its brokers. */
  private static Entry withBrokers(Entry entry, Map<String, List<String>> groups) {
    return new Entry(
        entry.nanos(),
        entry.fault(),
        entry.traits(),
        entry.lastsNanos(),
        entry.nodes().stream()
            .flatMap(name -> groups.getOrDefault(name, List.of(name)).stream())
            .toList());
  }

  private static long groupsOf(List<FaultRecord> faults, Map<String, List<String>> groups) {
    List<String> hit = faults.stream().flatMap(fault -> fault.nodes().stream()).toList();
    return groups.values().stream().filter(group -> !Collections.disjoint(group, hit)).count();
  }

  private static boolean isNear(Entry entry, FaultRecord fault) {
    Long end = fault.endNanos();
    return fault.startNanos() - NEAR_NANOS <= entry.nanos()
        && (end == null || entry.nanos() <= end + NEAR_NANOS);
  }

  private static FaultRecord record(Entry entry, List<FaultRecord> effect, List<String> brokers) {
    List<FaultRecord.Evidence> evidence = new ArrayList<>();
    evidence.add(
        new FaultRecord.Evidence(
            entry.nanos(), String.join(" ", entry.nodes()), "told by the log of faults"));
    Set<String> nodes = new LinkedHashSet<>();
    // The line may have been written earlier or later: the observed times count.
    long start = effect.isEmpty() ? entry.nanos() : Long.MAX_VALUE;
    Long end = effect.isEmpty() ? entry.nanos() + entry.lastsNanos() : 0L;
    for (FaultRecord fault : effect) {
      evidence.addAll(fault.evidence());
      nodes.addAll(fault.nodes());
      start = Math.min(start, fault.startNanos());
      Long other = fault.endNanos();
      end = end == null || other == null ? null : Long.valueOf(Math.max(end, other));
    }
    if (!entry.needsRestart()) {
      // A failing disk stays invisible for a while, so an unobserved fault may have hit any broker.
      entry.nodes().stream().filter(brokers::contains).forEach(nodes::add);
    }
    boolean restarted = effect.stream().anyMatch(fault -> fault.traits().has(Trait.ENDS_PROCESS));
    return new FaultRecord(
        entry.fault(),
        entry.traits(),
        FaultTarget.TOLD,
        nodes.isEmpty() ? entry.nodes() : List.copyOf(nodes),
        Map.of(),
        Math.max(1, start),
        end,
        restarted || !entry.needsRestart(),
        evidence);
  }
}
