package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.require;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.ordeal.conformance.sequence.Session.RequestBuilder;
import org.ordeal.conformance.sequence.Topics.Topic;

/**
 * A group that pops one topic. Each selected message comes until it is acknowledged, and never
 * while it is invisible. No message overtakes one that was never popped; in an ordered group, none
 * overtakes one that is not acknowledged.
 */
final class PopGroup extends ModelPart {

  private static final int NOTHING = 210;
  private static final long SHORT_MILLIS = 4_000;
  private static final long LONG_MILLIS = 8_000;
  private static final long HOUR_MILLIS = 3_600_000;

  /** Apache's broker sets its timer a second early, and timers fire early too. */
  private static final long EARLY_MILLIS = 2 * Sends.TIMER_PRECISION_MILLIS;

  private final Topic topic;
  private final boolean ordered;
  private final Selector filter;

  /** By the position of the message in the commit log. */
  private final Map<Long, PopState> deliveries = new LinkedHashMap<>();

  private String group = "";
  private int generation = -1;

  /** State of a message for the group. */
  private static final class PopState {
    boolean popped;
    boolean acknowledged;
    long visibleMillis;

    /** Time at which it was last stored in the retry topic. */
    long revivedMillis;

    /** True if it may come at any time, since an answer was lost or late. */
    boolean uncertain;

    @Nullable Receipt receipt;

    boolean certainlyInvisible() {
      return visibleMillis > Session.now() + MessageQueue.PROGRESS_MILLIS;
    }
  }

  PopGroup(Session session, RandomSource random, Topic topic, Selector filter, boolean ordered) {
    super(session, random);
    this.topic = topic;
    this.ordered = ordered;
    this.filter = filter;
  }

  @Override
  List<ModelStep> operations() {
    return List.of(this::consume, this::consume, this::reset);
  }

  /** Begins a new group with each new topic: brokers differ in what becomes of old retries. */
  private void followTopic() throws InterruptedException {
    if (generation != topic.generation) {
      beginGroup();
    }
  }

  private void beginGroup() throws InterruptedException {
    generation = topic.generation;
    group = session.transport().resolve("$group") + (ordered ? "-fifo" : "-pop") + random.hex(6);
    deliveries.clear();
    session.request("group").with("body", Map.of("groupName", group)).ask();
  }

  private PopState delivery(Message stored) {
    return deliveries.computeIfAbsent(stored.number("commitLogOffset"), _ -> new PopState());
  }

  private List<Message> selected(MessageQueue queue) {
    return queue.log().stream().filter(filter.selects()).toList();
  }

  private List<Message> selected() {
    return topic.queues.stream().flatMap(each -> selected(each).stream()).toList();
  }

  private List<PopState> held() {
    return deliveries.values().stream().filter(each -> each.receipt != null).toList();
  }

  private void consume() throws InterruptedException {
    followTopic();
    pop(random.of(1, 3, 32), random.of(SHORT_MILLIS, LONG_MILLIS, LONG_MILLIS));
    if (!held().isEmpty() && random.oneIn(2)) {
      hide(random.among(held()), random.of(SHORT_MILLIS, LONG_MILLIS, HOUR_MILLIS));
    }
    int kept = random.of(1, 3, 1_000);
    List<PopState> done = held().stream().filter(_ -> !random.oneIn(kept)).toList();
    acknowledge(random.oneIn(2) ? done : done.reversed());
  }

  /** Returns whether messages came. */
  private boolean pop(int max, long invisibleMillis) throws InterruptedException {
    long begun = Session.now();
    RequestBuilder request =
        session
            .request("pop")
            .with("topic", topic.name)
            .with("consumerGroup", group)
            .with("queue", random.oneIn(3) ? random.among(topic.queues).id() : -1)
            .with("most", max)
            .with("order", ordered)
            .with(random.oneIn(6) ? Map.of("pollTime", 1_000, "bornTime", begun) : Map.of())
            .with("invisibleTime", invisibleMillis)
            .with("exp", filter.expression())
            .or(NOTHING, MessageQueue.NO_MESSAGE_YET);
    Response reply = request.ask();
    long answered = Session.now();
    require(reply.messages().size() <= max, request, "gave too many messages");
    deliveries.values().stream()
        .filter(each -> !each.certainlyInvisible())
        .forEach(each -> each.receipt = null);
    if (request.repeated() && !ordered) {
      for (MessageQueue queue : topic.queues) {
        queue.catchUp();
      }
      selected().stream()
          .map(this::delivery)
          .filter(each -> !each.acknowledged && each.receipt == null)
          .forEach(each -> each.uncertain = true);
    }
    for (Message message : reply.read()) {
      require(filter.selects().test(message), message, "does not match " + filter.expression());
      PopState delivery = message.attempts() == 0 ? first(message, reply) : retry(message);
      boolean revivedTwice =
          delivery.revivedMillis > 0
              && session.disturbed(
                  delivery.revivedMillis, delivery.revivedMillis + MessageQueue.PROGRESS_MILLIS);
      delivery.uncertain |= revivedTwice && !session.transport().deliversOnce();
      if (!delivery.uncertain) {
        require(
            !delivery.acknowledged,
            message,
            "came again after %s had acknowledged it".formatted(group));
        require(
            answered >= delivery.visibleMillis - EARLY_MILLIS,
            message,
            "came while it was invisible to " + group);
      }
      delivery.popped = true;
      delivery.revivedMillis = message.attempts() == 0 ? 0 : message.storeMillis();
      delivery.visibleMillis = begun + invisibleMillis;
      delivery.receipt = Receipt.of(reply, message);
    }
    return !reply.messages().isEmpty();
  }

  private PopState first(Message message, Response reply) throws InterruptedException {
    MessageQueue queue =
        topic.queues.stream()
            .filter(each -> each.id() == message.number("queueId"))
            .findAny()
            .orElseThrow(() -> new Contradiction(message + " was not sent there."));
    Message stored = queue.at(message.offset());
    stored.requireIn(message);
    for (Message other : selected(queue)) {
      PopState state = delivery(other);
      if (other.offset() < message.offset()) {
        boolean inThisPop = state.receipt != null && state.receipt.pop().equals(reply);
        require(
            state.acknowledged || (ordered ? inThisPop : state.popped || state.uncertain),
            message,
            "overtook offset %d for %s".formatted(other.offset(), group));
      } else if (ordered && other.offset() > message.offset()) {
        // An ordered group goes back to its first open message, and gets all later ones again.
        state.visibleMillis = state.acknowledged ? 0 : state.visibleMillis;
        state.acknowledged = false;
        state.receipt = null;
      }
    }
    return delivery(stored);
  }

  private PopState retry(Message message) {
    List<PopState> copies = new ArrayList<>();
    for (MessageQueue queue : topic.queues) {
      for (Message stored : queue.log()) {
        PopState state = delivery(stored);
        if (stored.id().equals(message.id()) && (state.popped || state.uncertain)) {
          queue.sent(stored).with("reconsumeTimes", message.attempts()).requireIn(message);
          copies.add(state);
        }
      }
    }
    require(!copies.isEmpty(), message, "is a retry, but was never popped by " + group);
    if (copies.size() > 1) {
      copies.forEach(PopGroup::giveUp);
    }
    return copies.getFirst();
  }

  /** Demands nothing more of a message whose state cannot be known. */
  private static void giveUp(PopState delivery) {
    delivery.uncertain = true;
    delivery.acknowledged = true;
  }

  private void hide(PopState delivery, long millis) throws InterruptedException {
    Receipt receipt = Objects.requireNonNull(delivery.receipt);
    long begun = Session.now();
    RequestBuilder request =
        session
            .request("changeInvisible")
            .with(receipt.arguments(group, topic.name))
            .with("invisibleTime", millis);
    delivery.receipt = receipt.changedBy(request.ask());
    delivery.uncertain |= !ordered && !delivery.certainlyInvisible();
    delivery.visibleMillis = begun + millis;
    if (request.repeated() && !ordered) {
      giveUp(delivery);
    }
  }

  private void acknowledge(List<PopState> done) throws InterruptedException {
    List<Receipt> receipts =
        done.stream().map(each -> Objects.requireNonNull(each.receipt)).toList();
    RequestBuilder batch =
        session
            .request("ackSeveral")
            .with(
                "body",
                Map.of(
                    "brokerName", "$broker", "acks", Receipt.batch(group, topic.name, receipts)));
    if (!done.isEmpty() && random.oneIn(2)) {
      batch.ask();
    } else {
      for (Receipt receipt : receipts) {
        session.request("ack").with(receipt.arguments(group, topic.name)).ask();
      }
    }
    for (PopState each : done) {
      each.uncertain |= !ordered && !each.certainlyInvisible();
      each.acknowledged = true;
      each.receipt = null;
    }
  }

  private void reset() throws InterruptedException {
    followTopic();
    acknowledge(held());
    MessageQueue queue = random.among(topic.writable());
    int offset = random.below(queue.log().size() + 1);
    boolean settled =
        selected(queue).stream()
            .map(this::delivery)
            .allMatch(
                each ->
                    !each.uncertain
                        && each.revivedMillis == 0
                        && (each.acknowledged || !each.popped));
    if (settled) {
      Offsets.resetTo(session, queue, group, offset);
      for (Message stored : selected(queue)) {
        deliveries.remove(stored.number("commitLogOffset"));
        delivery(stored).acknowledged = stored.offset() < offset;
      }
    } else if (open().isEmpty() && random.oneIn(3)) {
      beginGroup();
    }
  }

  private List<Message> open() {
    return selected().stream().filter(each -> !delivery(each).acknowledged).toList();
  }

  @Override
  void finish() throws InterruptedException {
    followTopic();
    for (PopState each : held()) {
      hide(each, SHORT_MILLIS);
      each.receipt = null;
    }
    session.await(
        () -> {
          // Bounded, since a wrong broker may give uncertain messages for ever.
          for (int i = 0; i < 10 && pop(32, LONG_MILLIS); i++) {
            acknowledge(held());
          }
          return open().isEmpty();
        },
        () -> "%s has not got %s".formatted(group, open()));
  }
}
