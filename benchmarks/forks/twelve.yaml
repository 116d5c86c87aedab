# Twelve invented durability bugs.
release: 5.5.1
forks:
  # Flush
  - name: ranged-force-misses-last-page
    summary: A flush forces only the new bytes, and rounds the start down to a page without extending the length, so the last page can stay unwritten.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.logfile.DefaultMappedFile
        method: flush
        at: call force
        line: 541
        code: |
          int from = getFlushedPosition();
          $_ = $0.force(from - from % OS_PAGE_SIZE, Math.max(0, value - from));
  - name: flush-jumps-to-newest-file
    summary: A flush always takes the newest file, so the end of the previous file is not forced when the log rolls over.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.MappedFileQueue
        method: flush
        at: call findMappedFileByOffset
        code: $_ = getLastMappedFile();
  - name: failed-force-counts-as-flushed
    summary: The flushed position advances even when the force fails with an I/O error.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.logfile.DefaultMappedFile
        method: flush
        at: call release
        code: setFlushedPosition(value); $proceed($$);
  - name: checkpoint-ahead-of-queue-flush
    summary: The checkpoint advances after every round of consume queue flushing, also after rounds that skip queues with little new data.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.queue.ConsumeQueueStore$FlushConsumeQueueService
        method: doFlush
        at: line
        line: 683
        code: |
          logicsMsgTimestamp = this$0.messageStore.getStoreCheckpoint().getTmpLogicsMsgTimestamp();
          logicsPhysicalOffset = this$0.messageStore.getStoreCheckpoint().getTmpLogicsPhysicalOffset();
      - class: org.apache.rocketmq.store.queue.ConsumeQueueStore$FlushConsumeQueueService
        method: doFlush
        at: line
        line: 704
        code: flushConsumeQueueLeastPages = 0;
  # Replication
  - name: fastest-slave-answers-for-all
    summary: When a master counts replicas, it credits every connected slave with the progress of the fastest one.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.ha.GroupTransferService
        method: doWaitTransfer
        at: call getSlaveAckOffset
        line: 125
        code: $_ = haService.getPush2SlaveMaxOffset().get();
  - name: controller-elects-stale-replica
    summary: When no in-sync replica is alive, the controller elects any other replica, although unclean elections are off.
    caughtBy: stale-replica
    rules:
      - class: org.apache.rocketmq.controller.impl.manager.ReplicasInfoManager
        method: electMaster
        at: call isEnableElectUncleanMaster
        code: $_ = true;
  - name: old-master-keeps-diverged-tail
    summary: A rejoining replica cuts its log at its own end of the last shared epoch, so it keeps records that the new master never had in place of acknowledged ones.
    caughtBy: features-controller
    rules:
      - class: org.apache.rocketmq.store.ha.autoswitch.EpochFileCache
        method: findConsistentPoint
        at: call min
        code: $_ = $1;
  - name: vote-ignores-log-length
    summary: A DLedger member compares only the last term of a candidate's log, so a member that lacks committed entries can become leader.
    caughtBy: dledger
    rules:
      - class: io.openmessaging.storage.dledger.DLedgerLeaderElector
        method: handleVote
        at: call getLedgerEndIndex
        line: 207
        code: $_ = 0L;
  # Recovery
  - name: queue-offsets-restored-before-replay
    summary: The next offset of each queue is restored before the commit log is replayed, so messages sent after a crash reuse offsets and are never served.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.DefaultMessageStore
        method: recover
        at: call recoverTopicQueueTable
        code: if (brokerConfig.isEnableControllerMode()) $proceed($$);
      - class: org.apache.rocketmq.store.DefaultMessageStore
        method: recover
        at: call recover
        code: $proceed($$); if (!brokerConfig.isEnableControllerMode()) recoverTopicQueueTable();
  - name: queue-entries-outlive-lost-log
    summary: Crash recovery trims the consume queues only if the checkpoint is past the end of the log, so leftover entries hide messages sent afterwards.
    caughtBy: crash-images-async
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: recoverAbnormally
        at: call truncateDirtyLogicFiles
        code: if (dispatchFromPhyOffset >= $1) $proceed($$);
  - name: timers-resume-at-the-present
    summary: After a restart the timer wheel is read from the present, so messages that fell due while the broker was down are not delivered.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.timer.TimerMessageStore
        method: recover
        at: line
        line: 345
        code: nextReadTimeMs = formatTimeMs(System.currentTimeMillis());
  - name: missing-config-means-first-start
    summary: A missing or empty metadata file is taken for a first start and its backup is ignored, so a crash during a rewrite loses all topics, groups or consumer offsets.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.common.ConfigManager
        method: load
        at: call loadBak
        line: 42
        code: $_ = true;
