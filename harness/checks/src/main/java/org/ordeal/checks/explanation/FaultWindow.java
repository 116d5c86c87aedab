package org.ordeal.checks.explanation;

import static org.ordeal.history.FaultTraits.Trait.CUTS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.DAMAGES_FILES;
import static org.ordeal.history.FaultTraits.Trait.DROPS_UNSYNCED;
import static org.ordeal.history.FaultTraits.Trait.ENDS_PROCESS;
import static org.ordeal.history.FaultTraits.Trait.FAILS_READS;
import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.FILLS_DISK;
import static org.ordeal.history.FaultTraits.Trait.LOSES_DISK;
import static org.ordeal.history.FaultTraits.Trait.ROLLS_BACK_FILES;
import static org.ordeal.history.FaultTraits.Trait.SHIFTS_CLOCK;
import static org.ordeal.history.FaultTraits.Trait.SLOWS_NETWORK;
import static org.ordeal.history.FaultTraits.Trait.STALLS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.UNKNOWN;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;

/** One fault of a history until its group had recovered, by positions of events. */
final class FaultWindow {

  /** Offset of a clock fault that names none. */
  private static final long DEFAULT_SKEW_MILLIS = 60_000;

  final FaultInfo fault;
  final FaultTraits traits;
  final long beganAt;
  final long beganNanos;

  /** First event at which an acknowledged message may not have been synced or replicated yet. */
  final long reachesBackTo;

  /** Nodes that the fault hits; empty where the history does not name them. */
  List<String> nodes;

  /**
   * The event by which its nodes had lost all that it takes from them, if that is its injection.
   */
  long hitAt = Long.MAX_VALUE;

  long healedAt = Long.MAX_VALUE;
  long healedNanos = Long.MAX_VALUE;

  /** Last event of the time in which a message that is sent may be lost to this fault. */
  long settledAt = Long.MAX_VALUE;

  long recoveredNanos = Long.MAX_VALUE;

  /** The first sign of its recovery, after which groups and timers may still catch up. */
  private long servingNanos = Long.MAX_VALUE;

  /** False for an election in a cluster that had recovered from all faults. */
  boolean provoked = true;

  /** Beginning of the first fault after {@link #settledAt}. */
  long followedAt = Long.MAX_VALUE;

  /** The nodes whose processes are known to have outlived it and the recovery from it. */
  final Set<String> spared = new HashSet<>();

  FaultWindow(FaultInfo fault, long beganAt, long beganNanos, long reachesBackTo) {
    this.fault = fault;
    this.traits = fault.traits();
    this.nodes = fault.nodes();
    this.beganAt = beganAt;
    this.beganNanos = beganNanos;
    this.reachesBackTo = reachesBackTo;
  }

  void recovered(long position, long nanos) {
    settledAt = position;
    recoveredNanos = nanos;
    servingNanos = Math.min(servingNanos, nanos);
  }

  void active(List<String> hit, long position) {
    nodes = hit.isEmpty() ? nodes : hit;
    if (traits.has(DROPS_UNSYNCED, DAMAGES_FILES, LOSES_DISK)) {
      hitAt = position;
    }
  }

  /**
   * Returns whether it can take data by a cause. A fault of any other node than a client or a proxy
   * can cause a fail-over.
   */
  boolean takes(LossCause cause) {
    return switch (cause) {
      case UNSYNCED -> traits.takes(cause) || traits.has(ENDS_PROCESS);
      case UNREPLICATED -> nodes.isEmpty() || !nodes.stream().allMatch(NodeKind::isClientOfBrokers);
      case DAMAGED -> traits.takes(cause);
    };
  }

  /**
   * Returns whether the fault came before something was missed, and was not over when it was last
   * seen.
   */
  boolean covers(LossCause cause, Disappearance gone) {
    return beganAt < gone.missedAt()
        && Math.max(gone.sentAt(), gone.presentAt()) <= settledAt
        && takes(cause);
  }

  /** Returns whether something is young enough to be taken, where nothing was measured. */
  boolean isAssumedToReach(LossCause cause, Disappearance gone) {
    return gone.storedAt() >= reachesBackTo || (cause == LossCause.DAMAGED && ofAnyAge());
  }

  /** Returns whether it may end the process of a node; see {@link FaultTraits#mayLeaveRunning}. */
  boolean ends(String node) {
    return !spared.contains(node)
        && (traits.has(ENDS_PROCESS, UNKNOWN) || traits.destroys())
        && (nodes.isEmpty() || nodes.contains(node));
  }

  /** Returns whether the fault is a disruption of a node or, for null, of any node. */
  boolean is(Disruption kind, @Nullable String node, RoleTimeline roles) {
    boolean hit = node == null || nodes.contains(node);
    return switch (kind) {
      case OUT_OF_SERVICE, UNRECOVERED -> true;
      case BROKER_FAULT -> hitsBrokers();
      case MASTER_LOSS ->
          endsAny(
              one ->
                  Set.of(NodeRole.LEADER, NodeRole.UNKNOWN)
                      .contains(roles.hit(one, beganNanos).role()));
      case BROKER_LOSS -> endsAny(one -> hit && !NodeKind.isNoBroker(one));
      case CLOCK_SKEW -> traits.has(SHIFTS_CLOCK);
      case UNDECLARED_FAULT -> traits.has(UNKNOWN);
      case UNREACHABLE ->
          hit
              || traits.has(SLOWS_NETWORK, CUTS_NETWORK)
              || !roles.groups().keySet().containsAll(nodes);
      case DATA_LOSS, REFILLING, FILE_DAMAGE, DISK_LOSS, DISK_FAILURE -> hit && doesToDisk(kind);
      case ELECTION, UNPROVOKED_ELECTION, SEND_TIMEOUT, SLOW_SEND, STARVED -> false;
    };
  }

  private boolean hitsBrokers() {
    return nodes.isEmpty() || !nodes.stream().allMatch(NodeKind::isNoBroker);
  }

  private boolean endsAny(Predicate<String> wanted) {
    return nodes.isEmpty() ? ends("") : nodes.stream().filter(this::ends).anyMatch(wanted);
  }

  private boolean doesToDisk(Disruption kind) {
    return switch (kind) {
      case FILE_DAMAGE -> traits.has(DAMAGES_FILES, ROLLS_BACK_FILES, UNKNOWN);
      case DISK_LOSS -> traits.has(LOSES_DISK);
      case DISK_FAILURE -> traits.has(FAILS_SYNCS, STALLS_SYNCS, FILLS_DISK, FAILS_READS);
      default -> traits.destroys();
    };
  }

  /** Returns until when it is a disruption of a kind. */
  long endNanos(Disruption kind) {
    return switch (kind) {
      case CLOCK_SKEW -> clockCaughtUpNanos();
      case OUT_OF_SERVICE -> Math.min(servingNanos, recoveredNanos);
      default ->
          kind.lastsUntilRecovery() || kind == Disruption.REFILLING ? recoveredNanos : healedNanos;
    };
  }

  /** Returns when a clock that this fault had set ahead has come to where it had been. */
  private long clockCaughtUpNanos() {
    // A schedule may give the offset as a text.
    Object millis = fault.attributes().getOrDefault("offset_ms", DEFAULT_SKEW_MILLIS);
    double ppm = fault.attributes().get("drift_ppm") instanceof Number n ? n.doubleValue() : 0;
    double drift = Math.abs(ppm) / 1e6 * (healedNanos - beganNanos);
    // The cast saturates for a fault that was never healed.
    return (long) (healedNanos + Math.abs(Double.parseDouble(millis.toString())) * 1e6 + drift);
  }

  private boolean ofAnyAge() {
    return traits.has(DAMAGES_FILES, LOSES_DISK, UNKNOWN);
  }

  /** Returns whether it can take data of any age from most members of a group. */
  boolean damagesMost(Replicas group) {
    return ofAnyAge()
        && 2 * group.members().stream().filter(node -> !nodes.contains(node)).count()
            <= group.members().size();
  }
}
