package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;
import org.ordeal.verdict.promise.Promises;

/**
 * Removes disk faults that would make a schedule more severe than requested: faults so close to
 * another that both count as one, and, if no target was requested, faults whose target differs from
 * that of the first.
 *
 * <p>A long load has room for several faults, and each draws its own member. Where two members lose
 * data within a few seconds, a group may lose messages that survive the loss of one member: the
 * cell of a matrix would be judged by the promise of its neighbour, and by another one for each
 * length of the load.
 */
public final class DiskFaultSpacing {

  private DiskFaultSpacing() {}

  /** Returns the schedule without such faults; the first entry of each fault always stays. */
  public static Schedule of(Schedule schedule) {
    List<Schedule.Entry> kept = new ArrayList<>();
    List<Schedule.Entry> leftOut = new ArrayList<>();
    schedule.faults().stream()
        .filter(entry -> entry.traits().dropsUnsynced() || entry.traits().has(Trait.LOSES_DISK))
        .sorted(Comparator.comparingLong(Schedule.Entry::atMillis))
        .forEach(
            entry -> {
              boolean adds = kept.stream().anyMatch(before -> addsTo(before, entry));
              (adds ? leftOut : kept).add(entry);
            });
    List<Schedule.Entry> entries =
        schedule.faults().stream()
            .filter(entry -> !leftOut.contains(entry))
            .filter(entry -> leftOut.stream().noneMatch(fault -> opens(entry, fault)))
            .toList();
    return schedule.only(entries);
  }

  private static boolean addsTo(Schedule.Entry before, Schedule.Entry entry) {
    boolean same = !entry.nodes().isEmpty() && entry.nodes().equals(before.nodes());
    return before.fault().equals(entry.fault())
        && (before.target() != entry.target() || (!same && Promises.together(before, entry)));
  }

  /** Returns whether an entry slows syncs around a fault, and is of no use without it. */
  private static boolean opens(Schedule.Entry entry, Schedule.Entry fault) {
    return entry.traits().has(Trait.SLOWS_SYNCS)
        && entry.atMillis() <= fault.atMillis()
        && fault.atMillis() <= entry.atMillis() + entry.durationMillis();
  }
}
