package org.ordeal.verdict;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ordeal.history.ClusterEvent.BrokersRestarted;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.LogRead;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.LogOperations;
import org.ordeal.history.Operation;
import org.ordeal.history.OperationType;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.FileSearchOp;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.ScanOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Sighting;
import org.ordeal.model.run.RunEvidence.Round;

/**
 * One round of a series: the range of the history that ends with the round's read of the queues.
 * The round answers for the messages that were sent in it, and for older messages whose offsets it
 * reads again, unless they were missing before. So a loss shows in one round, beside no fault of
 * another round.
 */
final class RoundRange {
  final long untilNanos;
  private final History whole;
  private final long afterNanos;
  private final Round round;

  /** The operations of the range that a check of logs needs. */
  private final History own;

  /** Position at which the round's read began. It cannot miss what is acknowledged later. */
  private final int readAt;

  /** By queue: the offset before which earlier rounds have judged it. */
  private final Map<String, Long> judged = new HashMap<>();

  /** The messages that the round answers for. */
  private final Set<IndexedMessage> messages = new LinkedHashSet<>();

  /**
   * Selects a round.
   *
   * @param served by queue and offset: what the reads of the earlier rounds returned; this round's
   *     read is added
   */
  RoundRange(
      History whole,
      long afterNanos,
      Round round,
      Map<String, NavigableMap<Long, IndexedMessage>> served) {
    this.whole = whole;
    this.afterNanos = afterNanos;
    this.round = round;
    untilNanos = Objects.requireNonNullElse(round.roundReadNanos(), Long.MAX_VALUE);
    History range = whole.range(afterNanos, untilNanos);
    readAt = range.only(this::closes).positions().findFirst().orElse(Integer.MAX_VALUE);
    int restartAt =
        range.events().stream()
            .filter(op -> op.event() instanceof BrokersRestarted)
            .mapToInt(Op::invokedAt)
            .min()
            .orElse(Integer.MAX_VALUE);
    own =
        range.only(
            op ->
                switch (op) {
                  case SendOp _, PollOp _ -> op.invokedAt() < readAt;
                  case ScanOp _, ScanEndOp _ -> isLastRead(op) || op.invokedAt() > restartAt;
                  default -> op instanceof NemesisOp || op instanceof FileSearchOp;
                });
    for (ScanEndOp end : own.all(ScanEndOp.class).filter(this::isLastRead).toList()) {
      OffsetRange read = end.served() == null ? end.named() : end.served();
      NavigableMap<Long, IndexedMessage> queue = served.get(end.key());
      if (read != null && queue != null && read.first() != queue.lastKey() + 1) {
        messages.addAll(queue.values());
        served.remove(end.key());
      }
    }
    served.forEach((key, queue) -> judged.put(key, queue.lastKey() + 1));
    own.ok(SendOp.class).filter(this::inTime).forEach(send -> messages.add(send.message()));
    own.ok(PollOp.class)
        .filter(this::inTime)
        .flatMap(this::unjudged)
        .forEach(seen -> messages.add(seen.message()));
    for (Sighting seen : own.only(this::isLastRead).sightings().toList()) {
      messages.add(seen.message());
      served.computeIfAbsent(seen.key(), _ -> new TreeMap<>()).put(seen.offset(), seen.message());
    }
  }

  /** Returns whether an operation is part of a per-round read that ends this round. */
  private boolean closes(Op op) {
    return round.roundReadNanos() != null && op.isRoundRead();
  }

  /** Returns the same, but also for the final read, which ends the last round. */
  private boolean isLastRead(Op op) {
    return closes(op) || op.isFinalRead();
  }

  /** Returns whether the completion of an operation counts; otherwise the operation stays open. */
  private boolean inTime(Op op) {
    boolean ofLoad = op instanceof SendOp || op instanceof PollOp;
    return op.endNanos() <= untilNanos && (!ofLoad || op.completedAt() < readAt);
  }

  private Stream<Sighting> unjudged(PollOp poll) {
    return poll.sightings().stream()
        .filter(seen -> seen.offset() >= judged.getOrDefault(seen.key(), 0L));
  }

  /** Returns the round as a run of its own: its read is final, and its faults count from 0. */
  History asRun() {
    NavigableMap<Integer, Operation> lines = new TreeMap<>();
    Map<String, Op> roles = new HashMap<>();
    List<Op> inherited = new ArrayList<>();
    var earlier = whole.all(NemesisOp.class).takeWhile(op -> op.startNanos() <= afterNanos);
    for (NemesisOp op : earlier.toList()) {
      switch (op.event()) {
        case RoleChanged change -> roles.put(change.node(), op);
        case LogRead _, MessagesExpired _ -> inherited.add(op);
        default -> {}
      }
    }
    inherited.addAll(roles.values());
    messages.stream()
        .filter(message -> own.send(message) == null)
        .forEach(message -> whole.sends(message).limit(1).forEach(inherited::add));
    for (Op op : inherited) {
      lines.put(op.invokedAt(), op.invocation());
      lines.put(op.completedAt(), op.completion());
    }
    own.positions()
        .filter(at -> at == own.op(at).invokedAt() || inTime(own.op(at)))
        .forEach(at -> lines.put(at, adapted(own.op(at), own.line(at))));
    return History.of(Stream.concat(lines.values().stream(), foundLater(lines)).iterator());
  }

  private Operation adapted(Op op, Operation line) {
    if (op instanceof NemesisOp(_, FaultChanged(var fault, var stage, var error))) {
      return new FaultChanged(fault.numbered(fault.number() - round.firstFault()), stage, error)
          .at(line.index(), line.time());
    }
    if (op instanceof PollOp poll && line.type() == OperationType.OK) {
      return line.withValue(unjudged(poll).map(Sighting::pair).toList());
    }
    return closes(op)
        ? line.withName(
            op instanceof ScanOp ? LogOperations.FINAL_READ : LogOperations.FINAL_READ_END)
        : line;
  }

  /**
   * Reports the missing messages that turned up at the end of the run: unreadable, but not lost.
   */
  private Stream<Operation> foundLater(NavigableMap<Integer, Operation> lines) {
    List<Object> found =
        messages.stream()
            .filter(one -> own.sightings(one).allMatch(seen -> seen.path() == ReadPath.POLL))
            .filter(one -> one.inFiles() || whole.survived(one))
            .map(IndexedMessage::recorded)
            .toList();
    if (found.isEmpty() || round.roundReadNanos() == null) {
      return Stream.empty();
    }
    Operation last = lines.lastEntry().getValue();
    String key = own.all(ScanEndOp.class).map(Op::key).findFirst().orElse("");
    return Stream.of(OperationType.INVOKE, OperationType.OK)
        .map(
            type ->
                new Operation(
                    last.index() + (type == OperationType.INVOKE ? 1 : 2),
                    last.time(),
                    Integer.MAX_VALUE,
                    type,
                    LogOperations.FOUND_IN_FILES,
                    found,
                    key,
                    null,
                    null));
  }
}
