package org.ordeal.verdict.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;

/**
 * The load of a run around its faults: how many messages were at risk. A run that put nothing at
 * risk proves nothing, whatever its checks say. For one use, by one thread.
 */
public final class Exposure {

  /**
   * Longest time between the last acknowledgement and a power loss, unless syncs were held up. A
   * broker syncs about once in this time even if it acknowledges before its sync.
   */
  static final long RECENT_NANOS = 1_000_000_000L;

  /** Attempts after which an operation must have succeeded once for its promise to be tested. */
  static final long ATTEMPTS = 20;

  private static final Set<String> NOT_OF_THE_LOAD =
      Set.of(LogOperations.DRAIN, LogOperations.DRAIN_END, LogOperations.FOUND_IN_FILES);

  /** Operations that return what was stored: without one of them no check can miss anything. */
  private static final Set<String> READ_BACK =
      Set.of(LogOperations.READ, LogOperations.POLL, LogOperations.DRAIN, "cas");

  private final List<FaultRecord> faults;
  private final Phases phases;
  private final List<SyncLoss> syncLosses = new ArrayList<>();
  private final Map<Phases.Phase, Long> attempted = new EnumMap<>(Phases.Phase.class);
  private final Map<Phases.Phase, Long> acknowledged = new EnumMap<>(Phases.Phase.class);

  /** Names of broker groups by node. */
  private final Map<String, String> groups = new HashMap<>();

  private final Map<String, QueueConsumption> queues = new TreeMap<>();

  /** Attempts by name of the operation. */
  private final Map<String, Attempts> operations = new TreeMap<>();

  /** Sends by queue. */
  private final Map<String, Attempts> sends = new TreeMap<>();

  /** Nodes that were read after the load. */
  private final Set<String> drained = new HashSet<>();

  /** Sends, and writes of registers. */
  private final Attempts writes = new Attempts();

  private boolean readBack;

  /** Number of answered polls, and whether any of them returned a message. */
  private long polls;

  private boolean received;
  private long commitsTried;
  private long commitsDone;
  private @Nullable String truncated;

  private Exposure(List<FaultRecord> faults) {
    this.faults = faults.stream().filter(FaultRecord::took).toList();
    this.phases = Phases.of(this.faults, Long.MAX_VALUE);
    for (FaultRecord fault : this.faults) {
      if (fault.traits().dropsUnsynced()) {
        syncLosses.add(SyncLoss.of(fault, this.faults));
      }
    }
  }

  /**
   * Reads a history once.
   *
   * @param faults of the run; those without evidence do not count
   * @throws IOException if the history cannot be read
   * @throws org.ordeal.history.HistoryFormatException if it is corrupt
   */
  public static Exposure of(HistorySource history, List<FaultRecord> faults) throws IOException {
    Exposure exposure = new Exposure(faults);
    try (OperationStream operations = history.open()) {
      while (operations.hasNext()) {
        Operation operation = operations.next();
        if (operation.byNemesis()) {
          exposure.takeEvent(operation);
        } else {
          exposure.take(operation);
        }
      }
      exposure.truncated =
          operations
              .truncated()
              .map(told -> "The history was cut short: %s.".formatted(told))
              .orElse(null);
    }
    return exposure;
  }

  private void takeEvent(Operation event) {
    if (ClusterEvent.of(event) instanceof RoleChanged change) {
      groups.put(change.node(), change.group());
    }
  }

  private void take(Operation operation) {
    count(operation);
    if (operation.f().equals(LogOperations.DRAIN_END) && operation.node() != null) {
      drained.add(operation.node());
    }
    if (operation.f().equals(LogOperations.POLL) && operation.type() == OperationType.OK) {
      polls++;
      received |= operation.value() instanceof List<?> messages && !messages.isEmpty();
    }
    readBack |= operation.type() == OperationType.OK && READ_BACK.contains(operation.f());
    Phases.Phase phase = phases.at(operation.time());
    if (changes(operation.f())) {
      if (operation.type() == OperationType.INVOKE) {
        attempted.merge(phase, 1L, Long::sum);
      } else if (operation.type() == OperationType.OK) {
        acknowledged.merge(phase, 1L, Long::sum);
        syncLosses.forEach(loss -> loss.acknowledged(operation.node(), operation.time()));
      }
    }
    if (operation.f().equals(LogOperations.COMMIT)
        && operation.type() != OperationType.INVOKE
        && (faults.isEmpty() || phase != Phases.Phase.DURING)) {
      commitsTried++;
      commitsDone += operation.type() == OperationType.OK ? 1 : 0;
    }
    String key = operation.key();
    if (key != null) {
      queues.computeIfAbsent(key, k -> new QueueConsumption()).take(operation);
    }
  }

  private void count(Operation operation) {
    if (!NOT_OF_THE_LOAD.contains(operation.f())) {
      operations.computeIfAbsent(operation.f(), f -> new Attempts()).count(operation);
    }
    if (LogOperations.writes(operation.f())) {
      writes.count(operation);
    }
    if (LogOperations.appends(operation.f()) && operation.key() != null) {
      sends.computeIfAbsent(operation.key(), key -> new Attempts()).count(operation);
    }
  }

  /** Operations that clients began, and those that succeeded. */
  private static final class Attempts {
    private long begun;
    private long succeeded;

    void count(Operation operation) {
      begun += operation.type() == OperationType.INVOKE ? 1 : 0;
      succeeded += operation.type() == OperationType.OK ? 1 : 0;
    }

    boolean allFailed() {
      return begun >= ATTEMPTS && succeeded == 0;
    }
  }

  /** Returns whether a successful operation of this name stores something. */
  private static boolean changes(String f) {
    return LogOperations.writes(f) || f.equals("cas");
  }

  /** Returns whether the clients did nothing at all. */
  public boolean isEmpty() {
    return operations.isEmpty() && drained.isEmpty();
  }

  /** Returns the number of sends, or writes of a register, that were begun. */
  public long sends() {
    return writes.begun;
  }

  /** Returns the number of sends that certainly took effect. */
  public long sendsAcknowledged() {
    return writes.succeeded;
  }

  /** Returns the names of broker groups by node, as far as the history tells them. */
  public Map<String, String> groups() {
    return Map.copyOf(groups);
  }

  /** Returns the brokers whose roles the history tells, and that were not read after the load. */
  public Set<String> notDrained() {
    Set<String> left = new TreeSet<>(groups.keySet());
    left.removeAll(drained);
    return left;
  }

  /** Returns a sentence where the end of the history is missing. */
  public Optional<String> truncated() {
    return Optional.ofNullable(truncated);
  }

  /**
   * Returns the reasons why the run proves nothing.
   *
   * @param floor number of sends below which nothing can be said of a phase, at least 1
   * @param consumes whether the run is to show something about consumers
   */
  public List<Doubt> doubts(long floor, boolean consumes) {
    List<String> reasons = new ArrayList<>();
    long total = acknowledged.values().stream().mapToLong(Long::longValue).sum();
    if (total == 0) {
      reasons.add("Not one message was acknowledged.");
    } else {
      phases(floor, reasons);
      if (!syncLosses.isEmpty() && syncLosses.stream().noneMatch(loss -> loss.atStake(groups))) {
        reasons.add(
            "No group had acknowledged a message within the last second before a fault dropped its"
                + " unsynced data, nor while syncs were held up: nothing unsynced was at stake.");
      }
      if (!readBack) {
        reasons.add("Nothing was read back, so that no loss could show.");
      }
      if (consumes) {
        consumption(reasons);
      } else if (polls >= ATTEMPTS && !received) {
        reasons.add(
            "Consumers received nothing in %d polls, though messages were acknowledged."
                .formatted(polls));
      }
      operations.forEach(
          (name, attempts) -> {
            if (attempts.allFailed()) {
              reasons.add(
                  "Not one of %d operations '%s' succeeded: what they were to show was not tested."
                      .formatted(attempts.begun, name));
            }
          });
      List<String> refused =
          sends.entrySet().stream()
              .filter(queue -> queue.getValue().allFailed())
              .map(Map.Entry::getKey)
              .toList();
      if (!refused.isEmpty()) {
        reasons.add(
            "%d of %d queues took no message in the whole run, such as %s."
                .formatted(refused.size(), sends.size(), refused.getFirst()));
      }
    }
    return reasons.stream().map(reason -> new Doubt(Doubt.Kind.NOTHING_AT_STAKE, reason)).toList();
  }

  private void phases(long floor, List<String> reasons) {
    for (Phases.Phase phase : Phases.Phase.values()) {
      if (faults.isEmpty() && phase != Phases.Phase.BEFORE) {
        continue;
      }
      boolean during = phase == Phases.Phase.DURING;
      long sends = (during ? attempted : acknowledged).getOrDefault(phase, 0L);
      if (sends < floor) {
        reasons.add(
            "Only %d sends were %s %s the faults, fewer than the floor of %d."
                .formatted(sends, during ? "attempted" : "acknowledged", phase.label(), floor));
      }
    }
  }

  private void consumption(List<String> reasons) {
    long there = 0;
    long missing = 0;
    for (QueueConsumption queue : queues.values()) {
      there += queue.visibleEnd();
      missing += queue.missing();
    }
    if (missing > 0) {
      reasons.add(
          "Consumers never received %d of %d messages that they could have had."
              .formatted(missing, there));
    }
    if (commitsDone == 0 || commitsDone * 2 < commitsTried) {
      reasons.add(
          "Only %d of %d commits of a group's offset succeeded%s, so that committed offsets were not tested."
              .formatted(
                  commitsDone, commitsTried, faults.isEmpty() ? "" : " outside of the faults"));
    }
  }
}
