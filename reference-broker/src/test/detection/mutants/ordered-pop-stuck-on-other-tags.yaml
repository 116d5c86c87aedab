summary: An ordered pop that finds only messages of other tags does not move the offset, so the group never gets past a run of them that is longer than one read.
promise: An ordered consumer gets every message of its tag, and its offset passes the others.
anomalies: [never-delivered, skipped-by-tag, late-delivery]
from: [rocketmq#9339]
code:
  edits:
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        if (begins || found.nextOffset() != start) {
      replace: |
        if (!begins && pop.attemptId() != null && found.status() == org.ordeal.replication.api.Fetch.Status.NO_MATCHED_MESSAGE) {
          org.ordeal.mutants.Reached.mark();
          return;
        }
        if (begins || found.nextOffset() != start) {
  proof: org.ordeal.broker.ConsumerRequestsTest#shouldMoveAnOrderedPopPastOtherTags
