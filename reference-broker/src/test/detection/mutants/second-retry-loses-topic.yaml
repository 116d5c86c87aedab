summary: Each retry overwrites the original topic of a message, so from the second on consumers get it under the name of the retry topic.
promise: A message comes again under the topic that it was sent to.
anomalies: [unexpected, never-delivered]
from: [pulsar#12451]
code:
  edits:
    - file: org/ordeal/broker/send/SendBackHandler.java
      find: |
        properties.putIfAbsent(MessageProperties.RETRY_TOPIC, message.topic());
      replace: |
        var original = properties.put(MessageProperties.RETRY_TOPIC, message.topic());
        if (original != null && !original.equals(message.topic())) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.ConsumerRequestsTest#shouldKeepTheOriginalTopicOverTwoRetries
