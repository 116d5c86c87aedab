summary: A member that has truncated its log keeps the cached positions of the old entries for those that replace them.
promise: All members serve the same message at an offset, also a former leader.
anomalies: [unreadable, divergence, unrecovered]
from: [atomix#295]
code:
  edits:
    - file: CommitLog.java
      find: ring.put(record.index(), position);
      replace: |
        var cached = ring.get(record.index());
        if (cached < 0) {
          ring.put(record.index(), position);
        } else if (cached != position) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldFindRecordsThatReplaceOthersOfAnotherSize
