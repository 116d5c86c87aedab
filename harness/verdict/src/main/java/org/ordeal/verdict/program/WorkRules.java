package org.ordeal.verdict.program;

import static java.util.stream.Collectors.groupingBy;
import static org.ordeal.history.AnomalyKind.CHECK_FAILED;
import static org.ordeal.history.AnomalyKind.DROPPED;
import static org.ordeal.history.AnomalyKind.REPEATED_EFFECT;
import static org.ordeal.history.AnomalyKind.UNACCEPTED;
import static org.ordeal.verdict.program.ProgramCheck.EXPOSED_NANOS;
import static org.ordeal.verdict.program.WireMessages.NEVER;
import static org.ordeal.verdict.program.WireMessages.SECOND;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.ordeal.history.text.Plurals;
import org.ordeal.verdict.program.ProgramResult.Covered;
import org.ordeal.verdict.program.WireEvent.AcceptSeen;
import org.ordeal.verdict.program.WireEvent.CheckRan;
import org.ordeal.verdict.program.WireEvent.InstanceEnded;
import org.ordeal.verdict.program.WireEvent.LineEffect;
import org.ordeal.verdict.program.WireEvent.LineSeen;
import org.ordeal.verdict.program.WireEvent.SendMode;
import org.ordeal.verdict.program.WireEvent.TransactionChecked;
import org.ordeal.verdict.program.WireMessages.ProgramMessage;

/**
 * Checks what the user demands beyond deliveries: accepted keys, unique effects, and the user's own
 * check. For one use, by one thread.
 */
record WorkRules(ProgramCheck round, WireMessages messages) {

  /** Reports to the round after its readers have. */
  void check() {
    if (messages.demands.accepts()) {
      checkAccepted();
    }
    checkEffects();
    if (messages.demands.checks()) {
      checkCommand();
    }
    round.cover(Covered.PROCESSING, !messages.work.isEmpty());
    round.cover(Covered.TRANSACTION_CHECK, round.recent(TransactionChecked.class).count() > 0);
  }

  private void checkAccepted() {
    var lines = messages.events(AcceptSeen.class).filter(one -> round.mustEnd(one.nanos()));
    List<String> keys = lines.map(AcceptSeen::key).distinct().toList();
    var accepted = messages.all.stream().filter(one -> one.accepted != null);
    var topics = accepted.collect(groupingBy(one -> one.wire.topic()));
    if (topics.isEmpty() || keys.isEmpty()) {
      round.gap("No line that --accepted matches names the key, the id or the body of a message.");
      return;
    } else if (round.recent(AcceptSeen.class).allMatch(one -> one.nanos() < round.lastFaultNanos)) {
      round.gap("No line matched --accepted after the fault.");
    }
    // An unread topic ends the way of a key, unless it has copies of keys that are processed.
    Set<String> ends = new HashSet<>(messages.demands.unread());
    var ways = keys.stream().map(messages::named);
    var processed = ways.filter(way -> way.stream().anyMatch(ProgramMessage::isFinished));
    processed.flatMap(List::stream).forEach(one -> ends.remove(one.wire.topic()));
    keys.forEach(key -> requireProcessed(key, ends));
    topics.forEach((topic, own) -> requireAccepted(topic, own, ends));
    round.covered.add(Covered.ACCEPTED_KEYS);
  }

  /** A key must be processed, and reach each topic to which the program has tried to send it. */
  private void requireProcessed(String key, Set<String> ends) {
    List<ProgramMessage> all = messages.named(key);
    Predicate<ProgramMessage> lost = one -> one.acknowledged() && round.gone.containsKey(one);
    if (all.stream().anyMatch(lost.or(round.reported::contains))) {
      return;
    }
    var topics = all.stream().collect(groupingBy(one -> one.wire.topic()));
    boolean done = all.stream().anyMatch(m -> m.isFinished() || ends.contains(m.wire.topic()));
    Predicate<ProgramMessage> arrived = one -> round.stored.containsKey(one) || one.isFinished();
    topics.values().removeIf(same -> done && same.stream().anyMatch(arrived.and(m -> !m.isDead())));
    if ((!done || !topics.isEmpty()) && round.isOverdue(true)) {
      var last = topics.values().stream().map(List::getLast).findFirst();
      String why = last.map(this::fate).orElse("no send of it reached a broker");
      String topic = last.map(one -> one.wire.topic()).orElse(null);
      round.report(DROPPED, key, topic, "%s was accepted, but %s.".formatted(key, why));
    }
  }

  private boolean isDone(ProgramMessage one, Set<String> ends) {
    return one.isFinished() || (round.stored.containsKey(one) && ends.contains(one.wire.topic()));
  }

  private String fate(ProgramMessage one) {
    if (round.stored.containsKey(one)) {
      return one.isDead() ? "it became a dead letter" : "no consumer processed it";
    }
    return one.withdrawn ? "its message was rolled back" : "its failed send was not repeated";
  }

  /** Checks a topic that has accepted messages. The first message of a key stands for all. */
  private void requireAccepted(String topic, List<ProgramMessage> accepted, Set<String> ends) {
    long[] lags = accepted.stream().flatMapToLong(ProgramMessage::lagOfLine).sorted().toArray();
    long doubted = 0;
    for (ProgramMessage one : messages.all) {
      if (one.accepted != null || !one.wire.topic().equals(topic) || !isNewWork(one, ends)) {
        continue;
      }
      boolean half = one.send.mode() == SendMode.TRANSACTION;
      if (!isInDoubt(one, half, lags.length == 0 ? 0 : lags[lags.length / 2])) {
        round.missing++; // Its line may be on its way.
        round.report(UNACCEPTED, one.key(), topic, one.key() + " was processed, not accepted.");
      } else if (half && lags.length > 0) {
        round.gap(topic + ": a kill may have cut off --accepted. Print it in the checker too.");
      } else if (accepted.stream().noneMatch(other -> other.producer().equals(one.producer()))) {
        round.gap("--accepted names no key that was sent to " + one.producer() + ".");
      } else {
        doubted++;
      }
    }
    if (doubted > 0) {
      String some = Plurals.counted(doubted, "key") + " processed and not accepted";
      round.warnings.add(topic + ": " + some + ", at a failed send or a restart. Use --check.");
    }
  }

  private boolean isNewWork(ProgramMessage one, Set<String> ends) {
    var same = messages.named(one.key()).stream().filter(other -> isDone(other, ends));
    return round.isInRound(one.dueNanos) && same.limit(1).anyMatch(one::equals);
  }

  /**
   * Returns whether a sound program may lack the line of a message. No program knows the outcome of
   * a plain send without an answer. None can commit and print at once, so a kill may come between
   * the two; an outbox then sends the message among the first after the restart. That is ruled out
   * if the sender died before its line was due, by the usual lag.
   */
  private boolean isInDoubt(ProgramMessage one, boolean half, long lagNanos) {
    long sent = one.send.nanos();
    long started = 0;
    for (InstanceEnded end : messages.events(InstanceEnded.class).toList()) {
      if (Math.abs(end.nanos() - sent) < EXPOSED_NANOS) {
        boolean own = end.client().equals(one.send.source().client());
        return !own || lagNanos <= 0 || end.nanos() >= one.answeredNanos() + lagNanos;
      }
      started = end.nanos() < sent ? end.nanos() + SECOND / 10 : started;
    }
    long since = started;
    var same = messages.all.stream().filter(other -> other.producer().equals(one.producer()));
    var later = same.filter(other -> other.accepted != null && other.accepted.nanos() > since);
    boolean backlog = later.noneMatch(other -> other.send.nanos() < sent - EXPOSED_NANOS);
    return !half && (one.failedNanos != NEVER || backlog);
  }

  private void checkEffects() {
    Map<List<?>, Integer> counts = new HashMap<>();
    for (LineSeen line : messages.events(LineSeen.class).toList()) {
      if (line.effect() instanceof LineEffect(String once, _) && once != null) {
        int count = counts.merge(List.of(line.group(), once, line.digest()), 1, Integer::sum);
        List<ProgramMessage> same = once.isEmpty() ? List.of() : messages.named(line.digest());
        if (count == 2 && !same.isEmpty() && line.nanos() > round.previous.endNanos()) {
          String what = "The effect '%s' happened twice.".formatted(once);
          round.report(REPEATED_EFFECT, same.getFirst().key(), same.getFirst().wire.topic(), what);
        }
      }
    }
    if (!counts.isEmpty() && !round.covered.contains(Covered.UNIQUE_EFFECTS)) {
      round.gap("(?<once>...) matched for no message that came twice, so it tested nothing.");
    }
  }

  /** A shell gives 126 and 127 for a command that it cannot start. */
  private void checkCommand() {
    long begun = round.reading.begunNanos();
    var tries = round.recent(CheckRan.class).filter(one -> one.nanos() > begun).toList();
    CheckRan ran = tries.isEmpty() ? new CheckRan(0, -1, "") : tries.getLast();
    boolean undrained = !round.openUntil.isEmpty() || (round.awaits && !round.reading.settled());
    String what = "--check ended with %d. %s".formatted(ran.exitCode(), ran.output()).strip();
    round.cover(Covered.YOUR_CHECK, !List.of(-1, 126, 127).contains(ran.exitCode()));
    if (!round.covered.contains(Covered.YOUR_CHECK)) {
      round.gap(("--check gave no answer. " + ran.output()).strip());
    } else if (ran.exitCode() != 0 && (!round.gone.isEmpty() || undrained)) {
      round.gap("Messages are lost or still under way, which may be why " + what);
    } else if (ran.exitCode() != 0) {
      round.lasts = true; // The database stays wrong.
      round.report(CHECK_FAILED, null, null, what);
    } else if (tries.size() > 1) {
      String why = "--check passed only after more traffic, which may have replaced wrong data. ";
      round.warnings.add((why + tries.getFirst().output()).strip());
    }
  }
}
