package org.ordeal.findings.sabotage;

import static java.util.Objects.requireNonNull;
import static org.ordeal.findings.sabotage.Victim.drainOf;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.findings.sabotage.Line.Entry;
import org.ordeal.findings.sabotage.Victim.Message;

/** The ways to damage a history. The {@link Oracle} decides whether an attempt did any harm. */
@SuppressWarnings("ImmutableEnumChecker") // the functions have no state
enum Sabotage {

  // Messages in the final read.
  DROP_EVERYWHERE(v -> drop(v, v.message(), false)),
  DROP_ON_ONE_REPLICA(v -> drop(v, v.message(), true)),
  DROP_AND_CLOSE_GAP(Sabotage::closeGap),
  DROP_WITHOUT_A_TRACE(Sabotage::erase),
  DROP_TAIL(v -> dropTail(v, v.message(), false)),
  DROP_TAIL_ON_ONE_REPLICA(v -> dropTail(v, v.message(), true)),
  DROP_HEAD(Sabotage::dropHead),
  DROP_HEAD_OF_ALL_QUEUES(v -> dropOld(v, v.message().send().end(), l -> l.f().equals("drain"))),
  DROP_OLD_MESSAGES_AT_THE_FAULT(Sabotage::dropOldAtFault),
  DROP_SOME_MORE_AT_THE_FAULT(Sabotage::widenLoss),
  CHANGE_BODY(Sabotage::changeBody),
  SWAP_TWO(Sabotage::swap),
  DUPLICATE(Sabotage::duplicate),
  INVENT(v -> v.append(v.message().queue(), "9.999999")),

  // Answers to sends.
  ACKNOWLEDGE_ANOTHER_OFFSET(Sabotage::acknowledgeElsewhere),
  REFUSE_AND_STORE(v -> refuse(v, List.of(v.message().send()))),
  REFUSE_ALL_AFTER_THE_FAULT(Sabotage::refuseAfterFault),

  // The record of the run.
  TRUNCATE_FILE(v -> truncate(v, line -> !line.f().startsWith("drain"))),
  TRUNCATE_IN_DRAIN(v -> truncate(v, line -> line.f().startsWith("drain"))),
  NO_DRAIN(v -> v.remove(line -> line.f().startsWith("drain"))),
  NO_DRAIN_OF_QUEUE(v -> v.remove(drainOf(v.message().queue()))),
  NO_DRAIN_OF_NODE(v -> noDrainOf(v, v.message().node())),
  NO_DRAIN_OF_QUEUE_ON_NODE(v -> v.remove(drainOf(v.message()))),
  NO_TRACE_OF_A_REPLICA(v -> noTraceOf(v, v.message().node())),
  NO_OPERATIONS_OF_QUEUE(v -> noOperationsOf(v, v.message().queue())),
  NO_OPERATIONS_OF_A_KIND(Sabotage::noOperationsOfAKind),
  NO_READS_AFTER_THE_FAULT(Sabotage::noReadsAfterFault),
  NO_NEMESIS_LINES(v -> v.remove(Line::ofNemesis)),
  NO_NEMESIS_LINES_AND_DROP(v -> drop(v, v.message(), false), v -> v.remove(Line::ofNemesis)),
  NO_FAULT_LINES(v -> v.remove(Line::ofFault)),
  NO_ROLES(v -> v.remove(line -> line.f().equals("role"))),
  NO_ROLES_AND_DROP_AT_THE_FAULT(Sabotage::widenLoss, v -> v.remove(l -> l.f().equals("role"))),

  // The facts that waive a loss.
  WIDEN_A_WAIVED_LOSS(Sabotage::widenWaivedLoss),
  NO_LOG_READINGS(v -> v.remove(Line::ofLogReading)),
  NO_LOG_READINGS_AND_WIDEN(Sabotage::widenWaivedLoss, v -> v.remove(Line::ofLogReading)),
  NO_READING_AFTER_THE_LOSS(Sabotage::widenWaivedLoss, v -> v.remove(Sabotage::afterLoss)),
  TRUNCATE_LOG_READINGS_AND_WIDEN(Sabotage::widenWaivedLoss, Sabotage::truncateReadings),

  // Reads of a log.
  READ_NOTHING(Sabotage::readNothing),
  REPORT_AN_EARLIER_END(v -> v.answer(v.any(v.ok("max-offset")), 0)),
  STARVE_A_QUEUE(Sabotage::starve),

  // Delayed messages.
  DELIVER_EARLY(Sabotage::deliverEarly),

  // Half messages.
  DELIVER_ROLLED_BACK(Sabotage::deliverRolledBack),
  DELIVER_BEFORE_THE_COMMIT(Sabotage::deliverUncommitted),
  NEVER_ASK_ABOUT_ONE(v -> neverAsk(v, v.any(v.ok("answer")).invocation().part(0)::equals)),
  NEVER_ASK(v -> neverAsk(v, v.any(v.ok("answer").map(_ -> _ -> true)))),

  // Offsets of groups, and registers.
  RETURN_AN_OLDER_VALUE(Sabotage::returnOlder),
  RETURN_AN_INVENTED_VALUE(v -> v.answer(v.any(registerReads(v)), 1_000_000)),
  RETURN_NO_VALUE(v -> v.answer(v.any(registerReads(v)), null)),

  // Pops.

  NEVER_POP(v -> neverPop(v, v.any(v.ok("acknowledge")).argument())),
  NEVER_POP_AGAIN(Sabotage::neverPopAgain),

  // Locks and orderly consumption.
  GRANT_A_HELD_LOCK(v -> v.answer(v.any(v.ok("lock")), true)),
  NEVER_CONSUME(Sabotage::neverConsume),
  CONSUME_OUT_OF_ORDER(Sabotage::consumeOutOfOrder),

  // Topics and groups.
  FORGET_A_NAME(Sabotage::forgetName),
  BRING_A_NAME_BACK(Sabotage::bringNameBack);

  private final List<Consumer<Victim>> steps;

  Sabotage(Consumer<Victim> step) {
    steps = List.of(step);
  }

  Sabotage(Consumer<Victim> first, Consumer<Victim> second) {
    steps = List.of(first, second);
  }

  void damage(Victim victim) {
    steps.forEach(step -> step.accept(victim));
  }

  private static Predicate<Line> where(Message m, boolean onOneNode) {
    return onOneNode ? drainOf(m) : drainOf(m.queue());
  }

  private static void drop(Victim v, Message m, boolean onOneNode) {
    v.drop(where(m, onOneNode), entry -> entry.value().equals(m.value()));
  }

  private static void closeGap(Victim v) {
    Message m = v.message();
    drop(v, m, false);
    v.edit(
        drainOf(m.queue()),
        e -> Stream.of(e.offset() > m.offset() ? new Entry(e.offset() - 1, e.value()) : e));
    v.bounds(drainOf(m.queue()), first -> first, end -> end - 1);
  }

  private static void erase(Victim v) {
    Message m = v.message();
    v.erase(m.queue(), m.value()::equals);
  }

  private static void dropTail(Victim v, Message m, boolean onOneNode) {
    v.drop(where(m, onOneNode), entry -> entry.offset() >= m.offset());
    v.bounds(where(m, onOneNode), first -> first, _ -> m.offset());
  }

  private static void dropHead(Victim v) {
    Message m = v.message();
    v.drop(drainOf(m.queue()), entry -> entry.offset() <= m.offset());
    v.bounds(drainOf(m.queue()), _ -> m.offset() + 1, end -> end);
  }

  /** Drops everything that was acknowledged up to a time, as if it had expired. */
  private static void dropOld(Victim v, long nanos, Predicate<Line> reads) {
    Map<String, Long> last =
        v.messages()
            .filter(m -> m.send().end() <= nanos)
            .collect(Collectors.toMap(Message::queue, Message::offset, Math::max));
    last.forEach(
        (queue, offset) -> {
          v.drop(reads.and(line -> queue.equals(line.key())), entry -> entry.offset() <= offset);
          v.bounds(drainOf(queue), _ -> offset + 1, end -> end);
        });
  }

  private static void dropOldAtFault(Victim v) {
    long fault = v.faultStart();
    Message m = v.any(v.messages().filter(old -> old.send().end() < fault));
    dropOld(v, m.send().end(), line -> line.time() > fault);
  }

  /** Loses the last messages that survived the fault, as the fault itself would have. */
  private static void widenLoss(Victim v) {
    widenLoss(v, v.faultStart());
  }

  private static void widenLoss(Victim v, long fault) {
    Set<String> gone =
        v.messages()
            .filter(m -> m.send().end() < fault)
            .sorted(Comparator.comparingLong(m -> -m.send().end()))
            .map(Message::value)
            .distinct()
            .limit(v.any(Stream.of(1, 2, 5, 50)))
            .collect(Collectors.toSet());
    List<Line> before = List.copyOf(v.lines);
    v.queues().forEach(queue -> v.erase(queue, gone::contains));
    IntStream.range(0, before.size())
        .filter(i -> before.get(i).time() < fault)
        .forEach(i -> v.lines.set(i, before.get(i)));
  }

  private static boolean afterLoss(Line line) {
    return Boolean.TRUE.equals(line.field("after_loss"));
  }

  private static void widenWaivedLoss(Victim v) {
    v.any(v.lines.stream().filter(Line::ofLogReading));
    widenLoss(v, v.any(v.lines.stream().filter(l -> "in force".equals(l.field("stage")))).time());
  }

  /** Lets the reader of the logs see the messages of a few senders only. */
  private static void truncateReadings(Victim v) {
    int senders = v.any(Stream.of(0, 10, 100));
    v.change(
        Line::ofLogReading,
        line -> {
          Map<Object, Object> fields = new HashMap<>((Map<?, ?>) line.value());
          fields.put(
              "added",
              ((Map<?, ?>) requireNonNull(line.field("added")))
                  .entrySet().stream()
                      .limit(senders)
                      .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
          return line.with(fields);
        });
  }

  private static void changeBody(Victim v) {
    Message m = v.message();
    v.edit(
        where(m, v.random.nextBoolean()),
        e -> Stream.of(e.offset() == m.offset() ? new Entry(e.offset(), "corrupt:128 bytes") : e));
  }

  private static void swap(Victim v) {
    Message m = v.message();
    Message n =
        v.any(v.messages().filter(o -> o.queue().equals(m.queue()) && o.offset() != m.offset()));
    Map<Long, String> swapped = Map.of(m.offset(), n.value(), n.offset(), m.value());
    v.edit(
        where(m, v.random.nextBoolean()),
        e -> Stream.of(new Entry(e.offset(), swapped.getOrDefault(e.offset(), e.value()))));
  }

  private static void duplicate(Victim v) {
    Message m = v.message();
    v.append(m.queue(), m.value());
  }

  private static void acknowledgeElsewhere(Victim v) {
    Message m = v.any(v.messages().filter(o -> o.send().completion().value() instanceof List));
    v.answer(m.send(), List.of(m.offset() + v.any(Stream.of(1, 7, 1_000_000)), m.value()));
  }

  private static void refuse(Victim v, List<Call> sends) {
    IdentityHashMap<Line, Call> byAnswer = new IdentityHashMap<>();
    sends.forEach(send -> byAnswer.put(send.completion(), send));
    v.change(
        byAnswer::containsKey,
        line -> line.failed(requireNonNull(byAnswer.get(line)).argument(), "2 SYSTEM_BUSY"));
  }

  private static void refuseAfterFault(Victim v) {
    long fault = v.faultStart();
    List<Call> late = v.ok("send").filter(send -> send.start() > fault).toList();
    Set<String> values = late.stream().map(Call::argument).collect(Collectors.toSet());
    refuse(v, late);
    v.queues().forEach(queue -> v.erase(queue, values::contains));
  }

  private static void truncate(Victim v, Predicate<Line> at) {
    int cut =
        v.any(IntStream.range(0, v.lines.size()).filter(i -> at.test(v.lines.get(i))).boxed());
    v.lines.subList(cut, v.lines.size()).clear();
  }

  private static void noDrainOf(Victim v, String node) {
    v.remove(line -> line.f().startsWith("drain") && node.equals(line.node()));
  }

  private static void noTraceOf(Victim v, String node) {
    noDrainOf(v, node);
    v.remove(line -> line.ofNemesis() && node.equals(line.node()));
  }

  private static void noOperationsOf(Victim v, String queue) {
    v.removeCalls(call -> queue.equals(call.key()));
  }

  private static void noOperationsOfAKind(Victim v) {
    String name = v.any(v.calls.stream().map(call -> call.invocation().f()).distinct());
    v.remove(line -> line.f().equals(name));
  }

  private static void noReadsAfterFault(Victim v) {
    long fault = v.faultStart();
    String name = v.any(Stream.of("list", "read").filter(f -> v.ok(f).findAny().isPresent()));
    v.removeCalls(call -> call.is(name) && call.end() > fault);
  }

  private static void readNothing(Victim v) {
    Call read = v.any(v.ok("read").filter(call -> call.completion().value() instanceof List));
    v.answer(read, Arrays.asList(Entry.of(read.completion().value()).offset(), null));
  }

  /** Answers every poll of one queue with nothing, from some message on. */
  private static void starve(Victim v) {
    hideFromPolls(v, v.message());
  }

  private static Message delayed(Victim v) {
    return v.any(v.messages().filter(m -> m.value().contains("ms-")));
  }

  /** Makes it seem that a message had asked for a delay that is some seconds longer. */
  private static void deliverEarly(Victim v) {
    Message m = delayed(v);
    String[] parts = m.value().split("ms-", -1);
    String longer = (Long.parseLong(parts[0]) + v.any(Stream.of(1_000, 4_000))) + "ms-" + parts[1];
    v.change(
        line -> !line.ofNemesis(), line -> line.with(renamed(line.value(), m.value(), longer)));
  }

  private static @Nullable Object renamed(@Nullable Object value, String from, String to) {
    return value instanceof List<?> list
        ? list.stream().map(part -> renamed(part, from, to)).toList()
        : from.equals(value) ? to : value;
  }

  /** Hides the rest of a queue from its consumer; only the final read finds it. */
  private static void hideFromPolls(Victim v, Message m) {
    Predicate<Line> polls = line -> line.f().equals("poll") && line.key().equals(m.queue());
    v.drop(polls, entry -> entry.offset() >= m.offset());
    v.change(
        polls.and(l -> l.value() instanceof Number), l -> l.with(Math.min(l.number(), m.offset())));
  }

  private static void deliverRolledBack(Victim v) {
    Call end =
        v.any(
            Stream.concat(v.ok("end"), v.ok("answer"))
                .filter(call -> call.invocation().part(1).equals("rollback")));
    v.append(v.message().queue(), (String) end.invocation().part(0));
  }

  /** Lets a message that was committed on request change places with one that was read earlier. */
  private static void deliverUncommitted(Victim v) {
    Message late = v.any(v.messages().filter(m -> m.value().startsWith("later.")));
    Message early =
        v.any(
            v.messages()
                .filter(
                    m ->
                        m.queue().equals(late.queue())
                            && m.offset() < late.offset()
                            && m.send().end() > late.send().end()));
    Map<String, String> swapped = Map.of(late.value(), early.value(), early.value(), late.value());
    v.edit(
        _ -> true,
        e -> Stream.of(new Entry(e.offset(), swapped.getOrDefault(e.value(), e.value()))));
  }

  private static void neverAsk(Victim v, Predicate<Object> about) {
    Set<Object> open =
        v.ok("answer")
            .map(call -> call.invocation().part(0))
            .filter(about)
            .collect(Collectors.toSet());
    v.removeCalls(call -> call.is("answer") && open.contains(call.invocation().part(0)));
    v.queues().forEach(queue -> v.erase(queue, open::contains));
  }

  private static Stream<Call> registerReads(Victim v) {
    return Stream.concat(v.ok("committed"), v.ok("read"))
        .filter(read -> read.completion().value() instanceof Number);
  }

  private static void returnOlder(Victim v) {
    Call read = v.any(registerReads(v));
    Stream<Call> writes = Stream.concat(v.ok("commit"), v.ok("write"));
    Call write = v.any(writes.filter(w -> w.key().equals(read.key()) && w.end() < read.start()));
    v.answer(read, write.invocation().value());
  }

  private static void neverPop(Victim v, String value) {
    v.drop(line -> line.f().equals("pop"), entry -> entry.value().equals(value));
    v.removeCalls(call -> call.is("acknowledge") && call.argument().equals(value));
  }

  /** Lets a message that was popped and not acknowledged stay hidden for ever. */
  private static void neverPopAgain(Victim v) {
    Call pop = v.any(v.ok("pop").filter(call -> !call.completion().entries().isEmpty()));
    String value = pop.completion().entries().getFirst().value();
    v.drop(line -> line.f().equals("pop") && line.time() > pop.end(), e -> e.value().equals(value));
    v.removeCalls(call -> call.is("acknowledge") && call.argument().equals(value));
  }

  private static void neverConsume(Victim v) {
    String message = v.any(v.ok("consume")).argument();
    v.removeCalls(call -> call.is("consume") && call.argument().equals(message));
  }

  private static void consumeOutOfOrder(Victim v) {
    Call one = v.any(v.ok("consume"));
    Call other =
        v.any(v.ok("consume").filter(c -> c.key().equals(one.key()) && c.start() > one.end()));
    Map<Object, Object> swapped = new HashMap<>();
    swapped.put(one.invocation().value(), other.invocation().value());
    swapped.put(other.invocation().value(), one.invocation().value());
    v.change(l -> l.f().equals("consume"), l -> l.with(swapped.getOrDefault(l.value(), l.value())));
  }

  private static void forgetName(Victim v) {
    String name = v.any(v.ok("create")).argument();
    long from = v.any(v.ok("list")).end();
    v.change(
        line -> line.ok("list") && line.time() >= from,
        line ->
            line.with(
                ((List<?>) requireNonNull(line.value()))
                    .stream().filter(n -> !n.equals(name)).toList()));
  }

  private static void bringNameBack(Victim v) {
    Call delete = v.any(v.ok("delete"));
    Call list = v.any(v.ok("list").filter(call -> call.start() > delete.end()));
    List<Object> names = new ArrayList<>((List<?>) list.completion().value());
    names.add(delete.argument());
    v.answer(list, names);
  }
}
