package org.ordeal.checks.holds;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultRecord.Fact;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.NemesisOp;

/**
 * The part of a history in which a fault certainly held something: from the event that calls it
 * active to the first attempt to heal it. Immutable.
 *
 * @param untilAt position of that attempt; {@link Integer#MAX_VALUE} if there was none
 * @param held the nodes and links that the fault declared to hold, by fact
 */
record HoldInterval(FaultRecord fault, NemesisOp start, int untilAt, Map<Fact, Set<String>> held) {
  private static final Set<Fact> FACTS =
      EnumSet.of(Fact.LINK_HELD, Fact.SYNCS_HELD, Fact.NODE_HELD, Fact.ALL_IN_SYNC);

  /** Returns the holds of a history, by the position of their start. */
  static Map<Integer, HoldInterval> in(History history, List<FaultRecord> faults) {
    Map<Integer, HoldInterval> holds = new HashMap<>();
    Map<Integer, Integer> ends = new HashMap<>();
    List<NemesisOp> events = history.events();
    for (int i = events.size() - 1; i >= 0; i--) {
      NemesisOp op = events.get(i);
      if (op.event() instanceof FaultChanged change) {
        int number = change.fault().number();
        if (change.stage() == Stage.ACTIVE && number >= 0 && number < faults.size()) {
          FaultRecord fault = faults.get(number);
          int end = ends.getOrDefault(number, Integer.MAX_VALUE);
          holds.put(op.invokedAt(), new HoldInterval(fault, op, end, declared(fault, faults)));
        }
        ends.put(number, op.invokedAt());
      }
    }
    holds.values().removeIf(hold -> hold.held.isEmpty());
    return holds;
  }

  private static Map<Fact, Set<String>> declared(FaultRecord fault, List<FaultRecord> all) {
    Map<Fact, Set<String>> held = new EnumMap<>(Fact.class);
    BiConsumer<Fact, String> add =
        (fact, subject) -> held.computeIfAbsent(fact, any -> new HashSet<>()).add(subject);
    FACTS.forEach(fact -> fault.seen(fact).forEach(seen -> add.accept(fact, seen.node())));
    // Another fault, such as a restart, may have started a node that this one had stopped.
    all.stream()
        .filter(other -> other.startNanos() < fault.lastNanos())
        .filter(other -> fault.startNanos() < other.lastNanos())
        .filter(
            other -> !other.equals(fault) && other.traits().has(Trait.ENDS_PROCESS, Trait.UNKNOWN))
        .forEach(one -> held.getOrDefault(Fact.NODE_HELD, new HashSet<>()).removeAll(one.nodes()));
    // A stall that met no sync has no evidence, and that is just what a broker without syncs
    // causes.
    held.keySet().removeIf(fact -> !fault.tookEffect() && fact != Fact.SYNCS_HELD);
    return held;
  }

  boolean holdsSyncs(String node) {
    return has(Fact.SYNCS_HELD, node);
  }

  /** Returns whether the follower can get nothing from the leader, or cannot confirm it. */
  boolean separates(String leader, String follower) {
    return has(Fact.NODE_HELD, follower)
        || has(Fact.LINK_HELD, leader + "->" + follower)
        || has(Fact.LINK_HELD, follower + "->" + leader);
  }

  boolean keptAllInSync() {
    return held.containsKey(Fact.ALL_IN_SYNC);
  }

  /** Returns whether it let all kinds of request wait until the broker had given up. */
  boolean outlastsTimeouts() {
    return fault.traits().has(Trait.TESTS_ACKNOWLEDGEMENTS)
        && HoldTrial.of(fault.attributes()).equals(HoldTrial.of(Map.of()))
        && !fails();
  }

  /** Returns whether what it holds fails instead of waiting. */
  boolean fails() {
    return fault.traits().has(Trait.FAILS_SYNCS)
        || HoldTrial.FAIL.equals(fault.attributes().get(HoldTrial.MODE));
  }

  private boolean has(Fact fact, String subject) {
    return held.getOrDefault(fact, Set.of()).contains(subject);
  }
}
