package org.ordeal.runner.nemesis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.ordeal.cluster.RoleReport;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;

/**
 * Asks every broker for its role, again and again, and writes down each change: who led when. Ends
 * with {@link #close}.
 */
public final class RoleWatch implements AutoCloseable {

  private static final long INTERVAL_MILLIS = 500;

  private final RunningCluster cluster;
  private final NemesisJournal journal;
  private final RunEvents events;
  private final CountDownLatch stop = new CountDownLatch(1);
  private final Map<String, String> last = new HashMap<>();
  private final Map<String, String> leaders = new HashMap<>();
  private final Thread thread;
  private final AtomicInteger leaderChanges = new AtomicInteger();

  public RoleWatch(RunningCluster cluster, NemesisJournal journal, RunEvents events) {
    this.cluster = cluster;
    this.journal = journal;
    this.events = events;
    this.thread = Thread.ofVirtual().name("roles").start(this::watch);
  }

  /** Returns how often a group was seen to be led by another node than before. */
  public int leaderChanges() {
    return leaderChanges.get();
  }

  private void watch() {
    try {
      do {
        List<RoleReport> views;
        try {
          views = cluster.roles();
        } catch (RuntimeException failed) {
          journal.write(new RolesUnknown(String.valueOf(failed.getMessage())));
          return;
        }
        views.forEach(this::note);
        for (String group : cluster.groups()) {
          RoleReport.leader(views, group)
              .ifPresent(leader -> events.leads(group, leader.node(), leader.term()));
        }
      } while (!stop.await(interval(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  private long interval() {
    return events.awaited() ? RunEvents.FAST_POLL_MILLIS : INTERVAL_MILLIS;
  }

  private void note(RoleReport view) {
    String role = view.role().label();
    String seen = role + " " + view.term();
    if (seen.equals(last.put(view.node(), seen))) {
      return;
    }
    journal.write(new RoleChanged(view.node(), view.group(), view.role(), view.term()));
    if (view.role() == BrokerRole.LEADER) {
      String before = leaders.put(view.group(), view.node());
      if (before != null && !before.equals(view.node())) {
        leaderChanges.incrementAndGet();
      }
    }
  }

  @Override
  public void close() {
    stop.countDown();
    try {
      thread.join();
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }
}
