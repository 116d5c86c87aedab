package org.ordeal.checks.availability;

import static org.ordeal.history.InconclusiveReason.Kind.HARNESS;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_HISTORY;
import static org.ordeal.history.InconclusiveReason.Kind.INCOMPLETE_READ;
import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;
import static org.ordeal.history.InconclusiveReason.Kind.NOT_SERVING;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.Gap;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.Disruption;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.LoadCarried;
import org.ordeal.history.ClusterEvent.NodeStarted;
import org.ordeal.history.ClusterEvent.RecoveryEnded;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MetadataOperations;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.SendOp;

/**
 * Checks that a cluster kept serving: which requests it answered, and which servers stayed up. A
 * cluster that serves nothing loses nothing, so liveness is a guarantee too. Belongs to every
 * workload. For one thread.
 */
public final class LivenessCheck {

  static final long SECOND = 1_000_000_000L;

  /** Attempts after which an operation must have succeeded once for its guarantee to be tested. */
  static final long ATTEMPTS = 20;

  /** Time for which a cluster without a fault must refuse every send to fail. */
  private static final long REFUSING_NANOS = 10_000_000_000L;

  /** Requests that a healthy broker always answers with success. */
  private static final Set<String> MUST_SUCCEED =
      Set.of(
          LogOperations.SEND,
          LogOperations.APPEND,
          LogOperations.POLL,
          LogOperations.READ,
          LogOperations.MAX_OFFSET,
          LogOperations.COMMIT,
          LogOperations.COMMITTED,
          DeliveryOperations.POP,
          DeliveryOperations.ACKNOWLEDGE,
          DeliveryOperations.HIDE,
          DeliveryOperations.RESET,
          MetadataOperations.CREATE,
          MetadataOperations.DELETE);

  /** Requests of one kind to one queue since its last success, with no fault active. */
  private record Unserved(Operation first, Operation last, long count) {

    Unserved and(Unserved later) {
      return new Unserved(first, later.last, count + later.count);
    }

    /** Returns whether they are more than the end of the load cuts off. */
    boolean lasts() {
      return count >= 3 && last.time() - first.time() >= 2 * SECOND;
    }

    /** Returns whether no client could wait for so long. */
    boolean isOutage() {
      return count >= ATTEMPTS / 4 && last.time() - first.time() >= 3 * REFUSING_NANOS;
    }

    String message() {
      return "With no fault active, %s served none of its last %d operations '%s' (%s)."
          .formatted(first.key(), count, first.f(), first.error());
    }
  }

  /** Numbers of operations that clients began, and that succeeded. */
  private static final class Attempts {
    long begun;
    long succeeded;

    void count(Operation line) {
      begun += line.type() == OperationType.INVOKE ? 1 : 0;
      succeeded += line.type() == OperationType.OK ? 1 : 0;
    }
  }

  /** An interval of the run with no fault active: after the cold start, or after a recovery. */
  private static final class FaultFreeInterval {
    long startNanos;
    Attempts sends = new Attempts();

    /** The refusals since the last acknowledgement. */
    @Nullable Unserved refusals;

    boolean reported;
  }

  private final History history;

  private final Map<String, String> groups;
  private final long firstFaultNanos;

  /** Sends, and writes of registers. */
  private final Attempts writes = new Attempts();

  /** Those with no fault active. */
  private final Attempts commits = new Attempts();

  private final List<FaultRecord> faults;
  private final long lastHealNanos;
  private final FreshSends fresh;
  private final Map<String, Attempts> operations = new LinkedHashMap<>();
  private final Map<String, QueueConsumption> queues = new LinkedHashMap<>();
  private final Map<List<?>, Unserved> unserved = new LinkedHashMap<>();

  /** For each key of {@link #unserved}, the latest invocation that succeeded. */
  private final Map<List<?>, Long> lastServedNanos = new HashMap<>();

  /** The keys of {@link #outages} that have succeeded at some time. */
  private final Set<List<?>> served = new HashSet<>();

  /**
   * As {@link #unserved}, by feature, for those that were served before, and since the last fault
   * only.
   */
  private final Map<List<?>, Unserved> outages = new LinkedHashMap<>();

  private final List<FaultFreeInterval> intervals =
      new ArrayList<>(List.of(new FaultFreeInterval()));
  private @Nullable FaultFreeInterval current = intervals.get(0);

  /** By node and queue: the end of the last final read. */
  private final Map<String, Map<String, ScanEndOp>> finalReads = new TreeMap<>();

  /** Operations that succeeded after the last fault. */
  private long writesAfter;

  private long readsAfter;

  private final List<Anomaly> anomalies = new ArrayList<>();
  private final Set<String> stayedDown = new HashSet<>();
  private long recoveredNanos;
  private boolean restarting;

  /** Checks a history; {@code faults} has the evidence of the run's faults. */
  public LivenessCheck(History history, List<FaultRecord> faults) {
    this.history = history;

    this.faults = faults.stream().filter(FaultRecord::tookEffect).toList();
    lastHealNanos = this.faults.stream().mapToLong(FaultRecord::lastNanos).max().orElse(0);
    FaultTimeline timeline = FaultTimeline.of(history);
    fresh =
        new FreshSends(lastHealNanos, timeline.during(Disruption.UNRECOVERED).endOf(lastHealNanos));
    groups = timeline.roles().groups();
    firstFaultNanos = timeline.firstFaultNanos();
    history.forEach((line, position) -> take(history.op(position), line));
  }

  private void take(Op op, Operation operation) {
    if (op instanceof NemesisOp nemesis) {
      event(nemesis.event(), operation);
      return;
    }
    if (op.error().startsWith(LogOperations.BESIDE_MASTER)) {
      return; // A follower may lag, or refuse.
    }
    String f = operation.f();
    String key = op.key();
    operations.computeIfAbsent(f, any -> new Attempts()).count(operation);
    if (operation.type() != OperationType.INVOKE) {
      queues.computeIfAbsent(key, any -> new QueueConsumption()).take(op);
    }

    if (op instanceof ScanEndOp end && !op.node().isEmpty()) {
      scanned(end);
    } else if (op instanceof CommitOp && current != null) {
      commits.count(operation);
    } else if (LogOperations.writes(f)) {
      writes.count(operation);
      if (current != null) {
        sent(current, operation);
      }
    }
    if (operation.type() != OperationType.INVOKE && MUST_SUCCEED.contains(f)) {
      answered(op, operation);
    }
    if (operation.type() == OperationType.OK && operation.time() > lastHealNanos) {
      succeededAfterFaults(f);
    }
  }

  private void succeededAfterFaults(String f) {
    writesAfter += LogOperations.writes(f) || f.equals("cas") ? 1 : 0;
    readsAfter += f.equals(LogOperations.READ) ? 1 : 0;
  }

  /** A read after the final read follows the closing restart. */
  private void scanned(ScanEndOp end) {
    boolean again = finalReads.getOrDefault(end.node(), Map.of()).containsKey(end.key());
    if (end.isFinalRead() || (again && end.outcome() == OperationType.FAIL)) {
      finalReads.computeIfAbsent(end.node(), any -> new TreeMap<>()).put(end.key(), end);
    }
  }

  private void answered(Op op, Operation answer) {
    List<?> any = List.of(answer.f(), op.key());
    List<?> request = any;
    if (op instanceof SendOp send) {
      Feature feature = Feature.ofSend(send.key(), send.message().value());
      fresh.take(send, feature, current != null && current.sends.succeeded > 0);
      request = List.of(feature, op.key());
    }
    if (op.ok()) {
      served.add(request);
      unserved.remove(any);
      lastServedNanos.merge(any, op.startNanos(), Math::max);
      outages.remove(request);
    } else if (current != null && op.startNanos() >= current.startNanos) {
      // A timeout ends long after its cause, so the invocation says which request was the last.
      Unserved one = new Unserved(answer, answer, 1);
      if (op.startNanos() >= lastServedNanos.getOrDefault(any, Long.MIN_VALUE)) {
        unserved.merge(any, one, Unserved::and);
      }
      if (served.contains(request)) {
        outages.merge(request, one, Unserved::and);
      }
    }
  }

  private void sent(FaultFreeInterval now, Operation send) {
    if (send.type() == OperationType.OK
        && now.sends.succeeded == 0
        && send.time() - now.startNanos < 3 * REFUSING_NANOS
        && FaultTimeline.of(history)
            .during(Disruption.UNRECOVERED)
            .overlaps(send.time(), send.time())) {
      now.sends = new Attempts(); // Clients and proxies are the last to recover.
    }
    now.sends.count(send);
    if (send.type() == OperationType.OK) {
      now.refusals = null;
    } else if (send.type() == OperationType.FAIL && now.sends.succeeded > 0 && !now.reported) {
      Unserved one = new Unserved(send, send, 1);
      now.refusals = now.refusals == null ? one : now.refusals.and(one);
      Operation first = now.refusals.first;
      now.reported = now.refusals.count >= ATTEMPTS && send.time() - first.time() >= REFUSING_NANOS;
      if (now.reported) {
        anomalies.add(
            notServing(
                "The cluster began to refuse every send for 10 s or more, with no fault active (%s)."
                    .formatted(first.error()),
                first));
      }
    }
  }

  private void event(ClusterEvent event, Operation line) {
    if (event instanceof FaultChanged) {
      current = null;
      outages.clear();
    } else if (event instanceof RecoveryEnded recovery) {
      stayedDown.addAll(recovery.unrecovered());
      recoveredNanos = recovery.recovered() ? line.time() : recoveredNanos;
      if (recovery.recovered() && current == null) {
        current = new FaultFreeInterval();
        current.startNanos = line.time();
        intervals.add(current);
      }
    } else if (event instanceof LoadCarried && current != null && intervals.size() == 1) {
      current = new FaultFreeInterval();
      current.startNanos = line.time();
      intervals.set(0, current);
      anomalies.removeIf(refusal -> !refusal.operations().get(0).byNemesis());
    } else if (event instanceof BrokersRestarted restart) {
      restarting = !restart.complete();
      current = null; // Until the recovery, it is Ordeal that keeps the brokers from serving.
    } else if (event instanceof NodeStarted start && !restarting) {
      exited(start.node(), line);
    }
  }

  /** Reports a server that the harness found dead, and had to start again. */
  private void exited(String node, Operation start) {
    if (!NodeKind.CLIENT.names(node)) {
      AnomalyDetails details =
          AnomalyDetails.NONE
              .node(node)
              .observed(ObservedState.PROCESS_ENDED)
              .since(recoveredNanos);
      String summary = node + " had ended by itself.";
      anomalies.add(
          new Anomaly(AnomalyKind.NOT_SERVING, start.key(), summary, List.of(start), details));
    }
  }

  private static Anomaly notServing(String summary, Operation witness) {
    return new Anomaly(
        AnomalyKind.NOT_SERVING, witness.key(), summary, List.of(witness), AnomalyDetails.NONE);
  }

  private Attempts attempts(String f) {
    return operations.getOrDefault(f, new Attempts());
  }

  /** Returns an inconclusive reason if some feature or queue took no send after the last fault. */
  public Optional<Gap> withoutFreshSends() {
    return fresh.missing().map(why -> new Gap(NOT_SERVING, why));
  }

  /** Returns whether the clients did nothing at all. */
  public boolean isEmpty() {
    return operations.isEmpty();
  }

  /**
   * Returns whether a broker came back, answered for every queue, and ends one before the others.
   */
  public boolean isUpAndBehind(String node) {
    return !stayedDown.contains(node) && answersShort(node);
  }

  /**
   * Returns whether a broker answered the final read of every queue, and ends one before the
   * others, even if it had missed the time for its recovery.
   */
  public boolean answersShort(String node) {
    Collection<ScanEndOp> ends = finalReads.getOrDefault(node, Map.of()).values();
    return ends.stream().anyMatch(ScanEndOp::endsShort)
        && ends.stream().allMatch(end -> end.ok() || end.endsShort());
  }

  /**
   * Returns the anomalies of a cluster that did not serve, in the form of a check.
   *
   * @param behind nodes of which {@link #isUpAndBehind} holds
   * @param explained whether the run has another failure, of which unserved requests may be a
   *     symptom
   */
  public CheckResult result(List<String> behind, boolean explained) {
    AnomalyCollector all = new AnomalyCollector(history);
    anomalies.forEach(all::add);
    if (!explained && behind.isEmpty() && intervals.stream().noneMatch(one -> one.reported)) {
      outages.values().stream()
          .filter(Unserved::isOutage)
          .forEach(one -> all.add(notServing(one.message(), one.first())));
    }
    for (String node : behind) {
      ScanEndOp end =
          finalReads.getOrDefault(node, Map.of()).values().stream()
              .filter(ScanEndOp::endsShort)
              .findFirst()
              .orElseThrow();
      String how = end.error().substring(LogOperations.ENDS_SHORT.length());
      String summary =
          node + " is up, and serves other messages than the rest of its group: " + how;
      var details = AnomalyDetails.NONE.node(node).observed(ObservedState.SHORT_QUEUE);
      all.add(AnomalyKind.DIVERGENCE, end.key(), summary, details, end.completion());
    }

    return all.result("serving", null, "The cluster kept serving.", writes.begun, Map.of());
  }

  /**
   * Returns the ways in which the history lacks what the harness saw.
   *
   * @param acknowledged sends that the clients had counted
   * @param excepted brokers that need no final read
   */
  public List<Gap> gaps(long acknowledged, Collection<String> excepted) {
    List<Gap> inconclusive = new ArrayList<>();
    Consumer<String> lacks = why -> inconclusive.add(new Gap(INCOMPLETE_HISTORY, why));
    if (writes.succeeded < acknowledged) {
      lacks.accept(
          "The history has %d acknowledged sends, and the clients had counted %d: some were not recorded."
              .formatted(writes.succeeded, acknowledged));
    }
    // A replica that was not read may lack messages, or have others.
    Set<String> unread = new TreeSet<>(groups.keySet());
    unread.removeIf(node -> finalReads.containsKey(node) || excepted.contains(node));
    if (!unread.isEmpty()) {
      String why = "The history has no final read of %s.".formatted(String.join(", ", unread));
      inconclusive.add(new Gap(INCOMPLETE_READ, why));
    }
    if (!faults.isEmpty() && (firstFaultNanos == Long.MAX_VALUE || groups.isEmpty())) {
      inconclusive.add(new Gap(HARNESS, "The history has no faults, or no roles."));
    }
    history.truncated().map("The history was cut short: %s."::formatted).ifPresent(lacks);
    return inconclusive;
  }

  /**
   * Returns an inconclusive reason if a broker of a run was read in part only, or has left no
   * trace.
   *
   * @param created keys of the queues of the run; others count once any broker's final read names
   *     them
   * @param brokers number that the run has started
   * @param excepted brokers that need no final read
   */
  public Optional<Gap> unread(List<String> created, int brokers, Collection<String> excepted) {
    if (!created.isEmpty() && finalReads.size() + excepted.size() < brokers) {
      String why =
          "The history has final reads of %d of %d brokers.".formatted(finalReads.size(), brokers);
      return Optional.of(new Gap(INCOMPLETE_READ, why));
    }
    Set<String> keys = new TreeSet<>(created);
    finalReads.values().forEach(ends -> keys.addAll(ends.keySet()));
    for (String key : keys) {
      String group = LogOperations.groupOf(key, groups.values()).orElse(null);
      for (var finalRead : finalReads.entrySet()) {
        String node = finalRead.getKey();
        ScanEndOp end = finalRead.getValue().get(key);
        if ((group == null ? created.contains(key) : group.equals(groups.get(node)))
            && !excepted.contains(node)
            && (end == null || end.outcome() == OperationType.INVOKE)) {
          String why = "The history has no final read of %s on %s.".formatted(key, node);
          return Optional.of(new Gap(INCOMPLETE_READ, why));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the reasons why the cluster served too little for the run to prove anything.
   *
   * @param minSamples least number of acknowledgements after the last fault
   * @param consumes whether the run is to show something about consumers
   */
  public List<Gap> inconclusiveReasons(long minSamples, boolean consumes) {
    if (writes.succeeded + attempts("cas").succeeded == 0) {
      return List.of(new Gap(NOTHING_AT_STAKE, "Not one message was acknowledged."));
    }
    List<Gap> gaps = new ArrayList<>();
    for (FaultFreeInterval interval : intervals) {
      Attempts sends = interval.sends;
      if (sends.begun >= ATTEMPTS && sends.succeeded * 2 < sends.begun) {
        String why =
            "With no fault active, only %d of %d sends were acknowledged."
                .formatted(sends.succeeded, sends.begun);
        gaps.add(new Gap(NOT_SERVING, why, interval.startNanos, interval.startNanos));
      }
    }
    if (!faults.isEmpty() && writesAfter < minSamples) {
      String why =
          "Only %d sends were acknowledged after the faults, fewer than the minimum of %d."
              .formatted(writesAfter, minSamples);
      gaps.add(new Gap(NOT_SERVING, why, lastHealNanos, Long.MAX_VALUE));
    }
    untested(minSamples, consumes).forEach(why -> gaps.add(new Gap(NOT_SERVING, why)));
    if (gaps.isEmpty()) {
      // Sums hide a queue, or a kind of request, that is out of service for good.
      unserved.values().stream()
          .filter(Unserved::lasts)
          .limit(1)
          .map(one -> new Gap(NOT_SERVING, one.message(), one.first.time(), Long.MAX_VALUE))
          .forEach(gaps::add);
    }
    return gaps;
  }

  private List<String> untested(long minSamples, boolean consumes) {
    List<String> reasons = new ArrayList<>();
    if (attempts(DeliveryOperations.CONSUME).begun > 0
        && attempts(DeliveryOperations.JOIN).begun == 0
        && attempts(DeliveryOperations.LOCK).begun == 0) {
      reasons.add("Nobody asked for the lock of a queue, so locks were not tested.");
    }
    if (Stream.of(LogOperations.READ, LogOperations.MAX_OFFSET, "write", "cas")
            .anyMatch(operations::containsKey)
        && readsAfter < minSamples / 4) {
      reasons.add("Hardly any read succeeded after the faults.");
    }

    queues.entrySet().stream()
        .filter(queue -> queue.getValue().missing(consumes) > 0)
        .findFirst()
        .map(
            queue ->
                "Consumers never received the last %d messages of %s, though they could have had them."
                    .formatted(queue.getValue().missing(consumes), queue.getKey()))
        .ifPresent(reasons::add);
    if (consumes && (commits.succeeded == 0 || commits.succeeded * 2 < commits.begun)) {
      reasons.add(
          "Only %d of %d commits of a group's offset succeeded with no fault active."
              .formatted(commits.succeeded, commits.begun));
    }
    operations.forEach(
        (f, all) -> {
          if (all.begun >= ATTEMPTS && all.succeeded == 0) {
            reasons.add(
                "Not one of %d operations '%s' succeeded: what they were to show was not tested."
                    .formatted(all.begun, f));
          }
        });
    return reasons;
  }
}
