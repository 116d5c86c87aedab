package org.ordeal.checks.explanation;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.ClusterEvent.FaultChanged;
import org.ordeal.history.ClusterEvent.MessagesExpired;
import org.ordeal.history.typed.History;
import org.ordeal.history.typed.IndexedMessage;
import org.ordeal.history.typed.Op;
import org.ordeal.history.typed.Op.NemesisOp;
import org.ordeal.history.typed.Op.OffsetRange;
import org.ordeal.history.typed.Op.PollOp;
import org.ordeal.history.typed.Op.ScanEndOp;
import org.ordeal.history.typed.Op.SendOp;
import org.ordeal.history.typed.ReadPath;
import org.ordeal.history.typed.Sighting;

/**
 * The reads of all replicas after each round. They date each loss, so that no fault of another
 * round explains it. A read goes on where the last read ended, unless a replica has lost that end.
 * Does not change once it is built.
 */
public final class RoundReads {
  /**
   * One queue, read to its end on every replica.
   *
   * @param ends one for each replica
   * @param missed the acknowledged sends that no replica served, for the first time
   */
  public record QueueRead(List<ScanEndOp> ends, List<Sighting> served, List<SendOp> missed) {
    /** Returns the first offset that was read on all replicas. */
    public long first() {
      return ends.stream()
          .flatMap(end -> Stream.ofNullable(end.served()))
          .mapToLong(OffsetRange::first)
          .max()
          .orElse(0);
    }
  }

  private final History history;
  private final List<QueueRead> reads = new ArrayList<>();

  /** By queue: the first acknowledgement or poll that gave each message an offset. */
  private final Map<String, Map<IndexedMessage, Sighting>> placed = new HashMap<>();

  private final Map<String, Long> readUntil = new HashMap<>();

  /** By queue: where the round after its last read began. */
  private final Map<String, Integer> unreadSince = new HashMap<>();

  /** By message: a position up to which no fault had taken it, and the read that missed it. */
  private final Map<IndexedMessage, Integer> presentAt = new HashMap<>();

  private final Map<IndexedMessage, Integer> missedAt = new HashMap<>();

  /** By message: the time of the first read that served it. */
  private final Map<IndexedMessage, Long> confirmed = new HashMap<>();

  private int roundBeganAt = -1;
  private boolean expires;

  /** Returns the reads that all checks of a history share. */
  public static RoundReads of(History history) {
    return history.shared(RoundReads.class, RoundReads::new);
  }

  private RoundReads(History history) {
    this.history = history;
    List<Op> scans = new ArrayList<>();
    for (Op op : history.all(Op.class).takeWhile(one -> !one.isFinalRead()).toList()) {
      if (op.isRoundRead()) {
        scans.add(op);
      } else if (op instanceof NemesisOp nemesis) {
        expires |= nemesis.event() instanceof MessagesExpired;
        if (nemesis.event() instanceof FaultChanged && !scans.isEmpty()) {
          endRound(scans, op.invokedAt());
        }
      } else if (op instanceof SendOp send && send.ok() && !send.held()) {
        place(new Sighting(send.span(), ReadPath.READ, send.offset(), send.message()));
      } else if (op instanceof PollOp) {
        op.sightings().forEach(this::place);
      }
    }
    if (!scans.isEmpty()) {
      endRound(scans, scans.get(0).invokedAt());
    }
  }

  private void place(Sighting told) {
    placed
        .computeIfAbsent(told.key(), any -> new LinkedHashMap<>())
        .putIfAbsent(told.message(), told);
  }

  private void endRound(List<Op> scans, int nextRoundAt) {
    for (List<Op> own : new TreeMap<>(scans.stream().collect(groupingBy(Op::key))).values()) {
      var ends =
          own.stream().filter(ScanEndOp.class::isInstance).map(ScanEndOp.class::cast).toList();
      if (ends.stream().allMatch(Op::ok)
          && ends.size() == own.stream().map(Op::node).distinct().count()) {
        var served = own.stream().flatMap(op -> op.sightings().stream()).toList();
        take(new QueueRead(ends, served, new ArrayList<>()), scans.get(0).invokedAt(), nextRoundAt);
      }
    }
    roundBeganAt = nextRoundAt;
    scans.clear();
  }

  private void take(QueueRead read, int beganAt, int nextRoundAt) {
    ScanEndOp end = read.ends.get(0);
    long from = expires || read.first() == readUntil.getOrDefault(end.key(), 0L) ? read.first() : 0;
    readUntil.put(
        end.key(),
        read.served.stream().mapToLong(seen -> seen.offset() + 1).reduce(read.first(), Math::max));
    for (Sighting seen : read.served) {
      presentAt.put(seen.message(), nextRoundAt);
      missedAt.remove(seen.message());
      confirmed.putIfAbsent(seen.message(), seen.endNanos());
    }
    for (Sighting told : placed.getOrDefault(end.key(), Map.of()).values()) {
      IndexedMessage message = told.message();
      if (told.offset() >= from
          && told.completedAt() < beganAt
          && presentAt.getOrDefault(message, -1) != nextRoundAt
          && missedAt.putIfAbsent(message, end.completedAt()) == null) {
        presentAt.put(message, roundBeganAt);
        history.sends(message).filter(Op::ok).limit(1).forEach(read.missed::add);
      }
    }
    reads.add(read);
    unreadSince.put(end.key(), nextRoundAt);
  }

  /** Returns the complete reads, round by round. */
  public List<QueueRead> reads() {
    return Collections.unmodifiableList(reads);
  }

  /** Returns when a read first served a message; {@link Long#MIN_VALUE} if none did. */
  public long confirmedNanos(IndexedMessage message) {
    return confirmed.getOrDefault(message, Long.MIN_VALUE);
  }

  /**
   * Returns the start of the first round that can have taken a message; 0 if the reads do not tell.
   * A last round whose read failed answers for all that no earlier read has missed.
   */
  public long presentNanos(SendOp send) {
    long served = startNanos(presentAt.get(send.message()));
    return missedAt.containsKey(send.message())
        ? served
        : Math.max(served, startNanos(unreadSince.get(send.key())));
  }

  private long startNanos(@Nullable Integer round) {
    return round == null || round < 0 || history.op(round).isRoundRead()
        ? 0
        : history.line(round).time();
  }

  /** Returns when a read missed a message; {@link Long#MAX_VALUE} if none did. */
  public long missedNanos(IndexedMessage message) {
    Integer at = missedAt.get(message);
    return at == null ? Long.MAX_VALUE : history.line(at).time();
  }

  /** Narrows the time in which a message disappeared. */
  Disappearance date(Disappearance gone) {
    IndexedMessage message = history.message(String.valueOf(gone.message()));
    long missed = missedAt.getOrDefault(message, -1);
    missed = missed > gone.presentAt() ? Math.min(missed, gone.missedAt()) : gone.missedAt();
    long present = presentAt.getOrDefault(message, -1);
    present = present < missed ? Math.max(present, gone.presentAt()) : gone.presentAt();
    return new Disappearance(gone.sentAt(), gone.storedAt(), present, missed, gone.message());
  }
}
