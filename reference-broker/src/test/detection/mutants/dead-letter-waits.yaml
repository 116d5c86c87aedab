summary: A message whose last retry has failed waits for its last delay once more (two hours by default) before it is a dead letter.
promise: After the last retry a message is in the dead-letter topic.
anomalies: [fresh-wait]
from: [rocketmq#2724]
# Needs: no fault. A push consumer that fails on one message more often than maxReconsumeTimes.
code:
  edits:
    - file: org/ordeal/broker/SendBackHandler.java
      find: properties.put(MessageProperties.DELAY, "0");
      replace: |
        properties.put(MessageProperties.DELAY, "0");
        var waited = message.properties().get(MessageProperties.DELAY);
        if (waited != null) {
          org.ordeal.mutants.Reached.mark();
          properties.put(MessageProperties.DELAY, waited);
          var place = delayed.divert(target, queueId, properties);
          if (place != null) {
            topic = place.topic();
            queueId = place.queueId();
          }
        }
run:
  load: {workload: application, rate: 20, timeMillis: 20000}
