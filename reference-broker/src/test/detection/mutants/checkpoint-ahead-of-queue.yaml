summary: The longest queue is saved just after the checkpoint that covers it, and recovery believes the checkpoint.
promise: What is acknowledged under SYNC_FLUSH is served after a crash.
anomalies: [lost, unreadable, unrecovered]
from: []
code:
  edits:
    - file: AppliedStore.java
      find: queue.save(named.max());
      replace: |
        var longest = image.queues().stream().max(java.util.Comparator.comparingLong(q -> q.max()));
        if (named != longest.orElseThrow()) {
          queue.save(named.max());
        }
    - file: AppliedStore.java
      find: queue.deleteOldFiles(named.min());
      replace: |
        queue.save(named.max());
        queue.deleteOldFiles(named.min());
    - file: ConsumeQueue.java
      find: queue.cutTo(minOffset, maxOffset);
      replace: |
        try {
          queue.cutTo(minOffset, maxOffset);
        } catch (IOException tooShort) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.replication.state.CheckpointsTest#shouldServeEveryUnitAfterAPowerLossAtEachStep
run:
  cluster: {topology: single}
  load: {workload: durability, rate: 100}
  faults:
    schedule:
      seed: 1
      durationMillis: 14000
      faults:
        # The index of the segment is written right after the checkpoint.
        - {atMillis: 1000, durationMillis: 500, fault: power-loss, target: all, nodes: [], attributes: {operation: "create", files: "commit-log"}}
