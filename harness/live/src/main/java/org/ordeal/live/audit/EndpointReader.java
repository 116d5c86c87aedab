package org.ordeal.live.audit;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.ordeal.history.LogOperations;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.history.messaging.Subscription.ConsumerKind;
import org.ordeal.history.messaging.Subscription.Filter;
import org.ordeal.model.failure.EnvironmentException;
import org.ordeal.runner.clock.RunClock;
import org.ordeal.workloads.MarkedSends;
import org.ordeal.workloads.application.ClientLibrary;
import org.ordeal.workloads.application.ClientLibrary.Popped;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.SendOutcome;
import org.ordeal.workloads.client.SendOutcome.Certainty;
import org.ordeal.workloads.client.WholeMessage;
import org.ordeal.workloads.control.Layout;
import org.ordeal.workloads.recorder.RecordedProcess;
import org.ordeal.workloads.recorder.Recorder;

/**
 * Reads a topic as a consumer group that pops, which is the only way to read through a proxy. Owns
 * the library and the recorder. Used by one thread.
 *
 * @param queue stands for the whole topic: a proxy does not tell which queue it has chosen
 * @param sources thread-safe; gets the broker group of each message that is received
 */
record EndpointReader(
    String endpoint,
    ClientLibrary library,
    Recorder recorder,
    Layout.Queue queue,
    String group,
    RunClock clock,
    Set<String> sources)
    implements Closeable {
  /** Time without a failure after which every message that a failed pop had hidden has come. */
  static final Duration REDELIVERY_TIME = Duration.ofSeconds(30);

  private static final long HIDDEN_MILLIS = 15_000;
  private static final Duration PAUSE = Duration.ofMillis(250);

  /** A pop waits at a broker that has nothing, also while another has a backlog. */
  private static final int THREADS = 8;

  /** A proxy takes its queues in turn, so these reach every broker of all but huge topics. */
  private static final int PROBES = 128;

  private static final int PROBE_ROUNDS = 3;
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(15);

  /**
   * Makes the group known to every broker. A new group starts at the end of a queue, at the time
   * when it first asks that broker.
   *
   * @throws EnvironmentException if probes do not go through
   */
  void join() throws InterruptedException {
    String problem = "";
    for (int round = 0; round < PROBE_ROUNDS; round++) {
      Set<String> probes = ConcurrentHashMap.newKeySet();
      SendOutcome sent;
      do {
        String value = probePrefix() + round + "-" + probes.size();
        probes.add(value);
        sent = probe(value);
      } while (probes.size() < PROBES && sent.kind() == Certainty.ACKNOWLEDGED);
      if (sent.kind() != Certainty.ACKNOWLEDGED) {
        problem = "a send failed (%s)".formatted(sent.reason());
        continue;
      }
      String failure = new Reception(probes, _ -> {}).await(PROBE_TIMEOUT).orElse("no error");
      if (probes.isEmpty()) {
        return;
      }
      problem = "%d of %d messages did not come (%s)".formatted(probes.size(), PROBES, failure);
    }
    throw new EnvironmentException(
        "An audit begins with a cluster that works, and at %s %s. The topic %s (type NORMAL) and the group %s must exist, and nobody else may use the group."
            .formatted(endpoint, problem, queue.topic(), group));
  }

  private String probePrefix() {
    return MarkedSends.mark(clock.startMillis()) + "probe-";
  }

  private SendOutcome probe(String value) throws InterruptedException {
    SendOutcome outcome = library.send(queue, List.of(new WholeMessage(value, 1))).outcome();
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return outcome;
  }

  /**
   * Records the final read, which ends when all awaited messages have come, or none has for long.
   *
   * @param awaited thread-safe; each value is removed when it comes
   */
  void read(Set<String> awaited, Duration timeout) throws InterruptedException {
    RecordedProcess process = recorder.newProcess();
    Consumer<List<String>> record =
        values -> {
          process.invoke(LogOperations.FINAL_READ, queue.key(), endpoint, null);
          process.ok(
              endpoint,
              values.stream()
                  .filter(one -> !one.startsWith(probePrefix()))
                  .map(one -> List.<Object>of(-1L, one))
                  .toList());
        };
    Optional<String> failure = new Reception(awaited, record).await(timeout);
    // A proxy passes over a group that is down without an error, unless it is the only group. Its
    // messages are not lost: every group that served earlier must serve a new message.
    if (failure.isEmpty() && !awaited.isEmpty() && sources.size() > 1) {
      Set<String> absent = new TreeSet<>(sources);
      sources.clear();
      long until = clock.nanos() + PROBE_TIMEOUT.toNanos();
      for (int i = 0; i < PROBES && clock.nanos() < until; i++) {
        probe(probePrefix() + "end-" + i);
      }
      failure = new Reception(awaited, record).await(PROBE_TIMEOUT);
      absent.removeAll(sources);
      if (!absent.isEmpty() && !awaited.isEmpty()) {
        failure = Optional.of("the brokers " + String.join(", ", absent) + " serve no messages");
      }
    }
    process.invoke(LogOperations.FINAL_READ_END, queue.key(), endpoint, null);
    failure.ifPresentOrElse(
        why -> process.fail(endpoint, null, why), () -> process.ok(endpoint, null));
  }

  @Override
  public void close() throws IOException {
    library.close();
    recorder.close();
  }

  /** One period of receiving. A message is acknowledged only after it was handed on. */
  private final class Reception {
    private final Set<String> awaited;
    private final Consumer<List<String>> received;
    private volatile long progressNanos = clock.nanos();
    private volatile boolean over;
    private volatile boolean answered;
    private volatile String failure = "no answer";

    /** Time until which a failed pop may still hide messages. */
    private volatile long hiddenUntilNanos;

    Reception(Set<String> awaited, Consumer<List<String>> received) {
      this.awaited = awaited;
      this.received = received;
    }

    /** Returns why messages that are missing may be there all the same, if anything says so. */
    Optional<String> await(Duration timeout) throws InterruptedException {
      for (int i = 0; i < THREADS; i++) {
        clock.start("pop", this::popUntilOver);
      }
      try {
        while (!awaited.isEmpty() && clock.nanos() - progressNanos < timeout.toNanos()) {
          clock.sleep(PAUSE);
        }
      } finally {
        synchronized (this) {
          over = true;
        }
      }
      boolean trusted = awaited.isEmpty() || (answered && clock.nanos() >= hiddenUntilNanos);
      return trusted ? Optional.empty() : Optional.of(failure);
    }

    private void popUntilOver() throws InterruptedException {
      List<String> topics = List.of(queue.topic());
      Subscription all =
          new Subscription(
              group,
              ConsumerKind.POP,
              topics,
              Filter.ALL,
              true,
              Subscription.ENDLESS,
              HIDDEN_MILLIS);
      while (!over) {
        boolean idle = true;
        try {
          for (Popped one : accept(library.pop(all, queue.topic(), "", HIDDEN_MILLIS))) {
            // What is not ours may be somebody's work.
            if (!one.message().value().startsWith(WholeMessage.CORRUPT)) {
              one.acknowledge();
              idle = false;
            }
          }
        } catch (Exception e) {
          failure = Outcomes.ofGrpc(e).reason();
          hiddenUntilNanos = clock.nanos() + REDELIVERY_TIME.toNanos();
        }
        clock.sleep(idle ? PAUSE : Duration.ZERO);
      }
    }

    /** Returns the messages that were handed on: none after the end, so that they come again. */
    private synchronized List<Popped> accept(List<Popped> popped) {
      answered |= !over;
      if (over || popped.isEmpty()) {
        return List.of();
      }
      List<String> values = popped.stream().map(one -> one.message().value()).toList();
      popped.forEach(one -> sources.add(one.brokers()));
      received.accept(values);
      if (awaited.removeAll(Set.copyOf(values))) {
        progressNanos = clock.nanos();
      }
      return popped;
    }
  }
}
