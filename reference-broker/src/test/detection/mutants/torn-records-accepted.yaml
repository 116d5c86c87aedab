summary: The broker compares neither the records of its commit log nor its messages with their checksums.
promise: A record that a power loss has torn is not served.
anomalies: [unexpected]
from: [rocketmq#7437]
code:
  edits:
    - file: LogRecord.java
      find: return buffer.getInt(start + CRC_AT) == checksum(buffer, start, size);
      replace: |
        if (buffer.getInt(start + CRC_AT) != checksum(buffer, start, size)) {
          org.ordeal.mutants.Reached.mark();
        }
        return true;
    - file: MessageCodec.java
      find: "&& buffer.getInt(start - CRC_BYTES) == crc(buffer, start, size);"
      replace: ;
  proof: org.ordeal.store.CommitLogRecoveryTest#shouldNeverServeAFlippedBitAndNeverCutWhatWasForcedUnseen
run:
  cluster: {topology: single, flush: async}
  load: {workload: durability, rate: 100, shape: {messageBytes: 32768}}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        # Most torn pages lie within the body of a large message.
        - {atMillis: 4000, durationMillis: 1000, fault: power-loss, target: all, nodes: [], attributes: {keep: "1", torn: "0.05"}}
        - {atMillis: 8000, durationMillis: 1000, fault: power-loss, target: all, nodes: [], attributes: {keep: "1", torn: "0.05"}}
