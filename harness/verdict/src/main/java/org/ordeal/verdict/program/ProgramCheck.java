package org.ordeal.verdict.program;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toMap;
import static org.ordeal.history.AnomalyKind.CONFLICTING_MEMBERS;
import static org.ordeal.history.AnomalyKind.DROPPED;
import static org.ordeal.verdict.program.WireEvent.SendMode.TRANSACTION;
import static org.ordeal.verdict.program.WireMessages.SECOND;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.explanation.FaultTimeline;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.FaultRecord;
import org.ordeal.history.LogOperations;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.text.Plurals;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.model.failure.UsageException;
import org.ordeal.verdict.program.ProgramResult.Covered;
import org.ordeal.verdict.program.ProgramResult.MessageFlow;
import org.ordeal.verdict.program.WireEvent.CheckRan;
import org.ordeal.verdict.program.WireEvent.ClientSeen;
import org.ordeal.verdict.program.WireEvent.InstanceEnded;
import org.ordeal.verdict.program.WireEvent.SameNameServer;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.TrafficUnread;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireMessages.ProgramMessage;

/**
 * {@code program}: finds the anomalies, gaps and figures of a user's program in one round, and
 * rules on none. A round answers for the messages that came due in it, and for the loss of older
 * messages that the previous reading had. For one thread.
 */
public final class ProgramCheck {
  /** A send is exposed to a fault that begins within this time. */
  static final long EXPOSED_NANOS = 2 * SECOND;

  /**
   * A fault. The program must have sent while it lasted, and been acknowledged after {@code
   * activeNanos}.
   */
  public record FaultSpan(String name, long fromNanos, long activeNanos, long toNanos) {
    private boolean exposes(ProgramMessage one) {
      return one.answeredNanos() >= fromNanos - EXPOSED_NANOS && one.send.nanos() <= toNanos;
    }
  }

  /**
   * The topics and consumer groups that are judged. Only in {@link #ALL} each topic needs a reader.
   */
  public record FlowScope(Predicate<String> topics, Predicate<String> groups) {
    public static final FlowScope ALL = new FlowScope(_ -> true, _ -> true);
  }

  final QueueReading previous;
  final QueueReading reading;
  final GroupMembers members;
  final WireMessages messages;
  final Map<ProgramMessage, WireCopy> stored;

  /** The messages that were acknowledged or delivered and are gone, in any round so far. */
  final Map<ProgramMessage, Anomaly> gone = new LinkedHashMap<>();

  /** The unfinished messages that have an anomaly or a gap already. */
  final Set<ProgramMessage> reported = new HashSet<>();

  final List<String> warnings = new ArrayList<>();
  final List<Long> openUntil = new ArrayList<>();
  final Set<Covered> covered = new TreeSet<>();
  long lastFaultNanos;
  long missing;
  boolean awaits;
  boolean lasts;

  private final Map<ProgramMessage, WireCopy> storedBefore;
  private final List<Anomaly> found = new ArrayList<>();
  private final Map<String, Integer> stories = new HashMap<>();
  private final Set<String> gaps = new LinkedHashSet<>();

  /**
   * Reads the events of a program up to a reading.
   *
   * @param nemesis the faults and roles, which may explain a loss
   */
  public ProgramCheck(
      List<WireEvent> events,
      QueueReading previous,
      QueueReading reading,
      List<NemesisOp> nemesis) {
    this.previous = previous;
    this.reading = reading;
    members = new GroupMembers(events, previous.cutoffNanos());
    messages = new WireMessages(events, members);
    stored = messages.in(reading);
    storedBefore = messages.in(previous);
    gaps.addAll(reading.problems());
    recent(TrafficUnread.class).forEach(one -> gaps.add(one.why()));
    WireHistory ledger = new WireHistory(nemesis, reading.endNanos());
    for (ProgramMessage one : messages.all) {
      if (one.dueNanos <= reading.cutoffNanos()) {
        ledger.send(one);
        ledger.read(LogOperations.ROUND_READ, one, storedBefore.get(one), previous.endNanos());
        ledger.read(LogOperations.FINAL_READ, one, stored.get(one), reading.endNanos());
      }
    }
    var byValue = messages.all.stream().collect(toMap(one -> one.value, one -> one));
    ledger.losses().forEach(loss -> gone.put(byValue.get(loss.details().message()), loss));
  }

  /** Checks a round of a stored run, counted from 0, from the files in the program's directory. */
  public static CheckResult of(
      Path directory, int round, History history, List<FaultRecord> faults) {
    try {
      QueueReading reading = QueueReading.read(directory, round);
      List<WireEvent> events = WireEvent.read(directory, reading.events());
      // The traffic went on during the user's check, and nobody has waited for its end.
      events.removeIf(one -> one.nanos() > reading.endNanos() && !(one instanceof CheckRan));
      List<FaultSpan> spans = new ArrayList<>();
      for (FaultRecord fault : faults) {
        long from = FaultTimeline.of(history).injectedNanos(fault);
        spans.add(new FaultSpan(fault.fault(), from, fault.lastNanos(), fault.lastNanos()));
      }
      QueueReading previous = QueueReading.read(directory, round - 1);
      ProgramCheck check = new ProgramCheck(events, previous, reading, history.events());
      return check.result(spans, FlowScope.ALL).with(check.found);
    } catch (IOException | UsageException unread) {
      String why = "The program's messages were not read: " + unread.getMessage();
      return CheckResult.unknown(ProgramResult.CHECK, why);
    }
  }

  /** Returns the anomalies that {@link #result} has found. */
  public List<Anomaly> found() {
    return found;
  }

  /** Returns whether {@link #result} has found missing work that may be done yet. */
  public boolean awaits() {
    return awaits;
  }

  /**
   * Returns when each message is due that {@link #result} has left open; the maximum for an
   * undecided transaction.
   */
  public List<Long> openUntil() {
    return openUntil;
  }

  /** Checks the round, which had these faults. To be called once. */
  public ProgramResult result(List<FaultSpan> faults, FlowScope scope) {
    if (!gaps.isEmpty()) { // Traffic went unseen, so no count would be right.
      return new ProgramResult(List.of(), List.of(), warnings, List.copyOf(gaps), covered, 0, true);
    }
    lastFaultNanos =
        faults.stream().mapToLong(FaultSpan::activeNanos).reduce(previous.cutoffNanos(), Math::max);
    members.conflicts.keySet().removeIf(scope.groups.negate());
    members.conflicts.forEach(
        (group, what) ->
            report(CONFLICTING_MEMBERS, null, group, "Members of " + group + " " + what));
    lasts |= !members.conflicts.isEmpty();
    var all = messages.all.stream().filter(one -> scope.topics.test(one.wire.topic())).toList();
    List<MessageFlow> flows = new ArrayList<>();
    new TreeMap<>(all.stream().collect(groupingBy(one -> one.wire.topic())))
        .forEach((topic, sent) -> flows.addAll(flows(topic, sent, faults, scope)));
    if (flows.stream().allMatch(flow -> flow.acknowledged() == 0)) {
      gap("No message of the program was acknowledged and due, so nothing was tested.");
    }
    members.readers.keySet().stream()
        .filter(one -> scope.equals(FlowScope.ALL))
        .filter(one -> !messages.demands.unread().contains(one.topic()))
        .filter(one -> flows.stream().noneMatch(flow -> flow.reader().equals(one.name())))
        .forEach(one -> gap("Nobody sends to " + one.topic() + ", so " + one.name() + " is idle."));
    faults.forEach(fault -> requireTraffic(fault, all));
    // Only these are known to move on: the C++ client was seen to dial the same server again.
    if (messages.events(SameNameServer.class).findAny().isPresent()
        && messages.events(ClientSeen.class).allMatch(one -> one.language().matches("Java|Go"))) {
      warnings.add("The program knows one NameServer only: give it all of NAMESRV_ADDR.");
    }
    new WorkRules(this, messages).check();
    var alike = found.stream().collect(groupingBy(one -> one.kind().id() + one.key()));
    // Few examples are stored: let each topic have one.
    var first = alike.values().stream().map(List::getFirst).toList();
    found.sort(Comparator.comparing(one -> !first.contains(one)));
    var own = alike.values().stream().filter(same -> same.getFirst().kind().isOfProgram());
    List<String> examples = own.map(Anomaly::summarize).sorted().toList();
    return new ProgramResult(flows, examples, warnings, List.copyOf(gaps), covered, missing, lasts);
  }

  /** Returns the events of a type since the previous round. */
  <T extends WireEvent> Stream<T> recent(Class<T> type) {
    return messages.events(type).filter(one -> one.nanos() > previous.cutoffNanos());
  }

  boolean isInRound(long nanos) {
    return previous.cutoffNanos() < nanos && nanos <= reading.cutoffNanos();
  }

  /** Returns whether the round must see the end of work that began at a time. */
  boolean mustEnd(long nanos) {
    return previous.begunNanos() < nanos && nanos <= reading.begunNanos();
  }

  void cover(Covered part, boolean seen) {
    if (seen) {
      covered.add(part);
    }
  }

  void gap(String why) {
    gaps.add(why);
  }

  /**
   * Counts missing work, and returns whether it is overdue: work that may be done yet needs the
   * whole wait.
   */
  boolean isOverdue(boolean mayCome) {
    missing++;
    awaits |= mayCome;
    if (mayCome && !reading.settled()) {
      gap("The wait ended early: the missing work may be done yet.");
    }
    return !mayCome || reading.settled();
  }

  /** Reports an anomaly of a topic or group, with the story of a key unless that is null. */
  void report(AnomalyKind kind, @Nullable String key, @Nullable String subject, String what) {
    AnomalyDetails details = key == null ? AnomalyDetails.NONE : AnomalyDetails.of(key);
    report(new Anomaly(kind, subject, what, List.of(), details), key);
  }

  /** Only the examples that are stored get a story: each costs a search of the output. */
  void report(Anomaly one, @Nullable String key) {
    boolean told = stories.merge(one.kind().id() + one.key(), 1, Integer::sum) <= CheckResult.KEPT;
    var story = told && key != null ? WireHistory.story(messages, key) : one.operations();
    Anomaly whole = new Anomaly(one.kind(), one.key(), one.summary(), story, one.details());
    found.add(whole.explainedBy(one.explanation()));
  }

  private void requireTraffic(FaultSpan fault, List<ProgramMessage> all) {
    var exposed = all.stream().filter(fault::exposes).map(ProgramMessage::producer);
    Set<String> silent = exposed.collect(toCollection(TreeSet::new));
    if (silent.isEmpty()) {
      gap("The program sent nothing during '%s' or in the 2 s before.".formatted(fault.name));
    }
    // A failed send may have ended its producer before the fault.
    var last = all.stream().collect(toMap(ProgramMessage::producer, one -> one, (_, next) -> next));
    last.values().removeIf(one -> one.acknowledged() || !isInRound(one.failedNanos));
    silent.addAll(last.keySet());
    all.stream()
        .filter(one -> one.send.nanos() > fault.activeNanos)
        .filter(one -> one.acknowledged() || one.send.mode() == SendMode.ONE_WAY)
        .forEach(one -> silent.remove(one.producer()));
    silent.forEach(to -> gap("No send to %s succeeded after '%s'.".formatted(to, fault.name)));
  }

  private List<MessageFlow> flows(
      String topic, List<ProgramMessage> sent, List<FaultSpan> faults, FlowScope scope) {
    Predicate<ProgramMessage> went = one -> storedBefore.containsKey(one) && gone.containsKey(one);
    var acknowledged = sent.stream().filter(ProgramMessage::acknowledged);
    var due = acknowledged.filter(went.or(one -> isInRound(one.dueNanos))).toList();
    var lost = due.stream().filter(gone::containsKey).toList();
    for (ProgramMessage one : lost) {
      // A timer may be late, and a broker asks again for a commit that got lost.
      boolean overdue = isOverdue(one.offset < 0 && !went.test(one));
      if (overdue && one.withdrawn && one.deliveries.isEmpty()) {
        report(DROPPED, one.key(), topic, one.key() + " was committed, and then rolled back.");
      } else if (overdue) {
        report(Objects.requireNonNull(gone.get(one)), one.key());
      }
    }
    // Accepted keys show which failed sends did harm.
    boolean followed = sent.stream().anyMatch(one -> one.accepted != null);
    warnOfSends(topic, sent.stream().filter(one -> !followed || one.accepted != null).toList());
    cover(Covered.FAILED_SEND, sent.stream().anyMatch(one -> isInRound(one.failedNanos)));
    Object count = lost.isEmpty() ? "none" : lost.size();
    boolean hit = faults.stream().allMatch(fault -> sent.stream().anyMatch(fault::exposes));
    String idle = hit ? "" : "; this topic was idle during the fault";
    var lines = List.of("%s of %d acknowledged messages lost%s".formatted(count, due.size(), idle));
    var alone = new MessageFlow(topic + ", no consumer", "", due.size(), lost.size(), 0, 0, lines);
    List<ReaderRules> readers =
        members.readers.keySet().stream()
            .filter(one -> one.topic().equals(topic) && scope.groups.test(one.group()))
            .map(reader -> new ReaderRules(this, reader, sent))
            .toList();
    if (scope.equals(FlowScope.ALL) && !messages.demands.unread().contains(topic)) {
      requireReaders(topic, due, readers);
    }
    if (!readers.isEmpty()) {
      return readers.stream().map(reader -> reader.check(alone)).toList();
    }
    requireClosed(topic, "", sent.stream().filter(one -> !stored.containsKey(one)));
    return List.of(alone);
  }

  /** A message that every filter leaves out has no reader either. */
  private void requireReaders(String topic, List<ProgramMessage> due, List<ReaderRules> readers) {
    var unread = due.stream().filter(one -> stored.containsKey(one) && one.deliveries.isEmpty());
    var unwanted = unread.filter(one -> readers.stream().noneMatch(reader -> reader.wants(one)));
    var tagged = unwanted.map(one -> "the tag '%s' of %s".formatted(one.wire.tag(), topic));
    (readers.isEmpty() ? Optional.of(topic) : tagged.findFirst())
        .map("Nobody reads %s. Start its consumer, or list the topic as unread."::formatted)
        .ifPresent(this::gap);
  }

  private void warnOfSends(String topic, List<ProgramMessage> sent) {
    var own = sent.stream().filter(one -> isInRound(one.send.nanos() + EXPOSED_NANOS));
    // A failed half message begins no transaction, and a killed sender can repeat nothing.
    var ends = new TreeSet<>(recent(InstanceEnded.class).map(WireEvent::nanos).toList());
    var alive = own.filter(m -> ends.subSet(m.send.nanos(), m.send.nanos() + SECOND).isEmpty());
    var failed = alive.filter(one -> !one.acknowledged() && one.send.mode() != TRANSACTION);
    for (var same : failed.collect(groupingBy(ProgramCheck::risk)).entrySet()) {
      long absent = same.getValue().stream().filter(one -> !stored.containsKey(one)).count();
      String some = "%d of the sends (%d not stored) ".formatted(same.getValue().size(), absent);
      warnings.add(topic + ": at least " + some + same.getKey());
    }
  }

  private static String risk(ProgramMessage one) {
    if (one.answer != null) {
      return "got an answer weaker than SEND_OK, and no error. Check the status, and send again.";
    }
    return one.send.mode() == SendMode.ONE_WAY
        ? "were one-way. Send synchronously or with a callback, and repeat what fails."
        : "failed and were not repeated. More may have failed inside the client: see --accepted.";
  }

  /** A message that a broker still holds back may be lost, and no later round may come to tell. */
  void requireClosed(String topic, String reader, Stream<ProgramMessage> unfinished) {
    Predicate<ProgramMessage> promised = m -> m.accepted != null && mustEnd(m.accepted.nanos());
    List<ProgramMessage> open =
        unfinished
            .filter(one -> one.acknowledged() && !one.withdrawn)
            .filter(promised.or(one -> mustEnd(one.answeredNanos())))
            .filter(one -> one.dueFor(reader) > reading.cutoffNanos())
            .toList();
    reported.addAll(open);
    open.forEach(one -> openUntil.add(one.dueFor(reader)));
    if (!open.isEmpty()) {
      String some = Plurals.counted(open.size(), "message");
      gap(topic + ": the delay, transaction or retry of " + some + " outlasts --recovery.");
    }
  }
}
