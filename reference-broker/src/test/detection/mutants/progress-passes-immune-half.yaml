summary: The progress of transactions passes half messages that are too young for a check, so the next leader never asks about them.
promise: The broker asks a producer about every transaction that nobody has ended.
anomalies: [never-asked, committed-missing]
from: [rocketmq#544]
code:
  edits:
    - file: org/ordeal/broker/delay/Transactions.java
      find: |
        long position = open.keySet().stream().mapToLong(Long::longValue).min().orElse(halfRead);
      replace: |
        long position = open.values().stream().filter(each -> each.asked() > 0).mapToLong(Open::offset).min().orElse(halfRead);
        if (open.keySet().stream().anyMatch(offset -> offset < position)) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.HeldBackMessagesTest#shouldKeepItsProgressAtAHalfMessageThatIsNotDueYet
