summary: A restarted member fills its queues from its whole log, though the end of it was never committed.
promise: All members serve the same message at an offset.
anomalies: [divergence, inconsistent-offset, unreadable]
from: ["rocketmq 5.2 to 5.5: queues after a restart"]
code:
  edits:
    - file: ReplicaStore.java
      find: catchUp(log, applied, log.firstIndex() - 1);
      replace: |
        if (applied.appliedIndex() < log.lastIndex()) {
          org.ordeal.mutants.Reached.mark();
        }
        catchUp(log, applied, log.lastIndex());
    - file: CommittedGuard.java
      find: if (request.getEntriesCount() > 0 && request.getPrevLogIndex() < committed) {
      replace: if (request.getEntriesCount() < 0) {
    - file: AppliedStore.java
      find: |
        assert payloadPosition >= appliedEnd
            : "position %d after %d".formatted(payloadPosition, appliedEnd);
      replace: ""
  proof: org.ordeal.replication.ForgottenEntriesIT#shouldKeepNothingOfEntriesThatWereNeverCommitted
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 14000
      faults:
        - {atMillis: 3000, durationMillis: 5000, fault: partition, target: leader, nodes: [], attributes: {}}
        # The old leader starts again with its uncommitted end, before it hears of the new one.
        - {atMillis: 5000, durationMillis: 1000, fault: kill, target: all, nodes: [], attributes: {}}
