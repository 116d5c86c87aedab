package org.ordeal.broker.consume;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.ordeal.remoting.Exchange;
import org.ordeal.remoting.protocol.ResponseCode;
import org.ordeal.timing.ServerClock;
import org.ordeal.timing.Worker;

/**
 * Pulls or pops that found nothing. They wait for a message, for their deadline, or for their
 * client to go. Thread-safe.
 *
 * @param <K> the place where a message is awaited: a queue or a topic
 */
final class LongPolls<K, P extends LongPolls.Poll> {
  private static final Duration TICK = Duration.ofMillis(50);

  /** A request that may wait. */
  interface Poll {
    Exchange exchange();

    long untilNanos();

    default boolean mayWait(ServerClock clock) {
      return untilNanos() - clock.nanos() > 0;
    }
  }

  /** A poll is listed under each of its places, and for a while after its release. */
  private final Map<K, List<P>> places = new ConcurrentHashMap<>();

  private final Set<Exchange> held = ConcurrentHashMap.newKeySet();
  private final Consumer<P> resume;

  LongPolls(ServerClock clock, Worker deadlines, Consumer<P> resume) {
    this.resume = resume;
    deadlines.repeat(
        TICK, () -> resumeAll(poll -> !poll.mayWait(clock) || !poll.exchange().peer().isOpen()));
  }

  /** Holds a poll, and returns false if too many are held. */
  boolean hold(P poll, List<K> awaited) {
    if (!poll.exchange().mayWait()) {
      return false;
    }
    held.add(poll.exchange());
    for (var place : awaited) {
      places.compute(
          place,
          (_, list) -> {
            var next = list == null ? new ArrayList<P>(2) : list;
            next.add(poll);
            return next;
          });
    }
    return true;
  }

  /** Releases a poll without resuming it, and returns whether it was held. */
  boolean release(P poll) {
    return held.remove(poll.exchange());
  }

  int size() {
    return held.size();
  }

  void resumeAll(Predicate<P> ready) {
    places.keySet().forEach(place -> resume(place, ready));
  }

  /** Resumes the polls of one place that are ready. */
  void resume(K place, Predicate<P> ready) {
    if (!places.containsKey(place)) {
      return;
    }
    var taken = new ArrayList<P>();
    places.computeIfPresent(
        place,
        (_, list) -> {
          list.removeIf(
              poll -> !held.contains(poll.exchange()) || (ready.test(poll) && taken.add(poll)));
          return list.isEmpty() ? null : list;
        });
    for (var poll : taken) {
      if (!release(poll)) {
        continue;
      }
      if (poll.exchange().peer().isOpen()) {
        resume.accept(poll);
      } else {
        poll.exchange()
            .reply(ResponseCode.SYSTEM_ERROR, "The client has gone."); // Frees its memory.
      }
    }
  }
}
