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
scenario:
  workload: durability
  seconds: 16
  require: keeps
  faults:
    - {fault: "pause:leader", at: 2000, lasts: 6000}
    - {fault: "kill:new-leader", at: 6500, lasts: 6000}
    - {fault: "disk-loss:others", at: 6700, lasts: 500}
