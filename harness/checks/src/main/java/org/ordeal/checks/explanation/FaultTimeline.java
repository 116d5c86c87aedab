package org.ordeal.checks.explanation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;

/**
 * The faults of a history, and which of them explain that a message is gone.
 *
 * <p>A fault that drops unsynced data, or that ends a leadership, explains the loss of messages
 * acknowledged within the brokers' flush interval and the disk's write-back age before it, and of
 * those sent until the group had recovered: until the recovery that the fault runner reports, or
 * for {@link #SETTLING} after the fault was healed. Where syncs were held up before a fault, the
 * window begins that much earlier. Faults that damage synced data explain losses of what they
 * damaged, of any age, where they hit most replicas of a group (or hit one while others lacked the
 * message): what a single damaged node of three had, the others have too. A log is damaged from the
 * first damaged byte on, which the fault runner tells by the send of the message in front of it.
 * They explain none of a message that was sent, or still read, after the recovery.
 *
 * <p>A fault that only slows nodes, such as latency, explains a loss only where a fail-over was
 * seen under it.
 *
 * <p>A leader has everything that its group acknowledged. So a fault explains no loss where the
 * same node led from before it to the end, and kept its data: see {@link SparedLeaders}.
 *
 * <p>Takes every event of the history in order. Not thread-safe.
 */
public final class FaultTimeline {

  /**
   * Longest time for which a broker with ASYNC_FLUSH leaves an acknowledged message unsynced:
   * RocketMQ's {@code flushCommitLogThoroughInterval}.
   */
  public static final Duration FLUSH_INTERVAL = Duration.ofSeconds(10);

  /** Age at which a kernel writes dirty pages back, where the fault does not name another. */
  public static final Duration WRITE_BACK_AGE = Duration.ofSeconds(30);

  /** Time for which a healed fault may still cost messages where nobody asked for recovery. */
  public static final Duration SETTLING = Duration.ofSeconds(10);

  private static final int CAUSES = LossCause.values().length;

  /** Anomalies that the answer of a single follower can show, though its leader lost nothing. */
  private static final Set<AnomalyKind> OF_ONE_REPLICA =
      Set.of(AnomalyKind.STALE_READ, AnomalyKind.END_OFFSET_REGRESSION, AnomalyKind.TORN_BATCH);

  /** Positions are looked up by time to within this. */
  private static final long RESOLUTION_NANOS = 10_000_000;

  private final List<FaultWindow> windows = new ArrayList<>();
  private final Map<String, FaultWindow> open = new HashMap<>();
  private final List<FaultWindow> settling = new ArrayList<>();

  /** By name of a broker group: its nodes, as the fault runner tells their roles. */
  private final Map<String, Set<String>> groups = new HashMap<>();

  /** By name of a broker group: the node that last claimed to lead it. */
  private final Map<String, String> lastLeaders = new HashMap<>();

  private final SparedLeaders leaders = new SparedLeaders(groups, windows);

  private final TreeMap<Long, Long> positions = new TreeMap<>();
  private long sampledNanos = Long.MIN_VALUE / 2;
  private long lastNanos;

  /** Takes the next event. */
  public void take(Operation operation, long position) {
    long nanos = operation.time();
    lastNanos = Math.max(lastNanos, nanos);
    if (nanos - sampledNanos >= RESOLUTION_NANOS) {
      positions.put(nanos, position);
      sampledNanos = nanos;
    }
    if (!settling.isEmpty()) {
      settling.removeIf(
          window -> {
            boolean over = nanos - window.healedNanos > SETTLING.toNanos();
            if (over) {
              window.settle(position - 1, window.healedNanos + SETTLING.toNanos());
            }
            return over;
          });
    }
    if (operation.byNemesis()) {
      take(ClusterEvent.of(operation), nanos, position);
    }
  }

  private void take(ClusterEvent event, long nanos, long position) {
    if (event instanceof FaultChanged change) {
      takeFault(change, nanos, position);
    } else if (event instanceof RoleChanged change) {
      groups.computeIfAbsent(change.group(), name -> new HashSet<>()).add(change.node());
      leaders.take(position, change);
      if (change.role() == BrokerRole.LEADER) {
        String former = lastLeaders.put(change.group(), change.node());
        if (former != null && !former.equals(change.node())) {
          failedOver(change.group());
        }
      }
    } else if (event instanceof RolesUnknown) {
      leaders.forget();
    } else if (event instanceof RecoveryEnded recovery && recovery.recovered()) {
      settling.forEach(window -> window.settle(position, nanos));
      settling.clear();
    }
  }

  /**
   * Attributes a fail-over to the faults that only slow a group, unless another one explains it.
   */
  private void failedOver(String group) {
    Set<String> members = groups.getOrDefault(group, Set.of());
    List<FaultWindow> acting =
        windows.stream()
            .filter(window -> window.settledAt == FaultWindow.OPEN && mayHit(window, group))
            .filter(window -> !window.nodes.stream().allMatch(NodeKind.CLIENT::names))
            .toList();
    if (acting.stream()
        .noneMatch(
            window ->
                window.traits.takes(LossCause.UNREPLICATED)
                    && !Collections.disjoint(window.nodes, members))) {
      acting.forEach(window -> window.causedFailOver = true);
    }
  }

  private void takeFault(FaultChanged change, long nanos, long position) {
    ClusterEvent.Fault fault = change.fault();
    boolean begins = change.stage() == ClusterEvent.Stage.BEGINNING;
    if (begins) {
      FaultWindow begun = window(fault, nanos, position);
      windows.add(begun);
      open.put(fault.id(), begun);
    }
    FaultWindow window = open.get(fault.id());
    if (window == null) {
      return;
    }
    if (begins || (change.stage() == ClusterEvent.Stage.IN_FORCE && !fault.nodes().isEmpty())) {
      window.nodes = Set.copyOf(fault.nodes());
    }
    Map<String, Long> spared = change.sparedUntilNanos();
    if (!spared.isEmpty()) {
      Map<String, Long> since = new HashMap<>();
      spared.forEach((node, until) -> since.put(node, firstSince(until, position)));
      window.damagedSince = since;
      window.sparedUntilNanos = Collections.min(spared.values());
    }
    if (change.stage().over()) {
      open.remove(fault.id());
      window.healedNanos = nanos;
      settling.add(window);
    }
  }

  private FaultWindow window(ClusterEvent.Fault fault, long nanos, long position) {
    long age = flushNanos(fault) + writeBackNanos(fault.attributes());
    long from = Math.max(0, nanos - age);
    for (int i = windows.size() - 1; i >= 0; i--) {
      FaultWindow earlier = windows.get(i);
      if (earlier.traits.has(Trait.STALLS_SYNCS, Trait.FAILS_SYNCS)
          && earlier.healedNanos >= from) {
        from = Math.min(from, Math.max(0, earlier.beganNanos - age));
      }
    }
    return new FaultWindow(fault, position, nanos, firstSince(from, position), from);
  }

  /** Returns the position of the first event since a time, to within the resolution. */
  private long firstSince(long nanos, long now) {
    Map.Entry<Long, Long> before = positions.floorEntry(nanos);
    if (before != null && nanos - before.getKey() < RESOLUTION_NANOS) {
      return before.getValue();
    }
    Map.Entry<Long, Long> after = positions.ceilingEntry(nanos);
    return after == null ? now : after.getValue();
  }

  private static long flushNanos(ClusterEvent.Fault fault) {
    long millis = Objects.requireNonNullElse(fault.flushInterval(), FLUSH_INTERVAL).toMillis();
    return Math.max(0, Math.min(millis, Long.MAX_VALUE / 4_000_000)) * 1_000_000;
  }

  /** Returns the age at which the disk writes data back; a quarter of all time for never. */
  private static long writeBackNanos(Map<String, Object> attributes) {
    long writeBack = attributes.get("data_age_ms") instanceof Number ? 0 : WRITE_BACK_AGE.toNanos();
    for (String name : List.of("data_age_ms", "metadata_age_ms")) {
      if (attributes.get(name) instanceof Number millis) {
        long nanos =
            millis.longValue() < 0
                ? Long.MAX_VALUE / 4
                : Math.min(millis.longValue(), Long.MAX_VALUE / 4_000_000) * 1_000_000;
        writeBack = Math.max(writeBack, nanos);
      }
    }
    return writeBack;
  }

  /**
   * Returns the faults that explain an occurrence of an anomaly, each with its cause, in a form
   * that {@link Explanations} takes; empty where none does.
   *
   * @param anomaly the anomaly; only the causes that may excuse it count
   * @param key its queue or its group; faults that hit only other groups explain nothing
   * @param gone the message that is gone
   */
  @SuppressWarnings("EnumOrdinal") // a position in a bit set that nobody stores
  public BitSet explain(AnomalyKind anomaly, @Nullable String key, Disappearance gone) {
    BitSet candidates = new BitSet();
    for (int i = 0; i < windows.size(); i++) {
      for (LossCause cause : anomaly.causes()) {
        FaultWindow window = windows.get(i);
        if (window.explains(cause, gone)
            && mayHit(window, key)
            && (cause != LossCause.DAMAGED
                || damagedMost(
                    window,
                    gone.storedAt(),
                    gone.storedAgain() ? Long.MAX_VALUE : gone.storedAt()))) {
          candidates.set(bit(i, cause));
        }
      }
    }
    return candidates;
  }

  /** Returns whether a node was the only leader of its group when roles were last reported. */
  public boolean leads(String node) {
    return leaders.leads(node);
  }

  /** Returns false only where the history tells that a fault hit nothing but other groups. */
  private boolean mayHit(FaultWindow window, @Nullable String key) {
    if (key == null || groups.size() < 2 || window.nodes.isEmpty()) {
      return true;
    }
    String own = LogOperations.groupOf(key, groups.keySet()).orElse(null);
    Set<String> ofOthers = new HashSet<>();
    groups.forEach(
        (group, nodes) -> {
          if (!group.equals(own)) {
            ofOthers.addAll(nodes);
          }
        });
    return own == null || !ofOthers.containsAll(window.nodes);
  }

  /**
   * Returns whether most replicas of a group that a fault damaged may lack what was stored between
   * two positions: they were damaged as well, or another fault kept them from it. Also true where
   * the history does not tell the group.
   */
  private boolean damagedMost(FaultWindow damage, long storedFrom, long storedTo) {
    List<Set<String>> hit =
        groups.values().stream()
            .filter(group -> !Collections.disjoint(group, damage.nodes))
            .toList();
    return hit.isEmpty()
        || hit.stream()
            .anyMatch(
                group ->
                    group.stream().filter(node -> lacks(node, storedFrom, storedTo)).count() * 2
                        > group.size());
  }

  /** Returns the first position of which {@link #damagedMost} holds. */
  private long damagedMostSince(FaultWindow damage) {
    return damage.traits.takes(LossCause.DAMAGED)
        ? windows.stream()
            .flatMapToLong(
                window ->
                    LongStream.concat(
                        LongStream.of(0, window.reachesBackTo),
                        window.nodes.stream().mapToLong(window::damagedSince)))
            .filter(since -> damagedMost(damage, since, since))
            .min()
            .orElse(Long.MAX_VALUE)
        : Long.MAX_VALUE;
  }

  private boolean lacks(String node, long storedFrom, long storedTo) {
    return windows.stream()
        .filter(window -> window.nodes.isEmpty() || window.nodes.contains(node))
        .anyMatch(
            window ->
                (window.traits.takes(LossCause.DAMAGED) && storedTo >= window.damagedSince(node))
                    || (window.traits.takes(LossCause.UNREPLICATED)
                        && window.reachesBackTo <= storedTo
                        && storedFrom <= window.settledAt));
  }

  /**
   * A stretch of the history in which faults can have taken acknowledged data.
   *
   * @param reachesBackTo position of the first acknowledgement that they can have undone
   * @param beganAt position at which the first of them began
   * @param settledAt last position at which the group had not recovered; {@link Long#MAX_VALUE}
   *     where it never did
   * @param faults the faults and causes, as {@link Explanations} takes them
   */
  public record LossWindow(long reachesBackTo, long beganAt, long settledAt, BitSet faults) {

    private LossWindow with(LossWindow other) {
      BitSet all = (BitSet) faults.clone();
      all.or(other.faults);
      return new LossWindow(
          Math.min(reachesBackTo, other.reachesBackTo),
          Math.min(beganAt, other.beganAt),
          Math.max(settledAt, other.settledAt),
          all);
    }
  }

  @SuppressWarnings("EnumOrdinal") // the bits never leave this process
  private static int bit(int window, LossCause cause) {
    return window * CAUSES + cause.ordinal();
  }

  /** Returns all such stretches of an object, in order and apart from each other. */
  public List<LossWindow> lossWindows(@Nullable String key) {
    List<LossWindow> merged = new ArrayList<>();
    for (int i = 0; i < windows.size(); i++) {
      FaultWindow window = windows.get(i);
      BitSet causes = new BitSet();
      for (LossCause cause : LossCause.values()) {
        causes.set(bit(i, cause), window.takes(cause) && !leaders.keepAll(window, cause));
      }
      if (causes.isEmpty() || !mayHit(window, key)) {
        continue;
      }
      long from = Math.min(window.reachesBackTo, damagedMostSince(window));
      LossWindow next = new LossWindow(from, window.beganAt, window.settledAt, causes);
      int last = merged.size() - 1;
      if (last >= 0 && merged.get(last).settledAt >= next.beganAt) {
        merged.set(last, merged.get(last).with(next));
      } else {
        merged.add(next);
      }
    }
    return merged;
  }

  /**
   * Returns the faults of a set that explain an anomaly, in words; there may be none. Call it once
   * the whole history has been taken: only then is it known who led.
   */
  @SuppressWarnings("EnumOrdinal")
  List<Explanation.Candidate> candidates(AnomalyKind anomaly, BitSet set) {
    return set.stream()
        .filter(
            bit ->
                OF_ONE_REPLICA.contains(anomaly)
                    || !leaders.keepAll(
                        windows.get(bit / CAUSES), LossCause.values()[bit % CAUSES]))
        .mapToObj(
            bit -> windows.get(bit / CAUSES).candidate(LossCause.values()[bit % CAUSES], lastNanos))
        .toList();
  }
}
