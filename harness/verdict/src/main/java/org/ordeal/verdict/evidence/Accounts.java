package org.ordeal.verdict.evidence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.Doubt;
import org.ordeal.history.Endings.Ending;
import org.ordeal.history.Explanation;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LossCause;
import org.ordeal.history.MessageCounts;
import org.ordeal.history.Obligations;
import org.ordeal.history.Obligations.Count;
import org.ordeal.history.Obligations.Kind;
import org.ordeal.history.Obligations.State;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Sighting;
import org.ordeal.verdict.promise.Ruling;
import org.ordeal.verdict.promise.Waivers;

/**
 * The one sum of a run. Reads the history, opens an obligation for every acknowledgement, and ends
 * it as the worst that any check says of it. One that no check has looked at is untested, so a
 * workload cannot forget to test what it asks for. For one thread.
 */
public final class Accounts {

  private static final Ending UNSEEN = Ending.untested("no check saw whether they held");

  /**
   * An obligation that did not hold.
   *
   * @param count its kind, its state and the reason
   * @param nanos when {@code node} acknowledged it
   * @param fault to which it is attributed; null where the run had none
   * @param explained whether a check says that this fault can have caused it
   * @param consumed whether a consumer had received the message
   */
  public record Lapse(
      Count count,
      @Nullable AnomalyKind anomaly,
      long nanos,
      @Nullable String node,
      @Nullable FaultRecord fault,
      boolean explained,
      boolean consumed) {

    /** Returns whether nothing but the fault that is named can be to blame. */
    public boolean attributed() {
      return explained || count.state() == State.WAIVED;
    }
  }

  private final History history;
  private final Waivers waivers;
  private final boolean transactional;

  /** By explanation, or by check and anomaly. */
  private final Map<Object, Ruling> rulings = new HashMap<>();

  private final Map<Count, Long> sums = new HashMap<>();
  private final List<Lapse> lapses = new ArrayList<>();

  /** Begins with no obligation. */
  public Accounts(History history, Waivers waivers) {
    this.history = history;
    this.transactional = history.all(Op.DecisionOp.class).anyMatch(told -> !told.asked());
    this.waivers = waivers;
  }

  /** Returns the obligation that a success opens. A new kind needs a line here, and a check. */
  private @Nullable Kind opens(Op op) {
    return switch (op) {
      case SendOp send when !send.held() -> Kind.SEND;
      case SendOp _ when transactional && MessageType.of(op.key()) != MessageType.DELAY ->
          Kind.HALF_MESSAGE;
      case SendOp _ -> Kind.DELAYED_SEND;
      case Op.CommitOp _ -> Kind.OFFSET_COMMIT;
      case Op.AckOp _ -> Kind.POP_ACKNOWLEDGEMENT;
      case Op.LockOp lock when lock.granted() -> Kind.LOCK;
      case Op.NameChangeOp _ -> Kind.NAME_CHANGE;
      case Op.GenericOp(_, String name) when name.equals("write") || name.equals("cas") ->
          Kind.WRITE;
      default -> null;
    };
  }

  /**
   * Ends every obligation of a history, and tells each to the proofs. Call it once.
   *
   * @param checks as they found it, before any waiver
   */
  public void add(Collection<CheckResult> checks, Proofs proofs) {
    for (Op op : history.ok(Op.class).toList()) {
      Kind kind = opens(op);
      if (kind == null) {
        continue;
      }
      Operation event = op.completion();
      Ending ending =
          checks.stream()
              .flatMap(check -> ruled(check, event).stream())
              .reduce(Ending::or)
              .orElse(UNSEEN);
      Count one = new Count(kind, ending.state(), ending.reason(), 1);
      sums.merge(one, 1L, Long::sum);
      FaultRecord blamed = null;
      if (ending.anomaly() != null) {
        blamed = blame(ending, event.time());
        boolean explained = ending.explanation() != null;
        boolean consumed =
            op instanceof SendOp send
                && !history.survived(send.message())
                && history.sightings(send.message()).anyMatch(Sighting::isDirect);
        lapses.add(
            new Lapse(
                one, ending.anomaly(), event.time(), event.node(), blamed, explained, consumed));
      }
      proofs.take(event, one, blamed);
    }
  }

  /** Returns the ending that a check gives an obligation, waived if its anomaly is permitted. */
  private Optional<Ending> ruled(CheckResult check, Operation acknowledgement) {
    return Optional.ofNullable(check.endings())
        .flatMap(endings -> endings.of(acknowledgement))
        .map(
            ending -> {
              AnomalyKind anomaly = ending.anomaly();
              Explanation why = ending.explanation();
              if (anomaly == null) {
                return ending;
              }
              Ruling ruling =
                  rulings.computeIfAbsent(
                      List.of(check.check(), anomaly), _ -> waivers.rule(check, Set.of(anomaly)));
              if (ruling.state() != Ruling.State.WAIVED && why != null) {
                ruling = rulings.computeIfAbsent(why, _ -> waivers.rule(why));
              }
              return switch (ruling.state()) {
                case WAIVED -> new Ending(State.WAIVED, ending.reason(), anomaly, why);
                case UNDECIDED -> Ending.of(State.UNTESTED, "missing, and perhaps waived");
                case BROKEN -> ending;
              };
            });
  }

  /**
   * Returns the fault that undid an acknowledgement: of those that explain it, or else of all, the
   * first that was not over by then. One that destroys data comes before one that ends a
   * leadership, and that one before the rest.
   */
  private @Nullable FaultRecord blame(Ending ending, long nanos) {
    Explanation why = ending.explanation();
    List<FaultRecord> faults = waivers.faults();
    List<FaultRecord> suspects =
        (why == null
                ? faults.stream()
                : why.faults().stream().flatMap(one -> one.among(faults).stream()))
            .filter(FaultRecord::took)
            .sorted(Comparator.comparingLong(FaultRecord::startNanos))
            .toList();
    // A deposed master may acknowledge for a moment after the healing.
    return suspects.stream()
        .filter(
            fault -> fault.lastNanos() >= nanos - (fault.traits().destroys() ? 0 : Proofs.SECOND))
        .min(
            Comparator.comparing((FaultRecord fault) -> !fault.traits().destroys())
                .thenComparing(fault -> !fault.traits().takes(LossCause.UNREPLICATED)))
        .orElse(suspects.isEmpty() ? null : suspects.getLast());
  }

  public Obligations obligations() {
    return sum(sums);
  }

  static Obligations sum(Map<Count, Long> ones) {
    return new Obligations(
        ones.entrySet().stream().map(one -> one.getKey().times(one.getValue())).toList());
  }

  /** Returns the obligations that an anomaly broke, waived or not, in order of time. */
  public List<Lapse> lapses() {
    return lapses;
  }

  /** Returns the classes of the messages; the checks add what they saw of unacknowledged ones. */
  public MessageCounts messages(Collection<CheckResult> checks) {
    Map<String, Long> counts = new HashMap<>();
    checks.forEach(check -> check.counts().forEach((name, n) -> counts.merge(name, n, Math::max)));
    List<String> classes =
        List.of(AnomalyKind.LOST.id(), AnomalyKind.UNREADABLE.id(), MessageCounts.PARTLY_SERVED);
    classes.forEach(counts::remove);
    counts.remove(MessageCounts.UNDECIDED);
    Obligations messages = obligations().only(count -> count.kind().isMessage());
    for (Count count : messages.counts()) {
      if (classes.contains(count.reason())) {
        counts.merge(count.reason(), count.count(), Long::sum);
      } else if (count.state() == State.UNTESTED) {
        counts.merge(MessageCounts.UNDECIDED, count.count(), Long::sum);
      }
    }
    List<Op> sends = history.all(Op.class).filter(Op::isWrite).toList();
    long ok = sends.stream().filter(Op::ok).count();
    long weaker = history.all(SendOp.class).filter(SendOp::weaklyAcknowledged).count();
    long failed = sends.stream().filter(op -> op.outcome() == OperationType.FAIL).count();
    counts.put("attempted", (long) sends.size());
    counts.put("acknowledged", ok - messages.count(State.EXPIRED));
    counts.put("weaker", weaker);
    counts.put("failed", failed);
    counts.put("indeterminate", sends.size() - ok - weaker - failed);
    return MessageCounts.of(counts);
  }

  /**
   * Returns a doubt unless every message is decided, an obligation of each kind was met, and at
   * least {@code floor} in all.
   */
  public Optional<Doubt> doubt(long floor) {
    Obligations all = obligations();
    long met = all.count(State.MET);
    return all.counts().stream()
        .filter(
            count ->
                (count.kind().isMessage() && count.state() == State.UNTESTED)
                    || all.only(other -> other.kind() == count.kind()).count(State.MET) == 0)
        .findFirst()
        .map(
            count ->
                "%s: %s (%s)."
                    .formatted(
                        count.kind().words(count.count()), count.state().label(), count.reason()))
        .or(
            () ->
                Optional.of(
                        "Only %d acknowledgements were seen to hold, fewer than the minimum of %d."
                            .formatted(met, floor))
                    .filter(_ -> met < floor))
        .map(why -> new Doubt(Doubt.Kind.NOTHING_AT_STAKE, why));
  }
}
