package org.ordeal.checks.explanation;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.SendOp;

/**
 * The facts of one broker group, by position in the history: who led, who acknowledged, and what
 * the logs held. Not thread-safe.
 */
final class Replicas {

  /** The last role that each member reported, and the last one other than {@code down}. */
  private final Map<String, BrokerRole> roles = new TreeMap<>();

  private final Map<String, RoleChanged> answers = new HashMap<>();

  /** Each beginning of a leadership; empty where somebody may have led unseen. */
  final NavigableMap<Long, Optional<String>> leads = new TreeMap<>();

  private final Map<String, NavigableMap<Long, LogRead>> readings = new HashMap<>();
  private final Map<String, BitSet> acknowledgements = new HashMap<>();

  /** Served messages from before a fault that no reading has named, and how they are found. */
  private final Set<MessageSet.Id> overlooked = new HashSet<>();

  private final List<IndexedMessage> sent = new ArrayList<>();
  private final BitSet due = new BitSet();
  private final MessageSet named = new MessageSet();

  private final Map<List<?>, Long> survivors = new ConcurrentHashMap<>();

  Set<String> members() {
    return roles.keySet();
  }

  /** Returns whether a new leadership has begun, other than the first. */
  boolean take(RoleChanged change, long position) {
    boolean wasLed = !leads.isEmpty();
    String node = change.node();
    RoleChanged before = change.role().answered() ? answers.put(node, change) : null;
    roles.remove(node);
    boolean continues =
        before != null && before.role() == BrokerRole.LEADER && before.term().equals(change.term());
    // A leader that was frozen claims to lead until it hears of its successor.
    if (change.role() == BrokerRole.LEADER
        && !(continues && roles.containsValue(BrokerRole.LEADER))) {
      if (!continues && leaderAt(position).equals(Optional.of(node))) {
        leads.putIfAbsent(position - 1, Optional.empty());
      }
      leads.put(position, Optional.of(node));
    }
    roles.put(node, change.role());
    return wasLed && change.role() == BrokerRole.LEADER && !continues;
  }

  void take(LogRead reading, long position) {
    readings.computeIfAbsent(reading.node(), node -> new TreeMap<>()).put(position, reading);
    named.addAll(reading.added());
    named.addAll(reading.removed());
  }

  /** Takes an operation that a member has answered with success. */
  void answered(Op op) {
    String node = op.node();
    // A message whose send got no answer is known only by the leader that served it.
    RoleChanged claim = answers.get(node);
    if (op.isWrite()
        || (op instanceof PollOp && claim != null && claim.role() == BrokerRole.LEADER)) {
      acknowledgements.computeIfAbsent(node, any -> new BitSet()).set(op.completedAt());
    }
    if (op instanceof SendOp send) {
      sent.add(send.message());
    } else if (op.isFinalRead()) {
      op.sightings().stream()
          .takeWhile(any -> !readings.isEmpty() && !blind())
          .filter(seen -> due.get(seen.message().number()))
          .map(seen -> MessageSet.Id.of(seen.message().value()))
          .filter(id -> !named.contains(id))
          .forEach(overlooked::add);
    }
  }

  void faultBegins() {
    sent.forEach(message -> due.set(message.number()));
    sent.clear();
  }

  /** Returns whether the reader has missed more than the last record of each log. */
  private boolean blind() {
    return overlooked.size() > members().size();
  }

  /** Forgets who leads. */
  void forget(long position) {
    roles.replaceAll((node, role) -> BrokerRole.DOWN);
    leads.put(position, Optional.empty());
  }

  /** Returns whether a node was the only leader when roles were last reported. */
  boolean leads(String node) {
    return roles.get(node) == BrokerRole.LEADER
        && Collections.frequency(roles.values(), BrokerRole.LEADER) == 1;
  }

  boolean hasTwoLeaders() {
    return Collections.frequency(roles.values(), BrokerRole.LEADER) > 1;
  }

  /** Returns whether every member is up, and one of them leads. */
  boolean isWhole() {
    return !leaderless()
        && !hasTwoLeaders()
        && roles.values().stream().allMatch(BrokerRole::answered);
  }

  boolean leaderless() {
    return !roles.containsValue(BrokerRole.LEADER);
  }

  /** Finds the node that had last begun to lead before a position. */
  Optional<String> leaderAt(long position) {
    return Optional.ofNullable(leads.lowerEntry(position)).flatMap(Map.Entry::getValue);
  }

  /** Returns whether the leadership that began at a position may lack what another node stored. */
  boolean tookOver(long lead, Disappearance gone) {
    Optional<String> storer = acknowledger(gone).or(() -> leaderAt(gone.sentAt()));
    if (storer.isPresent() && storer.equals(leads.get(lead))) {
      return false;
    }
    // A leader may go on acknowledging after it was deposed, until it is elected again.
    return lead > gone.storedAt()
        || (storer.equals(leaderAt(lead))
            && !leads.subMap(lead, false, gone.storedAt(), true).containsValue(storer));
  }

  /** Finds the position of the first reading of a node's log since a position. */
  Optional<Long> reading(String node, long since) {
    return Optional.ofNullable(of(node).ceilingKey(since));
  }

  /** Finds the position of the last reading between two positions of what a fault had left. */
  Optional<Long> readingAfterLoss(String node, long from, long to) {
    return of(node).subMap(from, true, to, true).descendingMap().entrySet().stream()
        .filter(reading -> reading.getValue().afterLoss())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns whether a node's log had a message at a reading; empty if that is not known. */
  Optional<Boolean> held(String node, long reading, MessageSet.Id message) {
    for (Map.Entry<Long, LogRead> earlier :
        of(node).headMap(reading, true).descendingMap().entrySet()) {
      LogRead read = earlier.getValue();
      if (read.error() != null && earlier.getKey() == reading) {
        return Optional.empty();
      }
      if (read.removed().contains(message) || read.added().contains(message)) {
        return Optional.of(!read.removed().contains(message));
      }
    }
    return blind() ? Optional.empty() : Optional.of(false);
  }

  /** Returns whether it is a message that a member acknowledged, or had in its log at any time. */
  boolean stored(Disappearance gone) {
    String message = gone.message();
    return message != null
        && (acknowledger(gone).isPresent() || named.contains(MessageSet.Id.of(message)));
  }

  private Optional<String> acknowledger(Disappearance gone) {
    return acknowledgements.entrySet().stream()
        .filter(node -> gone.storedAt() >= 0 && node.getValue().get((int) gone.storedAt()))
        .map(Map.Entry::getKey)
        .findAny();
  }

  boolean wasRead() {
    return !readings.isEmpty();
  }

  /** Returns whether any reading has found a message in the log of a node. */
  boolean hasNamed(String node, MessageSet.Id message) {
    return of(node).values().stream()
        .anyMatch(read -> read.added().contains(message) || read.removed().contains(message));
  }

  /**
   * Finds the last message that the group acknowledged before a position and serves in the end, and
   * returns the position of its invocation, or -1. Whatever was stored by then precedes it in the
   * log.
   *
   * @param node if not null, its log must have had the message at {@code reading}
   */
  long lastSurvivor(History history, long before, @Nullable String node, long reading) {
    return survivors.computeIfAbsent(
        Arrays.asList(before, node, reading),
        any -> {
          for (int at = (int) before; at >= 0; at--) {
            if (history.op(at) instanceof SendOp send
                && send.ok()
                && send.completedAt() == at
                && members().contains(send.node())
                && history.survived(send.message())
                && (node == null
                    || held(node, reading, MessageSet.Id.of(send.message().value()))
                        .orElse(false))) {
              return (long) send.invokedAt();
            }
          }
          return -1L;
        });
  }

  private NavigableMap<Long, LogRead> of(String node) {
    return readings.getOrDefault(node, Collections.emptyNavigableMap());
  }
}
