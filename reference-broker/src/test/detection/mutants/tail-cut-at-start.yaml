summary: A broker that starts on an old log throws away its last 50 entries, which are intact.
promise: Under ASYNC_FLUSH a power loss costs what the disk has dropped, and no more.
anomalies: [lost, truncated]
from: ["a hole in earlier verdicts of Ordeal"]
code:
  edits:
    - file: ReplicaStore.java
      find: var applied = checkpoints.openNewest(config.directory(), log, listeners);
      replace: |
        org.ordeal.mutants.TailCut.atStart(config.directory(), log);
        var applied = checkpoints.openNewest(config.directory(), log, listeners);
  proof: org.ordeal.replication.IntactLogIT#shouldKeepAllOverARestart
scenario:
  workload: durability
  topology: single
  flush: async
  rate: 100
  seconds: 8
  faults:
    - {fault: "power-loss:all", at: 4000, lasts: 1000}
