summary: Reads skip the first message of every segment of the commit log but the first.
promise: Each acknowledged message can be read at its offset.
anomalies: [offset-gap, unreadable, lost, poll-skip]
from: ["Bufstream: messages lost in a healthy cluster"]
code:
  edits:
    - file: MessageReader.java
      find: if (filter.matches(unit.tag())) {
      replace: |
        long record =
            unit.position()
                - MessageCodec.CRC_BYTES
                - MessageCodec.ENTRY_HEADER_BYTES
                - org.ordeal.store.LogRecord.HEADER_BYTES;
        boolean first = record > 0 && log.segmentBase(record) == record;
        if (first) {
          org.ordeal.mutants.Reached.mark();
        }
        if (!first && filter.matches(unit.tag())) {
run:
  cluster: {flush: async, properties: {mappedFileSizeCommitLog: "1048576"}}
  load: {workload: durability, rate: 800, timeMillis: 14000}
