summary: The receipt of a pop keeps the number of its queue in a byte, so from queue 128 on acknowledgements miss it and the messages come again.
promise: An acknowledged message does not come again.
anomalies: [redelivered]
from: [rocketmq#6012]
code:
  edits:
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        new PopReceipt(queue.group(), queue.topic(), queue.queueId(), offset, taken.popMillis);
      replace: |
        new PopReceipt(queue.group(), queue.topic(), (byte) queue.queueId(), offset, taken.popMillis);
        if (pop.attemptId() == null && receipt.queueId() != queue.queueId()) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.PopTest#shouldTakeAnAcknowledgementInAQueueWithAHighNumber
