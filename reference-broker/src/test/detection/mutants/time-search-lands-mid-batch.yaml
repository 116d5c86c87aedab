summary: The search by time stops at any message of that millisecond, so a group that is reset to the time of a batch skips a part of the batch.
promise: A reset to a time delivers every message that was stored from that time on.
anomalies: [not-found, never-delivered, poll-skip, group-offset-regression]
from: [rocketmq#5445]
code:
  edits:
    - file: org/ordeal/replication/state/MessageReader.java
      find: |
        return BinarySearch.first(
            queue.minOffset(), queue.maxOffset(), at -> storeTimeAt(queue, at) >= millis);
      replace: |
        var low = queue.minOffset();
        var high = queue.maxOffset();
        while (low < high) {
          var middle = (low + high) >>> 1;
          var stored = storeTimeAt(queue, middle);
          if (stored == millis) {
            if (middle > low && storeTimeAt(queue, middle - 1) >= millis) {
              org.ordeal.mutants.Reached.mark();
            }
            return middle;
          }
          if (stored < millis) {
            low = middle + 1;
          } else {
            high = middle;
          }
        }
        return low;
  proof: org.ordeal.replication.SingleReplicaTest#shouldFindTheFirstOfSeveralMessagesOfOneTime
