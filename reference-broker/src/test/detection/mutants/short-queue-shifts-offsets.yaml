summary: Queue files are not synced, and recovery takes the end of a queue from its files, so after a power loss a member omits messages and gives their offsets to later ones.
promise: A member serves the same queues after a crash as before.
anomalies: [lost, truncated, divergence, inconsistent-offset, end-offset-regression, nonmonotonic-offset, gone-after-restart, consumed-then-lost, unreadable, never-delivered]
from: [rocketmq#7355]
code:
  edits:
    - file: ConsumeQueue.java
      find: |-
        chunk.file.force();
      replace: |
        // The kernel writes the units in its own time.
    - file: ConsumeQueue.java
      find: |-
        queue.cutTo(minOffset, maxOffset);
      replace: |
        var end = minOffset;
        if (!chunks.isEmpty()) {
          var last = chunks.getLast();
          end = Math.max(end, last.first + last.file.size() / UNIT_BYTES);
        }
        if (end < maxOffset) {
          org.ordeal.mutants.Reached.mark();
          queue.tail = Tail.empty(end);
        }
        queue.cutTo(minOffset, Math.min(end, maxOffset));
  proof: org.ordeal.replication.state.CheckpointsTest#shouldServeEveryUnitAfterAPowerLossAtEachStep
