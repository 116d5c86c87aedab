summary: A member that truncates its log keeps the position up to which it was synced, so it acknowledges the entries that replace the old ones without a sync.
promise: What a member has acknowledged under SYNC_FLUSH outlives a loss of power.
anomalies: [lost, truncated, unrecovered]
from: [rocketmq#6665, dledger#316]
code:
  edits:
    - file: org/ordeal/store/CommitLog.java
      find: |
        stable = Math.min(stable, position);
      replace: |
        forcedTo = Math.min(forcedTo, position);
    - file: org/ordeal/store/CommitLog.java
      find: |
        stable = position;
      replace: |
        stable = Math.max(stable, position);
        forcedTo = position;
        staleTo = stable;
    - file: org/ordeal/store/CommitLog.java
      find: |
        private volatile long stable;
      replace: |
        private volatile long stable;
        private volatile long forcedTo;
        private volatile long staleTo;
    - file: org/ordeal/store/CommitLog.java
      find: |
        if (end <= stable) {
      replace: |
        if (end <= stable) {
          if (end > forcedTo && end <= staleTo) {
            org.ordeal.mutants.Reached.mark();
          }
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldForceRecordsThatReplaceOthers
