package org.ordeal.runner.nemesis;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.ordeal.cluster.RunningCluster;
import org.ordeal.history.ClusterEvent;
import org.ordeal.runner.clock.RepeatedTask;
import org.ordeal.runner.clock.RunClock;

/** Polls the brokers of a running cluster for their roles, until {@link #close}. */
public final class RoleWatch implements AutoCloseable {

  private final Roles roles = new Roles();
  private final RepeatedTask polls;

  /** Starts to poll; {@code interval} is asked before each pause. */
  public RoleWatch(
      RunningCluster cluster,
      RunClock clock,
      Supplier<Duration> interval,
      BiConsumer<List<ClusterEvent>, Roles> listener) {
    polls = new RepeatedTask(clock, "roles", interval, () -> listener.accept(poll(cluster), roles));
  }

  /** Starts the watch of a run: changes go to its history, elections to the faults that wait. */
  public static RoleWatch ofRun(RunningCluster cluster, NemesisJournal journal, RunEvents events) {
    return new RoleWatch(
        cluster,
        events.clock(),
        events::pollInterval,
        (changes, roles) -> {
          changes.forEach(journal::write);
          for (String group : cluster.groups()) {
            roles
                .leader(group)
                .ifPresent(leader -> events.leads(group, leader.node(), leader.term()));
          }
        });
  }

  public Roles roles() {
    return roles;
  }

  private List<ClusterEvent> poll(RunningCluster cluster) throws InterruptedException {
    try {
      return roles.update(cluster.roles());
    } catch (RuntimeException failed) {
      return roles.forget(String.valueOf(failed.getMessage()));
    }
  }

  /** Returns once the last poll has ended. */
  @Override
  public void close() {
    polls.close();
  }
}
