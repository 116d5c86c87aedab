package org.ordeal.runner.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Schedule;
import org.ordeal.verdict.promise.Promises;

/**
 * Leaves out faults at disks that would make another fault of the one that was asked for: such as
 * come so soon after another that the two count as one, and such as are aimed at more or others
 * than the first was, where nobody said at whom.
 *
 * <p>A long load has room for several faults, and each draws its own member. Where two members
 * forget within a few seconds, a group may lose what it promises to keep when one does: the cell of
 * a matrix would be judged by the promise of its neighbour, and by another one for each length of
 * the load.
 */
public final class DiskFaultSpacing {

  private DiskFaultSpacing() {}

  /** The schedule without them; the first entry of each fault always stays. */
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

  /** Slow syncs around a fault are of no use without it. */
  private static boolean opens(Schedule.Entry entry, Schedule.Entry fault) {
    return entry.traits().has(Trait.SLOWS_SYNCS)
        && entry.atMillis() <= fault.atMillis()
        && fault.atMillis() <= entry.atMillis() + entry.durationMillis();
  }
}
