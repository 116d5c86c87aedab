package org.ordeal.simulation.kernel;

import java.util.ArrayList;
import java.util.List;

/**
 * Wakes the threads whose monitors have become free. In the JDK a real thread does that, at moments
 * that no seed decides; the patch ends that thread.
 */
final class MonitorWaits {

  private final List<SimulatedThread> waiting = new ArrayList<>();
  private final List<SimulatedThread> blocked = new ArrayList<>();

  /** Set by each {@code notify}, since the JVM does not say whom it has chosen. */
  boolean notified;

  /** Takes note of what the thread that has just run waits for, and wakes whom it has freed. */
  void afterStep(SimulatedThread thread) {
    if (notified) {
      notified = false;
      for (int i = waiting.size() - 1; i >= 0; i--) {
        SimulatedThread waiter = waiting.get(i);
        if (waiter.ended || !isInWait(waiter)) {
          waiter.listedAsWaiting = false;
          removeAt(waiting, i);
          list(waiter);
        }
      }
    }
    list(thread);
    if (!blocked.isEmpty()) {
      unblock();
    }
  }

  void clear() {
    waiting.clear();
    blocked.clear();
  }

  private static boolean isInWait(SimulatedThread thread) {
    int state = JdkThreads.state(thread.virtual);
    return state == JdkThreads.WAIT || state == JdkThreads.TIMED_WAIT;
  }

  private void list(SimulatedThread thread) {
    if (JdkThreads.state(thread.virtual) == JdkThreads.BLOCKED) {
      if (!thread.listedAsBlocked) {
        thread.listedAsBlocked = true;
        blocked.add(thread);
      }
    } else if (!thread.listedAsWaiting && isInWait(thread)) {
      thread.listedAsWaiting = true;
      waiting.add(thread);
    }
  }

  private void unblock() {
    boolean anyFree = false;
    for (int i = blocked.size() - 1; i >= 0; i--) {
      SimulatedThread thread = blocked.get(i);
      anyFree |= JdkThreads.mayEnterMonitor(thread.virtual);
      if (thread.ended || JdkThreads.state(thread.virtual) != JdkThreads.BLOCKED) {
        thread.listedAsBlocked = false;
        removeAt(blocked, i);
      }
    }
    Thread free = anyFree ? JdkThreads.takeUnblocked() : null;
    while (free != null) {
      Thread next = JdkThreads.nextUnblocked(free);
      JdkThreads.setNextUnblocked(free, null);
      JdkThreads.setMayEnterMonitor(free, false);
      JdkThreads.unblock(free);
      free = next;
    }
  }

  /** Removes an element in constant time; the last one takes its place. */
  static <T> T removeAt(List<T> list, int index) {
    T last = list.removeLast();
    return index == list.size() ? last : list.set(index, last);
  }
}
