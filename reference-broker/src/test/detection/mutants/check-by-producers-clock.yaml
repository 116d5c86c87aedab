summary: The first check of a transaction is timed by the producer's clock, so where that is ahead of the broker's, an open transaction is not asked about for as long.
promise: The producer of an open transaction is asked in time.
anomalies: [never-asked, committed-missing, late-delivery]
from: [rocketmq#9640]
code:
  edits:
    - file: org/ordeal/broker/delay/Transactions.java
      find: |
        if (!ended.remove(half.queueOffset())) {
      replace: |
        if (!ended.remove(half.queueOffset())) {
          long skew = half.bornTimestamp() - half.storeTimestamp();
          if (Math.abs(skew) > FIRST_LOOK.toMillis()) { // Less is lost between two looks.
            org.ordeal.mutants.Reached.mark();
            wait += skew;
          }
  proof: org.ordeal.broker.UncommonRequestsTest#shouldCheckATransactionByItsOwnClock
