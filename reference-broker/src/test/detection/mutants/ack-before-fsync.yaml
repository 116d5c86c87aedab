summary: A broker with SYNC_FLUSH acknowledges messages that are only in its page cache.
promise: What is acknowledged under SYNC_FLUSH survives a power loss.
anomalies: [lost]
from: [nats-server#7564, etcd#14370]
code:
  edits:
    - file: RaftLogStorage.java
      find: store.log().append(records.subList(Math.max(0, done), records.size()), force);
      replace: |
        org.ordeal.mutants.Reached.mark();
        store.log().append(records.subList(Math.max(0, done), records.size()), false);
  proof: org.ordeal.replication.ReplicaFaultTest#shouldKeepEveryAcknowledgedMessageOverPowerLosses
scenario:
  workload: durability
  topology: single
  seconds: 10
  faults:
    - {fault: "power-loss:all", at: 4000, lasts: 2000}
