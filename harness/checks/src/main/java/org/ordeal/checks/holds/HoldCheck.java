package org.ordeal.checks.holds;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ordeal.checks.delivery.BatchCheck;
import org.ordeal.checks.explanation.AnomalyCollector;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.CheckResult;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.InconclusiveReason;
import org.ordeal.history.OperationType;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.anomaly.AnomalyDetails.ObservedState;
import org.ordeal.history.holds.AckRule;
import org.ordeal.history.holds.AckRule.QuorumKind;
import org.ordeal.history.holds.AckTable;
import org.ordeal.history.holds.AckTable.AckCell;
import org.ordeal.history.holds.AckTable.Waits;
import org.ordeal.history.holds.Awaited;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.TrialOp;

/**
 * Checks that a request which was invoked after a hold took effect is not acknowledged before the
 * hold ends, if its guarantee needs what is held. A failure rests on the order of events alone, so
 * a slow machine cannot cause one. Belongs to every workload. For one thread.
 *
 * <p>One such acknowledgement makes a cell of the table "no". A "yes" needs more: the request
 * succeeded without a hold, and the broker let it wait under a long hold of that copy alone.
 */
public final class HoldCheck {

  /** A request that was acknowledged within holds, with the copies that it cannot have had. */
  private record EarlyAck(
      Op op, RequestKind kind, Set<Awaited> lacking, List<HoldInterval> holds) {}

  private final History history;
  private final AckRule rule;
  private final Map<String, String> groups;
  private final Set<String> leaders = new HashSet<>();
  private final AnomalyCollector anomalies;
  private final Set<RequestKind> controlled = EnumSet.noneOf(RequestKind.class);
  private final Map<List<?>, Long> held = new HashMap<>();
  private final Set<List<?>> answered = new HashSet<>();
  private final Map<List<?>, Long> early = new HashMap<>();

  /** By hold and node: the last invocation of a send that the node stored within the hold. */
  private final Map<List<?>, Integer> lastAccepted = new HashMap<>();

  private long requests;

  /** Checks a history; the evidence of {@code faults} says what each of them held. */
  public HoldCheck(History history, List<FaultRecord> faults, AckRule rule) {
    this.history = history;
    this.rule = rule;
    anomalies = new AnomalyCollector(history);
    groups = FaultTimeline.of(history).roles().groups();
    for (RoleChanged change : history.events(RoleChanged.class).toList()) {
      if (change.role() == BrokerRole.LEADER || rule.quorum() != QuorumKind.MASTER_AND_SLAVES) {
        leaders.add(change.node());
      }
    }
    Map<Integer, HoldInterval> holds = HoldInterval.in(history, faults);
    List<HoldInterval> active = new ArrayList<>();
    List<EarlyAck> found = new ArrayList<>();
    for (var positions = history.positions().iterator(); positions.hasNext(); ) {
      int at = positions.nextInt();
      Op op = history.op(at);
      if (op instanceof NemesisOp) {
        active.removeIf(hold -> hold.untilAt() <= at);
        Optional.ofNullable(holds.get(at)).ifPresent(active::add);
      } else if (at == op.invokedAt()
          && (op instanceof TrialOp || (op instanceof SendOp && !active.isEmpty()))) {
        take(op, active, found);
      }
    }
    found.forEach(this::report);
  }

  private void take(Op op, List<HoldInterval> active, List<EarlyAck> found) {
    RequestKind kind = op instanceof TrialOp trial ? trial.kind() : kindOf((SendOp) op);
    List<HoldInterval> around =
        active.stream().filter(hold -> op.completedAt() < hold.untilAt()).toList();
    Set<Awaited> lacking = op.ok() ? lacking(op, around) : Set.of();
    requests++;
    if (kind.isSend() && (op.ok() || (op instanceof SendOp send && send.weaklyAcknowledged()))) {
      around.forEach(hold -> lastAccepted.put(List.of(hold.untilAt(), op.node()), op.invokedAt()));
    }
    if (!lacking.isEmpty()) {
      found.add(new EarlyAck(op, kind, lacking, around));
    } else if (active.isEmpty() && op.ok()) {
      controlled.add(kind);
    } else if (op instanceof TrialOp
        && waited(op, active)
        && active.stream().allMatch(HoldInterval::outlastsTimeouts)) {
      countWait(op, kind, active);
    }
  }

  /** Where an early OK would not be reported, a wait shows nothing either. */
  private void countWait(Op op, RequestKind kind, List<HoldInterval> active) {
    Set<Awaited> awaited = lacking(op, active);
    boolean blind = awaited.contains(Awaited.REPLICA_MEMORY) && mayShrink(active);
    if (awaited.size() == 1 && !blind) {
      List<?> cell = List.of(kind, awaited.iterator().next());
      held.merge(cell, 1L, Long::sum);
      if (op.outcome() != OperationType.INVOKE) {
        answered.add(cell);
      }
    }
  }

  /** A request that never got an answer has waited until the first of its holds ended. */
  private boolean waited(Op op, List<HoldInterval> holds) {
    int healedAt = holds.stream().mapToInt(HoldInterval::untilAt).min().orElse(Integer.MAX_VALUE);
    boolean outlasted = op.outcome() == OperationType.INVOKE && healedAt != Integer.MAX_VALUE;
    long endNanos = outlasted ? history.line(healedAt).time() : op.endNanos();
    return op.outcome() != OperationType.FAIL
        && endNanos - op.startNanos() >= HoldTrial.MIN_WAIT_NANOS;
  }

  /** A delayed message's value begins with its delay, and only a level's is whole seconds. */
  private static RequestKind kindOf(SendOp send) {
    return switch (MessageType.of(send.key())) {
      case TRANSACTION -> RequestKind.HALF_MESSAGE;
      case DELAY ->
          send.message().value().contains("000ms-")
              ? RequestKind.DELAYED_MESSAGE
              : RequestKind.TIMER_MESSAGE;
      case NORMAL, FIFO ->
          BatchCheck.isBatched(send.message()) ? RequestKind.BATCH : RequestKind.SEND;
    };
  }

  /**
   * Returns the copies that holds withhold from the node of a request, or from any that may lead.
   */
  private Set<Awaited> lacking(Op op, List<HoldInterval> holds) {
    Set<String> nodes = groups.containsKey(op.node()) ? Set.of(op.node()) : leaders;
    Set<Awaited> copies = EnumSet.allOf(Awaited.class);
    copies.removeIf(
        copy -> nodes.isEmpty() || !nodes.stream().allMatch(node -> withholds(holds, copy, node)));
    return copies;
  }

  private boolean withholds(List<HoldInterval> holds, Awaited copy, String leader) {
    int receiving = rule.replicas() - 1;
    int syncing = receiving;
    for (String other : groups.keySet()) {
      if (!other.equals(leader) && Objects.equals(groups.get(other), groups.get(leader))) {
        boolean separated = holds.stream().anyMatch(hold -> hold.separates(leader, other));
        receiving -= separated ? 1 : 0;
        syncing -= separated || holds.stream().anyMatch(hold -> hold.holdsSyncs(other)) ? 1 : 0;
      }
    }
    return switch (copy) {
      case OWN_DISK ->
          holds.stream().anyMatch(hold -> hold.holdsSyncs(leader))
              && (rule.quorum() != QuorumKind.MAJORITY || syncing < rule.copies());
      case REPLICA_MEMORY ->
          receiving < rule.replicas() - 1 && (receiving < rule.followers() || needsAll(holds));
      case REPLICA_DISK -> syncing < rule.followers() && receiving >= rule.followers();
    };
  }

  private boolean mayShrink(List<HoldInterval> holds) {
    return rule.quorum() == QuorumKind.SYNC_STATE_SET && !needsAll(holds);
  }

  private boolean needsAll(List<HoldInterval> holds) {
    return rule.quorum() == QuorumKind.SYNC_STATE_SET
        && holds.stream().anyMatch(HoldInterval::keptAllInSync);
  }

  /**
   * Returns whether the SyncStateSet may have lost the held slaves by the acknowledgement. A master
   * then acknowledges the sends that wait. But if it stores a later send, its set was still of the
   * minimum size, or it ignores that minimum.
   */
  private boolean mayHaveShrunk(EarlyAck ack) {
    boolean acceptedLater =
        ack.holds.stream()
            .allMatch(
                hold ->
                    lastAccepted.getOrDefault(List.of(hold.untilAt(), ack.op.node()), -1)
                        > ack.op.completedAt());
    return mayShrink(ack.holds) && (rule.copies() == 1 || !acceptedLater);
  }

  private void report(EarlyAck ack) {
    Op op = ack.op;
    List<Awaited> lacking =
        ack.lacking.stream()
            .filter(copy -> copy != Awaited.REPLICA_MEMORY || !mayHaveShrunk(ack))
            .toList();
    lacking.forEach(copy -> early.merge(List.of(ack.kind, copy), 1L, Long::sum));
    // One anomaly for a request. A known defect of syncs must not hide missing replication.
    Awaited copy =
        lacking.stream()
            .filter(one -> rule.requires(ack.kind, one))
            .min(Comparator.comparing(one -> one != Awaited.REPLICA_MEMORY))
            .orElse(null);
    if (copy != null) {
      NemesisOp start = ack.holds.get(ack.holds.size() - 1).start();
      long millis = (op.endNanos() - start.startNanos()) / 1_000_000;
      AnomalyDetails details =
          op instanceof SendOp send
              ? AnomalyDetails.of(send.message().value())
              : AnomalyDetails.NONE;
      String state = "which had been held for %d ms".formatted(millis);
      if (copy != Awaited.REPLICA_MEMORY && ack.holds.stream().anyMatch(HoldInterval::fails)) {
        state = "whose syncs failed";
        details = details.observed(ObservedState.SYNC_FAILED);
      }
      String summary =
          "%s acknowledged a request (%s) without %s, %s."
              .formatted(
                  op.node().isEmpty() ? "A broker" : op.node(),
                  ack.kind.describe(),
                  (copy == Awaited.OWN_DISK ? "its " : "") + copy.describe(),
                  state);
      anomalies.add(
          AnomalyKind.ACKNOWLEDGED_UNDER_HOLD,
          op.key(),
          summary,
          details.node(op.completion().node()).held(ack.kind, copy, millis),
          start.invocation(),
          op.invocation(),
          op.completion());
    }
  }

  /** Returns whether a guarantee was violated. */
  public boolean failed() {
    return !anomalies.none();
  }

  /**
   * Returns why required cells are untested: no hold met a send, or the broker took none even
   * without a hold.
   */
  public InconclusiveReason.Kind gap() {
    return rule.requests().stream().filter(RequestKind::isSend).allMatch(controlled::contains)
        ? InconclusiveReason.Kind.MISTIMED_FAULT
        : InconclusiveReason.Kind.UNDECIDED_CHECK;
  }

  /** Returns the table; {@code faultDisks} says whether the run could hold syncs. */
  public AckTable table(boolean faultDisks) {
    return new AckTable(
        Stream.of(RequestKind.values())
            .flatMap(kind -> Stream.of(Awaited.values()).map(copy -> cell(kind, copy, faultDisks)))
            .toList());
  }

  private AckCell cell(RequestKind kind, Awaited copy, boolean faultDisks) {
    long waited = held.getOrDefault(List.of(kind, copy), 0L);
    long acknowledged = early.getOrDefault(List.of(kind, copy), 0L);
    Waits waits =
        acknowledged > 0
            ? Waits.NO
            : waited > 0 && controlled.contains(kind) ? Waits.YES : Waits.NOT_TESTED;
    String reason =
        switch (waits) {
          case NOT_TESTED -> whyUntested(kind, copy, faultDisks);
          case YES -> answered.contains(List.of(kind, copy)) ? "" : "no answer ever came";
          case NO -> "";
        };
    return new AckCell(kind, copy, waits, rule.requires(kind, copy), waited, acknowledged, reason);
  }

  private String whyUntested(RequestKind kind, Awaited copy, boolean faultDisks) {
    if (copy != Awaited.OWN_DISK && rule.replicas() == 1) {
      return "the broker has no replica";
    } else if (copy != Awaited.REPLICA_MEMORY && !faultDisks) {
      return "the run had no fault disks, which need FUSE";
    } else if (!rule.requests().contains(kind)) {
      return "this release or configuration has no " + kind.describe();
    }
    return controlled.contains(kind)
        ? "no long hold of %s met the request, or the broker refused it".formatted(copy.describe())
        : "no %s succeeded without a hold".formatted(kind.describe());
  }

  /**
   * Returns the result.
   *
   * @param table unless it is {@link AckTable#NONE}, it must have tested something
   * @param complete whether it must have every required cell that the machine can test
   */
  public CheckResult result(AckTable table, boolean faultDisks, boolean complete) {
    boolean empty = table.cells().stream().allMatch(cell -> cell.waits() == Waits.NOT_TESTED);
    String inconclusive = null;
    for (AckCell cell : table.cells()) {
      boolean owed =
          complete && cell.required() && (faultDisks || cell.awaited() == Awaited.REPLICA_MEMORY);
      if (inconclusive == null && cell.waits() == Waits.NOT_TESTED && (empty || owed)) {
        inconclusive =
            "The cell (%s, %s) was not tested: %s."
                .formatted(cell.request().describe(), cell.awaited().describe(), cell.reason());
      }
    }
    return anomalies.result(
        HoldTrial.NAME,
        inconclusive,
        "No request was acknowledged while a copy that its guarantee needs was held.",
        requests,
        Map.of());
  }
}
