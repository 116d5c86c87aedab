summary: A follower that loses its leader throws away its last 50 entries before the election.
promise: A fail-over costs what the new leader never had, and no more.
anomalies: [lost, truncated]
from: ["a hole in earlier verdicts of Ordeal"]
code:
  edits:
    - file: ReplicaStore.java
      find: var applied = checkpoints.openNewest(config.directory(), log, listeners);
      replace: |
        org.ordeal.mutants.TailCut.ifDue(config.directory(), log);
        var applied = checkpoints.openNewest(config.directory(), log, listeners);
    - file: Replicas.java
      find: return new JRaftReplica(config, new FileSystemDisk());
      replace: |
        return org.ordeal.mutants.TailCut.atFailOver(
            config.directory(), () -> new JRaftReplica(config, new FileSystemDisk()));
    # Else the members would wait for the one that still has the entries.
    - file: BrokerSettings.java
      find: '"ordealPeerWaitSeconds", 30,'
      replace: '"ordealPeerWaitSeconds", 0,'
run:
  cluster: {flush: async}
  load: {workload: durability, rate: 100}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 4000, durationMillis: 5000, fault: power-loss, target: leader, nodes: [], attributes: {}}
