package org.ordeal.workloads.application;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.messaging.Subscription;
import org.ordeal.workloads.application.ClientLibrary.Popped;
import org.ordeal.workloads.client.Outcomes;
import org.ordeal.workloads.client.WholeMessage;

/**
 * Reads a topic as a consumer group that pops, which is the only way to read through a proxy.
 *
 * @param sources thread-safe; gets the {@link Popped#brokers} of each message
 */
public record Receivers(ClientLibrary library, String topic, String group, Set<String> sources) {

  /** Time without a failure after which every message that a failed pop had hidden has come. */
  public static final Duration QUIET = Duration.ofSeconds(30);

  private static final long HIDDEN_MILLIS = 15_000;
  private static final long PAUSE_MILLIS = 250;

  /** A pop waits at a broker that has nothing, also while another has a backlog. */
  private static final int THREADS = 8;

  private record Answer(List<String> values, @Nullable String failure) {}

  /**
   * Receives until all awaited messages have come, or none has for long.
   *
   * @param awaited values; each is removed when it comes
   * @param received takes the values of each answer, on the calling thread
   * @return why messages that are missing may be there all the same; null if nothing says so
   */
  public @Nullable String await(
      Set<String> awaited, Duration patience, Consumer<List<String>> received)
      throws InterruptedException {
    BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
    List<Thread> threads =
        Stream.generate(() -> Thread.ofVirtual().start(() -> pop(answers))).limit(THREADS).toList();
    String failure = null;
    boolean answered = false;
    long failedNanos = 0;
    try {
      for (long came = System.nanoTime();
          !awaited.isEmpty() && System.nanoTime() - came < patience.toNanos(); ) {
        Answer answer = answers.poll(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        if (answer != null && answer.failure != null) {
          failure = answer.failure;
          failedNanos = System.nanoTime();
        } else if (answer != null) {
          answered = true;
          if (!answer.values.isEmpty()) {
            received.accept(answer.values);
            came =
                answer.values.stream().filter(awaited::remove).count() > 0
                    ? System.nanoTime()
                    : came;
          }
        }
      }
    } finally {
      threads.forEach(Thread::interrupt);
    }
    if (failure != null
        && !awaited.isEmpty()
        && System.nanoTime() - failedNanos < QUIET.toNanos()) {
      return failure;
    }
    return answered || awaited.isEmpty() ? null : "no answer";
  }

  private void pop(BlockingQueue<Answer> answers) {
    Subscription all =
        new Subscription(
            group,
            Subscription.Kind.POP,
            List.of(topic),
            Subscription.Filter.ALL,
            true,
            Subscription.ENDLESS,
            HIDDEN_MILLIS);
    for (long wait = 0; ; ) {
      try {
        Thread.sleep(wait);
        wait = PAUSE_MILLIS;
        List<Popped> popped = library.pop(all, topic, "", HIDDEN_MILLIS);
        popped.forEach(one -> sources.add(one.brokers()));
        answers.add(new Answer(popped.stream().map(one -> one.message().value()).toList(), null));
        for (Popped one : popped) {
          // What is not ours may be somebody's work.
          if (!one.message().value().startsWith(WholeMessage.CORRUPT)) {
            one.acknowledge();
            wait = 0;
          }
        }
      } catch (Exception e) {
        if (e instanceof InterruptedException || e.getCause() instanceof InterruptedException) {
          return;
        }
        answers.add(new Answer(List.of(), Outcomes.ofGrpc(e).reason()));
      }
    }
  }
}
