package org.ordeal.simulation.kernel;

import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Actions that are due at a virtual time: a binary heap. Most timeouts are cancelled long before
 * they are due, so an alarm knows its place and leaves the heap at once.
 */
final class Alarms {

  private Alarm[] heap = new Alarm[1024];
  private int size;
  private long added;

  /** One action. It is a future only because the JDK cancels a thread's timeout through one. */
  final class Alarm implements Future<@Nullable Object> {
    private long nanos;
    private final long order;
    private final Runnable action;
    private int place = -1;

    private Alarm(long nanos, Runnable action) {
      this.nanos = nanos;
      this.order = added++;
      this.action = action;
    }

    /** Makes it due at an earlier time, unless it is over or due before that. */
    void advance(long earlierNanos) {
      if (place >= 0 && earlierNanos < nanos) {
        nanos = earlierNanos;
        rise(this, place);
      }
    }

    private boolean isBefore(Alarm other) {
      return nanos != other.nanos ? nanos < other.nanos : order < other.order;
    }

    @Override
    public boolean cancel(boolean interrupt) {
      if (place >= 0) {
        remove(this);
      }
      return true;
    }

    @Override
    public boolean isCancelled() {
      return place < 0;
    }

    @Override
    public boolean isDone() {
      return place < 0;
    }

    @Override
    public Object get() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object get(long timeout, TimeUnit unit) {
      throw new UnsupportedOperationException();
    }
  }

  Alarm add(long nanos, Runnable action) {
    Alarm alarm = new Alarm(nanos, action);
    if (size == heap.length) {
      heap = Arrays.copyOf(heap, 2 * size);
    }
    rise(alarm, size++);
    return alarm;
  }

  void clear() {
    heap = new Alarm[1];
    size = 0;
  }

  /** Returns when the next action is due; {@link Long#MAX_VALUE} if there is none. */
  long nextNanos() {
    return size == 0 ? Long.MAX_VALUE : heap[0].nanos;
  }

  /** Runs the actions that are due, in the order of their times and then of their arrival. */
  void runDue(long nowNanos) {
    while (nextNanos() <= nowNanos) {
      Alarm due = heap[0];
      remove(due);
      due.action.run();
    }
  }

  @SuppressWarnings("NullAway") // slots beyond the size are never read
  private void remove(Alarm alarm) {
    int place = alarm.place;
    alarm.place = -1;
    Alarm last = heap[--size];
    heap[size] = null;
    if (place < size) {
      rise(last, sink(last, place));
    }
  }

  private int sink(Alarm alarm, int from) {
    int place = from;
    for (int child = 2 * place + 1; child < size; child = 2 * place + 1) {
      if (child + 1 < size && heap[child + 1].isBefore(heap[child])) {
        child++;
      }
      if (!heap[child].isBefore(alarm)) {
        break;
      }
      put(heap[child], place);
      place = child;
    }
    return place;
  }

  private void rise(Alarm alarm, int from) {
    int place = from;
    while (place > 0 && alarm.isBefore(heap[(place - 1) / 2])) {
      put(heap[(place - 1) / 2], place);
      place = (place - 1) / 2;
    }
    put(alarm, place);
  }

  private void put(Alarm alarm, int place) {
    heap[place] = alarm;
    alarm.place = place;
  }
}
