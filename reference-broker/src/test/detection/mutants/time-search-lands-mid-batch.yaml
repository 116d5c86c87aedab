summary: The search by time stops at any message of that millisecond, so a group that is reset to the time of a batch skips a part of the batch.
promise: A reset to a time delivers every message that was stored from that time on.
anomalies: [not-found, never-delivered, poll-skip, group-offset-regression]
from: [rocketmq#5445]
code:
  edits:
    - file: org/ordeal/replication/state/MessageReader.java
      find: |
        if (storeTimeAt(queue, middle) < millis) {
      replace: |
        var stored = storeTimeAt(queue, middle);
        if (stored == millis) {
          if (middle > low && storeTimeAt(queue, middle - 1) >= millis) {
            org.ordeal.mutants.Reached.mark();
          }
          return middle;
        }
        if (stored < millis) {
  proof: org.ordeal.replication.SingleReplicaTest#shouldFindTheFirstOfSeveralMessagesOfOneTime
