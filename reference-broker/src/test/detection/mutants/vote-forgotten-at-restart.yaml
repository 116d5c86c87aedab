summary: A member that restarts knows its term but not its vote, so it can help to elect a second leader in that term.
promise: A term has at most one leader.
anomalies: [lost, truncated, divergence, inconsistent-offset, consumed-then-lost, nonmonotonic-offset, stale-read, end-offset-regression, not-linearizable, not-serving, unrecovered]
from: [cornerstone#65, hazelcast#16643]
code:
  edits:
    - file: org/ordeal/replication/VoteFile.java
      find: |
        if (sequence == 0 && !blank) {
      replace: |
        if (!vote.isEmpty()) {
          org.ordeal.mutants.Reached.mark();
          vote = PeerId.emptyPeer();
        }
        if (sequence == 0 && !blank) {
  proof: org.ordeal.replication.VoteFileTest#shouldRememberTheLastVoteAtWhicheverStepThePowerGoes
