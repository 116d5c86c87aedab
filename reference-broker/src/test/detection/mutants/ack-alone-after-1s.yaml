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
run:
  cluster: {properties: {ordealElectionTimeoutMillis: "3000"}}
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 18000
      faults:
        - {atMillis: 3000, durationMillis: 10000, fault: partition, target: leader, nodes: [], attributes: {}}
