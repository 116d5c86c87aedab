summary: The leader keeps a new topic in memory, and tells the other members of it 5 s later.
promise: A topic exists from the acknowledgement of its creation until it is deleted.
anomalies: [vanished]
from: [rocketmq#9804]
code:
  edits:
    - file: Replicas.java
      find: new JRaftReplica(config, new FileSystemDisk())
      replace: new org.ordeal.mutants.LazyTopicsReplica(new JRaftReplica(config, new FileSystemDisk()))
  proof: org.ordeal.replication.LeaderAloneIT#shouldNotCreateTopics
scenario:
  workload: churn
  seconds: 12
  faults:
    - {fault: "kill:leader", at: 4000, lasts: 3000}
