package org.ordeal.verdict.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ordeal.history.LogOperations;

/** The harness's own reads of every replica. */
final class Inspector {
  private final Testbed testbed;
  private final World world;
  private final Cluster cluster;
  private final Truth truth;
  private final int process;

  /** By queue: the last entry that a round has read. */
  private final Map<String, LogEntry> marks = new HashMap<>();

  Inspector(Testbed testbed) {
    this.testbed = testbed;
    this.world = testbed.world;
    this.cluster = testbed.cluster;
    this.truth = testbed.truth;
    this.process = world.newProcess();
  }

  /** Reads what is new since the last round, and returns the brokers that lack a part of it. */
  List<String> readRound() {
    List<String> queues =
        world.scenario.queues().stream().filter(queue -> !Queues.isHeld(queue)).toList();
    marks.values().removeIf(mark -> !cluster.leader().queue(mark.queue()).contains(mark));
    return read(queues, LogOperations.ROUND_READ, LogOperations.ROUND_READ_END);
  }

  /** Makes the final read; returns as {@link #readRound}. */
  List<String> readFinally() {
    marks.clear();
    return read(world.scenario.queues(), LogOperations.FINAL_READ, LogOperations.FINAL_READ_END);
  }

  /** Reads everything after the closing restart; returns as {@link #readRound}. */
  List<String> readAgain() {
    marks.clear();
    return read(world.scenario.queues(), LogOperations.ROUND_READ, LogOperations.ROUND_READ_END);
  }

  private List<String> read(List<String> queues, String f, String endF) {
    testbed.runUntil(() -> behind(queues).isEmpty(), Simulation.RECOVERY_MILLIS);
    for (String queue : queues) {
      int from = marks.containsKey(queue) ? marks.get(queue).offset() + 1 : 0;
      for (Broker broker : cluster.brokers) {
        if (broker.up) {
          read(broker, queue, from, f, endF);
        } else {
          world
              .invoke(process, endF, queue, broker.name, null)
              .fail(broker.name + " could not be read");
        }
      }
    }
    return behind(queues);
  }

  private void read(Broker broker, String queue, int from, String f, String endF) {
    List<LogEntry> entries = cluster.read(broker, queue, from);
    if (!entries.isEmpty()) {
      world
          .invoke(process, f, queue, broker.name, from)
          .ok(entries.stream().map(LogEntry::pair).toList());
      entries.forEach(truth::seen);
      truth.breachIf(from + entries.size() <= entries.getLast().offset(), Breach.UNREADABLE, queue);
      marks.put(queue, entries.getLast());
    }
    World.Call end =
        world.invoke(process, endF, queue, broker.name, List.of(from, broker.end(queue)));
    if (!cluster.takesSends()) {
      end.fail("the probe was refused");
    } else if (isBehind(broker, queue)) {
      end.fail(LogOperations.ENDS_SHORT + "another replica has more");
      truth.breachIf(true, Breach.REPLICA_BEHIND, queue);
    } else {
      end.ok(List.of(from, entries.isEmpty() ? from : entries.getLast().offset() + 1));
      truth.breachIf(
          !entries.equals(cluster.read(cluster.leader(), queue, from)),
          Breach.REPLICAS_DIFFER,
          queue);
    }
  }

  private List<String> behind(List<String> queues) {
    return cluster.brokers.stream()
        .filter(broker -> queues.stream().anyMatch(queue -> isBehind(broker, queue)))
        .map(broker -> broker.name)
        .toList();
  }

  private boolean isBehind(Broker broker, String queue) {
    return !broker.up || broker.end(queue) != cluster.leader().queue(queue).size();
  }

  /** Returns the messages that the leader serves of a queue, and records nothing. */
  List<Message> served(String queue) {
    return cluster.read(cluster.leader(), queue, 0).stream().map(LogEntry::message).toList();
  }

  List<Message> served() {
    return world.scenario.queues().stream().flatMap(queue -> served(queue).stream()).toList();
  }

  /** Records the missing messages that each broker's log holds, and returns whether any does. */
  boolean searchFiles(List<Message> missing) {
    boolean any = false;
    for (Broker broker : cluster.brokers) {
      List<String> found =
          missing.stream()
              .filter(one -> broker.holds(one.firstQueue(), one))
              .map(Message::value)
              .toList();
      if (!found.isEmpty()) {
        world
            .invoke(process, LogOperations.FOUND_IN_FILES, Queues.PLAIN, broker.name, null)
            .ok(found);
        any = true;
      }
    }
    return any;
  }

  /** Records the offsets of the groups on each broker, and returns the different answers. */
  Set<Map<String, String>> readProgress() {
    Set<Map<String, String>> answers = new HashSet<>();
    for (Broker broker : cluster.brokers) {
      Map<String, String> offsets = new TreeMap<>();
      broker.progress.forEach((key, offset) -> offsets.put(key, offset.toString()));
      offsets.keySet().removeIf(Queues::isInternal);
      world.invoke(process, LogOperations.IDLE_STATE, "progress", broker.name, null).ok(offsets);
      answers.add(offsets);
    }
    return answers;
  }
}
