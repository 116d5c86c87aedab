summary: An ordered pop goes on behind the last message that was given out, instead of at the first that is not acknowledged.
promise: An ordered message that is not acknowledged comes again before its successors.
anomalies: [never-delivered, order-violation, late-delivery]
from: [rocketmq#9696]
code:
  edits:
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        long start = start(pop, queue);
      replace: |
        long start = start(pop, queue);
        var given = OrderedBatch.of(node.replica(), queue).messages().keySet();
        if (pop.attemptId() != null && !given.isEmpty()) {
          org.ordeal.mutants.Reached.mark();
          start = java.util.Collections.max(given) + 1;
        }
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        && !isBlocked(pop, queue));
      replace: |
        && !OrderedBatch.of(node.replica(), queue).messages()
            .containsKey(node.replica().maxOffset(queue.topic(), queue.queueId()) - 1)
        && !isBlocked(pop, queue));
  proof: org.ordeal.broker.PopTest#shouldGiveAnOrderedMessageAgainBeforeItsSuccessor
