summary: The leader delivers all delayed messages that it has read when the first of them is due.
promise: A delayed message is not delivered before its delay is over.
anomalies: [early-delivery]
from: [rocketmq-rust#9154, rocketmq#9406]
code:
  edits:
    - file: DelayedDelivery.java
      find: if (stored > due) {
      replace: |
        if (!drafts.isEmpty() && stored > due) {
          org.ordeal.mutants.Reached.mark();
        }
        if (drafts.isEmpty() && stored > due) {
run:
  load: {workload: delay, timeMillis: 12000}
