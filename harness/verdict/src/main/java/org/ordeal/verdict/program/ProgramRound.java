package org.ordeal.verdict.program;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;
import static org.ordeal.verdict.program.WireMessages.NEVER;
import static org.ordeal.verdict.program.WireMessages.SECOND;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.checks.CheckBudget;
import org.ordeal.checks.delivery.GroupsCheck;
import org.ordeal.checks.delivery.GroupsCheck.GroupCounts;
import org.ordeal.checks.delivery.LedgerCheck;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.CheckResult;
import org.ordeal.history.LogOperations;
import org.ordeal.history.NodeKind;
import org.ordeal.history.Operation;
import org.ordeal.history.Verdict;
import org.ordeal.history.text.Plurals;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.verdict.program.GroupMembers.TopicReader;
import org.ordeal.verdict.program.Mistake.NamedMistake;
import org.ordeal.verdict.program.ProgramResult.MessageFlow;
import org.ordeal.verdict.program.WireEvent.ClientSeen;
import org.ordeal.verdict.program.WireEvent.FetchSeen;
import org.ordeal.verdict.program.WireEvent.MemberSeen;
import org.ordeal.verdict.program.WireEvent.SameNameServer;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.TrafficUnread;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireEvent.WireSource;
import org.ordeal.verdict.program.WireMessages.ProgramMessage;
import org.ordeal.verdict.program.WireMessages.WireDelivery;

/**
 * One round of a user's program. Selects the messages that the round answers for, gives them to the
 * checks {@code ledger} and {@code deliveries}, and names the {@link Mistake}s behind what those
 * find. A round answers for the messages that came due in it, and for the loss of older messages
 * that the previous reading had. For one use, by one thread.
 */
public final class ProgramRound {
  /** A send is exposed to a fault that begins within this time. */
  private static final long EXPOSED_NANOS = 2 * SECOND;

  /**
   * A fault. The program must have sent while it lasted, and been acknowledged after {@code
   * activeNanos}.
   */
  public record FaultSpan(String name, long fromNanos, long activeNanos, long toNanos) {
    private boolean missed(List<ProgramMessage> sent) {
      return sent.stream()
          .noneMatch(
              one ->
                  one.answeredNanos() >= fromNanos - EXPOSED_NANOS && one.send.nanos() <= toNanos);
    }
  }

  /** The topics and consumer groups that are judged. */
  public record FlowScope(Predicate<String> topics, Predicate<String> groups) {
    public static final FlowScope ALL = new FlowScope(_ -> true, _ -> true);
  }

  private final QueueReading previous;
  private final QueueReading reading;
  private final List<Operation> nemesis;
  private final Function<CheckResult, Verdict> judge;
  private final GroupMembers members;
  private final WireMessages messages;
  private final Map<ProgramMessage, WireCopy> stored = new HashMap<>();
  private final Map<ProgramMessage, WireCopy> storedBefore = new HashMap<>();
  private final Map<WireSource, String> languages = new HashMap<>();
  private final Map<List<?>, NamedMistake> mistakes = new LinkedHashMap<>();
  private final Set<String> unknown = new LinkedHashSet<>();
  private boolean complete;
  private boolean awaits;
  private boolean awaitsRebalance;

  /** The readers that lack a message, and have got no later message of its queue. */
  private final Set<String> behind = new HashSet<>();

  private final List<Long> openUntil = new ArrayList<>();
  private long lastFaultNanos;

  /**
   * Reads the events of a program up to a reading.
   *
   * @param nemesis the faults and roles so far
   * @param judge rules on a check that has found missing messages
   */
  public ProgramRound(
      List<WireEvent> events,
      QueueReading previous,
      QueueReading reading,
      List<Operation> nemesis,
      Function<CheckResult, Verdict> judge) {
    this.previous = previous;
    this.reading = reading;
    this.nemesis = nemesis;
    this.judge = judge;
    members = new GroupMembers(events, previous.cutoffNanos());
    messages = new WireMessages(events, members);
    unknown.addAll(reading.problems());
    for (WireEvent event : events) {
      if (event instanceof TrafficUnread unread && unread.nanos() > previous.cutoffNanos()) {
        unknown.add(unread.why());
      } else if (event instanceof ClientSeen client) {
        languages.put(client.source(), client.language());
      } else if (event instanceof SameNameServer
          && List.of("Java", "Go").containsAll(languages.values())) {
        // Only these are known to move on: the C++ client was seen to dial the same server again.

        name(Mistake.SINGLE_NAME_SERVER.of(""));
      }
    }
    previous
        .copies()
        .forEach(copy -> messages.find(copy).ifPresent(one -> storedBefore.put(one, copy)));
    for (WireCopy copy : reading.copies()) {
      Optional<ProgramMessage> sent = messages.find(copy);
      sent.ifPresent(one -> stored.put(one, copy));
      if (sent.isEmpty() && copy.message().bornMillis() >= messages.opened.millis()) {
        unknown.add(
            "The topic %s was not checked: it has messages whose sends Ordeal did not see. Clients must use NAMESRV_ADDR."
                .formatted(copy.message().topic()));
      }
    }
    if (messages.ambiguous) {
      unknown.add(
          "A line of the output fits the messages of several groups: give --processed the parts (?<group>...) and (?<key>...).");
    }
    complete = unknown.isEmpty();
  }

  /** Returns whether {@link #result} has found missing messages that may come yet. */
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

  /** Returns whether {@link #result} has found a queue that a group has stopped consuming. */
  public boolean awaitsRebalance() {
    return awaitsRebalance;
  }

  /** Judges the round, which had these faults. */
  public ProgramResult result(List<FaultSpan> faults, FlowScope scope) {
    lastFaultNanos =
        faults.stream().mapToLong(FaultSpan::activeNanos).reduce(previous.cutoffNanos(), Math::max);
    members.mistakes.stream().filter(one -> scope.groups.test(one.subject())).forEach(this::name);
    Map<String, List<ProgramMessage>> topics =
        new TreeMap<>(messages.all.stream().collect(groupingBy(one -> one.wire.topic())));
    topics.keySet().removeIf(scope.topics.negate());
    List<MessageFlow> flows = new ArrayList<>();
    topics.forEach(
        (topic, sent) -> {
          CheckResult ledger = ledger(topic, sent);
          nameSendMistakes(topic, sent);
          List<TopicReader> readers =
              members.readers.keySet().stream()
                  .filter(one -> one.topic().equals(topic) && scope.groups.test(one.group()))
                  .sorted(Comparator.comparing(TopicReader::name))
                  .toList();
          readers.forEach(reader -> flows.add(flow(topic, reader, sent, ledger, faults)));
          if (readers.isEmpty()) {
            flows.add(flow(topic, null, sent, ledger, faults));
          }
        });
    if (flows.stream().allMatch(flow -> flow.acknowledged() == 0)) {
      unknown.add("No message of the program was acknowledged and due, so nothing was tested.");
    } else {
      faults.forEach(fault -> requireTraffic(fault, topics));
    }
    List<String> subscribed =
        members.readers.keySet().stream()
            .filter(one -> scope.groups.test(one.group()))
            .map(TopicReader::topic)
            .distinct()
            .toList();
    if ((messages.opened.endToEnd() || !subscribed.isEmpty())
        && subscribed.stream().noneMatch(topics::containsKey)) {
      unknown.add(
          "No consumer was tested: the program sends to %s, and subscribes to %s."
              .formatted(topics.keySet(), subscribed));
    }
    return new ProgramResult(
        flows,
        List.copyOf(mistakes.values()),
        List.copyOf(unknown),
        !complete || mistakes.values().stream().anyMatch(one -> one.kind().lasts()));
  }

  private void name(NamedMistake mistake) {
    mistakes.putIfAbsent(List.of(mistake.kind(), mistake.subject()), mistake);
  }

  private boolean isInRound(long nanos) {
    return previous.cutoffNanos() < nanos && nanos <= reading.cutoffNanos();
  }

  private void requireTraffic(FaultSpan fault, Map<String, List<ProgramMessage>> topics) {
    Map<String, List<ProgramMessage>> exposed =
        new TreeMap<>(
            topics.values().stream()
                .flatMap(List::stream)
                .collect(groupingBy(one -> one.send.source().producerOf(one.wire.topic()))));
    exposed.values().removeIf(fault::missed);
    if (exposed.isEmpty()) {
      unknown.add(
          "The program sent nothing during '%s' or in the 2 s before, so that fault tested nothing."
              .formatted(fault.name));
    }
    exposed.forEach(
        (topic, sent) -> {
          if (sent.stream()
              .noneMatch(
                  one ->
                      one.send.nanos() > fault.activeNanos
                          && (one.acknowledged() || one.send.mode() == SendMode.ONE_WAY))) {
            unknown.add(
                "No send to %s was acknowledged after '%s', so the program was not seen to get through it."
                    .formatted(topic, fault.name));
          }
        });
  }

  private CheckResult ledger(String topic, List<ProgramMessage> sent) {
    WireHistory history = new WireHistory(nemesis);
    for (ProgramMessage one : sent) {
      if (one.acknowledged()
          && (isInRound(one.dueNanos)
              || (storedBefore.containsKey(one) && !stored.containsKey(one)))) {
        history.send(one);
        history.read(LogOperations.ROUND_READ, one, storedBefore.get(one), previous.endNanos());
        history.read(LogOperations.FINAL_READ, one, stored.get(one), reading.endNanos());
        // A timer may be late, and a broker asks again for a commit that got lost.
        awaits |= one.offset < 0 && !stored.containsKey(one) && !storedBefore.containsKey(one);
      }
    }
    return new LedgerCheck().judge(history.end(topic, reading.endNanos()), CheckBudget.standard());
  }

  private void nameSendMistakes(String topic, List<ProgramMessage> sent) {
    List<ProgramMessage> due =
        sent.stream().filter(one -> one.dueNanos <= reading.cutoffNanos()).toList();
    List<ProgramMessage> oneWay =
        due.stream().filter(one -> one.send.mode() == SendMode.ONE_WAY).toList();
    if (!oneWay.isEmpty()) {
      name(Mistake.ONE_WAY.of(topic, unstored(oneWay.stream()), oneWay.size()));
    }
    List<ProgramMessage> weak =
        due.stream().filter(one -> one.answer != null && !one.acknowledged()).toList();
    if (!weak.isEmpty()) {
      name(Mistake.WEAK_ANSWER.of(topic, weak.size(), unstored(weak.stream())));
    }
  }

  private long unstored(Stream<ProgramMessage> sent) {
    return sent.filter(one -> !stored.containsKey(one)).count();
  }

  /** Rules on missing messages. Nothing is missing for certain if something went unseen. */
  private Verdict rule(CheckResult check) {
    if (check.found().isEmpty()) {
      return Verdict.PASS;
    }
    return complete && (reading.settled() || !awaits)
        ? judge.apply(check.withInconclusive(null))
        : Verdict.UNKNOWN;
  }

  private static String describe(Verdict ruled, CheckResult check) {
    return switch (ruled) {
      case PASS -> ", as these settings permit";
      case UNKNOWN -> ", as far as is known";
      case FAIL ->
          check.anomalies().stream()
              .limit(1)
              .map(one -> ", such as " + one.details().message())
              .collect(joining());
    };
  }

  private MessageFlow flow(
      String topic,
      @Nullable TopicReader reader,
      List<ProgramMessage> sent,
      CheckResult ledger,
      List<FaultSpan> faults) {
    long lost = ledger.count(AnomalyKind.LOST);
    Verdict verdict = rule(ledger);
    List<String> lines = new ArrayList<>();
    lines.add(
        lost > 0
            ? "%d of %d acknowledged messages lost%s"
                .formatted(lost, ledger.operations(), describe(verdict, ledger))
            : ledger.operations() == 0
                ? "not tested: no message was acknowledged and due"
                : "none of %d acknowledged messages lost".formatted(ledger.operations()));
    if (ledger.operations() > 0 && faults.stream().anyMatch(fault -> fault.missed(sent))) {
      lines.add("this topic was idle during the fault");
    }
    GroupCounts counts = new GroupCounts(0, 0, 0);
    String name = reader == null ? "" : reader.name();
    if (reader != null) {
      History history = deliveries(reader, sent);
      counts =
          new GroupCounts(
              0, count(history, 0).missed(), count(history, previous.cutoffNanos()).repeated());
      CheckResult check = new GroupsCheck().judge(history, CheckBudget.standard());
      check = check.withFound(check.found().stream().filter(ProgramRound::isMiss).toList());
      Verdict ruled = ruleOnMisses(reader, sent, check, counts.missed());
      // What a group skips at reused offsets follows from a loss, and has no ruling of its own.
      String why =
          ruled == Verdict.PASS && (isAtFault(reader) || verdict != Verdict.PASS)
              ? ""
              : describe(ruled, check);
      boolean endToEnd = messages.opened.endToEnd();
      String missed = name + (endToEnd ? " did not process " : " skipped ");
      add(lines, counts.missed(), n -> missed + Plurals.counted(n, "stored message") + why);
      String verb = endToEnd ? " processed" : " delivered";
      add(lines, counts.repeated(), n -> n + verb + " twice: the consumer must be idempotent");
      verdict = verdict.and(ruled);
    }

    describeRest(topic, name, sent, lines);
    String title = title(topic, reader, sent);
    return new MessageFlow(
        title, name, verdict, ledger.operations(), lost, counts.missed(), counts.repeated(), lines);
  }

  private static boolean isMiss(Anomaly one) {
    return one.kind() == AnomalyKind.NEVER_DELIVERED
        || (one.kind() == AnomalyKind.SKIPPED && one.details().otherMessage() == null);
  }

  private boolean isAtFault(TopicReader reader) {
    return mistakes.values().stream()
        .anyMatch(
            one ->
                one.kind().fails()
                    && List.of(reader.name(), reader.group()).contains(one.subject()));
  }

  private Verdict ruleOnMisses(
      TopicReader reader, List<ProgramMessage> sent, CheckResult check, long missed) {
    Verdict ruled = rule(check);
    if (missed > check.found().size()
        && sent.stream()
            .filter(one -> one.acknowledged() && one.dueNanos <= reading.cutoffNanos())
            .allMatch(stored::containsKey)) {
      unknown.add(
          "%s skipped reused offsets of %s, and no judged loss explains them."
              .formatted(reader.name(), reader.topic()));
      return ruled.and(Verdict.UNKNOWN);
    }
    if (ruled == Verdict.PASS && behind.contains(reader.name())) {
      unknown.add(
          "%s was not seen to consume every queue of %s again after the loss."
              .formatted(reader.name(), reader.topic()));
      return Verdict.UNKNOWN;
    }
    return ruled;
  }

  private void describeRest(
      String topic, String name, List<ProgramMessage> sent, List<String> lines) {
    Predicate<ProgramMessage> dead = one -> one.dueNanos != NEVER && one.dueFor(name) == NEVER;
    var buried = sent.stream().filter(dead).map(one -> one.to(name).getLast().fetch);
    long letters = buried.filter(last -> last.nanos() > previous.endNanos()).count();
    add(lines, letters, n -> n + " went to the dead-letter queue");
    requireClosed(topic, name, sent.stream().filter(dead.negate()).toList());
    long dropped =
        unstored(
            sent.stream()
                .filter(one -> one.answer == null && one.send.mode() != SendMode.ONE_WAY)
                .filter(one -> isInRound(one.send.nanos() + EXPOSED_NANOS)));
    add(lines, dropped, n -> n + " not acknowledged, not stored and not sent again");
    add(lines, outageSeconds(sent), n -> "no send was acknowledged for " + n + " s");
  }

  /** A message that a broker still holds back may be lost, and no later round may come to tell. */
  private void requireClosed(String topic, String reader, List<ProgramMessage> sent) {
    List<Long> due =
        sent.stream()
            .filter(one -> one.acknowledged() && !one.withdrawn)
            .filter(one -> previous.begunNanos() < one.answeredNanos())
            .filter(one -> one.answeredNanos() <= reading.begunNanos())
            .filter(one -> reader.isEmpty() ? !stored.containsKey(one) : !one.finishedBy(reader))
            .map(one -> one.dueFor(reader))
            .filter(nanos -> nanos > reading.cutoffNanos())
            .toList();
    openUntil.addAll(due);
    if (!due.isEmpty()) {
      unknown.add(
          "%s: the delay, transaction or retry of %s is still open. For the test, keep delays and retries below 90 s."
              .formatted(topic, Plurals.counted(due.size(), "message")));
    }
  }

  private static GroupCounts count(History history, long afterNanos) {
    return Objects.requireNonNull(
        GroupsCheck.count(history, nanos -> nanos > afterNanos).get(WireHistory.READER));
  }

  private static void add(List<String> lines, long count, LongFunction<String> text) {
    if (count > 0) {
      lines.add(text.apply(count));
    }
  }

  private String title(String topic, @Nullable TopicReader reader, List<ProgramMessage> sent) {
    List<WireSource> sources =
        reader == null
            ? sent.stream().map(one -> one.send.source()).distinct().toList()
            : members.readers.getOrDefault(reader, List.of()).stream()
                .map(MemberSeen::source)
                .toList();
    long instances =
        sources.stream().map(WireSource::client).filter(NodeKind.CLIENT::names).distinct().count();
    String clients =
        sources.stream().map(this::language).distinct().sorted().collect(joining(" and "));
    String group = reader == null ? ", no consumer judged" : " -> group " + reader.name();
    String several = instances > 1 ? ", %d instances".formatted(instances) : "";
    return "%s%s (%s client%s)".formatted(topic, group, clients, several);
  }

  private String language(WireSource one) {
    return NodeKind.PROXY.names(one.client()) ? "gRPC" : languages.getOrDefault(one, "unknown");
  }

  /**
   * Returns the longest time between two acknowledgements; 0 if the program usually pauses as long.
   */
  private long outageSeconds(List<ProgramMessage> sent) {
    long[] times =
        sent.stream()
            .filter(ProgramMessage::acknowledged)
            .mapToLong(ProgramMessage::answeredNanos)
            .filter(this::isInRound)
            .distinct()
            .sorted()
            .toArray();
    long[] gaps =
        IntStream.range(1, times.length).mapToLong(i -> times[i] - times[i - 1]).sorted().toArray();
    return gaps.length > 0 && gaps[gaps.length - 1] > 3 * gaps[gaps.length / 2]
        ? gaps[gaps.length - 1] / SECOND
        : 0;
  }

  /**
   * Returns the history of what is owed to a reader, of what it has finished, and of what is lost.
   */
  private History deliveries(TopicReader reader, List<ProgramMessage> sent) {
    String name = reader.name();
    List<MemberSeen> said = members.readers.getOrDefault(reader, List.of());
    if (members.indistinct.contains(reader.group())) {
      unknown.add(
          "Members of the broadcast group %s cannot be told apart: give each its own instance name."
              .formatted(reader.group()));
    }
    Set<String> filters = filters(said, reader.topic());
    checkProcessing(name, sent);
    WireHistory history = new WireHistory(nemesis);
    Map<String, LongSummaryStatistics> reached = reached(name);

    Set<String> repeatedKeys =
        sent.stream()
            .filter(one -> one.to(name).size() > 1)
            .filter(one -> one.to(name).stream().anyMatch(each -> each.sharedLine))
            .map(one -> one.wire.keys())
            .collect(toSet());
    for (ProgramMessage one : sent) {
      WireCopy copy = stored.get(one);
      boolean done = one.finishedBy(name);
      boolean owed =
          !done
              && copy != null
              && one.acknowledged()
              && isInRound(one.dueFor(name))
              && filters.stream().anyMatch(filter -> passes(filter, name, one, copy))
              && isKnownUnfinished(name, one, repeatedKeys);
      if (owed && copy != null) {
        var offsets = reached.getOrDefault(copy.queue(), new LongSummaryStatistics());
        explainMiss(name, one, copy, offsets, said.stream().anyMatch(MemberSeen::fromFirst));
      }
      if (one.dueNanos <= reading.cutoffNanos() && (owed || done || copy == null)) {
        history.send(one);
        history.consume(one, name);
        history.read(LogOperations.FINAL_READ, one, copy, reading.endNanos());
      }
    }
    if (!wasTested(name, sent)) {
      unknown.add(
          "%s finished no message that was sent to %s after the fault. Its filter is %s."
              .formatted(name, reader.topic(), filters));
    }
    return history.end(reader.topic(), reading.endNanos());
  }

  /** Returns by queue the offsets of the stored messages that came to a reader. */
  private Map<String, LongSummaryStatistics> reached(String reader) {
    return stored.entrySet().stream()
        .filter(one -> !one.getKey().to(reader).isEmpty())
        .map(Map.Entry::getValue)
        .collect(groupingBy(WireCopy::queue, Collectors.summarizingLong(WireCopy::offset)));
  }

  /** The filter in a pull replaces that of the heartbeat. */
  private static Set<String> filters(List<MemberSeen> said, String topic) {
    boolean inPulls = said.stream().anyMatch(one -> one.clientId().isEmpty());
    return said.stream()
        .filter(one -> one.clientId().isEmpty() == inPulls)
        .map(one -> one.filters().getOrDefault(topic, "*"))
        .collect(toSet());
  }

  /** Returns false, and says why, if a reader may have finished a message unseen. */
  private boolean isKnownUnfinished(
      String reader, ProgramMessage message, Set<String> repeatedKeys) {
    if (message.to(reader).isEmpty() || message.to(reader).getLast().againNanos != 0) {
      return true;
    }
    if (!messages.opened.endToEnd()) {
      unknown.add(
          "No broker took back a message on which %s had failed. The Java client then tries again by itself, the Go client may drop it: --processed tells."
              .formatted(reader));
    } else if (repeatedKeys.contains(message.wire.keys())) {
      unknown.add(
          "%s may have missed one of several messages with equal keys: print their ids."
              .formatted(reader));
    } else {
      return true;
    }
    return false;
  }

  private List<FetchSeen> fetches(String reader, WireCopy copy) {
    return messages.fetches.getOrDefault(List.of(reader, copy.queue()), List.of());
  }

  private List<FetchSeen> popsOfAnyQueue(String reader, WireCopy copy) {
    return messages.fetches.getOrDefault(
        List.of(reader, copy.queue().replaceFirst("\\d+$", "-1")), List.of());
  }

  /**
   * The broker decides an SQL filter: it has refused a message that it scanned and did not deliver.
   */
  private boolean passes(String filter, String reader, ProgramMessage message, WireCopy copy) {
    if (!filter.startsWith(MemberSeen.SQL)) {
      return filter.equals("*") || List.of(filter.split("\\|\\|")).contains(message.wire.tag());
    }
    if (message.to(reader).isEmpty()
        && (!popsOfAnyQueue(reader, copy).isEmpty()
            || fetches(reader, copy).stream().anyMatch(one -> one.scanned() == null))) {
      unknown.add(
          "%s pops with an SQL filter, so the wire does not show which messages it wants."
              .formatted(reader));
      return false;
    }
    return !message.to(reader).isEmpty()
        || fetches(reader, copy).stream()
            .noneMatch(
                one ->
                    one.nanos() > message.send.nanos()
                        && one.scanned() instanceof OffsetRange(long first, long end)
                        && first <= copy.offset()
                        && copy.offset() < end);
  }

  /**
   * Finds the mistake behind a message that a reader has not finished, and whether it may come yet.
   */
  private void explainMiss(
      String reader,
      ProgramMessage message,
      WireCopy copy,
      LongSummaryStatistics reached,
      boolean fromFirst) {
    List<FetchSeen> asked = fetches(reader, copy);
    boolean pops =
        !popsOfAnyQueue(reader, copy).isEmpty()
            || (!asked.isEmpty() && asked.getFirst().scanned() == null);
    boolean overtaken = reached.getMax() > copy.offset();
    Optional<NamedMistake> cause;
    if (!message.to(reader).isEmpty()) {
      WireDelivery last = message.to(reader).getLast();
      boolean committed = last.againNanos == 0 && last.committedNanos != NEVER;
      awaits |= !committed;
      cause = Optional.of(Mistake.NEVER_PROCESSED.of(reader)).filter(_ -> committed);
    } else if (!fromFirst
        && (pops
            ? overtaken && reached.getMin() > copy.offset() && previous.copies().isEmpty()
            : startsBehind(asked, message, copy))) {
      cause = Optional.of(Mistake.STARTS_AT_END.of(reader));
    } else {
      if (!overtaken) {
        behind.add(reader);
        awaitsRebalance |= !asked.isEmpty();
      }
      awaits |= pops || !overtaken; // The answer to a pop may have got lost.
      cause =
          Optional.of(Mistake.UNCONSUMED_QUEUE.of(reader, copy.queue()))
              .filter(_ -> !pops && asked.isEmpty() && reading.settled());
    }
    boolean named = members.mistakes.stream().anyMatch(one -> one.subject().equals(reader));
    cause.filter(_ -> complete && !named).ifPresent(this::name);
  }

  private void checkProcessing(String name, List<ProgramMessage> sent) {
    List<WireDelivery> got = sent.stream().flatMap(one -> one.to(name).stream()).toList();
    long finished = got.stream().filter(one -> one.finished).count();
    if (finished == 0 && !got.isEmpty() && messages.opened.endToEnd()) {
      complete = false;
      unknown.add(
          "No line that --processed matches names the key, the id or the body of a message of %s."
              .formatted(name));
    } else if (2 * got.stream().filter(one -> one.committedEarly).count() > finished) {
      name(Mistake.EARLY_COMMIT.of(name));
    }
  }

  private boolean wasTested(String reader, List<ProgramMessage> sent) {
    var fresh = sent.stream().filter(one -> one.send.nanos() > lastFaultNanos).toList();
    return fresh.stream().anyMatch(one -> one.finishedBy(reader))
        || fresh.stream().noneMatch(one -> one.acknowledged() && isInRound(one.dueNanos));
  }

  private static boolean startsBehind(
      List<FetchSeen> asked, ProgramMessage message, WireCopy copy) {
    return !asked.isEmpty()
        && asked.getFirst().nanos() > message.send.nanos()
        && asked.getFirst().scanned() instanceof OffsetRange(long first, _)
        && first > copy.offset();
  }
}
