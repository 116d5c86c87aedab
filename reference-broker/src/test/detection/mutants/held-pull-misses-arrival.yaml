summary: A message that arrives just before a pull is held does not wake it, so the consumer waits for the next message or the end of its long poll.
promise: A waiting consumer gets a message as soon as it is stored.
anomalies: [fresh-wait]
from: [rocketmq#7358]
code:
  edits:
    - file: org/ordeal/broker/consume/PullHandler.java
      find: |
        arrived(pull.topic(), pull.queueId(), node.replica().maxOffset(pull.topic(), pull.queueId()));
      replace: |
        if (pull.offset() < node.replica().maxOffset(pull.topic(), pull.queueId())) {
          org.ordeal.mutants.Reached.mark();
        }
