# Published bugs of Apache RocketMQ for 'ordeal reproduce NAME'. KnownBug explains the fields.

- name: rocketmq-2706
  summary: A sync fails, and the broker acknowledges the messages all the same.
  command: run durability --topology single --flush sync --faults disk-error@persistent=yes --time 15s --rate 300 --nameservers 1 --clients 1 --seed 1
  anomaly: lost
  broken: rocketmq:5.1.0
  sound: rocketmq:5.5.0
  note: "Here every sync fails. Where a later sync succeeds, as it does on Linux, 5.5.0 [loses messages too](findings.md#messages-are-acknowledged-after-a-failed-sync); we know no release that does not."

- name: rocketmq-5752
  summary: Asked for the offset of a time after the last message, the broker names the last message.
  command: conformance --case offsets/search-future
  anomaly: wrong answer
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1

- name: rocketmq-6283
  summary: With transientStorePoolEnable, messages never get from the memory pool to the commit log.
  command: run durability --topology single --flush async --property transientStorePoolEnable=true --property transientStorePoolSize=3 --property mappedFileSizeCommitLog=16777216 --faults none --time 10s --rate 200 --nameservers 1 --clients 1 --seed 1
  anomaly: lost
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1

- name: rocketmq-6570
  summary: A message that is too large is refused, and leaves a gap in its queue.
  command: conformance --case sending/after-a-refusal
  anomaly: wrong answer
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1

- name: rocketmq-6904
  summary: After a crash has left a file of a consume queue empty, the broker does not start again.
  command: run durability --topology single --flush sync --faults truncate:all@bytes=100000000@path=**consumequeue/**/[0-9]*[0-9] --recovery 15s --time 12s --rate 100 --nameservers 1 --clients 1 --seed 1
  anomaly: unrecovered
  broken: rocketmq:5.1.1
  sound: rocketmq:5.1.4

- name: rocketmq-7355
  summary: In DLedger mode, a leader that was killed serves messages of other queues after its restart.
  command: run durability --topology dledger --flush sync --faults kill:leader --time 20s --rate 200 --clients 1 --seed 1
  anomaly: divergence
  broken: rocketmq:5.5.0
  sound: rocketmq:5.1.0
  note: "5.2.0 and later have the bug. It came with the repair of the issue, [#7599](https://github.com/apache/rocketmq/pull/7599)."

- name: rocketmq-7523
  summary: With transientStorePoolEnable and SYNC_FLUSH, every send is answered with FLUSH_DISK_TIMEOUT.
  command: conformance --case sending/first --property flushDiskType=SYNC_FLUSH --property transientStorePoolEnable=true --property transientStorePoolSize=3 --property mappedFileSizeCommitLog=16777216
  anomaly: wrong answer
  broken: rocketmq:5.1.4
  sound: rocketmq:5.2.0

- name: rocketmq-8239
  summary: With SYNC_FLUSH, consumers get messages that are not yet on the disk, and a power loss takes them back.
  command: run durability --topology single --flush sync --faults power-loss:all,slow-fsync --time 12s --rate 300 --nameservers 1 --clients 1 --seed 1
  anomaly: consumed-then-lost
  broken: rocketmq:5.1.0
  sound: rocketmq:5.3.3

- name: rocketmq-9403
  summary: Once a topic has attributes, slaves forget all topics, and none exists after a fail-over.
  command: run churn --topology controller --flush async --faults kill:leader --time 30s --recovery 20s --clients 1 --seed 1
  anomaly: unrecovered
  broken: rocketmq:5.3.3
  sound: rocketmq:5.5.0
  note: The same as [#9804](https://github.com/apache/rocketmq/issues/9804) and [#9925](https://github.com/apache/rocketmq/issues/9925).

- name: rocketmq-9416
  summary: All messages of a batch get the same message id.
  command: conformance --case sending/batch-by-send
  anomaly: wrong answer
  broken: rocketmq:5.3.3
  sound: rocketmq:5.4.0
