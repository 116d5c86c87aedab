# Part of the one list of known defects (see findings.yaml): bugs that Apache repaired from 4.5.1 to 5.3.3,
# and that lose or hide messages. docs/developers/track-record.md says how they were chosen.
# An empty 'seen' means that we know the bug only from reading the repair; Ordeal has not reproduced it.
# The gate's score is taken on such bugs: do not read this file while you write its policy.

- id: rocketmq-1164
  title: A slave leaves messages out of its queues, so they cannot be read while the master is down
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: The slave builds its queues while it has only the first part of a message, as under load.
    status: FIXED
    upstream: "See #1164."
  releases: {since: 4.5.0, repaired: 4.5.1, seen: [4.5.0]}
  configuration: {topologies: [async-master, sync-master], losesTo: [DISK_LOST]}
  signatures:
    stores: [hidden-message, moved-message]
    runs:
      - anomalies: [divergence, offset-gap, inconsistent-offset, skipped]
        trace: 'dispatch message to consume queue error'
        traceSuffices: true

- id: rocketmq-598
  title: A transaction that stays undecided after its last check is dropped, and kept in no topic
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: No producer decides a transaction within transactionCheckMax checks.
    status: FIXED
    upstream: "See #598."
  releases: {since: 4.3.0, repaired: 4.5.2, seen: []}
  configuration: {}

- id: rocketmq-1544
  title: Checks of open transactions are thrown away, and still count towards their limit
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: Thousands of transactions are due for a check at once.
    status: FIXED
    upstream: "See #1544."
  releases: {since: 4.3.0, repaired: 4.6.0, seen: []}
  configuration: {}

- id: rocketmq-1627
  title: The check of an open transaction is not sent to a busy producer, and still counts towards the limit
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: All connections of a producer group are congested at each check.
    status: FIXED
    upstream: "See #1627."
  releases: {since: 4.3.0, repaired: 4.6.1, seen: []}
  configuration: {}

- id: rocketmq-1649
  title: The retry of a transactional message becomes a half message again, and does not reach its consumer
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A consumer fails on such a message, and has to send the retry itself.
    status: FIXED
    upstream: "See #1649."
  releases: {since: 4.3.0, repaired: 4.6.1, seen: []}
  configuration: {}

- id: rocketmq-1869
  title: Delayed messages and retries are not delivered while the stored progress is beyond the end of their queue
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A crash cuts the log, but delayOffset.json keeps its newer offsets.
    status: FIXED
    upstream: "See #1869."
  releases: {since: 4.2.0, orEarlier: true, repaired: 4.9.2, seen: []}
  signatures: {stores: [progress-ahead]}
  configuration: {}

- id: rocketmq-3449
  title: A delayed message is dropped if its delivery throws an exception
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: The store throws an exception while the message comes due.
    status: FIXED
    upstream: "See #3449."
  releases: {since: 4.2.0, orEarlier: true, repaired: 4.9.3, seen: []}
  configuration: {}

- id: rocketmq-3467
  title: A broker ignores files of an unexpected size and all later files, and starts without their messages
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: A file was cut short, or the configured size of files was changed.
    status: FIXED
    upstream: "See #3467. 4.4.0 and earlier behave in the same way."
  releases: {since: 4.9.2, repaired: 4.9.3, seen: []}
  signatures: {stores: [wrong-file-size]}
  configuration: {}

- id: rocketmq-3476
  title: The last property of a message in a batch is garbled, so a filter can miss the message
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A client of 4.9.1 or later sends a batch, and a consumer filters by that property or tag.
    status: FIXED
    upstream: "See #3476."
  releases: {since: 4.8.0, repaired: 4.9.3, seen: []}
  configuration: {topologies: [single, async-master, sync-master]}

- id: rocketmq-4004
  title: A new master takes over progress that is beyond the end of its queue, and skips delayed messages
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A broker becomes master with a copy of delayOffset.json that is newer than its log.
    status: FIXED
    upstream: "See #4004."
  releases: {since: 4.9.0, repaired: 4.9.4, seen: []}
  signatures: {stores: [progress-ahead]}
  configuration: {topologies: [dledger]}

- id: rocketmq-5967
  title: After a restart, a light message queue counts from offset 0 again, and consumers miss new messages
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: A broker with light message queues restarts.
    status: FIXED
    upstream: "See #5967. In 5.0.0, the same bug is rocketmq-5965."
  releases: {since: 4.9.3, repaired: 4.9.5, seen: []}
  configuration: {"on": enableLmq}

- id: rocketmq-5965
  title: After a restart, a light message queue counts from offset 0 again, and consumers miss new messages
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: A broker with light message queues restarts.
    status: FIXED
    upstream: "See #5965."
  releases: {since: 5.0.0, repaired: 5.1.0, seen: []}
  configuration: {"on": enableLmq}

- id: rocketmq-5663
  title: A controller can elect a slave for which the master did not wait
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: A controller adds a slave to the SyncStateSet, and the master fails before it gets the answer.
    status: FIXED
    upstream: "See #5663."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: []}
  configuration: {topologies: [controller], losesTo: [KILL_ONE]}

- id: rocketmq-5883
  title: Timer messages are never delivered in DLedger mode
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: A producer sends a message with a delivery time.
    status: FIXED
    upstream: "See #5883."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: []}
  configuration: {topologies: [dledger], unless: {timerWheelEnable: "false"}}

- id: rocketmq-6344
  title: A master that is elected again gives out used queue offsets
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: The controllers elect the present master once more while it takes messages.
    status: FIXED
    upstream: "See #6344."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: []}
  signatures: {stores: [reused-offset]}
  configuration: {topologies: [controller]}

- id: rocketmq-6508
  title: A restarted broker accepts messages before it knows its role, and truncates them as a slave
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: A producer with an old route reaches a former master during its start.
    status: FIXED
    upstream: "See #6508."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: []}
  configuration: {topologies: [controller], losesTo: [KILL_ONE]}

- id: rocketmq-6518
  title: Threads that build queues share one buffer, and can leave messages out
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: Two such threads work on the same file at once.
    status: FIXED
    upstream: "See #6518."
  releases: {since: 5.1.0, repaired: 5.1.1, seen: []}
  signatures: {stores: [hidden-message, moved-message]}
  configuration: {"on": enableBuildConsumeQueueConcurrently}

- id: rocketmq-6609
  title: A restarted broker serves unconfirmed messages, so consumers skip those that later take their offsets
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A broker restarts with messages that no slave has, and is later truncated.
    status: FIXED
    upstream: "See #6609."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: []}
  signatures: {stores: [wrong-entry]}
  configuration: {topologies: [controller]}

- id: rocketmq-6662
  title: A master serves messages that a disconnected member of the SyncStateSet lacks, so consumers skip others after a fail-over
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A slave loses its connection, and is elected before it leaves the set.
    status: FIXED
    upstream: "See #6662."
  releases: {since: 5.0.0, repaired: 5.1.1, seen: []}
  configuration: {topologies: [controller]}

- id: rocketmq-6926
  title: No broker starts in controller mode
  assessment:
    harm: OUTAGE
    likelihood: COMMON
    needs: No fault is needed.
    status: FIXED
    upstream: "See #6926. BrokerController.initialize uses its ReplicasManager before it has made one."
  releases: {since: 5.1.2, repaired: 5.1.3, seen: []}
  configuration: {topologies: [controller]}

- id: rocketmq-7355
  title: After a crash, a DLedger broker does not rebuild the lost ends of its queues
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A power loss takes unsynced entries from one queue, while another queue keeps newer entries.
    status: FIXED
    upstream: "See #7355. Its repair, #7599, brought the finding other-queues."
  releases: {since: 4.5.0, repaired: 5.2.0, seen: []}
  signatures: {stores: [hidden-message, moved-message]}
  configuration: {topologies: [dledger]}

- id: rocketmq-7412
  title: A popped message never comes again once the first attempt to store its retry has failed
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: The broker refuses a write when the invisible time ends.
    status: FIXED
    upstream: "See #7412."
  releases: {since: 5.1.0, repaired: 5.2.0, seen: []}
  configuration: {}

- id: rocketmq-7511
  title: Two messages get the same offset in a light message queue, and one of them is hidden
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: Producers write to one light queue through different queues at once.
    status: FIXED
    upstream: "See #7511."
  releases: {since: 5.0.0, repaired: 5.2.0, seen: []}
  configuration: {"on": enableLmq}

- id: rocketmq-7577
  title: An acting master tries a failed timer delivery again only in its own read-only store
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A slave acts as master, and its first attempt to forward a due timer fails.
    status: FIXED
    upstream: "See #7577."
  releases: {since: 5.0.0, repaired: 5.2.0, seen: []}
  configuration: {"on": enableSlaveActingMaster, unless: {timerWheelEnable: "false"}}

- id: rocketmq-7689
  title: A new master gives out queue offsets that unconfirmed messages already have, which hides messages
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A broker becomes master with messages beyond its confirmed offset.
    status: FIXED
    upstream: "See #7689."
  releases: {since: 5.0.0, repaired: 5.2.0, seen: []}
  signatures: {stores: [reused-offset]}
  configuration: {topologies: [controller], losesTo: [KILL_ONE]}

- id: rocketmq-7902
  title: An error ends the thread that builds queues, and no later message can be read until a restart
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: That thread meets an Error of the JVM, such as a lack of memory.
    status: FIXED
    upstream: "See #7902."
  releases: {since: 4.2.0, orEarlier: true, repaired: 5.3.0, seen: []}
  configuration: {}

- id: rocketmq-7914
  title: A popped message never comes again if it was stored after its pop request began
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A message arrives during a pop, and the consumer does not acknowledge it.
    status: FIXED
    upstream: "See #7914."
  releases: {since: 5.0.0, repaired: 5.3.0, seen: []}
  configuration: {}

- id: rocketmq-8032
  title: After a kill, a DLedger broker deletes its queues, and serves none of its earlier messages
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: A broker is killed or loses power, and starts again.
    status: FIXED
    upstream: "See #8032. It came with #7599: recovery demands a property that only duplicationEnable writes, so it ends at the first message that it reads, and truncates all queues there."
  releases: {since: 5.2.0, repaired: 5.3.0, seen: [5.2.0]}
  configuration: {topologies: [dledger], losesTo: [KILL_ONE]}
  signatures:
    runs:
      - anomalies: [gone-after-restart, divergence, unreadable, offset-gap, inconsistent-offset, nonmonotonic-offset, poll-skip, nonmonotonic-poll, never-delivered, skipped]
        trace: DupInfo in properties check failed
      - anomalies: [damaged-store]
        match: [{store: hidden-message}, {store: moved-message}, {store: reused-offset}]
        trace: DupInfo in properties check failed

- id: rocketmq-8402
  title: A group that pops from the end skips retries that another broker has forwarded
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A retry reaches a broker on which the group has no offset in its retry topic.
    status: FIXED
    upstream: "See #8402."
  releases: {since: 5.0.0, repaired: 5.3.1, seen: []}
  configuration: {"on": enableRemoteEscape}

- id: rocketmq-8460
  title: A popped message never comes again if it cannot be read from another broker at that moment
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: The broker that has the message does not answer when the invisible time ends.
    status: FIXED
    upstream: "See #8460."
  releases: {since: 5.0.0, repaired: 5.3.1, seen: []}
  configuration: {"on": enableRemoteEscape}

- id: rocketmq-7480
  title: New timer messages are skipped while the timer checkpoint is beyond the end of their queue
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A crash cuts the log and the queue of timers, but the checkpoint keeps its newer offset.
    status: FIXED
    upstream: "See #7480."
  releases: {since: 5.0.0, repaired: 5.3.2, seen: []}
  signatures: {stores: [progress-ahead]}
  configuration: {unless: {timerWheelEnable: "false"}}

- id: rocketmq-9121
  title: Recovery takes a message whose checksum is 0 for damage, and cuts the log there
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: A broker restarts with such a message in its newest files.
    status: FIXED
    upstream: "See #9121."
  releases: {since: 5.2.0, repaired: 5.3.2, seen: []}
  configuration: {"on": forceVerifyPropCRC}

- id: rocketmq-9249
  title: A delayed message or a retry is skipped if the broker cannot store it when it is due
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: The broker refuses a write, as with a full disk or too few replicas.
    status: FIXED
    upstream: "See #9249."
  releases: {since: 5.0.0, repaired: 5.3.3, seen: []}
  configuration: {}

- id: rocketmq-9339
  title: A group that pops in order does not get past a long run of messages that its filter rejects
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: Many messages in a row do not match the filter of an orderly group.
    status: FIXED
    upstream: "See #9339."
  releases: {since: 5.3.2, repaired: 5.3.3, seen: []}
  configuration: {"on": popConsumerKVServiceEnable}
