summary: A member that has installed a snapshot announces no more arrivals, so until its restart each held pull waits for the end of its long poll.
promise: A waiting consumer gets a message as soon as it is stored.
anomalies: [late-delivery]
from: [etcd#8411, etcd#9281]
code:
  edits:
    - file: org/ordeal/replication/state/ReplicaStore.java
      find: |
        checkpoints.forget();
      replace: |
        checkpoints.forget();
        if (!listeners.isEmpty()) {
          org.ordeal.mutants.Reached.mark();
          listeners.clear();
        }
  proof: org.ordeal.replication.state.SnapshotInstallTest#shouldAnnounceArrivalsAfterAnInstallation
