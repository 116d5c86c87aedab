package org.ordeal.history;

import static org.ordeal.history.NodeKind.BROKER;
import static org.ordeal.history.NodeKind.CONTROLLER;
import static org.ordeal.history.NodeKind.NAMESERVER;

import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messages.MessageSet;

/**
 * An entry of a history that no client wrote: a fault, a change of role, a step of the run. Files
 * have it as an operation of the process {@link Operation#NEMESIS}. Immutable.
 */
public sealed interface ClusterEvent {

  /**
   * Returns the event that an operation of the process {@link Operation#NEMESIS} stands for.
   *
   * @throws HistoryFormatException if it is malformed; {@code WellFormedness} refuses a history
   *     with such an event, since a fault whose end is skipped would waive every later loss
   */
  static ClusterEvent of(Operation operation) {
    return new EventFormat(operation, "the history", operation.index() + 1).read();
  }

  /** Returns this event as an operation at a time, in nanoseconds since the start of the run. */
  default Operation at(long index, long nanos) {
    return EventFormat.write(this, index, nanos);
  }

  /**
   * One injection of a fault.
   *
   * @param number unique among the faults of a history
   * @param traits what it can do; a history keeps no wording
   * @param nodes the nodes that it hits; empty while they are not known
   * @param attributes the settings that were asked for, without defaults
   * @param flushInterval of the brokers, if it is longer than RocketMQ's default
   */
  record FaultInfo(
      String name,
      int number,
      FaultTraits traits,
      FaultTarget target,
      List<String> nodes,
      Map<String, Object> attributes,
      @Nullable Duration flushInterval) {

    public FaultInfo {
      nodes = List.copyOf(nodes);
      attributes = Map.copyOf(attributes);
    }

    /** Returns a text that all events of this injection share, and no others. */
    public String id() {
      return name + " " + number;
    }
  }

  /** Stages of a fault. */
  enum Stage {
    /** The injection has begun: the fault may act from now on. */
    BEGINNING,
    ACTIVE,
    /** The injection failed. */
    REFUSED,
    HEALING,
    HEALED,
    /** An attempt to heal failed: the fault may still act. */
    NOT_HEALED;

    /** Returns its name for people, such as {@code in force}. */
    @JsonValue
    public String label() {
      return this == ACTIVE ? "in force" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns whether the fault has stopped acting. */
    public boolean over() {
      return this == REFUSED || this == HEALED;
    }
  }

  /**
   * A fault has reached a stage.
   *
   * @param error why the injection or the healing failed
   * @param spared at the healing of a fault that {@linkplain FaultTraits#mayLeaveRunning may leave
   *     nodes running}: those whose processes have outlived it
   */
  record FaultChanged(FaultInfo fault, Stage stage, @Nullable String error, List<String> spared)
      implements ClusterEvent {

    public FaultChanged {
      spared = List.copyOf(spared);
    }

    public FaultChanged(FaultInfo fault, Stage stage, @Nullable String error) {
      this(fault, stage, error, List.of());
    }
  }

  /**
   * The harness has read a broker's log files. They hold what earlier readings have added and not
   * removed. A message that a running broker throws away is not removed, nor is the last one added
   * while it may be incomplete. Nobody may change the sets.
   *
   * @param afterLoss whether a fault has taken data from the files, and no broker has run since
   * @param removed messages that the fault took, or that stand behind the first byte that it took
   * @param error why the reading tells nothing
   */
  record LogRead(
      String node, boolean afterLoss, MessageSet added, MessageSet removed, @Nullable String error)
      implements ClusterEvent {}

  /**
   * Nobody can read the brokers' files, as in an audit. Later faults are assumed to take what was
   * acknowledged within a window before them, or within a longer flush interval.
   */
  record LogsUnread(Duration window) implements ClusterEvent {}

  /**
   * A broker reported its role for the first time, or another role or term than before.
   *
   * @param term its term or epoch, if it reports one
   */
  record RoleChanged(String node, String group, BrokerRole role, OptionalLong term)
      implements ClusterEvent {}

  /** The brokers could not be asked: the roles reported so far may be out of date. */
  record RolesUnknown(@Nullable String error) implements ClusterEvent {}

  /**
   * The wait for the cluster after its faults has ended.
   *
   * @param unrecovered the nodes and groups that did not come back; none if the cluster serves, and
   *     was still working off a backlog
   */
  record RecoveryEnded(boolean recovered, List<String> unrecovered, @Nullable String error)
      implements ClusterEvent {}

  /** The run saw the cluster recovered: replicas agree, and groups and timers have caught up. */
  record CaughtUp() implements ClusterEvent {}

  /** The cold start is over: the cluster keeps up with the load, and the faults may begin. */
  record LoadCarried() implements ClusterEvent {}

  /** The run itself has paused the load, or resumed it. Only reports use this event. */
  record LoadPaused(boolean paused) implements ClusterEvent {}

  /**
   * Brokers have told where their commit logs end. Only reports use this event.
   *
   * @param bytes {@code commitLogMaxOffset} of each broker that answered
   */
  record LogEnds(Map<String, Long> bytes) implements ClusterEvent {}

  /** The run started a node that was down; with an error, it tried to. */
  record NodeStarted(String node, @Nullable String error) implements ClusterEvent {}

  /** The run has begun, or completed, the restart of all brokers before they are read again. */
  record BrokersRestarted(boolean complete) implements ClusterEvent {}

  /**
   * The use of the machine's processors in the time before this event.
   *
   * @param millis length of that time
   * @param processors number that the run may use
   * @param processes by name: each running node, {@code harness} and {@code disks}
   */
  record ProcessorsUsed(long millis, long processors, Map<String, ProcessorTime> processes)
      implements ClusterEvent {

    /** The planned length of a sample, which reads a file for each of some thousand threads. */
    public static final Duration INTERVAL = Duration.ofSeconds(2);

    /**
     * Returns the starved processes: one thread waited for a processor for half of the time. A
     * process that hangs does not wait. If the sample itself is a whole interval late, the machine
     * has stood still, which no counter shows. None counts while one server takes two thirds of
     * several processors: a server that spins must not count as starved.
     */
    public List<String> starved() {
      boolean spins =
          processes.keySet().stream()
              .filter(one -> Stream.of(BROKER, NAMESERVER, CONTROLLER).anyMatch(k -> k.names(one)))
              .anyMatch(one -> 3 * ranMillis(one) >= 2 * Math.max(2, processors) * millis);
      boolean late = millis >= 2 * INTERVAL.toMillis();
      return processes.entrySet().stream()
          .filter(one -> !spins && (late || 2 * one.getValue().longestMillis >= millis))
          .map(Map.Entry::getKey)
          .sorted()
          .toList();
    }

    /** Returns how long the threads of a process ran, added up; 0 if there was no such process. */
    public long ranMillis(String process) {
      return processes.containsKey(process) ? processes.get(process).ranMillis : 0;
    }
  }

  /**
   * The time that the threads of a process ran, and waited in a run queue, added up.
   *
   * @param longestMillis the wait of the thread that waited most
   */
  record ProcessorTime(long ranMillis, long waitedMillis, long longestMillis) {}

  /** A node wrote the stacks of its threads to its console. */
  record ThreadsDumped(String node) implements ClusterEvent {}

  /**
   * The links of nodes that did not recover were probed.
   *
   * @param nodes their names, separated by commas
   * @param outcomes by label of the link
   */
  record LinksProbed(String nodes, Map<String, Object> outcomes) implements ClusterEvent {}

  /**
   * Brokers may have deleted, by their own rule, the messages acknowledged before a time.
   *
   * @param queues limits the event to the queues whose keys are this text, a hyphen and a number;
   *     empty for all queues
   */
  record MessagesExpired(long beforeNanos, String queues) implements ClusterEvent {}

  /** A fault was allowed to take the messages acknowledged before a time, in these queues. */
  record MessagesAtRisk(long beforeNanos, String queues) implements ClusterEvent {}

  /** An operation of another tool's nemesis, such as Jepsen's. It waives nothing. */
  record ForeignEvent(Operation operation) implements ClusterEvent {}
}
