summary: The leader keeps the locks of queues in its memory only, and a new leader knows none.
promise: With orderly consumption, a queue has one consumer at a time.
anomalies: [double-ownership]
from: [rocketmq#8154]
code:
  edits:
    - file: QueueLocks.java
      find: private long electedAt;
      replace: |
        private long electedAt;
        private final Map<GroupQueue, Long> owners = new java.util.concurrent.ConcurrentHashMap<>();

        private java.util.concurrent.CompletableFuture<AppendOutcome> own(List<GroupQueue> keys, long owner) {
          org.ordeal.mutants.Reached.mark();
          keys.forEach(key -> owners.put(key, owner));
          return java.util.concurrent.CompletableFuture.completedFuture(AppendOutcome.DONE);
        }
    - file: QueueLocks.java
      find: return node.replica().consumerOffset(PREFIX + key.group(), key.topic(), key.queueId());
      replace: return owners.getOrDefault(key, FREE);
    - file: QueueLocks.java
      find: |
        node.replica()
            .commitOffsets(entries(taken, owner))
      replace: own(taken, owner)
    - file: QueueLocks.java
      find: |
        node.replica()
            .commitOffsets(entries(held, FREE))
      replace: own(held, FREE)
run:
  load: {workload: orderly, rate: 160}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 4000, durationMillis: 2000, fault: kill, target: leader, nodes: [], attributes: {}}
