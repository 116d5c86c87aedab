summary: The commit log cuts off a write that a full disk took in part, but does not move its write cursor back, so later records lie behind a hole.
promise: Messages that are acknowledged after a full disk has room again can be read, also after a restart.
anomalies: [lost, unreadable, truncated, offset-gap, gone-after-restart, never-delivered, committed-missing, not-serving, unrecovered]
from: [raft-engine#200]
code:
  edits:
    - file: org/ordeal/store/CommitLog.java
      find: |
        private volatile long cuts;
      replace: |
        private volatile long cuts;
        private @Nullable Segment cursorSegment;
        private long cursorAhead;
    - file: org/ordeal/store/CommitLog.java
      find: |
        segment.file.write(buffer.flip(), segment.fileOffset(segment.end()));
      replace: |
        if (segment != cursorSegment) {
          cursorSegment = segment;
          cursorAhead = 0;
        }
        if (cursorAhead > 0) {
          org.ordeal.mutants.Reached.mark();
        }
        segment.file.write(buffer.flip(), segment.fileOffset(segment.end()) + cursorAhead);
    - file: org/ordeal/store/CommitLog.java
      find: |
        cutFile(segment, segment.end());
      replace: |
        cursorAhead += buffer.position();
        cutFile(segment, segment.end());
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldLeaveNoHoleAfterAPartialWrite
