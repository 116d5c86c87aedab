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
run:
  cluster: {topology: single, properties: {mappedFileSizeCommitLog: "1048576"}}
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 5000, durationMillis: 1000, fault: power-loss, target: all, nodes: [], attributes: {metadata: "strict"}}
