# Apache RocketMQ with repairs of the five gravest findings (docs/findings.md). The repairs test our
# account of each cause. They are not fit for production, and this fork is not part of any score.
#
#   ./ordeal dev detect benchmarks/forks/repairs.yaml --build dists/repaired
#   ./ordeal run --spec defect:separated-master --system dist:dists/repaired
release: 5.5.1
forks:
  - name: repaired
    summary: Five known defects are repaired.
    rules:
      # separated-master: keep the SyncStateSet until a controller has accepted the smaller one.
      - class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService
        method: removeConnection
        at: call clear
        code: ""

      # failed-sync: refuse writes after any failed sync.
      - class: org.apache.rocketmq.store.config.MessageStoreConfig
        method: isEnableRunningFlagsInFlush
        at: body
        code: return true;
      - class: org.apache.rocketmq.store.logfile.DefaultMappedFile
        method: flush
        at: call error
        code: getAndMakeNotWriteable(); $proceed($$);

      # short-queues: count the header of each entry.
      - class: org.apache.rocketmq.store.dledger.DLedgerCommitLog
        method: dledgerRecoverAbnormally
        at: call getMsgSize
        code: $_ = Math.max($proceed(), $0.getBufferSize());

      # other-queues: put only committed entries into queues.
      - class: org.apache.rocketmq.store.dledger.DLedgerCommitLog
        method: dledgerRecoverAbnormally
        at: call doDispatch
        line: 362
        code: if ($1.getCommitLogOffset() < dLedgerFileStore.getCommittedPos()) $proceed($$);

      # dledger-unsynced: a flush covers all files of the log, and the leader syncs before it commits.
      - class: io.openmessaging.storage.dledger.store.file.DLedgerMmapFileStore
        method: flush
        at: body
        code: |
          long end = getWritePos();
          while (getFlushPos() < Math.min(end, getWritePos())) dataFileList.flush(0);
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$QuorumAckChecker
        method: doWork
        at: call updateCommittedIndex
        line: 338
        code: if ($2 > $0.getCommittedIndex()) $0.flush(); $proceed($$);
      # A follower holds its answers back, and sends them after one sync for all.
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryHandler
        at: new-field
        code: private java.util.LinkedList held = new java.util.LinkedList();
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryHandler
        method: handleDoAppend
        at: call complete
        line: 904
        code: held.add($0); held.add($1); $_ = true;
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryHandler
        method: doWork
        at: call getLedgerEndIndex
        line: 1067
        code: |
          if (!held.isEmpty()) $0.flush();
          while (!held.isEmpty()) ((java.util.concurrent.CompletableFuture) held.poll()).complete(held.poll());
          $_ = $proceed();
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryHandler
        method: handleDoCompare
        at: call get
        code: $0.flush(); $_ = $proceed($$);
