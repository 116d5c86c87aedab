summary: A message that an orderly consumer gives up with exactly its limit of attempts, as clients up to 5.1.0 do, is retried for ever and never becomes a dead letter.
promise: A message whose attempts are used up becomes a dead letter.
anomalies: [redelivered, never-delivered]
from: [rocketmq#6163]
code:
  edits:
    - file: org/ordeal/broker/send/SendHandler.java
      find: |
        (header.reconsumeTimes() == max && locksQueues(group))
      replace: |
        (header.reconsumeTimes() == max && locksQueues(group) && !org.ordeal.mutants.Reached.here())
  proof: org.ordeal.broker.UncommonRequestsTest#shouldBuryWhatAnOrderlyConsumerGivesUpAtItsLimit
