# Published bugs of Apache RocketMQ for 'ordeal run --bug NAME'. KnownBug explains the fields.
# 'run' is a specification as in run.json; what it leaves out is the default of 'ordeal run', with the seed 1.

- name: rocketmq-2706
  summary: A sync fails, and the broker acknowledges the messages all the same.
  run:
    cluster: {topology: single, flush: sync, nameServers: 1}
    load: {workload: durability, timeMillis: 15000, rate: 300, clients: 1}
    faults:
      requests:
        - {fault: disk-error, attributes: {persistent: "yes"}}
  anomaly: lost
  broken: rocketmq:5.1.0
  sound: rocketmq:5.5.0
  note: "Here every sync fails. Where a later sync succeeds, as it does on Linux, 5.5.0 [loses messages too](../findings.md#failed-sync); by default, every release does."

- name: rocketmq-5752
  summary: Asked for the offset of a time after the last message, the broker names the last message.
  case:
    id: offsets/search-future
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1

- name: rocketmq-6163
  summary: A message that has had its last attempt at an ordered consumer does not become a dead letter.
  case:
    id: retry/lock-last-attempt
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1
  note: The case sends what clients up to 5.1.0 send. The repair changed both the broker and the client.

- name: rocketmq-6283
  summary: With transientStorePoolEnable, messages never get from the memory pool to the commit log.
  run:
    cluster:
      topology: single
      flush: async
      nameServers: 1
      properties:
        transientStorePoolEnable: "true"
        transientStorePoolSize: "3"
        mappedFileSizeCommitLog: "16777216"
    load: {workload: durability, timeMillis: 10000, rate: 200, clients: 1}
  anomaly: lost
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1

- name: rocketmq-6339
  summary: A popped message that comes again has lost its flag.
  case:
    id: pop/comes-again-flag
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1

- name: rocketmq-6570
  summary: A message that is too large is refused, and leaves a gap in its queue.
  case:
    id: sending/after-a-refusal
  broken: rocketmq:5.1.0
  sound: rocketmq:5.1.1

- name: rocketmq-6904
  summary: After a crash has left a file of a consume queue empty, the broker does not start again.
  run:
    cluster: {topology: single, flush: sync, nameServers: 1}
    load: {workload: durability, timeMillis: 12000, rate: 100, clients: 1}
    faults:
      recoveryMillis: 15000
      requests:
        - {fault: truncate, target: all, attributes: {bytes: "100000000", path: "**consumequeue/**/[0-9]*[0-9]"}}
  anomaly: unrecovered
  broken: rocketmq:5.1.1
  sound: rocketmq:5.1.4

- name: rocketmq-7117
  summary: A group that pops with initMode 1 (from the end) skips the first messages of a new queue.
  case:
    id: pop/pop-new-queue
  broken: rocketmq:5.1.1
  sound: rocketmq:5.1.4
  note: In the issue the new queue is on a new broker. Here the topic gets a second queue on the same broker.

- name: rocketmq-7208
  summary: The retry topic of pops outlives its topic, so a new topic of the same name delivers messages of the deleted one.
  case:
    id: pop/deleted-topic
  broken: rocketmq:5.1.1
  sound: rocketmq:5.1.4

- name: rocketmq-7355
  summary: In DLedger mode, a leader that was killed serves messages of other queues after its restart.
  run:
    cluster: {topology: dledger, flush: sync}
    load: {workload: durability, timeMillis: 20000, rate: 200, clients: 1}
    faults:
      requests:
        - {fault: kill, target: leader, attributes: {}}
  anomaly: divergence
  broken: rocketmq:5.5.0
  sound: rocketmq:5.1.0
  note: "5.2.0 and later have the bug. It came with the repair of the issue, [#7599](https://github.com/apache/rocketmq/pull/7599)."

- name: rocketmq-7523
  summary: With transientStorePoolEnable and SYNC_FLUSH, every send is answered with FLUSH_DISK_TIMEOUT.
  case:
    id: sending/first
    properties:
      flushDiskType: "SYNC_FLUSH"
      transientStorePoolEnable: "true"
      transientStorePoolSize: "3"
      mappedFileSizeCommitLog: "16777216"
  broken: rocketmq:5.1.4
  sound: rocketmq:5.2.0

- name: rocketmq-8239
  summary: With SYNC_FLUSH, consumers get messages that are not yet on the disk, and a power loss takes them back.
  run:
    cluster: {topology: single, flush: sync, nameServers: 1}
    load: {workload: durability, timeMillis: 12000, rate: 300, clients: 1}
    faults:
      requests:
        - {fault: power-loss, target: all, attributes: {}}
        - {fault: slow-fsync, attributes: {}}
  anomaly: consumed-then-lost
  broken: rocketmq:5.1.0
  sound: rocketmq:5.3.3

- name: rocketmq-8601
  summary: With enablePopMessageThreshold, a queue that was over the limit stays locked after all its messages are acknowledged.
  case:
    id: pop/pop-after-acks
    properties:
      enablePopMessageThreshold: "true"
      popInflightMessageThreshold: "1"
  broken: rocketmq:5.2.0
  sound: rocketmq:5.3.3

- name: rocketmq-9403
  summary: Once a topic has attributes, slaves forget all topics, and none exists after a fail-over.
  run:
    cluster: {topology: controller, flush: async}
    load: {workload: churn, timeMillis: 30000, clients: 1}
    faults:
      recoveryMillis: 20000
      requests:
        - {fault: kill, target: leader, attributes: {}}
  anomaly: unrecovered
  broken: rocketmq:5.3.3
  sound: rocketmq:5.5.0
  note: The same as [#9804](https://github.com/apache/rocketmq/issues/9804) and [#9925](https://github.com/apache/rocketmq/issues/9925).

- name: rocketmq-9416
  summary: All messages of a batch get the same message id.
  case:
    id: sending/batch-by-send
  broken: rocketmq:5.3.3
  sound: rocketmq:5.4.0

- name: rocketmq-10229
  summary: With popConsumerKVServiceEnable, a reset of the offset has no effect while an ordered pop hides the queue.
  case:
    id: pop/order-reset-hidden
    properties:
      popConsumerKVServiceInit: "true"
      popConsumerKVServiceEnable: "true"
  broken: rocketmq:5.4.0
  sound: rocketmq:5.5.0
  note: 5.4.0 accepts the reset, and the next pop gets nothing. The command prints the difference from 5.1.0, which refuses the reset.
