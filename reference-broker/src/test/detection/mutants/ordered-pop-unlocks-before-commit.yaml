summary: An ordered pop frees its queues while its offset is still on its way to the log, so another pop in that moment gets the same messages.
promise: While a message of an ordered pop is invisible, its group gets nothing from the queue.
anomalies: [double-ownership, redelivered, early-delivery, order-violation]
from: [rocketmq#8268]
code:
  edits:
    - file: PopHandler.java
      find: |-
        private void commit(Pop pop, Taken taken) {
      replace: |
        private void commit(Pop pop, Taken taken) {
          if (pop.attemptId() != null) {
            org.ordeal.mutants.Reached.mark();
            taken.queues.forEach(node.offsetLocks()::unlock);
            taken.queues.clear();
          }
  proof: org.ordeal.broker.DeliveryRulesTest#shouldGiveNothingToAnOrderedPopWhileAnotherIsCommitted
