package org.ordeal.verdict.evidence;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;

/**
 * A fault that drops data which was not synced, and whether there was any. For use by one thread.
 */
final class SyncLoss {

  /** Attribute of {@code power-loss}: how long syncs hang before the cut. */
  private static final String LAST_SYNC_MILLIS = "last_sync_ms";

  private final long fromNanos;
  private final long toNanos;
  private final List<String> nodes;

  /** Brokers that acknowledged messages in that time; null for an unnamed broker. */
  private final Set<@Nullable String> acknowledging = new HashSet<>();

  private SyncLoss(List<String> nodes, long fromNanos, long toNanos) {
    this.nodes = nodes;
    this.fromNanos = fromNanos;
    this.toNanos = toNanos;
  }

  /**
   * Starts to track a fault.
   *
   * @param all the faults of the run: one of them may have held up syncs before
   */
  static SyncLoss of(FaultRecord fault, List<FaultRecord> all) {
    long from = fault.startNanos() - Exposure.RECENT_NANOS;
    for (FaultRecord other : all) {
      Long end = other.endNanos();
      if (other.traits().has(Trait.SLOWS_SYNCS, Trait.STALLS_SYNCS, Trait.SLOWS_DISK)
          && other.startNanos() < fault.startNanos()
          && (end == null || end >= fault.startNanos() - Exposure.RECENT_NANOS)) {
        from = Math.min(from, other.startNanos());
      }
    }
    long to;
    if (fault.traits().has(Trait.DROPS_UNSYNCED)) {
      long hang = fault.attributes().get(LAST_SYNC_MILLIS) instanceof Number n ? n.longValue() : 0;
      to = fault.startNanos() + hang * 1_000_000;
    } else {
      Long end = fault.endNanos();
      to = end == null ? Long.MAX_VALUE : end;
    }
    return new SyncLoss(fault.nodes(), from, sparesAll(fault) ? Long.MIN_VALUE : to);
  }

  /** Returns whether a power loss was told to keep every unsynced page, and none of them torn. */
  private static boolean sparesAll(FaultRecord fault) {
    return fault.attributes().get("keep") instanceof Number keep
        && keep.doubleValue() >= 1
        && fault.attributes().get("torn") instanceof Number torn
        && torn.doubleValue() <= 0;
  }

  void acknowledged(@Nullable String node, long nanos) {
    if (fromNanos <= nanos && nanos <= toNanos) {
      acknowledging.add(node);
    }
  }

  /**
   * Returns whether a group that the fault hit had acknowledged a message whose sync may not have
   * been complete.
   *
   * @param groups names of groups by node; a node that is missing may be of any
   */
  boolean atStake(Map<String, String> groups) {
    return acknowledging.stream()
        .anyMatch(
            node -> nodes.isEmpty() || nodes.stream().anyMatch(hit -> same(groups, node, hit)));
  }

  private static boolean same(Map<String, String> groups, @Nullable String one, String other) {
    String group = one == null ? null : groups.get(one);
    String hit = groups.get(other);
    return group == null || hit == null || group.equals(hit);
  }
}
