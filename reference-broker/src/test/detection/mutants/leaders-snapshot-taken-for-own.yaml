summary: A member that has applied nothing since its start takes the leader's snapshot for its own and skips it, so after a long absence it never catches up.
promise: A member that was away catches up with its group.
anomalies: [unrecovered, not-serving, divergence]
from: [nats-streaming-server#503]
code:
  edits:
    - file: org/ordeal/replication/ReplicaMachine.java
      find: |
        private void afterBatch() {
      replace: |
        private volatile boolean started;
        private void afterBatch() {
          started = true;
    - file: org/ordeal/replication/ReplicaMachine.java
      find: |
        store.install(
      replace: |
        if (!started) {
          org.ordeal.mutants.Reached.mark();
          return true;
        }
        store.install(
  proof: org.ordeal.replication.LoadedSnapshotTest#shouldFollowALeaderWhoseSnapshotIsOfAnotherTermThanItsOwnEntry
