summary: The answer to a batch gives each of its messages the id of the first, so a look-up by that id finds another message.
promise: The id in the answer to a send names the message that was sent.
anomalies: [not-found]
from: [rocketmq#2406]
code:
  edits:
    - file: org/ordeal/broker/send/SendHandler.java
      find: |
        node.counters().putMessages.add(positions.size());
      replace: |
        node.counters().putMessages.add(positions.size());
        if (positions.size() > 1) {
          org.ordeal.mutants.Reached.mark();
        }
    - file: org/ordeal/broker/send/SendHandler.java
      find: |
        .map(each -> node.messageId(each.commitLogOffset()))
      replace: |
        .map(_ -> node.messageId(positions.getFirst().commitLogOffset()))
  proof: org.ordeal.broker.NothingLeftBehindTest#shouldGiveEachMessageOfABatchItsOwnId
