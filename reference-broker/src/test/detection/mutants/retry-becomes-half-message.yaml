summary: A message of a committed transaction that a consumer gives back is stored as a new half message, and its producer is asked again.
promise: A message that is given back comes again after its delay, whether its producer still knows it or not.
anomalies: [never-delivered, late-delivery, early-delivery]
from: [rocketmq#1648]
code:
  edits:
    - file: org/ordeal/broker/send/SendBackHandler.java
      find: |
        var place = delayed.divert(target, queueId, properties);
      replace: |
        var place = delayed.divert(target, queueId, properties);
        if (Boolean.parseBoolean(properties.get(MessageProperties.TRANSACTION_PREPARED))) {
          org.ordeal.mutants.Reached.mark();
          properties.remove(MessageProperties.DELAY);
          place = new DelayedDelivery.Place(Topics.HALF, 0);
        }
  proof: org.ordeal.broker.ConsumerRequestsTest#shouldRetryACommittedMessageWithoutItsProducer
