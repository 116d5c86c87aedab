summary: A leader numbers messages at their receipt, with a counter that it keeps from the last time it led.
promise: A message lies at the offset that its producer was told.
anomalies: [inconsistent-offset]
from: [rocketmq#6344, rocketmq#8826]
code:
  edits:
    - file: JRaftReplica.java
      find: private final PendingAppends appends;
      replace: |
        private final PendingAppends appends;
        private final org.ordeal.mutants.OffsetCounter counter =
            new org.ordeal.mutants.OffsetCounter(this);
    - file: JRaftReplica.java
      find: return appends.append(messages);
      replace: |
        return appends.refusal() == null
            ? counter.number(messages, appends::append)
            : appends.append(messages);
  proof: org.ordeal.replication.ReplicaGroupIT#shouldTellTheOffsetOfAMessageWhenItLeadsAgain
scenario:
  workload: durability
  seconds: 14
  faults:
    - {fault: "transfer:follower", at: 2000}
    - {fault: "transfer:follower", at: 4000}
    - {fault: "transfer:follower", at: 6000}
    - {fault: "transfer:follower", at: 8000}
    - {fault: "transfer:follower", at: 10000}
