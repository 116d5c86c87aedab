summary: The unique key of a batch replaces those of its messages, so consumers get them all under one id, and the ids that the producer has find nothing.
promise: The id in the answer to a send names the message that was sent.
anomalies: [not-found, not-found-by-key, unexpected, duplicate]
from: [rocketmq#9416]
code:
  edits:
    - file: SendHandler.java
      find: |-
        if (!name.equals(MessageProperties.UNIQ_KEY)) {
      replace: |
        if (name.equals(MessageProperties.UNIQ_KEY)) {
          if (!value.equals(properties.put(name, value))) {
            org.ordeal.mutants.Reached.mark();
          }
        } else {
  proof: org.ordeal.broker.DeliveryRulesTest#shouldKeepTheUniqueKeyOfAMessageInABatch
