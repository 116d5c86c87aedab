summary: A checkpoint takes the ends of the queues when it is written, later than its index, so a restart applies the entries between twice.
promise: A member serves the same queues after a crash as before.
anomalies: [duplicate, divergence, inconsistent-offset, end-offset-regression, not-found, redelivered, nonmonotonic-offset]
from: [etcd#4061]
code:
  edits:
    - file: org/ordeal/replication/state/ReplicaStore.java
      find: |
        return files.equals(taken) && checkpoints.save(taken.log, taken.applied, image);
      replace: |
        var queues = taken.applied.image().queues();
        if (queues.stream().mapToLong(StateImage.QueueImage::max).sum()
            != image.queues().stream().mapToLong(StateImage.QueueImage::max).sum()) {
          org.ordeal.mutants.Reached.mark();
          image = new StateImage(image.index(), image.term(), image.endPosition(),
              image.configuration(), queues, image.tables(), image.keys());
        }
        return files.equals(taken) && checkpoints.save(taken.log, taken.applied, image);
  proof: org.ordeal.replication.state.CheckpointsTest#shouldSaveQueuesAsOfTheIndexOfTheImage
