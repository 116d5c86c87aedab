summary: The progress of delay levels is read when the broker starts, and not when it becomes the leader, so it delivers old messages again.
promise: A fail-over does not repeat delayed messages and retries that were delivered long before.
anomalies: [duplicate, redelivered, late-delivery]
from: [rocketmq#2357, rocketmq#2518]
code:
  edits:
    - file: org/ordeal/broker/delay/DelayedDelivery.java
      find: |
        worker.repeat(TICK, this::tick);
      replace: |
        progress = new long[queuesInUse()];
        for (int level = 0; level < progress.length; level++) {
          progress[level] = Math.max(0, replica.consumerOffset(GROUP, Topics.SCHEDULE, level));
        }
        worker.repeat(TICK, this::tick);
    - file: org/ordeal/broker/delay/DelayedDelivery.java
      find: |
        progress = new long[queuesInUse()];
        for (int i = 0; i < progress.length; i++) {
          progress[i] = Math.max(0, replica.consumerOffset(GROUP, Topics.SCHEDULE, i));
      replace: |
        progress = java.util.Arrays.copyOf(progress, queuesInUse());
        for (int i = 0; i < progress.length; i++) {
          if (progress[i] < replica.consumerOffset(GROUP, Topics.SCHEDULE, i)) {
            org.ordeal.mutants.Reached.mark();
          }
  proof: org.ordeal.broker.NewTermTest#shouldNotDeliverAgainWhatAnotherLeaderHasDelivered
