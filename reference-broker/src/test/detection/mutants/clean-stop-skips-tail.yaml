summary: A broker that stops cleanly notes its whole log as dispatched, though the last entries are in no queue yet.
promise: All members serve the same message at an offset, also after a planned restart.
anomalies: [divergence, gone-after-restart, inconsistent-offset, lost, unreadable, unrecovered]
from: [rocketmq#467]
# Needs: SIGTERM while the member has stored entries that it has not applied.
code:
  edits:
    - file: org/ordeal/replication/JRaftReplica.java
      find: store.checkpoint(files, files.applied().image()); // JRaft applies no more.
      replace: |
        var image = files.applied().image();
        if (image.index() < files.log().lastIndex()) {
          org.ordeal.mutants.Reached.mark();
          image = new org.ordeal.replication.state.StateImage(
              files.log().lastIndex(), files.log().lastTerm(), image.endPosition(),
              image.configuration(), image.queues(), image.tables(), image.keys());
        }
        store.checkpoint(files, image);
run:
  load: {workload: durability, rate: 200}
  faults:
    schedule:
      seed: 1
      durationMillis: 20000
      faults:
        - {atMillis: 3000, durationMillis: 1000, fault: rolling-restart, target: all, nodes: [], attributes: {}}
