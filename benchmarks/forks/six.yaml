# Six of the first ten invented durability bugs. The first policy was written with them in view, so
# they are regression tests, and no score. docs/developers/forks.md describes this file.
release: 5.5.1
forks:
  - name: position-after-force
    summary: A flush reads the written position after the sync, so bytes appended meanwhile count as synced.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.logfile.DefaultMappedFile
        method: flush
        at: call set
        line: 545
        code: $proceed($1, getReadPosition());

  - name: roll-not-forced
    summary: Group commit takes any progress for success, so the first message of a new file is acknowledged unsynced.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.CommitLog$GroupCommitService
        at: new-field
        code: private boolean idle;
      - class: org.apache.rocketmq.store.CommitLog$GroupCommitService
        method: doCommit
        at: call flush
        line: 1736
        code: $_ = $proceed($$); idle = $_;
      - class: org.apache.rocketmq.store.CommitLog$GroupCommitService
        method: doCommit
        at: call getFlushedWhere
        line: 1737
        code: "$_ = idle ? $proceed() : Long.MAX_VALUE;"

  - name: half-does-not-wait
    summary: Half messages wait for neither the disk nor a slave.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.broker.transaction.queue.TransactionalMessageBridge
        method: parseHalfMessageInner
        at: exit
        code: $_.setWaitStoreMsgOK(false);

  - name: recovery-skips-quiet-queue
    summary: Recovery after a crash starts at the most advanced queue, so a queue that was synced earlier stays short.
    caughtBy: crash-images
    rules:
      - class: org.apache.rocketmq.store.queue.ConsumeQueueStore
        method: isMappedFileMatchedRecover
        at: body
        code: return $1 <= getMaxPhyOffsetInConsumeQueue();

  - name: batch-skips-slave
    summary: Batches do not wait for a slave.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: asyncPutMessages
        at: call needHandleHA
        code: $_ = false;

  - name: slave-timeout-is-ok
    summary: A send is acknowledged when the wait for the slave times out.
    caughtBy: acks-sync-master
    rules:
      - class: org.apache.rocketmq.store.ha.GroupTransferService
        method: doWaitTransfer
        at: call wakeupCustomer
        code: $proceed(org.apache.rocketmq.store.PutMessageStatus.PUT_OK);
