package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.Schedule;
import org.ordeal.model.run.FaultRequest;

/**
 * Makes other members of a group lag around a disk fault, so that data lost by the disk becomes
 * visible.
 *
 * <p>A group that replicates by majorities tolerates data loss on one member, and even on two, as
 * long as the others have everything and are there when a leader is elected. Whether an
 * acknowledgement needed the disk of the member that is hit shows only if they are not: so enough
 * of the others to form a majority with the hit members are cut off for a while before the fault,
 * and the rest is frozen from the fault on. The majority that elects the next leader then knows of
 * the last messages only what the hit disks have kept.
 *
 * <pre>
 *   hit            ----------------------|cut|====back==========   votes with what its disk has kept
 *   held back      -----|##### cut off #####|====================   has nothing of the last seconds
 *   the rest       ----------------------|##### frozen #####|----   has everything, and cannot tell
 * </pre>
 *
 * <p>The case is that of the loss of NATS 2.12.1 that Jepsen found: a node that had lost data took
 * part in an election while another node lagged. A system that keeps its guarantee loses nothing
 * here either: a majority had the messages on disk, and each two majorities share a member.
 */
public final class LaggingReplicas {

  private static final long LAG = 4_000;

  /** Least time before the first fault, for some operations to succeed and for an election. */
  private static final long MIN_BEFORE = 6_500;

  private static final long AFTER_FAULT = 50;
  private static final long FROZEN_AFTER_RETURN = 5_000;

  private LaggingReplicas() {}

  /**
   * Returns the schedule with lagging replicas around each disk fault that spares part of the
   * group. A fault aimed at the leader gets a fixed random member instead, since the lagging and
   * the frozen members must be known in advance. Where the first such fault comes too early for the
   * others to have lagged, everything comes later, and the load is as much longer.
   *
   * @param brokers the members of the one group, at least one
   */
  public static Schedule around(Schedule schedule, List<String> brokers) {
    long first =
        schedule.faults().stream()
            .filter(entry -> holds(entry, brokers))
            .mapToLong(Schedule.Entry::atMillis)
            .min()
            .orElse(MIN_BEFORE);
    long later = Math.max(0, MIN_BEFORE - first);
    long load = schedule.durationMillis() + later;
    SeededRandom random = new SeededRandom(schedule.seed()).split("held back");
    List<Schedule.Entry> entries = new ArrayList<>();
    for (int i = 0; i < schedule.faults().size(); i++) {
      Schedule.Entry planned = schedule.faults().get(i);
      Schedule.Entry entry = planned.at(planned.atMillis() + later);
      if (holds(entry, brokers)) {
        hold(entry, brokers, random.split("entry " + i), load, entries);
      } else {
        entries.add(entry);
      }
    }
    entries.sort(
        Comparator.comparingLong(Schedule.Entry::atMillis).thenComparing(Schedule.Entry::fault));
    return new Schedule(schedule.seed(), load, entries);
  }

  private static boolean holds(Schedule.Entry entry, List<String> brokers) {
    return entry.traits().dropsUnsynced()
        && brokers.size() > 1
        && entry.nodes().size() < brokers.size();
  }

  private static void hold(
      Schedule.Entry entry,
      List<String> brokers,
      SeededRandom random,
      long loadMillis,
      List<Schedule.Entry> entries) {
    List<String> shuffled = random.shuffled(brokers);
    Schedule.Entry fault = entry;
    if (entry.nodes().isEmpty()) {
      FaultRequest one = new FaultRequest(entry.fault(), FaultTarget.ONE, entry.attributes());
      fault =
          Scheduler.step(one, shuffled.subList(0, 1), entry.durationMillis())
              .at(entry.atMillis())
              .declaring(entry.traits());
    }
    entries.add(fault);
    List<String> others = new ArrayList<>(shuffled);
    others.removeAll(fault.nodes());
    int majority = brokers.size() / 2 + 1;
    int lagging =
        fault.nodes().size() >= majority ? others.size() : majority - fault.nodes().size();
    long at = fault.atMillis();
    long from = Math.max(0, at - LAG);
    long until = at + fault.durationMillis() / 2;
    for (String node : others.subList(0, lagging)) {
      entries.add(entry(from, until, "partition", node));
    }
    long frozen = at + AFTER_FAULT;
    long thawed = Math.min(loadMillis, at + fault.durationMillis() + FROZEN_AFTER_RETURN);
    for (String node : others.subList(lagging, others.size())) {
      entries.add(entry(frozen, Math.max(thawed, frozen + 1), "pause", node));
    }
  }

  private static Schedule.Entry entry(long from, long until, String fault, String node) {
    return new Schedule.Entry(from, until - from, fault, FaultTarget.ONE, List.of(node), Map.of());
  }
}
