package org.ordeal.runner.nemesis;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.Schedule.Precondition;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.model.run.RunInfo.Criteria;
import org.ordeal.runner.load.CommitLogTail.LogPlace;

/**
 * The recent messages in the log files of one broker group, and the preconditions that they show. A
 * log that could not be read shows nothing, and so lacks nothing. Nobody may change the
 * collections.
 *
 * @param sends the sends that count
 * @param leader the broker that led before the fault
 * @param followers the other members
 * @param logs by node; without the nodes whose files could not be read
 */
record GroupLogs(
    List<SendOp> sends,
    String leader,
    List<String> followers,
    Map<String, Map<MessageSet.Id, LogPlace>> logs) {

  /** Time for a fault to take effect. A message that is due sooner may be delivered before. */
  private static final long INJECTION_NANOS = 1_000_000_000L;

  /**
   * Returns whether a fault that begins now would meet a state.
   *
   * @param hit the nodes that the fault hits, as far as they are known
   * @param earlier the logs when the fault began to wait
   */
  boolean isReady(Precondition precondition, List<String> hit, GroupLogs earlier, long nowNanos) {
    return switch (precondition) {
      case LEADER_AHEAD -> leaderIsAhead();
      // The leader has them too, but unsynced if an earlier step holds its syncs.
      case FOLLOWER_AHEAD -> sends.stream().anyMatch(this::isOnFollower);
      case REPLICA_BEHIND ->
          logs.keySet().stream()
              .anyMatch(
                  node -> !hit.contains(node) && missing(node).size() >= Criteria.MIN_SAMPLES);
      case REPLICA_CATCHING_UP ->
          followers.stream()
              .anyMatch(node -> !hit.contains(node) && isCatchingUp(node, earlier.missing(node)));
      case REPLICAS_FOLLOW -> replicasFollow();
      case QUIET_QUEUE -> files().count() > earlier.files().count();
      case ELECTION, SAME_LEADER -> true;
      case FILE_ROLLED -> hasJustRolled();
      case WORK_DUE -> dueUnderFault(nowNanos).isPresent();
    };
  }

  /** Returns whether the leader has a message that every follower lacks. */
  boolean leaderIsAhead() {
    return sends.stream()
        .anyMatch(
            send -> has(leader, send) && followers.stream().allMatch(node -> lacks(node, send)));
  }

  /** Returns whether the leader lacks a follower's message that was sent before a time. */
  boolean followerIsAhead(long beforeNanos) {
    return sends.stream()
        .anyMatch(
            send -> send.startNanos() < beforeNanos && isOnFollower(send) && lacks(leader, send));
  }

  /** Returns the due time of the first delayed message that a new fault could still hold up. */
  OptionalLong dueUnderFault(long nowNanos) {
    return nextDue(nowNanos + INJECTION_NANOS);
  }

  /**
   * Returns when the leader's next delayed message after a time is due. The delay counts from the
   * acknowledgement, so the message is certainly due then.
   */
  OptionalLong nextDue(long fromNanos) {
    return sends.stream()
        .filter(send -> send.ok() && send.node().equals(leader) && fromNanos < send.dueNanos())
        .filter(send -> MessageType.of(send.key()) == MessageType.DELAY)
        .mapToLong(send -> send.endNanos() + send.delayMillis() * 1_000_000)
        .min();
  }

  private boolean isCatchingUp(String node, List<SendOp> backlog) {
    long left = backlog.stream().filter(send -> lacks(node, send)).count();
    return Criteria.MIN_SAMPLES <= left && left < backlog.size();
  }

  /** Returns the acknowledged messages that a node lacks and another member has. */
  private List<SendOp> missing(String node) {
    return sends.stream()
        .filter(send -> send.ok() && lacks(node, send) && (has(leader, send) || isOnFollower(send)))
        .toList();
  }

  /** Returns the files of the leader's log that hold acknowledged messages. */
  Stream<Path> files() {
    return sends.stream()
        .filter(send -> send.ok() && !send.held())
        .flatMap(send -> Stream.ofNullable(log(leader).get(id(send))))
        .map(LogPlace::file)
        .distinct();
  }

  private boolean hasJustRolled() {
    NavigableMap<Path, Long> ends = new TreeMap<>();
    log(leader).values().forEach(place -> ends.merge(place.file(), place.offset(), Math::max));
    return ends.size() > 1 && ends.lastEntry().getValue() < Collections.max(ends.values()) / 4;
  }

  /**
   * A deposed leader may still claim to lead, so the newest acknowledgement names the present one.
   * That of a half message names no broker.
   */
  private boolean replicasFollow() {
    List<SendOp> plain = sends.stream().filter(send -> send.ok() && !send.held()).toList();
    return plain.stream()
        .filter(send -> send.node().equals(plain.getLast().node()) && has(leader, send))
        .anyMatch(send -> followers.stream().allMatch(node -> has(node, send)));
  }

  private boolean isOnFollower(SendOp send) {
    return followers.stream().anyMatch(node -> has(node, send));
  }

  private boolean has(String node, SendOp send) {
    return log(node).containsKey(id(send));
  }

  private boolean lacks(String node, SendOp send) {
    return logs.containsKey(node) && !has(node, send);
  }

  private Map<MessageSet.Id, LogPlace> log(String node) {
    return logs.getOrDefault(node, Map.of());
  }

  private static MessageSet.Id id(SendOp send) {
    return MessageSet.Id.of(send.message().value());
  }
}
