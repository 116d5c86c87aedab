summary: Only the leader syncs its log under SYNC_FLUSH; the followers answer from their page cache.
promise: What is acknowledged under SYNC_FLUSH survives a power loss of a majority.
anomalies: [lost, unreadable, truncated]
from: [nats-server#7567]
code:
  edits:
    - file: RaftLogStorage.java
      find: private volatile boolean closing;
      replace: |
        private volatile boolean closing;
        volatile java.util.function.BooleanSupplier leads = () -> true;
    - file: RaftLogStorage.java
      find: store.log().append(records.subList(Math.max(0, done), records.size()), force);
      replace: |
        boolean follows = !leads.getAsBoolean();
        if (follows) {
          org.ordeal.mutants.Reached.mark();
        }
        store.log().append(records.subList(Math.max(0, done), records.size()), force && !follows);
    - file: JRaftReplica.java
      find: this.appends = new PendingAppends(
      replace: |
        logStorage.leads = () -> roles.view().leads();
        this.appends = new PendingAppends(
  proof: org.ordeal.replication.GroupFaultIT#shouldAcknowledgeOnlyWhatAMajorityHasForced
scenario:
  workload: durability
  seconds: 14
  faults:
    - {fault: "pause:leader", at: 4000, lasts: 5000}
    - {fault: "power-loss:others", at: 4100, lasts: 500}
