package org.ordeal.verdict.program;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingLong;
import static java.util.stream.Collectors.toSet;
import static org.ordeal.history.AnomalyKind.NEVER_DELIVERED;
import static org.ordeal.history.AnomalyKind.OUT_OF_ORDER;
import static org.ordeal.history.AnomalyKind.SKIPPED;
import static org.ordeal.history.AnomalyKind.UNCONSUMED;
import static org.ordeal.history.AnomalyKind.UNFINISHED;
import static org.ordeal.history.AnomalyKind.UNPROCESSED;
import static org.ordeal.verdict.program.WireMessages.NEVER;
import static org.ordeal.verdict.program.WireMessages.contentOf;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.history.Anomaly;
import org.ordeal.history.AnomalyKind;
import org.ordeal.history.anomaly.AnomalyDetails;
import org.ordeal.history.text.Plurals;
import org.ordeal.verdict.program.GroupMembers.TopicReader;
import org.ordeal.verdict.program.ProgramResult.Covered;
import org.ordeal.verdict.program.ProgramResult.MessageFlow;
import org.ordeal.verdict.program.WireEvent.FetchSeen;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.verdict.program.WireEvent.MemberSeen;
import org.ordeal.verdict.program.WireEvent.WireCopy;
import org.ordeal.verdict.program.WireMessages.FinishedWork;
import org.ordeal.verdict.program.WireMessages.ProgramMessage;
import org.ordeal.verdict.program.WireMessages.WireDelivery;

/**
 * Checks that one reader has finished the stored messages of a topic, and in which order. For one
 * use, by one thread.
 */
final class ReaderRules {
  private final ProgramCheck round;
  private final TopicReader reader;
  private final String name;
  private final List<ProgramMessage> sent;
  private final List<MemberSeen> said;

  /** By queue: the offsets of the stored messages that came to the reader. */
  private final Map<String, LongSummaryStatistics> reached;

  ReaderRules(ProgramCheck round, TopicReader reader, List<ProgramMessage> sent) {
    this.round = round;
    this.reader = reader;
    this.sent = sent;
    name = reader.name();
    said = round.members.readers.getOrDefault(reader, List.of());
    var copies = sent.stream().flatMap(this::deliveredCopies);
    reached = copies.collect(groupingBy(WireCopy::queue, summarizingLong(WireCopy::offset)));
  }

  /**
   * A message can be stored twice, and the delivery of one copy says nothing of the other's queue.
   */
  private Stream<WireCopy> deliveredCopies(ProgramMessage message) {
    WireCopy stored = round.stored.get(message);
    return message.to(name).stream()
        .map(delivery -> delivery.copy)
        .filter(
            one ->
                stored != null
                    && one.queue().equals(stored.queue())
                    && one.offset() == stored.offset());
  }

  /** Returns the flow of the topic, continued to the reader. */
  MessageFlow check(MessageFlow topic) {
    boolean visible = showsItsWork();
    var unfinished = sent.stream().filter(one -> !one.finishedBy(name)).toList();
    var owed = unfinished.stream().filter(one -> isOwed(one) && !isSkippedRepeat(one)).toList();
    round.reported.addAll(owed);
    for (ProgramMessage one : owed) {
      if (one.to(name).isEmpty()) {
        reportUndelivered(one, Objects.requireNonNull(round.stored.get(one)));
      } else if (round.isOverdue(!one.to(name).getLast().isReleased()) && visible) {
        reportUnfinished(one, one.to(name).getLast());
      }
    }
    round.requireClosed(reader.topic(), name, unfinished.stream().filter(one -> !one.isDead(name)));
    var fresh = sent.stream().filter(one -> one.send.nanos() > round.lastFaultNanos).toList();
    if (visible
        && fresh.stream().noneMatch(one -> one.finishedBy(name))
        && fresh.stream().anyMatch(one -> one.acknowledged() && round.isInRound(one.dueNanos))) {
      gap("finished no message that was sent after the fault. Its filter is " + filters() + ".");
    }
    Predicate<WireDelivery> isNew = one -> one.fetch.nanos() > round.previous.cutoffNanos();
    var recent = sent.stream().filter(one -> one.to(name).stream().anyMatch(isNew));
    long dead = sent.stream().filter(m -> m.isDead(name) && round.isInRound(m.dueNanos)).count();
    if (dead > 0) {
      round.warnings.add("%s left %s.".formatted(name, Plurals.counted(dead, "dead letter")));
    }
    var due = recent.filter(one -> one.dueNanos <= round.reading.cutoffNanos());
    long repeated = due.filter(one -> one.isRepeated(name)).count();
    round.cover(Covered.REDELIVERY, repeated > 0);
    List<String> lines = new ArrayList<>(topic.lines());
    String verb = round.messages.opened.endToEnd() ? "processed" : "committed";
    String counts = "%d not %s, %d delivered twice".formatted(owed.size(), verb, repeated);
    long late = checkOrder();
    lines.add(late == 0 ? counts : counts + ", %d finished out of order".formatted(late));
    String title = reader.topic() + " -> group " + name;
    return new MessageFlow(
        title, name, topic.acknowledged(), topic.lost(), owed.size(), repeated, lines);
  }

  private void gap(String what) {
    round.gap("%s: %s %s".formatted(reader.topic(), name, what));
  }

  /** Returns false, with a gap, if neither commits nor lines show that it has finished anything. */
  private boolean showsItsWork() {
    if (round.members.indistinct.contains(reader.group())) {
      gap("has broadcast members that look alike: give each its own instance name.");
    }
    List<WireDelivery> got = sent.stream().flatMap(one -> one.to(name).stream()).toList();
    long finished = got.stream().filter(one -> one.finished).count();
    round.cover(Covered.CONSUMPTION, finished > 0);
    if (2 * got.stream().filter(one -> one.committedEarly).count() > finished) {
      round.warnings.add(name + " commits most messages before their lines: a crash loses some.");
    }
    if (finished > 0 || got.isEmpty()) {
      return true;
    }
    long received = sent.stream().filter(one -> !one.to(name).isEmpty()).count();
    String none =
        round.messages.opened.endToEnd()
            ? "no line that --processed matches names the key, the id or the body of one."
            : "committed none. Its listener hangs or fails, or it keeps its offsets elsewhere and"
                + " needs --processed.";
    gap("received %s, and %s".formatted(Plurals.counted(received, "message"), none));
    round.lasts |= round.reading.settled() || got.stream().anyMatch(WireDelivery::isReleased);
    return false;
  }

  /** The filter in a pull replaces that of the heartbeat. */
  private Set<String> filters() {
    boolean inPulls = said.stream().anyMatch(one -> one.clientId().isEmpty());
    return said.stream()
        .filter(one -> one.clientId().isEmpty() == inPulls)
        .map(one -> one.filters().getOrDefault(reader.topic(), "*"))
        .collect(toSet());
  }

  /**
   * An outbox may send an accepted key again, and an idempotent consumer may commit it silently.
   */
  private boolean isSkippedRepeat(ProgramMessage message) {
    var done = round.messages.named(message.key()).stream().filter(one -> one.finishedBy(name));
    return message.accepted != null
        && message.to(name).stream().anyMatch(WireDelivery::isReleased)
        && done.anyMatch(one -> contentOf(one.wire).equals(contentOf(message.wire)));
  }

  private boolean isOwed(ProgramMessage message) {
    return (message.answer != null || message.failedNanos == NEVER || message.accepted != null)
        && round.isInRound(message.dueFor(name))
        && wants(message);
  }

  /** Returns whether a message is stored, and passes a filter of the reader. */
  boolean wants(ProgramMessage message) {
    WireCopy copy = round.stored.get(message);
    return copy != null && filters().stream().anyMatch(filter -> passes(filter, message, copy));
  }

  /**
   * The broker decides an SQL filter: it has refused a message that it scanned and did not deliver.
   */
  private boolean passes(String filter, ProgramMessage message, WireCopy copy) {
    if (!filter.startsWith(MemberSeen.SQL)) {
      return filter.equals("*") || List.of(filter.split("\\|\\|")).contains(message.wire.tag());
    }
    if (message.to(name).isEmpty() && pops(copy)) {
      gap("pops with an SQL filter, so the wire does not show which messages it wants.");
      return false;
    }
    return !message.to(name).isEmpty() || !wasScanned(message, copy);
  }

  private List<FetchSeen> fetches(String queue) {
    return round.messages.fetches.getOrDefault(List.of(name, queue), List.of());
  }

  private boolean pops(WireCopy copy) {
    return !fetches(copy.queue().replaceFirst("\\d+$", "-1")).isEmpty()
        || fetches(copy.queue()).stream().anyMatch(one -> one.scanned() == null);
  }

  private boolean wasScanned(ProgramMessage message, WireCopy copy) {
    return fetches(copy.queue()).stream()
        .filter(one -> one.nanos() > message.send.nanos())
        .flatMap(one -> Stream.ofNullable(one.scanned()))
        .anyMatch(range -> range.first() <= copy.offset() && copy.offset() < range.end());
  }

  private void report(AnomalyKind kind, ProgramMessage message, String what) {
    round.report(kind, message.key(), name + "@" + reader.topic(), name + " " + what);
  }

  private void reportUnfinished(ProgramMessage message, WireDelivery last) {
    String key = message.key();
    Predicate<ProgramMessage> confusable =
        one -> one.to(name).size() > 1 && one.to(name).stream().anyMatch(each -> each.sharedLine);
    if (last.againNanos != 0 && !round.gone.isEmpty()) {
      gap("waits for a retry that may have gone with the lost messages.");
    } else if (last.againNanos != 0) {
      report(NEVER_DELIVERED, message, "left " + key + " for a retry, which never came.");
    } else if (last.failedNanos != NEVER && !round.messages.opened.endToEnd()) {
      gap("failed on a message that no broker took back: only --processed shows its fate.");
    } else if (round.messages.named(key).stream().anyMatch(confusable)) {
      gap("may have missed one of several messages with equal keys: print their ids.");
    } else if (last.isReleased()) {
      report(UNPROCESSED, message, "committed " + key + ", and never processed it.");
    } else {
      report(UNFINISHED, message, "received " + key + ", and never finished it.");
    }
  }

  private void reportUndelivered(ProgramMessage message, WireCopy copy) {
    var offsets = reached.getOrDefault(copy.queue(), new LongSummaryStatistics());
    boolean overtaken = offsets.getMax() > copy.offset();
    boolean pops = pops(copy);
    boolean asked = pops || !fetches(copy.queue()).isEmpty();
    // The answer to a pop may have got lost.
    if (!round.isOverdue(pops || !overtaken) || followsLoss(message, copy, overtaken)) {
      return;
    }
    String what = "never got %s from %s: ".formatted(message.key(), copy.queue());
    if (round.members.conflicts.containsKey(reader.group()) || !asked) {
      round.lasts = true;
      report(UNCONSUMED, message, what + "no member that wants it consumes this queue.");
    } else if (wasScanned(message, copy)
        || (pops && overtaken && offsets.getMin() < copy.offset())) {
      report(SKIPPED, message, what + "the broker passed over it.");
    } else {
      String why = overtaken ? "it started or went on behind it." : "it stopped consuming.";
      report(UNCONSUMED, message, what + why);
    }
  }

  /** Reports a skip at the offset of a lost message, which shares the explanation of that loss. */
  private boolean followsLoss(ProgramMessage message, WireCopy copy, boolean overtaken) {
    var former = round.gone.keySet().stream().filter(one -> one.wasAt(copy.queue(), copy.offset()));
    Anomaly loss = former.reduce((_, later) -> later).map(round.gone::get).orElse(null);
    if (loss != null) {
      String lost = String.valueOf(loss.details().message());
      String what = "%s skipped %s at the offset of %s.".formatted(name, message.value, lost);
      var details = AnomalyDetails.of(message.value).otherMessage(lost).group(name);
      Anomaly skip = new Anomaly(SKIPPED, copy.queue(), what, loss.operations(), details);
      round.report(skip.explainedBy(loss.explanation()), message.key());
      if (!overtaken) {
        gap("was not seen to consume every queue again after the loss.");
      }
    }
    return loss != null;
  }

  /**
   * Counts the messages that were first processed after a later message of their sequence, or else
   * of their queue. Only the first is an anomaly.
   */
  private long checkOrder() {
    Map<String, FinishedWork> newest = new HashMap<>();
    Set<List<?>> seen = new HashSet<>();
    long late = 0;
    for (FinishedWork work : round.messages.work.getOrDefault(name, List.of())) {
      ProgramMessage one = work.message();
      LineSeen line = work.line();
      String sequence = line.effect().sequence();
      String once = Objects.toString(line.effect().once(), "");
      round.cover(Covered.UNIQUE_EFFECTS, !once.isEmpty() && one.isRepeated(name));
      boolean own = one.wire.topic().equals(reader.topic());
      if (!own || !seen.add(contentOf(one.wire)) || one.answer == null) {
        continue; // A send without an answer may be stored at any time.
      }
      String place = Objects.requireNonNullElse(sequence, one.answer.queue());
      round.cover(Covered.ORDER, sequence != null && newest.containsKey(place));
      var ahead = newest.merge(place, work, (a, b) -> a.message().number > one.number ? a : b);
      if (!ahead.equals(work) && overtakes(ahead, work)) {
        late += round.isInRound(one.dueNanos) ? 1 : 0;
        if (sequence != null && line.nanos() > round.previous.endNanos()) {
          String later = ahead.message().key() + ", which was sent later.";
          report(OUT_OF_ORDER, one, "processed " + one.key() + " after " + later);
        }
      }
    }
    return late;
  }

  /** Sends or lines of two instances have an order only if they do not overlap. */
  private static boolean overtakes(FinishedWork ahead, FinishedWork work) {
    ProgramMessage one = work.message();
    ProgramMessage next = ahead.message();
    return (next.producer().equals(one.producer()) || one.answeredNanos() < next.send.nanos())
        && (ahead.line().client().equals(work.line().client())
            || ahead.line().nanos() < work.line().absentNanos());
  }
}
