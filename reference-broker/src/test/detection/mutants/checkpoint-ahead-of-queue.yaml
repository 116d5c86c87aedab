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
scenario:
  workload: durability
  topology: single
  rate: 100
  seconds: 14
  faults:
    # The index of the segment is written right after the checkpoint.
    - {fault: "power-loss:all@operation=create@files=commit-log", at: 1000, lasts: 500}
