summary: Recovery parses the name of a temporary file that a crash has left in the key index as a number, and the broker does not start.
promise: A broker starts again after a crash in the middle of a checkpoint.
anomalies: [unrecovered, not-serving]
from: [nats-server#8101, sui#18618]
code:
  edits:
    - file: org/ordeal/store/KeyIndex.java
      find: |
        if (!name.matches("\\d{20}") || Long.parseLong(name) >= checkpointPosition) {
      replace: |
        if (!name.matches("\\d{20}")) {
          org.ordeal.mutants.Reached.mark();
        }
        if (Long.parseLong(name) >= checkpointPosition) {
  proof: org.ordeal.store.DerivedFilesTest#shouldOpenAKeyIndexWhoseSavingWasInterrupted
