summary: A popped message comes again with the system flags of its receipt, so consumers do not decompress its body.
promise: A consumer gets the body that the producer sent, also at a later attempt.
anomalies: [unexpected]
from: [rocketmq#6339, rocketmq#5402]
code:
  edits:
    - file: PopReceipt.java
      find: popped.sysFlag(),
      replace: pointer.sysFlag(),
    - file: PopReceipt.java
      find: return popped.movedTo(
      replace: |
        if (pointer.sysFlag() != popped.sysFlag()) {
          org.ordeal.mutants.Reached.mark();
        }
        return popped.movedTo(
  proof: org.ordeal.broker.PopTest#shouldGiveACompressedMessageAgainUnchanged
