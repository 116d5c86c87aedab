summary: The broker confirms the release of a queue lock but keeps the lock, so after a rebalance the queue stands still until the lease ends.
promise: With orderly consumption, a queue that its consumer has released goes to the next consumer at once.
anomalies: [late-delivery, never-delivered, not-linearizable, unrecovered]
from: [rocketmq-client-go#1220, rocketmq-client-go#994]
code:
  edits:
    - file: org/ordeal/broker/consume/QueueLocks.java
      find: |
        if (held.isEmpty()) {
      replace: |
        if (held.isEmpty() || org.ordeal.mutants.Reached.here()) {
  proof: org.ordeal.broker.QueueLocksTest#shouldGiveAReleasedQueueToAnotherClientAtOnce
