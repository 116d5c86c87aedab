package org.ordeal.conformance.sequence;

import static org.ordeal.conformance.sequence.Contradiction.require;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A group that pops one topic. Each selected message comes until it is acknowledged, and never
 * while it is invisible. No message overtakes one that was never popped; in an ordered group, none
 * overtakes one that is not acknowledged.
 */
final class PopGroup extends Feature {

  private static final int NOTHING = 210;
  private static final long SHORT_MILLIS = 4_000;
  private static final long LONG_MILLIS = 8_000;
  private static final long HOUR_MILLIS = 3_600_000;

  /** Apache's broker sets its timer a second early, and timers fire early too. */
  private static final long EARLY_MILLIS = 2 * Sends.TIMER_PRECISION_MILLIS;

  private final Topics.Topic topic;
  private final boolean ordered;
  private final Filter filter;

  /** By the position of the message in the commit log. */
  private final Map<Long, Delivery> deliveries = new LinkedHashMap<>();

  private String group = "";
  private int generation = -1;

  /** State of a message for the group. */
  private static final class Delivery {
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

  PopGroup(Session session, Dice dice, Topics.Topic topic, Filter filter, boolean ordered) {
    super(session, dice);
    this.topic = topic;
    this.ordered = ordered;
    this.filter = filter;
  }

  @Override
  List<Operation> operations() {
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
    group = session.transport().resolve("$group") + (ordered ? "-fifo" : "-pop") + dice.hex(6);
    deliveries.clear();
    session.request("group").with("body", Map.of("groupName", group)).ask();
  }

  private Delivery delivery(Message stored) {
    return deliveries.computeIfAbsent(stored.number("commitLogOffset"), _ -> new Delivery());
  }

  private List<Message> selected(MessageQueue queue) {
    return queue.log().stream().filter(filter.selects()).toList();
  }

  private List<Message> selected() {
    return topic.queues.stream().flatMap(each -> selected(each).stream()).toList();
  }

  private List<Delivery> held() {
    return deliveries.values().stream().filter(each -> each.receipt != null).toList();
  }

  private void consume() throws InterruptedException {
    followTopic();
    pop(dice.of(1, 3, 32), dice.of(SHORT_MILLIS, LONG_MILLIS, LONG_MILLIS));
    if (!held().isEmpty() && dice.oneIn(2)) {
      hide(dice.among(held()), dice.of(SHORT_MILLIS, LONG_MILLIS, HOUR_MILLIS));
    }
    int kept = dice.of(1, 3, 1_000);
    List<Delivery> done = held().stream().filter(_ -> !dice.oneIn(kept)).toList();
    acknowledge(dice.oneIn(2) ? done : done.reversed());
  }

  /** Returns whether messages came. */
  private boolean pop(int most, long invisibleMillis) throws InterruptedException {
    long begun = Session.now();
    Session.Request request =
        session
            .request("pop")
            .with("topic", topic.name)
            .with("consumerGroup", group)
            .with("queue", dice.oneIn(3) ? dice.among(topic.queues).id() : -1)
            .with("most", most)
            .with("order", ordered)
            .with(dice.oneIn(6) ? Map.of("pollTime", 1_000, "bornTime", begun) : Map.of())
            .with("invisibleTime", invisibleMillis)
            .with("exp", filter.expression())
            .or(NOTHING, MessageQueue.NO_MESSAGE_YET);
    Reply reply = request.ask();
    long answered = Session.now();
    require(reply.messages().size() <= most, request, "gave too many messages");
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
      Delivery delivery = message.attempts() == 0 ? first(message, reply) : retry(message);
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

  private Delivery first(Message message, Reply reply) throws InterruptedException {
    MessageQueue queue =
        topic.queues.stream()
            .filter(each -> each.id() == message.number("queueId"))
            .findAny()
            .orElseThrow(() -> new Contradiction(message + " was not sent there."));
    Message stored = queue.at(message.offset());
    stored.requireIn(message);
    for (Message other : selected(queue)) {
      Delivery state = delivery(other);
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

  private Delivery retry(Message message) {
    List<Delivery> copies = new ArrayList<>();
    for (MessageQueue queue : topic.queues) {
      for (Message stored : queue.log()) {
        Delivery state = delivery(stored);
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
  private static void giveUp(Delivery delivery) {
    delivery.uncertain = true;
    delivery.acknowledged = true;
  }

  private void hide(Delivery delivery, long millis) throws InterruptedException {
    Receipt receipt = Objects.requireNonNull(delivery.receipt);
    long begun = Session.now();
    Session.Request request =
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

  private void acknowledge(List<Delivery> done) throws InterruptedException {
    List<Receipt> receipts =
        done.stream().map(each -> Objects.requireNonNull(each.receipt)).toList();
    Session.Request batch =
        session
            .request("ackSeveral")
            .with(
                "body",
                Map.of(
                    "brokerName", "$broker", "acks", Receipt.batch(group, topic.name, receipts)));
    if (!done.isEmpty() && dice.oneIn(2)) {
      batch.ask();
    } else {
      for (Receipt receipt : receipts) {
        session.request("ack").with(receipt.arguments(group, topic.name)).ask();
      }
    }
    for (Delivery each : done) {
      each.uncertain |= !ordered && !each.certainlyInvisible();
      each.acknowledged = true;
      each.receipt = null;
    }
  }

  private void reset() throws InterruptedException {
    followTopic();
    acknowledge(held());
    MessageQueue queue = dice.among(topic.writable());
    int offset = dice.below(queue.log().size() + 1);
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
    } else if (open().isEmpty() && dice.oneIn(3)) {
      beginGroup();
    }
  }

  private List<Message> open() {
    return selected().stream().filter(each -> !delivery(each).acknowledged).toList();
  }

  @Override
  void finish() throws InterruptedException {
    followTopic();
    for (Delivery each : held()) {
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
