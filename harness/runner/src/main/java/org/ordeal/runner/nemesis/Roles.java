package org.ordeal.runner.nemesis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ordeal.cluster.RoleReport;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent;
import org.ordeal.history.ClusterEvent.RoleChanged;
import org.ordeal.history.ClusterEvent.RolesUnknown;

/**
 * The role that each broker reported last, and the only source of {@link RoleChanged}. Thread-safe.
 */
public final class Roles {

  /** Each node's first report of the role and term that it has now. */
  private final Map<String, RoleReport> reports = new HashMap<>();

  /** The node that last began to lead each group. */
  private final Map<String, String> leaders = new HashMap<>();

  private int leaderChanges;

  /** Stores the brokers' reports, and returns the changes of roles. */
  public synchronized List<ClusterEvent> update(List<RoleReport> latest) {
    List<ClusterEvent> changes = new ArrayList<>();
    for (RoleReport report : latest) {
      RoleReport before = reports.get(report.node());
      boolean stillDown =
          before != null && before.role() == BrokerRole.DOWN && !report.role().answered();
      if (stillDown || (before != null && event(before).equals(event(report)))) {
        continue;
      }
      reports.put(report.node(), report);
      changes.add(event(report));
      if (report.role() == BrokerRole.LEADER) {
        String former = leaders.put(report.group(), report.node());
        leaderChanges += former == null || former.equals(report.node()) ? 0 : 1;
      }
    }
    return changes;
  }

  private static RoleChanged event(RoleReport report) {
    return new RoleChanged(report.node(), report.group(), report.role(), report.term());
  }

  /** Forgets all roles after a failed poll, and returns the changes of roles. */
  synchronized List<ClusterEvent> forget(String error) {
    boolean known = !reports.isEmpty();
    reports.clear();
    return known ? List.of(new RolesUnknown(error)) : List.of();
  }

  /** Returns a broker's first report of its present role; empty if its role is not known. */
  public synchronized Optional<RoleReport> of(String node) {
    return Optional.ofNullable(reports.get(node));
  }

  /** Returns the leader of a group, see {@link RoleReport#leader}. */
  public synchronized Optional<RoleReport> leader(String group) {
    return RoleReport.leader(reports.values(), group);
  }

  /** Returns how often a group was seen to be led by another node than before. */
  public synchronized int leaderChanges() {
    return leaderChanges;
  }
}
