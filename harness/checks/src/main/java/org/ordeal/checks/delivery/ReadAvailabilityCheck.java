package org.ordeal.checks.delivery;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.DescribedCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.ForeignEvent;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.PollOp;

/**
 * {@code read-availability}: while the master of a group is down and another replica is up,
 * consumers of each queue receive messages; else it is {@code unserved-reads}, after {@link
 * #TIMEOUT}. An empty answer is no service: readers ask for messages that they have read before.
 *
 * <p>Who is down is what the harness saw when it asked the brokers, past all proxies. Time counts
 * only while a replica is up that was up when the master went, has its data, and can be reached. A
 * history is {@code unknown} unless followers served every queue of a group while it had no master.
 */
public final class ReadAvailabilityCheck extends DescribedCheck {

  /** Time for consumers to turn to another replica. */
  public static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Time for which the harness may not know of a new master; reads in it prove nothing. */
  private static final Duration ROLE_LAG = Duration.ofSeconds(2);

  public ReadAvailabilityCheck() {
    super("read-availability", "Consumers can read from another replica while the master is down.");
  }

  @Override
  public CheckResult judge(History history, CheckBudget budget) {
    ReadPass pass = new ReadPass(new AnomalyCollector(history), FaultTimeline.of(history));
    history.all(Op.class).forEach(pass::take);
    return pass.result(name(), truncation(history).orElse(null));
  }

  /** The brokers of one group and the reads of its queues. */
  private static final class BrokerGroup {
    private final String name;
    private final Map<String, BrokerRole> roles = new HashMap<>();

    /** By queue from which a message was ever received: when the last one was. */
    private final Map<String, Long> served = new TreeMap<>();

    /** Since when there is no master, and another replica is up; -1 while there is one. */
    private long masterlessNanos = -1;

    /** The event that began that time. */
    private @Nullable Operation since;

    /** The brokers that have been followers for all of that time. */
    private final Set<String> survivors = new HashSet<>();

    /** By queue: moment of the first message that one of them served in that time. */
    private final Map<String, Long> firstReadNanos = new HashMap<>();

    /** The queues that a follower has served in any such time. */
    private final Set<String> shown = new HashSet<>();

    BrokerGroup(String name) {
      this.name = name;
    }

    boolean tested() {
      return !shown.isEmpty() && shown.containsAll(served.keySet());
    }

    boolean masterless() {
      return !roles.containsValue(BrokerRole.LEADER) && roles.containsValue(BrokerRole.FOLLOWER);
    }
  }

  private static final class ReadPass {
    private final AnomalyCollector anomalies;
    private final Map<String, BrokerGroup> groups = new TreeMap<>();
    private final FaultTimeline faults;

    private long lastNanos;
    private long reads;
    private long readsWithoutMaster;
    private long nanosWithoutMaster;

    ReadPass(AnomalyCollector anomalies, FaultTimeline faults) {
      this.anomalies = anomalies;
      this.faults = faults;
    }

    void take(Op op) {
      lastNanos = op.endNanos();
      if (op instanceof NemesisOp nemesis) {
        event(op.completion(), nemesis.event());
      } else if (op instanceof PollOp poll && !poll.sightings().isEmpty()) {
        read(poll);
      }
    }

    private void event(Operation operation, ClusterEvent event) {
      if (event instanceof RolesUnknown
          || event instanceof ForeignEvent
          || event instanceof ClusterEvent.LogEnds
          || event instanceof ClusterEvent.LoadPaused) {
        return;
      }
      groups.values().forEach(group -> gaps(group, operation.time()));
      if (event instanceof RoleChanged change) {
        role(operation, change);
      }
    }

    private void role(Operation operation, RoleChanged change) {
      BrokerGroup group = groups.computeIfAbsent(change.group(), BrokerGroup::new);

      group.roles.put(change.node(), change.role());
      boolean masterless = group.masterless();
      if (masterless && group.masterlessNanos < 0) {
        group.masterlessNanos = operation.time();
        group.since = operation;
        group.survivors.addAll(group.roles.keySet());
      } else if (!masterless && group.masterlessNanos >= 0) {
        end(group, operation.time());
      }
      group.survivors.removeIf(broker -> group.roles.get(broker) != BrokerRole.FOLLOWER);
    }

    private void end(BrokerGroup group, long nanos) {
      nanosWithoutMaster += nanos - group.masterlessNanos;
      group.firstReadNanos.values().removeIf(first -> nanos - first <= ROLE_LAG.toNanos());
      group.shown.addAll(group.firstReadNanos.keySet());
      group.masterlessNanos = -1;
      group.firstReadNanos.clear();
      group.survivors.clear();
    }

    private void read(PollOp poll) {
      String queue = poll.key();
      reads++;
      BrokerGroup group =
          LogOperations.groupOf(queue, groups.keySet()).map(groups::get).orElse(null);
      if (group == null) {
        return;
      }
      if (group.survivors.contains(poll.node())) {
        readsWithoutMaster++;
        group.firstReadNanos.putIfAbsent(queue, poll.endNanos());
      }
      gap(group, queue, poll.endNanos());
      group.served.put(queue, poll.endNanos());
    }

    private void gaps(BrokerGroup group, long nanos) {
      List.copyOf(group.served.keySet()).forEach(queue -> gap(group, queue, nanos));
    }

    /** Notes the time for which a queue has not been read until now, where that is too long. */
    private void gap(BrokerGroup group, String queue, long nanos) {
      long from = Math.max(group.masterlessNanos, group.served.getOrDefault(queue, 0L));
      // A fault that begins at this very moment explains nothing before it.
      Predicate<String> available =
          node ->
              !faults
                  .during(Set.of(Disruption.UNREACHABLE, Disruption.REFILLING), node)
                  .overlaps(nanos - 1 - TIMEOUT.toNanos(), nanos - 1);
      if (from < nanos - TIMEOUT.toNanos() && group.survivors.stream().anyMatch(available)) {
        group.served.put(queue, nanos); // So that no time is reported twice.
        anomalies.add(
            AnomalyKind.UNSERVED_READS,
            queue,
            "The master of %s was down, another replica was up, and nobody served reads of %s for %.1f s."
                .formatted(group.name, queue, (nanos - from) / 1e9),
            AnomalyDetails.NONE.with("seconds", (nanos - from) / 1e9),
            group.since);
      }
    }

    CheckResult result(String check, @Nullable String cut) {
      for (BrokerGroup group : groups.values()) {
        if (group.masterlessNanos >= 0) {
          gaps(group, lastNanos);
          end(group, lastNanos);
        }
      }
      String reason = null;
      if (reads == 0) {
        reason = "No message was received, so nothing was tested.";
      } else if (groups.values().stream().noneMatch(BrokerGroup::tested)) {
        reason =
            "No follower served every queue while its group had no master, so that was not tested: keep it"
                + " without one for longer, as kill:majority does where masters are elected.";
      }
      return anomalies.result(
          check,
          cut == null ? reason : cut,
          "In %.1f s without a master, %d reads were served by other replicas."
              .formatted(nanosWithoutMaster / 1e9, readsWithoutMaster),
          reads,
          Map.of("reads-without-master", readsWithoutMaster));
    }
  }
}
