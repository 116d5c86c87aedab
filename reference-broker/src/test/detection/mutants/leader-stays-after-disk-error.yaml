summary: A failed write or sync of the log is waited out like a full disk, so the leader refuses all writes until its restart, while its heartbeats prevent an election.
promise: The broker serves again when a fault is over.
anomalies: [not-serving, unrecovered]
from: [tarantool#9399, celeborn#1402]
code:
  edits:
    - file: RaftLogStorage.java
      find: |-
        waitForSpace(e);
      replace: |
        waitForSpace(e);
        } catch (IOException e) {
          org.ordeal.mutants.Reached.mark();
          do {
            waitForSpace(e);
          } while (store.log().failure() != null);
    - file: RaftLogStorage.java
      find: |-
        private void waitForSpace(NoSpaceException e)
      replace: |
        private void waitForSpace(IOException e)
  proof: org.ordeal.replication.ReplicaFaultTest#shouldStopLeadingWhenASyncFails
