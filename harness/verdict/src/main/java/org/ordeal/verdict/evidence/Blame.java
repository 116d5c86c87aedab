package org.ordeal.verdict.evidence;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.delivery.BatchCheck;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.checks.explanation.RoundReads;
import org.ordeal.checks.explanation.TimeSpans;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.CaughtUp;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultProof;
import org.ordeal.history.FaultProof.NodeRole;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.Incident;
import org.ordeal.history.Incident.Aspect;
import org.ordeal.history.Incident.LogPart;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.DeliveryStage;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.text.Labeled;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.QueueOffset;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Sighting;

/**
 * Finds the circumstances of single anomalies, and the fault that can have caused each.
 *
 * <p>A fault can have caused an anomaly if it took effect before the harm was done, hit a node that
 * has a part in it, and is of a kind that can do such harm. It must also have been active while the
 * affected state existed, or have left lasting effects. For one thread.
 */
final class Blame {
  /** Anomalies of a message that is in no queue. */
  static final Set<AnomalyKind> MISSING = EnumSet.of(AnomalyKind.LOST, AnomalyKind.UNREADABLE);

  /** Anomalies that the reads after the rounds date. */
  private static final Set<AnomalyKind> OF_LOGS =
      EnumSet.of(AnomalyKind.LOST, AnomalyKind.UNREADABLE, AnomalyKind.DIVERGENCE);

  /** Anomalies that only a final read shows, beside those of missing messages. */
  private static final Set<AnomalyKind> SHOWN_BY_FINAL_READ =
      EnumSet.of(AnomalyKind.DIVERGENCE, AnomalyKind.SKIPPED_BY_TAG);

  /** Anomalies that any node can cause, also one that stores nothing. */
  private static final Set<AnomalyKind> OF_SERVICE =
      EnumSet.of(
          AnomalyKind.NOT_SERVING,
          AnomalyKind.UNSERVED_READS,
          AnomalyKind.ORDER_VIOLATION,
          AnomalyKind.DOUBLE_OWNERSHIP,
          AnomalyKind.OTHER);

  private final History history;
  private final List<FaultRecord> faults;
  private final List<FaultProof> proofs;
  private final Map<String, String> groups;
  private final TimeSpans unrecovered;
  private final int finalReadAt;

  /** By the value with which a message was sent: a damaged copy that was read. */
  private final Map<String, IndexedMessage> damaged = new HashMap<>();

  /** By log and time: the positions of the sends of the plain messages that it kept. */
  private final Map<List<?>, IntSummaryStatistics> kept = new HashMap<>();

  /** By place: the send of the message that the final read found there. Filled at first use. */
  private final Map<QueueOffset, @Nullable SendOp> finalSends = new HashMap<>();

  private final Map<String, String> groupsOfKeys = new HashMap<>();

  /**
   * Prepares the analysis of a run.
   *
   * @param proofs one for each fault; their verdicts are not read
   */
  Blame(History history, List<FaultRecord> faults, List<FaultProof> proofs) {
    this.history = history;
    this.faults = faults;
    this.proofs = proofs;
    finalReadAt = history.finalReads().mapToInt(Op::completedAt).max().orElse(-1);
    unrecovered = FaultTimeline.of(history).during(Disruption.UNRECOVERED);
    groups = FaultTimeline.of(history).roles().groups();
    history.messages().stream()
        .filter(read -> read.value().startsWith(AnomalyDetails.CORRUPT))
        .forEach(read -> damaged.putIfAbsent(AnomalyDetails.of(read.value()).sentMessage(), read));
  }

  /** Returns the send of an anomaly's message; null if it has none. */
  @Nullable SendOp send(Anomaly anomaly) {
    return history.send(history.message(String.valueOf(anomaly.details().sentMessage())));
  }

  /** Returns whether a consumer had received a message that no replica serves in the end. */
  boolean wasConsumed(Incident incident) {
    SendOp send = send(incident.anomaly());
    return send != null
        && !history.survived(send.message())
        && history.firstSighting(send.message()) != null;
  }

  /** Returns an anomaly with its circumstances. */
  Incident incident(String check, Anomaly anomaly) {
    AnomalyKind kind = anomaly.kind();
    boolean undated =
        MissingMessages.ANOMALIES.contains(kind) || SHOWN_BY_FINAL_READ.contains(kind);
    long from = anomaly.operations().stream().mapToLong(Operation::time).min().orElse(0);
    long to = undated ? Long.MAX_VALUE : anomaly.shownNanos();
    Map<Aspect, String> facts = new EnumMap<>(Aspect.class);
    facts.compute(Aspect.NODE, (_, _) -> anomaly.details().node());
    facts.compute(Aspect.GROUP, (_, _) -> anomaly.details().group());
    SendOp send = send(anomaly);
    if (send != null) {
      boolean ofStored = kind == AnomalyKind.UNEXPECTED || kind == AnomalyKind.NOT_FOUND_BY_KEY;
      ofStored |= kind == AnomalyKind.INCONSISTENT_OFFSET && send.held(); // It may be read again.
      from = undated || ofStored ? storedNanos(send) : from;
      to = Math.min(to, describe(send, facts));
      // Such a message was out of reach when it was acknowledged, whichever faults came later.
      if (kind == AnomalyKind.UNREADABLE && isShadowed(send)) {
        to = from;
        facts.put(Aspect.LOG_PART, LogPart.SHADOWED.label());
      }
    }
    FaultRecord fault =
        isOfRestart(anomaly) || kind == AnomalyKind.DAMAGED_STORE ? null : cause(anomaly, from, to);
    if (send != null && send.ok() && !send.held()) {
      to = Math.min(to, place(anomaly, send, fault, facts));
    }
    return new Incident(check, anomaly, from, to, Collections.unmodifiableMap(facts), fault);
  }

  /** Adds the facts of a message, and returns when a damaged copy of it was first read. */
  private long describe(SendOp send, Map<Aspect, String> facts) {
    MessageType type = MessageType.of(send.key());
    facts.put(
        Aspect.MESSAGE_KIND,
        BatchCheck.isBatched(send.message()) ? "batch" : Labeled.spelling(type.name()));
    facts.put(Aspect.QUEUE, send.key());
    facts.computeIfAbsent(Aspect.NODE, _ -> send.completion().node());
    IndexedMessage copy = damaged.get(send.message().value());
    if (copy == null) {
      return Long.MAX_VALUE;
    }
    // The digest of a body, in parentheses, differs from message to message.
    String parts = String.join(" and ", AnomalyDetails.of(copy.value()).damagedParts());
    facts.put(Aspect.DAMAGE, parts.replaceAll(" \\(.*?\\)", ""));
    return history.sightings(copy).mapToLong(Sighting::endNanos).min().orElse(Long.MAX_VALUE);
  }

  /** Adds the place of a missing message in its log, and returns when a round's read missed it. */
  private long place(
      Anomaly anomaly, SendOp send, @Nullable FaultRecord fault, Map<Aspect, String> facts) {
    if (!isOfRestart(anomaly) && !MISSING.contains(anomaly.kind())) {
      return Long.MAX_VALUE;
    }
    String replica = isOfRestart(anomaly) ? facts.get(Aspect.NODE) : null;
    long before = fault == null ? Long.MAX_VALUE : fault.startNanos();
    facts.putIfAbsent(Aspect.LOG_PART, part(send, replica, before).label());
    return RoundReads.of(history).missedNanos(send.message());
  }

  /** Returns whether a message was served after all faults, and went with the closing restart. */
  private static boolean isOfRestart(Anomaly anomaly) {
    return anomaly.kind() == AnomalyKind.GONE_AFTER_RESTART
        || anomaly.details().observed() == ObservedState.IDLE_PROGRESS
        || (anomaly.details().observed() == ObservedState.SHORT_QUEUE
            && anomaly.operations().stream()
                .anyMatch(read -> read.f().equals(LogOperations.ROUND_READ_END)));
  }

  /** A retry exists from the last delivery on, and is due soon: the next faults come first. */
  private @Nullable FaultRecord cause(Anomaly anomaly, long from, long to) {
    FaultRecord fault = fault(anomaly, from, to);
    if (anomaly.details().stage() != DeliveryStage.RETRY || fault == null) {
      return fault;
    }
    long delivered = anomaly.shownNanos();
    FaultRecord next =
        fault(anomaly, delivered, unrecovered.endOf(unrecovered.first(delivered, to)));
    return next != null && next.lastNanos() >= delivered ? next : fault;
  }

  /** Returns whether the reads after the rounds leave it possible that a fault harmed a log. */
  private boolean isInTime(FaultRecord fault, Anomaly anomaly) {
    SendOp send = OF_LOGS.contains(anomaly.kind()) ? send(anomaly) : null;
    RoundReads reads = RoundReads.of(history);
    return send == null
        || send.held()
        || (reads.presentNanos(send) <= fault.startNanos()
            && fault.startNanos() <= reads.missedNanos(send.message()));
  }

  /** Returns whether a message was never read, and an older one has its offset in the end. */
  private boolean isShadowed(SendOp send) {
    if (finalSends.isEmpty()) {
      history
          .sightings()
          .filter(Sighting::isFinal)
          .forEach(seen -> finalSends.put(seen.place(), history.send(seen.message())));
    }
    SendOp older = finalSends.get(new QueueOffset(send.key(), send.offset()));
    return send.ok()
        && !send.held()
        && older != null
        && older.completedAt() < send.invokedAt()
        && (!older.ok() || older.offset() == send.offset())
        && history.sightings(send.message()).findAny().isEmpty();
  }

  /** Returns when a message was first known to be in its queue, or else when it was sent. */
  private long storedNanos(SendOp send) {
    return history
        .sightings(send.message())
        .filter(seen -> send.held() || !send.ok())
        .filter(seen -> !seen.isFinal() && seen.path() != ReadPath.ROUND_READ)
        .mapToLong(Sighting::endNanos)
        .findFirst()
        .orElse(send.ok() ? send.endNanos() : send.startNanos());
  }

  /**
   * Places a missing message among the messages of its group that were acknowledged before a time.
   * A run that ended before its final read has only the reads after its rounds to go by.
   *
   * @param replica the node that lacks it since the closing restart; null if all nodes lack it
   */
  private LogPart part(SendOp send, @Nullable String replica, long beforeNanos) {
    String group = group(send.key());
    Predicate<Sighting> keeps =
        replica == null
            ? seen -> finalReadAt < 0 ? seen.path() == ReadPath.ROUND_READ : seen.isFinal()
            : seen -> seen.invokedAt() > finalReadAt && seen.node().equals(replica);
    IntStream positions =
        history
            .ok(SendOp.class)
            .filter(other -> !other.held() && other.endNanos() < beforeNanos)
            .filter(other -> group(other.key()).equals(group))
            .filter(other -> history.sightings(other.message()).anyMatch(keeps))
            .mapToInt(Op::invokedAt);
    List<?> log = Arrays.asList(group, replica, beforeNanos);
    IntSummaryStatistics left = kept.computeIfAbsent(log, _ -> positions.summaryStatistics());
    if (left.getMax() < send.completedAt()) {
      return left.getCount() == 0 ? LogPart.ALL : LogPart.NEWEST;
    }
    return left.getMin() < send.invokedAt() ? LogPart.INNER : LogPart.OLDEST;
  }

  /** Returns the broker group of a key; empty if it is not known. */
  private String group(@Nullable String key) {
    return groupsOfKeys.computeIfAbsent(
        String.valueOf(key), name -> LogOperations.groupOf(name, groups.values()).orElse(""));
  }

  private @Nullable FaultRecord fault(Anomaly anomaly, long from, long to) {
    List<FaultProof> possible =
        proofs.stream()
            .filter(proof -> record(proof).acted() && record(proof).startNanos() <= to)
            .filter(proof -> reaches(proof, anomaly) && isInTime(record(proof), anomaly))
            .toList();
    List<FaultRecord> records = possible.stream().map(this::record).toList();
    List<FaultRecord> explaining =
        explaining(anomaly.explanation(), faults).stream().filter(records::contains).toList();
    if (!explaining.isEmpty()) {
      return likeliest(explaining, from).orElse(explaining.getLast());
    }
    // A fault that only delays harms nothing that was complete before it began.
    List<FaultRecord> active =
        possible.stream()
            .filter(
                proof ->
                    disrupts(proof)
                        || record(proof).startNanos() <= from
                        || to <= record(proof).lastNanos()
                        || OF_SERVICE.contains(anomaly.kind()))
            .map(this::record)
            .toList();
    boolean missing = MISSING.contains(anomaly.kind());
    Optional<FaultRecord> earlier =
        possible.reversed().stream()
            .filter(proof -> missing ? proof.traits().destroys() : disrupts(proof))
            .filter(proof -> lasts(proof) || from <= unrecovered.endOf(record(proof).lastNanos()))
            .min(Comparator.comparing(Blame::sparesBrokers))
            .map(this::record);
    return likeliest(to == Long.MAX_VALUE ? active : active.reversed(), from)
        .orElse(earlier.orElse(null));
  }

  private static boolean sparesBrokers(FaultProof proof) {
    return proof.nodes().stream().allMatch(hit -> hit.role() == NodeRole.NO_BROKER);
  }

  /**
   * Returns whether a fault leaves a broker changed after the recovery: a new process, a new
   * master, or other files.
   */
  private static boolean lasts(FaultProof proof) {
    boolean broker = proof.nodes().isEmpty() || !sparesBrokers(proof);
    return proof.leaderChanged()
        || proof.traits().destroys()
        || (broker
            && proof
                .traits()
                .has(
                    Trait.ENDS_PROCESS,
                    Trait.STOPS_WRITES,
                    Trait.FILLS_DISK,
                    Trait.FAILS_READS,
                    Trait.UNKNOWN));
  }

  private static boolean disrupts(FaultProof proof) {
    return proof.leaderChanged()
        || proof.traits().takes(LossCause.UNREPLICATED)
        || proof.traits().has(Trait.STOPS_WRITES, Trait.FILLS_DISK, Trait.FAILS_READS);
  }

  /** Returns whether a fault hit a node that has a part in an anomaly. */
  private boolean reaches(FaultProof proof, Anomaly anomaly) {
    if (anomaly.kind() == AnomalyKind.ACKNOWLEDGED_UNDER_HOLD) {
      // A witness is the start of the hold.
      return anomaly.operations().stream()
          .filter(Operation::byNemesis)
          .anyMatch(
              start ->
                  ClusterEvent.of(start) instanceof FaultChanged hold
                      && hold.fault().number() == proof.number());
    }
    if (anomaly.kind() == AnomalyKind.NOT_DURABLE && !proof.traits().has(Trait.FAILS_SYNCS)) {
      return false; // Other faults only make an early acknowledgement easier to see.
    }
    String group = group(anomaly.key());
    return proof.nodes().isEmpty()
        || proof.nodes().stream()
            .anyMatch(
                hit ->
                    hit.role() == NodeRole.NO_BROKER
                        ? proof.leaderChanged()
                            || (OF_SERVICE.contains(anomaly.kind())
                                && anomaly.details().observed() != ObservedState.PROCESS_ENDED)
                            || (NodeKind.isClientOfBrokers(hit.node())
                                && anomaly.details().group() != null)
                        : group.isEmpty() || hit.group().isEmpty() || hit.group().equals(group));
  }

  private FaultRecord record(FaultProof proof) {
    return faults.get(proof.number());
  }

  /** Returns the faults of an explanation that took effect, in order of time. */
  static List<FaultRecord> explaining(@Nullable Explanation why, List<FaultRecord> faults) {
    return Stream.ofNullable(why)
        .flatMap(one -> one.faults().stream())
        .flatMap(one -> one.among(faults).stream())
        .filter(FaultRecord::acted)
        .sorted(Comparator.comparingLong(FaultRecord::startNanos))
        .toList();
  }

  /**
   * Returns the first of some faults that was not over at a time. One that destroys data comes
   * before one that ends a leadership, and that one before the rest.
   */
  static Optional<FaultRecord> likeliest(List<FaultRecord> suspects, long nanos) {
    // A deposed master may acknowledge for a moment after the healing.
    return suspects.stream()
        .filter(
            fault -> fault.lastNanos() >= nanos - (fault.traits().destroys() ? 0 : Proofs.SECOND))
        .min(
            Comparator.comparing((FaultRecord fault) -> !fault.traits().destroys())
                .thenComparing(fault -> fault.nodes().stream().allMatch(NodeKind::isNoBroker))
                .thenComparing(fault -> !fault.traits().takes(LossCause.UNREPLICATED)));
  }

  /** Returns the last fault that hit one of some nodes or groups, and whose effect was not over. */
  Optional<FaultRecord> lastOf(List<String> names) {
    long caughtUp =
        history.events().stream()
            .filter(op -> op.event() instanceof CaughtUp)
            .mapToLong(Op::endNanos)
            .reduce(-1, Math::max);
    Predicate<FaultProof.Hit> named =
        hit -> names.contains(hit.node()) || names.contains(hit.group());
    return proofs.stream()
        .filter(proof -> record(proof).acted() && proof.nodes().stream().anyMatch(named))
        .filter(proof -> lasts(proof) || record(proof).lastNanos() > caughtUp)
        .max(
            Comparator.comparing(Blame::disrupts)
                .thenComparingLong(proof -> record(proof).startNanos()))
        .map(this::record);
  }
}
