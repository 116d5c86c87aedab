package org.ordeal.checks.metadata;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.RoleTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.FaultProof.Hit;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.MetadataKind;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.IdleStateOp;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.Sighting;

/**
 * Checks progress where no timer matters. The run lets the cluster idle for as long as its settings
 * need, and records {@link LogOperations#PROGRESS}. By then followers must have their master's
 * offsets, topics and groups, whatever the faults were. After the closing restart no offset may be
 * lower or have passed the end of its queue, and no delayed message may come to its queue again.
 * For one thread.
 */
final class IdleProgress {
  private static final AnomalyDetails DETAILS =
      AnomalyDetails.NONE.observed(ObservedState.IDLE_PROGRESS);

  private final History history;
  private final AnomalyCollector anomalies;
  private final Map<String, IdleStateOp> before = new TreeMap<>();
  private final Map<String, IdleStateOp> after = new TreeMap<>();

  IdleProgress(History history, AnomalyCollector anomalies) {
    this.history = history;
    this.anomalies = anomalies;
  }

  void take(IdleStateOp answer, boolean restarted) {
    (restarted ? after : before).put(answer.node(), answer);
  }

  /** Takes a delayed message that the closing restart has added to a queue. */
  void appeared(Sighting seen, long dueNanos) {
    IdleStateOp idle = before.get(seen.node());
    List<QueueOffset> places = history.finalPlaces(seen.message());
    if (idle != null && !places.isEmpty() && !places.contains(seen.place())) {
      String summary =
          "After a restart of the idle cluster, %s delivered the delayed message %s again."
              .formatted(seen.node(), seen.message());
      anomalies.add(
          AnomalyKind.DUPLICATE,
          seen.key(),
          summary,
          DETAILS.with("value", seen.message().value()).stage(DeliveryStage.TIMER).since(dueNanos),
          idle.completion().withValue(null),
          seen.witness());
    }
  }

  /** Compares all answers of each broker group with that of its master before the restart. */
  void compareReplicas() {
    RoleTimeline roles = FaultTimeline.of(history).roles();
    for (IdleStateOp master : before.values()) {
      Hit own = roles.hit(master.node(), master.endNanos());
      Predicate<IdleStateOp> member = one -> roles.hit(one.node(), 0).group().equals(own.group());
      if (own.role() != NodeRole.FOLLOWER) {
        before.values().stream()
            .filter(member)
            .forEach(one -> compare(master, one, "On the idle cluster"));
        after.values().stream()
            .filter(member)
            .filter(one -> before.containsKey(one.node()))
            .forEach(one -> compare(master, one, "After a restart of the idle cluster"));
      }
    }
  }

  private void compare(IdleStateOp master, IdleStateOp other, String when) {
    Set<String> all = new TreeSet<>(master.state().keySet());
    all.addAll(other.state().keySet());
    for (String what : all) {
      boolean offset = MetadataKind.of(what) == null;
      String wanted = master.state().getOrDefault(what, "none");
      String found = other.state().getOrDefault(what, offset ? "0" : "none");
      if (offset ? isWrongOffset(what, master, Long.parseLong(found)) : !found.equals(wanted)) {
        AnomalyKind ofName = wanted.equals("none") ? AnomalyKind.RESURRECTED : AnomalyKind.VANISHED;
        String has = offset ? "the offset " + found : "the settings " + found;
        anomalies.add(
            offset ? AnomalyKind.GROUP_OFFSET_REGRESSION : ofName,
            null,
            "%s, %s has %s of %s, though %s had %s."
                .formatted(
                    when,
                    other.node(),
                    found.equals("none") ? "no copy" : has,
                    what,
                    master.node(),
                    wanted),
            DETAILS.node(other.node()),
            master.completion().withValue(Map.of(what, wanted)),
            other.completion().withValue(Map.of(what, found)));
      }
    }
  }

  private boolean isWrongOffset(String what, IdleStateOp master, long found) {
    long gain = found - Long.parseLong(master.state().getOrDefault(what, "" + found));
    return gain < 0 || (gain > 0 && found > end(what, master.node()));
  }

  /** Returns the highest end that a node served of the queue of {@code TOPIC@GROUP/NUMBER}. */
  private long end(String what, String node) {
    String queue = what.replaceFirst("@.*/", "-.+-");
    return history
        .all(ScanEndOp.class)
        .filter(end -> end.node().equals(node) && end.key().matches(queue))
        .flatMap(end -> Stream.ofNullable(end.served()))
        .mapToLong(OffsetRange::end)
        .max()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns false if an answer is missing, or a broker had no offset that it could lose. */
  boolean wasCompared() {
    return before.values().stream()
        .allMatch(one -> after.containsKey(one.node()) && hasOffset(one));
  }

  private static boolean hasOffset(IdleStateOp answer) {
    return answer.state().keySet().stream().anyMatch(what -> MetadataKind.of(what) == null);
  }
}
