summary: The leader remembers how far a group has popped, and a reset does not clear that, so a group that is set back gets nothing again.
promise: After a reset a group goes on at the new offset.
anomalies: [never-delivered, poll-skip]
from: [rocketmq#9087]
code:
  edits:
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        private final LongPolls<String, Pop> held;
      replace: |
        private final LongPolls<String, Pop> held;
        private final Map<GroupQueue, Long> poppedTo = new java.util.concurrent.ConcurrentHashMap<>();
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        return committed;
      replace: |
        long remembered = poppedTo.getOrDefault(queue, committed);
        if (pop.attemptId() == null && remembered > committed) {
          org.ordeal.mutants.Reached.mark();
          return remembered;
        }
        return committed;
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        .commitOffsets(taken.offsets)
      replace: |
        .commitOffsets(taken.offsets)
        .whenComplete((done, _) -> {
          if (done instanceof CommandOutcome.Done) {
            taken.offsets.forEach(at -> poppedTo.put(new GroupQueue(at.group(), at.topic(), at.queueId()), at.offset()));
          }
        })
  proof: org.ordeal.broker.PopTest#shouldPopAgainAfterAReset
