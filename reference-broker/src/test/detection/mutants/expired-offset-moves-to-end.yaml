summary: A pull from an offset that has expired is sent to the end of its queue instead of to the oldest message, so the consumer skips all that is still there.
promise: The messages of every readable queue reach their consumers.
anomalies: [never-delivered, poll-skip, offset-gap, lost, unreadable]
from: [rocketmq#10955]
code:
  edits:
    - file: PullHandler.java
      find: |-
        long next = sentToLeader ? pull.offset() : found.nextOffset();
      replace: |
        long next = sentToLeader ? pull.offset() : found.nextOffset();
        if (code == ResponseCode.PULL_OFFSET_MOVED && next != found.maxOffset()) {
          org.ordeal.mutants.Reached.mark();
          next = found.maxOffset();
        }
  proof: org.ordeal.broker.DeliveryRulesTest#shouldMoveAnExpiredOffsetToTheOldestMessage
