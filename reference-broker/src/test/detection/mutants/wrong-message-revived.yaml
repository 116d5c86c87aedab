summary: All receipts of one pop of a queue point to its first message, which comes back in place of any other that is not acknowledged.
promise: What is not acknowledged comes again, and nothing else does.
anomalies: [never-delivered, redelivered]
from: [rocketmq#7724]
code:
  edits:
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        receipt.pointer(StoredMessage.commitLogOffset(bytes), pop.invisibleMillis(), node));
      replace: |
        receipt.pointer(StoredMessage.commitLogOffset(found.messages()), pop.invisibleMillis(), node));
        if (!offsets.isEmpty()) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.PopTest#shouldLetAConsumerTakeLongerOrGiveBackSooner
