package org.ordeal.history.typed;

import static java.util.stream.Collectors.toMap;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationStream;
import org.ordeal.history.OperationType;
import org.ordeal.history.format.HistorySource;
import org.ordeal.history.messages.DurableTimes;
import org.ordeal.history.messaging.MessageType;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.typed.Op.FileSearchOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.SendOp;

/**
 * A decoded history in memory: its operations with their types, and the index of its messages.
 *
 * <p>The <em>position</em> of an event counts the lines before it. A view ({@link #only}, {@link
 * #range}) hides operations. It shares operations, messages and positions with the whole history,
 * and takes one bit for each event. Thread-safe.
 */
public final class History implements HistorySource {
  /** The problem of a history that exhausts the heap, as the end of a sentence. */
  public static final String TOO_LARGE =
      "it does not fit in the heap; give the harness more, such as ORDEAL_JAVA_OPTIONS=-Xmx4g.";

  private final String name;

  /** By position; an operation stands at those of both of its events. */
  private final Op[] ops;

  /** By type, and for {@link Op} itself: the positions of the completions, in order. */
  private final Map<Class<?>, int[]> completions;

  private final BitSet visible;
  private final Map<Object, IndexedMessage> messages;
  private final Optional<String> truncated;
  private final @Nullable DurableTimes durableTimes;
  private final Map<Class<?>, Object> shared = new HashMap<>();
  private final Map<Object, History> views = new ConcurrentHashMap<>();

  private History(
      String name,
      Op[] ops,
      Map<Class<?>, int[]> completions,
      BitSet visible,
      Map<Object, IndexedMessage> messages,
      Optional<String> truncated,
      @Nullable DurableTimes durableTimes) {
    this.durableTimes = durableTimes;
    this.name = name;
    this.ops = ops;
    this.completions = completions;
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

  private static History decode(
      String name, Iterator<Operation> lines, Supplier<Optional<String>> truncated) {
    List<OpSpan> spans = new ArrayList<>();
    Map<Integer, Integer> open = new HashMap<>();
    int size = 0;
    while (lines.hasNext()) {
      Operation line = lines.next();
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
    return new History(name, ops, index(ops), all, decoder.messages, truncated.get(), null);
  }

  /** Gives each message its sightings, and returns the completions by type. */
  private static Map<Class<?>, int[]> index(Op[] ops) {
    IntStream.Builder any = IntStream.builder();
    Map<Class<?>, IntStream.Builder> byType = new HashMap<>(Map.of(Op.class, any));
    for (int at = 0; at < ops.length; at++) {
      if (ops[at].completedAt() == at) {
        any.add(at);
        byType.computeIfAbsent(ops[at].getClass(), type -> IntStream.builder()).add(at);
        ops[at].sightings().forEach(seen -> seen.message().sightings.add(seen));
      }
    }
    return byType.entrySet().stream()
        .collect(toMap(Map.Entry::getKey, type -> type.getValue().build().toArray()));
  }

  @Override
  public String name() {
    return name;
  }

  /**
   * Returns the same history with the record of its disks, which its views share; null adds none.
   */
  public History with(@Nullable DurableTimes times) {
    return times == null
        ? this
        : new History(name, ops, completions, visible, messages, truncated, times);
  }

  /** Returns when its messages became durable; null if no disk has recorded that. */
  public @Nullable DurableTimes durableTimes() {
    return durableTimes;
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
    OpSpan span = ops[position].span();
    return position == span.invokedAt() ? span.invocation() : span.completion();
  }

  /** Gives each line with its position to an action, in order. */
  public void forEach(ObjIntConsumer<Operation> action) {
    positions().forEach(position -> action.accept(line(position), position));
  }

  /** Returns the operations of a type in order of {@link Op#completedAt}, open ones included. */
  public <T extends Op> Stream<T> all(Class<T> type) {
    int[] all = completions.getOrDefault(type, new int[0]);
    int first = visible.nextSetBit(0);
    int from = count(all.length, at -> all[at] < first);
    int to = count(all.length, at -> all[at] < visible.length());
    return Arrays.stream(all, from, to).filter(visible::get).mapToObj(at -> type.cast(ops[at]));
  }

  /** Returns the operations of the final read, in order of completion. */
  public Stream<Op> finalReads() {
    Stream<Op> scans = Stream.concat(all(ScanOp.class), all(ScanEndOp.class));
    return scans.filter(Op::isFinalRead).sorted(Comparator.comparingInt(Op::completedAt));
  }

  /** Counts the numbers from 0 on that pass a test which fails for all later ones, by bisection. */
  private static int count(int size, IntPredicate early) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (early.test(middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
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
    return first(message.sends, send -> true);
  }

  /** Returns the last acknowledgement of a message; null if it has none. */
  public @Nullable Operation acknowledgement(IndexedMessage message) {
    return sends(message).filter(Op::ok).reduce((a, b) -> b).map(Op::completion).orElse(null);
  }

  /** Returns the sightings of all messages, in order of completion. */
  public Stream<Sighting> sightings() {
    return all(Op.class).mapMulti((op, each) -> op.sightings().forEach(each));
  }

  /** Returns the sightings of a message, in order of completion. */
  public Stream<Sighting> sightings(IndexedMessage message) {
    return message.sightings.stream().filter(this::contains);
  }

  /** Returns the first time that a poll or the final read returned a message; null for never. */
  public @Nullable Sighting firstSighting(IndexedMessage message) {
    return first(message.sightings, Sighting::isDirect);
  }

  /** Returns whether the final read returned a message from any replica. */
  public boolean survived(IndexedMessage message) {
    return first(message.sightings, Sighting::isFinal) != null;
  }

  /** Returns whether a message was sent, and every send of it has certainly failed. */
  public boolean refused(IndexedMessage message) {
    return send(message) != null
        && sends(message).allMatch(one -> one.outcome() == OperationType.FAIL);
  }

  /** Returns the distinct places at which the final read returned a message. */
  public List<QueueOffset> finalPlaces(IndexedMessage message) {
    Set<QueueOffset> places = new LinkedHashSet<>(2);
    for (Sighting seen : message.sightings) {
      if (seen.isFinal() && contains(seen)) {
        places.add(seen.place());
      }
    }
    return List.copyOf(places);
  }

  /** Checks ask this for every sighting, for which a stream would cost more than the answer. */
  private <T extends Recorded> @Nullable T first(List<T> parts, Predicate<T> wanted) {
    for (T part : parts) {
      if (wanted.test(part) && contains(part)) {
        return part;
      }
    }
    return null;
  }

  private boolean contains(Recorded part) {
    return visible.get(part.span().invokedAt());
  }

  /** Returns a view of the operations that a test accepts. */
  public History only(Predicate<Op> wanted) {
    return only(0, ops.length, wanted);
  }

  /** Looks only at the operations that were invoked from one position to before another. */
  private History only(int from, int to, Predicate<Op> wanted) {
    BitSet kept = new BitSet();
    for (int at = visible.nextSetBit(from); at >= 0 && at < to; at = visible.nextSetBit(at + 1)) {
      OpSpan span = ops[at].span();
      if (span.invokedAt() == at && wanted.test(ops[at])) {
        kept.set(at);
        kept.set(span.completedAt());
      }
    }
    return kept.equals(visible)
        ? this
        : new History(name, ops, completions, kept, messages, truncated, durableTimes);
  }

  /** Returns a view of the operations that were invoked after one time, and by another. */
  public History range(long afterNanos, long untilNanos) {
    return only(
        count(ops.length, at -> line(at).time() <= afterNanos),
        count(ops.length, at -> line(at).time() <= untilNanos),
        op -> true);
  }

  /** Returns a view without the topics whose messages a broker holds back. */
  public History withoutHeld() {
    return views.computeIfAbsent("without held", any -> keys(key -> !MessageType.of(key).isHeld()));
  }

  /**
   * Returns a view of the topics of a type, without consumer groups; all if it has no such topic.
   */
  public History topics(MessageType type) {
    return views.computeIfAbsent(
        type,
        any ->
            all(Op.class).anyMatch(op -> MessageType.of(op.key()) == type)
                ? keys(key -> MessageType.of(key) == type && Subscription.groupOf(key).isEmpty())
                : this);
  }

  private History keys(Predicate<String> wanted) {
    Map<String, Boolean> decided = new HashMap<>(Map.of("", true));
    Function<String, Boolean> decide = wanted::test;
    return only(
        op ->
            op instanceof NemesisOp
                || op instanceof FileSearchOp
                || decided.computeIfAbsent(op.key(), decide));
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

  /** Returns the cluster's events of one type, in order. */
  public <E extends ClusterEvent> Stream<E> events(Class<E> type) {
    return all(NemesisOp.class).map(NemesisOp::event).filter(type::isInstance).map(type::cast);
  }

  /** Returns the first direct sighting of each copy of a message that the final read found. */
  public List<Sighting> copies(IndexedMessage message) {
    Set<QueueOffset> places = new HashSet<>(finalPlaces(message));
    return sightings(message)
        .filter(seen -> seen.isDirect() && places.remove(seen.place()))
        .toList();
  }
}
