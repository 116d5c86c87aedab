package org.ordeal.replication.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers of one member at one moment.
 *
 * @param firstIndex, lastIndex the Raft log's bounds
 * @param minCommitLogOffset, maxCommitLogOffset bytes; the retained part of the commit log
 * @param stableCommitLogOffset everything below is on disk for sure
 * @param diskUsedRatio 0 to 1, of the file store that holds the commit log; -1 where unknown
 * @param writeRefusal why appends are refused though this member may lead, or null
 * @param liveFollowers for a leader: ids of the members that have answered it within an election
 *     timeout
 */
public record ReplicaStatus(
    RoleView role,
    long firstIndex,
    long lastIndex,
    long committedIndex,
    long appliedIndex,
    long minCommitLogOffset,
    long maxCommitLogOffset,
    long stableCommitLogOffset,
    double diskUsedRatio,
    @Nullable String writeRefusal,
    List<String> liveFollowers) {
  public ReplicaStatus {
    liveFollowers = List.copyOf(liveFollowers);
  }
}
