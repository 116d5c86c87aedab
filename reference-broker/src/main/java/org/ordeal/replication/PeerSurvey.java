package org.ordeal.replication;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The newest term and the longest log of the other members, which a member collects at each start.
 *
 * <p>A store that was restored from a backup looks like that of a member that crashed at the time
 * of the backup, so each start counts as a restore. Whatever the member had promised, another one
 * knows too: a vote went to a candidate that had stored the term, and an entry came from a leader
 * or went to a follower. So the member casts no vote up to that term ({@link VoteFile#abstain}),
 * and none for a shorter log ({@link ElectionGuard}). The same covers entries that a power loss
 * took under ASYNC_FLUSH. (Michael, Ports, Sharma and Szekeres, "Recovering Shared Objects Without
 * Stable Storage", 2017, treat a store that forgets everything.)
 *
 * <p>While a member does not answer, a restore cannot be told from a crash. {@link Admission} then
 * waits for a limited time, since Raft promises that a majority can start alone. Thread-safe.
 */
final class PeerSurvey {

  /**
   * The answer of one member.
   *
   * @param log the last entry that no later leader may lack
   */
  record Progress(long term, LogId log) {
    static final Progress NONE = new Progress(0, new LogId(0, 0));

    /** Reads what {@link #encode} wrote; a broker of format 2 answers with an empty text. */
    static Progress decode(String text) {
      if (!text.matches("\\d{1,18} \\d{1,18} \\d{1,18}")) {
        return NONE;
      }
      var numbers = text.split(" ", -1);
      return new Progress(
          Long.parseLong(numbers[0]),
          new LogId(Long.parseLong(numbers[2]), Long.parseLong(numbers[1])));
    }

    String encode() {
      return term + " " + log.getTerm() + " " + log.getIndex();
    }
  }

  private final Set<PeerId> answered = new HashSet<>();
  private Progress furthest = Progress.NONE;

  synchronized void add(PeerId member, Progress progress) {
    answered.add(member);
    furthest =
        new Progress(
            Math.max(furthest.term, progress.term),
            furthest.log.compareTo(progress.log) >= 0 ? furthest.log : progress.log);
  }

  /** Returns those of the members that have not answered yet. */
  synchronized List<PeerId> missing(List<PeerId> members) {
    return members.stream().filter(member -> !answered.contains(member)).toList();
  }

  synchronized Progress furthest() {
    return furthest;
  }
}
