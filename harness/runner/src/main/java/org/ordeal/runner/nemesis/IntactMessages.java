package org.ordeal.runner.nemesis;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.cluster.ClusterNode;
import org.ordeal.faults.FaultEnvironment;
import org.ordeal.faults.Injection;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.runner.load.StoreSearch;
import org.ordeal.workloads.control.Request;

/**
 * Finds the messages that survive damage to a log: those acknowledged before the last message in
 * front of the first damaged byte was sent, since a log is written in one direction.
 *
 * <p>The nemesis records that message, whose value it finds in the file, in {@link
 * FaultChanged#lastIntact}. The history replaces the value by the time of its send, in nanoseconds
 * since the start of the run: the sends are with the clients until the histories are merged.
 */
public final class IntactMessages {

  private final Set<String> wanted = new HashSet<>();
  private final Map<String, Long> sentNanos = new HashMap<>();

  /** Creates a converter; needs all events of the nemesis. */
  public IntactMessages(Iterable<Operation> nemesis) {
    nemesis.forEach(
        operation -> {
          if (operation.byNemesis() && ClusterEvent.of(operation) instanceof FaultChanged change) {
            wanted.addAll(change.lastIntact().values());
          }
        });
  }

  /** Returns the last message in front of the damage, by node; without those that have none. */
  static Map<String, String> before(FaultEnvironment environment, Injection injection) {
    Map<String, String> last = new TreeMap<>();
    injection
        .damaged()
        .forEach(
            (name, files) -> {
              if (environment.target(name) instanceof ClusterNode node) {
                inFrontOf(node.store(), files).ifPresent(value -> last.put(name, value));
              }
            });
    return last;
  }

  /** Files of several folders are not one log: what they hold may be older than any message. */
  private static Optional<String> inFrontOf(Path store, Map<String, Long> files) {
    List<Path> damaged = files.keySet().stream().map(store::resolve).sorted().toList();
    if (damaged.isEmpty()
        || damaged.stream().map(file -> file.resolveSibling("")).distinct().count() > 1) {
      return Optional.empty();
    }
    Path first = damaged.getFirst();
    long offset = files.getOrDefault(store.relativize(first).toString(), 0L);
    return StoreSearch.lastBefore(first, offset, Request.Probe.VALUE);
  }

  /** Takes the next event of the merged history, and returns what to write in its place. */
  public Operation take(Operation operation) {
    if (wanted.isEmpty()) {
      return operation;
    }
    if (!operation.byNemesis()) {
      if (operation.type() == OperationType.INVOKE && LogOperations.writes(operation.f())) {
        Object sent = operation.value();
        List<?> values = sent instanceof List<?> batch ? batch : Collections.singletonList(sent);
        values.stream()
            .map(String::valueOf)
            .filter(wanted::contains)
            .forEach(value -> sentNanos.putIfAbsent(value, operation.time()));
      }
      return operation;
    }
    if (ClusterEvent.of(operation) instanceof FaultChanged change
        && !change.lastIntact().isEmpty()) {
      Map<String, Long> times = new TreeMap<>();
      change
          .lastIntact()
          .forEach((node, message) -> times.compute(node, (_, _) -> sentNanos.get(message)));
      return new FaultChanged(change.fault(), change.stage(), Map.of(), times, change.error())
          .at(operation.index(), operation.time());
    }
    return operation;
  }
}
