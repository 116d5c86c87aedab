summary: The revival of a popped message whose topic was deleted is tried for ever, and holds up all that is due after it.
promise: Unacknowledged and timed messages come in their time, whatever happens to other topics.
anomalies: [never-delivered, late-delivery]
from: [rocketmq#8479]
code:
  edits:
    - file: org/ordeal/broker/delay/TimedDelivery.java
      find: |
        log.warn("An unacknowledged message of {} was deleted by age.", message.realTopic());
        return null;
      replace: |
        org.ordeal.mutants.Reached.mark();
        throw new BadRequestException("The popped message cannot be read yet.");
  proof: org.ordeal.broker.PopTest#shouldGiveMessagesAgainBehindOneOfADeletedTopic
