summary: The leader deletes a topic in its own table only.
promise: A topic that was deleted stays deleted.
anomalies: [resurrected]
from: [rocketmq#10030, rocketmq#316]
code:
  edits:
    - file: JRaftReplica.java
      find: return appends.submit(now -> new TableChange.DeleteTopic(now, topic));
      replace: |
        if (appends.refusal() != null) {
          return appends.submit(now -> new TableChange.DeleteTopic(now, topic));
        }
        org.ordeal.mutants.Reached.mark();
        tables().apply(new TableChange.DeleteTopic(System.currentTimeMillis(), topic));
        return CompletableFuture.completedFuture(AppendOutcome.DONE);
    - file: ReplicatedTables.java
      find: void apply(TableChange command) {
      replace: public void apply(TableChange command) {
run:
  load: {workload: churn}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 5000, durationMillis: 3000, fault: kill, target: leader, nodes: [], attributes: {}}
