summary: Recovery after a crash deletes the newest file of the key index, and indexes again only from the checkpoint on.
promise: A stored message is found by its key, also after a crash.
anomalies: [not-found-by-key, redelivered, duplicate]
from: [rocketmq#8007]
code:
  edits:
    - file: org/ordeal/replication/state/Checkpoints.java
      find: |
        var opened = AppliedStore.open(disk, root, sizes, image, true, listeners);
        if (!opened.keys().holds(image.keys(), log.minPosition())) {
      replace: |
        var runs = image.keys();
        if (log.lastIndex() > image.index() && !runs.isEmpty()) {
          org.ordeal.mutants.Reached.mark();
          disk.delete(root.resolve("index").resolve("%020d".formatted(runs.getLast().firstPosition())));
          runs = runs.subList(0, runs.size() - 1);
        }
        var opened = AppliedStore.open(disk, root, sizes, image, true, listeners);
        if (!opened.keys().holds(runs, log.minPosition())) {
  proof: org.ordeal.replication.state.CheckpointsTest#shouldFindOldKeysAfterACrash
