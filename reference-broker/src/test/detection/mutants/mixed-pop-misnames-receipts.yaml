summary: A pop that returns both new messages and retries names all its receipts after the topic of the first message, so acknowledgements miss the others, which come again.
promise: A message that was popped and acknowledged does not come again.
anomalies: [redelivered]
from: [rocketmq#10945]
code:
  edits:
    - file: PopHandler.java
      find: |-
        new PopReceipt(queue.group(), queue.topic(), queue.queueId(), offset, taken.popMillis);
      replace: |
        new PopReceipt(
            queue.group(),
            taken.starts.isEmpty()
                ? queue.topic()
                : taken.starts.getFirst().startsWith("1 ") ? pop.retryTopic() : pop.topic(),
            queue.queueId(),
            offset,
            taken.popMillis);
        if (!receipt.topic().equals(queue.topic())) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.DeliveryRulesTest#shouldTakeAllAcknowledgementsOfAPopWithRetriesAndNewMessages
