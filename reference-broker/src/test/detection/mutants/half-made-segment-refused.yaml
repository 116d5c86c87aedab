summary: Recovery takes a segment that was created, but has no header yet, for damage.
promise: A broker starts after a crash at any moment.
anomalies: [unrecovered]
from: []
code:
  edits:
    - file: LogRecovery.java
      find: 'LOG.warn("Deleting {}: it was being created when the node went down.", path);'
      replace: |
        org.ordeal.mutants.Reached.mark();
        damage(CommitLog.OnDamage.REFUSE, path, "it has no header");
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldSurviveAPowerLossAtEachStep
scenario:
  workload: durability
  topology: single
  rate: 100
  messageBytes: 4096
  seconds: 8
  properties: {mappedFileSizeCommitLog: "1048576"}
  faults:
    # A roll creates the index of the full segment, then the next segment.
    - {fault: "kill:all@operation=create@files=commit-log@nth=2@moment=after", at: 1000, lasts: 500}
