summary: A queue whose messages have all expired keeps its old minimum offset, so consumers are sent to deleted messages.
promise: A queue serves every offset from its minimum to its end.
anomalies: [offset-gap, unreadable, lost, truncated, never-delivered, not-serving, unrecovered]
from: [rocketmq#8753, rocketmq#1960]
code:
  edits:
    - file: org/ordeal/store/ConsumeQueue.java
      find: |
        minOffset = Math.max(minOffset, low);
      replace: |
        if (low == maxOffset() && low > minOffset) {
          org.ordeal.mutants.Reached.mark();
          return;
        }
        minOffset = Math.max(minOffset, low);
  proof: org.ordeal.store.DerivedFilesTest#shouldRaiseTheMinimumToTheFirstMessageThatIsLeft
