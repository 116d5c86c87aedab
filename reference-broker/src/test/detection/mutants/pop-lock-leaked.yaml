summary: A pop whose receipts cannot be appended keeps the locks of its queues until the broker restarts.
promise: A group gets the messages of every queue once the broker accepts writes again.
anomalies: [never-delivered]
from: [rocketmq#5813, rocketmq#8704]
code:
  edits:
    - file: PopHandler.java
      find: |
        taken.queues.forEach(this::unlock);
        pop.exchange().reply(AppendResponses.answer(outcome));
      replace: |
        org.ordeal.mutants.Reached.mark();
        pop.exchange().reply(AppendResponses.answer(outcome));
  proof: org.ordeal.broker.PopTest#shouldFreeItsQueuesWhenReceiptsAreRefused
