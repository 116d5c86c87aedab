summary: The byte limit of a read also holds for its first message, so consumers never get past a larger one.
promise: Every message that the broker accepts can be consumed.
anomalies: [unreadable, never-delivered, offset-gap, stale-read, lost, truncated, committed-missing, skipped-by-tag, unrecovered]
from: [kafka#318, pykafka#102]
code:
  edits:
    - file: org/ordeal/replication/state/MessageReader.java
      find: |
        if (full) {
      replace: |
        if (!full && units.size()[i] > maxBytes) {
          org.ordeal.mutants.Reached.mark();
          full = true;
        }
        if (full) {
  proof: org.ordeal.replication.state.CheckpointsTest#shouldServeAFirstMessageBeyondTheByteLimit
