summary: Only the leader syncs its log under SYNC_FLUSH; the followers answer from their page cache.
promise: What is acknowledged under SYNC_FLUSH survives a power loss of a majority.
anomalies: [lost, unreadable, truncated]
from: [nats-server#7567]
code:
  edits:
    - file: RaftLogStorage.java
      find: private final boolean force;
      replace: |
        private final boolean force;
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
    # Else the members would wait for the one that still has the entries.
    - file: BrokerSettings.java
      find: '"ordealPeerWaitSeconds", 30,'
      replace: '"ordealPeerWaitSeconds", 0,'
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 14000
      faults:
        - {atMillis: 4000, durationMillis: 5000, fault: pause, target: leader, nodes: [], attributes: {}}
        - {atMillis: 4100, durationMillis: 500, fault: power-loss, target: others, nodes: [], attributes: {}}
