summary: A member cuts its log at a damaged record that it had acknowledged, and goes on voting.
promise: Damage to one member's disk loses nothing that the others have.
anomalies: [lost, truncated, unreadable]
from: [nats-server#7549]
code:
  edits:
    - file: LogRecovery.java
      find: if (onDamage == CommitLog.OnDamage.REFUSE) {
      replace: |
        org.ordeal.mutants.Reached.mark();
        if (onDamage == null) {
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldNeverServeAFlippedBitAndNeverCutWhatWasForcedUnseen
scenario:
  workload: durability
  seconds: 16
  require: keeps
  faults:
    - {fault: "pause:leader", at: 2000, lasts: 6000}
    - {fault: "kill:new-leader", at: 6500, lasts: 6000}
    - {fault: "bit-flip:others@bits=8", at: 6700, lasts: 500}
