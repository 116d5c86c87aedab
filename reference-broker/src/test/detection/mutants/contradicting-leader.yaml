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
  proof: org.ordeal.replication.ForgottenEntriesIT#shouldFollowAGroupThatHasForgottenWhatItHasAppliedWithoutARestart
scenario:
  workload: durability
  flush: async
  seconds: 16
  faults:
    - {fault: "pause:leader", at: 4000, lasts: 5000}
    - {fault: "power-loss:others", at: 4100, lasts: 500}
