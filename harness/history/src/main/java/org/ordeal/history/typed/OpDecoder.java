package org.ordeal.history.typed;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.HistoryFormatException;
import org.ordeal.history.LogOperations;
import org.ordeal.history.LogOperations.Lookup;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.holds.HoldTrial;
import org.ordeal.history.holds.RequestKind;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.MetadataOperations;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.Op.AckOp;
import org.ordeal.history.typed.Op.CommitOp;
import org.ordeal.history.typed.Op.CommittedOp;
import org.ordeal.history.typed.Op.ConsumeOp;
import org.ordeal.history.typed.Op.DeadLetterOp;
import org.ordeal.history.typed.Op.DecisionOp;
import org.ordeal.history.typed.Op.FileSearchOp;
import org.ordeal.history.typed.Op.GarbledAnswerOp;
import org.ordeal.history.typed.Op.GenericOp;
import org.ordeal.history.typed.Op.HideOp;
import org.ordeal.history.typed.Op.IdleStateOp;
import org.ordeal.history.typed.Op.JoinOp;
import org.ordeal.history.typed.Op.LeaveOp;
import org.ordeal.history.typed.Op.ListNamesOp;
import org.ordeal.history.typed.Op.LockOp;
import org.ordeal.history.typed.Op.LookupOp;
import org.ordeal.history.typed.Op.MaxOffsetOp;
import org.ordeal.history.typed.Op.NameChangeOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.PopOp;
import org.ordeal.history.typed.Op.PullAheadOp;
import org.ordeal.history.typed.Op.ReadBehindOp;
import org.ordeal.history.typed.Op.ReadOp;
import org.ordeal.history.typed.Op.RebalanceOp;
import org.ordeal.history.typed.Op.ResetOp;
import org.ordeal.history.typed.Op.RoutesOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.Op.SettleOp;
import org.ordeal.history.typed.Op.TimeLookupOp;
import org.ordeal.history.typed.Op.TransactionDecision;
import org.ordeal.history.typed.Op.TrialOp;

/**
 * Gives operations their types, and fills the message index. The only reader of the untyped values
 * of Ordeal's own operations. For one history; not thread-safe.
 */
final class OpDecoder {
  /** By recorded value, in order of their numbers. */
  final Map<Object, IndexedMessage> messages = new LinkedHashMap<>();

  private final String source;

  OpDecoder(String source) {
    this.source = source;
  }

  /**
   * Decodes an operation. Call it in order of invocation.
   *
   * @throws HistoryFormatException if a value lacks the form that the operation's name demands
   */
  Op decode(OpSpan span) {
    Operation line = span.invocation();
    if (line.byNemesis()) {
      return new NemesisOp(span, ClusterEvent.of(line));
    }
    String f = line.f();
    boolean ok = span.completion().type() == OperationType.OK;
    RawValue asked = new RawValue(line, line.value());
    RawValue result = new RawValue(span.completion(), span.completion().value());
    return switch (f) {
      case LogOperations.SEND, LogOperations.APPEND -> send(span, asked.message(), ok, result);
      case LogOperations.READ -> read(span, asked, ok, result);
      case LogOperations.MAX_OFFSET -> new MaxOffsetOp(span, ok ? result.number() : -1);
      case LogOperations.POLL -> new PollOp(span, asked.number(), result.all(span, ReadPath.POLL));
      case LogOperations.FINAL_READ ->
          new ScanOp(span, true, result.all(span, ReadPath.FINAL_READ));
      case LogOperations.ROUND_READ ->
          new ScanOp(span, false, result.all(span, ReadPath.ROUND_READ));
      case LogOperations.FINAL_READ_END -> new ScanEndOp(span, true, asked.range(), result.range());
      case LogOperations.ROUND_READ_END ->
          new ScanEndOp(span, false, asked.range(), result.range());
      case LogOperations.FOUND_IN_FILES -> {
        List<IndexedMessage> found = result.each(RawValue::message);
        found.forEach(message -> message.inFiles = true);
        yield new FileSearchOp(span, found);
      }
      case LogOperations.COMMIT -> new CommitOp(span, asked.number());
      case LogOperations.COMMITTED ->
          new CommittedOp(span, !ok ? -1 : result.value == null ? 0 : result.number());
      case DeliveryOperations.CONSUME ->
          new ConsumeOp(span, List.of(asked.sighting(span, ReadPath.CONSUME)));
      case DeliveryOperations.POP ->
          new PopOp(span, asked.number(), result.all(span, ReadPath.POP));
      case DeliveryOperations.ACKNOWLEDGE -> new AckOp(span, asked.message());
      case DeliveryOperations.HIDE ->
          new HideOp(span, asked.part(0, 2).message(), asked.part(1, 2).number());
      case DeliveryOperations.LOCK, DeliveryOperations.UNLOCK -> {
        boolean releases = f.equals(DeliveryOperations.UNLOCK);
        boolean granted = ok && !releases && result.as(Boolean.class);
        yield new LockOp(span, asked.part(0, 2).text(), asked.part(1, 2).text(), releases, granted);
      }
      case DeliveryOperations.JOIN ->
          new JoinOp(
              span, asked.parsed(value -> Subscription.of(String.valueOf(line.key()), value)));
      case DeliveryOperations.REBALANCE -> new RebalanceOp(span);
      case DeliveryOperations.LEAVE -> new LeaveOp(span);
      case DeliveryOperations.RESET -> new ResetOp(span, line.time() - asked.number() * 1_000_000);
      case DeliveryOperations.DEAD_LETTER -> new DeadLetterOp(span, asked.message());
      case DeliveryOperations.END, DeliveryOperations.RECALL -> decision(span, asked, false);
      case DeliveryOperations.ANSWER -> decision(span, asked, true);
      case DeliveryOperations.SETTLE -> new SettleOp(span);
      case MetadataOperations.CREATE -> new NameChangeOp(span, asked.text(), true);
      case MetadataOperations.DELETE -> new NameChangeOp(span, asked.text(), false);
      case MetadataOperations.LIST -> new ListNamesOp(span, result.each(RawValue::text));
      case HoldTrial.OPERATION -> new TrialOp(span, asked.constant(RequestKind.class));
      case LogOperations.ROUTES ->
          new RoutesOp(span, result.value == null ? List.of() : result.each(RawValue::text));
      case LogOperations.LOOKUP ->
          ok ? lookup(span, result) : new LookupOp(span, null, "", List.of());
      case LogOperations.IDLE_STATE -> new IdleStateOp(span, ok ? result.texts() : Map.of());
      case LogOperations.PULL_AHEAD ->
          new PullAheadOp(span, result.offset(0, 2), result.offset(1, 2));
      case LogOperations.READ_BEHIND ->
          new ReadBehindOp(
              span, ok ? result.part(0, 3).text() : "", result.offset(1, 3), result.offset(2, 3));
      case LogOperations.GARBLED_ANSWER ->
          new GarbledAnswerOp(span, asked.value == null ? -1 : asked.number());
      default -> new GenericOp(span, f);
    };
  }

  private static Op send(OpSpan span, IndexedMessage message, boolean ok, RawValue result) {
    boolean held = ok && message.recorded().equals(result.value);
    boolean named = ok && !held && result.part(1, 2).value != null;
    IndexedMessage acknowledged = named ? result.part(1, 2).message() : message;
    SendOp send = new SendOp(span, message, held, held ? -1 : result.offset(0, 2), acknowledged);
    message.sends.add(send);
    return send;
  }

  /** A register has a {@code read} too, which asks for no offset. */
  private static Op read(OpSpan span, RawValue asked, boolean ok, RawValue result) {
    if (asked.value == null) {
      return new GenericOp(span, LogOperations.READ);
    }
    long offset =
        (asked.value instanceof List<?> list && !list.isEmpty()
                ? asked.part(0, list.size())
                : asked)
            .number();
    boolean found = ok && result.part(1, 2).value != null;
    List<Sighting> seen = found ? List.of(result.sighting(span, ReadPath.READ)) : List.of();
    return new ReadOp(span, offset, result.offset(0, 2), seen);
  }

  private static Op decision(OpSpan span, RawValue told, boolean asked) {
    TransactionDecision decision = told.part(1, 2).constant(TransactionDecision.class);
    DecisionOp op = new DecisionOp(span, told.part(0, 2).message(), decision, asked);
    // A timer whose recall has failed is still owed.
    if (op.outcome() != OperationType.FAIL
        || DeliveryOperations.delayMillis(op.message().value()) < 0) {
      op.message().decisions.add(op);
    }
    return op;
  }

  private static Op lookup(OpSpan span, RawValue result) {
    Lookup path = result.part(0, 3).constant(Lookup.class);
    RawValue wanted = result.part(1, 3);
    return path == Lookup.TIME
        ? new TimeLookupOp(span, wanted.number(), result.part(2, 3).each(RawValue::number))
        : new LookupOp(span, path, wanted.text(), result.part(2, 3).each(RawValue::text));
  }

  /** The value of a line, or a part of that value. Each method refuses every form but its own. */
  private final class RawValue {
    private final Operation line;
    private final @Nullable Object value;

    RawValue(Operation line, @Nullable Object value) {
      this.line = line;
      this.value = value;
    }

    <T> T as(Class<T> type) {
      if (value == null || !type.isInstance(value)) {
        throw malformed();
      }
      return type.cast(value);
    }

    long number() {
      return as(Long.class);
    }

    String text() {
      return as(String.class);
    }

    IndexedMessage message() {
      return messages.computeIfAbsent(
          as(Object.class), id -> new IndexedMessage(messages.size(), id));
    }

    /** Returns one element of a tuple of this size. */
    RawValue part(int index, int size) {
      if (value instanceof List<?> tuple && tuple.size() == size) {
        return new RawValue(line, tuple.get(index));
      }
      throw malformed();
    }

    /** Returns a number in a result; -1 unless the operation succeeded. */
    long offset(int index, int size) {
      return line.type() == OperationType.OK ? part(index, size).number() : -1;
    }

    /** Returns the elements of a result; none unless the operation succeeded. */
    <T> List<T> each(Function<RawValue, T> decode) {
      List<?> all = line.type() == OperationType.OK ? as(List.class) : List.of();
      return all.isEmpty()
          ? List.of()
          : all.stream().map(one -> decode.apply(new RawValue(line, one))).toList();
    }

    Sighting sighting(OpSpan span, ReadPath path) {
      return new Sighting(span, path, part(0, 2).number(), part(1, 2).message());
    }

    List<Sighting> all(OpSpan span, ReadPath path) {
      return each(pair -> pair.sighting(span, path));
    }

    @Nullable OffsetRange range() {
      return value == null ? null : new OffsetRange(part(0, 2).number(), part(1, 2).number());
    }

    Map<String, String> texts() {
      Map<?, ?> all = as(Map.class);
      Map<String, String> texts = new TreeMap<>();
      all.forEach((name, text) -> texts.put(String.valueOf(name), String.valueOf(text)));
      return Collections.unmodifiableMap(texts);
    }

    <E extends Enum<E>> E constant(Class<E> type) {
      return parsed(
          name -> Enum.valueOf(type, name.toString().toUpperCase(Locale.ROOT).replace('-', '_')));
    }

    <T> T parsed(Function<Object, T> parser) {
      try {
        return parser.apply(as(Object.class));
      } catch (IllegalArgumentException wrong) {
        throw malformed();
      }
    }

    private HistoryFormatException malformed() {

      return new HistoryFormatException(
          source,
          line.index() + 1,
          "the %s at index %d has the malformed value %.60s"
              .formatted(line.f(), line.index(), line.value()));
    }
  }
}
