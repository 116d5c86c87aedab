package org.ordeal.checks.explanation;

import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.ordeal.history.BrokerRole;
import org.ordeal.history.ClusterEvent.RoleChanged;

/**
 * The last leader of one broker group, and since when it has led alone.
 *
 * <p>A master that is down and comes back as the master has led all the time. One that follows in
 * between, or leads in another term, has not: another node may have led unseen. Not thread-safe.
 */
final class Tenure {

  /** Nodes whose last role is that of a leader. */
  private final Set<String> claimants = new HashSet<>();

  /** The last node that led; null where there was none, or where it follows now. */
  private @Nullable String leader;

  private OptionalLong leaderTerm = OptionalLong.empty();

  /** Position in the history since which no other node has claimed to lead. */
  private long aloneSince;

  /** Takes the next role that a node of the group reported at a position of the history. */
  void take(long position, RoleChanged change) {
    String node = change.node();
    if (claimants.size() > 1) {
      aloneSince = position;
    }
    if (change.role() == BrokerRole.LEADER) {
      if (!node.equals(leader) || !leaderTerm.equals(change.term())) {
        aloneSince = position;
      }
      claimants.add(node);
      leader = node;
      leaderTerm = change.term();
    } else {
      claimants.remove(node);
      if (node.equals(leader) && change.role() == BrokerRole.FOLLOWER) {
        leader = null;
      }
    }
  }

  /** Finds the node that has led alone from before a position until now. */
  Optional<String> soleLeaderSince(long position) {
    return Optional.ofNullable(leader)
        .filter(node -> aloneSince < position && claimants.equals(Set.of(node)));
  }
}
