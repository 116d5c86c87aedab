package org.ordeal.verdict.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messages.MessageSet;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Subscription;

/** The consumer of one queue in a push group or an orderly group. It commits now and then. */
final class QueueConsumer implements Reader {
  static final int COMMIT_MILLIS = 5_000;

  private final World world;
  private final Cluster cluster;
  private final Truth truth;
  private final Subscription group;
  private final String queue;
  private final int process;
  private final Map<Integer, LogEntry> pulled = new HashMap<>();

  private int position;
  private int term = 1;
  private long busyUntilMillis;
  private boolean reconnects;
  private boolean swaps;
  private @Nullable Runnable listenerReturn;

  /** The retry or dead letter for whose acknowledgement the position waits. */
  private @Nullable LogEntry sentBack;

  QueueConsumer(World world, Cluster cluster, Truth truth, Subscription group, String queue) {
    this.world = world;
    this.cluster = cluster;
    this.truth = truth;
    this.group = group;
    this.queue = queue;
    this.process = world.newProcess();
  }

  @Override
  public boolean isIdle() {
    int end = cluster.leader().queue(queue).size();
    return listenerReturn == null && position >= end && term == cluster.term() && !reconnects;
  }

  @Override
  public void tick() {
    if (world.millis() < busyUntilMillis) {
      return;
    }
    if (listenerReturn != null) {
      listenerReturn.run();
      listenerReturn = null;
    }
    if (!cluster.isLed() || awaitsSendBack()) {
      return;
    }
    if (term != cluster.term()) {
      term = cluster.term();
      reconnects = true;
      busyUntilMillis = world.millis() + world.random.nextInt(3_000);
      return;
    }
    if (reconnects) {
      reconnect();
    }
    if (world.every(COMMIT_MILLIS)) {
      cluster.leader().progress.put(Queues.offsetKey(group.group(), queue), position);
    }
    if (position < cluster.leader().end(queue) && isServed()) {
      pull();
    }
  }

  private boolean isServed() {
    return !(world.hasSinceFault(Bug.STOPS_DELIVERING_QUEUE) && queue.equals(Queues.PLAIN))
        && (!world.has(Bug.WAKES_POLLS_LATE) || world.millis() % 15_000 < 2_000);
  }

  private boolean awaitsSendBack() {
    if (sentBack != null && (cluster.acknowledges(sentBack) || cluster.hasAbandoned(sentBack))) {
      position += cluster.acknowledges(sentBack) ? 1 : 0;
      sentBack = null;
    }
    return sentBack != null;
  }

  /** Keeps its position, or has given up the queue and goes on from the leader's offset. */
  private void reconnect() {
    reconnects = false;
    Broker leader = cluster.leader();
    if (world.has(Bug.RESUMES_AT_END) && !Queues.isInternal(queue)) {
      position = leader.end(queue);
    } else if (world.has(Bug.REPLAYS_QUEUES)) {
      position = 0;
    } else if (world.oneIn(2)) {
      position = leader.offset(Queues.offsetKey(group.group(), queue));
    }
    position = Math.min(position, leader.end(queue));
    for (LogEntry entry : leader.queue(queue).subList(0, position)) {
      if (pulled.getOrDefault(entry.offset(), entry).term() != entry.term()) {
        truth.atReusedOffset(group, entry.message());
      }
    }
  }

  private void pull() {
    List<LogEntry> batch = cluster.read(cluster.leader(), queue, position);
    swaps |= group.kind().isOrderly() && world.triggers(Bug.SWAPS_DELIVERIES);
    if (group.kind().isOrderly() && world.has(Bug.SWAPS_SENDERS) && batch.size() > 1) {
      swaps = batch.get(0).message().sender() != batch.get(1).message().sender();
    }
    if (swaps) {
      if (batch.size() < 2) {
        return;
      }
      swaps = false;
      finish(begin(batch.get(1)), batch.get(1));
    }
    for (LogEntry entry : batch) {
      position = entry.offset();
      pulled.put(position, entry);
      if (!consume(entry)) {
        return;
      }
      position++;
    }
  }

  /** Returns whether the consumer can go on to the next message at once. */
  private boolean consume(LogEntry entry) {
    if (!Queues.isInternal(queue) && world.triggers(Bug.SKIPS_MESSAGE)) {
      return true;
    }
    if (hasRetries()
        && !truth.wasDelivered(group, entry.message())
        && world.triggers(Bug.DEAD_LETTERS_AT_ONCE)) {
      sentBack = cluster.append(Queues.DEAD_LETTERS, entry.message());
      return false;
    }
    boolean rejects = rejects(entry.message());
    World.Call call =
        begin(world.triggers(Bug.ALTERS_DELIVERY) ? entry.with(entry.message().altered()) : entry);
    if (rejects) {
      call.fail("given back");
      if (hasRetries()) {
        sentBack =
            cluster.append(
                Queues.isInternal(queue) ? Queues.DEAD_LETTERS : Queues.SENT_BACK, entry.message());
      }
      return false;
    }
    if (world.triggers(Bug.SLOW_LISTENER)) {
      busyUntilMillis = world.millis() + 20_000;
      listenerReturn = () -> finish(call, entry);
      position++;
      return false;
    }
    finish(call, entry);
    if (world.has(Bug.DELIVERS_TWICE)) {
      finish(begin(entry), entry);
    }
    return true;
  }

  private boolean hasRetries() {
    return group.retries() != Subscription.ENDLESS;
  }

  /** The listener rejects some messages once, and some until they are dead letters. */
  private boolean rejects(Message message) {
    int choice = MessageSet.Id.of(message.value()).number() % 12;
    return group.kind().isOrderly()
        ? choice == 3 && !truth.wasDelivered(group, message)
        : hasRetries() && (choice == 2 || (choice == 3 && !Queues.isInternal(queue)));
  }

  private World.Call begin(LogEntry entry) {
    Message message = entry.message();
    boolean retry = Queues.isInternal(queue);
    truth.delivered(group, entry);
    return world.invoke(
        process,
        DeliveryOperations.CONSUME,
        group.key(retry ? Queues.anyOfTopic(message.queue()) : queue),
        null,
        retry ? List.<Object>of(-1, message.value()) : entry.pair());
  }

  private void finish(World.Call call, LogEntry entry) {
    call.ok();
    truth.finished(group, entry.message());
  }
}
