summary: The end of a transaction is carried out though the transaction has been ended already, as by a check that overtook a slow producer.
promise: Only the first end of a transaction counts.
anomalies: [duplicate, rolled-back-visible]
from: [rocketmq#5574, rocketmq#2694]
code:
  edits:
    - file: org/ordeal/broker/delay/Transactions.java
      find: |
        var ended =
            isMarked(halfOffset) ? CompletableFuture.completedFuture(NOTHING) : node.append(drafts);
      replace: |
        if (isMarked(halfOffset)) {
          org.ordeal.mutants.Reached.mark();
        }
        var ended = node.append(drafts);
  proof: org.ordeal.broker.HeldBackMessagesTest#shouldLetConsumersKnowTheTransaction
