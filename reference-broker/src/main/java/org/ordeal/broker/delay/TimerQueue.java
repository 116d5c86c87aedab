package org.ordeal.broker.delay;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.ReadBarrier;
import org.ordeal.replication.api.Replica;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The timer queue and its marks in the log, as a leader knows them in one term. For one thread.
 *
 * <pre>
 *   rmq_sys_wheel_timer   queue 0: the messages; each unit of the queue has the time in place of the tag's hash
 *   timer.ended           queue 0: marks, each with the offsets (8 bytes each) of messages that wait no more
 * </pre>
 *
 * A replicated consumer offset marks the end of what is done; the next leader reads both from
 * there. Messages that wait so long that they would hold that offset back, or old segments on the
 * disk, are appended again, with a mark for the old place.
 */
final class TimerQueue {
  private static final Logger log = LoggerFactory.getLogger(TimerQueue.class);

  /** The consumer group whose offsets are the progress. */
  static final String GROUP = HeldBack.TIMED.group();

  private static final String ENDED = Topics.TIMER_ENDED;

  private static final long PROGRESS_NANOS = 1_000_000_000;
  private static final int MAX_MESSAGES = 64;
  private static final int MAX_MARKS = 100_000;
  private static final int MAX_BYTES = 1 << 20;
  private static final int APPEND_SECONDS = 10;

  /** A mark that was read: the offset after it, and the highest offset that it names. */
  private record Mark(long next, long highest) {}

  private final BrokerContext node;
  private final Replica replica;
  private final long term;
  private final int manyEnded;
  private final OpenReceipts receipts;
  private final PendingTimers timers;
  private final Deque<Mark> marks = new ArrayDeque<>();
  private long marksRead;
  private long marksNeeded;
  private long committedNanos;
  private boolean stale;

  /** Set while old messages are moved: one batch a second would be slower than their deletion. */
  private boolean rescuing;

  private TimerQueue(BrokerContext node, long term, int manyEnded, OpenReceipts receipts) {
    this.receipts = receipts;
    this.node = node;
    this.replica = node.replica();
    this.term = term;
    this.committedNanos = node.clock().nanos();
    this.manyEnded = manyEnded;
    this.marksRead = Math.max(0, replica.consumerOffset(GROUP, ENDED, 0));
    this.marksNeeded = marksRead;
    this.timers = new PendingTimers(committed());
  }

  private long committed() {
    return Math.max(0, replica.consumerOffset(GROUP, Replica.TIMER_TOPIC, 0));
  }

  /**
   * Begins with what is committed; null where this member does not lead.
   *
   * @param manyEnded so many ended messages among those that wait have the oldest of these moved
   */
  static @Nullable TimerQueue open(
      BrokerContext node, long term, int manyEnded, OpenReceipts receipts)
      throws InterruptedException {
    // When this entry is applied, so is all that was appended before it and will ever be.
    return await(node.replica().commitOffsets(List.of())) instanceof AppendOutcome.Appended
        ? new TimerQueue(node, term, manyEnded, receipts)
        : null;
  }

  /** Waits for an outcome; null if there is none in time. */
  static <T> @Nullable T await(CompletableFuture<T> outcome) throws InterruptedException {
    try {
      return outcome.get(APPEND_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      return null;
    }
  }

  /** Returns whether this is what the leader of a term knows; else it has to be opened anew. */
  boolean isOf(long leadersTerm) {
    return term == leadersTerm && !stale;
  }

  int size() {
    return timers.size();
  }

  boolean waits(long offset) {
    return timers.waits(offset);
  }

  /** Reads what has been appended since the last call. */
  void update() throws BadRequestException {
    long oldest = replica.minOffset(Replica.TIMER_TOPIC, 0);
    if (oldest > timers.next()) {
      log.warn(
          "Messages {} to {} that waited for their time were deleted for space.",
          timers.next(),
          oldest);
      timers.skipTo(oldest);
    }

    while (marksRead < replica.maxOffset(ENDED, 0)) {
      var found = replica.fetch(ENDED, 0, marksRead, 1024, MAX_BYTES, Replica.TagFilter.ALL);
      if (found.nextOffset() <= marksRead) {
        throw new BadRequestException("A mark of the timer queue waits for its repair.");
      }
      marksRead = found.nextOffset();
      StoredMessage.decodeAll(found.messages()).forEach(this::readMark);
    }
    readTimers(Long.MAX_VALUE);
  }

  /** Reads up to an offset; in step with the marks, so that ended messages do not pile up. */
  private void readTimers(long last) {
    while (timers.next() <= last && timers.next() < replica.maxOffset(Replica.TIMER_TOPIC, 0)) {
      for (long out : replica.tags(Replica.TIMER_TOPIC, 0, timers.next(), 1024)) {
        timers.add(TimedDelivery.dueMillis(out));
      }
    }
  }

  private void readMark(StoredMessage mark) {
    var offsets = ByteBuffer.wrap(mark.body()).asLongBuffer();
    long highest = -1;
    while (offsets.hasRemaining()) {
      long offset = offsets.get();
      readTimers(offset);
      timers.remove(offset);
      receipts.forget(offset);
      highest = Math.max(highest, offset);
    }
    if (marks.size() >= MAX_MARKS) { // Two merged marks are needed for as long as either.
      highest = Math.max(highest, marks.removeLast().highest());
    }
    marks.add(new Mark(mark.queueOffset() + 1, highest));
  }

  /**
   * Takes messages whose time has come, the earliest first. They are taken again unless {@link
   * #end} ends them before {@link #putBack}.
   */
  List<PendingTimers.Timer> takeDue() {
    return timers.takeDue(node.clock().millis(), MAX_MESSAGES);
  }

  /** Gives back those of {@link #takeDue} that still wait. */
  void putBack(List<PendingTimers.Timer> due) {
    timers.putBack(due.stream().filter(timer -> timers.waits(timer.offset())).toList());
  }

  /**
   * Takes messages for this thread, and returns false while an acknowledgement ends one of them.
   */
  boolean withdraw(Collection<Long> offsets) {
    return receipts.withdraw(term, offsets);
  }

  /** Returns the mark for messages that wait no more. */
  static MessageDraft mark(BrokerContext node, Collection<Long> offsets) {
    var body = ByteBuffer.allocate(offsets.size() * Long.BYTES);
    offsets.forEach(body::putLong);
    return node.ownMessage(ENDED, body.array(), Map.of());
  }

  /** Reads the first of these messages, as many as are not too large together. */
  List<StoredMessage> read(List<Long> offsets) throws BadRequestException {
    var messages = new ArrayList<StoredMessage>();
    int bytes = 0;
    for (var offset : offsets) {
      var found =
          replica.fetch(Replica.TIMER_TOPIC, 0, offset, 1, MAX_BYTES, Replica.TagFilter.ALL);
      if (found.status() == Fetch.Status.DAMAGED && found.nextOffset() == offset) {
        throw new BadRequestException("A due message waits for its repair.");
      }
      if (found.status() != Fetch.Status.FOUND) {
        log.error("A message that waits for its time is gone: {} {}", offset, found.status());
        timers.remove(offset);
        continue;
      }
      bytes += found.messages().length;
      if (!messages.isEmpty() && bytes > MAX_BYTES) {
        break;
      }
      messages.add(StoredMessage.decode(found.messages()));
    }
    return messages;
  }

  /** Appends a mark for messages that wait no more, and what takes their place, in one entry. */
  AppendOutcome end(Collection<Long> offsets, List<MessageDraft> others)
      throws InterruptedException {
    var drafts = new ArrayList<>(others);
    drafts.add(mark(node, offsets));
    var outcome = await(node.append(drafts));
    if (outcome instanceof AppendOutcome.NotStored not) {
      if (not.cause() != Cause.NOT_LEADER) {
        log.warn("{} messages wait longer than they should: {}", offsets.size(), not.reason());
      }
      return not;
    }
    if (outcome instanceof AppendOutcome.Appended) {
      offsets.forEach(timers::remove);
      return outcome;
    }
    stale = true; // What became of it stands in the log, and is read from there.
    return outcome == null ? new AppendOutcome.Unknown("No outcome in time.") : outcome;
  }

  /** Returns whether a majority confirms that no later leader has appended anything. */
  boolean isComplete() throws InterruptedException {
    return await(node.barrier()) instanceof ReadBarrier.Confirmed && isOf(replica.role().term());
  }

  /** Moves what would hold the progress back, and commits the progress about once a second. */
  void advance() throws BadRequestException, InterruptedException {
    if (stale) {
      return;
    }
    boolean late = node.clock().nanos() - committedNanos > PROGRESS_NANOS;
    rescuing = timers.size() > 0 && (late || rescuing) && isOld();
    if (rescuing || (timers.size() > 0 && isSparse())) {
      moveOldest();
    }
    if (late && !stale) {
      committedNanos = node.clock().nanos();
      stale = timers.isWide(); // Begins anew from what is committed.
      commit();
    }
  }

  private boolean isSparse() {
    return timers.next() - timers.oldest() > manyEnded + 4L * timers.size();
  }

  private boolean isOld() {
    long stored = replica.storeTimeAt(Replica.TIMER_TOPIC, 0, timers.oldest());
    long half = node.settings().storage().retention().toMillis() / 2;
    return stored >= 0 && node.clock().millis() - stored > half;
  }

  private void moveOldest() throws BadRequestException, InterruptedException {
    var oldest = timers.oldest(MAX_MESSAGES);
    if (!withdraw(oldest)) {
      return;
    }
    var messages = read(oldest);
    var drafts = new ArrayList<MessageDraft>();
    for (var message : messages) {
      drafts.add(message.movedTo(Replica.TIMER_TOPIC, 0, message.properties()));
    }
    var _ = end(messages.stream().map(StoredMessage::queueOffset).toList(), drafts);
  }

  private void commit() {
    long ended = timers.oldest();
    while (!marks.isEmpty() && marks.element().highest() < ended) {
      marksNeeded = marks.remove().next();
    }
    if (ended > committed()) { // Again, where the last commit was refused.
      var _ =
          replica.commitOffsets(
              List.of(
                  new ConsumerOffset(GROUP, Replica.TIMER_TOPIC, 0, ended),
                  new ConsumerOffset(GROUP, ENDED, 0, marksNeeded)));
    }
  }
}
