summary: The check of a half message whose group has no producer throws and ends the whole round, so while that group is away the transactions of other groups behind it are not asked about.
promise: The broker asks a producer about every transaction that nobody has ended.
anomalies: [never-asked, committed-missing, late-delivery]
from: [rocketmq#9500]
code:
  edits:
    - file: Transactions.java
      find: |-
        if (producers.isEmpty() || bytes == null) {
      replace: |
        if (producers.isEmpty() && bytes != null) {
          // The choice of a producer below divides by zero.
          org.ordeal.mutants.Reached.mark();
        }
        if (bytes == null) {
  proof: org.ordeal.broker.DeliveryRulesTest#shouldGoOnWithTheChecksBehindAHalfMessageWithoutAProducer
