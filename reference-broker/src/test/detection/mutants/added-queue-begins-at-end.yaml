summary: A group without an offset in a young queue is not told to begin at 0, so with the default setting it skips what was sent to a new or added queue before it got there.
promise: The messages of every readable queue reach their consumers.
anomalies: [never-delivered, poll-skip]
from: [rocketmq#9307]
code:
  edits:
    - file: OffsetHandler.java
      find: |-
        return offset(0);
      replace: |
        org.ordeal.mutants.Reached.mark();
  proof: org.ordeal.broker.DeliveryRulesTest#shouldHaveAGroupBeginAYoungQueueAtItsFirstMessage
