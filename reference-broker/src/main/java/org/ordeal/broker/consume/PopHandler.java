package org.ordeal.broker.consume;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.ordeal.broker.delay.PopReceipt;
import org.ordeal.broker.delay.TimedDelivery;
import org.ordeal.broker.message.MessageFilter;
import org.ordeal.broker.message.StoredMessage;
import org.ordeal.broker.node.AppendResponses;
import org.ordeal.broker.node.BrokerContext;
import org.ordeal.broker.node.OffsetLocks.GroupQueue;
import org.ordeal.broker.node.Topics;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.RequestHandler;
import org.ordeal.remoting.protocol.BadRequestException;
import org.ordeal.remoting.protocol.Command;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.replication.api.AppendOutcome;
import org.ordeal.replication.api.ConsumerOffset;
import org.ordeal.replication.api.MessageDraft;
import org.ordeal.replication.api.TopicConfig;
import org.ordeal.timing.Worker;

/**
 * Serves pops (200050): messages of any queue of a topic, for a time invisible to the group's other
 * consumers.
 *
 * <p>What is popped gets a {@link PopReceipt} in the log first; then the group's offset moves past
 * it; then it is given out. A leader that dies in between leaves messages to be popped again, never
 * skipped ones. An ordered pop has no receipts and no retry topic, but an {@link OrderedBatch}.
 */
final class PopHandler {
  private static final int MAX_MESSAGES = 32;
  private static final int MAX_BYTES = 4 << 20;
  private static final long LATE_MILLIS = 500;
  private static final int FROM_FIRST = 0;
  private static final int MAX_ATTEMPT_ID_LENGTH = 255;

  /** Period of the search for queues that no arrival announces: their batch or offset changed. */
  private static final Duration SEARCH_PERIOD = Duration.ofMillis(100);

  /**
   * One pop, as long as it is not answered.
   *
   * @param attemptId of an ordered pop, empty if it names none; null where the pop is not ordered
   */
  record Pop(
      Exchange exchange,
      String group,
      String topic,
      int queueId,
      int maxMessages,
      long invisibleMillis,
      int initMode,
      MessageFilter filter,
      @Nullable String attemptId,
      long untilNanos)
      implements LongPolls.Poll {
    String retryTopic() {
      return PopReceipt.retryTopic(group, topic);
    }

    /** Returns whether it takes from a queue of its topic or of its retry topic. */
    boolean reads(String name, int queue) {
      return name.equals(topic) ? queueId < 0 || queueId == queue : attemptId == null;
    }
  }

  private final BrokerContext node;
  private final TimedDelivery timed;
  private final LongPolls<String, Pop> held;

  PopHandler(BrokerContext node, TimedDelivery timed, Worker deadlines) {
    this.timed = timed;
    this.node = node;
    this.held = new LongPolls<>(node.clock(), deadlines, this::serve);
    node.replica()
        .onArrival((topic, queue, _) -> held.resume(topic, pop -> pop.reads(topic, queue)));
    deadlines.repeat(SEARCH_PERIOD, () -> held.resumeAll(this::mayFind));
  }

  LongPolls<String, Pop> held() {
    return held;
  }

  RequestHandler handler() {
    return RequestHandler.refusingWith(place(0, 0, 0), this::begin);
  }

  /** Returns the fields that every answer to a pop has. */
  private static Map<String, String> place(long popMillis, long invisibleMillis, long rest) {
    return new TreeMap<>(
        Map.of(
            "popTime",
            Long.toString(popMillis),
            "invisibleTime",
            Long.toString(invisibleMillis),
            "reviveQid",
            "0",
            "restNum",
            Long.toString(rest)));
  }

  private void begin(Exchange exchange) throws BadRequestException {
    var fields = exchange.fields();
    var group = fields.required("consumerGroup");
    var topic = fields.required("topic");
    int queueId = fields.number("queueId", -1);
    int max = fields.number("maxMsgNums", 0);
    long poll = fields.large("pollTime", 0);
    long born = fields.large("bornTime", 0);
    if (born > 0 && node.clock().millis() - born - poll > LATE_MILLIS) {
      throw node.forbidden(ResponseCode.POLLING_TIMEOUT, "pop message is timeout too much");
    }
    if (max > MAX_MESSAGES) {
      throw node.forbidden(ResponseCode.INVALID_PARAMETER, "pop message's num is greater than 32");
    }
    if (!node.settings().timers().enabled()) {
      throw node.forbidden(
          ResponseCode.SYSTEM_ERROR, "pop message is forbidden because timerWheelEnable is false");
    }
    var attemptId = fields.flag("order") ? fields.text("attemptId", "") : null;
    if (attemptId != null && attemptId.length() > MAX_ATTEMPT_ID_LENGTH) {
      throw new BadRequestException("An attemptId has at most 255 characters.");
    }
    PullHandler.check(node, group, topic, Math.max(0, queueId));
    Topics.checkStorable(PopReceipt.retryTopic(group, topic));
    node.requireLeader();
    timed.requireRoom();
    var pop =
        new Pop(
            exchange,
            group,
            topic,
            queueId,
            max,
            Math.max(0, fields.large("invisibleTime", 0)),
            fields.number("initMode", FROM_FIRST),
            MessageFilter.parse(
                fields.text("exp"), fields.text("expType"), node.settings().polling().selectors()),
            attemptId,
            node.clock().nanos() + Math.clamp(poll, 0, 60_000L) * 1_000_000L);
    if (attemptId != null) {
      serve(pop);
      return;
    }
    var _ =
        node.topics()
            .ensure(pop.retryTopic(), 1)
            .thenAccept(
                made -> {
                  if (made instanceof AppendOutcome.Appended) {
                    serve(pop);
                  } else {
                    exchange.reply(AppendResponses.answer(made));
                  }
                });
  }

  /** Frees a queue for other requests, and resumes the pops that may now find something there. */
  void unlock(GroupQueue queue) {
    node.offsetLocks().unlock(queue);
    held.resume(queue.topic(), pop -> pop.group().equals(queue.group()) && mayFind(pop, queue));
  }

  private void serve(Pop pop) {
    node.read(pop.exchange(), () -> take(pop));
  }

  /** Messages that one pop has taken from its queues so far. */
  private final class Taken {
    final long popMillis = node.clock().millis();
    final List<byte[]> messages = new ArrayList<>();
    final List<PopReceipt> receipts = new ArrayList<>();
    final List<MessageDraft> pointers = new ArrayList<>();
    final List<ConsumerOffset> offsets = new ArrayList<>();
    final List<GroupQueue> queues = new ArrayList<>();
    final List<String> starts = new ArrayList<>();
    final List<String> popped = new ArrayList<>();
    final List<String> counts = new ArrayList<>();
    int bytes;
    long rest;
  }

  private @Nullable Command take(Pop pop) throws BadRequestException {
    var taken = new Taken();
    try {
      for (var queue : queues(pop)) {
        if (taken.messages.size() < pop.maxMessages()
            && taken.bytes < MAX_BYTES
            && node.offsetLocks().tryLock(queue)) {
          taken.queues.add(queue);
          if (!isBlocked(pop, queue)) {
            take(pop, queue, taken);
          }
          if (taken.queues.size() > taken.offsets.size()) {
            unlock(taken.queues.removeLast()); // Only a new offset needs the lock until its commit.
          }
        }
      }
      pop.exchange().reserve((long) taken.queues.size() * TopicConfig.QUEUE_BYTES);
    } catch (BadRequestException | RuntimeException e) {
      taken.queues.forEach(node.offsetLocks()::unlock);
      throw e;
    }
    if (taken.offsets.isEmpty()) {
      nothing(pop);
      return null;
    }
    if (taken.pointers.isEmpty()) {
      commit(pop, taken);
      return null;
    }
    long term = node.replica().role().term();
    var _ =
        node.replica()
            .append(taken.pointers)
            .thenAccept(
                outcome -> {
                  if (outcome instanceof AppendOutcome.Appended(var positions, _)) {
                    timed.popped(term, taken.receipts, positions);
                    commit(pop, taken);
                  } else {
                    taken.queues.forEach(this::unlock);
                    pop.exchange().reply(AppendResponses.answer(outcome));
                  }
                });
    return null;
  }

  /** The retry topic's queue first at one pop of five, last otherwise, as with Apache's broker. */
  private List<GroupQueue> queues(Pop pop) {
    var queues = new ArrayList<GroupQueue>();
    var topic = node.topics().find(pop.topic());
    int count = topic == null ? 0 : topic.readQueueNums();
    int first = ThreadLocalRandom.current().nextInt(100);
    for (int i = 0; i < count; i++) {
      int queueId = (first + i) % count;
      if (pop.reads(pop.topic(), queueId)) {
        queues.add(new GroupQueue(pop.group(), pop.topic(), queueId));
      }
    }
    if (pop.attemptId() == null) {
      queues.add(first < 20 ? 0 : queues.size(), new GroupQueue(pop.group(), pop.retryTopic(), 0));
    }
    return queues;
  }

  private boolean isBlocked(Pop pop, GroupQueue queue) {
    return pop.attemptId() != null
        && OrderedBatch.of(node.replica(), queue).blocks(pop.attemptId(), node.clock().millis());
  }

  private long start(Pop pop, GroupQueue queue) {
    var replica = node.replica();
    long committed = replica.consumerOffset(queue.group(), queue.topic(), queue.queueId());
    long min = replica.minOffset(queue.topic(), queue.queueId());
    if (committed >= 0) {
      return committed;
    }
    // As with Apache's: a queue that still has its first message is read from there in any case.
    return pop.initMode() == FROM_FIRST || min == 0 || !queue.topic().equals(pop.topic())
        ? min
        : Math.max(min, replica.maxOffset(queue.topic(), queue.queueId()) - 1);
  }

  private void take(Pop pop, GroupQueue queue, Taken taken) throws BadRequestException {
    long start = start(pop, queue);
    boolean retry = !queue.topic().equals(pop.topic());
    var found =
        (retry ? MessageFilter.ALL : pop.filter())
            .fetch(
                node.replica(),
                queue.topic(),
                queue.queueId(),
                start,
                pop.maxMessages() - taken.messages.size(),
                MAX_BYTES - taken.bytes);
    pop.exchange().reserve(2L * found.messages().length);
    var next =
        new ConsumerOffset(queue.group(), queue.topic(), queue.queueId(), found.nextOffset());
    taken.rest += found.maxOffset() - found.nextOffset();
    if (found.count() == 0) {
      // A group that begins at the end keeps that place: the end moves on.
      boolean begins =
          !retry
              && pop.initMode() != FROM_FIRST
              && node.replica().consumerOffset(queue.group(), queue.topic(), queue.queueId()) < 0;
      if (begins || found.nextOffset() != start) {
        taken.offsets.add(next);
      }
      return;
    }
    var offsets = new ArrayList<Long>();
    for (var bytes : StoredMessage.split(found.messages())) {
      long offset = StoredMessage.queueOffset(bytes);
      var receipt =
          new PopReceipt(queue.group(), queue.topic(), queue.queueId(), offset, taken.popMillis);
      if (pop.attemptId() == null) {
        taken.receipts.add(receipt);
        taken.pointers.add(
            receipt.pointer(StoredMessage.commitLogOffset(bytes), pop.invisibleMillis(), node));
      }
      offsets.add(offset);
      taken.messages.add(retry ? retried(bytes, pop.topic(), proof(pop, start, receipt)) : bytes);
      taken.bytes += bytes.length;
    }
    if (pop.attemptId() != null) {
      var batch =
          OrderedBatch.of(node.replica(), queue)
              .next(offsets, pop.attemptId(), taken.popMillis, pop.invisibleMillis());
      next = batch.offset(queue);
      taken.counts.add(batch.counts(queue.queueId()));
    }
    taken.offsets.add(next);
    var mark = (retry ? "1 " : "0 ") + queue.queueId() + " ";
    taken.starts.add(mark + start);
    taken.popped.add(mark + String.join(",", offsets.stream().map(String::valueOf).toList()));
  }

  /**
   * Returns a message of the retry topic under its original topic. One without room for the proof
   * keeps the retry topic's name, from which Apache's clients derive the proof themselves.
   */
  private static byte[] retried(byte[] encoded, String topic, Map<String, String> proof) {
    return StoredMessage.hasRoom(encoded, proof)
        ? StoredMessage.withPlace(encoded, topic, 0, proof)
        : encoded;
  }

  /** The property by which a client acknowledges a message that came from the retry topic. */
  private Map<String, String> proof(Pop pop, long start, PopReceipt receipt) {
    return Map.of(
        "POP_CK",
        "%d %d %d 0 1 %s 0 %d"
            .formatted(
                start,
                receipt.popMillis(),
                pop.invisibleMillis(),
                node.settings().brokerName(),
                receipt.offset()));
  }

  private void commit(Pop pop, Taken taken) {
    var _ =
        node.replica()
            .commitOffsets(taken.offsets)
            .thenAccept(
                outcome -> {
                  taken.queues.forEach(this::unlock);
                  if (!(outcome instanceof AppendOutcome.Appended)) {
                    pop.exchange().reply(AppendResponses.answer(outcome));
                  } else if (taken.messages.isEmpty()) {
                    serve(pop); // Nothing matched so far; perhaps behind it.
                  } else {
                    node.counters()
                        .given(pop.topic(), pop.group(), taken.messages.size(), taken.bytes);
                    pop.exchange()
                        .reply(answer(pop, taken).withBody(StoredMessage.join(taken.messages)));
                  }
                });
  }

  private Command answer(Pop pop, Taken taken) {
    var fields = place(taken.popMillis, pop.invisibleMillis(), taken.rest);
    fields.put("startOffsetInfo", String.join(";", taken.starts));
    fields.put("msgOffsetInfo", String.join(";", taken.popped));
    if (pop.attemptId() != null) {
      fields.put("reviveQid", Integer.toString(OrderedBatch.REVIVE_QUEUE));
      fields.put("orderCountInfo", String.join(";", taken.counts));
    }
    return Command.success(fields);
  }

  /** Says that there is nothing, or waits, once it is certain that this member leads. */
  private void nothing(Pop pop) {
    node.confirm(
        pop.exchange(),
        () -> {
          boolean waits = pop.mayWait(node.clock());
          if (waits && held.hold(pop, List.of(pop.topic(), pop.retryTopic()))) {
            if (mayFind(pop) && held.release(pop)) {
              serve(pop); // It came between the look and the hold.
            }
            return;
          }
          var none = new Taken();
          if (pop.maxMessages() <= 0) {
            none.rest = queues(pop).stream().mapToLong(queue -> backlog(pop, queue)).sum();
          }
          pop.exchange()
              .reply(
                  answer(pop, none)
                      .withCode(waits ? ResponseCode.POLLING_FULL : ResponseCode.POLLING_TIMEOUT));
        });
  }

  private long backlog(Pop pop, GroupQueue queue) {
    return node.replica().maxOffset(queue.topic(), queue.queueId()) - start(pop, queue);
  }

  private boolean mayFind(Pop pop) {
    return queues(pop).stream().anyMatch(queue -> mayFind(pop, queue));
  }

  private boolean mayFind(Pop pop, GroupQueue queue) {
    return pop.maxMessages() > 0
        && pop.reads(queue.topic(), queue.queueId())
        && backlog(pop, queue) > 0
        && !node.offsetLocks().isLocked(queue)
        && !isBlocked(pop, queue);
  }
}
