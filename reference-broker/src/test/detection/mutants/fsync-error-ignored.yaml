summary: The commit log ignores the error of a failed sync, and goes on as if the data were on the disk.
promise: What is acknowledged under SYNC_FLUSH survives a power loss.
anomalies: [lost]
from: [rocketmq#2706, rocketmq#5235]
code:
  edits:
    - file: CommitLog.java
      find: if (e instanceof ClosedChannelException && !segments.all().contains(segment)) {
      replace: |
        org.ordeal.mutants.Reached.mark();
        if (e != null) {
    # Recovery cuts the log at the hole, as Apache's does. Else the broker would refuse to start.
    - file: ReplicaStore.java
      find: CommitLog.OnDamage.KEEP
      replace: CommitLog.OnDamage.SET_ASIDE
run:
  cluster: {topology: single}
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 1000, fault: disk-error, target: all, nodes: [], attributes: {operation: "fsync"}}
        - {atMillis: 5000, durationMillis: 2000, fault: power-loss, target: all, nodes: [], attributes: {}}
