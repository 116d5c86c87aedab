package org.ordeal.cluster;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ordeal.history.BrokerRole;

/**
 * Role of a broker, as it reported it.
 *
 * @param node the broker
 * @param role what it said
 * @param term its term or epoch, where it tells one
 * @param nanos when it answered, in nanoseconds since the start of the run
 */
public record RoleReport(
    String node, String group, BrokerRole role, OptionalLong term, long nanos) {

  /**
   * Returns the leader of a group according to these reports. If several brokers claim to lead, the
   * latest term wins: the others do not know yet that they were deposed. Empty if no broker claims
   * to lead, or if terms do not decide.
   */
  public static Optional<RoleReport> leader(Collection<RoleReport> reports, String group) {
    List<RoleReport> claims =
        reports.stream()
            .filter(report -> report.group().equals(group) && report.role() == BrokerRole.LEADER)
            .toList();
    long latest = claims.stream().mapToLong(claim -> claim.term().orElse(-1)).max().orElse(-1);
    List<RoleReport> newest =
        claims.stream().filter(claim -> claim.term().orElse(-1) == latest).toList();
    return newest.size() == 1 ? Optional.of(newest.getFirst()) : Optional.empty();
  }
}
