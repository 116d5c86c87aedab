package org.ordeal.findings.sabotage;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.ordeal.findings.sabotage.Line.Entry;

/**
 * Says what is wrong with a history of the reference broker. It shares no code with the checks, is
 * slow, and objects only where it is certain. It knows no waivers: the test takes what it finds in
 * the undamaged run for what the fault really took.
 */
final class Oracle {
  private static final long SECOND = 1_000_000_000L;

  /** Operations without which their workload tests nothing. */
  private static final Set<String> ESSENTIAL =
      Set.of(
          "send",
          "commit",
          "committed",
          "pop",
          "acknowledge",
          "lock",
          "consume",
          "create",
          "list",
          "write",
          "read");

  private final List<Line> history;
  private final List<Call> calls;
  private final Set<String> objections = new TreeSet<>();

  /** The last complete reading of each queue on each node. */
  private final Map<List<String>, Map<Long, String>> readToEnd = new HashMap<>();

  private final Set<String> served = new HashSet<>();
  private final Map<String, Call> sends = new HashMap<>();

  private Oracle(List<Line> history) {
    this.history = history;
    calls = Call.in(history);
    Map<List<String>, Map<Long, String>> reading = new HashMap<>();
    for (Line line : history) {
      if (line.ok("drain")) {
        Map<Long, String> queue = reading.computeIfAbsent(place(line), _ -> new TreeMap<>());
        line.entries().forEach(entry -> queue.put(entry.offset(), entry.value()));
      } else if (line.ok("drain-end")) {
        readToEnd.put(
            place(line), Objects.requireNonNullElse(reading.remove(place(line)), Map.of()));
      }
    }
    readToEnd.values().forEach(queue -> served.addAll(queue.values()));
    calls.stream().filter(call -> call.is("send")).forEach(c -> sends.put(c.argument(), c));
  }

  /**
   * Returns everything that is harmful or vacuous in a history.
   *
   * @param original tells which queues, brokers, faults and operations the run had
   */
  static Set<String> objections(List<Line> history, List<Line> original) {
    Oracle oracle = new Oracle(history);
    oracle.completeness(original);
    oracle.queues();
    oracle.messages();
    oracle.leaderReads();
    oracle.starvation();
    oracle.delays();
    oracle.transactions();
    oracle.registers("commit", "committed");
    oracle.registers("write", "read");
    oracle.pops();
    oracle.locks();
    oracle.order();
    oracle.names();
    return oracle.objections;
  }

  private static List<String> place(Line line) {
    return List.of(line.key(), line.node());
  }

  private void object(boolean wrong, String what, Object... about) {
    if (wrong) {
      objections.add(what + " " + Arrays.toString(about));
    }
  }

  private List<Call> ok(String name) {
    return calls.stream().filter(call -> call.ok(name)).toList();
  }

  private void completeness(List<Line> original) {
    keeps(original, line -> line.ok("drain-end"), Oracle::place, "no drain of");
    keeps(original, line -> line.ok("send"), Line::key, "no message to");
    keeps(original, Line::ofFault, line -> line.field("number"), "no trace of fault");
    keeps(original, line -> line.f().equals("role"), Line::f, "no");
    Set<String> gone =
        placed().stream()
            .map(Call::argument)
            .filter(value -> !served.contains(value))
            .collect(Collectors.toSet());
    if (!gone.isEmpty()) {
      keeps(original, Line::ofLogReading, Line::f, "a loss, and no");
    }
    keeps(
        original, line -> line.type().equals("ok") && ESSENTIAL.contains(line.f()), Line::f, "no");
    // Each named group has finished each of its messages. It might never have got one that is gone.
    Function<Line, String> message =
        line -> String.valueOf(line.ok("consume") ? line.part(1) : line.value());
    keeps(
        original,
        line ->
            (line.ok("consume") || line.ok("acknowledge"))
                && line.key().contains("@")
                && !gone.contains(message.apply(line)),
        line -> List.of(line.key().split("@", -1)[0], message.apply(line)),
        "never finished");
    long healed = original.stream().filter(Line::ofFault).mapToLong(Line::time).max().orElse(0);
    keeps(
        original,
        line -> line.time() > healed && (line.ok("send") || line.ok("list") || line.ok("read")),
        Line::f,
        "after the faults, no");
  }

  private void keeps(
      List<Line> original, Predicate<Line> kind, Function<Line, Object> property, String what) {
    Set<Object> left = history.stream().filter(kind).map(property).collect(Collectors.toSet());
    original.stream()
        .filter(kind)
        .map(property)
        .distinct()
        .forEach(p -> object(!left.contains(p), what, p));
  }

  /** Replicas agree, have only what was sent, and keep what a consumer has seen. */
  private void queues() {
    readToEnd.forEach(
        (place, queue) -> {
          for (String value : queue.values()) {
            Call send = sends.get(value);
            object(send == null && !sends.isEmpty(), "never sent", value);
            object(send != null && send.failed(), "refused and stored", value);
          }
          readToEnd.forEach(
              (other, copy) ->
                  object(
                      other.getFirst().equals(place.getFirst()) && !copy.equals(queue),
                      "replicas differ",
                      place));
        });
    for (Call poll : ok("poll")) {
      poll.completion().entries().forEach(entry -> stays(poll.key(), entry, "consumed"));
    }
  }

  private void stays(String key, Entry entry, String what) {
    readToEnd.forEach(
        (place, queue) ->
            object(
                place.getFirst().equals(key) && !entry.value().equals(queue.get(entry.offset())),
                "gone",
                what,
                entry.value(),
                place));
  }

  /** A message with an acknowledged offset is there, once. */
  private void messages() {
    Map<String, Set<Long>> offsets = new HashMap<>();
    readToEnd
        .values()
        .forEach(q -> q.forEach((o, v) -> offsets.computeIfAbsent(v, _ -> new HashSet<>()).add(o)));
    for (Call send : placed()) {
      stays(send.key(), Entry.of(send.completion().value()), "acknowledged");
      object(offsets.getOrDefault(send.argument(), Set.of()).size() > 1, "twice", send.argument());
    }
  }

  private List<Call> placed() {
    return ok("send").stream()
        .filter(
            send -> send.completion().value() instanceof List && !send.argument().contains("ms-"))
        .toList();
  }

  /** The leader knows every message that was acknowledged before it was asked. */
  private void leaderReads() {
    List<Call> placed = placed();
    for (Call call : calls) {
      boolean read = call.ok("read") && call.completion().value() instanceof List;
      if (read && call.completion().part(1) != null) {
        stays(call.key(), Entry.of(call.completion().value()), "read");
      } else if (read || call.ok("max-offset")) {
        long end = read ? Entry.of(call.completion().value()).offset() : call.completion().number();
        object(
            placed.stream()
                .filter(send -> send.key().equals(call.key()) && send.end() < call.start())
                .anyMatch(send -> Entry.of(send.completion().value()).offset() >= end),
            "stale read at",
            call.start());
      }
    }
  }

  /** The polls of a queue do not end with three seconds of nothing before a stored message. */
  private void starvation() {
    Map<String, List<Call>> empty = new HashMap<>();
    for (Call poll : ok("poll")) {
      empty.computeIfAbsent(poll.key(), _ -> new ArrayList<>()).add(poll);
      if (!poll.completion().entries().isEmpty()) {
        empty.remove(poll.key());
      }
    }
    for (Call send : placed()) {
      List<Call> polls = empty.get(send.key());
      object(
          polls != null
              && served.contains(send.argument())
              && Entry.of(send.completion().value()).offset()
                  >= polls.getLast().invocation().number()
              && polls.getLast().start()
                  > Math.max(send.end(), polls.getFirst().start()) + 3 * SECOND,
          "starved",
          send.key());
    }
  }

  private void delays() {
    for (Call send : ok("send")) {
      object(
          send.argument().contains("ms-") && !served.contains(send.argument()),
          "gone",
          "delayed",
          send.argument());
    }
    for (Call poll : ok("poll")) {
      for (Entry entry : poll.completion().entries()) {
        Call send = delayed(entry.value());
        object(
            send != null && poll.end() < send.start() + delay(send) - SECOND / 10, "early", entry);
      }
    }
  }

  private @Nullable Call delayed(String value) {
    return value != null && value.contains("ms-") ? sends.get(value) : null;
  }

  private static long delay(Call send) {
    return Long.parseLong(send.argument().split("ms-", -1)[0]) * 1_000_000;
  }

  private void transactions() {
    if (calls.stream().noneMatch(call -> call.is("end"))) {
      return;
    }
    Map<Object, Call> decisions = new HashMap<>();
    calls.stream()
        .filter(call -> call.is("end") || call.is("answer"))
        .filter(call -> !call.invocation().part(1).equals("unknown"))
        .forEach(call -> decisions.putIfAbsent(call.invocation().part(0), call));
    for (Call send :
        ok("send").stream().filter(s -> s.argument().matches(".*(commit|rollback)-.*")).toList()) {
      Call decision = decisions.get(send.argument());
      boolean committed = decision != null && decision.invocation().part(1).equals("commit");
      object(decision == null, "never decided", send.argument());
      object(committed && !served.contains(send.argument()), "gone", "committed", send.argument());
      object(!committed && served.contains(send.argument()), "visible", send.argument());
    }
    for (Call poll : ok("poll")) {
      for (Entry entry : poll.completion().entries()) {
        Call decision = decisions.get(entry.value());
        object(decision != null && poll.end() < decision.start(), "visible too early", entry);
      }
    }
  }

  /** A read returns a value that was written, and not overwritten before the read began. */
  private void registers(String write, String read) {
    for (Call call : ok(read)) {
      Object seen = call.completion().value();
      if (seen instanceof List) {
        return; // the reads of a log
      }
      List<Call> writes =
          calls.stream()
              .filter(
                  w -> (w.is(write) || w.is("cas")) && !w.failed() && call.key().equals(w.key()))
              .filter(w -> w.start() < call.end())
              .toList();
      // The offset of a group may go back across a fault.
      long disturbed =
          history.stream()
              .filter(
                  line -> write.equals("commit") && line.ofNemesis() && line.time() < call.end())
              .mapToLong(Line::time)
              .max()
              .orElse(0);
      long overwritten =
          writes.stream()
              .filter(w -> w.start() > disturbed)
              .filter(w -> w.completion().type().equals("ok") && w.end() < call.start())
              .mapToLong(Call::start)
              .max()
              .orElse(-1);
      boolean possible =
          (seen == null && overwritten < 0)
              || writes.stream()
                  .filter(w -> w.completion().type().equals("info") || w.end() >= overwritten)
                  .map(w -> w.is("cas") ? w.invocation().part(1) : w.invocation().value())
                  .anyMatch(value -> String.valueOf(value).equals(String.valueOf(seen)));
      object(!possible, "impossible " + read, call.start());
    }
  }

  /** A message is popped until it is acknowledged. */
  private void pops() {
    Map<String, List<Call>> pops = new HashMap<>();
    for (Call pop : ok("pop")) {
      pop.completion()
          .entries()
          .forEach(e -> pops.computeIfAbsent(e.value(), _ -> new ArrayList<>()).add(pop));
    }
    if (pops.isEmpty()) {
      return;
    }
    Map<String, Call> acknowledged = new HashMap<>();
    calls.stream()
        .filter(c -> c.is("acknowledge") && !c.failed())
        .forEach(c -> acknowledged.putIfAbsent(c.argument(), c));
    boolean named = !ok("join").isEmpty();

    for (Call send : ok("send")) {
      Call ack = acknowledged.get(send.argument());
      object(
          ack == null && !named && served.contains(send.argument()),
          "never consumed",
          send.argument());
    }
  }

  private void locks() {
    Map<List<Object>, Call> holders = new HashMap<>();
    for (Call call : calls) {
      if (call.is("unlock")) {
        holders.remove(List.of(call.key(), call.invocation().part(0)));
      } else if (call.ok("lock") && Boolean.TRUE.equals(call.completion().value())) {
        Call holder = holders.put(List.of(call.key(), call.invocation().part(0)), call);
        object(
            holder != null
                && !holder.argument().equals(call.argument())
                && call.end() < holder.start() + 25 * SECOND,
            "two owners",
            call.start());
      }
    }
  }

  /** An orderly group consumes every message, and those of one sender in their order. */
  private void order() {
    Map<String, Long> consumed = new HashMap<>();
    boolean named = !ok("join").isEmpty();
    ok("consume").stream()
        .filter(call -> !named || call.key().startsWith("ordeal-fifo@"))
        .forEach(call -> consumed.putIfAbsent((String) call.invocation().part(1), call.start()));
    Map<Object, Long> last = new HashMap<>();
    for (Call send : consumed.isEmpty() ? List.<Call>of() : ok("send")) {
      if (named && !send.key().contains("__fifo")) {
        continue;
      }
      Long at = consumed.get(send.argument());
      object(at == null, "never consumed", send.argument());
      Long before = at == null ? null : last.put(send.invocation().process(), at);
      object(at != null && before != null && before > at, "out of order", send.argument());
    }
  }

  private void names() {
    for (Call list : ok("list")) {
      List<?> names = (List<?>) list.completion().value();
      for (Call create : ok("create")) {
        List<Call> deletes =
            calls.stream()
                .filter(c -> c.is("delete") && c.argument().equals(create.argument()))
                .toList();
        boolean listed = requireNonNull(names).contains(create.argument());
        object(
            !listed
                && create.end() < list.start()
                && deletes.stream().allMatch(d -> d.start() > list.end()),
            "vanished",
            create.argument());
        object(
            listed && deletes.stream().anyMatch(d -> d.ok("delete") && d.end() < list.start()),
            "resurrected",
            create.argument());
      }
    }
  }
}
