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
run:
  cluster: {topology: single}
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 1000, fault: disk-error, target: all, nodes: [], attributes: {operation: "fsync"}}
        - {atMillis: 5000, durationMillis: 2000, fault: power-loss, target: all, nodes: [], attributes: {}}
