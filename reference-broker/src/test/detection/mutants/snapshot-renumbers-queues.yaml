summary: A member that builds its queues from a snapshot does not count the messages that expired before it, so it serves the rest at lower offsets than the others.
promise: The offsets of a queue never go back, and are equal on all members.
anomalies: [divergence, inconsistent-offset, end-offset-regression, nonmonotonic-offset, forgotten, lost, truncated, never-delivered]
from: [redpanda#2284]
code:
  edits:
    - file: AppliedStore.java
      find: |-
        var min = withQueueFiles ? queue.min() : queue.max();
      replace: |
        if (!withQueueFiles) {
          // The queue is made again by its first message in the log.
          org.ordeal.mutants.Reached.mark();
          continue;
        }
        var min = queue.min();
  proof: org.ordeal.replication.RetentionTest#shouldDeleteOldSegmentsAndKeepOffsetsThroughRestartAndRebuild
