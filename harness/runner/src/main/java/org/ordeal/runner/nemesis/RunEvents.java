package org.ordeal.runner.nemesis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.Schedule.Event;
import org.ordeal.history.Schedule.Trigger;

/**
 * The events of a run that a fault can be bound to, with their times. Thread-safe.
 *
 * <p>Elections and acknowledgements are polled by others ({@link RoleWatch}, the run), who poll
 * faster while {@link #awaited} says that a fault waits for one.
 */
public final class RunEvents {

  /** Interval of polls while a fault waits for what they find. */
  public static final long FAST_POLL_MILLIS = 50;

  private static final long NOT_YET = Long.MIN_VALUE;

  private final LongSupplier nanos;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final List<Occurrence> occurrences = new ArrayList<>();
  private final Map<String, Leader> leaders = new HashMap<>();
  private final List<Trigger> awaited = new ArrayList<>();
  private long acknowledged;
  private boolean stopped;

  private record Leader(String node, OptionalLong term) {}

  /**
   * Something that happened.
   *
   * @param number of the entry, or of the election within the group
   * @param acknowledged operations that had succeeded by then
   */
  private record Occurrence(
      Event event, int number, @Nullable String group, long nanos, long acknowledged) {

    boolean is(Trigger trigger) {
      return event == trigger.event()
          && (event == Event.LOAD_STARTED || number == trigger.number())
          && (trigger.group() == null || trigger.group().equals(group));
    }
  }

  /**
   * @param nanos nanoseconds since the start of the run
   */
  public RunEvents(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Notes when the load starts. */
  void loadStarted(long atNanos) {
    note(Event.LOAD_STARTED, 0, null, atNanos);
  }

  /** Notes what became of an entry of the schedule. */
  void entry(Event event, int number, long atNanos) {
    assert event.ofEntry() : event;
    note(event, number, null, atNanos);
  }

  /**
   * Notes who leads a group. A new node or a new term means an election; the first leader that is
   * seen was elected before the load.
   *
   * @param term where the leader tells one
   */
  void leads(String group, String node, OptionalLong term) {
    lock.lock();
    try {
      Leader now = new Leader(node, term);
      Leader before = leaders.put(group, now);
      if (before != null && !before.equals(now)) {
        long earlier =
            occurrences.stream()
                .filter(o -> o.event() == Event.LEADER_ELECTED && group.equals(o.group()))
                .count();
        note(Event.LEADER_ELECTED, (int) earlier + 1, group, nanos.getAsLong());
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns who led a group when it was last looked at. */
  Optional<String> leader(String group) {
    lock.lock();
    try {
      return Optional.ofNullable(leaders.get(group)).map(Leader::node);
    } finally {
      lock.unlock();
    }
  }

  /** Notes how many operations have succeeded since the load began. */
  public void acknowledged(long total) {
    lock.lock();
    try {
      acknowledged = Math.max(acknowledged, total);
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void note(Event event, int number, @Nullable String group, long atNanos) {
    lock.lock();
    try {
      occurrences.add(new Occurrence(event, number, group, atNanos, acknowledged));
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Ends every wait. */
  void stop() {
    lock.lock();
    try {
      stopped = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether a fault waits for an election or for acknowledgements now. */
  public boolean awaited() {
    lock.lock();
    try {
      return awaited.stream()
          .anyMatch(t -> t.event() == Event.LEADER_ELECTED || t.acknowledgements() > 0);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Waits for the moment that a trigger describes.
   *
   * @param untilNanos the time to give up, in nanoseconds since the start of the run
   * @return whether the moment came; false where the time was over or {@link #stop} was called
   */
  boolean await(Trigger trigger, long untilNanos) throws InterruptedException {
    lock.lock();
    awaited.add(trigger);
    try {
      long from = NOT_YET;
      while (!stopped) {
        long now = nanos.getAsLong();
        from = from == NOT_YET ? from(trigger, now) : from;
        long moment = from == NOT_YET ? untilNanos : from + trigger.delayMillis() * 1_000_000;
        if (from != NOT_YET && now >= moment) {
          return true;
        }
        if (now >= untilNanos) {
          return false;
        }
        changed.awaitNanos(Math.min(moment, untilNanos) - now);
      }
      return false;
    } finally {
      awaited.remove(trigger);
      lock.unlock();
    }
  }

  /** The time from which a trigger's delay counts; {@link #NOT_YET} before that. */
  private long from(Trigger trigger, long now) {
    for (Occurrence occurrence : occurrences) {
      if (occurrence.is(trigger)) {
        if (trigger.acknowledgements() == 0) {
          return occurrence.nanos();
        }
        return acknowledged - occurrence.acknowledged() >= trigger.acknowledgements()
            ? now
            : NOT_YET;
      }
    }
    return NOT_YET;
  }

  /**
   * Returns the nearest event before a moment, and the distance to it. An election before the first
   * fault was chance, and need not come again: it is left out.
   *
   * @param atNanos the moment, in nanoseconds since the start of the run
   */
  Optional<Trigger> before(long atNanos) {
    lock.lock();
    try {
      long firstFault =
          occurrences.stream()
              .filter(o -> o.event() == Event.IN_FORCE)
              .mapToLong(Occurrence::nanos)
              .min()
              .orElse(Long.MAX_VALUE);
      return occurrences.stream()
          .filter(o -> o.nanos() < atNanos)
          .filter(o -> o.event() != Event.LEADER_ELECTED || o.nanos() > firstFault)
          .max(Comparator.comparingLong(Occurrence::nanos))
          .map(
              nearest ->
                  new Trigger(
                      nearest.event(),
                      nearest.number(),
                      nearest.group(),
                      0,
                      (atNanos - nearest.nanos()) / 1_000_000));
    } finally {
      lock.unlock();
    }
  }
}
