summary: A half message whose check is due while no producer of its group is connected is never asked about again.
promise: The broker asks about an open transaction when a producer of its group is back.
anomalies: [never-asked, committed-missing]
from: [rocketmq#8316, rocketmq#1694]
code:
  edits:
    - file: org/ordeal/broker/delay/Transactions.java
      find: |
        question(half, each.asked() + 1);
      replace: |
        if (node.clients().producerGroup(half.properties().getOrDefault(MessageProperties.PRODUCER_GROUP, "")).isEmpty()) {
          org.ordeal.mutants.Reached.mark();
          open.remove(each.offset());
          continue;
        }
        question(half, each.asked() + 1);
  proof: org.ordeal.broker.NewTermTest#shouldNotCommitATransactionThatItFindsOpen
