package org.ordeal.verdict.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.Doubt;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.FaultTraits.Trait;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LossCause;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.Verdict;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MetadataOperations;

/**
 * The service that a cluster gave in a run: which requests it answered, and which servers stayed
 * up. A cluster that serves nothing loses nothing, so serving is a promise too. For one thread.
 */
public final class Service {

  /** Attempts after which an operation must have succeeded once for its promise to be tested. */
  static final long ATTEMPTS = 20;

  /** Time for which a cluster without a fault must refuse every send to fail. */
  private static final long REFUSING_NANOS = 10_000_000_000L;

  /** Requests that a sound broker always answers with success. */
  private static final Set<String> OWED =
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
          MetadataOperations.CREATE);

  /** Requests of one kind to one queue since its last success, with no fault in force. */
  private record Unserved(Operation first, Operation last, long count) {

    Unserved and(Unserved later) {
      return new Unserved(first, later.last, count + later.count);
    }

    /** Returns whether they are more than the end of the load cuts off. */
    boolean lasts() {
      return count >= 3 && last.time() - first.time() >= 2 * Proofs.SECOND;
    }

    /** Returns whether no client could wait for so long. */
    boolean isOutage() {
      return count >= ATTEMPTS / 4 && last.time() - first.time() >= 3 * REFUSING_NANOS;
    }

    String sentence() {
      return "With no fault in force, %s served none of its last %d operations '%s' (%s)."
          .formatted(first.key(), count, first.f(), first.error());
    }
  }

  /** Operations that clients began, and how they ended. */
  static final class Attempts {
    long begun;
    long succeeded;
    long failed;
    long weaker;

    void count(Operation operation) {
      switch (operation.type()) {
        case INVOKE -> begun++;
        case OK -> succeeded++;
        case FAIL -> failed++;
        case INFO ->
            weaker += String.valueOf(operation.error()).startsWith(LogOperations.WEAKER) ? 1 : 0;
      }
    }
  }

  /** A stretch of the run with no fault in force: after the cold start, or after a recovery. */
  private static final class Calm {
    Attempts sends = new Attempts();

    /** The first of the refusals since the last acknowledgement, and their number. */
    @Nullable Operation refusal;

    long refusals;
    boolean reported;
  }

  final Roles roles = new Roles();

  /** Sends, and writes of registers. */
  final Attempts writes = new Attempts();

  /** The names of the faults of the history, by the time at which each was ordered. */
  final NavigableMap<Long, Set<String>> ordered = new TreeMap<>();

  /** Those with no fault in force. */
  private final Attempts commits = new Attempts();

  private final List<FaultRecord> faults;
  private final long lastHealNanos;
  private final Map<String, Attempts> operations = new TreeMap<>();
  private final Map<String, QueueConsumption> queues = new TreeMap<>();
  private final Map<String, Unserved> unserved = new TreeMap<>();

  /** The keys of {@link #unserved} that have succeeded at some time. */
  private final Set<String> served = new HashSet<>();

  /** As {@link #unserved}, for those that were served before, and since the last fault only. */
  private final Map<String, Unserved> outages = new TreeMap<>();

  private final List<Calm> calms = new ArrayList<>(List.of(new Calm()));
  private @Nullable Calm calm = calms.getFirst();

  /** By process: the invocation of its poll, whose completion tells whether it counts. */
  private final Map<Integer, Operation> polls = new HashMap<>();

  /** By node and queue: the end of the last drain. */
  private final Map<String, Map<String, Operation>> drains = new TreeMap<>();

  /** Operations that succeeded after the last fault. */
  private long writesAfter;

  private long readsAfter;

  private final List<Anomaly> broken = new ArrayList<>();
  private final Set<String> stayedDown = new HashSet<>();
  private long recoveredNanos = Long.MIN_VALUE;
  private boolean restarting;
  private @Nullable String truncated;

  private Service(List<FaultRecord> faults) {
    this.faults = faults.stream().filter(FaultRecord::took).toList();
    this.lastHealNanos = Phases.of(this.faults, Long.MAX_VALUE).lastHealNanos();
  }

  /**
   * Reads a history once.
   *
   * @throws IOException if the history cannot be read
   * @throws org.ordeal.history.HistoryFormatException if it is corrupt
   */
  public static Service of(HistorySource history, List<FaultRecord> faults) throws IOException {
    Service service = new Service(faults);
    try (OperationStream operations = history.open()) {
      operations.forEachRemaining(service::take);
      service
          .polls
          .values()
          .forEach(
              poll ->
                  service.operations.computeIfAbsent(poll.f(), _ -> new Attempts()).count(poll));
      service.truncated = operations.truncated().orElse(null);
    }
    return service;
  }

  private void take(Operation operation) {
    String f = operation.f();
    if (operation.byNemesis()) {
      event(operation);
      return;
    }
    if (f.equals(LogOperations.POLL) && operation.type() == OperationType.INVOKE) {
      polls.put(operation.process(), operation);
      return;
    }
    Operation poll = polls.remove(operation.process());
    if (String.valueOf(operation.error()).startsWith(LogOperations.BESIDE_MASTER)) {
      return; // A follower may lag, or refuse.
    }
    if (poll != null) {
      ofClient(poll);
    }
    ofClient(operation);
  }

  private void ofClient(Operation operation) {
    String f = operation.f();
    String key = String.valueOf(operation.key());
    operations.computeIfAbsent(f, _ -> new Attempts()).count(operation);
    queues.computeIfAbsent(key, _ -> new QueueConsumption()).take(operation);
    boolean ok = operation.type() == OperationType.OK;
    // A review after the drain follows the closing restart.
    boolean failsAtLast =
        f.equals(LogOperations.REVIEW_END)
            && operation.type() == OperationType.FAIL
            && drains.getOrDefault(String.valueOf(operation.node()), Map.of()).containsKey(key);
    if ((f.equals(LogOperations.DRAIN_END) || failsAtLast) && operation.node() != null) {
      drains.computeIfAbsent(operation.node(), _ -> new TreeMap<>()).put(key, operation);
    } else if (f.equals(LogOperations.COMMIT) && calm != null) {
      commits.count(operation);
    } else if (LogOperations.writes(f)) {
      writes.count(operation);
      if (calm != null) {
        sent(calm, operation);
      }
    }
    String request = f + " " + key;
    if (ok) {
      served.add(request);
      unserved.remove(request);
      outages.remove(request);
    } else if (calm != null && operation.type() != OperationType.INVOKE && OWED.contains(f)) {
      Unserved one = new Unserved(operation, operation, 1);
      unserved.merge(request, one, Unserved::and);
      if (served.contains(request) && !restarting) {
        outages.merge(request, one, Unserved::and);
      }
    }
    if (ok && operation.time() > lastHealNanos) {
      writesAfter += LogOperations.writes(f) || f.equals("cas") ? 1 : 0;
      readsAfter += f.equals(LogOperations.READ) ? 1 : 0;
    }
  }

  private void sent(Calm now, Operation send) {
    if (send.type() == OperationType.OK
        && now.sends.succeeded == 0
        && send.time() < recoveredNanos + REFUSING_NANOS) {
      now.sends = new Attempts(); // Clients and proxies learn of a recovery some seconds late.
    }
    now.sends.count(send);
    if (send.type() == OperationType.OK) {
      now.refusal = null;
      now.refusals = 0;
    } else if (send.type() == OperationType.FAIL && now.sends.succeeded > 0 && !now.reported) {
      Operation first = Objects.requireNonNullElse(now.refusal, send);
      now.refusal = first;
      now.reported = ++now.refusals >= ATTEMPTS && send.time() - first.time() >= REFUSING_NANOS;
      if (now.reported) {
        broken.add(
            anomaly(
                AnomalyKind.NOT_SERVING,
                "The cluster began to refuse every send for 10 s or more, with no fault in force (%s)."
                    .formatted(first.error()),
                first));
      }
    }
  }

  private void event(Operation operation) {
    switch (ClusterEvent.of(operation)) {
      case RoleChanged change -> roles.take(change, operation.time());
      case ClusterEvent.FaultChanged change -> {
        calm = null;
        outages.clear();
        if (change.stage() == ClusterEvent.Stage.BEGINNING) {
          ordered
              .computeIfAbsent(operation.time(), _ -> new HashSet<>())
              .add(change.fault().name());
        }
      }
      case ClusterEvent.RecoveryEnded recovery -> {
        stayedDown.addAll(recovery.unrecovered());
        recoveredNanos = recovery.recovered() ? operation.time() : recoveredNanos;
        if (recovery.recovered() && calm == null) {
          calm = new Calm();
          calms.add(calm);
        }
      }
      case ClusterEvent.LoadCarried _ when calm != null && ordered.isEmpty() -> {
        calm = new Calm();
        calms.set(0, calm);
        broken.removeIf(refusal -> !refusal.operations().getFirst().byNemesis());
      }
      case ClusterEvent.BrokersRestarted restart -> restarting = !restart.complete();
      case ClusterEvent.NodeStarted start
          when !restarting && !mayEnd(start.node(), operation.time()) ->
          broken.add(
              new Anomaly(
                  AnomalyKind.NOT_SERVING,
                  operation.key(),
                  start.node() + " had ended by itself.",
                  List.of(operation),
                  AnomalyDetails.NONE.node(start.node()).observed(ObservedState.PROCESS_ENDED)));
      default -> {}
    }
  }

  /**
   * Returns whether a node that had ended by a time is a client, or did right to stop: its disk had
   * been damaged, or was failing since the last recovery.
   */
  private boolean mayEnd(String node, long nanos) {
    return NodeKind.CLIENT.names(node)
        || faults.stream()
            .filter(fault -> fault.nodes().contains(node) && fault.startNanos() <= nanos)
            .filter(
                fault ->
                    Losses.end(fault) >= recoveredNanos
                        || fault
                            .traits()
                            .has(Trait.DAMAGES_FILES, Trait.ROLLS_BACK_FILES, Trait.UNKNOWN))
            .map(FaultRecord::traits)
            .anyMatch(
                traits ->
                    traits.takes(LossCause.DAMAGED)
                        || traits.has(
                            Trait.FAILS_SYNCS,
                            Trait.STALLS_SYNCS,
                            Trait.FILLS_DISK,
                            Trait.FAILS_READS));
  }

  private static Anomaly anomaly(AnomalyKind kind, String summary, Operation witness) {
    return new Anomaly(kind, witness.key(), summary, List.of(witness), AnomalyDetails.NONE);
  }

  Attempts attempts(String f) {
    return operations.getOrDefault(f, new Attempts());
  }

  /** Returns whether the clients did nothing at all. */
  public boolean isEmpty() {
    return operations.isEmpty();
  }

  /** Returns the names of broker groups by node, as far as the history tells them. */
  public Map<String, String> groups() {
    return Map.copyOf(roles.groups);
  }

  /**
   * Returns whether a broker came back, answered for every queue, and ends one before the others.
   */
  public boolean isUpAndBehind(String node) {
    Collection<Operation> ends = drains.getOrDefault(node, Map.of()).values();
    return !stayedDown.contains(node)
        && ends.stream().anyMatch(Service::endsShort)
        && ends.stream().allMatch(end -> end.type() == OperationType.OK || endsShort(end));
  }

  private static boolean endsShort(Operation end) {
    return String.valueOf(end.error()).startsWith(LogOperations.ENDS_SHORT);
  }

  /**
   * Returns the failure of a cluster that did not serve, in the form of a check; else empty.
   *
   * @param behind nodes of which {@link #isUpAndBehind} holds
   * @param ours whether refusals and exits may be the harness's doing, or nobody knows the faults
   * @param explained whether the run has another failure, of which unserved requests may be a
   *     symptom
   */
  public Optional<CheckResult> failure(List<String> behind, boolean ours, boolean explained) {
    List<Anomaly> found = new ArrayList<>(ours ? List.of() : broken);
    if (!ours && !explained && found.isEmpty() && behind.isEmpty()) {
      outages.values().stream()
          .filter(Unserved::isOutage)
          .forEach(one -> found.add(anomaly(AnomalyKind.NOT_SERVING, one.sentence(), one.first())));
    }
    for (String node : behind) {
      Operation end =
          drains.getOrDefault(node, Map.of()).values().stream()
              .filter(Service::endsShort)
              .findFirst()
              .orElseThrow();
      String how = String.valueOf(end.error()).substring(LogOperations.ENDS_SHORT.length());
      found.add(
          new Anomaly(
              AnomalyKind.DIVERGENCE,
              end.key(),
              "%s is up, and serves other messages than the rest of its group: %s"
                  .formatted(node, how),
              List.of(end),
              AnomalyDetails.NONE.node(node).observed(ObservedState.SHORT_QUEUE)));
    }
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Long> counts = new HashMap<>();
    found.forEach(one -> counts.merge(one.kind().id(), 1L, Long::sum));
    String why = found.getFirst().summary();
    return Optional.of(
        new CheckResult("serving", Verdict.FAIL, why, writes.begun, 0, counts, found, Map.of()));
  }

  /**
   * Returns the ways in which the history lacks what the harness saw.
   *
   * @param acknowledged sends that the clients had counted
   * @param excepted brokers that need no drain
   */
  public List<Doubt> gaps(long acknowledged, Collection<String> excepted) {
    List<Doubt> doubts = new ArrayList<>();
    Consumer<String> lacks = why -> doubts.add(new Doubt(Doubt.Kind.INCOMPLETE_HISTORY, why));
    if (writes.succeeded < acknowledged) {
      lacks.accept(
          "The history has %d acknowledged sends, and the clients had counted %d: some were not recorded."
              .formatted(writes.succeeded, acknowledged));
    }
    // A replica that was not read may lack messages, or have others.
    Set<String> unread = new TreeSet<>(roles.groups.keySet());
    unread.removeIf(node -> drains.containsKey(node) || excepted.contains(node));
    if (!unread.isEmpty()) {
      String why = "The history has no drain of %s.".formatted(String.join(", ", unread));
      doubts.add(new Doubt(Doubt.Kind.NOT_DRAINED, why));
    }
    if (!faults.isEmpty() && (ordered.isEmpty() || roles.groups.isEmpty())) {
      doubts.add(new Doubt(Doubt.Kind.HARNESS, "The history has no faults, or no roles."));
    }
    if (truncated != null) {
      lacks.accept("The history was cut short: %s.".formatted(truncated));
    }
    return doubts;
  }

  /**
   * Returns a doubt if a broker of a run was read in part only, or has left no trace.
   *
   * @param created keys of the queues of the run; others count once any broker's drain names them
   * @param brokers number that the run has started
   * @param excepted brokers that need no drain
   */
  public Optional<Doubt> unread(List<String> created, int brokers, Collection<String> excepted) {
    if (!created.isEmpty() && drains.size() + excepted.size() < brokers) {
      String why = "The history has drains of %d of %d brokers.".formatted(drains.size(), brokers);
      return Optional.of(new Doubt(Doubt.Kind.NOT_DRAINED, why));
    }
    Set<String> keys = new TreeSet<>(created);
    drains.values().forEach(ends -> keys.addAll(ends.keySet()));
    for (String key : keys) {
      String group = LogOperations.groupOf(key, roles.groups.values()).orElse(null);
      for (var drain : drains.entrySet()) {
        String node = drain.getKey();
        Operation end = drain.getValue().get(key);
        if ((group == null ? created.contains(key) : group.equals(roles.groups.get(node)))
            && !excepted.contains(node)
            && (end == null || end.type() == OperationType.INVOKE)) {
          String why = "The history has no drain of %s on %s.".formatted(key, node);
          return Optional.of(new Doubt(Doubt.Kind.NOT_DRAINED, why));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the reasons why the cluster served too little for the run to prove anything.
   *
   * @param floor least number of acknowledgements after the last fault
   * @param consumes whether the run is to show something about consumers
   */
  public List<Doubt> doubts(long floor, boolean consumes) {
    List<String> reasons = new ArrayList<>();
    if (writes.succeeded + attempts("cas").succeeded == 0) {
      return List.of(new Doubt(Doubt.Kind.NOTHING_AT_STAKE, "Not one message was acknowledged."));
    }
    broken.forEach(anomaly -> reasons.add(anomaly.summary()));
    for (Calm stretch : calms) {
      Attempts sends = stretch.sends;
      if (sends.begun >= ATTEMPTS && sends.succeeded * 2 < sends.begun) {
        reasons.add(
            "With no fault in force, only %d of %d sends were acknowledged."
                .formatted(sends.succeeded, sends.begun));
      }
    }
    if (attempts(DeliveryOperations.CONSUME).begun > 0
        && attempts(DeliveryOperations.JOIN).begun == 0
        && attempts(DeliveryOperations.LOCK).begun == 0) {
      reasons.add("Nobody asked for the lock of a queue, so locks were not tested.");
    }
    if (Stream.of(LogOperations.READ, LogOperations.MAX_OFFSET, "write", "cas")
            .anyMatch(operations::containsKey)
        && readsAfter < floor / 4) {
      reasons.add("Hardly any read succeeded after the faults.");
    }
    if (!faults.isEmpty() && writesAfter < floor) {
      reasons.add(
          "Only %d sends were acknowledged after the faults, fewer than the floor of %d."
              .formatted(writesAfter, floor));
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
          "Only %d of %d commits of a group's offset succeeded with no fault in force."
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
    if (reasons.isEmpty()) {
      // Sums hide a queue, or a kind of request, that is out of service for good.
      unserved.values().stream()
          .filter(Unserved::lasts)
          .limit(1)
          .forEach(requests -> reasons.add(requests.sentence()));
    }
    return reasons.stream().map(reason -> new Doubt(Doubt.Kind.NOT_SERVING, reason)).toList();
  }
}
