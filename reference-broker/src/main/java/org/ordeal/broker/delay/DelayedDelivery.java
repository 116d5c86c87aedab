package org.ordeal.broker.delay;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.message.MessageProperties;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.BrokerSettings;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.Fetch;
import org.ordeal.replication.api.HeldBack;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.Replica;
import org.ordeal.timing.Worker;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds messages with a delay level back until their time.
 *
 * <p>A delayed message is stored in {@code SCHEDULE_TOPIC_XXXX}, in the queue of its level, with
 * its true topic and queue as properties. All messages of a queue have the same delay, so the head
 * is due first. The leader appends what is due to the true topic, then moves the queue's progress,
 * which is a replicated consumer offset. A leader that dies between the two leaves its successor to
 * deliver again: at least once, never early, never lost.
 *
 * <p>A message that was stored by a clock that was ahead would hold up its level by that error. So
 * its delay begins anew when the leader sees that.
 *
 * <p>Messages of a level that was removed from {@code messageDelayLevel} get the delay of the last
 * level, as new messages of that level do.
 */
public final class DelayedDelivery implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(DelayedDelivery.class);

  /** The consumer group whose offsets are the progress. */
  private static final String GROUP = HeldBack.DELAYED.group();

  private static final Duration TICK = Duration.ofMillis(100);
  private static final int MAX_MESSAGES = 256;
  private static final int MAX_BYTES = 1 << 20;

  private static final List<String> TIMES =
      List.of(
          MessageProperties.TIMER_DELAY_SECONDS,
          MessageProperties.TIMER_DELAY_MILLIS,
          MessageProperties.TIMER_DELIVER_MILLIS);

  /** Place of a message until it is due. */
  public record Place(String topic, int queueId) {}

  /** The messages of a level before an offset were stored by a time, whatever they say. */
  private record StoredBy(long endOffset, long millis) {}

  private final BrokerContext node;
  private final TimedDelivery timed;
  private final Replica replica;
  private final List<Duration> levels;
  private final Worker worker;

  /** Next offset to deliver by level, valid for {@code term}. Touched on the worker's thread. */
  private long[] progress = new long[0];

  /** By level; touched on the worker's thread. */
  private final Map<Integer, StoredBy> corrections = new HashMap<>();

  private long term = -1;
  private CompletableFuture<?> committing = CompletableFuture.completedFuture(null);

  public DelayedDelivery(BrokerContext node, TimedDelivery timed) {
    this.node = node;
    this.worker = new Worker("delayed-delivery", node.clock());
    this.timed = timed;
    this.replica = node.replica();
    this.levels = node.settings().delayLevels();
  }

  public void start() {
    worker.repeat(TICK, this::tick);
  }

  /**
   * Returns the place of a message until it is due; null where it has neither a delay level nor a
   * time. Its true place is added to the properties.
   */
  public @Nullable Place divert(String topic, int queueId, Map<String, String> properties)
      throws BadRequestException {
    var text = properties.get(MessageProperties.DELAY);
    if (text == null || levels.isEmpty()) {
      return timed.divert(topic, queueId, properties);
    }
    int level;
    try {
      level = Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new BadRequestException("The delay level is no number: \"" + text + "\".");
    }
    if (level <= 0) {
      return timed.divert(topic, queueId, properties);
    }
    TIMES.forEach(properties::remove); // As with Apache's broker, the level counts.
    level = Math.min(level, levels.size());
    properties.put(MessageProperties.DELAY, Integer.toString(level));
    properties.put(MessageProperties.REAL_TOPIC, topic);
    properties.put(MessageProperties.REAL_QUEUE_ID, Integer.toString(queueId));
    return new Place(Topics.SCHEDULE, level - 1);
  }

  /** Returns whether a message asks to be held back, by a level or until a time. */
  public static boolean isWanted(Map<String, String> properties) {
    return properties.containsKey(MessageProperties.DELAY)
        || TIMES.stream().anyMatch(properties::containsKey);
  }

  private void tick() throws InterruptedException {
    var role = replica.role();
    if (!role.leads()) {
      term = -1;
      return;
    }
    if (role.term() != term) {
      progress = new long[queuesInUse()];
      for (int i = 0; i < progress.length; i++) {
        progress[i] = Math.max(0, replica.consumerOffset(GROUP, Topics.SCHEDULE, i));
      }
      term = role.term();
    }
    // Levels take turns until nothing is due, so that a backlog in one does not delay the others.
    long[] before;
    do {
      before = progress.clone();
      for (int i = 0; i < progress.length; i++) {
        deliver(i);
        commitProgress();
      }
    } while (!Arrays.equals(before, progress) && replica.role().term() == term);
  }

  /** Returns the number of queues to serve: an earlier leader may have had more levels. */
  private int queuesInUse() {
    int queues = BrokerSettings.MAX_DELAY_LEVELS;
    while (queues > levels.size() && replica.maxOffset(Topics.SCHEDULE, queues - 1) == 0) {
      queues--;
    }
    return queues;
  }

  private void deliver(int queue) throws InterruptedException {
    long end = replica.maxOffset(Topics.SCHEDULE, queue);
    if (end <= progress[queue]) {
      return;
    }
    var found =
        replica.fetch(
            Topics.SCHEDULE,
            queue,
            progress[queue],
            MAX_MESSAGES,
            MAX_BYTES,
            Replica.TagFilter.ALL);
    if (found.isGone(progress[queue])) {
      log.warn(
          "Delayed messages {} to {} of level {} were deleted for space, or damaged, before they were delivered.",
          progress[queue],
          found.nextOffset(),
          queue + 1);
      progress[queue] = found.nextOffset();
      return;
    }
    if (found.status() != Fetch.Status.FOUND) {
      return;
    }
    long now = node.clock().millis();
    long due = now - levels.get(Math.min(queue, levels.size() - 1)).toMillis();
    var drafts = new ArrayList<MessageDraft>();
    long next = progress[queue];
    for (var bytes : StoredMessage.split(found.messages())) {
      StoredMessage message;
      try {
        message = StoredMessage.decode(bytes);
      } catch (BadRequestException e) {
        log.error("A delayed message of level {} cannot be read: {}", queue + 1, e.message());
        return;
      }
      long stored = storedMillis(queue, message);
      if (stored > now) {
        corrections.put(queue, new StoredBy(end, now));
      }
      if (stored > due) {
        break;
      }
      next = message.queueOffset() + 1;
      drafts.add(Undeliverable.draftOrSetAside(node.topics(), message, message::toTruePlace));
    }
    if (next == progress[queue]) {
      return;
    }
    if (!drafts.isEmpty() && !append(drafts)) {
      return;
    }
    progress[queue] = next;
  }

  private long storedMillis(int queue, StoredMessage message) {
    StoredBy known = corrections.get(queue);
    return known != null && message.queueOffset() < known.endOffset
        ? Math.min(known.millis, message.storeTimestamp())
        : message.storeTimestamp();
  }

  /** Commits until the log has the progress: what lies beyond it would never expire. */
  private void commitProgress() {
    if (!committing.isDone()) {
      return;
    }
    var ahead = new ArrayList<ConsumerOffset>();
    for (int queue = 0; queue < progress.length; queue++) {
      if (progress[queue] > 0
          && progress[queue] > replica.consumerOffset(GROUP, Topics.SCHEDULE, queue)) {
        ahead.add(new ConsumerOffset(GROUP, Topics.SCHEDULE, queue, progress[queue]));
      }
    }
    if (!ahead.isEmpty()) {
      committing = replica.commitOffsets(ahead);
    }
  }

  /** Appends; an open outcome is tried again, since a message twice is better than none. */
  private boolean append(List<MessageDraft> drafts) throws InterruptedException {
    var outcome = TimerQueue.await(node.append(drafts));
    if (!(outcome instanceof AppendOutcome.Appended)) {
      log.warn(
          "{} delayed messages could not be delivered yet: {}",
          drafts.size(),
          Objects.toString(outcome, "no outcome in time"));
    }
    return outcome instanceof AppendOutcome.Appended;
  }

  @Override
  public void close() {
    worker.close();
  }
}
