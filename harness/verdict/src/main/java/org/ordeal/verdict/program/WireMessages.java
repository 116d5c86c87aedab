package org.ordeal.verdict.program;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.NodeKind;
import org.ordeal.verdict.program.WireEvent.AcceptSeen;
import org.ordeal.verdict.program.WireEvent.AckSeen;
import org.ordeal.verdict.program.WireEvent.CommitSeen;
import org.ordeal.verdict.program.WireEvent.DecisionSeen;
import org.ordeal.verdict.program.WireEvent.DemandsMade;
import org.ordeal.verdict.program.WireEvent.FailureSeen;
import org.ordeal.verdict.program.WireEvent.FetchSeen;
import org.ordeal.verdict.program.WireEvent.HideSeen;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.verdict.program.WireEvent.SendBackSeen;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.SendSeen;
import org.ordeal.verdict.program.WireEvent.SendStored;
import org.ordeal.verdict.program.WireEvent.TapOpened;
import org.ordeal.verdict.program.WireEvent.TrafficUnread;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireEvent.WireMessage;
import org.ordeal.verdict.program.WireEvent.WireSource;

/**
 * The messages of a program: when each was sent, acknowledged and due, and what each reader did
 * with it. Times are nanoseconds since the start of the cluster. For one thread.
 */
final class WireMessages {
  static final long NEVER = Long.MAX_VALUE;
  static final long SECOND = 1_000_000_000L;

  /** One message, however often the client library has tried to send it. */
  static final class ProgramMessage {
    /** From 1, in the order of the first attempts. */
    final int number;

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

    /**
     * By when an attempt had gone without {@code SEND_OK} for so long that a client may give up.
     */
    long failedNanos = NEVER;

    /** The first line that accepts it. */
    @Nullable AcceptSeen accepted;

    /** By the name of the reader. */
    final Map<String, List<WireDelivery>> deliveries = new HashMap<>(2);

    ProgramMessage(int number, WireMessage wire, SendSeen send) {
      this.number = number;
      this.wire = wire;
      this.send = send;
      value = "%s (message %d)".formatted(key(), number);
    }

    /** Returns its name for people, by which {@link WireMessages#named} finds it. */
    String key() {
      return !wire.keys().isEmpty() ? wire.keys() : wire.id().isEmpty() ? "#" + number : wire.id();
    }

    boolean wasAt(String queue, long at) {
      return (offset == at && answer != null && answer.queue().equals(queue))
          || allDeliveries()
              .anyMatch(one -> one.copy.offset() == at && one.copy.queue().equals(queue));
    }

    String producer() {
      return send.source().producerOf(wire.topic());
    }

    /** Returns the least time from the answer to the line by which its own sender accepted it. */
    LongStream lagOfLine() {
      return Stream.ofNullable(accepted)
          .filter(line -> line.client().equals(send.source().client()))
          .mapToLong(line -> line.absentNanos() - answeredNanos());
    }

    Stream<WireDelivery> allDeliveries() {
      return deliveries.values().stream().flatMap(List::stream);
    }

    boolean isFinished() {
      return allDeliveries().anyMatch(one -> one.finished);
    }

    boolean isDead() {
      return deliveries.keySet().stream().anyMatch(one -> isDead(one) && !finishedBy(one));
    }

    boolean isDead(String reader) {
      return to(reader).stream().anyMatch(one -> one.againNanos == NEVER);
    }

    /** Returns whether it came again though the reader had asked for no retry. */
    boolean isRepeated(String reader) {
      return to(reader).stream().filter(one -> one.finished || one.againNanos == 0).count() > 1;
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

    /** Whether a line names it; without such lines, whether it was committed and not sent back. */
    boolean finished;

    /** True if the line that names it fits another message too. */
    boolean sharedLine;

    boolean committedEarly;
    long committedNanos = NEVER;
    long processedNanos = NEVER;
    long failedNanos = NEVER;

    /** When the broker owes it again; 0 if it does not. */
    long againNanos;

    WireDelivery(FetchSeen fetch, WireCopy copy) {
      this.fetch = fetch;
      this.copy = copy;
    }

    /** Returns whether the reader has told the broker that it needs the message no more. */
    boolean isReleased() {
      return againNanos == 0 && committedNanos != NEVER;
    }
  }

  /** A line of the output, and the message that it has finished. */
  record FinishedWork(LineSeen line, ProgramMessage message) {}

  final TapOpened opened;
  final List<ProgramMessage> all = new ArrayList<>();

  /** By reader and queue, in order. */
  final Map<List<String>, List<FetchSeen>> fetches = new HashMap<>();

  /** By reader, in order. */
  final Map<String, List<FinishedWork>> work = new HashMap<>();

  final DemandsMade demands;

  /** By type. Also has a {@link TrafficUnread} for what shows that the record is incomplete. */
  private final Map<Class<?>, List<WireEvent>> byType;

  /** By the digests of keys, id and body. */
  private final Map<Integer, List<ProgramMessage>> byName = new HashMap<>();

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
    byType = events.stream().collect(groupingBy(WireEvent::getClass));
    demands =
        events(DemandsMade.class).findAny().orElse(new DemandsMade(0, false, false, List.of()));
    // A delivery may overtake the answer to its send.
    Map<List<?>, SendStored> answers = new HashMap<>();
    events(SendStored.class).forEach(one -> answers.put(List.of(one.source(), one.opaque()), one));
    for (WireEvent event : events) {
      switch (event) {
        case SendSeen send -> sent(send, answers.get(List.of(send.source(), send.opaque())));
        case DecisionSeen decision -> decided(decision);
        case FetchSeen fetch -> fetched(fetch);
        case LineSeen line -> processed(line);
        case CommitSeen commit -> {
          var passed = uncommitted(commit.group(), commit.queue()).headMap(commit.offset());
          passed.values().forEach(one -> committed(one, commit));
          passed.clear();
        }
        case AckSeen ack -> held(ack.group(), ack.handle()).ifPresent(one -> committed(one, ack));
        case HideSeen hide ->
            held(hide.group(), hide.handle())
                .ifPresent(one -> one.againNanos = after(hide, hide.invisibleMillis()));
        case FailureSeen failure ->
            held(failure.group(), failure.handle()).ifPresent(one -> failed(one, failure));
        case SendBackSeen back ->
            held(back.group(), back.handle()).ifPresent(one -> sentBack(one, back));
        default -> {} // It moves no message.
      }
    }
    for (AcceptSeen line : events(AcceptSeen.class).toList().reversed()) {
      named(line.key()).forEach(one -> one.accepted = line);
    }
  }

  <T extends WireEvent> Stream<T> events(Class<T> type) {
    return byType.getOrDefault(type, List.of()).stream().map(type::cast);
  }

  private void unseen(long nanos, String why) {
    var unread = byType.computeIfAbsent(TrafficUnread.class, _ -> new ArrayList<>());
    unread.add(new TrafficUnread(nanos, why));
  }

  /** Returns the messages that have a text as their key, id or body, in order. */
  List<ProgramMessage> named(String key) {
    return named(LineSeen.digestOf(key));
  }

  List<ProgramMessage> named(int digest) {
    return byName.getOrDefault(digest, List.of());
  }

  private static Stream<Integer> digests(WireMessage wire, String key) {
    var texts = Stream.concat(Stream.of(wire.keys().split(" ")), Stream.of(key, wire.id()));
    return Stream.concat(texts.map(LineSeen::digestOf), Stream.of(wire.digest())).distinct();
  }

  /** Returns the messages that a reading has found. */
  Map<ProgramMessage, WireCopy> in(QueueReading reading) {
    Map<ProgramMessage, WireCopy> stored = new HashMap<>();
    for (WireCopy copy : reading.copies()) {
      Optional<ProgramMessage> sent = find(copy);
      sent.ifPresent(one -> stored.put(one, copy));
      if (sent.isEmpty() && copy.message().bornMillis() >= opened.millis()) {
        String why = " has messages whose sends Ordeal did not see. Clients must use NAMESRV_ADDR.";
        unseen(reading.cutoffNanos(), "The topic " + copy.message().topic() + why);
      }
    }
    return stored;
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
      List<?> content = List.of(contentOf(wire), send.source().client());
      ProgramMessage message = messageOf(send, wire, content, half);
      if (!message.acknowledged() && (answer != null || message.answer == null)) {
        message.send = send;
        message.answer = answer;
        message.withdrawn = false;
        message.offset = answer == null || half || delay > 0 ? -1 : answer.offset() + i;
        message.dueNanos = half ? NEVER : after(answer == null ? send : answer, delay);
      }
      message.failedNanos = Math.min(message.failedNanos, failedNanos(send, answer));
      index(message, wire);
      if (message.acknowledged()) {
        acknowledged.add(content);
      }
      for (Object form : List.of(wire, content, attemptsOf(wire), wire.id())) {
        known.put(form, message);
      }
      if (answer != null && message.offset >= 0) {
        var place = List.of(answer.queue(), answer.offset() + i, wire.digest(), wire.bornMillis());
        known.put(place, message);
      }
    }
  }

  /** A send that the program repeats has a new id. */
  private void index(ProgramMessage message, WireMessage attempt) {
    digests(attempt, message.key())
        .map(name -> byName.computeIfAbsent(name, _ -> new ArrayList<>(1)))
        .filter(same -> same.isEmpty() || same.getLast().number < message.number)
        .forEach(same -> same.add(message));
  }

  private static long failedNanos(SendSeen send, @Nullable SendStored answer) {
    long timeout = send.nanos() + ProgramCheck.EXPOSED_NANOS;
    boolean failed = answer == null || answer.weaker() || answer.nanos() > timeout;
    return failed && send.mode() != SendMode.ONE_WAY ? timeout : NEVER;
  }

  static List<?> contentOf(WireMessage wire) {
    return List.of(wire.topic(), wire.keys(), wire.tag(), wire.digest());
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
    } else if (message != null) {
      message.withdrawn |= !decision.commits(); // It stays due: its commit was a promise.
    }
  }

  private void fetched(FetchSeen fetch) {
    String reader = members.name(fetch.source(), fetch.group());
    fetches.computeIfAbsent(List.of(reader, fetch.queue()), _ -> new ArrayList<>()).add(fetch);
    for (WireCopy copy : fetch.copies()) {
      WireDelivery delivery = new WireDelivery(fetch, copy);
      Optional<ProgramMessage> sent = find(copy);
      var before = sent.map(one -> one.deliveries.computeIfAbsent(reader, _ -> new ArrayList<>()));
      before.ifPresent(earlier -> earlier.add(delivery));
      // A rollback may get lost, and the checker commit.
      sent.filter(one -> one.dueNanos == NEVER).ifPresent(one -> one.dueNanos = fetch.nanos());
      if (fetch.scanned() == null) {
        delivery.againNanos = after(fetch, fetch.invisibleMillis());
      } else {
        if (copy.queue().startsWith("%RETRY%")
            && before.isPresent()
            && before.get().stream().allMatch(one -> one.failedNanos == NEVER)) {
          unseen(fetch.nanos(), reader + " asks for its retries past Ordeal's links.");
        }
        uncommitted(fetch.group(), copy.queue()).put(copy.offset(), delivery);
      }
      WireMessage wire = copy.message();
      copy.handles().forEach(handle -> byHandle.put(List.of(fetch.group(), handle), delivery));
      byHandle.put(List.of(fetch.group(), wire.id()), delivery);
      digests(wire, wire.keys())
          .filter(any -> opened.endToEnd())
          .forEach(name -> unprocessed.computeIfAbsent(name, _ -> new ArrayList<>()).add(delivery));
    }
  }

  private NavigableMap<Long, WireDelivery> uncommitted(String group, String queue) {
    return uncommitted.computeIfAbsent(List.of(group, queue), _ -> new TreeMap<>());
  }

  private Optional<WireDelivery> held(String group, String handle) {
    return Optional.ofNullable(byHandle.get(List.of(group, handle)))
        .filter(one -> one.againNanos != NEVER);
  }

  private void committed(WireDelivery delivery, WireEvent commit) {
    delivery.committedNanos = commit.nanos();
    delivery.againNanos = commit instanceof AckSeen ? 0 : delivery.againNanos;
    delivery.finished |= !opened.endToEnd() && delivery.failedNanos == NEVER;
  }

  private void failed(WireDelivery delivery, FailureSeen failure) {
    delivery.failedNanos = failure.nanos();
    delivery.finished &= opened.endToEnd();
  }

  /** Follows {@code AbstractSendMessageProcessor.consumerSendMsgBack}. */
  private void sentBack(WireDelivery delivery, SendBackSeen back) {
    int retries = delivery.copy.retries();
    boolean dead = back.delayLevel() < 0 || retries >= back.maxRetries();

    int level = back.delayLevel() == 0 ? 3 + retries : back.delayLevel();
    delivery.againNanos = dead ? NEVER : after(back, delayMillis(level));
  }

  /** A line finishes one delivery to its instance, so messages with equal keys are counted. */
  private void processed(LineSeen line) {
    List<WireDelivery> named = unprocessed.getOrDefault(line.digest(), new ArrayList<>());
    named.removeIf(one -> one.finished);
    Predicate<String> own = client -> client.equals(line.client()) || NodeKind.PROXY.names(client);
    List<WireDelivery> fitting =
        named.stream()
            .filter(one -> line.group().isEmpty() || line.group().equals(one.fetch.group()))
            .filter(one -> own.test(one.fetch.source().client()))
            .toList();
    if (!fitting.isEmpty()) {
      // Earlier connections may be those of a process that was killed.
      WireSource newest = fitting.getLast().fetch.source();
      var ofNewest = fitting.stream().filter(one -> one.fetch.source().equals(newest));
      WireDelivery delivery = ofNewest.findFirst().orElseThrow();
      delivery.sharedLine =
          fitting.stream().anyMatch(one -> !one.copy.message().equals(delivery.copy.message()));
      if (fitting.stream().anyMatch(one -> !one.fetch.group().equals(delivery.fetch.group()))) {
        unseen(line.nanos(), "A line fits several groups: --processed needs (?<group>...).");
      }
      String reader = members.name(delivery.fetch.source(), delivery.fetch.group());
      var done = work.computeIfAbsent(reader, _ -> new ArrayList<>());
      find(delivery.copy).ifPresent(one -> done.add(new FinishedWork(line, one)));
      delivery.processedNanos = line.nanos();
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
