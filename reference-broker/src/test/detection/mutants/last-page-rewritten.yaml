summary: Recovery cuts the commit log at its last page boundary, and writes the intact rest again.
promise: What is acknowledged under SYNC_FLUSH survives a crash during recovery.
anomalies: [lost, consumed-then-lost]
from: []
code:
  edits:
    - file: CommitLog.java
      find: log.active().file.force();
      replace: |
        org.ordeal.mutants.Reached.mark();
        var last = log.active().file;
        var boundary = (last.size() - 1) / 4096 * 4096;
        var rest = ByteBuffer.allocate((int) (last.size() - boundary));
        last.read(rest, boundary);
        last.truncate(boundary);
        last.write(rest.rewind(), boundary);
        last.force();
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldSurviveAPowerLossAtEachStepOfARecovery
run:
  cluster: {topology: single}
  load: {workload: durability, rate: 100, shape: {messageBytes: 128}}
  faults:
    schedule:
      seed: 1
      durationMillis: 8000
      faults:
        - {atMillis: 2000, durationMillis: 500, fault: kill, target: all, nodes: [], attributes: {during: "start", operation: "write", files: "commit-log"}}
