package org.ordeal.broker.delay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.AppendOutcome.Cause;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds messages back until an exact time, and recalls them.
 *
 * <p>The leader appends what is due to the true topic <em>and</em> its mark in one atomic append
 * ({@link TimerQueue}), so a message is delivered exactly once, whoever leads. A recall appends the
 * mark alone. Popped messages come back in the same way ({@link PopReceipt}).
 *
 * <p>Times have RocketMQ's precision: a message is never early and at most a second late.
 */
public final class TimedDelivery implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(TimedDelivery.class);

  /** RocketMQ's timerPrecisionMs. */
  private static final long PRECISION_MILLIS = 1000;

  private static final Duration TICK = Duration.ofMillis(50);
  private static final int MAX_WAITING = 1_000_000;
  private static final int MAX_CANCELLATIONS = 1000;

  /**
   * Bytes of bodies that complete a batch, counted after pop pointers are resolved. With one more
   * message (12 MiB) and all properties (2 MiB), a batch fits into an entry of the log (32 MiB).
   */
  private static final int BATCH_BODY_BYTES = 1 << 20;

  /** Ended messages among those that wait, past which the oldest that wait are moved. */
  private static final int MANY_ENDED = 10_000;

  private final BrokerContext node;
  private final Replica replica;
  private final BrokerSettings.Timers settings;
  private final int manyEnded;
  private final Worker worker;
  private final OpenReceipts receipts = new OpenReceipts();

  private final BlockingQueue<Cancellation> cancellations = new LinkedBlockingQueue<>();
  private @Nullable TimerQueue queue;
  private volatile int waiting;

  public TimedDelivery(BrokerContext node) {
    this(node, MANY_ENDED);
  }

  /** Takes a lower limit of ended messages than {@link #MANY_ENDED}, for tests. */
  TimedDelivery(BrokerContext node, int manyEnded) {
    this.manyEnded = manyEnded;
    this.node = node;
    this.worker = new Worker("timed-delivery", node.clock());
    this.replica = node.replica();
    this.settings = node.settings().timers();
  }

  public void start() {
    worker.repeat(TICK, this::tick);
  }

  /**
   * Returns the place of a message until its time; null where it names none, or one that has come.
   * Its true place is added to the properties.
   */
  DelayedDelivery.@Nullable Place divert(String topic, int queueId, Map<String, String> properties)
      throws BadRequestException {
    long now = node.clock().millis();
    long time = time(properties, now);
    if (time <= now) {
      return null;
    }
    if (!settings.enabled()) {
      throw new BadRequestException(
          "accurate timer message is not enabled, timerWheelEnable is false");
    }
    if (time - now > settings.maxDelay().toMillis()) {
      throw illegal();
    }
    requireRoom();
    properties.put(MessageProperties.TIMER_OUT, Long.toString(outMillis(time)));
    properties.put(MessageProperties.REAL_TOPIC, topic);
    properties.put(MessageProperties.REAL_QUEUE_ID, Integer.toString(queueId));
    return new DelayedDelivery.Place(Replica.TIMER_TOPIC, 0);
  }

  /** Refuses what would add to the waiting messages, each of which takes memory. */
  public void requireRoom() throws BadRequestException {
    if (waiting > MAX_WAITING) {
      throw new BadRequestException(
          ResponseCode.SYSTEM_BUSY,
          "timer message is under flow control: " + waiting + " messages wait for their time");
    }
  }

  /** Returns what {@code TIMER_OUT_MS} says for a time: the last whole second before it. */
  public static long outMillis(long timeMillis) {
    return (timeMillis - 1) / PRECISION_MILLIS * PRECISION_MILLIS;
  }

  /** Returns when a message with this {@code TIMER_OUT_MS} is delivered. */
  static long dueMillis(long outMillis) {
    return outMillis + PRECISION_MILLIS;
  }

  /** The time at which a message is wanted, -1 where it names none. */
  private long time(Map<String, String> properties, long now) throws BadRequestException {
    if (properties.containsKey(MessageProperties.TIMER_OUT)) {
      return -1; // It has waited already.
    }
    var seconds = properties.get(MessageProperties.TIMER_DELAY_SECONDS);
    var millis = properties.get(MessageProperties.TIMER_DELAY_MILLIS);
    var time = properties.get(MessageProperties.TIMER_DELIVER_MILLIS);
    try {
      if (seconds != null) {
        return Math.addExact(now, Math.multiplyExact(Long.parseLong(seconds), 1000L));
      }
      if (millis != null) {
        return Math.addExact(now, Long.parseLong(millis));
      }
      return time == null ? -1 : Long.parseLong(time);
    } catch (NumberFormatException | ArithmeticException e) {
      throw illegal();
    }
  }

  private BadRequestException illegal() {
    return new BadRequestException(
        ResponseCode.MESSAGE_ILLEGAL,
        "timer message illegal, the delay time should not be bigger than the max delay "
            + settings.maxDelay().toMillis()
            + "ms; or if set del msg, the delay time should be bigger than the current time");
  }

  // --- on the worker's thread

  private void tick() throws BadRequestException, InterruptedException {
    var now = current();
    if (now != null) {
      deliver(now);
      now.advance();
    }
  }

  /** Returns the queue as the leader knows it, up to date; null where this member does not lead. */
  private @Nullable TimerQueue current() throws BadRequestException, InterruptedException {
    var role = replica.role();
    if (!role.leads()) {
      queue = null;
      waiting = 0;
      return null;
    }
    var known = queue;
    if (known == null || !known.isOf(role.term())) {
      known = TimerQueue.open(node, role.term(), manyEnded, receipts);
      queue = known;
    }
    if (known != null) {
      known.update();
      waiting = known.size();
    }
    return known;
  }

  private void deliver(TimerQueue now) throws BadRequestException, InterruptedException {
    for (var due = now.takeDue(); !due.isEmpty(); due = now.takeDue()) {
      try {
        var offsets = due.stream().map(PendingTimers.Timer::offset).toList();
        if (!now.withdraw(offsets)) {
          return; // The next tick has read the acknowledgement's mark.
        }
        var messages = now.read(offsets);
        var drafts = new ArrayList<MessageDraft>();
        var ended = new ArrayList<Long>();
        int bytes = 0;
        for (var message : messages) {
          ended.add(message.queueOffset());
          var draft = deliverable(message);
          if (draft != null) {
            drafts.add(draft);
            bytes += draft.body().length;
          }
          if (bytes >= BATCH_BODY_BYTES) {
            break;
          }
        }
        if (!ended.isEmpty() && !(now.end(ended, drafts) instanceof AppendOutcome.Appended)) {
          return;
        }
      } finally {
        now.putBack(due);
      }
    }
  }

  private @Nullable MessageDraft deliverable(StoredMessage message) throws BadRequestException {
    long source = PopReceipt.source(message);
    if (source < 0) {
      return Undeliverable.draftOrSetAside(node.topics(), message, message::toTruePlace);
    }
    var bytes = replica.messageAt(source);
    if (bytes == null) {
      log.warn(
          "An unacknowledged message of {} was deleted by age, or has no intact copy.",
          message.realTopic());
      return null;
    }
    var popped = StoredMessage.decode(bytes);
    return Undeliverable.draftOrSetAside(
        node.topics(), popped, () -> PopReceipt.comeBack(message, popped));
  }

  // --- ending before the time

  /** Makes what takes the place of a message that waits no more; null for nothing. */
  @FunctionalInterface
  public interface Successor {
    @Nullable MessageDraft of(StoredMessage waiting);
  }

  /** A message that somebody wants to wait no more. */
  private record Cancellation(
      String topic,
      String id,
      Predicate<StoredMessage> meant,
      Successor successor,
      CompletableFuture<AppendOutcome> outcome) {}

  /**
   * Takes note of the messages that wait for popped ones.
   *
   * @param term in which they were appended
   * @param positions one for each receipt
   */
  public void popped(long term, List<PopReceipt> popped, List<AppendOutcome.Position> positions) {
    for (int i = 0; i < positions.size(); i++) {
      receipts.add(term, popped.get(i), positions.get(i).queueOffset());
    }
  }

  /** Ends the waiting of a popped message with an entry of its own, if its place is known. */
  public CompletableFuture<AppendOutcome> acknowledge(PopReceipt receipt) {
    long offset = receipts.claim(replica.role().term(), receipt);
    if (offset < 0) {
      return recall(receipt.retryTopic(), receipt.id());
    }
    return node.append(List.of(TimerQueue.mark(node, List.of(offset))))
        .whenComplete(
            (outcome, _) -> {
              if (!(outcome instanceof AppendOutcome.Appended)) {
                receipts.forget(offset);
              }
            });
  }

  /** Ends the waiting of a message, so that it is never delivered. */
  public CompletableFuture<AppendOutcome> recall(String topic, String id) {
    return submit(topic, id, _ -> true, _ -> null);
  }

  /** Recalls the message with this {@code TIMER_OUT_MS}: one id may be sent for several times. */
  public CompletableFuture<AppendOutcome> recall(String topic, String id, long outMillis) {
    var out = Long.toString(outMillis);
    return submit(
        topic,
        id,
        waiting -> out.equals(waiting.properties().get(MessageProperties.TIMER_OUT)),
        _ -> null);
  }

  /**
   * Ends the waiting of a popped message; those that come together are ended together.
   *
   * @param topic the topic that it would go to
   * @param id its UNIQ_KEY
   * @param successor appended in the same entry of the log
   * @return appended also where there is none that waits; then nothing of it will be delivered
   */
  public CompletableFuture<AppendOutcome> replace(String topic, String id, Successor successor) {
    // A producer's message with the id of a receipt keeps waiting.
    return submit(topic, id, waiting -> PopReceipt.source(waiting) >= 0, successor);
  }

  private CompletableFuture<AppendOutcome> submit(
      String topic, String id, Predicate<StoredMessage> meant, Successor successor) {
    var cancellation = new Cancellation(topic, id, meant, successor, new CompletableFuture<>());
    cancellations.add(cancellation);
    if (!worker.offer(() -> endUpTo(cancellation))) {
      cancellation.outcome.complete(
          new AppendOutcome.NotStored(Cause.UNAVAILABLE, "This member is shutting down."));
    }
    return cancellation.outcome;
  }

  /**
   * Does nothing for a cancellation of an earlier batch, or later batches would starve the tick.
   */
  private void endUpTo(Cancellation cancellation) {
    while (!cancellation.outcome.isDone() && !cancellations.isEmpty()) {
      endAll();
    }
  }

  private void endAll() {
    var taken = new ArrayList<Cancellation>();
    cancellations.drainTo(taken, MAX_CANCELLATIONS);
    AppendOutcome outcome;
    try {
      outcome = end(taken);
    } catch (BadRequestException e) {
      outcome = new AppendOutcome.Unknown(e.message());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      outcome = new AppendOutcome.Unknown("This member is shutting down.");
    } catch (RuntimeException e) {
      log.error("Messages that wait for their time could not be ended.", e);
      outcome = new AppendOutcome.Unknown(e.toString());
    }
    for (var each : taken) {
      each.outcome.complete(outcome);
    }
  }

  private AppendOutcome end(List<Cancellation> cancellations)
      throws BadRequestException, InterruptedException {
    var now = current();
    if (now == null) {
      return new AppendOutcome.NotStored(Cause.NOT_LEADER, "This member does not lead.");
    }
    var offsets = new LinkedHashSet<Long>();
    var drafts = new ArrayList<MessageDraft>();
    for (var cancellation : cancellations) {
      for (var each :
          replica.messagesByKey(Replica.TIMER_TOPIC, cancellation.id, 64, 0, Long.MAX_VALUE)) {
        var message = StoredMessage.decode(each);
        if (now.waits(message.queueOffset())
            && cancellation.id.equals(message.properties().get(MessageProperties.UNIQ_KEY))
            && cancellation.topic.equals(message.realTopic())
            && cancellation.meant.test(message)
            && offsets.add(message.queueOffset())) {
          var draft = cancellation.successor.of(message);
          if (draft != null) {
            drafts.add(draft);
          }
        }
      }
    }
    if (!offsets.isEmpty()) {
      var _ = now.withdraw(offsets); // A second mark of a claimed one does no harm.
      return now.end(offsets, drafts);
    }
    return now.isComplete()
        ? new AppendOutcome.Appended(List.of(), 0)
        : new AppendOutcome.NotStored(Cause.NOT_LEADER, "Leadership could not be confirmed.");
  }

  @Override
  public void close() {
    worker.close();
  }
}
