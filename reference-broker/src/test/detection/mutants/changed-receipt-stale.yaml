summary: The answer to a change of the invisible time names the old receipt, so further changes and the acknowledgement have no effect.
promise: A consumer can extend the invisible time of a message repeatedly, and then acknowledge it.
anomalies: [redelivered, late-delivery]
from: [rocketmq-clients#950, rocketmq-clients#951]
code:
  edits:
    - file: org/ordeal/broker/consume/AckHandler.java
      find: |
        reply(
            exchange, List.of(outcome.thenApply(AppendResponses::answer)), changed(now, invisible, 0));
      replace: |
        org.ordeal.mutants.Reached.mark();
        reply(exchange, List.of(outcome.thenApply(AppendResponses::answer)),
            changed(old.popMillis(), now + invisible - old.popMillis(), 0));
  proof: org.ordeal.broker.PopTest#shouldExtendTheInvisibleTimeTwice
