summary: After a hand-over of leadership that timed out, the leader goes on refusing writes, while its heartbeats prevent an election.
promise: A group serves again after a hand-over of leadership has failed.
anomalies: [unrecovered, not-serving]
from: [openraft#1747, NuRaft#659]
code:
  edits:
    - file: org/ordeal/replication/ReplicaMachine.java
      find: |
        roles.leads(term);
      replace: |
        if (term == lastLed) {
          org.ordeal.mutants.Reached.mark();
        } else {
          roles.leads(term);
        }
  proof: org.ordeal.replication.ReplicaMachineTest#shouldLeadAgainAfterAFailedLeadershipTransfer
