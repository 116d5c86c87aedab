package org.ordeal.live.manual;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ordeal.cluster.RoleReport;
import org.ordeal.live.manual.ClusterState.LeaderPeriod;
import org.ordeal.runner.nemesis.Roles;

/** Remembers who led which group when. Thread-safe. */
final class RoleHistory {

  private static final int MAX_PERIODS = 200;

  /** Time that a running leader may take to answer and still count as one. */
  private static final long SILENT_MILLIS = 3_000;

  private final Deque<LeaderPeriod> over = new ArrayDeque<>();
  private final Map<String, LeaderPeriod> present = new HashMap<>();
  private final Predicate<String> running;

  /**
   * @param running tells whether a node's process runs
   */
  RoleHistory(Predicate<String> running) {
    this.running = running;
  }

  /** Records the leader of a group at a moment, in milliseconds. */
  synchronized void note(Roles roles, String group, long now) {
    RoleReport leader = roles.leader(group).orElse(null);
    Long term =
        leader != null && leader.term().isPresent() ? (Long) leader.term().getAsLong() : null;
    LeaderPeriod before = present.get(group);
    if (before != null) {
      Optional<Long> silentSince =
          roles
              .of(before.node())
              .filter(report -> !report.role().answered())
              .map(report -> report.nanos() / 1_000_000);
      // A busy leader that misses one poll is still the leader.
      boolean busy =
          running.test(before.node())
              && silentSince.filter(since -> now - since < SILENT_MILLIS).isPresent();
      if (leader == null
          ? busy
          : leader.node().equals(before.node()) && Objects.equals(term, before.term())) {
        return;
      }
      over.add(
          new LeaderPeriod(
              group, before.node(), before.term(), before.from(), silentSince.orElse(now)));
      present.remove(group);
      if (over.size() > MAX_PERIODS) {
        over.removeFirst();
      }
    }
    if (leader != null) {
      present.put(group, new LeaderPeriod(group, leader.node(), term, now, null));
    }
  }

  synchronized Optional<String> leader(String group) {
    return Optional.ofNullable(present.get(group)).map(LeaderPeriod::node);
  }

  /** Returns every time in which a node led a group, oldest first. */
  synchronized List<LeaderPeriod> periods() {
    return Stream.concat(over.stream(), present.values().stream()).toList();
  }
}
