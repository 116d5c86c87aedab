summary: The delay of a level counts from the time at which the producer made the message, so the retry of an older message comes too early or at once.
promise: A delayed message is not delivered before its delay is over.
anomalies: [early-delivery]
from: [pulsar#13567]
code:
  edits:
    - file: DelayedDelivery.java
      find: |-
        if (message.storeTimestamp() > due) {
      replace: |
        if ((message.bornTimestamp() > due) != (message.storeTimestamp() > due)) {
          org.ordeal.mutants.Reached.mark();
        }
        if (message.bornTimestamp() > due) {
  proof: org.ordeal.broker.DeliveryRulesTest#shouldCountTheDelayOfARetryFromItsReturn
