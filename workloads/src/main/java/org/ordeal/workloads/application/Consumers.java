package org.ordeal.workloads.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.common.KeyBuilder;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.DeliveryOperations;
import org.ordeal.history.messaging.Feature;
import org.ordeal.history.messaging.MessageVariant;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.workloads.application.ClientLibrary.Popped;
import org.ordeal.workloads.application.ClientLibrary.Received;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.ClientEnvironment;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;

/**
 * The members that one client node has in the consumer groups. They outlive each load, as an
 * application outlives a fault, and record all that they do. What they do with a message follows
 * from its value, their group and the seed.
 */
public final class Consumers implements AutoCloseable {

  private static final long PAUSE_MILLIS = 250;
  private static final long STAY_MILLIS = 4_000;

  /** Pause between two resets: so short that each fault under load meets a recent reset. */
  private static final long RESET_MILLIS = 6_000;

  /** Distance by which a reset goes back. */
  private static final long REWIND_MILLIS = 4_000;

  private final ClientEnvironment environment;
  private final ClientLibrary library;
  private final Groups groups;
  private final long seed;
  private final BooleanSupplier loaded;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** Members first join one at a time, or their heartbeats would time out on a cold broker. */
  private final Semaphore starting = new Semaphore(1, true);

  private final List<Thread> members = new ArrayList<>();
  private final List<Thread> readers = new ArrayList<>();
  private final Set<Subscription> consuming = ConcurrentHashMap.newKeySet();
  private final Queue<RecordedProcess> idle = new ConcurrentLinkedQueue<>();

  /**
   * Starts them.
   *
   * @param first whether this node has the groups of a single member, and the members that come and
   *     go
   * @param loaded tells whether a load is under way; else no member leaves, so that groups settle
   */
  public Consumers(
      ClientEnvironment environment,
      ClientLibrary library,
      Groups groups,
      long seed,
      boolean first,
      BooleanSupplier loaded) {
    this.environment = environment;
    this.library = library;
    this.groups = groups;
    this.seed = seed;
    this.loaded = loaded;
    groups.subscriptions().forEach((feature, subscription) -> start(feature, subscription, first));
  }

  private void start(Feature feature, Subscription subscription, boolean first) {
    boolean pops = subscription.kind() == ConsumerKind.POP;
    if (pops) {
      change(DeliveryOperations.JOIN, subscription, subscription.value(), () -> true);
    } else if (first
        || !Set.of(Feature.RESETS, Feature.START_AT_END, Feature.BACKLOG).contains(feature)) {
      members.add(
          Thread.ofVirtual()
              .name(subscription.group())
              .start(() -> live(feature, subscription, first)));
    }
    // A gRPC client asks the broker groups in turn, by itself.
    boolean inTurn = groups.layout().groups().size() > 1 && environment.config().speaksGrpc();
    for (String brokers : groups.layout().groups()) {
      for (String topic : pops ? subscription.topics() : List.<String>of()) {
        readers.add(
            Thread.ofVirtual().start(() -> pop(subscription, topic, inTurn ? "" : brokers)));
      }
      if (subscription.retries() != Subscription.ENDLESS) {
        readers.add(Thread.ofVirtual().start(() -> readDeadLetters(subscription, brokers)));
      }
    }
  }

  /** Waits; returns false if they are to end. */
  private boolean pause(long millis) {
    try {
      return !closed.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return false;
    }
  }

  /** Keeps one member in a group. Some groups begin with a backlog; some change all the time. */
  private void live(Feature feature, Subscription subscription, boolean first) {
    boolean resets = feature == Feature.RESETS;
    pause(feature == Feature.LITE_PULL || feature == Feature.START_AT_END ? STAY_MILLIS / 2 : 0);
    starting.acquireUninterruptibly();
    AutoCloseable member = join(subscription, feature.label());
    starting.release();
    while (feature == Feature.BACKLOG && pause(PAUSE_MILLIS)) {
      if (loaded.getAsBoolean() && consuming.contains(subscription)) {
        leave(subscription, member);
        while (loaded.getAsBoolean() && pause(PAUSE_MILLIS)) {}
        member = join(subscription, feature.label());
      }
    }
    while (resets && !consuming.contains(subscription) && pause(PAUSE_MILLIS)) {}
    for (int turn = 0; pause(resets && turn > 0 ? RESET_MILLIS : STAY_MILLIS); turn++) {
      while (turn > 0 && !loaded.getAsBoolean() && pause(PAUSE_MILLIS)) {}
      if (closed.getCount() == 0) {
        break;
      }
      if (resets) {
        leave(subscription, member);
        pause(PAUSE_MILLIS); // Its last commits go one way.
        long to = System.currentTimeMillis() - REWIND_MILLIS;
        change(
            DeliveryOperations.RESET,
            subscription,
            REWIND_MILLIS,
            () -> groups.reset(subscription, to));
        member = join(subscription, feature.label());
      } else if (first && (feature == Feature.FIFO || feature == Feature.REBALANCING)) {
        // Under one name, so that it takes over a lock which it could not give back the last time.
        AutoCloseable visitor = join(subscription, feature.label() + "-visitor");
        pause(STAY_MILLIS);
        leave(subscription, visitor);
      }
    }
    leave(subscription, member);
  }

  /** Tries until the member has joined; null if they are to end first. */
  private @Nullable AutoCloseable join(Subscription subscription, String client) {
    AutoCloseable member = null;
    for (long wait = 0; member == null && pause(wait); wait = 4 * PAUSE_MILLIS) {
      member =
          change(
              DeliveryOperations.JOIN,
              subscription,
              subscription.value(),
              () -> library.join(subscription, client, message -> consume(subscription, message)));
    }
    return member;
  }

  private void leave(Subscription subscription, @Nullable AutoCloseable member) {
    if (member != null) {
      change(
          DeliveryOperations.LEAVE,
          subscription,
          null,
          () -> {
            member.close();
            return true;
          });
    }
  }

  private <T> @Nullable T change(
      String f, Subscription subscription, @Nullable Object value, Callable<T> action) {
    RecordedProcess process = environment.recorder().newProcess();
    process.invoke(f, subscription.group(), null, value);
    try {
      T result = action.call();
      process.ok(null, value);
      return result;
    } catch (Exception e) {
      process.info(null, value, reason(e));
      return null;
    }
  }

  private static String reason(Exception failure) {
    Throwable cause = failure.getCause();
    return Outcomes.text(failure instanceof ExecutionException && cause != null ? cause : failure);
  }

  private boolean consume(Subscription subscription, Received message) {
    if (!subscription.topics().contains(message.topic()) && message.retries() > 0) {
      return true; // a retry of the warm-up
    }
    RecordedProcess process =
        Objects.requireNonNullElseGet(idle.poll(), environment.recorder()::newProcess);
    List<Object> held = List.of(message.offset(), message.value());
    process.invoke(DeliveryOperations.CONSUME, subscription.key(message.place()), null, held);
    // Each group fails on other messages, so that a retry is pending at nearly every moment.
    int choices = subscription.kind() == ConsumerKind.ORDERLY_POP ? 8 : 30;
    int choice = Filter.hash(seed + subscription.group() + message.value(), 3, choices);
    if (subscription.kind().isOrderly()) {
      // A queue that changes its owner too early is then in two hands for long enough to be seen.
      LockSupport.parkNanos(Duration.ofMillis(choice == 2 ? 200 : 1).toNanos());
    }
    boolean poison = choice == 0 && subscription.retries() != Subscription.ENDLESS;
    boolean once = choice == 1 || returnsVariant(subscription.group(), message);
    boolean fails = poison || (once && message.retries() == 0 && groups.fails(subscription));
    if (fails) {
      process.fail(null, held, "given back");
    } else {
      process.ok(null, held);
    }
    idle.add(process);
    consuming.add(subscription);
    return !fails;
  }

  /** Each retry copies its message twice, so only some groups give the largest ones back. */
  private static boolean returnsVariant(String group, Received message) {
    String value = message.value();
    return MessageVariant.isUnusual(value)
        && Filter.hash(group + value, 6, MessageVariant.LARGEST.marks(value) ? 4 : 1) == 0;
  }

  /** A request that fails ends with {@code info}: the broker may have hidden messages before. */
  private void pop(Subscription subscription, String topic, String brokers) {
    RecordedProcess process = environment.recorder().newProcess();
    String key = subscription.key(brokers.isEmpty() ? topic : topic + "-" + brokers);
    long hidden = subscription.retryMillis();
    for (long wait = 0; pause(wait); ) {
      process.invoke(DeliveryOperations.POP, key, null, hidden);
      try {
        List<Popped> all = library.pop(subscription, topic, brokers, hidden);
        List<Received> messages = all.stream().map(Popped::message).toList();
        process.ok(
            all.isEmpty() ? null : all.getFirst().node(),
            messages.stream().map(one -> List.<Object>of(one.offset(), one.value())).toList());
        for (int i = 0; i < all.size(); i++) {
          finish(process, key, all.get(i), messages.get(i));
        }
        wait = all.isEmpty() ? PAUSE_MILLIS : 0;
      } catch (Exception e) {
        process.info(null, null, reason(e));
        wait = PAUSE_MILLIS;
      }
    }
  }

  /**
   * Acknowledges most; the first two times, some are hidden for longer, left to come again, or
   * both.
   */
  private void finish(RecordedProcess process, String key, Popped popped, Received message)
      throws Exception {
    int choices = message.retries() == 0 && returnsVariant(key, message) ? 2 : 12;
    int choice =
        message.retries() > 1
            ? -1
            : Filter.hash(seed + message.value(), 4 + message.retries(), choices);
    // A time of 0 gives the message back at once.
    long millis =
        choice == 0 && MessageVariant.MANY_KEYS.marks(message.value()) ? 0 : Groups.BUFFERED_MILLIS;
    if (choice % 3 == 0 && groups.features().contains(Feature.INVISIBLE_TIME)) {
      List<Object> asked = List.of(message.value(), millis);
      process.invoke(DeliveryOperations.HIDE, key, popped.node(), asked);
      popped.hide(millis);
      process.ok(popped.node(), asked);
    }
    if (choice != 0 && choice != 1) {
      process.invoke(DeliveryOperations.ACKNOWLEDGE, key, popped.node(), message.value());
      popped.acknowledge();
      process.ok(popped.node(), message.value());
    }
  }

  /** Reads from the beginning after each failure, since a queue may have become shorter. */
  private void readDeadLetters(Subscription subscription, String brokers) {
    RecordedProcess process = environment.recorder().newProcess();
    Layout.Queue queue = Groups.deadLetters(subscription, brokers);
    Set<String> seen = new HashSet<>();
    String master = null;
    for (long offset = 0; pause(2 * PAUSE_MILLIS); ) {
      String now = environment.leaders().of(brokers);
      offset = Objects.equals(now, master) ? offset : 0;
      master = now;
      try {
        BrokerWire.Pulled pulled =
            environment.wire().pull(Objects.requireNonNull(master), queue, offset, 32, 3_000);
        offset = Math.max(offset, pulled.min()); // The first ones may have expired.
        for (MessageExt message : pulled.messages()) {
          String value = WholeMessage.read(message);
          String topic = message.getProperty(MessageConst.PROPERTY_RETRY_TOPIC);
          // That of a pop names the group's retry topic.
          topic = topic == null ? null : KeyBuilder.parseNormalTopic(topic, subscription.group());
          if ((topic == null || subscription.topics().contains(topic)) && seen.add(value)) {
            process.invoke(DeliveryOperations.DEAD_LETTER, subscription.group(), null, value);
            process.ok(null, value);
          }
          offset = message.getQueueOffset() + 1;
        }
      } catch (Exception unreachable) {
        master = null;
      }
    }
  }

  /** Lets all members leave their groups. */
  @Override
  public void close() {
    closed.countDown();
    readers.forEach(Thread::interrupt);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(5);
    try {
      for (Thread thread : members) {
        thread.join(Duration.ofNanos(deadline - System.nanoTime()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
