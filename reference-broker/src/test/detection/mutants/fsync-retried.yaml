summary: The commit log repeats a failed sync, and believes the second answer.
promise: What is acknowledged under SYNC_FLUSH survives a power loss.
anomalies: [lost]
from: ["PostgreSQL: fsyncgate"]
code:
  edits:
    - file: CommitLog.java
      find: |
        throw fail(e);
        }
        meter.forced
      replace: |
        org.ordeal.mutants.Reached.mark();
        try {
          segment.file.force();
        } catch (IOException again) {
          throw fail(again);
        }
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
