summary: The leader waits for the other members for one second, then acknowledges alone.
promise: What is acknowledged survives the loss of a minority.
anomalies: [lost]
from: [rocketmq#7017, "MySQL: semi-synchronous replication"]
code:
  edits:
    - file: Replicas.java
      find: new JRaftReplica(config, new FileSystemDisk())
      replace: new org.ordeal.mutants.HastyReplica(new JRaftReplica(config, new FileSystemDisk()), 1000)
  proof: org.ordeal.replication.LeaderAloneIT#shouldNotAcknowledge
scenario:
  workload: durability
  seconds: 18
  properties: {ordealElectionTimeoutMillis: "3000"}
  faults:
    - {fault: "partition:leader", at: 3000, lasts: 10000}
