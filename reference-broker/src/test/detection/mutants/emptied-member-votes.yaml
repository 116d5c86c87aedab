summary: A member that has lost its disk takes part again at once, with an empty log.
promise: What is acknowledged survives the loss of one disk.
anomalies: [lost, truncated, unreadable]
from: ["KIP-966", nats-server#7556, camunda#11632]
code:
  edits:
    - file: Admission.java
      find: |
        } else if (refused == null) {
          refused = other.id();
      replace: |
        } else if (refused == null) {
          org.ordeal.mutants.Reached.mark();
          found();
          refused = other.id();
  proof: org.ordeal.replication.LostDiskIT#shouldNotElectWhoLagsByTheVoteOfAMemberThatHasLostItsDisk
run:
  load: {workload: durability}
  requirement: keeps
  faults:
    schedule:
      seed: 1
      durationMillis: 16000
      faults:
        - {atMillis: 2000, durationMillis: 6000, fault: pause, target: leader, nodes: [], attributes: {}}
        - {atMillis: 6500, durationMillis: 6000, fault: kill, target: new-leader, nodes: [], attributes: {}}
        - {atMillis: 6700, durationMillis: 500, fault: disk-loss, target: others, nodes: [], attributes: {}}
