summary: The leader keeps committed offsets of consumer groups in memory, and writes them every 5 s.
promise: An offset that a group has committed stays committed.
anomalies: [not-linearizable, group-offset-regression]
from: [rocketmq#7790, rocketmq#1934]
code:
  edits:
    - file: Replicas.java
      find: new JRaftReplica(config, new FileSystemDisk())
      replace: new org.ordeal.mutants.LazyOffsetsReplica(new JRaftReplica(config, new FileSystemDisk()))
  proof: org.ordeal.replication.LeaderAloneIT#shouldNotCommitOffsets
scenario:
  workload: register
  seconds: 12
  faults:
    - {fault: "kill:leader", at: 4000, lasts: 3000}
