package org.ordeal.verdict.program;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.NodeKind;
import org.ordeal.verdict.program.WireEvent.AckSeen;
import org.ordeal.verdict.program.WireEvent.CommitSeen;
import org.ordeal.verdict.program.WireEvent.DecisionSeen;
import org.ordeal.verdict.program.WireEvent.FailureSeen;
import org.ordeal.verdict.program.WireEvent.FetchSeen;
import org.ordeal.verdict.program.WireEvent.HideSeen;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.verdict.program.WireEvent.SendBackSeen;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.SendSeen;
import org.ordeal.verdict.program.WireEvent.SendStored;
import org.ordeal.verdict.program.WireEvent.TapOpened;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireEvent.WireMessage;

/**
 * The messages of a program: when each was sent, acknowledged and due, and what each reader did
 * with it. Times are nanoseconds since the start of the cluster. For one thread.
 */
final class WireMessages {
  static final long NEVER = Long.MAX_VALUE;
  static final long SECOND = 1_000_000_000L;

  /** One message, however often the client library has tried to send it. */
  static final class ProgramMessage {
    final String value;
    final WireMessage wire;

    /** The attempt that was acknowledged, or else the last. */
    SendSeen send;

    @Nullable SendStored answer;

    /** -1 unless the answer names a place in its queue. */
    long offset = -1;

    /** From when on it must be in its queue, if it was acknowledged. */
    long dueNanos;

    /** True if it was rolled back or recalled. */
    boolean withdrawn;

    /** By the name of the reader. */
    final Map<String, List<WireDelivery>> deliveries = new HashMap<>(2);

    ProgramMessage(int number, WireMessage wire, SendSeen send) {
      this.value =
          "%s (message %d)"
              .formatted(wire.keys().isEmpty() ? wire.id() : wire.keys(), number)
              .strip();
      this.wire = wire;
      this.send = send;
    }

    boolean acknowledged() {
      return answer != null && !answer.weaker();
    }

    long answeredNanos() {
      return answer == null ? send.nanos() : answer.nanos();
    }

    List<WireDelivery> to(String reader) {
      return deliveries.getOrDefault(reader, List.of());
    }

    boolean finishedBy(String reader) {
      return to(reader).stream().anyMatch(one -> one.finished);
    }

    /** Returns from when on a reader must have it, retries included; never for a dead letter. */
    long dueFor(String reader) {
      return to(reader).stream().mapToLong(one -> one.againNanos).reduce(dueNanos, Math::max);
    }
  }

  /** One arrival of a message at a client library. */
  static final class WireDelivery {
    final FetchSeen fetch;
    final WireCopy copy;

    /**
     * Whether a line names it; without such lines, whether it was acknowledged or not sent back.
     */
    boolean finished;

    /** True if the line that names it fits another message too. */
    boolean sharedLine;

    boolean committedEarly;
    long committedNanos = NEVER;

    /** When the broker owes it again; 0 if it does not. */
    long againNanos;

    WireDelivery(FetchSeen fetch, WireCopy copy) {
      this.fetch = fetch;
      this.copy = copy;
    }
  }

  final TapOpened opened;
  final List<ProgramMessage> all = new ArrayList<>();

  /** By reader and queue, in order. */
  final Map<List<String>, List<FetchSeen>> fetches = new HashMap<>();

  /** True if a line of the output fits the deliveries of several groups. */
  boolean ambiguous;

  private final GroupMembers members;

  /** By each of the forms that {@link #find} tries, and by id. */
  private final Map<Object, ProgramMessage> known = new HashMap<>();

  private final Set<List<?>> acknowledged = new HashSet<>();
  private final Map<List<String>, WireDelivery> byHandle = new HashMap<>();
  private final Map<List<String>, TreeMap<Long, WireDelivery>> uncommitted = new HashMap<>();

  /** By the digests of keys, id and body. */
  private final Map<Integer, List<WireDelivery>> unprocessed = new HashMap<>();

  WireMessages(List<WireEvent> events, GroupMembers members) {
    this.opened = (TapOpened) events.getFirst();
    this.members = members;
    // A delivery may overtake the answer to its send.
    Map<List<?>, SendStored> answers = new HashMap<>();
    for (WireEvent event : events) {
      if (event instanceof SendStored answer) {
        answers.put(List.of(answer.source(), answer.opaque()), answer);
      }
    }
    for (WireEvent event : events) {
      switch (event) {
        case SendSeen send -> sent(send, answers.get(List.of(send.source(), send.opaque())));
        case DecisionSeen decision -> decided(decision);
        case FetchSeen fetch -> fetched(fetch);
        case LineSeen line -> processed(line);
        case CommitSeen commit -> {
          var passed =
              uncommitted
                  .getOrDefault(List.of(commit.group(), commit.queue()), new TreeMap<>())
                  .headMap(commit.offset());
          passed.values().forEach(one -> one.committedNanos = commit.nanos());
          passed.clear();
        }
        case AckSeen ack ->
            held(ack.group(), ack.handle()).ifPresent(one -> acknowledged(one, ack));
        case HideSeen hide ->
            held(hide.group(), hide.handle())
                .ifPresent(one -> one.againNanos = after(hide, hide.invisibleMillis()));
        case FailureSeen failure ->
            held(failure.group(), failure.handle())
                .ifPresent(one -> one.finished &= opened.endToEnd());
        case SendBackSeen back ->
            held(back.group(), back.handle()).ifPresent(one -> sentBack(one, back));
        default -> {} // It moves no message.
      }
    }
  }

  private static long after(WireEvent event, long millis) {
    return event.nanos() + Math.clamp(millis, 0, Integer.MAX_VALUE) * 1_000_000L;
  }

  private long delayMillis(int level) {
    return level < 1
        ? 0
        : opened.delayLevels().get(Math.min(level, opened.delayLevels().size()) - 1);
  }

  private void sent(SendSeen send, @Nullable SendStored answer) {
    long delay = Math.max(send.delayMillis(), delayMillis(send.delayLevel()));
    boolean half = send.mode() == SendMode.TRANSACTION;
    for (int i = 0; i < send.messages().size(); i++) {
      WireMessage wire = send.messages().get(i);
      // A program may repeat a send as a new message. Without keys, only a unique body shows that.
      List<?> content =
          List.of(wire.topic(), wire.keys(), wire.tag(), wire.digest(), send.source().client());
      ProgramMessage message = messageOf(send, wire, content, half);
      if (!message.acknowledged() && (answer != null || message.answer == null)) {
        message.send = send;
        message.answer = answer;
        message.offset = answer == null || half || delay > 0 ? -1 : answer.offset() + i;
        message.dueNanos = half ? NEVER : after(answer == null ? send : answer, delay);
      }
      if (message.acknowledged()) {
        acknowledged.add(content);
      }
      for (Object form : List.of(wire, content, attemptsOf(wire), wire.id())) {
        known.put(form, message);
      }
      if (answer != null && message.offset >= 0) {
        known.put(
            List.of(answer.queue(), answer.offset() + i, wire.digest(), wire.bornMillis()),
            message);
      }
    }
  }

  private static List<?> attemptsOf(WireMessage wire) {
    return List.of(wire.topic(), wire.id(), wire.digest());
  }

  /**
   * Finds the message of a copy. Equal messages differ only by their places, a broker gives an id
   * to a message that has none, and a client that sends a retry by itself gives it a new time of
   * birth.
   */
  Optional<ProgramMessage> find(WireCopy copy) {
    WireMessage wire = copy.message();
    return Stream.of(
            List.of(copy.queue(), copy.offset(), wire.digest(), wire.bornMillis()),
            wire,
            new WireMessage(
                wire.topic(), "", wire.digest(), wire.keys(), wire.tag(), wire.bornMillis()),
            copy.retries() > 0 ? attemptsOf(wire) : wire)
        .map(known::get)
        .filter(Objects::nonNull)
        .findFirst();
  }

  private void decided(DecisionSeen decision) {
    ProgramMessage message = known.get(decision.id());
    if (message != null && message.dueNanos > decision.nanos() && !message.withdrawn) {
      message.withdrawn = !decision.commits();
      message.dueNanos = decision.commits() ? decision.nanos() : NEVER;
    }
  }

  private void fetched(FetchSeen fetch) {
    String reader = members.name(fetch.source(), fetch.group());
    fetches.computeIfAbsent(List.of(reader, fetch.queue()), _ -> new ArrayList<>()).add(fetch);
    for (WireCopy copy : fetch.copies()) {
      WireDelivery delivery = new WireDelivery(fetch, copy);
      find(copy)
          .ifPresent(
              message ->
                  message.deliveries.computeIfAbsent(reader, _ -> new ArrayList<>()).add(delivery));
      if (fetch.scanned() == null) {
        delivery.againNanos = after(fetch, fetch.invisibleMillis());
      } else {
        delivery.finished = !opened.endToEnd();
        uncommitted
            .computeIfAbsent(List.of(fetch.group(), copy.queue()), _ -> new TreeMap<>())
            .put(copy.offset(), delivery);
      }
      WireMessage wire = copy.message();
      copy.handles().forEach(handle -> byHandle.put(List.of(fetch.group(), handle), delivery));
      byHandle.put(List.of(fetch.group(), wire.id()), delivery);
      Stream.concat(
              Stream.concat(Stream.of(wire.keys().split(" ")), Stream.of(wire.keys(), wire.id()))
                  .map(LineSeen::digestOf),
              Stream.of(wire.digest()))
          .filter(any -> opened.endToEnd())
          .distinct()
          .forEach(name -> unprocessed.computeIfAbsent(name, _ -> new ArrayList<>()).add(delivery));
    }
  }

  private Optional<WireDelivery> held(String group, String handle) {
    return Optional.ofNullable(byHandle.get(List.of(group, handle)))
        .filter(one -> one.againNanos != NEVER);
  }

  private void acknowledged(WireDelivery delivery, AckSeen ack) {
    delivery.committedNanos = ack.nanos();
    delivery.againNanos = 0;
    delivery.finished |= !opened.endToEnd();
  }

  /** Follows {@code AbstractSendMessageProcessor.consumerSendMsgBack}. */
  private void sentBack(WireDelivery delivery, SendBackSeen back) {
    int retries = delivery.copy.retries();
    boolean dead = back.delayLevel() < 0 || retries >= back.maxRetries();

    delivery.againNanos =
        dead
            ? NEVER
            : after(back, delayMillis(back.delayLevel() == 0 ? 3 + retries : back.delayLevel()));
  }

  /** A line finishes one delivery to its instance, so messages with equal keys are counted. */
  private void processed(LineSeen line) {
    List<WireDelivery> named = unprocessed.getOrDefault(line.digest(), new ArrayList<>());
    named.removeIf(one -> one.finished);
    List<WireDelivery> fitting =
        named.stream()
            .filter(one -> line.group().isEmpty() || line.group().equals(one.fetch.group()))
            .filter(
                one ->
                    one.fetch.source().client().equals(line.client())
                        || NodeKind.PROXY.names(one.fetch.source().client()))
            .toList();
    if (!fitting.isEmpty()) {
      // Earlier connections may be those of a process that was killed.
      WireDelivery delivery =
          fitting.stream()
              .filter(one -> one.fetch.source().equals(fitting.getLast().fetch.source()))
              .findFirst()
              .orElseThrow();
      delivery.sharedLine =
          fitting.stream().anyMatch(one -> !one.copy.message().equals(delivery.copy.message()));
      ambiguous |=
          fitting.stream().anyMatch(one -> !one.fetch.group().equals(delivery.fetch.group()));
      delivery.finished = true;
      delivery.committedEarly = delivery.committedNanos < line.absentNanos();
    }
  }

  /** Returns the message of which a send is an attempt; a new message if it repeats none. */
  private ProgramMessage messageOf(SendSeen send, WireMessage wire, List<?> content, boolean half) {
    ProgramMessage message = wire.id().isEmpty() ? null : known.get(attemptsOf(wire));
    if (message == null && !half && !(wire.keys().isEmpty() && acknowledged.contains(content))) {
      message = known.get(content);
    }
    // A program that sends one object again and again sends many messages with one id. A library
    // repeats only a send that has failed, or for which it has waited in vain.
    if (message == null
        || send.mode() == SendMode.ONE_WAY
        || (message.acknowledged()
            && (message.answeredNanos() < send.nanos()
                || send.nanos() - message.send.nanos() < SECOND))) {
      message = new ProgramMessage(all.size() + 1, wire, send);
      all.add(message);
    }
    return message;
  }
}
