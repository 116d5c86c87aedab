package org.ordeal.live.manual;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.ordeal.cluster.RoleReport;
import org.ordeal.history.BrokerRole;

/** Remembers who led which group when. Thread-safe. */
final class RoleHistory {

  private static final int MOST_REIGNS = 200;

  /** Time that a running leader may take to answer and still count as one. */
  private static final long SILENT_MILLIS = 3_000;

  private final Deque<ClusterState.Reign> over = new ArrayDeque<>();
  private final Map<String, ClusterState.Reign> present = new HashMap<>();
  private final Map<String, Long> silentSince = new HashMap<>();
  private final Predicate<String> running;
  private Map<String, RoleReport> reports = Map.of();

  /**
   * @param running tells whether a node's process runs
   */
  RoleHistory(Predicate<String> running) {
    this.running = running;
  }

  /**
   * Notes what the brokers said.
   *
   * @param now the moment, in milliseconds
   */
  synchronized void note(List<RoleReport> roles, List<String> groups, long now) {
    Map<String, RoleReport> byNode = new HashMap<>();
    roles.forEach(report -> byNode.put(report.node(), report));
    reports = byNode;
    for (RoleReport report : roles) {
      if (report.role() == BrokerRole.DOWN) {
        silentSince.putIfAbsent(report.node(), now);
      } else {
        silentSince.remove(report.node());
      }
    }
    for (String group : groups) {
      note(group, RoleReport.leader(roles, group), now);
    }
  }

  private void note(String group, Optional<RoleReport> leader, long now) {
    ClusterState.Reign before = present.get(group);
    Long term =
        leader.isPresent() && leader.get().term().isPresent()
            ? (Long) leader.get().term().getAsLong()
            : null;
    if (before != null && leader.isEmpty() && isOnlySilent(before.node(), now)) {
      return;
    }
    if (before != null
        && leader.isPresent()
        && leader.get().node().equals(before.node())
        && Objects.equals(term, before.term())) {
      return;
    }
    if (before != null) {
      long end = Math.min(now, silentSince.getOrDefault(before.node(), now));
      over.add(new ClusterState.Reign(group, before.node(), before.term(), before.from(), end));
      present.remove(group);
      if (over.size() > MOST_REIGNS) {
        over.removeFirst();
      }
    }
    leader.ifPresent(
        found -> present.put(group, new ClusterState.Reign(group, found.node(), term, now, null)));
  }

  /** A busy leader that misses one question leads still. */
  private boolean isOnlySilent(String node, long now) {
    Long since = silentSince.get(node);
    return since != null && running.test(node) && now - since < SILENT_MILLIS;
  }

  /** The node that leads a group; null where none does. */
  synchronized @Nullable String leader(String group) {
    ClusterState.Reign reign = present.get(group);
    return reign == null ? null : reign.node();
  }

  /** Returns the last report of a node; null before it was asked. */
  synchronized @Nullable RoleReport report(String node) {
    return reports.get(node);
  }

  /** Every time in which a node led a group, oldest first. */
  synchronized List<ClusterState.Reign> reigns() {
    List<ClusterState.Reign> all = new ArrayList<>(over);
    all.addAll(present.values());
    return all;
  }
}
