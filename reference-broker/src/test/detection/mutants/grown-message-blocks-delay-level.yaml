summary: The delivery of a delayed message counts its properties against the size limit, so a message just below the limit is tried for ever and blocks its level.
promise: Every acknowledged delayed message or retry is delivered.
anomalies: [never-delivered, late-delivery, unrecovered]
from: [rocketmq#4226, rocketmq#4338]
code:
  edits:
    - file: org/ordeal/broker/delay/DelayedDelivery.java
      find: |
        next = message.queueOffset() + 1;
      replace: |
        if (bytes.length > node.settings().maxMessageBytes()) {
          org.ordeal.mutants.Reached.mark();
          break;
        }
        next = message.queueOffset() + 1;
  proof: org.ordeal.broker.HeldBackMessagesTest#shouldDeliverADelayedMessageOfTheLargestSize
