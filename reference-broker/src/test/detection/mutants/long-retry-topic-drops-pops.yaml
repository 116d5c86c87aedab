summary: An unacknowledged popped message is dropped if the names of its group and topic make a retry topic of more than 127 bytes.
promise: A popped message that is not acknowledged comes again, for all legal names.
anomalies: [never-delivered]
from: [rocketmq#5568]
code:
  edits:
    - file: org/ordeal/broker/delay/TimedDelivery.java
      find: |
        var popped = StoredMessage.decode(bytes);
      replace: |
        if (message.realTopic().length() > Byte.MAX_VALUE) {
          org.ordeal.mutants.Reached.mark();
          return null;
        }
        var popped = StoredMessage.decode(bytes);
  proof: org.ordeal.broker.PopTest#shouldGiveAgainAMessageWhoseRetryTopicHasALongName
