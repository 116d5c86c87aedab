package org.ordeal.findings.sabotage;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Random;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.findings.sabotage.Line.Entry;

/**
 * A copy of a history that is being damaged. A choice among nothing throws {@link
 * NoSuchElementException}: the sabotage does not apply to this run.
 */
final class Victim {
  final List<Line> lines;
  final List<Call> calls;
  final Random random;

  /** An acknowledged message that the final read has found, with one of the nodes that serve it. */
  record Message(Call send, String queue, long offset, String value, String node) {}

  Victim(List<Line> history, Random random) {
    this.lines = new ArrayList<>(history);
    this.calls = Call.in(history);
    this.random = random;
  }

  <T> T any(Stream<T> choices) {
    List<T> all = choices.toList();
    if (all.isEmpty()) {
      throw new NoSuchElementException();
    }
    return all.get(random.nextInt(all.size()));
  }

  Stream<Call> ok(String name) {
    return calls.stream().filter(call -> call.ok(name));
  }

  Stream<Message> messages() {
    var sends = new HashMap<String, Call>();
    ok("send").forEach(send -> sends.put(send.argument(), send));
    return lines.stream()
        .filter(line -> line.ok("drain"))
        .flatMap(
            line ->
                line.entries().stream()
                    .filter(entry -> sends.containsKey(entry.value()))
                    .map(
                        e ->
                            new Message(
                                requireNonNull(sends.get(e.value())),
                                line.key(),
                                e.offset(),
                                e.value(),
                                line.node())));
  }

  Message message() {
    return any(messages());
  }

  List<String> queues() {
    return lines.stream().filter(line -> line.ok("drain-end")).map(Line::key).distinct().toList();
  }

  long faultStart() {
    return lines.stream().filter(Line::ofFault).findFirst().orElseThrow().time();
  }

  long faultEnd() {
    return lines.stream().filter(Line::ofFault).mapToLong(Line::time).max().orElseThrow();
  }

  /** Returns the offset behind the last message of a queue. */
  long end(String queue) {
    return 1
        + lines.stream()
            .filter(line -> line.ok("drain") && line.key().equals(queue))
            .flatMap(line -> line.entries().stream())
            .mapToLong(Entry::offset)
            .max()
            .orElseThrow();
  }

  void change(Predicate<Line> which, UnaryOperator<Line> change) {
    lines.replaceAll(line -> which.test(line) ? change.apply(line) : line);
  }

  /** Gives a call another result. */
  void answer(Call call, @Nullable Object value) {
    change(call.completion()::equals, line -> line.with(value));
  }

  void remove(Predicate<Line> which) {
    lines.removeIf(which);
  }

  void removeCalls(Predicate<Call> which) {
    var gone = new HashSet<Line>();
    calls.stream().filter(which).forEach(c -> gone.addAll(List.of(c.invocation(), c.completion())));
    remove(gone::contains);
  }

  /** Replaces each message in the chosen reads by none, one or several. */
  void edit(Predicate<Line> reads, Function<Entry, Stream<Entry>> change) {
    change(
        line -> line.delivers() && reads.test(line),
        line -> line.withEntries(line.entries().stream().flatMap(change).toList()));
  }

  void drop(Predicate<Line> reads, Predicate<Entry> gone) {
    edit(reads, entry -> gone.test(entry) ? Stream.empty() : Stream.of(entry));
  }

  /** Changes the first offset and the end that the chosen nodes report. */
  void bounds(Predicate<Line> where, LongUnaryOperator first, LongUnaryOperator end) {
    change(
        line -> line.f().endsWith("-end") && line.value() != null && where.test(line),
        line ->
            line.with(
                List.of(
                    first.applyAsLong(((Number) line.part(0)).longValue()),
                    end.applyAsLong(((Number) line.part(1)).longValue()))));
  }

  /** Adds a message behind the last one of a queue, on every node. */
  void append(String queue, String value) {
    long end = end(queue);
    edit(
        drainOf(queue),
        e -> e.offset() == end - 1 ? Stream.of(e, new Entry(end, value)) : Stream.of(e));
    bounds(drainOf(queue), first -> first, _ -> end + 1);
  }

  /** Takes messages out of every read of their queue, and moves the later ones up. */
  void erase(String queue, Predicate<String> gone) {
    List<Long> holes =
        lines.stream()
            .filter(line -> line.ok("drain") && line.key().equals(queue))
            .flatMap(line -> line.entries().stream())
            .filter(entry -> gone.test(entry.value()))
            .map(Entry::offset)
            .distinct()
            .toList();
    LongUnaryOperator moved = offset -> offset - holes.stream().filter(h -> h < offset).count();
    Predicate<Line> here = line -> queue.equals(line.key());
    edit(
        here,
        e ->
            gone.test(e.value())
                ? Stream.empty()
                : Stream.of(new Entry(moved.applyAsLong(e.offset()), e.value())));
    change(
        here.and(line -> line.value() instanceof Number && !line.f().equals("pop")),
        line -> line.with(moved.applyAsLong(line.number())));
    change(
        here.and(line -> line.ok("send") && line.value() instanceof List),
        line ->
            line.with(List.of(moved.applyAsLong(Entry.of(line.value()).offset()), line.part(1))));
    bounds(here, first -> first, moved);
  }

  static Predicate<Line> drainOf(String queue) {
    return line -> line.f().startsWith("drain") && queue.equals(line.key());
  }

  static Predicate<Line> drainOf(Message message) {
    return drainOf(message.queue()).and(line -> message.node().equals(line.node()));
  }
}
