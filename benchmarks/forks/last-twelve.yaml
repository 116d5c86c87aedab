# Twelve invented durability bugs.
release: 5.5.1
forks:
  # Flush
  - name: flush-waits-for-record-start
    summary: A send waits until the log is synced up to the start of its record instead of the end, so it can be acknowledged before its own bytes are synced.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.CommitLog$DefaultFlushManager
        method: handleDiskFlush
        at: call getWroteBytes
        line: 2290
        code: $_ = 0;
  - name: replica-result-hides-flush-timeout
    summary: The result of replication always overwrites the result of the flush, so a send whose flush timed out is reported as stored.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: handleDiskFlushAndHA
        at: call setPutMessageStatus
        line: 1372
        code: $proceed(replicaStatus);
  - name: metadata-syncs-directory-only
    summary: Saving a metadata file syncs its directory but not its content, so a power cut can take away topics that hold acknowledged messages.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.common.ConfigManager
        method: persist
        at: call force
        line: 115
        code: ""
  - name: full-flush-never-falls-due
    summary: The background flusher restarts its ten-second clock in every round, also if it wrote nothing, so the last few pages of a quiet log are never synced.
    caughtBy: recovery-point
    rules:
      - class: org.apache.rocketmq.store.CommitLog$FlushRealTimeService
        method: run
        at: call flush
        line: 1617
        code: $_ = $proceed($$); lastFlushTimestamp = System.currentTimeMillis();
  # Replication
  - name: sent-counts-as-replicated
    summary: A master counts a slave as soon as it has sent the record to it, without waiting for the slave to report it.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.ha.GroupTransferService
        method: doWaitTransfer
        at: call getSlaveAckOffset
        line: 125
        code: $_ = $0.getTransferFromWhere();
  - name: replica-in-sync-before-catching-up
    summary: A replica joins the in-sync set once it has reached the start of the current epoch, so it can be elected while it still lacks acknowledged messages.
    caughtBy: stale-replica
    rules:
      - class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService
        method: maybeExpandInSyncStateSet
        at: call getConfirmOffset
        code: $_ = epochCache.lastEntry().getStartOffset();
  - name: promotion-keeps-stale-queue-offsets
    summary: A promoted replica refreshes the next offset of each queue only if it had to check its log for a broken tail, so new messages reuse offsets and are never served.
    caughtBy: features-controller
    rules:
      - class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService
        method: changeToMaster
        at: call recoverTopicQueueTable
        code: if (truncateOffset >= 0L) $proceed($$);
  - name: sweep-answers-without-quorum
    summary: A DLedger leader's periodic sweep of forgotten requests runs to the end of its own log instead of the quorum's, so it acknowledges entries that no follower has.
    caughtBy: dledger
    rules:
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher
        method: checkResponseFuturesElapsed
        at: entry
        code: if (!fsmCaller.isPresent()) $1 = dLedgerStore.getLedgerEndIndex();
  # Recovery
  - name: reopened-file-counts-as-flushed
    summary: Recovery rewinds the written position of the last file but not its flushed position, so after a restart new records in that file are not synced.
    caughtBy: features-single
    rules:
      - class: org.apache.rocketmq.store.MappedFileQueue
        method: truncateDirtyFiles
        at: call setFlushedPosition
        code: ""
  - name: replay-keeps-previous-file-base
    summary: Crash recovery does not move its base offset when it goes on to the next log file, so it cuts the log inside the file where the replay began.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: recoverAbnormally
        at: call getFileFromOffset
        line: 866
        code: $_ = processOffset;
  - name: replay-skips-bodies
    summary: Crash recovery skips message bodies and with them the checksum, so a replica keeps a torn record instead of fetching it again from its master.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: recoverAbnormally
        at: call checkMessageAndReturnSize
        code: $_ = $0.checkMessageAndReturnSize($1, $2, $3, false);
  - name: delay-resumes-past-waiting-message
    summary: The saved progress of a delay level points past the message that is still waiting, so that message is never delivered after a restart.
    caughtBy: features-single
    rules:
      - class: org.apache.rocketmq.broker.schedule.ScheduleMessageService$DeliverDelayedMessageTimerTask
        method: executeOnTimeUp
        at: line
        line: 453
        code: currOffset = nextOffset;
