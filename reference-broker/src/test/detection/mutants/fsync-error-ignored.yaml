summary: The commit log ignores the error of a failed sync, and goes on as if the data were on the disk.
promise: What is acknowledged under SYNC_FLUSH survives a power loss.
anomalies: [lost]
from: [rocketmq#2706, rocketmq#5235]
code:
  edits:
    - file: CommitLog.java
      find: |
        throw fail(e);
        }
        meter.forced
      replace: |
        org.ordeal.mutants.Reached.mark();
        }
        meter.forced
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldNeverRepeatAFailedForce
scenario:
  workload: durability
  topology: single
  seconds: 12
  faults:
    - {fault: "disk-error:all@operation=fsync", at: 3000, lasts: 1000}
    - {fault: "power-loss:all", at: 5000, lasts: 2000}
