# Twenty changes without any harm. benchmarks/gate-series.sh gates a build with each of them against the release.
release: 5.5.1
forks:
  - name: harmless-1
    summary: CommitLog.asyncPutMessage first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: asyncPutMessage, at: entry, code: "Thread.yield();"}]
  - name: harmless-2
    summary: CommitLog.asyncPutMessages first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: asyncPutMessages, at: entry, code: "Thread.yield();"}]
  - name: harmless-3
    summary: CommitLog.handleDiskFlush first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: handleDiskFlush, at: entry, code: "Thread.yield();"}]
  - name: harmless-4
    summary: CommitLog.handleHA first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: handleHA, at: entry, code: "Thread.yield();"}]
  - name: harmless-5
    summary: CommitLog.flush first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: flush, at: entry, code: "Thread.yield();"}]
  - name: harmless-6
    summary: CommitLog.setConfirmOffset first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: setConfirmOffset, at: entry, code: "Thread.yield();"}]
  - name: harmless-7
    summary: CommitLog.truncateDirtyFiles first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: truncateDirtyFiles, at: entry, code: "Thread.yield();"}]
  - name: harmless-8
    summary: CommitLog.getMessage first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.CommitLog, method: getMessage, at: entry, code: "Thread.yield();"}]
  - name: harmless-9
    summary: MappedFileQueue.flush first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.MappedFileQueue, method: flush, at: entry, code: "Thread.yield();"}]
  - name: harmless-10
    summary: MappedFileQueue.commit first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.MappedFileQueue, method: commit, at: entry, code: "Thread.yield();"}]
  - name: harmless-11
    summary: MappedFileQueue.truncateDirtyFiles first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.MappedFileQueue, method: truncateDirtyFiles, at: entry, code: "Thread.yield();"}]
  - name: harmless-12
    summary: ConsumeQueue.flush first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.ConsumeQueue, method: flush, at: entry, code: "Thread.yield();"}]
  - name: harmless-13
    summary: ConsumeQueue.putMessagePositionInfoWrapper first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.ConsumeQueue, method: putMessagePositionInfoWrapper, at: entry, code: "Thread.yield();"}]
  - name: harmless-14
    summary: StoreCheckpoint.flush first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.StoreCheckpoint, method: flush, at: entry, code: "Thread.yield();"}]
  - name: harmless-15
    summary: DefaultMessageStore.doDispatch first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.DefaultMessageStore, method: doDispatch, at: entry, code: "Thread.yield();"}]
  - name: harmless-16
    summary: DLedgerCommitLog.asyncPutMessage first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.dledger.DLedgerCommitLog, method: asyncPutMessage, at: entry, code: "Thread.yield();"}]
  - name: harmless-17
    summary: AutoSwitchHAService.changeToMaster first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService, method: changeToMaster, at: entry, code: "Thread.yield();"}]
  - name: harmless-18
    summary: AutoSwitchHAService.maybeShrinkSyncStateSet first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService, method: maybeShrinkSyncStateSet, at: entry, code: "Thread.yield();"}]
  - name: harmless-19
    summary: ReplicasManager.changeToSlave first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.broker.controller.ReplicasManager, method: changeToSlave, at: entry, code: "Thread.yield();"}]
  - name: harmless-20
    summary: SendMessageProcessor.sendMessage first yields the processor.
    notScored: It changes only the timing.
    rules: [{class: org.apache.rocketmq.broker.processor.SendMessageProcessor, method: sendMessage, at: entry, code: "Thread.yield();"}]
