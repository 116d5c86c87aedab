package org.ordeal.checks.explanation;

import static org.ordeal.history.FaultTraits.Trait.FAILS_SYNCS;
import static org.ordeal.history.FaultTraits.Trait.STALLS_SYNCS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.FaultInfo;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.LogsUnread;
import org.ordeal.history.ClusterEvent.NodeStarted;
import org.ordeal.history.ClusterEvent.ProcessorsUsed;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;
import org.ordeal.history.ClusterEvent.Stage;
import org.ordeal.history.Explanation;
import org.ordeal.history.Explanation.Copies;
import org.ordeal.history.Explanation.Suspect;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTarget;
import org.ordeal.history.FaultTraits;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistoryReader;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.ConsumeOp;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Sighting;

/**
 * The faults, roles and other {@linkplain Disruption disruptions} of a history. All checks and the
 * judge use it: to ask when the cluster was disrupted, and which faults can explain a loss.
 *
 * <p>A fault is a suspect for the end of a log, of any age, and for what was sent until the group
 * had recovered. What nobody measured (offsets, topics, audits, runs without durability logs) is
 * assumed to be safe after the brokers' flush interval and the disk's write-back age. Where syncs
 * were held up before it, the window begins that much earlier; damage has no beginning. The facts
 * are those of {@link LossFacts}. Whether they waive the loss depends on the configuration, which
 * no check knows.
 *
 * <p>Does not change once it is built. Thread-safe.
 */
public final class FaultTimeline {

  /** RocketMQ's {@code flushCommitLogThoroughInterval}, in milliseconds. */
  private static final long FLUSH_MILLIS = 10_000;

  /** Age at which a kernel writes dirty pages back, where the fault does not name another. */
  private static final long WRITE_BACK_MILLIS = 30_000;

  private static final long FOREVER_MILLIS = Long.MAX_VALUE / 4_000_000;

  /** Positions are looked up by time to within this. */
  private static final long RESOLUTION_NANOS = 10_000_000;

  private static final Set<String> WRITES = Set.of(LogOperations.SEND, "write");
  private static final long SLOW_SEND_NANOS = 1_000_000_000;

  private static final List<LossCause> CAUSES = List.of(LossCause.values());

  private final List<FaultWindow> windows = new ArrayList<>();
  private final Map<String, FaultWindow> open = new HashMap<>();
  private final Map<Integer, Long> healings = new HashMap<>();

  private final Map<String, Replicas> groups = new TreeMap<>();
  private final Map<String, Replicas> byNode = new HashMap<>();
  private final NavigableMap<Long, String> started = new TreeMap<>();
  private final NavigableMap<Long, Long> samples = new TreeMap<>();

  /** The age of what a fault is assumed to take, if nobody can read the logs. */
  private @Nullable Duration assumed;

  /** Null for a timeline of untyped lines. */
  private @Nullable History decoded;

  private record Track(Set<Disruption> kinds, @Nullable String subject) {}

  /** The disruptions that are no faults. */
  private final Map<Disruption, TimeSpans> recorded = new EnumMap<>(Disruption.class);

  /** The times of starvation, by process; also of those that no request needs. */
  private final Map<String, TimeSpans> starved = new TreeMap<>();

  private final Map<Track, TimeSpans> unions = new ConcurrentHashMap<>();

  private final RoleTimeline roles = new RoleTimeline();
  private final RecoveryTracker recovery = new RecoveryTracker(groups.values());

  /**
   * Elections, and the run's own restarts of all brokers. They are no faults, and take no message.
   */
  private final List<FaultWindow> masterChanges = new ArrayList<>();

  /** By node: when it last acknowledged a write. */
  private final Map<String, Long> lastWriteNanos = new HashMap<>();

  /** By process: the position of its last invocation. */
  private final Map<Integer, Long> invokedAt = new HashMap<>();

  /** Returns the timeline that all readers of a history share. */
  public static FaultTimeline of(History history) {
    return history.shared(FaultTimeline.class, FaultTimeline::read);
  }

  /** Reads only faults and roles, of a history that need not decode, such as one of Jepsen. */
  public static FaultTimeline ofLines(HistorySource history) throws IOException {
    FaultTimeline timeline = new FaultTimeline();
    HistoryReader.readAll(history, timeline::take);
    return timeline;
  }

  private static FaultTimeline read(History history) {
    FaultTimeline timeline = new FaultTimeline();
    timeline.decoded = history;
    history.forEach(
        (line, position) -> {
          timeline.take(line, position);
          if (line.type() != OperationType.INVOKE && !line.byNemesis()) {
            timeline.completed(history, history.op(position));
          }
        });
    timeline.masterChanges.forEach(timeline::findCause);
    return timeline;
  }

  /**
   * Gives an election to a fault from which the cluster had not recovered, or else to starvation.
   * Only the whole history tells when the cluster had recovered.
   */
  private void findCause(FaultWindow election) {
    election.provoked =
        election.nodes.isEmpty()
            || Stream.concat(windows.stream(), masterChanges.stream())
                .filter(one -> one.provoked && one.beganAt < election.beganAt)
                .anyMatch(one -> one.recoveredNanos >= election.beganNanos);
    if (!election.provoked) {
      // If the cluster never served again, nothing shows that the election was all that it lacked.
      long served = election.endNanos(Disruption.OUT_OF_SERVICE);
      long end = served == Long.MAX_VALUE ? election.healedNanos : served;
      record(Disruption.UNPROVOKED_ELECTION, election.beganNanos, end);
      for (String process : starved.keySet()) {
        if (starved.get(process).overlaps(election.beganNanos, election.healedNanos)) {
          starve(process, election.beganNanos, end);
        }
      }
    }
  }

  /** Returns the times at which the cluster had a disruption of one of these kinds. */
  public TimeSpans during(Disruption... kinds) {
    return during(Set.of(kinds), null);
  }

  /**
   * Returns those times for a subject: a node, a queue as {@code @QUEUE}, or null for the cluster.
   */
  public TimeSpans during(Set<Disruption> kinds, @Nullable String subject) {
    return unions.computeIfAbsent(new Track(kinds, subject), track -> union(track, any -> true));
  }

  /**
   * Returns those times, without the faults whose effect nobody saw, and the elections that no
   * fault provoked. Computes them anew.
   */
  public TimeSpans during(
      Set<Disruption> kinds, @Nullable String subject, List<FaultRecord> evidence) {
    return union(
        new Track(kinds, subject),
        one ->
            one.fault.name().isEmpty()
                ? one.provoked
                : FaultRecord.find(evidence, one.fault.name(), one.fault.number())
                    .filter(FaultRecord::tookEffect)
                    .isPresent());
  }

  private TimeSpans union(Track track, Predicate<FaultWindow> counts) {
    TimeSpans union = new TimeSpans();
    boolean ofQueue = track.subject != null && track.subject.contains("@");
    String node = ofQueue ? null : track.subject;
    for (Disruption kind : track.kinds) {

      union.addAll(recorded.getOrDefault(kind, new TimeSpans()));
      List<FaultWindow> all =
          new ArrayList<>(kind.lastsUntilRecovery() ? masterChanges : List.of());
      windows.stream().filter(one -> one.is(kind, node, roles)).forEach(all::add);
      all.removeIf(counts.negate());
      for (FaultWindow fault : all) {
        if (!ofQueue || kind == Disruption.UNRECOVERED || mayHit(fault, groupsOf(track.subject))) {
          union.add(fault.beganNanos, fault.endNanos(kind));
        }
      }
    }
    return union;
  }

  private void record(Disruption kind, long from, long to) {
    recorded.computeIfAbsent(kind, any -> new TimeSpans()).add(from, to);
  }

  private void starve(String process, long from, long to) {
    if (NodeKind.BROKER.names(process) || NodeKind.isClientOfBrokers(process)) {
      record(Disruption.STARVED, from, to);
    }
    starved.computeIfAbsent(process, any -> new TimeSpans()).add(from, to);
  }

  /**
   * Returns those of some processes that were starved in a time, if together for over a quarter of
   * it.
   */
  public List<String> starved(Predicate<String> processes, long from, long to) {
    Map<String, TimeSpans> some = new TreeMap<>(starved);
    some.keySet().removeIf(processes.negate());
    some.values().removeIf(times -> !times.overlaps(from, to));
    TimeSpans together = new TimeSpans();
    some.values().forEach(together::addAll);
    return together.coversQuarter(from, to) ? List.copyOf(some.keySet()) : List.of();
  }

  /** Returns whether a write at a time is assumed to be unsynced when a fault begins. */
  public boolean mayBeUnsynced(long writtenNanos, FaultRecord fault) {
    long began = injectedNanos(fault);
    return windows.stream()
        .filter(window -> window.beganNanos == began)
        .anyMatch(window -> unsyncedSince(window.fault, began) <= writtenNanos);
  }

  /** Returns the roles of the brokers over time. */
  public RoleTimeline roles() {
    return roles;
  }

  /** Returns when the first fault began; {@link Long#MAX_VALUE} if there was none. */
  public long firstFaultNanos() {
    return windows.isEmpty() ? Long.MAX_VALUE : windows.get(0).beganNanos;
  }

  /** Returns when the injection of a fault began, which may be long before it took effect. */
  public long injectedNanos(FaultRecord fault) {
    return windows.stream()
        .filter(window -> window.fault.name().equals(fault.fault()))
        .mapToLong(window -> window.beganNanos)
        .filter(nanos -> nanos <= fault.startNanos())
        .max()
        .orElse(fault.startNanos());
  }

  /** Returns when the healing of a fault began; its end is later by the start of its nodes. */
  public Optional<Long> healingNanos(int number) {
    return Optional.ofNullable(healings.get(number));
  }

  private void completed(History history, Op op) {
    boolean ofGroup = op instanceof ConsumeOp || op instanceof PopOp;
    if (ofGroup || (op instanceof PollOp && MessageType.of(op.key()).isHeld())) {
      for (Sighting seen : op.sightings()) {
        SendOp send = history.send(seen.message());
        long sentAt = send == null ? -1 : send.invokedAt();
        // A message without an offset names no queue, so any delivery to the group stands for it.
        recovery.carried(Subscription.groupOf(op.key()), sentAt, op.completedAt(), op.endNanos());
        if (seen.offset() >= 0) {
          recovery.carried(op.key(), sentAt, op.completedAt(), op.endNanos());
        }
      }
    }
    Replicas group = byNode.get(op.node());
    if (group != null && op.ok()) {
      group.answered(op);
    }

    if (op instanceof SendOp && op.endNanos() - op.startNanos() > SLOW_SEND_NANOS) {
      Disruption kind = op.ok() ? Disruption.SLOW_SEND : Disruption.SEND_TIMEOUT;
      record(kind, op.startNanos(), op.endNanos());
    }
  }

  /** Takes the next event. */
  private void take(Operation operation, long position) {
    long nanos = operation.time();
    if (samples.isEmpty() || nanos - samples.lastKey() >= RESOLUTION_NANOS) {
      samples.put(nanos, position);
    }
    if (operation.byNemesis()) {
      take(ClusterEvent.of(operation), nanos, position);
    } else if (WRITES.contains(operation.f())) {
      written(operation, position);
    }
  }

  private void written(Operation line, long position) {
    if (line.type() == OperationType.INVOKE) {
      invokedAt.put(line.process(), position);
      return;
    }
    long sentAt = Objects.requireNonNullElse(invokedAt.remove(line.process()), -1L);
    if (line.type() == OperationType.OK) {
      lastWriteNanos.put(String.valueOf(line.node()), line.time());
      // Registers come and go, so one path stands for all.
      String queue = line.f().equals(LogOperations.SEND) ? String.valueOf(line.key()) : "";
      recovery.carried(List.of(line.f(), queue), sentAt, position, line.time());
    } else {
      recovery.disturbed(position);
    }
  }

  private void masterChanged(List<String> nodes, long sinceNanos, long nanos, long position) {
    var none =
        new FaultInfo("", -1, FaultTraits.UNKNOWN, FaultTarget.LEADER, nodes, Map.of(), null);
    FaultWindow change = new FaultWindow(none, position, sinceNanos, position);
    change.healedAt = position;
    change.healedNanos = nanos;
    masterChanges.add(change);
    recovery.healed(change);
  }

  private void take(ClusterEvent event, long nanos, long position) {
    if (event instanceof FaultChanged change) {
      takeFault(change, nanos, position);
    } else if (event instanceof RoleChanged change) {
      Replicas group = groups.computeIfAbsent(change.group(), name -> new Replicas());
      byNode.put(change.node(), group);
      roles.take(change, nanos);
      // Roles are polled: the change may have come at any time since the former leader last served.
      long since = group.leaderAt(position).map(lastWriteNanos::get).orElse(nanos);
      if (group.take(change, position)) {
        recovery.elected();
        masterChanged(List.of(change.node()), since, nanos, position);
      }
    } else if (event instanceof RolesUnknown) {
      groups.values().forEach(group -> group.forget(position));
    } else if (event instanceof LogRead reading) {
      byNode.getOrDefault(reading.node(), new Replicas()).take(reading, position);
    } else if (event instanceof NodeStarted start) {
      started.put(position, start.node());
      windows.stream()
          .filter(window -> window.settledAt > position)
          .forEach(window -> window.spared.remove(start.node()));
    } else if (event instanceof ProcessorsUsed used) {
      used.starved().forEach(one -> starve(one, nanos - used.millis() * 1_000_000, nanos));
    } else if (event instanceof LogsUnread unread) {
      assumed = unread.window();
    } else if (event instanceof BrokersRestarted restart && !restart.complete()) {
      recovery.faultBegins();
      masterChanged(List.of(), nanos, nanos, position);
    }
    recovery.take(event, position, nanos);
  }

  private void takeFault(FaultChanged change, long nanos, long position) {
    FaultInfo fault = change.fault();
    Stage stage = change.stage();
    if (stage == Stage.BEGINNING) {
      windows.stream()
          .filter(window -> window.settledAt < position)
          .forEach(window -> window.followedAt = Math.min(window.followedAt, position));
      FaultWindow begun = new FaultWindow(fault, position, nanos, reach(fault, nanos, position));
      windows.add(begun);
      recovery.faultBegins();
      groups.values().forEach(Replicas::faultBegins);
      FaultWindow repeated = open.put(fault.id(), begun);
      if (repeated != null) {
        repeated.recoveredNanos = nanos;
        repeated.healedNanos = nanos; // The new window continues it; no later event would end it.
      }
    }
    FaultWindow window = open.get(fault.id());
    if (window != null && stage == Stage.ACTIVE) {
      window.active(fault.nodes(), position);
    } else if (stage == Stage.HEALING) {
      healings.putIfAbsent(fault.number(), nanos);
    } else if (window != null && stage.over()) {
      open.remove(fault.id());
      window.healedAt = position;
      window.healedNanos = nanos;
      window.spared.addAll(change.spared());
      recovery.healed(window);
    }
  }

  /** Returns the first position whose acknowledgement may be unsynced when a fault begins. */
  private long reach(FaultInfo fault, long nanos, long now) {
    long from = unsyncedSince(fault, nanos) - RESOLUTION_NANOS;
    var first = samples.higherEntry(from);
    return first == null ? now : first.getValue();
  }

  private long unsyncedSince(FaultInfo fault, long nanos) {
    Duration usual = Objects.requireNonNullElse(assumed, Duration.ofMillis(FLUSH_MILLIS));
    long flush = Objects.requireNonNullElse(fault.flushInterval(), usual).toMillis();
    long writeBack =
        Math.max(age(fault, "data_age_ms", WRITE_BACK_MILLIS), age(fault, "metadata_age_ms", 0));
    long age = (Math.min(flush, FOREVER_MILLIS) + (assumed == null ? writeBack : 0)) * 1_000_000;
    long from = nanos - age;
    for (int i = windows.size() - 1; i >= 0; i--) {
      FaultWindow earlier = windows.get(i);
      if (earlier.traits.has(STALLS_SYNCS, FAILS_SYNCS) && earlier.healedNanos >= from) {
        from = Math.min(from, earlier.beganNanos - age);
      }
    }
    return from;
  }

  /** Returns an age of write-back in milliseconds; a negative attribute means never. */
  private static long age(FaultInfo fault, String attribute, long otherwise) {
    long millis =
        fault.attributes().get(attribute) instanceof Number age ? age.longValue() : otherwise;
    return millis < 0 ? FOREVER_MILLIS : Math.min(millis, FOREVER_MILLIS);
  }

  /**
   * Returns the faults that came at the right time to explain an occurrence of an anomaly.
   *
   * @param anomaly the anomaly; only the causes that may waive it count
   * @param key its queue or its group; faults that hit only other groups explain nothing
   */
  public Suspects explain(AnomalyKind anomaly, @Nullable String key, Disappearance seen) {
    Disappearance gone = decoded == null ? seen : RoundReads.of(decoded).date(seen);
    BitSet faults = new BitSet();
    for (int bit = 0; bit < windows.size() * CAUSES.size(); bit++) {
      faults.set(
          bit,
          anomaly.causes().contains(cause(bit))
              && window(bit).covers(cause(bit), gone)
              && mayHit(window(bit), groupsOf(key))
              && reaches(bit, key, gone));
    }
    return new Suspects(faults, key, List.of(gone));
  }

  /**
   * Returns whether a broker has lost its memory, or the say over it, between two positions: its
   * process has ended, or another node has led.
   */
  public boolean forgot(String node, long since, long until) {
    NavigableMap<Long, Optional<String>> leads = byNode.getOrDefault(node, new Replicas()).leads;
    return ended(node, since, until)
        || leads
            .subMap(Objects.requireNonNullElse(leads.floorKey(since), since), until)
            .values()
            .stream()
            .flatMap(Optional::stream)
            .anyMatch(leader -> !leader.equals(node));
  }

  /** Returns whether the process of a node may have ended between two positions. */
  public boolean ended(String node, long since, long until) {
    return started.subMap(since, until).containsValue(node)
        || windows.stream()
            .anyMatch(
                window -> window.beganAt < until && window.healedAt > since && window.ends(node));
  }

  /**
   * Returns whether a fault that ends the process of a node began and was healed between two
   * positions.
   */
  public boolean restarted(String node, long since, long until) {
    return windows.stream()
        .filter(window -> !window.traits.mayLeaveRunning())
        .anyMatch(window -> since < window.beganAt && window.healedAt < until && window.ends(node));
  }

  /**
   * Returns the explanation of an occurrence that takes one fault of each set; null if a set has
   * none.
   */
  public @Nullable Explanation explanation(AnomalyKind anomaly, List<Suspects> needed) {
    var all = needed.stream().map(some -> candidates(anomaly, some)).toList();
    return all.isEmpty() || all.contains(List.of())
        ? null
        : new Explanation(anomaly, 1, all.get(0), all.subList(1, all.size()));
  }

  private boolean reaches(int bit, @Nullable String key, Disappearance gone) {
    return window(bit).isAssumedToReach(cause(bit), gone)
        || groupsOf(key, gone).stream()
            .anyMatch(group -> facts(bit, group, gone).isInMeasuredTail());
  }

  private LossFacts facts(int bit, Replicas group, Disappearance gone) {
    return new LossFacts(window(bit), cause(bit), group, gone, assumed != null, decoded);
  }

  private FaultWindow window(int bit) {
    return windows.get(bit / CAUSES.size());
  }

  private static LossCause cause(int bit) {
    return CAUSES.get(bit % CAUSES.size());
  }

  /** Returns whether a node was the only leader of its group when roles were last reported. */
  public boolean leads(String node) {
    return byNode.getOrDefault(node, new Replicas()).leads(node);
  }

  /** Returns the groups that a key may belong to; one without members if roles are not known. */
  private List<Replicas> groupsOf(@Nullable String key) {
    return Optional.ofNullable(key)
        .filter(any -> groups.size() > 1)
        .flatMap(named -> LogOperations.groupOf(named, groups.keySet()))
        .map(groups::get)
        .map(List::of)
        .orElse(groups.isEmpty() ? List.of(new Replicas()) : List.copyOf(groups.values()));
  }

  /** Narrows them to those that stored something: another group's log lacks it anyway. */
  private List<Replicas> groupsOf(@Nullable String key, Disappearance gone) {
    List<Replicas> possible = groupsOf(key);
    List<Replicas> storing =
        possible.stream().filter(group -> possible.size() == 1 || group.stored(gone)).toList();
    return storing.isEmpty() ? possible : storing;
  }

  /** Returns false only where the history tells that a fault hit nothing but other groups. */
  private boolean mayHit(FaultWindow window, List<Replicas> own) {
    return window.nodes.isEmpty()
        || window.nodes.stream().map(byNode::get).anyMatch(of -> of == null || own.contains(of));
  }

  /**
   * A stretch of the history in which faults can have taken acknowledged data.
   *
   * @param reachesBackTo position of the first acknowledgement that they can have undone
   * @param beganAt position at which the first of them began
   * @param settledAt last position at which the group had not recovered; {@link Long#MAX_VALUE}
   *     where it never did
   */
  public record LossWindow(long reachesBackTo, long beganAt, long settledAt, Suspects faults) {}

  /** Returns all such stretches of an object, in order and apart from each other. */
  public List<LossWindow> lossWindows(@Nullable String key) {
    List<LossWindow> merged = new ArrayList<>();
    for (int bit = 0; bit < windows.size() * CAUSES.size(); bit++) {
      FaultWindow window = window(bit);
      long at = window.beganAt - 1;
      Disappearance last = new Disappearance(at, at, at, Long.MAX_VALUE);
      Suspects suspects = new Suspects(new BitSet(), key, List.of(last));
      suspects.faults().set(bit, window.takes(cause(bit)) && mayHit(window, groupsOf(key)));
      if (candidates(AnomalyKind.NOT_LINEARIZABLE, suspects).isEmpty()) {
        continue;
      }
      long from = groupsOf(key).stream().anyMatch(window::damagesMost) ? 0 : window.reachesBackTo;
      LossWindow next = new LossWindow(from, window.beganAt, window.settledAt, suspects);
      if (!merged.isEmpty() && merged.get(merged.size() - 1).settledAt >= next.beganAt) {
        LossWindow first = merged.remove(merged.size() - 1);
        next =
            new LossWindow(
                Math.min(from, first.reachesBackTo),
                first.beganAt,
                Math.max(first.settledAt, next.settledAt),
                suspects.or(first.faults));
      }
      merged.add(next);
    }
    return merged;
  }

  /**
   * Returns the suspects under which a leader was hit or replaced, each with its facts. These are
   * complete once the whole history has been taken.
   */
  public List<Suspect> candidates(AnomalyKind anomaly, Suspects suspects) {
    List<Suspect> all = new ArrayList<>();
    List<Suspect> slowing = new ArrayList<>();
    for (int bit : suspects.faults().stream().toArray()) {
      FaultWindow window = window(bit);
      LossCause cause = cause(bit);
      // An end of a queue is no message: the message that stood there has the facts.
      boolean named = suspects.gone().stream().anyMatch(gone -> gone.message() != null);
      List<Optional<Copies>> each =
          suspects.gone().stream()
              .filter(gone -> !named || gone.message() != null)
              .map(
                  gone ->
                      groupsOf(suspects.key(), gone).stream()
                          .filter(group -> mayHit(window, List.of(group)))
                          .map(group -> facts(bit, group, gone))
                          .flatMap(facts -> facts.copies(anomaly, windows))
                          .max(Copies.BY_LOSS))
              .toList();
      if (each.stream().allMatch(Optional::isPresent)) {
        Copies least = each.stream().flatMap(Optional::stream).min(Copies.BY_LOSS).orElseThrow();
        (window.traits.takes(LossCause.UNREPLICATED) ? all : slowing)
            .add(new Suspect(cause, window.fault.name(), window.fault.number(), least));
      }
    }
    // A fault that only slows nodes is blamed for a fail-over that no other one explains.
    slowing.removeIf(
        slow ->
            all.stream()
                .anyMatch(
                    one -> one.cause() == slow.cause() && one.copies().equals(slow.copies())));
    all.addAll(slowing);
    return all;
  }
}
