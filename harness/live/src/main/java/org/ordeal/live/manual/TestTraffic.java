package org.ordeal.live.manual;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.Message;
import org.apache.rocketmq.remoting.exception.RemotingException;
import org.jspecify.annotations.Nullable;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.workloads.client.BrokerWire;
import org.ordeal.workloads.client.Outcome;
import org.ordeal.workloads.client.Sender;
import org.ordeal.workloads.control.Layout;

/**
 * Sends numbered messages with the Apache client, steadily and on request, remembers what each
 * answer proved, and reads back what is there. Thread-safe.
 */
final class TestTraffic implements AutoCloseable {

  /** The topic that it writes to. */
  static final String TOPIC = "ordeal-live";

  /** Most messages that one request may send. */
  static final int MOST_MESSAGES = 1_000_000;

  private static final int QUEUES = 4;
  private static final int AT_ONCE = 32;
  private static final long TIMEOUT_MILLIS = 3_000;
  private static final long CREATE_PAUSE_MILLIS = 500;
  private static final Duration RECOVERY_BOUND = Duration.ofSeconds(90);
  private static final String BODY = "ordeal message ";
  private static final Pattern NUMBERED = Pattern.compile(BODY + "(\\d{1,9})");

  private final Sender sender;
  private final BrokerWire wire;
  private final List<Layout.Queue> queues;
  private final LeaderReader reader;
  private final Supplier<Map<String, String>> leaders;
  private final LongSupplier nanos;
  private final AtomicInteger next = new AtomicInteger();
  private final Semaphore steadyAtOnce = new Semaphore(AT_ONCE);
  private final Thread steady;
  private volatile int perSecond;

  private final BitSet acknowledged = new BitSet();
  private final BitSet refused = new BitSet();
  private final BitSet unknown = new BitSet();
  private final Outages outages = new Outages();
  private final List<Double> latencies = new ArrayList<>();
  private long unsuccessful;
  private volatile ClusterState.@Nullable ReadBack lastRead;

  /**
   * Starts the steady traffic.
   *
   * @param nameServer where clients find the cluster
   * @param reader reads the messages back
   * @param groups names of the groups
   * @param leaders address of the leader of each group that has one, without a proxy
   * @param nanos nanoseconds since the cluster was launched
   * @param perSecond rate of the steady traffic, 0 for none
   */
  TestTraffic(
      String nameServer,
      BrokerWire wire,
      LeaderReader reader,
      Collection<String> groups,
      Supplier<Map<String, String>> leaders,
      LongSupplier nanos,
      int perSecond) {
    this.wire = wire;
    this.reader = reader;
    this.leaders = leaders;
    this.nanos = nanos;
    this.perSecond = perSecond;
    this.queues = new Layout(List.of(TOPIC), List.copyOf(groups), QUEUES).queues();
    try {
      this.sender = new Sender("ordeal-live", List.of(nameServer));
    } catch (MQClientException e) {
      throw new EnvironmentException("The client of the live page did not start: " + e, e);
    }
    this.steady = Thread.ofVirtual().name("steady-traffic").start(this::sendSteadily);
  }

  /** Sends since the last sample; latencies are in milliseconds. */
  record Tally(double refused, @Nullable Double median, @Nullable Double worst) {}

  /** Returns the sends since the last call. */
  synchronized Tally take() {
    double[] sorted = latencies.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    Tally tally =
        sorted.length == 0
            ? new Tally(unsuccessful, null, null)
            : new Tally(unsuccessful, sorted[sorted.length / 2], sorted[sorted.length - 1]);
    latencies.clear();
    unsuccessful = 0;
    return tally;
  }

  synchronized ClusterState.Messages messages() {
    return new ClusterState.Messages(
        perSecond,
        outages.until(nanos.getAsLong(), perSecond),
        acknowledged.cardinality(),
        refused.cardinality(),
        unknown.cardinality(),
        lastRead);
  }

  /** Sets the rate of the steady traffic. */
  void rate(int messagesPerSecond) {
    perSecond = messagesPerSecond;
  }

  private void sendSteadily() {
    try {
      awaitTopic();
      long due = System.nanoTime();
      while (true) {
        int rate = perSecond;
        if (rate == 0) {
          outages.pause();
          TimeUnit.MILLISECONDS.sleep(100);
          due = System.nanoTime();
          continue;
        }
        due += 1_000_000_000L / rate;
        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        // In an outage, sends wait for their time-outs; more of them would show nothing.
        if (steadyAtOnce.tryAcquire()) {
          long intended = due;
          Thread.ofVirtual()
              .start(
                  () -> {
                    try {
                      send(intended);
                    } finally {
                      steadyAtOnce.release();
                    }
                  });
        } else {
          noteUnsuccessful();
        }
      }
    } catch (InterruptedException over) {
      Thread.currentThread().interrupt();
    }
  }

  /** Creates the topic wherever a leader lacks it, until a message was acknowledged. */
  private void awaitTopic() throws InterruptedException {
    while (send(System.nanoTime()).kind() != Outcome.Kind.ACKNOWLEDGED) {
      createTopic();
      TimeUnit.MILLISECONDS.sleep(CREATE_PAUSE_MILLIS);
    }
  }

  private void createTopic() throws InterruptedException {
    for (String leader : leaders.get().values()) {
      try {
        if (!wire.topics(leader, TIMEOUT_MILLIS).contains(TOPIC)) {
          wire.createTopic(leader, TOPIC, QUEUES, TIMEOUT_MILLIS);
        }
      } catch (RemotingException | MQBrokerException notYet) {
        // The next send shows whether it is there.
      }
    }
  }

  /**
   * Waits until every group acknowledges a message. The route and the roles that were seen last
   * prove nothing: both still name a leader that has just died.
   *
   * @throws EnvironmentException if a group does not within 90 s
   */
  void awaitAcknowledgements() throws InterruptedException {
    RunClock clock = RunClock.startingNow();
    for (Layout.Queue queue : queues.stream().filter(each -> each.id() == 0).toList()) {
      Outcome last =
          clock.poll(
              RECOVERY_BOUND,
              () -> {
                createTopic();
                return send(next.getAndIncrement(), queue, System.nanoTime());
              },
              outcome -> outcome.kind() == Outcome.Kind.ACKNOWLEDGED);
      if (last.kind() != Outcome.Kind.ACKNOWLEDGED) {
        throw new EnvironmentException(
            "%s has no leader that takes messages after %d s (%s). If it cannot elect one under the faults in force, heal them first."
                .formatted(queue.group(), RECOVERY_BOUND.toSeconds(), last.reason()));
      }
    }
  }

  private synchronized void noteUnsuccessful() {
    unsuccessful++;
  }

  /** Sends the next message; its latency counts from the time that was intended for it. */
  private Outcome send(long intendedNanos) {
    int number = next.getAndIncrement();
    return send(number, queues.get(number % queues.size()), intendedNanos);
  }

  private Outcome send(int number, Layout.Queue queue, long intendedNanos) {
    Outcome outcome =
        sender
            .send(
                queue,
                new Message(queue.topic(), (BODY + number).getBytes(StandardCharsets.UTF_8)),
                TIMEOUT_MILLIS)
            .outcome();
    double millis = (System.nanoTime() - intendedNanos) / 1e6;
    synchronized (this) {
      switch (outcome.kind()) {
        case ACKNOWLEDGED -> {
          acknowledged.set(number);
          outages.acknowledged(nanos.getAsLong());
          latencies.add(millis);
        }
        case FAILED -> refused.set(number);
        case WEAKER, INDETERMINATE -> unknown.set(number);
      }
      if (outcome.kind() != Outcome.Kind.ACKNOWLEDGED) {
        unsuccessful++;
      }
    }
    return outcome;
  }

  /**
   * Sends messages as fast as the cluster takes them, each once.
   *
   * @return a sentence with what became of them
   */
  String send(int count) throws InterruptedException {
    AtomicInteger left = new AtomicInteger(count);
    Deque<String> failures = new ConcurrentLinkedDeque<>();
    long begun = System.nanoTime();
    createTopic();
    Runnable sendWhatIsLeft =
        () -> {
          while (left.getAndDecrement() > 0) {
            Outcome outcome = send(System.nanoTime());
            if (outcome.kind() != Outcome.Kind.ACKNOWLEDGED) {
              failures.add(String.valueOf(outcome.reason()));
            }
          }
        };
    for (Thread thread :
        Stream.generate(() -> Thread.startVirtualThread(sendWhatIsLeft)).limit(AT_ONCE).toList()) {
      thread.join();
    }
    int failed = failures.size();
    String sentence =
        "Sent %,d messages in %.1f s: %,d acknowledged, %,d not."
            .formatted(count, (System.nanoTime() - begun) / 1e9, count - failed, failed);
    return failed == 0 ? sentence : sentence + " The last reason: " + failures.getLast() + ".";
  }

  /** Reads every queue to its end from its group's leader, and compares. */
  ClusterState.ReadBack read(long now) throws InterruptedException {
    BitSet expected;
    synchronized (this) {
      expected = (BitSet) acknowledged.clone();
    }
    Map<String, String> addresses = reader.awaitLeaders();
    IntStream.Builder numbers = IntStream.builder();
    BitSet unread = new BitSet();

    String trouble = null;
    for (int i = 0; i < queues.size(); i++) {
      Layout.Queue queue = queues.get(i);
      String leader = addresses.get(queue.group());
      try {
        if (leader == null) {
          throw new RemotingException("it has no leader");
        }
        reader.read(leader, queue, message -> numbers.add(number(message.getBody())));
      } catch (RemotingException | MQBrokerException e) {
        trouble =
            "The queues of %s could not be read: %s.".formatted(queue.group(), e.getMessage());
        for (int number = i; number < expected.length(); number += queues.size()) {
          unread.set(number);
        }
      }
    }
    int[] copies = numbers.build().filter(number -> number >= 0).toArray();
    BitSet found = new BitSet();
    IntStream.of(copies).forEach(found::set);
    expected.andNot(unread);
    BitSet lost = (BitSet) expected.clone();
    lost.andNot(found);
    BitSet others = (BitSet) found.clone();
    synchronized (this) {
      others.andNot(acknowledged);
    }
    ClusterState.ReadBack read =
        new ClusterState.ReadBack(
            now,
            expected.cardinality(),
            (long) expected.cardinality() - lost.cardinality(),
            lost.cardinality(),
            others.cardinality(),
            (long) copies.length - found.cardinality(),
            trouble);
    lastRead = read;
    return read;
  }

  /** Returns the number in a body; -1 for another client's message. */
  static int number(byte[] body) {
    Matcher number = NUMBERED.matcher(new String(body, StandardCharsets.UTF_8));
    return number.matches() ? Integer.parseInt(number.group(1)) : -1;
  }

  @Override
  public void close() {
    steady.interrupt();
    sender.close();
  }
}
