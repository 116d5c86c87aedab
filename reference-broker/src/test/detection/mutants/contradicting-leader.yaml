summary: A member tells a leader whose log contradicts its own committed entries that it has stored the leader's.
promise: All members serve the same message at an offset.
anomalies: [divergence, unreadable, unrecovered]
from: ["jraft-core 1.4.1: LogManagerImpl.checkAndResolveConflict"]
code:
  edits:
    - file: CommittedGuard.java
      find: |
        if (first != null) {
          if (rollingBack.compareAndSet(false, true)) {
            contradicted.accept(first);
          }
          return refusal();
        }
      replace: |
        if (first != null) {
          org.ordeal.mutants.Reached.mark();
        }
    # Else the members would wait for the one that still has the entries.
    - file: BrokerSettings.java
      find: '"ordealPeerWaitSeconds", 30,'
      replace: '"ordealPeerWaitSeconds", 0,'
run:
  cluster: {flush: async}
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 16000
      faults:
        - {atMillis: 4000, durationMillis: 5000, fault: pause, target: leader, nodes: [], attributes: {}}
        - {atMillis: 4100, durationMillis: 500, fault: power-loss, target: others, nodes: [], attributes: {}}
