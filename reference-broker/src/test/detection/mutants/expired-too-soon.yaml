summary: The age of a segment in milliseconds is compared with the retention time in hours.
promise: A message is kept for the retention time.
anomalies: [lost]
from: []
code:
  edits:
    - file: Housekeeping.java
      find: nowMillis - segment.closedMillis() > storage.retention().toMillis()
      replace: |
        nowMillis - segment.closedMillis() > storage.retention().toHours()
            && org.ordeal.mutants.Reached.here()
  proof: org.ordeal.replication.state.DeletionTest#shouldKeepWhatHasNotExpiredUpTo85Percent
scenario:
  workload: durability
  seconds: 35
  rate: 200
  properties: {mappedFileSizeCommitLog: "1048576"}
  faults:
    - {fault: "clock:all@offset_ms=255600000", at: 4000, lasts: 28000}
