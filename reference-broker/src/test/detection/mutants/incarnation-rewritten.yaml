summary: At each start, the broker empties the file that ties its log to its identity and writes it again.
promise: A broker starts after a crash during its recovery.
anomalies: [unrecovered]
from: []
code:
  edits:
    - file: Identity.java
      find: identity.requireWholeStore();
      replace: |
        identity.requireWholeStore();
        org.ordeal.mutants.Reached.mark();
        try (var file = disk.open(identity.markFile())) {
          file.truncate(0);
          file.write(java.nio.ByteBuffer.wrap(identity.incarnation.getBytes(StandardCharsets.UTF_8)), 0);
          file.force();
        }
  proof: org.ordeal.replication.IdentityTest#shouldSurviveAPowerLossAtEveryStepOfALaterStart
scenario:
  workload: durability
  topology: single
  rate: 100
  seconds: 8
  faults:
    - {fault: "kill:all@during=start@operation=write@files=commit-log", at: 2000, lasts: 500}
