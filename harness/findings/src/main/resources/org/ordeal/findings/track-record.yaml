# Part of the one list of known defects (see findings.yaml): bugs that others have published and that
# Ordeal has reproduced. docs/developers/track-record.md has the results.

- id: rocketmq-2706
  title: A sync fails, and the broker acknowledges the messages all the same
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: Every sync of the commit log fails.
    status: FIXED
    upstream: "See #2706. If a later sync succeeds, newer releases lose messages too: see failed-sync."
  releases: {since: 4.2.0, orEarlier: true, repaired: 5.3.4, seen: [5.1.0]}
  configuration: {topologies: [single, async-master, sync-master, controller], flush: sync}
  analysis:
    run:
      system: rocketmq:5.1.0
      cluster: {topology: single, flush: sync, nameServers: 1, properties: {mappedFileSizeCommitLog: "67108864"}}
      load: {workload: durability, timeMillis: 15000, rate: 300, clients: 1}
      faults:
        pace: exact
        requests:
          - {fault: disk-error, attributes: {persistent: "yes"}}

- id: rocketmq-5752
  title: Asked for the offset of a time after the last message, the broker names the last message
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: A consumer or an operator seeks to a time after the last message.
    status: FIXED
    upstream: "See #5752."
  releases: {since: 4.2.0, orEarlier: true, repaired: 5.1.1, seen: [5.1.0]}
  configuration: {}
  analysis:
    command: ordeal conformance --case=offsets/search-future --system=5.1.0

- id: rocketmq-6163
  title: A message that has had its last attempt at an ordered consumer does not become a dead letter
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: An orderly consumer fails on a message until it has no attempt left.
    status: FIXED
    upstream: "See #6163. The repair changed both the broker and the client."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: [5.1.0]}
  configuration: {}
  analysis:
    command: ordeal conformance --case=retry/lock-last-attempt --system=5.1.0

- id: rocketmq-6283
  title: With transientStorePoolEnable, messages never get from the memory pool to the commit log
  assessment:
    harm: LOSS
    likelihood: COMMON
    needs: No fault is needed.
    status: FIXED
    upstream: "See #6283."
  releases: {since: 5.1.0, repaired: 5.1.1, seen: [5.1.0]}
  configuration: {topologies: [single, async-master, sync-master], "on": transientStorePoolEnable, losesTo: [NONE]}
  analysis:
    run:
      system: rocketmq:5.1.0
      cluster:
        topology: single
        flush: async
        nameServers: 1
        properties:
          transientStorePoolEnable: "true"
          transientStorePoolSize: "3"
          mappedFileSizeCommitLog: "16777216"
      load: {workload: durability, timeMillis: 10000, rate: 200, clients: 1}
      faults: {pace: exact, requests: []}

- id: rocketmq-6339
  title: A popped message that comes again has lost its flag
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: A popped message with a flag is not acknowledged in time.
    status: FIXED
    upstream: "See #6339."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: [5.1.0]}
  configuration: {}
  analysis:
    command: ordeal conformance --case=pop/comes-again-flag --system=5.1.0

- id: rocketmq-6570
  title: A message that is too large is refused, and leaves a gap in its queue
  assessment:
    harm: WRONG
    likelihood: OCCASIONAL
    needs: A producer sends a message that the store refuses.
    status: FIXED
    upstream: "See #6570."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: [5.1.0]}
  signatures: {stores: [moved-message]}
  configuration: {}
  analysis:
    command: ordeal conformance --case=sending/after-a-refusal --system=5.1.0

- id: rocketmq-6904
  title: After a crash has left a file of a consume queue empty, the broker does not start again
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A broker crashes while it creates a file.
    status: FIXED
    upstream: "See #6904. 4.5.0 to 4.9.1 have the same check."
  releases: {since: 4.9.3, repaired: 5.1.3, seen: [5.1.1]}
  signatures: {stores: [empty-file]}
  configuration: {}
  analysis:
    run:
      system: rocketmq:5.1.1
      cluster: {topology: single, flush: sync, nameServers: 1, properties: {mappedFileSizeCommitLog: "67108864"}}
      load: {workload: durability, timeMillis: 12000, rate: 100, clients: 1}
      faults:
        pace: exact
        recoveryMillis: 15000
        requests:
          - {fault: truncate, target: all, attributes: {bytes: "100000000", path: "**consumequeue/**/[0-9]*[0-9]"}}

- id: rocketmq-7117
  title: A group that pops with initMode 1 (from the end) skips the first messages of a new queue
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A topic gets a new queue or a new broker.
    status: FIXED
    upstream: "See #7117."
  releases: {since: 5.0.0, repaired: 5.1.4, seen: [5.1.1]}
  configuration: {}
  analysis:
    command: ordeal conformance --case=pop/pop-new-queue --system=5.1.1

- id: rocketmq-7208
  title: The retry topic of pops outlives its topic, so a new topic of the same name delivers messages of the deleted one
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: A topic is deleted and created again.
    status: FIXED
    upstream: "See #7208."
  releases: {since: 5.0.0, repaired: 5.1.4, seen: [5.1.1]}
  configuration: {}
  analysis:
    command: ordeal conformance --case=pop/deleted-topic --system=5.1.1

- id: rocketmq-7523
  title: With transientStorePoolEnable and SYNC_FLUSH, every send is answered with FLUSH_DISK_TIMEOUT
  assessment:
    harm: OUTAGE
    likelihood: COMMON
    needs: No fault is needed.
    status: FIXED
    upstream: "See #7523."
  releases: {since: 5.0.0, repaired: 5.2.0, seen: [5.1.4]}
  configuration: {topologies: [single, async-master, sync-master, controller], flush: sync, "on": transientStorePoolEnable}
  analysis:
    command: ordeal conformance --case=sending/first --property=flushDiskType=SYNC_FLUSH --property=transientStorePoolEnable=true --property=transientStorePoolSize=3 --property=mappedFileSizeCommitLog=16777216 --system=5.1.4

- id: rocketmq-8601
  title: With enablePopMessageThreshold, a queue that was over the limit stays locked after all its messages are acknowledged
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: A queue has more unacknowledged messages than the limit.
    status: FIXED
    upstream: "See #8601."
  releases: {since: 5.2.0, repaired: 5.3.1, seen: [5.2.0]}
  configuration: {"on": enablePopMessageThreshold}
  analysis:
    command: ordeal conformance --case=pop/pop-after-acks --property=enablePopMessageThreshold=true --property=popInflightMessageThreshold=1 --system=5.2.0

- id: rocketmq-9403
  title: Once a topic has attributes, slaves forget all topics, and none exists after a fail-over
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: One topic has an attribute, such as a message type.
    status: FIXED
    upstream: "See #9403. #9804 and #9925 report the same."
  releases: {since: 5.3.2, repaired: 5.3.4, seen: [5.3.3]}
  configuration: {topologies: [async-master, sync-master, dledger, controller], losesTo: [KILL_ONE, DISK_LOST], survives: {async-master: KILL_ONE, sync-master: KILL_ONE}}
  signatures:
    stores: [missing-topic]
    runs:
      - anomalies: [unreadable] # the former master copies the empty table of its successor
        trace: 'the topic ordeal0 not exist, consumer'
        fault: {effects: [ends-process, cuts-network, silences], hits: FAIL_OVER, lasts: true}
      - anomalies: [] # the slaves cannot be read; they take the key's first letter for a sign
        trace: 'only add attribute is supported while creating topic\. key: essage\.type'
        traceSuffices: true
  analysis:
    run:
      system: rocketmq:5.3.3
      cluster: {topology: controller, flush: async, properties: {mappedFileSizeCommitLog: "67108864"}}
      load: {workload: churn, timeMillis: 30000, clients: 1}
      faults:
        pace: exact
        recoveryMillis: 20000
        requests:
          - {fault: kill, target: leader}

- id: rocketmq-9416
  title: All messages of a batch get the same message id
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: A producer sends a batch.
    status: FIXED
    upstream: "See #9416. We did not try 5.3.4."
  releases: {since: 5.3.3, orEarlier: true, repaired: 5.4.0, seen: [5.3.3]}
  configuration: {}
  analysis:
    command: ordeal conformance --case=sending/batch-by-send --system=5.3.3

- id: rocketmq-10229
  title: With popConsumerKVServiceEnable, a reset of the offset has no effect while an ordered pop hides the queue
  assessment:
    harm: MINOR
    likelihood: OCCASIONAL
    needs: An operator resets the offset of a group that pops in order.
    status: FIXED
    upstream: "See #10229."
  releases: {since: 5.4.0, orEarlier: true, repaired: 5.5.0, seen: [5.4.0]}
  configuration: {"on": popConsumerKVServiceEnable}
  analysis:
    command: ordeal conformance --case=pop/order-reset-hidden --property=popConsumerKVServiceInit=true --property=popConsumerKVServiceEnable=true --system=5.4.0
