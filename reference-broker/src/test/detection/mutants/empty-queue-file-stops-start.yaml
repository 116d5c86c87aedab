summary: Recovery reads the last unit of each file of a queue, so a file that a crash or a full disk has left empty keeps the broker from starting.
promise: A broker starts after a crash without the help of an operator.
anomalies: [unrecovered, not-serving]
from: [rocketmq#9728, rocketmq#10108]
code:
  edits:
    - file: org/ordeal/store/ConsumeQueue.java
      find: |
        if (first >= maxOffset) {
      replace: |
        try (var file = disk.open(path)) {
          if (file.size() < UNIT_BYTES) {
            org.ordeal.mutants.Reached.mark();
            throw new IllegalArgumentException("Negative position: " + (file.size() - UNIT_BYTES));
          }
        }
        if (first >= maxOffset) {
  proof: org.ordeal.store.DerivedFilesTest#shouldOpenAQueueWhoseLastFileIsEmpty
