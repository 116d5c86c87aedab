package org.ordeal.verdict.evidence;

import static org.ordeal.history.InconclusiveReason.Kind.NOTHING_AT_STAKE;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.Gap;
import org.ordeal.checks.explanation.RoundReads;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.ObligationLog.ObligationStatus;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Category;
import org.ordeal.history.Obligations.Count;
import org.ordeal.history.Obligations.ObligationState;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.DecisionOp;
import org.ordeal.history.typed.Op.GenericOp;
import org.ordeal.history.typed.Op.LockOp;
import org.ordeal.history.typed.Op.NameChangeOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.verdict.guarantee.RuledCheck;
import org.ordeal.verdict.guarantee.RuledCheck.RuledAnomaly;
import org.ordeal.verdict.guarantee.Ruling;
import org.ordeal.verdict.guarantee.Waiver;

/**
 * The one sum of a run. Reads the history, opens an obligation for every acknowledgement, and ends
 * it as the worst that any check says of it. One that no check has looked at is untested, so a
 * workload cannot forget to test what it asks for. For one thread.
 */
public final class Accounts {

  private static final ObligationStatus UNSEEN =
      ObligationStatus.untested("no check saw whether they held");

  /** The reasons that put a message into a class of {@link MessageCounts}. */
  private static final List<String> CLASSES =
      List.of(AnomalyKind.LOST.id(), AnomalyKind.UNREADABLE.id(), MessageCounts.PARTLY_SERVED);

  /**
   * An obligation that did not hold.
   *
   * @param count its kind, its state and the reason
   * @param index of the acknowledgement in the history
   * @param message the value that was sent; empty for another kind of obligation
   */
  public record Violation(Count count, AnomalyKind anomaly, long index, String message) {}

  /**
   * An obligation with the times of its acknowledgement and of its end.
   *
   * @param confirmed whether the read of its own round had found it satisfied
   */
  private record Account(long nanos, long endedNanos, boolean confirmed, Count count) {}

  private final History history;
  private final List<FaultRecord> faults;
  private final Collection<RuledCheck> checks;
  private final boolean transactional;

  /** The strictest ruling by check, kind of anomaly, and message, witness or nothing. */
  private final Map<List<?>, Ruling> rulings = new HashMap<>();

  private final List<Account> accounts = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();

  /** Ends every obligation of a history, and tells each to the proofs. */
  public Accounts(
      History history, List<FaultRecord> faults, Collection<RuledCheck> checks, Proofs proofs) {
    this.history = history;
    this.faults = faults;
    this.checks = checks;
    this.transactional = history.all(DecisionOp.class).anyMatch(told -> !told.asked());
    checks.forEach(check -> check.rulings().forEach(one -> index(check, one)));
    history.ok(Op.class).forEach(op -> add(op, proofs));
  }

  private void index(RuledCheck check, RuledAnomaly one) {
    Anomaly anomaly = one.anomaly();
    var witnesses = anomaly.operations().stream().map(Operation::index);
    BinaryOperator<Ruling> strictest = BinaryOperator.maxBy(Comparator.comparing(Ruling::state));
    Stream.concat(Stream.of("", String.valueOf(anomaly.details().message())), witnesses)
        .map(subject -> List.of(check.found().check(), anomaly.kind(), subject))
        .forEach(key -> rulings.merge(key, one.ruling(), strictest));
  }

  /** Returns the obligation that a success opens. A new kind needs a line here, and a check. */
  private @Nullable Category opens(Op op) {
    return switch (op) {
      case SendOp send when !send.held() -> Category.SEND;
      case SendOp _ when transactional && MessageType.of(op.key()) != MessageType.DELAY ->
          Category.HALF_MESSAGE;
      case SendOp _ -> Category.DELAYED_SEND;
      case CommitOp _ -> Category.OFFSET_COMMIT;

      case LockOp lock when lock.granted() -> Category.LOCK;
      case NameChangeOp _ -> Category.NAME_CHANGE;
      case GenericOp(_, String name) when name.equals("write") || name.equals("cas") ->
          Category.WRITE;
      default -> null;
    };
  }

  /** An obligation that did not hold counts for the fault that is blamed, and in its round. */
  private void add(Op op, Proofs proofs) {
    Category kind = opens(op);
    if (kind == null) {
      return;
    }
    Operation event = op.completion();
    IndexedMessage message = op instanceof SendOp send ? send.message() : history.message("");
    ObligationStatus status =
        checks.stream()
            .flatMap(check -> ruled(check.found(), event, message.value()).stream())
            .reduce(ObligationStatus::or)
            .orElse(UNSEEN);
    Count one = new Count(kind, status.state(), status.reason(), 1);
    FaultRecord blamed = null;
    if (status.anomaly() != null) {
      blamed = blame(status, event.time());
      violations.add(new Violation(one, status.anomaly(), event.index(), message.value()));
    }
    RoundReads reads = RoundReads.of(history);
    long confirmed = reads.confirmedNanos(message);
    boolean undoneLater =
        confirmed > 0
            && (status.state() == ObligationState.UNTESTED || CLASSES.contains(status.reason()));
    long missed = reads.missedNanos(message);
    long ended =
        undoneLater || missed < Long.MAX_VALUE
            ? missed
            : status.explanation() != null && blamed != null ? blamed.startNanos() : event.time();
    accounts.add(new Account(event.time(), ended, undoneLater, one));
    boolean stored = undoneLater || status.anomaly() == AnomalyKind.SKIPPED;
    proofs.take(event, one, blamed, stored ? confirmed : Long.MIN_VALUE);
  }

  /** Returns the obligations of a check that no single acknowledgement opens. */
  private Stream<Count> ofCheck(CheckResult check) {
    long early = check.count(AnomalyKind.NOT_DURABLE);
    if (AnomalyKind.NOT_DURABLE.isReportedBy(check.check())) {
      return Stream.of(
          new Count(
              Category.SYNCED_SEND, ObligationState.SATISFIED, "", check.operations() - early),
          new Count(
              Category.SYNCED_SEND, ObligationState.VIOLATED, AnomalyKind.NOT_DURABLE.id(), early));
    }
    return Stream.ofNullable(check.statuses())
        .flatMap(ended -> ended.deliveries().entrySet().stream())
        .map(
            some -> {
              ObligationStatus status = ruled(check, some.getKey(), List.of(""));
              return new Count(Category.DELIVERY, status.state(), status.reason(), some.getValue());
            });
  }

  /** Returns the status that a check gives an obligation, waived if its anomaly is waived. */
  private Optional<ObligationStatus> ruled(
      CheckResult check, Operation acknowledgement, String message) {
    return Optional.ofNullable(check.statuses())
        .flatMap(statuses -> statuses.of(acknowledgement))
        .map(status -> ruled(check, status, List.of(acknowledgement.index(), message, "")));
  }

  private ObligationStatus ruled(CheckResult check, ObligationStatus status, List<?> subjects) {
    AnomalyKind anomaly = status.anomaly();
    if (anomaly == null) {
      return status;
    }
    Ruling ruling =
        subjects.stream()
            .flatMap(one -> Stream.ofNullable(rulings.get(List.of(check.check(), anomaly, one))))
            .findFirst()
            .orElse(Ruling.VIOLATION);
    Waiver row = ruling.row();
    return switch (ruling.state()) {
      case WAIVED ->
          row != null && row.isUnavoidable()
              ? ObligationStatus.of(ObligationState.WAIVED, row.label())
              : new ObligationStatus(
                  ObligationState.WAIVED, status.reason(), anomaly, status.explanation());
      case UNDECIDED -> ObligationStatus.untested(anomaly.id() + ", and perhaps waived");
      case VIOLATED -> status;
    };
  }

  /** Returns the fault for which a waived obligation counts. */
  private @Nullable FaultRecord blame(ObligationStatus status, long nanos) {
    List<FaultRecord> suspects =
        status.explanation() == null
            ? faults.stream().filter(FaultRecord::tookEffect).toList()
            : Blame.explaining(status.explanation(), faults);
    return Blame.likeliest(suspects, nanos).orElse(suspects.isEmpty() ? null : suspects.getLast());
  }

  /** Returns the obligations that ended at some times, and those that held until a later time. */
  public Obligations obligations(LongPredicate when) {
    boolean whole = when.test(Long.MIN_VALUE) && when.test(Long.MAX_VALUE);
    Stream<Count> own =
        accounts.stream()
            .filter(one -> when.test(one.endedNanos) || (one.confirmed && when.test(one.nanos)))
            .map(one -> when.test(one.endedNanos) ? one.count : one.count.satisfied());
    return new Obligations(
        Stream.concat(
                own, checks.stream().filter(_ -> whole).flatMap(check -> ofCheck(check.found())))
            .toList());
  }

  static Obligations sum(Map<Count, Long> ones) {
    return new Obligations(
        ones.entrySet().stream().map(one -> one.getKey().times(one.getValue())).toList());
  }

  /** Returns the obligations that an anomaly broke, waived or not, in order of time. */
  public List<Violation> violations() {
    return violations;
  }

  /** Returns the classes of the messages; the checks add what they saw of unacknowledged ones. */
  public MessageCounts messages(LongPredicate when) {
    Map<String, Long> counts = new HashMap<>();
    checks.forEach(
        check -> check.found().counts().forEach((name, n) -> counts.merge(name, n, Math::max)));

    CLASSES.forEach(counts::remove);
    counts.remove(MessageCounts.UNDECIDED);
    Obligations messages = obligations(when).only(count -> count.kind().isMessage());
    for (Count count : messages.counts()) {
      if (CLASSES.contains(count.reason())) {
        counts.merge(count.reason(), count.count(), Long::sum);
      } else if (count.state() == ObligationState.UNTESTED) {
        counts.merge(MessageCounts.UNDECIDED, count.count(), Long::sum);
      }
    }
    List<Op> sends =
        history.all(Op.class).filter(op -> op.isWrite() && when.test(op.endNanos())).toList();
    long ok = sends.stream().filter(Op::ok).count();
    long weaker =
        sends.stream().filter(op -> op instanceof SendOp send && send.weaklyAcknowledged()).count();
    long failed = sends.stream().filter(op -> op.outcome() == OperationType.FAIL).count();
    counts.put("attempted", (long) sends.size());
    counts.put(
        "acknowledged", Math.max(ok, messages.opened()) - messages.count(ObligationState.EXPIRED));
    counts.put("weaker", weaker);
    counts.put("failed", failed);
    counts.put("indeterminate", sends.size() - ok - weaker - failed);
    return MessageCounts.of(counts);
  }

  /**
   * Returns a gap unless every message is decided, an obligation of each kind was satisfied, and at
   * least {@code minSamples} in all.
   */
  public Optional<Gap> gap(long minSamples) {
    Obligations all = obligations(_ -> true).only(count -> count.kind() != Category.SYNCED_SEND);
    for (Count one : all.counts()) {
      if ((one.kind().isMessage() && one.state() == ObligationState.UNTESTED)
          || all.only(other -> other.kind() == one.kind()).count(ObligationState.SATISFIED) == 0) {
        String what = one.kind().describe(one.count()) + ": " + one.state().describe();
        return Optional.of(new Gap(NOTHING_AT_STAKE, "%s (%s).".formatted(what, one.reason())));
      }
    }
    long satisfied = all.count(ObligationState.SATISFIED);
    String why =
        "Only %d acknowledgements were seen to hold, fewer than the minimum of %d."
            .formatted(satisfied, minSamples);
    return satisfied < minSamples ? Optional.of(new Gap(NOTHING_AT_STAKE, why)) : Optional.empty();
  }
}
