summary: Each look at a half message counts as a check, also before a check is due, so a slow transaction is given up early.
promise: The broker asks transactionCheckMax times before it gives up a transaction.
anomalies: [committed-missing]
from: [rocketmq#8311]
code:
  edits:
    - file: Transactions.java
      find: if (each.nextAskMillis() > now) {
      replace: |
        if (each.nextAskMillis() > now) {
          org.ordeal.mutants.Reached.mark();
          open.put(each.offset(), new Open(each.offset(), each.asked() + 1, each.nextAskMillis()));
  proof: org.ordeal.broker.HeldBackMessagesTest#shouldCountNoChecksWhileAHalfMessageIsImmune
