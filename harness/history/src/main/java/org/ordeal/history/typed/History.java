package org.ordeal.history.typed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.Op.FileSearchOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.SendOp;

/**
 * A decoded history in memory: its operations with their types, and the index of its messages.
 *
 * <p>The <em>position</em> of an event counts the lines before it. A view ({@link #only}, {@link
 * #range}) hides operations. It shares operations, messages and positions with the whole history,
 * and takes one bit for each event. Equal texts and tuples are stored once. Thread-safe.
 */
public final class History implements HistorySource {
  /** The problem of a history that exhausts the heap, as the end of a sentence. */
  public static final String TOO_LARGE =
      "it does not fit in the heap; give the harness more, such as ORDEAL_JAVA_OPTIONS=-Xmx4g.";

  private final String name;

  /** By position; an operation stands at those of both of its events. */
  private final Op[] ops;

  private final BitSet visible;
  private final Map<Object, IndexedMessage> messages;
  private final Optional<String> truncated;
  private final Map<Class<?>, Object> shared = new HashMap<>();

  private History(
      String name,
      Op[] ops,
      BitSet visible,
      Map<Object, IndexedMessage> messages,
      Optional<String> truncated) {
    this.name = name;
    this.ops = ops;
    this.visible = visible;
    this.messages = messages;
    this.truncated = truncated;
  }

  /**
   * Reads and decodes a history; returns the source itself if it is decoded already.
   *
   * @throws IOException if it cannot be read
   * @throws org.ordeal.history.HistoryFormatException if it is corrupt, or a value is malformed
   */
  public static History of(HistorySource source) throws IOException {
    if (source instanceof History decoded) {
      return decoded;
    }
    try (OperationStream lines = source.open()) {
      return decode(source.name(), lines, lines::truncated);
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    } catch (OutOfMemoryError tooLarge) {
      throw new IOException(TOO_LARGE, tooLarge);
    }
  }

  /**
   * Decodes what clients have recorded so far. Skips a completion whose invocation is not there.
   *
   * @throws org.ordeal.history.HistoryFormatException if a value is malformed
   */
  public static History of(Iterator<Operation> lines) {
    return decode("the operation logs of the clients", lines, Optional::empty);
  }

  /** Returns a history of other lines, with this name, and truncated if this history is. */
  public History rewritten(Stream<Operation> lines) {
    return decode(name, lines.iterator(), this::truncated);
  }

  private static History decode(
      String name, Iterator<Operation> lines, Supplier<Optional<String>> truncated) {
    List<OpSpan> spans = new ArrayList<>();
    Map<Integer, Integer> open = new HashMap<>();
    Map<Object, Object> pool = new HashMap<>();
    int size = 0;
    while (lines.hasNext()) {
      Operation line = compact(lines.next(), pool);
      Integer begun = open.remove(line.process());
      if (line.byNemesis() || line.type() == OperationType.INVOKE) {
        open.put(line.process(), spans.size());
        spans.add(new OpSpan(line, size, line, size++));
      } else if (begun != null) {
        OpSpan span = spans.get(begun);
        spans.set(begun, new OpSpan(span.invocation(), span.invokedAt(), line, size++));
      }
    }
    OpDecoder decoder = new OpDecoder(name);
    Op[] ops = new Op[size];
    for (OpSpan span : spans) {
      ops[span.invokedAt()] = decoder.decode(span);
      ops[span.completedAt()] = ops[span.invokedAt()];
    }
    BitSet all = new BitSet();
    all.set(0, size);

    History history = new History(name, ops, all, decoder.messages, truncated.get());
    history.sightings().forEach(seen -> seen.message().sightings.add(seen));
    return history;
  }

  private static Operation compact(Operation line, Map<Object, Object> pool) {
    return new Operation(
        line.index(),
        line.time(),
        line.process(),
        line.type(),
        (String) pool.computeIfAbsent(line.f(), first -> first),
        pooled(line.value(), pool),
        (String) pooled(line.key(), pool),
        (String) pooled(line.node(), pool),
        (String) pooled(line.error(), pool));
  }

  private static @Nullable Object pooled(@Nullable Object value, Map<Object, Object> pool) {
    Object known = value == null ? null : pool.get(value);
    if (value == null || known != null) {
      return known;
    }
    Object first =
        value instanceof List<?> list
            ? list.stream().map(one -> pooled(one, pool)).toList()
            : value;
    pool.put(first, first);
    return first;
  }

  @Override
  public String name() {
    return name;
  }

  /** Returns how the file was cut off; empty if it is complete. */
  public Optional<String> truncated() {
    return truncated;
  }

  /** Returns the positions of the events of this view, in order. */
  public IntStream positions() {
    return visible.stream();
  }

  /** Returns the operation that is invoked or completed at a position. */
  public Op op(int position) {
    return ops[position];
  }

  /** Returns the line at a position. */
  public Operation line(int position) {
    Op op = ops[position];
    return position == op.invokedAt() ? op.invocation() : op.completion();
  }

  /** Gives each line with its position to an action, in order. */
  public void forEach(ObjIntConsumer<Operation> action) {
    positions().forEach(position -> action.accept(line(position), position));
  }

  /** Returns the operations of a type in order of {@link Op#completedAt}, open ones included. */
  public <T extends Op> Stream<T> all(Class<T> type) {
    return positions()
        .filter(at -> type.isInstance(ops[at]) && ops[at].completedAt() == at)
        .mapToObj(at -> type.cast(ops[at]));
  }

  /** Returns the successful operations of a type, in order of completion. */
  public <T extends Op> Stream<T> ok(Class<T> type) {
    return all(type).filter(Op::ok);
  }

  /** Returns the faults, changes of roles and steps of the run, in order. */
  public List<NemesisOp> events() {
    return all(NemesisOp.class).toList();
  }

  /** Returns the messages of the whole history, even of a view, in order of first mention. */
  public Collection<IndexedMessage> messages() {
    return Collections.unmodifiableCollection(messages.values());
  }

  /** Returns the message with a recorded value; one with the number -1 if no operation names it. */
  public IndexedMessage message(Object value) {
    return Objects.requireNonNullElseGet(messages.get(value), () -> new IndexedMessage(-1, value));
  }

  /** Returns the sends of a message in order of invocation; Ordeal's workloads make one. */
  public Stream<SendOp> sends(IndexedMessage message) {
    return message.sends.stream().filter(this::contains);
  }

  /** Returns the first send of a message; null if nobody sent it. */
  public @Nullable SendOp send(IndexedMessage message) {
    return sends(message).findFirst().orElse(null);
  }

  /** Returns the last acknowledgement of a message; null if it has none. */
  public @Nullable Operation acknowledgement(IndexedMessage message) {
    return sends(message).filter(Op::ok).reduce((a, b) -> b).map(Op::completion).orElse(null);
  }

  /** Returns the sightings of all messages, in order of completion. */
  public Stream<Sighting> sightings() {
    return all(Op.class).flatMap(op -> op.sightings().stream());
  }

  /** Returns the sightings of a message, in order of completion. */
  public Stream<Sighting> sightings(IndexedMessage message) {
    return message.sightings.stream().filter(this::contains);
  }

  /** Returns the first time that a poll or the final read returned a message; null for never. */
  public @Nullable Sighting firstSighting(IndexedMessage message) {
    return sightings(message).filter(Sighting::isDirect).findFirst().orElse(null);
  }

  /** Returns whether the final read returned a message from any replica. */
  public boolean survived(IndexedMessage message) {
    return sightings(message).anyMatch(Sighting::isFinal);
  }

  /** Returns the distinct places at which the final read returned a message. */
  public List<QueueOffset> finalPlaces(IndexedMessage message) {
    return sightings(message).filter(Sighting::isFinal).map(Sighting::place).distinct().toList();
  }

  private boolean contains(Recorded part) {
    return visible.get(part.invokedAt());
  }

  /** Returns a view of the operations that a test accepts. */
  public History only(Predicate<Op> wanted) {
    BitSet kept = new BitSet();
    positions().filter(position -> wanted.test(ops[position])).forEach(kept::set);
    return kept.equals(visible) ? this : new History(name, ops, kept, messages, truncated);
  }

  /** Returns a view of the operations that were invoked after one time, and by another. */
  public History range(long afterNanos, long untilNanos) {
    return only(op -> op.startNanos() > afterNanos && op.startNanos() <= untilNanos);
  }

  /** Returns a view without the topics whose messages a broker holds back. */
  public History withoutHeld() {
    return keys(key -> !MessageType.of(key).isHeld());
  }

  /**
   * Returns a view of the topics of a type, without consumer groups; all if it has no such topic.
   */
  public History topics(MessageType type) {
    return all(Op.class).anyMatch(op -> MessageType.of(op.key()) == type)
        ? keys(key -> MessageType.of(key) == type && Subscription.groupOf(key).isEmpty())
        : this;
  }

  private History keys(Predicate<String> wanted) {
    return only(
        op ->
            op.key().isEmpty()
                || op instanceof NemesisOp
                || op instanceof FileSearchOp
                || wanted.test(op.key()));
  }

  /**
   * Returns the one object of a type that all readers of this view share, made at the first call.
   */
  public synchronized <T> T shared(Class<T> type, Function<History, T> make) {
    Object found = shared.get(type);
    T result = found == null ? make.apply(this) : type.cast(found);
    shared.put(type, result);
    return result;
  }

  /** Returns the lines, for models and plug-ins that read untyped operations. */
  @Override
  public OperationStream open() {
    return OperationStream.of(positions().mapToObj(this::line).iterator(), truncated);
  }
}
