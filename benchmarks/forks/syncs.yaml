# Every call of force and fsyncDirectory in the store, broker and common jars, removed in turn.
# ForkSetsIT finds these calls in the jars, and fails unless this file has exactly those.
# RocksDB, which no default setting uses, and the DLedger library sync by their own means.
release: 5.5.1
forks:
  - name: queue-files
    summary: Files that are written through a channel, by default the consume queues, are never synced.
    rules:
      - {class: org.apache.rocketmq.store.logfile.DefaultMappedFile, method: flush, at: call force, line: 539, code: ""}

  - name: log-files
    summary: Mapped files, the commit log among them, are never synced.
    rules:
      - {class: org.apache.rocketmq.store.logfile.DefaultMappedFile, method: flush, at: call force, line: 541, code: "$_ = $0;"}

  - name: warm-up-pages
    summary: A new file is not synced while it is warmed up.
    notScored: Harmless. It syncs the zeros of a file that has no message yet, and only with warmMapedFileEnable, which is off by default.
    rules:
      - {class: org.apache.rocketmq.store.logfile.DefaultMappedFile, method: warmMappedFile, at: call force, line: 810, code: "$_ = $0;"}

  - name: warm-up-end
    summary: A new file is not synced after it was warmed up.
    notScored: Harmless. It syncs the zeros of a file that has no message yet, and only with warmMapedFileEnable, which is off by default.
    rules:
      - {class: org.apache.rocketmq.store.logfile.DefaultMappedFile, method: warmMappedFile, at: call force, line: 830, code: "$_ = $0;"}

  - name: lock-file
    summary: The lock file is not synced.
    notScored: Harmless. The lock is held by the kernel, and nothing reads the file.
    rules:
      - {class: org.apache.rocketmq.store.DefaultMessageStore, method: start, at: call force, line: 440, code: ""}

  - name: store-checkpoint
    summary: The checkpoint, with the offsets from which recovery starts and up to which a controller's replica serves, is not synced.
    rules:
      - {class: org.apache.rocketmq.store.StoreCheckpoint, method: flush, at: call force, line: 99, code: "$_ = $0;"}

  - name: index-file
    summary: A full file of the index of keys is not synced before the checkpoint says so.
    rules:
      - {class: org.apache.rocketmq.store.index.IndexFile, method: flush, at: call force, line: 102, code: "$_ = $0;"}

  - name: timer-checkpoint
    summary: The checkpoint of the timers is not synced.
    rules:
      - {class: org.apache.rocketmq.store.timer.TimerCheckpoint, method: flush, at: call force, line: 120, code: "$_ = $0;"}

  - name: timer-wheel
    summary: The timer wheel is not synced before its checkpoint.
    rules:
      - {class: org.apache.rocketmq.store.timer.TimerWheel, method: flush, at: call force, line: 141, code: "$_ = $0;"}

  - name: timer-snapshot
    summary: A snapshot of the timer wheel is not synced.
    notScored: Unused. Its only caller needs timerWheelSnapshotFlush, which is off by default.
    rules:
      - {class: org.apache.rocketmq.store.timer.TimerWheel, method: backup, at: call force, line: 170, code: ""}

  - name: timer-snapshot-name
    summary: The name of such a snapshot is not synced.
    notScored: Unused. Its only caller needs timerWheelSnapshotFlush, which is off by default.
    rules:
      - {class: org.apache.rocketmq.store.timer.TimerWheel, method: backup, at: call fsyncDirectory, line: 179, code: ""}

  - name: timer-metrics-backup-name
    summary: The rename of the old file of the counts of timers is not synced.
    notScored: Harmless on ext4 and XFS. The sync of the new file commits the journal, which has the rename and the creation. On other file systems even the commit log, whose directory RocketMQ never syncs, would be lost.
    rules:
      - {class: org.apache.rocketmq.store.timer.TimerMetrics, method: persist, at: call fsyncDirectory, line: 240, code: ""}

  - name: timer-metrics
    summary: The new file of the counts of timers is not synced.
    rules:
      - {class: org.apache.rocketmq.store.timer.TimerMetrics, method: persist, at: call force, line: 253, code: ""}

  - name: timer-metrics-name
    summary: The name of the new file of the counts of timers is not synced.
    notScored: Harmless on ext4 and XFS. The sync of the new file commits the journal, which has the rename and the creation. On other file systems even the commit log, whose directory RocketMQ never syncs, would be lost.
    rules:
      - {class: org.apache.rocketmq.store.timer.TimerMetrics, method: persist, at: call fsyncDirectory, line: 255, code: ""}

  - name: transaction-metrics-backup-name
    summary: The rename of the old file of the counts of transactions is not synced.
    notScored: Harmless. The file has only statistics, and TransactionalMessageServiceImpl ignores a failure to load it.
    rules:
      - {class: org.apache.rocketmq.broker.transaction.TransactionMetrics, method: persist, at: call fsyncDirectory, line: 197, code: ""}

  - name: transaction-metrics
    summary: The new file of the counts of transactions is not synced.
    notScored: Harmless. The file has only statistics, and TransactionalMessageServiceImpl ignores a failure to load it.
    rules:
      - {class: org.apache.rocketmq.broker.transaction.TransactionMetrics, method: persist, at: call force, line: 210, code: ""}

  - name: transaction-metrics-name
    summary: The name of the new file of the counts of transactions is not synced.
    notScored: Harmless. The file has only statistics, and TransactionalMessageServiceImpl ignores a failure to load it.
    rules:
      - {class: org.apache.rocketmq.broker.transaction.TransactionMetrics, method: persist, at: call fsyncDirectory, line: 212, code: ""}

  - name: config-backup-name
    summary: The rename of the old file of topics, groups or offsets is not synced.
    notScored: Harmless on ext4 and XFS. The sync of the new file commits the journal, which has the rename and the creation. On other file systems even the commit log, whose directory RocketMQ never syncs, would be lost.
    rules:
      - {class: org.apache.rocketmq.common.ConfigManager, method: persist, at: call fsyncDirectory, line: 105, code: ""}

  - name: config
    summary: The new file of topics, groups or offsets is not synced.
    rules:
      - {class: org.apache.rocketmq.common.ConfigManager, method: persist, at: call force, line: 115, code: ""}

  - name: config-name
    summary: The name of the new file of topics, groups or offsets is not synced.
    notScored: Harmless on ext4 and XFS. The sync of the new file commits the journal, which has the rename and the creation. On other file systems even the commit log, whose directory RocketMQ never syncs, would be lost.
    rules:
      - {class: org.apache.rocketmq.common.ConfigManager, method: persist, at: call fsyncDirectory, line: 117, code: ""}

  - name: directories
    summary: No directory is synced.
    notScored: Harmless on ext4 and XFS, as is each of its seven callers above.
    rules:
      - {class: org.apache.rocketmq.common.MixAll, method: fsyncDirectory, at: call force, line: 256, code: ""}
