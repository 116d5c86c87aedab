# Twelve bugs that Apache RocketMQ fixed up to 5.3.3, put back into 5.5.1. The number is the issue.
# Rule of selection, written before the history was read:
# Walk the non-merge commits of the tag rocketmq-all-5.3.3 that touch main code of store, broker or controller,
# newest first. A commit is a candidate if its subject has an issue number and matches (any case)
# fix|bug|loss|lost|miss|error|fail|wrong|incorrect|npe|exception|avoid|prevent|cannot|can't|unable.
# Take the first twelve candidates that (1) are not taken, and not about light queues, the tiered store or the proxy;
# (2) lose, hide, alter, skip or never deliver acknowledged messages, topics, groups or progress, or keep a broker
# from starting or serving (not a mere repeat or delay); (3) have repaired code that still exists in 5.5.1; and
# (4) still do that harm when put back. If fewer than four are behind a switch, the next such replace the last others.
# Conditions 2 and 4 were judged by reading for those passed over. The close ones: 9369, 9025 and 8830 (no harm left
# in 5.5.1), 7684 (unused code), 7948 (one request fails), 6426 and 6873 (passing), 8268 (repeats).
# "By running": a program drove one broker's classes in-process, without a network, patched and unpatched.
release: 5.5.1
forks:
  # Switch: popConsumerKVServiceEnable. Trigger: ordered pop with a filter, and more unmatched messages in a row
  # than one read scans (800).
  # Harm, by running: the matching message behind 2,000 others is never popped.
  - name: issue-9339
    summary: An ordered pop consumer never gets past a long run of messages that its filter rejects.
    caughtBy: conformance-rocksdb
    rules:
      - class: org.apache.rocketmq.broker.pop.PopConsumerService
        method: handleGetMessageResult
        at: call commitOffset
        code: if (!context.isFifo()) $proceed($$);
  # Switch: storeType=defaultRocksDB. Trigger: a slave copies topics and groups, and restarts. As in the old code,
  # the version is not stored either, so a master that is still there fills the slave again.
  # Harm, by running (the master's answers were stubbed): topic and group are gone after the restart.
  - name: issue-9206
    summary: A slave with its metadata in RocksDB forgets the copied topics and groups when it restarts.
    rules:
      - class: org.apache.rocketmq.broker.slave.SlaveSynchronize
        method: syncTopicConfig
        at: call forEach
        code: topicConfigManager.getTopicConfigTable().putAll(topicWrapper.getTopicConfigTable());
      - class: org.apache.rocketmq.broker.slave.SlaveSynchronize
        method: syncTopicConfig
        at: call setDataVersion
        code: $0.getDataVersion().assignNewOne($1);
      - class: org.apache.rocketmq.broker.slave.SlaveSynchronize
        method: syncSubscriptionGroupConfig
        at: call forEach
        code: subscriptionGroupManager.getSubscriptionGroupTable().putAll(subscriptionWrapper.getSubscriptionGroupTable());
      - class: org.apache.rocketmq.broker.slave.SlaveSynchronize
        method: syncSubscriptionGroupConfig
        at: call setDataVersion
        code: $0.getDataVersion().assignNewOne($1);
  # Switch: enabledAppendPropCRC and forceVerifyPropCRC. Trigger: a record whose checksum is zero (one in 2^31), and a restart.
  # Harm, by running (such a valid record was forged in the file): it and all later messages are gone.
  - name: issue-9121
    summary: Recovery cuts the log at a sound message whose checksum is zero.
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: checkMessageAndReturnSize
        at: call crc32
        line: 639
        code: $_ = $proceed($$); if ($_ == 0) $_ = -1;
  # Switch: popConsumerKVServiceEnable. Trigger: the store refuses writes for over 3 s when an unacknowledged pop is due.
  # The old record stays behind the scan's cursor, so a restart may bring the message back.
  # Harm, by running: no retry message is written after the store has recovered.
  - name: issue-9106
    summary: A popped message is not offered again if the first attempt to requeue it fails.
    rules:
      - class: org.apache.rocketmq.broker.pop.PopConsumerService
        method: revive
        at: call add
        line: 634
        code: |
          PopConsumerRecord later = (PopConsumerRecord) $1;
          record.setAttemptTimes(later.getAttemptTimes());
          record.setInvisibleTime(later.getInvisibleTime());
          $_ = $proceed(record);
  # Switch: none. Trigger: a restart with a log that lost a tail of timer messages which the timer had read.
  # Harm, by running (three were erased by hand): three of five timer messages sent after the restart never arrive.
  - name: issue-7480
    summary: After the log has lost its tail, the timer skips as many new timer messages as were cut off.
    rules:
      - class: org.apache.rocketmq.store.timer.TimerMessageStore
        method: recover
        at: call getConsumeQueue
        line: 328
        code: $_ = null;
  # Switch: storeType=defaultRocksDB. Trigger: a search or reset by a time later than the queue's last message.
  # Harm, by running: the search gives -1; the reset is answered with success, but the progress is not stored.
  - name: issue-8736
    summary: With queues in RocksDB, a reset of progress to a time after the last message is acknowledged and lost.
    caughtBy: conformance-rocksdb
    rules:
      - class: org.apache.rocketmq.store.queue.RocksDBConsumeQueueTable
        method: binarySearchInCQByTime
        at: call getCQInKV
        line: 189
        code: $_ = null;
      - class: org.apache.rocketmq.store.queue.RocksDBConsumeQueueTable
        method: binarySearchInCQByTime
        at: call getCQInKV
        line: 205
        code: $_ = null;
  # Switch: enableSlaveActingMaster and enableRemoteEscape. Trigger: pop retries escape to a broker where the group,
  # which starts at the newest message, has no progress in the retry topic; and that queue's head is not in memory,
  # or initPopOffsetByCheckMsgInMem is off.
  # Harm, by running (that setting off, retries written directly): the first pop offset skips four of five retries.
  - name: issue-8402
    summary: A pop group without progress in its retry topic skips all retries there but the last.
    rules:
      - class: org.apache.rocketmq.broker.processor.PopMessageProcessor
        method: getInitOffset
        at: call startsWith
        code: $_ = false;
      - class: org.apache.rocketmq.broker.processor.PopMessageProcessor
        method: getInitOffset
        at: call commitOffset
        code: if (initMode != org.apache.rocketmq.common.constant.ConsumeInitMode.MIN) $proceed($$);
  # Switch: none. Trigger: one java.lang.Error, such as a lack of memory, while a delay level is delivered.
  # Harm, by running (the Error was thrown by a put hook): the level delivers nothing more.
  - name: issue-8124
    summary: One Error stops the delivery of a delay level until the broker restarts.
    rules:
      - class: org.apache.rocketmq.broker.schedule.ScheduleMessageService$DeliverDelayedMessageTimerTask
        method: run
        at: call error
        code: if (!($2 instanceof Exception)) throw $2; $proceed($$);
  # Switch: none. Trigger: a message is stored after a pop has read the clock and before it reads the queue (or the
  # clock steps back), and the consumer does not acknowledge it.
  # Harm, by running (such a checkpoint was built by hand): no retry message is written.
  - name: issue-7914
    summary: An unacknowledged message is never offered again if it was stored later than its pop began.
    caughtBy: features-controller
    rules:
      - class: org.apache.rocketmq.broker.processor.PopReviveService
        method: reviveMsgFromCk
        at: call reviveRetry
        code: if ($2.getStoreTimestamp() > $1.getPopTime()) $_ = true; else $_ = $proceed($$);
  # Switch: none. Trigger: one java.lang.Error, such as a lack of memory, in the thread that builds the queues.
  # Harm, by running (the Error was thrown by a dispatcher): later messages are acknowledged and cannot be read.
  - name: issue-7902
    summary: One Error ends the thread that adds messages to the queues, and hides all later messages until a restart.
    rules:
      - class: org.apache.rocketmq.store.DefaultMessageStore$ReputMessageService
        method: run
        at: call warn
        code: if (!($2 instanceof Exception)) throw $2; $proceed($$);
  # Switch: enableSlaveActingMaster and enableRemoteEscape. Trigger: the master is down, and the slave hands a due
  # timer message to another broker. The first two rules do the harm shown; the others undo the rest of the fix.
  # Harm, by running (the remote broker's answer was stubbed): only the first timer message is delivered.
  - name: issue-7601
    summary: The timer of a slave that acts as master hangs after it has handed a message to another broker.
    rules:
      - class: org.apache.rocketmq.store.timer.TimerMessageStore
        method: doPut
        at: call getAppendMessageResult
        line: 1210
        code: $_ = $proceed(); $_.getWroteBytes();
      - class: org.apache.rocketmq.store.timer.TimerMessageStore
        method: convertMessage
        at: call deepCopyProperties
        code: $_ = $1;
      - class: org.apache.rocketmq.broker.BrokerController
        method: changeScheduleServiceStatus
        at: call syncLastReadTimeMs
        code: ""
      - class: org.apache.rocketmq.broker.slave.SlaveSynchronize
        method: syncTimerCheckPoint
        at: call isShouldRunningDequeue
        code: $_ = false;
      - class: org.apache.rocketmq.broker.slave.SlaveSynchronize
        method: syncTimerCheckPoint
        at: call assignNewOne
        code: ""
  # Switch: enableControllerMode. Trigger: a restart after a crash, with confirmed messages to recover.
  # Harm, by running (the crash was an abort file): the store is still not writable once the fence is lifted.
  - name: issue-7574
    summary: A fenced broker takes its queue disk for full, so after a crash it can write no more.
    caughtBy: features-controller
    rules:
      - class: org.apache.rocketmq.store.RunningFlags
        method: makeFenced
        at: body
        code: if ($1) getAndMakeLogicDiskFull(); else getAndMakeLogicDiskOK();
      - class: org.apache.rocketmq.store.RunningFlags
        method: isFenced
        at: body
        code: return (flagBits & 64) == 64;
