summary: The commit log does not sync the directory in which it has created a segment.
promise: What is acknowledged under SYNC_FLUSH survives a power loss.
anomalies: [lost, truncated, unrecovered]
from: [rocketmq#5905]
code:
  edits:
    - file: Segment.java
      find: disk.forceDirectory(directory);
      replace: org.ordeal.mutants.Reached.mark();
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldSurviveAPowerLossAtEachStep
scenario:
  workload: durability
  topology: single
  seconds: 12
  properties: {mappedFileSizeCommitLog: "1048576"}
  faults:
    - {fault: "power-loss:all@metadata=strict", at: 5000, lasts: 1000}
