summary: Offsets of one group for different queues of a topic replace each other while they wait for the log, and all are confirmed.
promise: A confirmed offset is the one at which the group goes on.
anomalies: [group-offset-regression, not-linearizable, nonmonotonic-poll]
from: [rocketmq#10700, rocketmq#10988, rocketmq#1427]
code:
  edits:
    - file: OffsetCommits.java
      find: |
        var key = new Key(offset.group(), offset.topic(), offset.queueId());
      replace: |
        var key = new Key(offset.group(), offset.topic(), 0);
        var replaced = waiting.get(key);
        if (replaced != null && replaced.queueId() != offset.queueId()) {
          org.ordeal.mutants.Reached.mark();
        }
