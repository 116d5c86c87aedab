summary: The leader acknowledges a message before any other member has it.
promise: What is acknowledged survives the loss of a minority.
anomalies: [lost]
from: ["rocketmq: SYNC_MASTER with inSyncReplicas=1"]
code:
  edits:
    - file: Replicas.java
      find: new JRaftReplica(config, new FileSystemDisk())
      replace: new org.ordeal.mutants.HastyReplica(new JRaftReplica(config, new FileSystemDisk()), 0)
  proof: org.ordeal.replication.LeaderAloneIT#shouldNotAcknowledge
scenario:
  workload: durability
  seconds: 12
  faults:
    - {fault: "partition:leader", at: 3000, lasts: 5000}
