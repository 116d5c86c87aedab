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
scenario:
  workload: durability
  topology: single
  flush: async
  rate: 100
  messageBytes: 32768
  seconds: 12
  faults:
    # Most torn pages lie within the body of a large message.
    - {fault: "power-loss:all@keep=1@torn=0.05", at: 4000, lasts: 1000}
    - {fault: "power-loss:all@keep=1@torn=0.05", at: 8000, lasts: 1000}
