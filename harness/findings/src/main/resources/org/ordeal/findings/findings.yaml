# The known defects of Apache RocketMQ; KnownDefect and Signatures explain the fields. A defect is listed
# only when it was traced to the source, and a remedy only with the result of a run ('trial').
# track-record.yaml and repaired.yaml continue the list with the bugs that others have published.
# A failure is the first finding that fits. FindingsPageTest writes docs/findings*.md from this file.
# 'run' is a specification (docs/how-to/spec.md): 'ordeal run --spec defect:ID' runs it.
# In texts, #N is an issue or pull request of apache/rocketmq, and docs/en/... a page of its sources.

- id: separated-master
  title: A separated master acknowledges alone
  assessment:
    harm: LOSS
    likelihood: COMMON
    needs: A partition separates the master and some producers from the slaves and the controllers for 20 s. Rarely, a planned change of the master suffices, or a short outage of the controller.
    guarantee: &all-ack With allAckInSyncStateSet=true, a send succeeds only when every replica of the SyncStateSet has the message, so that it is not lost (docs/en/controller/deploy.md).
    status: UNREPORTED
    upstream: "It probably came with #9897, which changed this method. #5663 states the rule that it breaks."
  releases: {since: 5.4.0, seen: [5.5.0, 5.5.1]}
  configuration: {topologies: [controller], "on": allAckInSyncStateSet, losesTo: [FAIL_OVER]}
  signatures:
    runs:
      - anomalies: [lost] # no slave is dropped before a timeout, or before its link is closed
        trace: 'Error happen when change SyncStateSet.* newSyncStateSet:\[\d+]'
        fault: {effects: [cuts-network], hits: FAIL_OVER, afterSeconds: 10}
        message: NEWEST
      - anomalies: [lost] # the slaves hear of the new master first
        trace: '^(?<time>.{23}) ERROR \S+ - Error happen when change SyncStateSet.* newSyncStateSet:\[\d+]'
        traceSeconds: -1
        fault: {effects: [deposes-leader], hits: FAIL_OVER, sinceSeconds: 0}
        message: NEWEST
      - anomalies: [lost] # a short partition ends, and the link is closed before the election is seen
        trace: '^(?<time>.{23}) ERROR \S+ - Error happen when change SyncStateSet.* newSyncStateSet:\[\d+]'
        traceSeconds: -1
        fault: {effects: [cuts-network], hits: LEADER, sinceSeconds: 0}
        message: NEWEST
      - anomalies: [consumed-then-lost, truncated, inconsistent-offset] # alone, it also delivers at once
        most: 5
        trace: 'Error happen when change SyncStateSet.* newSyncStateSet:\[\d+]'
        fault: {effects: [cuts-network, silences, deposes-leader], hits: FAIL_OVER, sinceSeconds: 10}
  remedy:
    text: No setting is known to prevent it. minInSyncReplicas=2 limits the loss to the sends in flight.
    properties: {minInSyncReplicas: "2"}
    trial: With it, our runs lost 1 to 167 messages.
  analysis:
    effect: A master that is cut off answers `SEND_OK` to all waiting sends after 20 s, although no slave has them.
    cause: |-
      With allAckInSyncStateSet=true, a send waits for every member of the SyncStateSet, and the controllers elect a new master only from that set. This is safe as long as the master keeps a slave in its own set until a controller has accepted the removal.

      After 20 s of silence, the master closes its connection to a slave. `AutoSwitchHAService.removeConnection` then asks a controller for a smaller set, but also removes the slave from its own set at once (lines 111 and 112 in 5.5.1). In 5.3.3, the method changed only a copy. When both slaves are removed, `GroupTransferService.doWaitTransfer` sees a set of one, and reports success for every waiting send. minInSyncReplicas does not stop these sends, because it is checked only before a message is appended.

      The controllers never got the request, and elect one of the slaves. When the partition ends, the former master truncates the messages that only it has.

      The same happens without a partition when an operator elects another master. The slaves close their connections as soon as they hear of it. If the former master has not yet stepped down, it acknowledges the waiting sends alone. A controller that was cut off for some seconds can also elect a slave when it returns, although the master is alive.
    seen: Seen in 21 of 21 runs of 5.5.0. A planned change of the master lost one message in one run of 5.5.1. An outage of the controller of 7 s lost 27 in one of six simulated runs of 5.5.1 with an added `Thread.yield`, and in none of six without it.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: controller, flush: sync, nameServers: 1, properties: {allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {workload: durability, timeMillis: 15000, rate: 20, clients: 2}
      faults: {requests: ["partition:leader-site"]}
    repair: "In `removeConnection`, leave the master's own set unchanged; `setSyncStateSet` changes it when a controller has agreed. With this change, the finding's command passed in one run: none of 154 acknowledged messages was lost, and the waiting sends failed. A complete fix must also keep what #9897 wanted: when two slaves fail together, the request to the controller should remove both."
    diagram: |
      Producer->>Master: send
      Master-xSlave: copy is cut off
      Note over Master: drops the slave after 20 s
      Master->>Producer: SEND_OK
      Slave->>Master: I am master, truncate
    chinese:
      title: 被隔离的 Master 独自确认消息
      effect: 被网络隔离的 Master 在 20 秒后对所有等待中的发送返回 `SEND_OK`，但没有任何 Slave 拥有这些消息。
      cause: |-
        allAckInSyncStateSet=true 时，发送要等待 SyncStateSet 的每个成员，Controller 也只从该集合中选出新 Master。只要 Master 在 Controller 接受变更之前不把 Slave 移出本地集合，这就是安全的。

        Slave 静默 20 秒后，Master 关闭与它的连接。`AutoSwitchHAService.removeConnection` 随即向 Controller 申请缩小集合，但同时立即把该 Slave 移出本地集合（5.5.1 的第 111、112 行）。在 5.3.3 中，该方法只修改集合的拷贝。两个 Slave 都被移除后，`GroupTransferService.doWaitTransfer` 发现集合只剩一个成员，便对所有等待中的发送返回成功。minInSyncReplicas 拦不住这些发送，因为它只在追加消息之前检查。

        Controller 从未收到申请，于是选出一个 Slave。分区结束后，原 Master 截断只有它才有的消息。

        没有分区、由运维人员选出另一个 Master 时，也会发生同样的事。Slave 一得知新 Master 就关闭连接。如果原 Master 尚未降级，它会独自确认等待中的发送。被隔离数秒的 Controller 恢复后，也可能在 Master 仍然存活时选出一个 Slave。
      seen: 5.5.0 的 21 次运行全部出现。在 5.5.1 的一次运行中，计划内的 Master 切换丢失了一条消息。Controller 中断 7 秒时，加入了一处 `Thread.yield` 的 5.5.1 在 6 次模拟运行中有 1 次丢失 27 条消息，未修改的版本 6 次均未丢失。
      remedy: 尚无已知配置能完全避免。minInSyncReplicas=2 可把损失限制在发送中的消息。
      trial: 设置后，各次运行丢失 1 至 167 条。
      needs: 网络分区把 Master 和部分生产者与 Slave、Controller 隔开 20 秒。少数情况下，计划内的 Master 切换或 Controller 的短暂中断也会触发。
      guarantee: &all-ack-zh allAckInSyncStateSet=true 时，消息复制到 SyncStateSet 的每个副本后才返回成功，因而不会丢失（docs/en/controller/deploy.md）。
      upstream: "很可能由修改了该方法的 #9897 引入。#5663 说明了它所违反的规则。"
      repair: "在 `removeConnection` 中不修改 Master 的本地集合；Controller 同意之后，由 `setSyncStateSet` 修改。这样修改后，该发现的命令运行一次并通过：154 条已确认的消息无一丢失，等待中的发送均告失败。完整的修复还应保留 #9897 的意图：两个 Slave 同时故障时，发给 Controller 的申请应把两者都移除。"

- id: dledger-unsynced
  title: DLedger mode acknowledges before any disk has the message
  assessment:
    harm: LOSS
    likelihood: OCCASIONAL
    needs: The brokers of a group lose power together.
    guarantee: &sync-flush With SYNC_FLUSH, the broker acknowledges a message only when it is on the disk (docs/en/Design_Store.md).
    status: UNREPORTED
    upstream: DLedger seems to be designed this way, but the documentation of SYNC_FLUSH names no exception.
  releases: {since: 4.5.0, seen: [5.1.0, 5.5.0, 5.5.1]}
  configuration: {topologies: [dledger], flush: sync, losesTo: [POWER_ONE, POWER_MANY]}
  signatures:
    runs:
      - anomalies: [lost, consumed-then-lost]
        fault: {effects: [drops-unsynced, reboots-when-healed], hits: GROUP, sinceSeconds: 10}
        message: NEWEST
      - anomalies: [not-durable]
      - anomalies: [acknowledged-under-hold]
        match: [{awaited: own-disk}, {awaited: replica-disk}]
    images:
      - anomalies: [lost, never-delivered, committed-missing]
        lacks: ['page:commit-log']
        file: dledger-\w+/(data|index)/\d+
      - anomalies: [not-durable]
        lacks: []
  remedy:
    text: No remedy is known. Give each broker its own power supply.
  analysis:
    effect: SYNC_FLUSH has no effect. When all brokers lose power, the newest acknowledged messages are gone.
    cause: |-
      In the other modes, `CommitLog` makes a send wait for the disk if flushDiskType is SYNC_FLUSH. `DLedgerCommitLog.asyncPutMessage` replaces that code, and never reads the setting. It answers as soon as DLedger has committed the entry.

      DLedger commits an entry when a majority has copied it into a memory-mapped file (`DLedgerMmapFileStore.appendAsLeader` and `appendAsFollower`). A background thread, `FlushDataService`, syncs the files with pauses of 10 ms, and no request waits for that thread. So an acknowledged message can be on no disk for these 10 ms plus the time of the syncs. A slow disk makes this window longer, and does not slow the producers down.
    seen: 38 of 40 runs with slowed syncs lost messages. In a run without a crash, 235 of 2,404 messages were acknowledged before any disk had them.
    simulated: true
    run:
      system: rocketmq:5.5.0
      cluster: {topology: dledger, flush: sync, nameServers: 1}
      load: {workload: durability, timeMillis: 12000, clients: 1}
      faults: {requests: ["power-loss:all", "slow-fsync"]}
    repair: "With SYNC_FLUSH, a follower must sync before it answers, and the leader before it commits. One sync can cover many entries. With this change, the finding's command passed, and lost none of 2,100 messages. Without it, the same command lost 157 of 2,314. A complete fix must also sync the term and the vote."
    diagram: |
      Leader->>Follower: copy
      Follower->>Leader: have it, in memory
      Leader->>Producer: SEND_OK
      Note over Leader,Follower: power loss, message gone
    chinese:
      title: DLedger 模式在消息落盘之前就确认
      effect: SYNC_FLUSH 不起作用。所有 Broker 断电时，最新的已确认消息会丢失。
      cause: |-
        在其他模式下，flushDiskType 为 SYNC_FLUSH 时，`CommitLog` 会让发送等待刷盘。`DLedgerCommitLog.asyncPutMessage` 取代了这段代码，且从不读取该配置。DLedger 一提交条目，它就返回。

        多数派把条目复制到内存映射文件后（`DLedgerMmapFileStore.appendAsLeader` 和 `appendAsFollower`），DLedger 即提交该条目。后台线程 `FlushDataService` 每隔 10 毫秒刷盘一次，但没有任何请求等待它。因此，在这 10 毫秒加上刷盘耗时之内，已确认的消息可能不在任何磁盘上。磁盘越慢，这个窗口越长，而生产者不会因此减速。
      seen: 在刷盘被放慢的 40 次运行中，38 次丢失消息。在一次没有崩溃的运行中，2,404 条消息里有 235 条在落盘之前就被确认。
      remedy: 尚无已知对策。请为每个 Broker 使用独立电源。
      needs: 一个组的 Broker 同时断电。
      guarantee: &sync-flush-zh 使用 SYNC_FLUSH 时，消息落盘之后 Broker 才返回确认（docs/en/Design_Store.md）。
      upstream: DLedger 似乎本就如此设计，但 SYNC_FLUSH 的文档没有提到任何例外。
      repair: 使用 SYNC_FLUSH 时，Follower 必须先刷盘再应答，Leader 必须先刷盘再提交。一次刷盘可以覆盖多个条目。这样修改后运行该发现的命令，结果通过，2,100 条消息无一丢失。未修改时，同一命令丢失了 2,314 条中的 157 条。完整的修复还必须将任期和投票刷盘。

- id: last-copy
  title: The last complete copy is deleted
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: A majority loses power, and then elects a leader without the intact broker.
    guarantee: &crash With SYNC_FLUSH, no message is lost to a crash or a power loss (docs/en/Feature.md, section 4).
    status: UNREPORTED
  releases: {since: 4.5.0, seen: [5.1.0, 5.5.0, 5.5.1]}
  configuration: {topologies: [dledger], flush: sync}
  signatures:
    runs:
      - anomalies: [lost]
        fault: {effects: [drops-unsynced], hits: MAJORITY, sinceSeconds: 10}
        message: NEWEST
  remedy:
    text: No remedy is known. Do not restart a broker after a power loss while another is unreachable.
  analysis:
    effect: Two of three brokers return from a power loss without their newest messages, and elect one of themselves. The third broker still has these messages, but truncates its log to match the new leader.
    cause: DLedger syncs neither entries nor votes before it answers.
    seen: Seen in 5 of 20 runs of 5.1.0, and 3 of 43 of 5.5.0.
    simulated: true
    run:
      system: rocketmq:5.1.0
      cluster: {topology: dledger, flush: sync, nameServers: 1}
      load: {workload: durability, timeMillis: 12000, rate: 300, clients: 1}
      faults: {requests: ["power-loss:majority", "slow-fsync"]}
      seed: 5
    diagram: |
      Note over A,B: power loss, logs shorter
      B->>A: vote
      A->>C: I am leader, truncate
      Note over C: deletes the last copy
    chinese:
      title: 最后一份完整副本被删除
      effect: Broker 断电后带着较短的日志恢复，并从中选出 Leader。完好的 Broker 随之截断自己的日志。
      cause: DLedger 在应答之前既不将日志条目刷盘，也不将投票刷盘。
      seen: 5.1.0 的 20 次运行中出现 5 次，5.5.0 的 43 次中出现 3 次。
      remedy: 尚无已知对策。组内另有 Broker 不可达时，不要重启断过电的 Broker。
      needs: 多数派断电，随后在完好的 Broker 未参与时选出 Leader。
      guarantee: &crash-zh 使用 SYNC_FLUSH 时，崩溃或断电不会丢失消息（docs/en/Feature.md 第 4 节）。

- id: emptied-voter
  title: A DLedger broker with an empty disk votes for a stale leader
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: One broker lags, the leader is down, and the third broker loses its disk.
    status: DELIBERATE
    upstream: Raft assumes that a member never loses its disk.
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures:
    runs:
      - anomalies: [lost]
        fault: {effects: [loses-disk], hits: MAJORITY, sinceSeconds: 1}
        message: NEWEST
  remedy:
    text: No remedy is known. Start a broker with an empty disk only while the other brokers have a leader.
  analysis:
    effect: The leader is down, and a broker returns without its disk. It elects a broker that lags. The former leader then truncates acknowledged messages.
    cause: "`DLedgerLeaderElector.handleVote` compares only the terms and the ends of the logs. Raft requires that a member never forgets an entry, and DLedger does not notice a member that has lost all entries."
    seen: Seen in 2 of 2 runs.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: dledger, flush: sync, nameServers: 1}
      load: {workload: durability, timeMillis: 20000, rate: 50, clients: 1}
      faults:
        script:
          rounds:
            - - {fault: "kill:follower", durationMillis: 4500}
              - {fault: "kill:leader", delayMillis: 2500, durationMillis: 12000}
              - {fault: "disk-loss:another", delayMillis: 100, durationMillis: 500}
    diagram: |
      A->>B: copy, while C is down
      Note over A,B: A is killed, B loses its disk
      B->>C: vote
      C->>A: I am leader, truncate
    chinese:
      title: 磁盘已清空的 DLedger Broker 会投票给落后的节点
      effect: Leader 宕机期间，一个丢失磁盘的 Broker 重新启动，并选出了落后的 Broker。原 Leader 随后截断已确认的消息。
      cause: "`DLedgerLeaderElector.handleVote` 只比较任期和日志末尾。与 Raft 一样，成员不得遗忘，但没有任何机制发现遗忘。"
      seen: 2 次运行全部出现。
      remedy: 尚无已知对策。只在其余 Broker 已有 Leader 时，才启动磁盘为空的 Broker。
      needs: 一个 Broker 落后，Leader 宕机，第三个 Broker 又丢失磁盘。
      upstream: Raft 假定成员不会丢失磁盘。

- id: truncated-synced
  title: A synced message is truncated after a power loss
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: All brokers lose power, and a slave with a shorter log wins the next election.
    guarantee: *crash
    status: UNREPORTED
  releases: {since: 5.0.0, seen: [5.5.0, 5.5.1]}
  configuration: {topologies: [controller], flush: sync, losesTo: [POWER_MANY]}
  signatures:
    runs:
      - anomalies: [lost]
        fault: {effects: [drops-unsynced], hits: GROUP, newLeader: true, sinceSeconds: 10}
        message: NEWEST
  remedy:
    text: No remedy is known. Give each broker its own power supply.
  analysis:
    effect: All brokers lose power. A slave with a shorter log is elected, and the former master truncates its own.
    cause: "`AutoSwitchHAClient` reports what a slave has written, not what it has synced."
    seen: Seen in 2 of 6 runs.
    run:
      system: rocketmq:5.5.0
      cluster: {topology: controller, flush: sync, nameServers: 1, properties: {allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {workload: durability, timeMillis: 12000, rate: 100, clients: 1}
      faults: {requests: ["power-loss:all@setup=durable"]}
    diagram: |
      Slave->>Master: have it, in memory
      Master->>Producer: synced, SEND_OK
      Note over Slave,Master: power loss
      Slave->>Master: I am master, truncate
    chinese:
      title: 已刷盘的消息在断电后被截断
      effect: 所有 Broker 断电。日志较短的 Slave 当选，原 Master 截断自己的日志。
      cause: "`AutoSwitchHAClient` 上报的是 Slave 已写入的位置，而不是已刷盘的位置。"
      seen: 6 次运行中出现 2 次。
      remedy: 尚无已知对策。请为每个 Broker 使用独立电源。
      needs: 所有 Broker 断电，且日志较短的 Slave 赢得随后的选举。
      guarantee: *crash-zh

- id: failed-sync
  title: Messages are acknowledged after a failed sync
  assessment:
    harm: LOSS
    likelihood: OCCASIONAL
    needs: A sync fails on the master's disk. The loss shows when the page cache is gone, as after a reboot.
    guarantee: *sync-flush
    status: REPORTED
    upstream: "#2706 (2021), #3129 and #5235 report that the error is ignored. The fixes #3382 and #4306 were not merged."
  releases: {since: 4.1.0, orEarlier: true, seen: [5.1.0, 5.5.0, 5.5.1]}
  configuration: {topologies: [single, async-master, sync-master, controller], flush: sync, losesTo: [DISK_ERROR, DISK_ERROR_MANY], survives: {controller: DISK_ERROR}}
  signatures:
    stores: [broken-log]
    runs:
      - anomalies: [lost]
        fault: {effects: [fails-syncs], hits: LEADER, fact: dropped-by-failed-sync, sinceSeconds: 1}
      - anomalies: [not-durable]
        fault: {effects: [fails-syncs], hits: LEADER, fact: dropped-by-failed-sync, withinSeconds: 1}
      - anomalies: [acknowledged-under-hold]
        match: [{observed: sync-failed}]
        fault: {effects: [fails-syncs], hits: BROKER, fact: dropped-by-failed-sync}
      - anomalies: [acknowledged-under-hold] # older releases do not even try the sync again
        match: [{observed: sync-failed}]
        repaired: 5.4.0
      - anomalies: [damaged-store]
        match: [{store: broken-log}]
        fault: {effects: [fails-syncs], hits: BROKER, lasts: true, onNode: true}
  remedy:
    text: From 5.4.0, set enableRunningFlagsInFlush=true and writeWithoutMmap=true. The broker then refuses writes after the error.
    properties: {enableRunningFlagsInFlush: "true", writeWithoutMmap: "true"}
    prevents: true
    trial: With both, one run lost nothing.
  analysis:
    effect: "`fsync` fails, and Linux drops the pages. The next `fsync` succeeds, and the broker answers `SEND_OK`."
    cause: |-
      When Linux cannot write a page, it reports the error once and marks the page as clean. A second sync then succeeds without writing the page. Reads still find the data in the page cache, so nothing looks wrong until the page is evicted or the machine restarts.

      `DefaultMappedFile.flush` catches the error and logs it. Before 5.4.0, it then counted the data as synced. Since 5.4.0, the broker syncs again and trusts the second result. The method can make the store read-only (lines 547 and 548 in 5.5.1), but only with enableRunningFlagsInFlush=true, and only for an `IOException`. On our JDK, a memory-mapped file throws `UncheckedIOException`, which is no `IOException`.
    seen: Seen in 10 of 10 runs.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, flush: sync, nameServers: 1}
      load: {workload: durability, timeMillis: 10000, rate: 100, clients: 1}
      faults: {requests: ["disk-error"]}
    repair: "Make the store read-only after any failed sync, whatever the exception and the settings. With this change, the finding's command passed in one run: the broker refused sends until its machine was restarted, and none of 626 acknowledged messages was lost."
    diagram: |
      Broker-xDisk: fsync fails
      Note over Disk: pages dropped
      Broker->>Disk: fsync succeeds, writes nothing
      Broker->>Producer: SEND_OK
    chinese:
      title: 刷盘失败后消息仍被确认
      effect: "`fsync` 失败，Linux 丢弃这些页。下一次 `fsync` 成功，Broker 返回 `SEND_OK`。"
      cause: |-
        Linux 无法写入某一页时，只报告一次错误，并把该页标记为干净页。第二次刷盘因此会成功，却不写入该页。读取仍能在页缓存中找到数据，所以在该页被回收或机器重启之前，看不出任何异常。

        `DefaultMappedFile.flush` 捕获错误并记录日志。在 5.4.0 之前，它随后把数据算作已刷盘。从 5.4.0 起，Broker 会再次刷盘，并相信第二次的结果。该方法可以把存储设为只读（5.5.1 的第 547、548 行），但前提是 enableRunningFlagsInFlush=true，且异常是 `IOException`。在我们使用的 JDK 上，内存映射文件抛出的是 `UncheckedIOException`，它不属于 `IOException`。
      seen: 10 次运行全部出现。
      remedy: 从 5.4.0 起，设置 enableRunningFlagsInFlush=true 和 writeWithoutMmap=true。出错后 Broker 将拒绝写入。
      trial: 一次运行没有丢失消息。
      needs: Master 的磁盘刷盘失败。页缓存消失后（例如重启机器），丢失才会显现。
      guarantee: *sync-flush-zh
      upstream: "#2706（2021 年）、#3129 和 #5235 报告了该错误被忽略。修复 #3382 和 #4306 未被合并。"
      repair: 任何一次刷盘失败后都把存储设为只读，不论异常类型和配置。这样修改后，该发现的命令运行一次并通过：Broker 在机器重启之前一直拒绝发送，626 条已确认的消息无一丢失。

- id: dropped-pops
  title: A popped message never comes again if the master refuses writes
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: The master refuses writes when a retry is due, for example because both slaves are down.
    guarantee: &at-least-once Every message is delivered at least once (docs/en/Feature.md, section 5).
    status: UNREPORTED
    upstream: "#10985 reports a similar loss after a failed read."
  releases: {since: 5.1.0, seen: [5.5.1]}
  configuration: {}
  signatures:
    runs:
      - anomalies: [never-delivered]
        match: [{stage: retry}, {stage: first-delivery}]
        trace: '^(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d{3})?) ERROR .*?revive error, msg is.*?%RETRY%(?<group>[^_+]+).*?ordeal:(?<message>[^:]+):'
        fault: {effects: &refusing [ends-process, silences, cuts-network, deposes-leader, stops-writes, fills-disk, stalls-syncs, fails-syncs], hits: BROKER}
      - anomalies: [never-delivered] # Runs of earlier versions have kept the line without its time.
        match: [{stage: retry}, {stage: first-delivery}]
        trace: '^revive error, msg is.*?%RETRY%(?<group>[^_+]+).*?ordeal:(?<message>[^:]+):'
        fault: {effects: *refusing, hits: BROKER, sinceSeconds: 25} # two retries
  remedy:
    text: No remedy is proven. With minInSyncReplicas=2, never stop both slaves at once.
    trial: popConsumerKVServiceEnable=true, with popConsumerKVServiceInit=true, avoided the defect in one run. The master refused a retry 31 times and scheduled it again each time, and the run passed. That service keeps its state in a local RocksDB. Our one run with a fail-over lost no retry, but was `unknown` because the machine was too busy.
  analysis:
    effect: A POP consumer does not acknowledge a message, and the invisible time ends while the master has too few slaves. The consumer group never gets the message again.
    cause: The store refuses the write to the retry topic. `PopReviveService.rePutCK` then writes a checkpoint in order to try again later, and ignores that the store refuses this write too.
    seen: One run dropped 37 retries.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: controller, nameServers: 1, properties: {allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {clients: 1, rate: 10, timeMillis: 40000}
    diagram: |
      Master-xLog: retry, refused
      Master-xLog: try later, refused
      Note over Master: counts it as done
    chinese:
      title: Master 拒绝写入时，已 Pop 的消息不再重投
      effect: 消息的不可见时间在 Master 的 Slave 不足时结束。其消费组再也收不到它。
      cause: 重试消息的写入被拒绝。`PopReviveService.rePutCK` 忽略了自己的写入同样被拒绝。
      seen: 一次运行丢弃了 37 次重试。
      remedy: 尚无经过验证的对策。设置 minInSyncReplicas=2 时，切勿同时停止两个 Slave。
      needs: 重试到期时 Master 拒绝写入，例如两个 Slave 都已宕机。
      guarantee: &at-least-once-zh 每条消息至少投递一次（docs/en/Feature.md 第 5 节）。
      upstream: "#10985 报告了读取失败后的类似丢失。"
      trial: popConsumerKVServiceEnable=true（同时设置 popConsumerKVServiceInit=true）在一次运行中避免了该缺陷。Master 拒绝了 31 次重试，每次都重新排期，该运行通过。该服务把状态保存在本地 RocksDB 中。唯一一次带故障切换的运行没有丢失重试，但因机器过忙，结论为 `unknown`。

- id: early-pops
  title: With pops in RocksDB, a pop during the start of a broker drops its messages
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A broker with popConsumerKVServiceEnable=true starts again, while consumers still have its address and messages wait for them.
    guarantee: *at-least-once
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": popConsumerKVServiceEnable, unless: {enablePopBufferMerge: "true"}}
  signatures:
    runs:
      - anomalies: [never-delivered]
        match: [{consumer: pop}, {consumer: push-pop}]
        trace: at \S+PopConsumerRocksdbStore\.writeRecords
        fault: {effects: [ends-process], hits: LEADER}
  remedy:
    text: Set enablePopBufferMerge=true, so that a pop first records its messages in memory. With popCkStayBufferTime=0, these records move to RocksDB within a second.
    properties: {enablePopBufferMerge: "true", popCkStayBufferTime: "0"}
    trial: With these settings, the run below passed once, and the broker answered pops during its start.
  analysis:
    effect: The pop gets no answer, and its consumer group never gets these messages.
    cause: |-
      `BrokerController.startBasicService` opens the ports (line 1852 in 5.5.1) before it opens the RocksDB of pops (line 1898). A pop in between finds messages, and `PopConsumerService` moves the position of the group behind them (line 194). It then tries to record them as invisible (line 432), which fails with a `NullPointerException`.

      Nothing moves the position back, and no record brings the messages again. The next pop commits an offset behind them.
    seen: First seen on a busy machine, without slow syncs, where 3 messages never came. The run below slows the opening of RocksDB, and dropped 9 messages.
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, nameServers: 1, properties: {popConsumerKVServiceInit: "true", popConsumerKVServiceEnable: "true"}}
      load: {workload: pop, rate: 20, clients: 1}
      faults:
        recoveryMillis: 20000
        script:
          rounds:
            - - {fault: "slow-fsync:leader@latency_ms=300@path=kvStore/**", durationMillis: 15000}
              - {fault: "kill:leader", delayMillis: 2000, durationMillis: 100}
    diagram: |
      Note over Broker: ports are open, RocksDB is not
      Consumer->>Broker: pop
      Note over Broker: position moves on, record fails
      Consumer->>Broker: pop again, and get later messages
    chinese:
      title: Pop 状态存入 RocksDB 时，Broker 启动期间的 Pop 会丢弃其消息
      effect: 该次 Pop 得不到应答，其消费组再也收不到这些消息。
      cause: |-
        `BrokerController.startBasicService` 先打开端口（5.5.1 第 1852 行），之后才打开存放 Pop 状态的 RocksDB（第 1898 行）。在此期间到达的 Pop 找到消息后，`PopConsumerService` 把消费组的位置移到这些消息之后（第 194 行），随后尝试把它们记录为不可见（第 432 行），但因 `NullPointerException` 而失败。

        没有任何机制把位置移回，也没有记录能让这些消息重投。下一次 Pop 会提交位于它们之后的位点。
      seen: 首次出现在繁忙的机器上，当时没有放慢同步，3 条消息始终未到达。下面的运行放慢了 RocksDB 的打开过程，丢弃了 9 条消息。
      remedy: 设置 enablePopBufferMerge=true，使 Pop 先在内存中记录其消息。再设置 popCkStayBufferTime=0，这些记录会在一秒内转入 RocksDB。
      trial: 使用这些设置时，下面的运行通过了一次，Broker 在启动期间应答了 Pop。
      needs: popConsumerKVServiceEnable=true 的 Broker 再次启动，此时消费者仍持有其地址，且有消息等待消费。
      guarantee: *at-least-once-zh

- id: refused-timers
  title: Timers in RocksDB are dropped on a full disk, whatever the settings
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: The timer store is in RocksDB, and the master's disk is more than 90 % full.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.0, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": timerRocksDBEnable}
  signatures:
    runs:
      - anomalies: [never-delivered]
        check: delay
        message: TIMER
        match: [{observed: only-in-log}]
        trace: 'Message processing failed after 3 retries.*?ordeal:(?<message>[^:]+):'
        fault: {effects: [stops-writes, fills-disk, ends-process], hits: LEADER, sinceSeconds: 15}
  remedy:
    text: No remedy is known. Keep the default timer store.
  analysis:
    effect: The broker never delivers the timers that come due while it refuses writes. The remedy of `dropped-timers` does not help.
    cause: "`TimerMessageRocksDBStore` gives up after three retries, and does not read timerEnableRetryUntilSuccess (line 572 in 5.5.1). Its checkpoint then passes the timer. A new timer that is due within a second gets one try and no log line (line 188), so Ordeal calls its loss new."
    seen: Under the fault refused-writes, one timer was dropped in 4 s.
    diagram: |
      Timers-xLog: deliver, refused four times
      Note over Timers: moves the checkpoint on
    chinese:
      title: 磁盘写满时，RocksDB 中的定时消息无论如何配置都会被丢弃
      effect: Broker 拒绝写入期间到期的定时消息永远不会投递。`dropped-timers` 的对策无效。
      cause: "`TimerMessageRocksDBStore` 重试三次后就放弃，且不读取 timerEnableRetryUntilSuccess（5.5.1 第 572 行）。随后检查点越过该消息。一秒内到期的新定时消息只尝试一次，也不写日志（第 188 行），因此 Ordeal 会把这种丢失报告为新问题。"
      seen: 在故障 refused-writes 下，4 秒内丢弃了一条。
      remedy: 尚无已知对策。请保留默认的定时消息存储。
      needs: 使用 RocksDB 定时消息存储，且 Master 的磁盘使用率超过 90 %。
      guarantee: *at-least-once-zh
      upstream: 我们尚未查找相关报告。

- id: dropped-timers
  title: Timers are dropped while the store refuses writes
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: The master's disk is more than 90 % full. Or, with controllers, a broker becomes master just after its start, while its store is still fenced.
    guarantee: *at-least-once
    status: DELIBERATE
    upstream: "#8980 added the limit, with a setting that turns it off."
  releases: {since: 5.3.2, seen: [5.5.1]}
  configuration: {unless: {timerWheelEnable: "false"}}
  signatures:
    runs:
      - anomalies: [never-delivered]
        check: delay
        message: TIMER
        match: [{observed: only-in-log}]
        fault: {effects: [stops-writes], hits: LEADER}
      - anomalies: [never-delivered]
        message: TIMER
        match: [{stage: retry}]
        fault: {effects: [stops-writes], hits: LEADER, withinSeconds: 10} # our longest invisible time
      - anomalies: [never-delivered]
        check: delay
        message: TIMER
        match: [{observed: only-in-log}]
        trace: 'Message processing failed after 3 retries.*?ordeal:(?<message>[^:]+):'
  remedy:
    text: Set timerEnableRetryUntilSuccess=true.
    properties: {timerEnableRetryUntilSuccess: "true"}
    prevents: true
    trial: With it, one run delivered all 1,097 timers.
  analysis:
    effect: A broker whose disk is over 90 % full never delivers the timers that come due.
    cause: Since apache/rocketmq#8980, `TimerMessageStore` gives up after three tries. The checkpoint of a pop is a timer too (`PopMessageProcessor.buildCkMsg`), so a popped message that was not acknowledged may never come again.
    seen: Each of two runs dropped 26 timers.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, flush: sync, nameServers: 1}
      load: {workload: timers, timeMillis: 20000, rate: 20, clients: 1}
      faults: {requests: ["disk-nearly-full"]}
    diagram: |
      Timers-xLog: deliver, refused three times
      Note over Timers: drops the message
    chinese:
      title: 存储拒绝写入时定时消息被丢弃
      effect: 磁盘使用率超过 90 % 时，到期的定时消息永远不会投递。
      cause: 自 apache/rocketmq#8980 起，`TimerMessageStore` 重试三次后就放弃。Pop 的检查点也是定时消息（`PopMessageProcessor.buildCkMsg`），因此已 Pop 但未确认的消息可能不再投递。
      seen: 两次运行各丢弃了 26 条。
      remedy: 设置 timerEnableRetryUntilSuccess=true。
      trial: 一次运行投递了全部 1,097 条。
      needs: Master 的磁盘使用率超过 90 %；或在 Controller 模式下，Broker 刚启动就成为 Master，而其存储仍处于隔离（fenced）状态。
      guarantee: *at-least-once-zh
      upstream: "#8980 加入了该限制，以及关闭它的配置项。"

- id: overdue-timers
  title: A restart drops the timers with which a master was behind
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A DLedger master stops while overdue timers wait for its timer wheel, and becomes master again.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger], unless: {timerWheelEnable: "false"}}
  signatures:
    runs: # A master logs its backlog every 10 to 13 s: after the timer was set, or before.
      - anomalies: [never-delivered]
        message: TIMER
        match: [{observed: only-in-log}, {stage: retry}]
        trace: &timer-backlog '^(?<time>\S+ \S+) INFO TimerFlushService - \[SYNC_MASTER]Timer progress-check.* enqPutQueue:\d{3,}'
        traceSeconds: -13
        fault: {effects: [ends-process], hits: LEADER, withinSeconds: 25}
      - anomalies: [never-delivered]
        message: TIMER
        match: [{observed: only-in-log}, {stage: retry}]
        trace: *timer-backlog
        traceSeconds: 13
        fault: {effects: [ends-process], hits: LEADER, withinSeconds: 13}
  remedy:
    text: Set timerPutMessageThreadNum=11, so that the master writes a whole batch of overdue timers at once. That only shortens the backlog. Before a planned restart, wait until the master's store.log shows enqPutQueue:0.
    properties: {timerPutMessageThreadNum: "11"}
    trial: In one run through all transitions, on a busy machine, at most 446 timers waited and none was dropped. Without it, four such runs had 613 to 1,024 waiting, and two of them dropped timers or retries.
  analysis:
    effect: The broker never delivers these timers. The checkpoint of a pop is a timer too, so a popped message that was not acknowledged never comes again.
    cause: "`TimerMessageStore` moves the time of its wheel on while older timers still wait to enter it (line 1533 in 5.5.1). That is safe only because it delivers an overdue timer at once, which it does only if `shouldRunningDequeue` is set (line 1484). A DLedger broker sets that when it becomes master, but it reads the waiting timers from its start, since it has the `brokerRole` of its file (line 695). So it puts them into slots before the stored time of the wheel (line 342), and never reads these slots."
    seen: First seen on a busy machine. The master was killed with 613 timers waiting, and dropped 4 timers and 17 retries. Its timer log has the 4 timers in slots 4 to 8 s before the time at which it went on.
    diagram: |
      Note over Master: wheel at 10, a timer for 5 waits, restart
      Master->>Wheel: not yet elected, so into slot 5
      Note over Wheel: goes on at 10
    chinese:
      title: 重启会丢弃 Master 积压的定时消息
      effect: Broker 永远不投递这些定时消息。Pop 的检查点也是定时消息，因此已 Pop 但未确认的消息不再投递。
      cause: "较早的定时消息仍在等待进入时间轮时，`TimerMessageStore` 就推进时间轮的时间（5.5.1 第 1533 行）。这之所以安全，是因为它会立即投递已过期的消息，但前提是 `shouldRunningDequeue` 已设置（第 1484 行）。DLedger Broker 成为 Master 时才设置它，却因沿用配置文件中的 `brokerRole`，一启动就读取等待中的消息（第 695 行）。于是这些消息被放入早于时间轮已保存时间（第 342 行）的槽位，而这些槽位不会再被读取。"
      seen: 首次出现在繁忙的机器上。Master 被杀时有 613 条定时消息在等待，丢弃了 4 条定时消息和 17 次重试。在其定时日志中，这 4 条消息的槽位比恢复读取的时间早 4 至 8 秒。
      remedy: 设置 timerPutMessageThreadNum=11，使 Master 同时写入一整批已过期的定时消息。这只能缩短积压。计划重启之前，请等到 Master 的 store.log 显示 enqPutQueue:0。
      trial: 在繁忙机器上一次经历全部状态转换的运行中，最多有 446 条定时消息在等待，无一被丢弃。不用该设置时，四次这样的运行有 613 至 1,024 条在等待，其中两次丢弃了定时消息或重试。
      needs: 已过期的定时消息仍在等待进入时间轮时，DLedger Master 停止，随后再次成为 Master。
      guarantee: *at-least-once-zh
      upstream: 我们尚未查找相关报告。

- id: unflushed-timer-file
  title: The checkpoint of timers covers a file that was not synced
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A power loss between the first and the second flush after the timer log has begun a new file.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: "#678 describes how the checkpoint of the commit log gets ahead of the queues."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {unless: {timerWheelEnable: "false"}}
  signatures: {}
  remedy:
    text: No remedy is known. With the default size of the timer log's files it is rare.
  analysis:
    effect: The broker never delivers the timers of the new file, also with SYNC_FLUSH. The checkpoint of a pop is a timer too, so a popped message that was not acknowledged never comes again.
    cause: "`TimerFlushService` calls `flush(0)` once (line 1855 or 1865 in 5.5.1), which syncs only the old file of the timer log. It then stores a checkpoint that covers the timers of both files. The recovery would correct that from the last entry of the log, but `reviseQueueOffset` (line 369) takes the padding at the end of the old file for an entry. It finds no message there, so the recovery trusts the checkpoint."
    seen: Seen in one run with controllers, with files of 128 KiB and a flush every 3 s. The next master never put 63 timers into its wheel, which cost one timer message and 7 retries. Runs have no signature for it, so it is "New" there.
    diagram: |
      Broker->>Log: timers, into a new file
      Broker->>Log: sync the old file only
      Broker->>Checkpoint: all timers are in the log
      Note over Broker,Checkpoint: power loss, never read again
    chinese:
      title: 定时消息的检查点覆盖了未刷盘的文件
      effect: Broker 永远不投递新文件中的定时消息，即使使用 SYNC_FLUSH。Pop 的检查点也是定时消息，因此已 Pop 但未确认的消息不再投递。
      cause: "`TimerFlushService` 只调用一次 `flush(0)`（5.5.1 第 1855 或 1865 行），只把定时日志的旧文件刷盘，随后保存的检查点却覆盖两个文件中的定时消息。恢复时本应根据日志的最后一个条目加以修正，但 `reviseQueueOffset`（第 369 行）把旧文件末尾的填充当作条目。它在那里找不到消息，于是恢复过程相信了检查点。"
      seen: 在一次 Controller 模式的运行中出现，文件大小为 128 KiB，每 3 秒刷盘一次。下一任 Master 始终没有把 63 条定时消息放入时间轮，导致 1 条定时消息和 7 次重试未投递。运行没有针对它的特征规则，因此显示为“New”。
      remedy: 尚无已知对策。定时日志使用默认文件大小时很少发生。
      needs: 定时日志新建文件后，在第一次与第二次刷盘之间断电。
      guarantee: *at-least-once-zh
      upstream: "#678 描述了 CommitLog 的检查点如何越过队列。"

- id: early-timers
  title: Timers in RocksDB fire early
  assessment:
    harm: MINOR
    likelihood: OCCASIONAL
    needs: No fault, but the timer store in RocksDB.
    guarantee: &delay A scheduled message is delivered only after its delay (docs/en/Feature.md, section 8).
    status: UNREPORTED
  releases: {since: 5.4.0, seen: [5.5.1]}
  configuration: {"on": timerRocksDBEnable}
  signatures:
    runs:
      - anomalies: [early-delivery]
        check: delay
        message: TIMER
        match: [{maxEarlyMillis: 1999}]
  remedy:
    text: No remedy is known. Keep the default timer store.
  analysis:
    effect: A message is delivered before its time, without any fault.
    cause: The delivery time is rounded down to a whole second. The default store makes up for that by waiting one second, but `Timeline` reads one second ahead.
    seen: In one run, 168 of 203 came early.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, nameServers: 1, properties: {timerRocksDBEnable: "true", timerStopEnqueue: "true"}}
      load: {workload: timers, timeMillis: 10000, rate: 20, clients: 1}
      faults: {requests: []}
    diagram: |
      Producer->>Broker: deliver at 5.9
      Broker->>Consumer: at 5.0
    chinese:
      title: RocksDB 中的定时消息提前触发
      effect: 没有任何故障，消息也会在到期之前被投递。
      cause: 到期时间被向下取整到秒。`Timeline` 又提前一秒读取，而默认存储会等待一秒。
      seen: 一次运行中，203 条里有 168 条提前。
      remedy: 尚无已知对策。请保留默认的定时消息存储。
      needs: 无需故障，只需使用 RocksDB 定时消息存储。
      guarantee: &delay-zh 定时消息到期之后才会投递（docs/en/Feature.md 第 8 节）。

- id: skipped-timers
  title: Timers in RocksDB are skipped after the clock steps back
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: The timer store is in RocksDB, and the master's clock steps back by more than the delay of a new timer.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.0, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": timerRocksDBEnable}
  signatures:
    runs:
      - anomalies: [never-delivered]
        check: delay
        message: SHORT_TIMER
        match: [{observed: only-in-log}]
        fault: {effects: [shifts-clock], hits: LEADER, sinceSeconds: 0, withinSeconds: 3} # the size of clock-step
  remedy:
    text: No remedy is known. Keep the default timer store.
  analysis:
    effect: The broker acknowledges a short timer, and never delivers it.
    cause: "`Timeline` reads each second once, and never goes back (line 342 in 5.5.1). It compares a new timer with the clock, and not with its own position (line 264). So it stores the timer in a second that it has already read."
    seen: Under the fault clock-step, a timer of 2 s was skipped. It was sent 0.9 s after the clock went back by 3 s.
    diagram: |
      Note over Broker: has read second 10, clock goes back to 7
      Producer->>Broker: deliver at 9
      Note over Broker: goes on at 11
    chinese:
      title: 时钟回拨后，RocksDB 中的定时消息被跳过
      effect: Broker 确认了一条短延迟的定时消息，却永远不投递。
      cause: "`Timeline` 对每一秒只读取一次，从不回退（5.5.1 第 342 行）。它把新消息与时钟比较，而不是与自己的位置比较（第 264 行），于是把消息存入已经读过的那一秒。"
      seen: 在故障 clock-step 下，一条延迟 2 秒的消息被跳过。它在时钟回拨 3 秒之后 0.9 秒发出。
      remedy: 尚无已知对策。请保留默认的定时消息存储。
      needs: 使用 RocksDB 定时消息存储，且 Master 的时钟回拨幅度超过新消息的延迟。
      guarantee: *at-least-once-zh
      upstream: 我们尚未查找相关报告。

- id: replayed-timers
  title: After a crash, minutes of timers in RocksDB fire again
  assessment:
    harm: MINOR
    likelihood: OCCASIONAL
    needs: The timer store is in RocksDB, and the broker is killed.
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.0, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": timerRocksDBEnable}
  signatures:
    runs:
      - anomalies: [duplicate]
        check: inspection
        message: UNFLUSHED_TIMER
        match: [{observed: idle-progress}]
  remedy:
    text: No remedy is known. Keep the default timer store.
  analysis:
    effect: The broker delivers the timers of up to five minutes again, even if it was idle. Those that were recalled come too (`ignored-recall`).
    cause: "The write-ahead log of the database stays in memory until it is flushed by hand (`RocksDBOptionsFactory`, line 198 in 5.5.1). `MessageRocksDBStorage` flushes timers and their checkpoints only every five minutes (line 124), and at a clean stop."
    seen: After each of three crashes, the broker began at the checkpoint of its last clean stop. The third came 100 s after the last send, and repeated 30 timers.
    diagram: |
      Broker->>Consumer: timer
      Note over Broker: killed, the checkpoint was in memory
      Broker->>Consumer: the same timer
    chinese:
      title: 崩溃后，RocksDB 中数分钟的定时消息再次触发
      effect: 即使 Broker 处于空闲状态，它也会再次投递最多五分钟内的定时消息。已撤回的消息也会被投递（`ignored-recall`）。
      cause: "数据库的预写日志在手动刷新之前只在内存中（5.5.1 的 `RocksDBOptionsFactory` 第 198 行）。`MessageRocksDBStorage` 只在每五分钟（第 124 行）和正常停止时刷新定时消息及其检查点。"
      seen: 三次崩溃后，Broker 都从上次正常停止时的检查点开始。第三次发生在最后一次发送的 100 秒之后，重复投递了 30 条。
      remedy: 尚无已知对策。请保留默认的定时消息存储。
      needs: 使用 RocksDB 定时消息存储，且 Broker 被杀死。
      upstream: 我们尚未查找相关报告。

- id: ignored-recall
  title: A recalled timer is delivered after a crash
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: The master stops just after a recall, and the timer is due before a master serves again.
    status: UNREPORTED
    upstream: "#7991 has the same symptom with another cause."
  releases: {since: 5.5.0, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": recallMessageEnable}
  signatures:
    runs:
      - anomalies: [recalled-visible]
        fault: {effects: [ends-process], hits: LEADER, sinceSeconds: 1}
      - anomalies: [recalled-visible] # The overdue recall takes the same way, and is logged.
        trace: 'Trying do put delete timer msg.*?UNIQ_KEY=(?<message>[^,}]+)'
  remedy:
    text: No remedy is known. Let consumers verify that a timer is still wanted.
  analysis:
    effect: The broker confirms the recall of a timer, and delivers the timer all the same, even with SYNC_FLUSH.
    cause: A recall is a second message, which cancels the timer when both are in one slot of the wheel. A background thread puts them there. If a timer is overdue by then, `TimerMessageStore.putMessageToTimerWheel` delivers it at once, and looks for no recall (line 1484 in 5.5.1).
    seen: Seen after a kill that came 0.3 s after the recall. A DLedger group on a busy machine ignored 19 of 47 recalls, most while a new master caught up with its timers.
    diagram: |
      Producer->>Broker: timer, then its recall
      Note over Broker: killed, starts after the due time
      Broker->>Consumer: the timer
    chinese:
      title: 已撤回的定时消息在崩溃后仍被投递
      effect: Broker 确认了撤回，却仍然投递该定时消息，即使使用 SYNC_FLUSH 也是如此。
      cause: 撤回是另一条消息，两者位于时间轮的同一槽位时才会抵消。它们由后台线程放入时间轮。如果此时定时消息已经到期，`TimerMessageStore.putMessageToTimerWheel` 会立即投递，不再查找撤回（5.5.1 第 1484 行）。
      seen: 在撤回后 0.3 秒杀死 Broker 时出现。繁忙机器上的一个 DLedger 组忽略了 47 次撤回中的 19 次，多数发生在新 Master 追赶定时消息期间。
      remedy: 尚无已知对策。请让消费者确认该定时消息仍然有效。
      needs: Master 在撤回之后随即停止，且定时消息在恢复服务之前到期。
      upstream: "#7991 的现象相同，但原因不同。"

- id: largest-timers
  title: Timers in RocksDB are dropped if they are nearly as large as allowed
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: No fault, but the timer store in RocksDB, and a body close to maxMessageSize.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: "#9654 reports it for the default timer store only."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": timerRocksDBEnable}
  signatures:
    runs:
      - anomalies: [never-delivered]
        check: delay
        message: TIMER
        match: [{observed: only-in-log}]
        trace: getMessageByCommitOffset param error
  remedy:
    text: No remedy is known. Keep the bodies of timers 64 KiB below maxMessageSize.
  analysis:
    effect: The broker acknowledges a timer, and never delivers it.
    cause: The limit applies to the body, but `TimerMessageRocksDBStore` reads the whole record into a buffer of that size (line 106 in 5.5.1), and skips a larger record. `TransMessageRocksDBStore` has the same buffer. The default timer store of 5.5.0 drops such timers too; that of 5.5.1 does not.
    seen: With bodies of 4,000 bytes and maxMessageSize=4096, one run delivered none of 53 timers.
    diagram: |
      Producer->>Broker: timer, acknowledged
      Note over Broker: the record does not fit the buffer
    chinese:
      title: RocksDB 中接近大小上限的定时消息被丢弃
      effect: Broker 确认了定时消息，却永远不投递。
      cause: 上限针对消息体，但 `TimerMessageRocksDBStore` 把整条记录读入同样大小的缓冲区（5.5.1 第 106 行），更大的记录会被跳过。`TransMessageRocksDBStore` 的缓冲区相同。5.5.0 的默认定时消息存储也会丢弃这类消息，5.5.1 不会。
      seen: 消息体为 4,000 字节且 maxMessageSize=4096 时，一次运行的 53 条定时消息全部未投递。
      remedy: 尚无已知对策。请让定时消息的消息体比 maxMessageSize 至少小 64 KiB。
      needs: 无需故障，只需使用 RocksDB 定时消息存储，且消息体接近 maxMessageSize。
      guarantee: *at-least-once-zh
      upstream: "#9654 只报告了默认定时消息存储中的同一问题。"

- id: timer-buffer
  title: The default timer store drops timers that are nearly as large as allowed
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: No fault, but a timer whose body and properties together exceed maxMessageSize.
    guarantee: *at-least-once
    status: FIXED
    upstream: "See #9654."
  releases: {since: 5.0.0, repaired: 5.5.1, seen: [5.5.0]}
  configuration: {}
  signatures:
    runs:
      - anomalies: [never-delivered]
        check: delay
        message: LARGEST_TIMER
        match: [{observed: only-in-log}]
        trace: 'Timer\w+ - getMessage error.*newLimit > capacity'
      - anomalies: [never-delivered] # the enqueue fails at that record each time, so later timers wait too
        repaired: 5.3.4
        check: delay
        message: TIMER
        match: [{observed: only-in-log}]
        trace: '^java\.lang\.IllegalArgumentException: newLimit > capacity'
  remedy:
    text: Upgrade to 5.5.1. Until then, keep the body and the properties of a timer together well below maxMessageSize.
    trial: After an upgrade, the same cluster delivered such timers.
  analysis:
    effect: The broker acknowledges a timer, and never delivers it.
    cause: "`TimerMessageStore` reads the whole record into a buffer of maxMessageSize plus 100 bytes. 5.5.0 skips a larger record. In 5.1.0 to 5.3.3, the enqueue fails at that record each time, so no later timer fires."
    seen: Seen once, with a record of 162,898 bytes and maxMessageSize=131072.
    diagram: |
      Producer->>Broker: timer, acknowledged
      Note over Broker: the record does not fit the buffer
    chinese:
      title: 默认定时消息存储丢弃接近大小上限的定时消息
      effect: Broker 确认了定时消息，却永远不投递。
      cause: "`TimerMessageStore` 把整条记录读入大小为 maxMessageSize 加 100 字节的缓冲区。5.5.0 会跳过更大的记录。在 5.1.0 至 5.3.3 中，入队每次都在该记录处失败，因此之后的定时消息都不会触发。"
      seen: 出现过一次，记录为 162,898 字节，maxMessageSize=131072。
      remedy: 升级到 5.5.1。升级之前，请让定时消息的消息体与属性合计明显小于 maxMessageSize。
      trial: 升级之后，同一集群投递了这类定时消息。
      needs: 无需故障，只需定时消息的消息体与属性合计超过 maxMessageSize。
      guarantee: *at-least-once-zh
      upstream: "见 #9654。"

- id: timer-loop
  title: After a power loss, timers stop and the broker runs out of memory
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: A power loss while timer messages are written.
    guarantee: *at-least-once
    status: REPORTED
    upstream: "#9735 says that the wheel cannot be recovered reliably, and added the remedy. We found no report of the endless loop."
  releases: {since: 5.0.0, seen: [5.5.1]}
  configuration: {unless: {timerWheelEnable: "false"}}
  signatures:
    stores: [broken-timers]
    runs:
      - anomalies: [never-delivered]
        message: TIMER
        trace: &long-slot dequeue_read_timerlog\S+ \S+ num:\d{7}
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true}
      - anomalies: [not-serving]
        match: [{observed: process-ended}]
        trace: *long-slot
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true}
      - anomalies: [damaged-store]
        match: [{store: broken-timers}]
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true, onNode: true}
    images:
      - anomalies: [damaged-store]
        match: {store: broken-timers}
        file: timerlog/\d+
      - anomalies: [does-not-start] # the loop filled the heap before the store was checked
        match: {log: OutOfMemoryError}
        file: timerlog/\d+
  remedy:
    text: From 5.4.0, set timerWheelSnapshotFlush=true beforehand.
    properties: {timerWheelSnapshotFlush: "true"}
    prevents: true
    trial: With it, one run passed.
  analysis:
    effect: The broker stops delivering timer messages and the retries of POP consumers. It fills its heap, and does so again after every restart.
    cause: "`TimerMessageStore.recover` keeps slots of the wheel that point beyond the timer log's end. New entries close a loop, which `dequeue` follows for ever."
    seen: Seen in a default run, and with a slow timer log.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, nameServers: 1}
      load: {workload: timers, rate: 50, clients: 1}
      faults: {requests: ["power-loss@setup=durable", "slow-fsync@latency_ms=1500@path=timerlog/**"], count: 4, recoveryMillis: 20000}
    diagram: |
      Wheel->>Disk: slot points to entry 9
      Note over Log: power loss, ends at 7
      Note over Log: new 8 points to 9, new 9 to 8
    chinese:
      title: 断电后定时消息停止，Broker 内存耗尽
      effect: 定时消息和 Pop 重试都不再投递。Broker 的堆被占满，每次重启后都是如此。
      cause: "`TimerMessageStore.recover` 保留了指向 TimerLog 末尾之外的时间轮槽位。新条目形成环，`dequeue` 沿着它永远循环。"
      seen: 在一次默认运行中出现，放慢 TimerLog 时也会出现。
      remedy: 从 5.4.0 起，事先设置 timerWheelSnapshotFlush=true。
      trial: 设置后，一次运行通过。
      needs: 写入定时消息时断电。
      guarantee: *at-least-once-zh
      upstream: "#9735 指出时间轮无法可靠恢复，并加入了对策。我们没有找到关于死循环的报告。"

- id: unsynced-retries
  title: A power loss or a fail-over drops the retry of a failed message
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: The master loses power, or a controller replaces it, just after a consumer has sent a message back.
    guarantee: *at-least-once
    status: DELIBERATE
    upstream: The source turns the wait off explicitly, with `setWaitStoreMsgOK(false)`.
  releases: {since: 5.1.0, orEarlier: true, seen: [5.5.1]}
  configuration: {}
  signatures:
    runs:
      - anomalies: [never-delivered]
        check: deliveries
        match: [{stage: retry, consumer: push}]
        most: 48 # as for pooled-retries
        fault: {effects: [drops-unsynced, fails-syncs], hits: LEADER, withinSeconds: 1}
      - anomalies: [never-delivered]
        check: deliveries
        match: [{stage: retry, consumer: push}]
        fault: {effects: [ends-process, cuts-network, deposes-leader], hits: FAIL_OVER, withinSeconds: 1}
        trace: 'AutoSwitchHAClient - truncate dirty files to \d+'
  remedy:
    text: No remedy is known.
  analysis:
    effect: A push consumer fails to process a message, sends it back for a retry, and commits its offset. The message never comes again.
    cause: "`consumerSendMsgBack` answers before the sync, even with SYNC_FLUSH. It does not wait for a slave either, as the table of acknowledgements shows for SYNC_MASTER. So in controller mode, a fail-over without a power loss drops retries too, even with allAckInSyncStateSet=true."
    seen: A power loss dropped three retries, and another dropped 25 retries of one batch. A fail-over dropped two, in one of two tries (`benchmarks/retries-at-fail-over.json`).
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single}
    diagram: |
      Broker->>Consumer: retry stored
      Note over Broker: power loss
      Consumer->>Broker: commit
    chinese:
      title: 断电或故障切换会丢失消费失败消息的重试
      effect: Push 消费者退回一条消息并提交位点。该消息再也不会投递。
      cause: 即使使用 SYNC_FLUSH，`consumerSendMsgBack` 也在刷盘之前应答。SYNC_MASTER 的确认表显示，它同样不等待 Slave。因此在 Controller 模式下，即使设置 allAckInSyncStateSet=true，不断电的故障切换也会丢失重试。
      seen: 一次断电丢失了三次重试，另一次丢失了同一批消息的 25 次重试。两次故障切换试验中，有一次丢失了两次重试（`benchmarks/retries-at-fail-over.json`）。
      remedy: 尚无已知对策。
      needs: 消费者刚退回消息，Master 就断电或被 Controller 替换。
      guarantee: *at-least-once-zh
      upstream: 源码用 `setWaitStoreMsgOK(false)` 明确关闭了等待。

- id: pooled-retries
  title: With the memory pool, a kill drops the retry of a failed message
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: With transientStorePoolEnable=true, the master is killed just after a consumer has sent a message back.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [single, async-master, sync-master, controller], "on": transientStorePoolEnable}
  signatures:
    runs:
      - anomalies: [never-delivered]
        check: deliveries
        match: [{stage: retry, consumer: push}]
        most: 48 # three groups can send a batch of 16 back at once
        fault: {effects: [ends-process], fact: ended, hits: LEADER, withinSeconds: 1}
  remedy:
    text: No remedy is known. Without the pool, a retry survives a kill.
  analysis:
    effect: A push consumer sends a message back for a retry, and it never comes again, even with SYNC_FLUSH and SYNC_MASTER. Unlike `unsynced-retries`, this needs no power loss.
    cause: "`consumerSendMsgBack` answers when the retry is in the memory of the process. For a write that does not wait, `CommitLog.handleDiskFlush` wakes only the thread that syncs. `CommitRealTimeService` copies the retry to the file at its next turn, usually within 200 ms."
    seen: A message that was sent back 0.2 s before a kill did not come again in the five minutes that followed.
    diagram: |
      Broker->>Consumer: retry stored
      Note over Broker: killed, the retry was in the pool
      Consumer->>Broker: commit
    chinese:
      title: 使用内存池时，进程被杀会丢失消费失败消息的重试
      effect: Push 消费者退回的消息再也不会投递，即使使用 SYNC_FLUSH 和 SYNC_MASTER。与 `unsynced-retries` 不同，这不需要断电。
      cause: "重试消息还在进程内存中时，`consumerSendMsgBack` 就已应答。对于不等待的写入，`CommitLog.handleDiskFlush` 只唤醒刷盘线程。`CommitRealTimeService` 要到下一轮才把它写入文件，通常在 200 毫秒之内。"
      seen: 一条在进程被杀前 0.2 秒退回的消息，在随后五分钟内没有再次投递。
      remedy: 尚无已知对策。不使用内存池时，重试不会因进程被杀而丢失。
      needs: transientStorePoolEnable=true，且消费者刚退回消息，Master 就被杀死。
      guarantee: *at-least-once-zh
      upstream: 我们尚未查找相关报告。

- id: pooled-commits
  title: With the memory pool, a quiet broker ignores the answers to its transaction checks
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: No fault, but transientStorePoolEnable=true, few writes, and a producer that answers a check within milliseconds.
    guarantee: *at-least-once
    status: REPORTED
    upstream: "#2098 (2020) describes it, and was closed for lack of information."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [single, async-master, sync-master, controller], "on": transientStorePoolEnable}
  signatures:
    runs:
      - anomalies: [committed-missing]
        match: [{observed: only-in-log}]
        trace: EndTransactionThread_\d+ - selectMappedBuffer request pos invalid
  remedy:
    text: Set commitIntervalCommitLog=1 and commitCommitLogLeastPages=0. An answer can still come too early, but it is unlikely to do so at every check.
    properties: {commitIntervalCommitLog: "1", commitCommitLogLeastPages: "0"}
    trial: In a short run with ASYNC_FLUSH, the broker ignored 41 decisions without these settings, and none with them. With SYNC_FLUSH, one run through all transitions passed.
  analysis:
    effect: The producer answers each check with a commit, and the message is never delivered. By the source, the broker discards it after `transactionCheckMax` checks.
    cause: |-
      Before each check, the broker writes a new copy of the half message, and does not wait for that write (`TransactionalMessageBridge`, line 293 in 5.5.1). The check names the position of this copy. But nobody can read the copy until `CommitRealTimeService` has moved it from the pool to the file (`DefaultMappedFile`, line 788). With fewer than four pages of new data, it does so only every 200 ms.

      So `commitMessage` does not find the half message. The answer is a one-way request, and the producer does not learn of the error. The next check writes another copy, and fails in the same way.
    seen: A producer answered 66 checks of one message with a commit, and the broker ignored them all. In the run below, 3 committed transactions had no message. With ASYNC_FLUSH, a similar run passed, but a message needed 7 checks.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, flush: sync, nameServers: 1, properties: {transientStorePoolEnable: "true"}}
      load: {workload: transactions, timeMillis: 10000, rate: 3, clients: 1}
      faults: {requests: [], recoveryMillis: 20000}
    diagram: |
      Broker->>Pool: a new copy of the half message
      Broker->>Producer: check this copy
      Producer->>Broker: commit
      Note over Broker: the copy is not in the file yet
    chinese:
      title: 使用内存池时，空闲的 Broker 忽略事务回查的应答
      effect: 生产者对每次回查都回答提交，消息却始终不投递。从源码看，回查 `transactionCheckMax` 次之后，Broker 丢弃该消息。
      cause: |-
        每次回查之前，Broker 都会写入半消息的一个新副本，且不等待这次写入（5.5.1 中 `TransactionalMessageBridge` 第 293 行）。回查携带的是该副本的位置。但在 `CommitRealTimeService` 把它从内存池写入文件之前，它无法被读取（`DefaultMappedFile` 第 788 行）。新数据不足四页时，它每 200 毫秒才写入一次。

        于是 `commitMessage` 找不到半消息。应答是单向请求，生产者不会得知该错误。下一次回查再写一个副本，并以同样的方式失败。
      seen: 生产者对同一条消息的 66 次回查都回答了提交，Broker 全部忽略。在下面的运行中，3 个已提交的事务没有消息。使用 ASYNC_FLUSH 时，类似的运行通过了，但有一条消息经历了 7 次回查。
      remedy: 设置 commitIntervalCommitLog=1 和 commitCommitLogLeastPages=0。应答仍可能来得太早，但很难每次回查都如此。
      trial: 在一次 ASYNC_FLUSH 的短运行中，不用这些设置时 Broker 忽略了 41 个决定，使用后一个也没有忽略。使用 SYNC_FLUSH 时，一次经历全部状态转换的运行通过。
      needs: 无需故障，只需 transientStorePoolEnable=true、写入很少，且生产者在几毫秒内应答回查。
      guarantee: *at-least-once-zh
      upstream: "#2098（2020 年）描述了该问题，因信息不足被关闭。"

- id: moved-offset
  title: A consumer that was ahead of its master skips its unfinished messages
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A push consumer returns from a slave to a master whose queue is shorter, while it still holds unfinished messages.
    guarantee: *at-least-once
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger, controller, sync-master, async-master]}
  signatures:
    stores: [progress-ahead]
    runs:
      - anomalies: [never-delivered]
        check: deliveries
        match: [{stage: retry, consumer: push}]
        # After a reset of offsets, the two numbers are equal.
        trace: '^(?<time>.{19})\S* WARN \S+ - PULL_OFFSET_MOVED:correction offset.*? groupId=(?<group>[^,]+), requestOffset=(\d+), newOffset=(?!\3,)'
        traceSeconds: -10 # A client repeats a message after 5 s if it could not send it back.
  remedy:
    text: No remedy is known.
  analysis:
    effect: The consumer commits the end of the master's queue as its offset. Messages that it had not finished never come again.
    cause: |-
      Each broker builds its queues from its log in the background, so a slave can serve a message before the master does. A consumer that has no route to the master reads from a slave. When it returns, it may ask for an offset beyond the end of the master's queue, and the master answers `PULL_OFFSET_MOVED`.

      `DefaultMQPushConsumerImpl.pullMessage` then drops all messages that it holds of that queue, and commits the offset that the master named (case `OFFSET_ILLEGAL`). It does not compare that offset with the oldest unfinished message.
    seen: Seen once in DLedger mode, 9 s after the master had been cut off. The client had twice failed to send the message at offset 121 back, and then committed 127.
    diagram: |
      Consumer->>Slave: pull, up to 128
      Note over Consumer: 121 is unfinished
      Consumer->>Master: pull 129
      Master->>Consumer: offset moved, to 127
      Consumer->>Master: commit 127
    chinese:
      title: 位点超前于 Master 的消费者会跳过未完成的消息
      effect: 消费者把 Master 队列的末尾提交为自己的位点。它尚未完成的消息再也不会投递。
      cause: |-
        每个 Broker 都在后台根据日志构建队列，所以 Slave 可能先于 Master 提供某条消息。没有 Master 路由的消费者会从 Slave 读取。它回到 Master 时，请求的位点可能超过 Master 队列的末尾，Master 于是返回 `PULL_OFFSET_MOVED`。

        随后 `DefaultMQPushConsumerImpl.pullMessage` 丢弃它持有的该队列的全部消息，并提交 Master 给出的位点（`OFFSET_ILLEGAL` 分支）。它不会把该位点与最早的未完成消息比较。
      seen: 在 DLedger 模式下出现过一次，发生在 Master 被隔离之后 9 秒。客户端两次未能退回位点 121 的消息，随后提交了 127。
      remedy: 尚无已知对策。
      needs: Push 消费者仍持有未完成的消息时，从 Slave 回到队列较短的 Master。
      guarantee: *at-least-once-zh

- id: emptied-config
  title: Two failed writes erase all topics or groups
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: Two writes of one configuration file fail, and the broker restarts before another write succeeds.
    status: UNREPORTED
    upstream: "It came with #9706."
  releases: {since: 5.4.0, seen: [5.5.1]}
  configuration: {}
  signatures:
    stores: [broken-config, missing-topic]
    runs:
      - anomalies: [vanished]
        trace: AdminBrokerThread_\d+ - Failed to persist
        fault: {effects: [fails-syncs], hits: LEADER, withinSeconds: 20}
      - anomalies: [forgotten]
        beside: vanished
        match: [{observed: absent}]
        trace: AdminBrokerThread_\d+ - Failed to persist
        fault: {effects: [fails-syncs], hits: LEADER, lasts: true}
      - anomalies: [never-delivered, skipped]
        beside: vanished
        trace: the topic ordeal0 not exist, consumer
        fault: {effects: [fails-syncs], hits: LEADER, lasts: true}
      - anomalies: [unreadable]
        most: 0 # only the broker that serves no queue
        beside: vanished
        trace: the topic ordeal0 not exist, consumer
        fault: {effects: [fails-syncs], hits: LEADER, lasts: true}
  remedy:
    text: No remedy is known. Keep a copy of store/config.
  analysis:
    effect: After a disk error, the broker starts without its topics or consumer groups.
    cause: "`ConfigManager.persist` renames the file to be the backup, writes a new file, and ignores errors. After the second failure, the file and its backup are both empty."
    seen: Seen in three runs.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, nameServers: 1}
      load: {workload: churn, clients: 1, timeMillis: 12000, rate: 50}
      faults: {requests: ["disk-error@operation=write@path=config/*@after=restart"]}
    diagram: |
      Broker-xDisk: write topics.json
      Broker->>Disk: rename to backup
      Broker-xDisk: write topics.json
    chinese:
      title: 两次写入失败会抹掉所有 Topic 或消费组
      effect: 磁盘出错之后，Broker 启动时没有任何 Topic 或消费组。
      cause: "`ConfigManager.persist` 先把文件改名为备份，再重新写入，并忽略错误。第二次失败使两个文件都为空。"
      seen: 在三次运行中出现。
      remedy: 尚无已知对策。请保留 store/config 的副本。
      needs: 同一配置文件两次写入失败，且 Broker 在下一次写入成功之前重启。
      upstream: "由 #9706 引入。"

- id: skipped-entry
  title: A clean restart leaves one message out of its queue
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A broker stops cleanly with unconfirmed messages, and the first shares its queue with a later one.
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.3.2, seen: [5.5.1]}
  configuration: {topologies: [controller]}
  signatures:
    stores: [hidden-message, moved-message, reused-offset]
    runs:
      - anomalies: [damaged-store] # one entry has 20 bytes
        match: [{store: hidden-message}, {store: moved-message}]
        trace: 'main - \[BUG]logic queue order maybe wrong.* Topic: (?<topic>\S+) QID: (?<queue>\d+) Diff: 20$'
        fault: {effects: [ends-process], hits: BROKER, lasts: true}
      - anomalies: [damaged-store] # the other replicas show this
        match: [{store: reused-offset}]
        trace: 'main - \[BUG]logic queue order maybe wrong.* Topic: (?<topic>\S+) QID: \d+ Diff: 20$'
        fault: {effects: [ends-process], hits: BROKER, lasts: true}
      - anomalies: [never-delivered]
        check: deliveries
        beside: damaged-store
        match: [{stage: retry, consumer: push}]
        most: 2 # the skipped retry, and the one that gets a used offset
        trace: 'main - \[BUG]logic queue order maybe wrong.* Topic: %RETRY%(?<group>\S+) QID: \d+ Diff: 20$'
        fault: {effects: [stops-cleanly], hits: BROKER, sinceSeconds: 15, lasts: true} # a retry waits up to 10 s
  remedy:
    text: No remedy is known.
  analysis:
    effect: The broker never serves that message, and serves the next ones one offset too early. If it becomes the master, it gives an offset out twice, and the other replicas drop that entry.
    cause: |-
      In controller mode, a broker builds its queues only up to the confirmed position, which a slave learns late. After a clean stop, `CommitLog.recoverNormally` dispatches the messages that begin after the end of the last dispatched message (line 379 in 5.5.1). It compares with `>`, so it skips the message that begins exactly there. `ReputMessageService` offers that message again, but `ConsumeQueue` ignores it if the queue already has a later one (line 839).
    seen: Seen in 1 of 2 clean restarts under load, on both slaves, in the queue of half messages. Only the check of stores showed it. In a later run, it hit a slave's queue of retries. That slave became the master, and two retries never came, the skipped one and the one with the used offset.
    diagram: |
      Note over Log: 62 and 63 unconfirmed, clean restart
      Log->>Queue: 63, stored as 62
      Log-xQueue: 62, ignored as a repeat
    chinese:
      title: 正常重启使一条消息未进入队列
      effect: 该 Broker 永远不会提供这条消息，其后消息的位点都提前一位。若它成为 Master，会重复分配一个位点，其他副本则丢弃该条目。
      cause: |-
        Controller 模式下，Broker 只把队列构建到已确认的位置，而 Slave 较晚才得知该位置。正常停止后，`CommitLog.recoverNormally` 分发起点位于最后一条已分发消息末尾之后的消息（5.5.1 第 379 行）。它用 `>` 比较，因此跳过恰好从该处开始的消息。`ReputMessageService` 会再次分发这条消息，但若队列中已有更晚的消息，`ConsumeQueue` 会忽略它（第 839 行）。
      seen: 有负载的 2 次正常重启中出现 1 次，发生在两个 Slave 的半消息队列中。只有存储检查发现了它。在之后的一次运行中，它发生在一个 Slave 的重试队列中。该 Slave 成为 Master 后，两条重试消息再未投递：被跳过的那条，以及得到已用位点的那条。
      remedy: 尚无已知对策。
      needs: Broker 正常停止时仍有未确认的消息，且第一条与其后某条属于同一队列。
      upstream: 我们尚未查找相关报告。

- id: unsynced-queues
  title: A kill and a later power loss cut entries out of queues
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A kill, a new file of the commit log, and a power loss, all within 30 s.
    guarantee: *crash
    status: UNREPORTED
    upstream: "#678 describes another way in which the checkpoint gets ahead of the queues."
  releases: {since: 4.1.0, orEarlier: true, seen: [5.5.1]}
  configuration: {}
  signatures:
    stores: [hidden-message, moved-message, reused-offset]
    runs:
      - anomalies: [unreadable, skipped-by-tag, offset-gap, inconsistent-offset, nonmonotonic-offset, truncated, garbled-answer]
        beside: unreadable
        trace: main - \[BUG]logic queue order maybe wrong
        fault: {effects: [drops-unsynced], hits: BROKER, afterKillSeconds: 35, lasts: true}
      - anomalies: [damaged-store]
        match: [{store: hidden-message}, {store: moved-message}, {store: reused-offset}]
        trace: main - \[BUG]logic queue order maybe wrong
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true, afterKillSeconds: 35}
  remedy:
    text: No remedy is known. By the source, running sync before the start avoids it.
  analysis:
    effect: Synced messages become unreadable if the power fails within 30 s after a kill, and the log has just begun a new file.
    cause: "`ConsumeQueue.recover` treats entries that are only in the page cache as synced. The checkpoint then moves past them, so the next recovery does not rebuild them."
    seen: With small files and idle queues, it hid 65 of 193 messages. In one run with DLedger, it hid 116 of 282.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, nameServers: 1, properties: {mappedFileSizeCommitLog: "262144"}}
      load: {workload: durability, timeMillis: 20000, rate: 20, clients: 1, shape: {queues: 16, messageBytes: 20000}}
      faults: {requests: ["kill", "power-loss@setup=durable"], recoveryMillis: 20000}
    diagram: |
      Note over Queue: killed, entries not synced
      Queue->>Checkpoint: nothing to sync
      Note over Queue: power loss, entries never rebuilt
    chinese:
      title: 进程被杀后再断电，队列丢失条目
      effect: 如果进程被杀后 30 秒内断电，且日志刚开始一个新文件，已刷盘的消息将无法读取。
      cause: "`ConsumeQueue.recover` 把页缓存中的条目当作已刷盘，检查点因此越过它们。"
      seen: 使用小文件和空闲队列时，193 条消息中有 65 条无法读取。在一次 DLedger 运行中，282 条消息中有 116 条无法读取。
      remedy: 尚无已知对策。从源码看，启动前执行 sync 可以避免。
      needs: 30 秒内先后发生进程被杀、CommitLog 切换文件和断电。
      guarantee: *crash-zh
      upstream: "#678 描述了检查点越过队列的另一种方式。"

- id: empty-first-entry
  title: A queue with a new file does not answer after a power loss
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A power loss that takes all messages of a queue's newest file.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: "#9728 reports a failed start with an empty queue file."
  releases: {since: 5.5.0, orEarlier: true, seen: [5.5.0, 5.5.1]}
  configuration: {unless: {storeType: defaultRocksDB}}
  signatures:
    images:
      - anomalies: [hangs]
        lacks: ['page:queue', 'page:commit-log']
        file: consumequeue/.+
        damage: [blank-start]
  remedy:
    text: No remedy is known. By the source, moving the group's offset forward by one helps.
  analysis:
    effect: If a queue's new file survives and none of its messages does, pulls from its first offset time out.
    cause: "`ConsumeQueue.truncateDirtyLogicFiles` treats the file's first entry as a message, even if the entry is all zeros. It then does not cut the file before it either."
    seen: Seen in one run of 5.5.0, and in crash images of 5.5.1. Without the empty file, the broker answered on such an image. Runs have no signature for it.
    diagram: |
      Note over Queue: power loss, only zeros
      Consumer-xQueue: pull
    chinese:
      title: 断电后，刚新建文件的队列不再应答
      effect: 若队列的新文件保留下来，而其中的消息全部丢失，从第一个位点开始的拉取会超时。
      cause: "`ConsumeQueue.truncateDirtyLogicFiles` 把全零的首个条目当作消息，因此也不再截断前一个文件。"
      seen: 在 5.5.0 的一次运行和 5.5.1 的崩溃镜像中出现。删除该空文件后，Broker 在同一镜像上正常应答。运行没有针对它的特征规则。
      remedy: 尚无已知对策。从源码看，把消费组的位点加一即可恢复。
      needs: 断电使队列最新文件中的消息全部丢失。
      guarantee: *at-least-once-zh
      upstream: "#9728 报告了队列文件为空时启动失败。"

- id: torn-queue-entry
  title: A tag's consumer skips an acknowledged message
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A power loss while only a part of a queue entry is on the disk.
    guarantee: *crash
    status: UNREPORTED
  releases: {since: 4.1.0, orEarlier: true, seen: [5.5.0, 5.5.1]}
  configuration: {unless: {storeType: defaultRocksDB}}
  signatures:
    stores: [torn-entry]
    runs:
      - anomalies: [skipped-by-tag]
        message: TORN_ENTRY
        fault: {effects: [drops-unsynced], hits: BROKER, onNode: true}
      - anomalies: [damaged-store]
        match: [{store: torn-entry}]
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true, onNode: true}
    images:
      - anomalies: [skipped-by-tag]
        match: {store: torn-entry}
        lacks: ['page:queue'] # or none: a crash can come between the two writes of an entry
      - anomalies: [lost]
        lacks: ['page:queue']
        file: consumequeue/.+
        damage: [torn-head]
      - anomalies: [damaged-store]
        match: {store: torn-entry}
  remedy:
    text: Subscribe to * and filter in the consumer.
    trial: Such consumers got the message.
  analysis:
    effect: A power loss tears a queue's entry of 20 bytes, and zeroes its tag. In DLedger mode we saw a zeroed position, which hides the message from everyone.
    cause: "`ConsumeQueue.recover` keeps every entry that has a size."
    seen: Also seen on a real ext4.
    command: ordeal explore --system rocketmq:5.5.1 --flush sync --time 600s --seed 1
    diagram: |
      Broker->>Queue: position and size
      Broker-xQueue: tag, on the next page
      Note over Broker,Queue: power loss
      Queue-xConsumer: tag does not match
    chinese:
      title: 按 Tag 订阅的消费者漏掉已确认的消息
      effect: 断电撕裂了 20 字节的队列条目，使其 Tag 变为零。在 DLedger 模式下还出现过位置变为零，此时所有消费者都读不到该消息。
      cause: "`ConsumeQueue.recover` 保留每个带有大小的条目。"
      seen: 在真实的 ext4 上也出现过。
      remedy: 订阅 * 并在消费者中过滤。
      trial: 这样的消费者收到了消息。
      needs: 队列条目只有一部分落盘时断电。
      guarantee: *crash-zh

- id: stuck-handshake
  title: A slave waits for a former master that hangs
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A slave connects to a former master that accepts connections and does not answer.
    status: UNREPORTED
  releases: {since: 5.1.0, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller]}
  signatures: {}
  remedy:
    text: No remedy is known. The wait ended when the former master died.
  analysis:
    effect: The slave does not join the new master, which refuses sends if minInSyncReplicas=2.
    cause: The handshake of `AutoSwitchHAClient` has no time limit, and ignores a new address.
    seen: Seen once, for 215 s.
    diagram: |
      NameServer->>Slave: outdated address
      Slave-xFormer master: handshake
    chinese:
      title: Slave 一直等待已挂起的原 Master
      effect: Slave 不加入新 Master；若 minInSyncReplicas=2，新 Master 会拒绝发送。
      cause: "`AutoSwitchHAClient` 的握手没有时限，也不理会新的地址。"
      seen: 出现过一次，持续 215 秒。
      remedy: 尚无已知对策。原 Master 退出后，等待才结束。
      needs: Slave 连接到一个接受连接却不应答的原 Master。

- id: leader-never-master
  title: An elected DLedger leader can need minutes to become master
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A leader with many uncommitted entries is elected again, and its followers then answer several seconds late.
    guarantee: &dledger A DLedger group fails over automatically and stays consistent (docs/en/dledger/deploy_guide.md).
    status: UNREPORTED
    upstream: "#1830 asks whether this wait can be endless. Issue 316 of openmessaging/dledger has the same symptom with another cause."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures: {} # no stored run shows it, and a group without a master can have many causes
  remedy:
    text: No remedy is known. By the source, restarting the elected broker ends the wait, since the next leader compares the logs again.
  analysis:
    effect: The group has a leader but no master, and refuses all sends. The leader's log has "Begin handling broker role change" for the role LEADER, and no "Finish" after it.
    cause: |-
      `DLedgerRoleChangeHandler` makes a leader the master only when its whole log is committed. So the leader first pushes its uncommitted entries, up to 1,000 at a time, each with a timeout of 3 s. If a follower stores them but answers too late, `DLedgerEntryPusher.doCheckAppendResponse` pushes them again, one after the other. A follower answers for an entry that it already has only in `checkAbnormalFuture`, which runs once a second.

      The leader therefore commits one entry a second. One new entry would commit all earlier entries at once, but the broker accepts no message before it is master.
    seen: After a partition, one cluster was still in this wait after 74 s. We reproduced the slow commits with DLedger alone (`benchmarks/LateAnswers.java`). We no longer have the logs of that cluster, so it is likely, but not proven, that it had this cause.
    diagram: |
      Leader->>Follower: 200 uncommitted entries
      Follower-xLeader: stored, but the answers are late
      Leader->>Follower: entry 1 again
      Follower->>Leader: have it, one second later
      Note over Leader: no master until entry 200
    chinese:
      title: 当选的 DLedger Leader 可能要几分钟才能成为 Master
      effect: 该组有 Leader 却没有 Master，拒绝所有发送。Leader 的日志中有角色为 LEADER 的 "Begin handling broker role change"，其后却没有 "Finish"。
      cause: |-
        只有整个日志都已提交，`DLedgerRoleChangeHandler` 才会让 Leader 成为 Master。因此 Leader 先推送未提交的条目，同时最多 1,000 条，每条的超时为 3 秒。如果 Follower 存下了条目却应答太迟，`DLedgerEntryPusher.doCheckAppendResponse` 会逐条重新推送。而对于已有的条目，Follower 只在每秒运行一次的 `checkAbnormalFuture` 中应答。

        于是 Leader 每秒只能提交一个条目。只要有一个新条目，之前的条目就会一并提交，但 Broker 在成为 Master 之前不接受任何消息。
      seen: 一次网络分区之后，有一个集群在 74 秒后仍处于该等待中。我们单独使用 DLedger 复现了缓慢的提交（`benchmarks/LateAnswers.java`）。该集群的日志已不在，所以它很可能出于这一原因，但未经证实。
      remedy: 尚无已知对策。从源码看，重启当选的 Broker 可以结束等待，因为下一任 Leader 会重新比较日志。
      needs: 带有大量未提交条目的 Leader 再次当选，随后 Follower 的应答迟到数秒。
      guarantee: &dledger-zh DLedger 组会自动切换，并保持数据一致（docs/en/dledger/deploy_guide.md）。
      upstream: "#1830 询问该等待是否可能永不结束。openmessaging/dledger 的 issue 316 症状相同，但原因不同。"

- id: slow-demotion
  title: A former master needs a minute to become a slave
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A master is deposed while it checks open transactions.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller, dledger]}
  signatures:
    runs:
      - anomalies: []
        trace: '(ReplicasManager|AdminBroker|DLegerRoleChangeHandler)\S* - join thread\[TransactionalMessageCheckService], elapsed time: [4-9]\d{4}'
        traceSuffices: true
        fault: {effects: [deposes-leader, cuts-network, silences, ends-process], hits: LEADER} # it may be elected again
  remedy:
    text: No remedy is known.
  analysis:
    effect: During that minute, a slave may still follow the former master. The new master then refuses sends if minInSyncReplicas=2.
    cause: "`changeToSlave` forbids writes, and then waits for the check of transactions, which repeats a refused write for 60 s."
    seen: Seen in both modes, with a check every 2 s. In controller mode, 2 of 2 transfers with open transactions met it.
    diagram: |
      Controller->>Former master: become a slave
      Note over Former master: the check spins
    chinese:
      title: 原 Master 需要一分钟才能变为 Slave
      effect: 期间 Slave 可能仍跟随它。若 minInSyncReplicas=2，新 Master 会拒绝发送。
      cause: "`changeToSlave` 先禁止写入，再等待事务回查结束，而回查会把被拒绝的写入重复 60 秒。"
      seen: 两种模式下均出现过，回查间隔为 2 秒。Controller 模式下，存在未决事务时的 2 次主动切换均触发了它。
      remedy: 尚无已知对策。
      needs: Master 在回查未决事务时被降级。

- id: stale-route
  title: A NameServer keeps the outdated queues of a topic
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: Brokers restart within seconds after the queues or permissions of a topic were changed.
    status: UNREPORTED
    upstream: "#7626 reported that such a follower made all topics read-only. Only that effect was repaired."
  releases: {since: 5.5.0, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures:
    runs:
      - anomalies: [wrong-route]
        trace: 'topic changed, (?<message>ordeal-churn-\S+) OLD' # the load changes no other topic
        fault: {effects: [ends-process, deposes-leader], hits: BROKER}
  remedy:
    text: No remedy is known. A change of another topic did not correct the route.
  analysis:
    effect: The route has other queues than the master, until the master's topics change again. New consumers do not read the queues that the route lacks.
    cause: |-
      `RouteInfoManager.registerBroker` takes the queues from any broker that registers as the master, or with the smallest id of its group. A DLedger broker starts with the id -1 (`BrokerStartup`, line 212 in 5.5.1), so a follower with an old list overwrites the master's queues. A deposed master that registers late does the same.

      The master registers again every 30 s. But `isTopicConfigChanged` compares only the version of that broker's list with the version that it sent before, so the NameServer ignores it.
    seen: Seen on three clusters. We traced two of them, one for each kind of broker. The route was still wrong after 100 s. We read the NameServer's source of 5.5.0.
    diagram: |
      Master->>NameServer: the topic has 3 queues
      Follower->>NameServer: I have id -1, it has 1 queue
      Master->>NameServer: my list is unchanged
      Note over NameServer: keeps 1 queue
    chinese:
      title: NameServer 保留 Topic 过时的队列信息
      effect: 路由中的队列与 Master 不一致，直到 Master 的 Topic 再次变化。新的消费者不会读取路由中缺少的队列。
      cause: |-
        任何以 Master 身份或以组内最小 id 注册的 Broker，其队列信息都会被 `RouteInfoManager.registerBroker` 采用。DLedger Broker 启动时的 id 为 -1（5.5.1 中 `BrokerStartup` 第 212 行），因此持有旧列表的 Follower 会覆盖 Master 的队列信息。注册较晚的已降级 Master 也是如此。

        Master 每 30 秒重新注册一次。但 `isTopicConfigChanged` 只把该 Broker 列表的版本与它上次发送的版本比较，所以 NameServer 会忽略这次注册。
      seen: 在三个集群上出现过。我们追踪了其中两个，两种 Broker 各一个。100 秒后路由仍然错误。我们阅读的是 5.5.0 的 NameServer 源码。
      remedy: 尚无已知对策。修改其他 Topic 并未纠正该路由。
      needs: Topic 的队列或权限修改后数秒内，Broker 重启。
      upstream: "#7626 报告过这样的 Follower 使所有 Topic 变为只读。只有这一后果得到了修复。"

- id: slow-stop
  title: A master needs over a minute to stop if its slave stops with it
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A master that waits for its slave is stopped together with that slave, while many retries of popped messages are due.
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [sync-master]}
  signatures: {} # A broker that does not end is never accepted.
  remedy:
    text: No remedy is known. By the source, stopping the master first avoids it, as the fault clean-restart does.
  analysis:
    effect: The master serves no client, and does not end. A supervisor kills it, so the next start is a recovery from a crash.
    cause: "The shutdown waits up to 90 s for each `PopReviveService`. `mergeAndRevive` finishes its whole list without asking whether it was stopped (line 507 in 5.5.1), and each retry waits 3 s for the slave that is gone."
    seen: Seen in 1 of 2 runs. The master logged 30 such timeouts, and was killed 90 s after SIGTERM.
    diagram: |
      Note over Master,Slave: SIGTERM, the slave ends
      Master-xSlave: retry 1, waits 3 s
      Master-xSlave: retry 2, waits 3 s
    chinese:
      title: 与 Slave 同时停止时，Master 需要一分钟以上才能退出
      effect: Master 不再服务客户端，却也不退出。进程管理器将其杀死，下次启动便成了崩溃恢复。
      cause: "关闭过程对每个 `PopReviveService` 最多等待 90 秒。`mergeAndRevive` 会处理完整个列表而不检查是否已被停止（5.5.1 第 507 行），每条重试都要为已退出的 Slave 等待 3 秒。"
      seen: 2 次运行中出现 1 次。Master 记录了 30 次这样的超时，在 SIGTERM 之后 90 秒被杀死。
      remedy: 尚无已知对策。从源码看，先停止 Master 可以避免，故障 clean-restart 就是这样做的。
      needs: 需要等待 Slave 的 Master 与该 Slave 同时停止，且有大量 Pop 重试到期。
      upstream: 我们尚未查找相关报告。

- id: idle-transactions
  title: A broker keeps a processor busy while no transaction ends
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: "No fault: one transaction, and then 3 s without another."
    status: REPORTED
    upstream: "#10966 reports it, and #10967 proposes a fix."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {}
  signatures: {}
  remedy:
    text: From 5.5.1, set transactionOpMsgMaxSize=1 and transactionOpBatchInterval=86400000. Each transaction then needs one more write.
    trial: With them, the default run ended on two processors. The workload application sets them, except with --defaults, --like or --full-load.
  analysis:
    effect: Once a broker has handled a transaction, one of its threads spins whenever no transaction has ended for 3 s. On a former master, the thread spins until the restart. No message is harmed.
    cause: "`batchSendOpMessage` computes the next wake-up from the last write, which lies in the past. `TransactionalOpBatchService` then does not wait."
    seen: Seen in a profile of a default run.
    diagram: |
      Service->>Queue: anything to write?
      Queue->>Service: no, ask again at once
    chinese:
      title: 没有事务结束时，Broker 会占满一个处理器
      effect: 处理过第一个事务之后，只要 3 秒内没有事务结束，Broker 的一个线程就会空转。原 Master 会一直空转到重启。消息不受影响。
      cause: "`batchSendOpMessage` 根据上次写入计算下次唤醒时间，而该时间已经过去，于是 `TransactionalOpBatchService` 不再等待。"
      seen: 在一次默认运行的性能剖析中出现。
      remedy: 自 5.5.1 起，设置 transactionOpMsgMaxSize=1 和 transactionOpBatchInterval=86400000。此后每个事务多一次写入。
      trial: 设置后，默认运行在两个处理器上得以完成。除非使用 --defaults、--like 或 --full-load，工作负载 application 会设置它们。
      needs: 无需故障：一个事务之后，3 秒内没有新的事务。
      upstream: "#10966 报告了该问题，#10967 提出了修复。"

- id: stays-full
  title: With queues in RocksDB, a disk that was full stays marked as full
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: With storeType=defaultRocksDB, a log file is deleted while the disk is over 90 % full. Something else then frees the disk.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": storeType=defaultRocksDB}
  signatures:
    runs:
      - anomalies: []
        trace: 'StoreCleanQueueScheduledThread\d* - logics disk maybe full soon [\d.]+, so mark disk full'
        traceSuffices: true
  remedy:
    text: No remedy is known. The mark is only in memory, so a restart should clear it.
  analysis:
    effect: The broker refuses all sends with "the broker's disk is full", although the disk is nearly empty.
    cause: "`RocksDBConsumeQueueStore` sets and clears its own mark for a full disk only after the start of the commit log has moved (lines 634 to 664 in 5.5.1). So the mark stays until another log file is deleted."
    seen: Seen once, under the fault refused-writes. The broker still refused sends after more than two minutes, with 1 % of its disk used.
    diagram: |
      Broker->>Disk: delete a file, find 97 % used
      Note over Disk: space is freed
      Note over Broker: does not look again
    chinese:
      title: 队列存放在 RocksDB 时，磁盘写满的标记不会清除
      effect: 尽管磁盘几乎是空的，Broker 仍以磁盘已满为由拒绝所有发送。
      cause: "`RocksDBConsumeQueueStore` 只在 CommitLog 的起点移动之后才设置或清除自己的磁盘写满标记（5.5.1 的第 634 至 664 行）。因此该标记会保留到下一个日志文件被删除。"
      seen: 在故障 refused-writes 下出现过一次。两分多钟后磁盘使用率为 1 %，Broker 仍拒绝发送。
      remedy: 尚无已知的有效配置。该标记只在内存中，重启应能清除。
      needs: 在 storeType=defaultRocksDB 下，磁盘使用率超过 90 % 时删除了日志文件，随后空间由其他途径释放。

- id: long-topic
  title: An unconfirmed message of a long topic keeps a broker from starting
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A broker stops with an unconfirmed message whose topic has over 127 bytes, such as a retry of a group with a long name.
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller]}
  signatures: {} # the load avoids it
  remedy:
    text: No remedy is known for a store that has such a message. By the source, names so short that no retry topic has over 127 bytes avoid the defect.
  analysis:
    effect: Every start fails with `Unknown magicCode`.
    cause: "`CommitLog` stores such a message in the second format of records. `ConsumeQueueStore.compensateForHA` reads the log from the confirmed position, and accepts only the first format (line 545 in 5.5.1)."
    seen: Seen once, after a master was cut off and killed.
    diagram: |
      Broker->>Log: a retry, in the second format
      Note over Broker: killed before it is confirmed
      Log-xBroker: unknown format, the start fails
    chinese:
      title: 长 Topic 的未确认消息使 Broker 无法启动
      effect: 每次启动都因 `Unknown magicCode` 而失败。
      cause: "`CommitLog` 以第二种记录格式存储这类消息。`ConsumeQueueStore.compensateForHA` 从已确认的位置读取日志，却只接受第一种格式（5.5.1 第 545 行）。"
      seen: 出现过一次，发生在 Master 被隔离并被杀之后。
      remedy: 从源码看，使用较短的名称，使重试 Topic 不超过 127 字节，即可避免。
      needs: Broker 停止时有未确认的消息，且其 Topic 超过 127 字节，例如名称很长的消费组的重试消息。
      upstream: 我们尚未查找相关报告。

- id: reused-epoch
  title: Slaves delete a whole epoch when their master restarts without an election
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A master restarts and keeps its epoch, as when the controller restarts at the same time.
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.0, orEarlier: true, seen: [5.5.0, 5.5.1]}
  configuration: {topologies: [controller]}
  signatures:
    stores: [broken-epochs]
    runs:
      - anomalies: [damaged-store]
        match: [{store: broken-epochs}]
        fault: {effects: [ends-process], hits: LEADERS, lasts: true}
  remedy:
    text: No remedy is known. Do not restart a master together with the controller, and keep enableElectUncleanMaster=false.
  analysis:
    effect: All slaves delete the messages since the last election, and copy them again. Until then, only the master has these acknowledged messages, and with minInSyncReplicas=2 it refuses sends.
    cause: |-
      `AutoSwitchHAService.changeToMaster` replaces the entry of the current epoch with one that starts at the end of the log (lines 144 to 148 in 5.5.1). `EpochFileCache.findConsistentPoint` ignores an epoch whose starts differ (line 236), so each slave truncates to the end of the epoch before. The slaves keep their own entry (`AutoSwitchHAClient`, line 467), so a later fail-over can truncate again.

      The master at once asks the controller to remove the slaves from the SyncStateSet, so they are not elected. By the source, messages are lost only after a second fault: the master loses its disk, or it stops while that request has failed or unclean elections are on. Also by the source, slaves that share no earlier epoch with the master cannot copy at all.
    seen: Seen in 2 of 2 runs of the fault master-and-controller. The epoch files then disagree for good. In one run, both slaves deleted 3.4 MB, and had it again after 10 and 15 s. After the next election, the former master truncated to the same position. No loss was seen.
    diagram: |
      Note over Master: restarts, moves the start of epoch 5
      Master->>Slave: epochs
      Note over Slave: deletes all of epoch 5
    chinese:
      title: Master 未经选举而重启时，Slave 删除整个 epoch 的消息
      effect: 所有 Slave 删除上次选举以来的消息并重新复制。在此期间，只有 Master 持有这些已确认的消息；若 minInSyncReplicas=2，它会拒绝发送。
      cause: |-
        `AutoSwitchHAService.changeToMaster` 把当前 epoch 的起点改为日志末尾（5.5.1 第 144 至 148 行）。`EpochFileCache.findConsistentPoint` 忽略起点不同的 epoch（第 236 行），因此每个 Slave 都截断到上一个 epoch 的末尾。Slave 保留自己的 epoch 记录（`AutoSwitchHAClient` 第 467 行），所以之后的主从切换可能再次截断。

        Master 会立即请求 Controller 把 Slave 移出 SyncStateSet，因此它们不会当选。根据源码，只有再发生一次故障才会丢失消息：Master 的磁盘丢失，或者 Master 在该请求失败或允许 unclean 选举时停止。同样根据源码，与 Master 没有更早的共同 epoch 的 Slave 完全无法复制。
      seen: 在故障 master-and-controller 的 2 次运行中均出现，此后各 epoch 文件一直不一致。其中一次，两个 Slave 各删除了 3.4 MB，分别在 10 秒和 15 秒后补齐。下一次选举后，原 Master 也截断到同一位置。未观察到消息丢失。
      remedy: 尚无已知对策。请勿同时重启 Master 和 Controller，并保持 enableElectUncleanMaster=false。
      needs: Master 重启后沿用原来的 epoch，例如 Controller 同时重启时。
      upstream: 我们尚未查找相关报告。

- id: closed-consumer
  title: A closed connection keeps its share of the queues for two minutes
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: A consumer's heartbeat times out, for example because the broker pauses or its disk stalls.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {}
  signatures: {} # It delays messages, which is a figure and no failure.
  remedy:
    text: No remedy is known. The broker drops the connection after channelExpiredTimeout.
  analysis:
    effect: After a pause or a disk stall, a group counts one consumer twice. For 120 s, nobody reads the queues that are assigned to the duplicate. No message is lost.
    cause: "A heartbeat waits in the broker, and its client closes the connection. `ConsumerGroupInfo.updateChannel` then registers the closed channel, and `getAllClientId` lists its client again."
    seen: Seen after a disk stall in controller mode, and after a pause of 2 s of a single broker that had just started.
    diagram: |
      Consumer->>Broker: heartbeat, which waits
      Consumer-xBroker: timeout, close
      Note over Broker: registers the closed connection
    chinese:
      title: 已关闭的连接会占有其队列份额两分钟
      effect: 进程暂停或磁盘卡顿之后，消费组把同一个消费者计算两次。分给第二个的队列在 120 秒内无人读取。消息不会丢失。
      cause: "心跳在 Broker 中等待期间，客户端关闭了连接。`ConsumerGroupInfo.updateChannel` 随后注册了已关闭的通道，`getAllClientId` 因而重复列出该客户端。"
      seen: 一次出现在 Controller 模式的磁盘卡顿之后，一次出现在刚启动的单个 Broker 暂停 2 秒之后。
      remedy: 尚无已知对策。Broker 会在 channelExpiredTimeout 之后移除该连接。
      needs: 消费者的心跳超时，例如因为 Broker 暂停或其磁盘卡顿。

- id: slave-ahead
  title: A slave that was ahead never catches up
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: A fixed master loses power or its disk.
    guarantee: &double-write Synchronous replication leaves no single point of failure, not even a damaged disk (docs/en/Feature.md, section 4).
    status: UNREPORTED
    upstream: "#3015 and #3388 report other effects of trusting the slave's offset. #5579 advises emptying a slave that no longer replicates."
  releases: {since: 4.1.0, orEarlier: true, seen: [5.5.0, 5.5.1]}
  configuration: {topologies: [async-master, sync-master]}
  signatures:
    stores: [diverged-log, longer-replica]
    runs:
      - anomalies: [inconsistent-offset, nonmonotonic-offset]
        beside: divergence
        fault: {effects: [loses-disk], hits: LEADER, lasts: true}
      - anomalies: [divergence]
        beside: inconsistent-offset # the master has given out offsets again
        fault: {effects: [loses-disk], hits: LEADER, lasts: true}
      - anomalies: [inconsistent-offset, nonmonotonic-offset]
        beside: divergence
        fault: {effects: [drops-unsynced], hits: LEADER, sinceSeconds: 30, lasts: true}
        keepsSynced: true
      - anomalies: [divergence]
        beside: inconsistent-offset
        fault: {effects: [drops-unsynced], hits: LEADER, sinceSeconds: 30, lasts: true}
        keepsSynced: true
      - anomalies: [divergence]
        match: [{observed: short-queue}]
        fault: {effects: [drops-unsynced], hits: LEADER, lasts: true}
        keepsSynced: true
      - anomalies: [divergence]
        match: [{observed: short-queue}]
        fault: {effects: [loses-disk], hits: LEADER, lasts: true}
      - anomalies: []
        beside: divergence
        trace: transfer message to slave timeout
        fault: {effects: [drops-unsynced, loses-disk], hits: LEADER}
      - anomalies: [damaged-store]
        match: [{store: diverged-log}, {store: longer-replica}]
        fault: {effects: [drops-unsynced, loses-disk], hits: LEADER, lasts: true}
  remedy:
    text: "To notice it, run `mqadmin brokerStatus`: the slave's commitLogMaxOffset exceeds the master's, or its dispatchBehindBytes keeps growing. Stop both brokers, move the slave's store aside, and give the slave a copy of the master's store. To save the slave's messages, start its old store as a master with a separate NameServer, and read it with `mqadmin printMsg`."
    trial: In one try on 4.9.7, all 30 messages were read from the old store, and the rebuilt slave followed its master again.
  analysis:
    effect: The master loses power or its disk, and returns with a shorter log than its slave. From then on, the two brokers serve different messages at the same offsets. A master that must wait for this slave acknowledges nothing.
    cause: "`DefaultHAConnection` resumes replication at any offset that the slave reports, and nothing truncates the slave's log."
    seen: Seen in 49 of 54 runs.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: sync-master, flush: sync, nameServers: 1}
      load: {workload: durability, timeMillis: 12000, rate: 100, clients: 1}
      faults: {requests: ["disk-loss:leader"]}
    diagram: |
      Master->>Slave: A at position 100
      Note over Master: loses A, stores B there
      Slave->>Master: I have position 100
      Note over Slave: serves A for good
    chinese:
      title: 曾领先的 Slave 永远无法追平
      effect: Master 断电或丢失磁盘。Slave 的日志更长，此后它提供的消息与 Master 不同。需要其应答的 Master 不再确认任何消息。
      cause: "`DefaultHAConnection` 从 Slave 上报的任意位置继续复制；没有任何机制截断 Slave。"
      seen: 54 次运行中出现 49 次。
      remedy: 用 `mqadmin brokerStatus` 发现它：Slave 的 commitLogMaxOffset 大于 Master，或其 dispatchBehindBytes 持续增长。停止两个 Broker，移走 Slave 的存储目录，再把 Master 的存储目录复制给 Slave。要保存 Slave 的消息，请用独立的 NameServer 把旧存储目录作为 Master 启动，并用 `mqadmin printMsg` 读取。
      trial: 在 4.9.7 上试过一次：从旧存储目录读出了全部 30 条消息，重建后的 Slave 重新跟上了 Master。
      needs: 固定的 Master 断电或丢失磁盘。
      guarantee: &double-write-zh 同步复制可以避免单点故障，包括磁盘损坏（docs/en/Feature.md 第 4 节）。
      upstream: "#3015 和 #3388 报告了信任 Slave 位点的其他后果。#5579 建议清空不再复制的 Slave。"

- id: truncated-follower
  title: A DLedger leader that is elected again deletes committed entries on a follower
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A leader loses its role before it has reached a follower, and is elected again later. The follower is killed while it truncates its log.
    guarantee: *dledger
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures:
    stores: [broken-log]
    runs:
      - anomalies: [not-serving]
        match: [{observed: process-ended}]
        beside: damaged-store
        trace: main - \[BUG]The mappedFile queue's data is damaged.*/dledger-\w+/data/
        fault: {effects: [ends-process], hits: BROKER, lasts: true}
  remedy:
    text: No remedy is known. By the source, the broker starts again if you move away its data files behind the gap. We have not tried that.
  analysis:
    effect: The follower deletes all that was committed since the leader's former term, and copies it again. If it is killed meanwhile, every start fails with `check data file order failed`.
    cause: |-
      A leader compares its log with that of a follower from `compareIndex` backwards. `EntryDispatcher.changeState` resets this index only if the leader had been appending (line 702 of `DLedgerEntryPusher` in DLedger 0.3.3.4). After an unfinished comparison, the index stays until the broker leads again. The old entry matches, so the leader tells the follower to truncate there. By the source, a crash of the leader can then lose entries that only these two brokers had. We have not seen that.

      `MmapFileList.truncateOffset` deletes the oldest file first. So a kill leaves a gap between the files, which the recovery refuses.
    seen: Seen once, with files of 1 MiB. The follower truncated at entry 1,446, although 8,569 was committed. It was killed after it had deleted 10 of 12 files.
    diagram: |
      Leader-xFollower: compare entry 1446
      Note over Leader: deposed, and later elected again
      Leader->>Follower: compare entry 1446
      Leader->>Follower: truncate behind 1446
      Note over Follower: killed, and never starts again
    chinese:
      title: 再次当选的 DLedger Leader 删除 Follower 上已提交的条目
      effect: Follower 删除 Leader 上一任期之后提交的全部条目，然后重新复制。如果它在此期间被杀，每次启动都因 `check data file order failed` 而失败。
      cause: |-
        Leader 从 `compareIndex` 开始向前比较自己与 Follower 的日志。只有 Leader 此前处于追加状态时，`EntryDispatcher.changeState` 才会重置该索引（DLedger 0.3.3.4 中 `DLedgerEntryPusher` 第 702 行）。一次未完成的比较之后，该索引会保留到这个 Broker 再次成为 Leader。旧条目是一致的，于是 Leader 让 Follower 在那里截断。从源码看，此后 Leader 崩溃会丢失只有这两个 Broker 拥有的条目。我们没有见到这种情况。

        `MmapFileList.truncateOffset` 先删除最旧的文件。因此进程被杀会在文件之间留下空洞，恢复过程会拒绝这样的日志。
      seen: 出现过一次，文件大小为 1 MiB。已提交到条目 8,569，Follower 却在条目 1,446 处截断。它删除了 12 个文件中的 10 个之后被杀。
      remedy: 尚无已知对策。从源码看，移走空洞之后的数据文件，Broker 即可再次启动。我们没有尝试过。
      needs: Leader 在联系上某个 Follower 之前失去角色，之后再次当选。该 Follower 在截断日志时被杀。
      guarantee: *dledger-zh

- id: early-master
  title: A DLedger broker that is elected at its start gives out used offsets
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A broker is elected just after its start, and gets a send before it has become master.
    guarantee: *dledger
    status: UNREPORTED
  releases: {since: 5.2.0, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures:
    stores: [reused-offset]
    runs:
      - anomalies: [unreadable]
        message: SHADOWED
        trace: &elected-at-start Begin handling broker role change term=\d+ role=LEADER currStoreRole=A?SYNC_MASTER
        fault: {effects: [ends-process], hits: BROKER, sinceSeconds: 0}
      - anomalies: [torn-batch] # its missing messages are a failure of their own
        beside: inconsistent-offset
        most: 2
        trace: *elected-at-start
        fault: {effects: [ends-process], hits: BROKER, sinceSeconds: 0}
      - anomalies: [never-asked] # a half message got the used offset
        match: [{observed: only-in-log}]
        beside: damaged-store
        most: 2
        trace: *elected-at-start
        fault: {effects: [ends-process], hits: BROKER, sinceSeconds: 0}
  remedy:
    text: No remedy is known.
  analysis:
    effect: The first messages after a restart are acknowledged at the offsets of older messages. No broker ever serves them.
    cause: "`DLedgerRoleChangeHandler` waits until the log is dispatched, and only then calls `recoverTopicQueueTable` and makes the broker a master. But a broker that is elected before it has handled any other change of role still has the `brokerRole` of its file, so it takes sends during that wait. It takes their offsets from queues that its recovery has cut (see `short-queues`), and `ConsumeQueue` later skips them as repeated. A clean restart is enough: `recoverTopicQueueTable` (line 90 in 5.5.1) forgets the offset of a send that is not yet dispatched, and the next send gets it again."
    seen: Seen in four runs. One clean restart cost the first message of a batch, and another a half message. Eight clean restarts in one run cost a plain and a delayed message; Ordeal called these "New". After a power loss, the wait took 7 s, and 21 messages were never served. The specification below has that event, but did not meet the defect in four tries.
    run:
      system: rocketmq:5.5.1
      cluster: {topology: dledger, flush: async, nameServers: 1}
      load: {workload: durability, timeMillis: 120000}
      faults: {requests: ["power-loss:all"]}
    diagram: |
      Note over Leader: elected, queues still short
      Producer->>Leader: send
      Leader->>Producer: SEND_OK, with a used offset
      Leader-xConsumer: the older message keeps the offset
    chinese:
      title: 启动时即当选的 DLedger Broker 分配已用过的位点
      effect: 重启后最初的消息以旧消息的位点得到确认，任何 Broker 都不会返回它们。
      cause: "`DLedgerRoleChangeHandler` 等待日志分发完毕，然后才调用 `recoverTopicQueueTable` 并把 Broker 切换为 Master。但尚未处理过其他角色变更就当选的 Broker 仍使用配置文件中的 `brokerRole`，因此在等待期间就接受发送。位点取自恢复时被截断的队列（见 `short-queues`），随后 `ConsumeQueue` 把这些消息当作重复项跳过。正常重启也足以触发：`recoverTopicQueueTable`（5.5.1 第 90 行）会忘记尚未分发的消息的位点，下一次发送将再次得到该位点。"
      seen: 在四次运行中出现。一次正常重启使一个批次的第一条消息无法读取，另一次使一条半消息无法读取。一次运行中的八次正常重启使一条普通消息和一条延迟消息无法读取，Ordeal 将其标为“New”。一次断电之后，等待持续 7 秒，21 条消息始终无法读取。下面的运行规格包含该事件，但四次尝试均未遇到该缺陷。
      remedy: 尚无已知对策。
      needs: Broker 刚启动就当选，并在成为 Master 之前收到发送请求。
      guarantee: *dledger-zh

- id: other-queues
  title: A restarted leader serves messages of other queues
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: The leader is killed under load, and starts again.
    guarantee: *dledger
    status: UNREPORTED
    upstream: "It came with #7599, the fix of #7355. #6609 was the same mistake in controller mode, and is fixed."
  releases: {since: 5.2.0, seen: [5.5.0, 5.5.1]}
  configuration: {topologies: [dledger], losesTo: [KILL_ONE]}
  signatures:
    stores: [wrong-entry]
    runs:
      - anomalies: [divergence, inconsistent-offset, unexpected, skipped-by-tag]
        match: [{misplaced: true}]
        fault: {effects: [ends-process], hits: LEADER, lasts: true}
      - anomalies: [skipped-by-tag, not-found] # a stale entry has another tag, and ends a search by time
        beside: divergence
        fault: {effects: [ends-process], hits: LEADER, sinceSeconds: 0, lasts: true, onNode: true}
      - anomalies: [poll-skip] # dispatching resumes behind the dropped tail, inside a new record
        beside: divergence
        trace: '\[BUG]dispatch message to consume queue error'
        fault: {effects: [ends-process], hits: BROKER, sinceSeconds: 0, lasts: true}
      - anomalies: [divergence, unexpected] # a stale entry has another size, and cuts off a record's end
        beside: divergence
        match: [{damaged: 'UNIQ_KEY|KEYS|TAGS|ordeal_\w+'}]
        trace: this is usually happened on the old leader
        most: 4
        fault: {effects: [ends-process], hits: LEADER, sinceSeconds: 0, lasts: true}
      - anomalies: [garbled-answer] # a stale entry points into the middle of another record
        trace: this is usually happened on the old leader
        fault: {effects: [ends-process], hits: BROKER, lasts: true, onNode: true}
      - anomalies: [divergence] # the stale entries take the place of later messages
        match: [{observed: absent}, {observed: short-queue}]
        trace: this is usually happened on the old leader
        fault: {effects: [ends-process], hits: BROKER, sinceSeconds: 0, lasts: true, onNode: true}
      - anomalies: [damaged-store]
        match: [{store: wrong-entry}]
        trace: this is usually happened on the old leader
      - anomalies: [damaged-store] # as for poll-skip
        match: [{store: hidden-message}, {store: moved-message}]
        beside: divergence
        trace: '\[BUG]dispatch message to consume queue error'
  remedy:
    text: The only known remedy is a release older than 5.2.0.
    trial: Release 5.1.0 passed the same test.
  analysis:
    effect: After a kill, some offsets return another queue's message, or none.
    cause: |-
      A leader under load usually has some entries that no follower has yet. While it runs, it puts only committed entries into its consume queues. After a kill, `DLedgerCommitLog.dledgerRecoverAbnormally` puts every entry of the log into the queues, committed or not (line 362 in 5.5.1).

      The broker then joins the new leader. DLedger truncates the uncommitted entries and writes other messages at their positions, but nothing truncates the queues. The stale queue entries now point to those other messages, and occupy the offsets of acknowledged messages. Consumers see this when they read from that broker, at the latest when it leads again.
    seen: Seen in 5 of 6 runs of 5.5.0, and in runs of 5.5.1.
    simulated: true
    run:
      system: rocketmq:5.5.0
      cluster: {topology: dledger, flush: sync}
      load: {workload: durability, timeMillis: 30000, rate: 500}
      faults: {requests: ["kill:leader"]}
    repair: "During the recovery, dispatch only the entries below DLedger's committed position. The broker dispatches the other entries later, if they are committed. We tried this change in one run that killed a leader with uncommitted entries. The former leader truncated its log, and the run passed: all three brokers served the same 916 acknowledged messages. The finding's own command passed too, in one run."
    diagram: |
      Log->>Queue: entry for uncommitted A
      Note over Log: A is truncated, B takes its place
      Queue->>Consumer: B, of another queue
    chinese:
      title: 重启后的 Leader 返回其他队列的消息
      effect: 进程被杀后，某些位点返回其他队列的消息，或什么也不返回。
      cause: |-
        负载下的 Leader 通常有一些尚未复制给任何 Follower 的条目。运行期间，它只把已提交的条目放入消费队列。进程被杀后，`DLedgerCommitLog.dledgerRecoverAbnormally` 却把日志中的所有条目都放入队列，不论是否已提交（5.5.1 的第 362 行）。

        该 Broker 随后跟随新 Leader。DLedger 截断未提交的条目，并在相同位置写入其他消息，但队列没有被截断。过期的队列条目于是指向这些消息，并占据了已确认消息的位点。消费者从该 Broker 读取时就会遇到，最迟在它再次成为 Leader 时。
      seen: 5.5.0 的 6 次运行中出现 5 次，5.5.1 上也出现过。
      remedy: 除使用 5.2.0 之前的版本外，尚无已知对策。
      trial: 5.1.0 通过了测试。
      needs: Leader 在负载下被杀后重新启动。
      guarantee: *dledger-zh
      upstream: "由 #7355 的修复 #7599 引入。#6609 是 Controller 模式下的同类错误，已经修复。"
      repair: 恢复时只分发 DLedger 已提交位置之前的条目；其余条目若之后被提交，Broker 自会分发。我们用一次运行试验了该修改：杀掉带有未提交条目的 Leader。原 Leader 截断了日志，运行通过：三个 Broker 返回的 916 条已确认消息完全一致。该发现自己的命令也通过了一次运行。

- id: short-queues
  title: A killed DLedger broker hides its newest messages
  assessment:
    harm: UNDELIVERED
    likelihood: COMMON
    needs: A broker is killed, and starts again.
    guarantee: *dledger
    status: REPORTED
    upstream: "It came with #7599. #9084 (2024) names the wrong sum, and was closed as stale. In 5.2.0, #8032 ends the recovery before this sum matters."
  releases: {since: 5.3.0, seen: [5.5.1]}
  configuration: {topologies: [dledger], losesTo: [KILL_ONE]}
  signatures:
    stores: [hidden-message, moved-message, reused-offset]
    runs:
      - anomalies: [divergence]
        beside: gone-after-restart
        match: [{observed: short-queue}]
        trace: dledger maxPhyOffsetOfConsumeQueue
      - anomalies: [gone-after-restart]
        message: NEWEST
        mostPercent: 35 # 48 bytes are cut for each entry, and no entry has less than 139
        match: [{observed: absent}]
        trace: dledger maxPhyOffsetOfConsumeQueue
      # Under load, later entries follow the cut, and a master gives the offsets out again.
      - anomalies: [unreadable, offset-gap, inconsistent-offset, nonmonotonic-offset, divergence, poll-skip, nonmonotonic-poll]
        beside: offset-gap
        mostPercent: 35
        trace: dledger maxPhyOffsetOfConsumeQueue
        fault: {effects: [ends-process], hits: BROKER, lasts: true}
      - anomalies: [never-delivered, skipped] # only what the queues had before the kill
        check: deliveries
        beside: offset-gap
        trace: dledger maxPhyOffsetOfConsumeQueue
        fault: {effects: [ends-process], hits: BROKER}
      - anomalies: [damaged-store]
        match: [{store: hidden-message}, {store: moved-message}, {store: reused-offset}]
        trace: dledger maxPhyOffsetOfConsumeQueue
  remedy:
    text: Set recheckReputOffsetFromCq=true.
    properties: {recheckReputOffsetFromCq: "true"}
    prevents: true
    trial: With it, one run passed.
  analysis:
    effect: After a kill, the queues lack the newest messages of the log, even on the leader. If the load goes on, the queues have gaps, and the leader gives their offsets to new messages.
    cause: |-
      After an unclean stop, `DLedgerCommitLog.dledgerRecoverAbnormally` reads the last files of the log, and adds up sizes to find the log's end. It adds the size of each message (line 356 in 5.5.1), but DLedger stores a header of 48 bytes before each message. So the computed end is too low by 48 bytes for each message in the last file.

      If the synced part of the consume queues reaches beyond that position, the broker truncates the queues there. It then resumes dispatching at DLedger's committed position, which is further on. The messages between the two positions stay in the log, but no queue points to them.
    seen: Seen in 2 runs; in the first, two brokers each hid 79 messages. Seen under load in a default run that killed all brokers.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: dledger, nameServers: 1, properties: {flushConsumeQueueThoroughInterval: "1000"}}
      load: {workload: durability, timeMillis: 10000, clients: 1}
      faults: {requests: [], recoveryMillis: 20000}
    repair: "Add `getBufferSize()`, which includes the header, in place of `getMsgSize()`, as #9084 proposes. With this change, the finding's command passed in one run: all three brokers served all 1,383 messages after their restart."
    diagram: |
      Note over Log: killed, counts its length too short
      Log->>Queue: cut the newest entries
      Queue-xConsumer: messages missing
    chinese:
      title: 被杀的 DLedger Broker 隐藏最新的消息
      effect: 进程被杀后，队列缺少日志中最新的消息，Leader 也不例外。如果负载继续，队列会出现空洞，Leader 还会把这些位点分配给新消息。
      cause: |-
        非正常停止后，`DLedgerCommitLog.dledgerRecoverAbnormally` 读取日志的最后几个文件，并累加长度以确定日志末尾。它累加的是每条消息的长度（5.5.1 的第 356 行），但 DLedger 在每条消息之前还存有 48 字节的头部。因此，最后一个文件中每有一条消息，算出的末尾就少 48 字节。

        如果消费队列已刷盘的部分超过该位置，Broker 就在该处截断队列，随后却从更靠后的 DLedger 已提交位置继续分发。两个位置之间的消息仍在日志中，但没有任何队列指向它们。
      seen: 出现于 2 次运行；第一次有两个 Broker 各隐藏了 79 条消息。在一次杀死所有 Broker 的默认运行中，也在负载下出现。
      remedy: 设置 recheckReputOffsetFromCq=true。
      trial: 设置后，一次运行通过。
      needs: Broker 被杀后重新启动。
      guarantee: *dledger-zh
      upstream: "由 #7599 引入。#9084（2024 年）指出了该计算错误，但因长期无人处理而被关闭。"
      repair: "按 #9084 的建议，累加包含头部的 `getBufferSize()`，而不是 `getMsgSize()`。这样修改后，该发现的命令运行一次并通过：重启后，三个 Broker 都能返回全部 1,383 条消息。"

- id: stale-queue-entries
  title: Entries of a queue outlive their messages
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: A power loss when a queue entry is on the disk and its message is not.
    guarantee: *dledger
    status: UNREPORTED
  releases: {since: 5.5.0, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures:
    stores: [wrong-entry]
    images:
      - anomalies: [not-serving]
        lacks: ['page:commit-log']
        match: {observed: absent}
      - anomalies: [damaged-store]
        match: {store: wrong-entry}
  remedy:
    text: No remedy is known.
  analysis:
    effect: A power loss destroys the newest messages of the log, but not their queue entries. These entries later point to other messages.
    cause: "`DefaultMessageStore.recover` passes the checkpoint's position, not the queues' end, so nothing cuts the queues."
    seen: Seen in explorations.
    command: ordeal explore --system rocketmq:5.5.1 --topology dledger --flush sync --time 600s --seed 1
    diagram: |
      Log->>Queue: entry for A
      Note over Log: power loss takes A, B takes its place
      Queue->>Consumer: B, at the offset of A
    chinese:
      title: 队列条目比其消息存活得更久
      effect: 断电使日志尾部丢失，但对应的队列条目仍在。它们随后指向其他消息。
      cause: "`DefaultMessageStore.recover` 传入的是检查点位置而不是队列末尾，因此队列没有被截断。"
      seen: 在探索中出现。
      remedy: 尚无已知对策。
      needs: 队列条目已落盘而消息尚未落盘时断电。
      guarantee: *dledger-zh

- id: revived-queue-entries
  title: A restart revives truncated entries of a queue
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A fail-over, and soon afterwards a restart of the former master. A power loss that leaves queues ahead of the log acts like the fail-over.
    guarantee: *at-least-once
    status: REPORTED
    upstream: "#495 very likely has the same cause. It is from 2018, before controller mode existed."
  releases: {since: 5.0.0, seen: [5.5.1]}
  configuration: {topologies: [single, async-master, sync-master, controller]}
  signatures:
    stores: [wrong-entry]
    runs:
      - anomalies: [divergence, inconsistent-offset, unexpected]
        match: [{misplaced: true}, {anomaly: divergence, observed: absent}]
        trace: Build consume queue repeatedly
        fault: {effects: [ends-process], hits: FAIL_OVER, lasts: true}
      - anomalies: [garbled-answer] # a revived entry points into the middle of another record
        beside: damaged-store
        trace: 'AutoSwitchHAClient - truncate dirty files to \d+'
        fault: {effects: [ends-process, deposes-leader, cuts-network, silences], hits: FAIL_OVER, lasts: true, onNode: true}
      - anomalies: [damaged-store] # a truncation leaves the entries of earlier messages alone
        match: [{store: wrong-entry}]
        trace: '(?:AutoSwitchHAClient - truncate dirty files to |main - maxPhyOffsetOfConsumeQueue\((\d+)\) >= processOffset\((?!\1\)))(?<position>\d{1,18})'
        fault: {effects: [ends-process, deposes-leader, cuts-network, silences], hits: FAIL_OVER, lasts: true}
    images:
      - anomalies: [damaged-store]
        lacks: ['page:commit-log']
        match: {store: wrong-entry}
  remedy:
    text: No remedy is known. Avoid restarting a former master soon after a fail-over.
  analysis:
    effect: A broker truncates its log and is later restarted, even cleanly. It then never serves some new messages.
    cause: "`ConsumeQueue.truncateDirtyLogicFiles` does not erase entries, and `recover` reads them again. They take the place of new entries."
    seen: One run had 30 such messages. Apache's store class alone revives them too.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: controller, flush: sync, properties: {allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {workload: durability, timeMillis: 21000, rate: 100, clients: 2}
      faults:
        script:
          rounds:
            - [{fault: "kill:leader", durationMillis: 2000, until: fail-over}]
            - [{fault: "partition:leader-site", durationMillis: long, until: fail-over}]
            - [{fault: "rolling-restart:all"}]
    diagram: |
      Log->>Queue: entry for A
      Note over Log,Queue: truncated, but the bytes stay
      Note over Queue: restart, the entry is back
      Log-xQueue: entry for B, refused
    chinese:
      title: 重启使已截断的队列条目复活
      effect: Broker 截断日志后再被重启（即使是正常重启），此后永远不提供某些新消息。
      cause: "`ConsumeQueue.truncateDirtyLogicFiles` 不擦除条目，`recover` 又把它们读回来，占据了新条目的位置。"
      seen: 一次运行中有 30 条这样的消息。单独使用 Apache 的存储类也会使条目复活。
      remedy: 尚无已知对策。避免在故障切换后不久重启原 Master。
      needs: 故障切换之后不久，原 Master 重启。使队列超前于日志的断电与故障切换效果相同。
      guarantee: *at-least-once-zh
      upstream: "#495 很可能是同一原因。它提交于 2018 年，当时还没有 Controller 模式。"

- id: epoch-file
  title: A new broker does not start after a power loss
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A power loss within 30 s after a broker first joins its group.
    status: UNREPORTED
  releases: {since: 5.0.0, seen: [5.5.0, 5.5.1]}
  configuration: {topologies: [controller]}
  signatures:
    stores: [broken-epochs]
    runs:
      - anomalies: []
        log: (?s)NumberFormatException.*CheckpointFile\.read
        fault: {effects: [drops-unsynced, reboots-when-healed], hits: BROKER}
      - anomalies: [damaged-store]
        match: [{store: broken-epochs}]
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true, onNode: true}
    images:
      - anomalies: [does-not-start]
        lacks: ['page:epoch', 'metadata:epoch']
        match: {log: NumberFormatException}
        emptyFile: epochFileCheckpoint
  remedy:
    text: Run sync on a broker's machine after it has joined.
    trial: Brokers then restarted in 6 of 6 runs.
  analysis:
    effect: A power loss within 30 s of joining leaves `epochFileCheckpoint` empty. Every start then fails.
    cause: "`CheckpointFile` does not sync, and cannot read an empty file."
    seen: Seen in 6 of 6 runs, only in such young clusters. An exploration shows that a kill just after the file is created does the same.
    run:
      system: rocketmq:5.5.1
      cluster: {topology: controller, flush: sync, nameServers: 1}
      load: {workload: durability, timeMillis: 6000, rate: 50, clients: 1}
      faults: {requests: ["power-loss:all"], recoveryMillis: 20000}
    diagram: |
      Broker->>Disk: write the epoch, no sync
      Note over Broker,Disk: power loss
      Disk-xBroker: empty file, exception
    chinese:
      title: 新加入的 Broker 断电后无法启动
      effect: 加入后 30 秒内断电会使 `epochFileCheckpoint` 为空。此后每次启动都失败。
      cause: "`CheckpointFile` 不刷盘，也无法读取空文件。"
      seen: 6 次运行全部出现，仅见于这样的新集群。一次探索表明，刚创建该文件时进程被杀也有同样后果。
      remedy: Broker 加入后，在其机器上执行 sync。
      trial: 此后 6 次运行中 Broker 都能重启。
      needs: Broker 首次加入其所在组后 30 秒内断电。

- id: empty-dledger-file
  title: An empty file keeps a DLedger broker from starting
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A crash at the moment when DLedger creates a file.
    status: UNREPORTED
    upstream: "#6904 was the same defect in RocketMQ's own files, and is fixed."
  releases: {since: 4.5.0, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures:
    stores: [empty-file]
    images:
      - anomalies: [does-not-start]
        lacks: ['metadata:commit-log']
        match: {exitCode: 255}
        emptyFile: dledger-\w+/(data|index)/\d+
  remedy:
    text: Delete the empty file in DLedger's folder data or index.
    trial: One such store then kept everything.
  analysis:
    effect: A crash, even a kill, between creating and sizing a log file stops every later start.
    cause: DLedger's `MmapFileList` refuses the file, and `DLedgerMmapFileStore.load` exits.
    seen: Seen in one exploration.
    command: ordeal explore --system rocketmq:5.5.1 --topology dledger --flush sync --time 600s --seed 1
    diagram: |
      Broker->>Disk: create a file
      Note over Broker: crash before sizing it
      Disk-xBroker: length 0, exit
    chinese:
      title: 空文件使 DLedger Broker 无法启动
      effect: 在创建日志文件与设置其大小之间崩溃（即使只是进程被杀），此后每次启动都会失败。
      cause: DLedger 的 `MmapFileList` 拒绝该文件，`DLedgerMmapFileStore.load` 随即退出进程。
      seen: 在一次探索中出现。
      remedy: 删除 DLedger 的 data 或 index 目录中的空文件。
      trial: 一个这样的存储随后保住了全部数据。
      needs: 恰在 DLedger 创建文件时崩溃。
      upstream: "#6904 是 RocketMQ 自身文件中的同一缺陷，已经修复。"

- id: deleted-group
  title: A deleted consumer group comes back at once
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: "No fault: a consumer group is deleted."
    status: FIXED
  releases: {since: 5.5.0, repaired: 5.5.1, seen: [5.5.0]}
  configuration: {}
  signatures:
    runs:
      - anomalies: [resurrected]
        match: [{metadata: group}]
  remedy:
    text: Upgrade to 5.5.1, or set autoCreateSubscriptionGroup=false.
    properties: {autoCreateSubscriptionGroup: "false"}
    prevents: true
    trial: Each passed one run.
  analysis:
    effect: The request that deletes a group creates it again.
    cause: "`LiteMetadataUtil.isLiteGroupType` uses a lookup that creates missing groups."
    seen: Seen in 4 of 4 runs.
    simulated: true
    run:
      system: rocketmq:5.5.0
      cluster: {topology: single}
      load: {workload: churn, timeMillis: 8000, rate: 100, clients: 1}
      faults: {requests: []}
    diagram: |
      Admin->>Broker: delete a group
      Note over Broker: deletes, looks up, creates
      Broker->>Admin: success
    chinese:
      title: 已删除的消费组立即重现
      effect: 删除消费组的请求又把它创建了出来。
      cause: "`LiteMetadataUtil.isLiteGroupType` 使用的查找会自动创建不存在的消费组。"
      seen: 4 次运行全部出现。
      remedy: 升级到 5.5.1，或设置 autoCreateSubscriptionGroup=false。
      trial: 两者各通过一次运行。
      needs: 无需故障：删除一个消费组即可。

- id: vanished-topic
  title: A new topic vanishes at a fail-over
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A fail-over within seconds after a topic or group was created or deleted.
    guarantee: *at-least-once
    status: REPORTED
    upstream: "#9984 reports topics that vanish in controller mode. We are not sure that its cause is the same."
  releases: {since: 4.5.0, seen: [5.1.0, 5.5.0, 5.5.1]}
  configuration: {topologies: [dledger, controller]}
  signatures:
    stores: [missing-topic]
    runs:
      - anomalies: [vanished, resurrected]
        fault: {effects: [ends-process, deposes-leader, cuts-network, silences], hits: FAIL_OVER, sinceSeconds: 30}
      - anomalies: [vanished, resurrected] # the NameServer still named a deposed leader
        message: ON_FORMER_LEADER
        fault: {effects: [ends-process, deposes-leader, cuts-network, silences], hits: LEADER, lasts: true, withinSeconds: 60}
  remedy:
    text: No remedy is known. Check every broker's topics.json before using a new topic.
  analysis:
    effect: Topics and groups that were created in the last 12 s are gone, and their messages are unreadable. Topics and groups that were deleted in that time come back.
    cause: "`SlaveSynchronize` polls the leader's list, and takes even an older one. After an election, a DLedger follower may poll nothing for 30 s, until it registers again. A deposed leader also acknowledges changes while a NameServer still names it as the master, because `AdminBrokerProcessor` does not check the role. Nobody copies these changes."
    seen: Seen in 3 of 3 runs.
    simulated: true
    run:
      system: rocketmq:5.5.0
      cluster: {topology: controller, nameServers: 1, properties: {allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {workload: churn, timeMillis: 20000, rate: 100, clients: 1}
      faults: {requests: ["kill:leader"]}
    diagram: |
      Admin->>Master: create a topic
      Note over Master: killed, returns as a slave
      Slave->>Master: I am master, take my older list
    chinese:
      title: 新 Topic 在故障切换时消失
      effect: 最近 12 秒内创建的 Topic 和消费组消失，其消息无法读取；已删除的会重现。
      cause: "`SlaveSynchronize` 轮询 Leader 的列表，即使更旧也会采用。选举之后，DLedger Follower 在再次注册之前最多 30 秒不会轮询。只要 NameServer 仍把已降级的 Leader 当作 Master，它也会确认变更，因为 `AdminBrokerProcessor` 不检查角色。这些变更不会被复制。"
      seen: 3 次运行全部出现。
      remedy: 尚无已知对策。使用新 Topic 之前，请检查每个 Broker 的 topics.json。
      needs: 创建或删除 Topic、消费组之后数秒内发生故障切换。
      guarantee: *at-least-once-zh
      upstream: "#9984 报告了 Controller 模式下 Topic 消失。我们不能确定原因相同。"

- id: delivered-unsynced
  title: A message is delivered before any disk has it
  assessment:
    harm: WRONG
    likelihood: OCCASIONAL
    needs: A power loss of all brokers that have the message.
    status: REPORTED
    upstream: "#2830 and #8239 report it. The fix of #8239 leaves controller mode out."
  releases: {since: 4.9.7, orEarlier: true, seen: [4.9.7, 5.5.0, 5.5.1]}
  configuration: {topologies: [single, async-master, sync-master, controller], flush: sync, repaired: {single: 5.3.0, async-master: 5.3.0, sync-master: 5.3.0}}
  signatures:
    runs:
      - anomalies: [consumed-then-lost]
        fault: {effects: [drops-unsynced], hits: LEADER, sinceSeconds: 10}
      - anomalies: [inconsistent-offset, truncated]
        beside: consumed-then-lost
        fault: {effects: [drops-unsynced], hits: LEADER, sinceSeconds: 10}
      - anomalies: [inconsistent-offset] # the broker writes a committed or due message again
        message: HELD
        most: 3
        fault: {effects: [drops-unsynced], hits: LEADER, sinceSeconds: 0}
  remedy:
    text: No remedy is known. Consumers must tolerate a message whose send failed.
  analysis:
    effect: Consumers get an unacknowledged message, which a power loss then erases. A committed or delayed message comes again, but at another offset.
    cause: In controller mode, `CommitLog.getConfirmOffset` ignores the synced position. Before 5.3.0 (apache/rocketmq#8239), the other modes ignored it too.
    seen: Seen in 4 of 6 runs.
    simulated: true
    run:
      system: rocketmq:5.5.0
      cluster: {topology: controller, flush: sync, nameServers: 1, properties: {allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {workload: durability, timeMillis: 12000, rate: 100, clients: 1}
      faults: {requests: ["power-loss:all@setup=durable"]}
    diagram: |
      Producer->>Master: send
      Master->>Consumer: message, not synced
      Note over Master: power loss, message gone
    chinese:
      title: 消息在落盘之前就被投递
      effect: 消费者收到一条尚未确认的消息，随后断电将其抹去。已提交的事务消息或延迟消息会再次到达，但位点不同。
      cause: 在 Controller 模式下，`CommitLog.getConfirmOffset` 不考虑已刷盘的位置。在 5.3.0（apache/rocketmq#8239）之前，其他模式也是如此。
      seen: 6 次运行中出现 4 次。
      remedy: 尚无已知对策。消费者必须能容忍发送失败的消息。
      needs: 拥有该消息的 Broker 全部断电。
      upstream: "#2830 和 #8239 报告了该问题。#8239 的修复不包括 Controller 模式。"

- id: unflushed-queue-file
  title: The checkpoint covers a queue file that was not synced
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A power loss just after a queue and the commit log have both begun a new file.
    guarantee: *crash
    status: UNREPORTED
    upstream: "#678 describes another way in which the checkpoint gets ahead of the queues."
  releases: {since: 4.9.7, orEarlier: true, seen: [5.5.1]}
  configuration: {unless: {storeType: defaultRocksDB}}
  signatures:
    stores: [hidden-message, moved-message, reused-offset]
    images:
      - anomalies: [lost]
        lacks: ['page:queue']
        file: consumequeue/.+
        damage: [skipped-by-flush]
  remedy:
    text: No remedy is known. With the default file sizes it is rare.
  analysis:
    effect: After a power loss, acknowledged messages are in the commit log and in no queue, also with SYNC_FLUSH. The queue and then the commit log must both have begun a new file just before a checkpoint.
    cause: "`FlushConsumeQueueService` calls `doFlush(1)`, which syncs at most one file of each queue and then advances the checkpoint over all entries. Recovery starts behind the entries of the new file."
    seen: Seen in two explorations, with small files; it depends on the timing of the recorded load. Also seen in one run with controllers, where a slave left 9 timers out of their queue. Runs have no signature for it, so it is "New" there.
    command: ordeal explore --system rocketmq:5.5.1 --flush sync --time 10s --seed 1
    diagram: |
      Broker->>Queue: entries, into a new file
      Broker->>Queue: sync the old file only
      Broker->>Checkpoint: all entries are durable
      Note over Broker,Checkpoint: power loss, entries gone
    chinese:
      title: 检查点覆盖了尚未刷盘的队列文件
      effect: 断电后，已确认的消息仍在 CommitLog 中，却不在任何队列里，SYNC_FLUSH 也不例外。前提是队列和 CommitLog 恰好在检查点之前先后切换到新文件。
      cause: "`FlushConsumeQueueService` 调用 `doFlush(1)`，每个队列最多只刷一个文件，随后却把检查点推进到所有条目之后。恢复从新文件的条目之后开始。"
      seen: 在两次使用小文件的探索中出现；是否出现取决于所录负载的时序。也在一次 Controller 模式的运行中出现，一个 Slave 的队列缺少 9 条定时消息。运行没有针对它的特征规则，因此在运行中显示为 "New"。
      remedy: 尚无已知对策。文件越大，切换越少。
      needs: 队列和 CommitLog 都刚切换到新文件就断电。
      guarantee: *crash-zh
      upstream: "#678 描述了检查点越过队列的另一种方式。"

- id: torn-message
  title: A torn message is served without its properties
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: A power loss when a message's body is on the disk and its properties are not.
    status: REPORTED
    upstream: "#7437 added the checksum of the remedy, which is off by default."
  releases: {since: 4.1.0, orEarlier: true, seen: [5.5.0, 5.5.1]}
  configuration: {}
  signatures:
    stores: [torn-message]
    runs:
      - anomalies: [unexpected]
        match: [{damaged: 'UNIQ_KEY|KEYS|TAGS|flag|ordeal_\w+'}]
        fault: {effects: [drops-unsynced], hits: BROKER, sinceSeconds: 30}
      - anomalies: [damaged-store]
        match: [{store: torn-message}]
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true}
    images:
      - anomalies: [unexpected]
        lacks: ['page:commit-log']
        match: {damaged: keys|properties}
      - anomalies: [damaged-store]
        match: {store: torn-message}
  remedy:
    text: From 5.2.0, set enabledAppendPropCRC=true. Add forceVerifyPropCRC=true only after all older messages have expired, or a recovery cuts the log at them.
    properties: {enabledAppendPropCRC: "true", forceVerifyPropCRC: "true"}
    trial: One exploration was free of it.
  analysis:
    effect: After a power loss, an unacknowledged message has zeros for its tag, keys or properties.
    cause: The checksum covers only the body.
    seen: Seen in explorations.
    command: ordeal explore --system rocketmq:5.5.1 --flush sync --time 600s --seed 1
    diagram: |
      Broker->>Disk: header and body
      Broker-xDisk: properties, on the next page
      Disk->>Consumer: valid checksum, no properties
    chinese:
      title: 被撕裂的消息在缺少属性的情况下被投递
      effect: 断电后，一条未确认消息的 Tag、Key 或属性变为零。
      cause: 校验和只覆盖消息体。
      seen: 在探索中出现。
      remedy: 从 5.2.0 起，设置 enabledAppendPropCRC=true。等所有旧消息过期后再加上 forceVerifyPropCRC=true，否则恢复时会在旧消息处截断日志。
      trial: 一次探索中未再出现。
      needs: 消息体已落盘而属性尚未落盘时断电。
      upstream: "#7437 加入了对策中的校验和，但默认关闭。"

- id: dledger-torn-body
  title: DLedger mode serves a message whose body fails its checksum
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: A power loss when only some pages of a large message are on the disk.
    guarantee: *dledger
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger]}
  signatures:
    stores: [broken-log]
    runs:
      - anomalies: [damaged-store]
        match: [{store: broken-log}]
        fault: {effects: [drops-unsynced, fails-syncs], hits: BROKER, lasts: true}
    images:
      - anomalies: [unexpected]
        lacks: ['page:commit-log']
        file: dledger-\w+/data/\d+
        match: {damaged: body|keys|properties}
      - anomalies: [damaged-store]
        match: {store: broken-log}
  remedy:
    text: No remedy is known. A consumer can verify a checksum of its own.
  analysis:
    effect: After a power loss, a message is served with a page of zeros in its body.
    cause: "`DLedgerMmapFileStore.recover` verifies no checksum. `DLedgerCommitLog.dledgerRecoverAbnormally` does, but truncates only the queues, and the entry is dispatched again."
    seen: Seen in an exploration of one member.
    command: ordeal explore --system rocketmq:5.5.1 --topology dledger --time 10s
    diagram: |
      Broker->>Disk: first and last page of a message
      Broker-xDisk: the page between them
      Disk->>Consumer: a body with zeros
    chinese:
      title: DLedger 模式会投递消息体校验失败的消息
      effect: 断电后，投递的消息体中有一整页变为零。
      cause: "`DLedgerMmapFileStore.recover` 不校验校验和。`DLedgerCommitLog.dledgerRecoverAbnormally` 会校验，但只截断队列，该条目随后被再次分发。"
      seen: 在对单个成员的一次探索中出现。
      remedy: 尚无已知对策。消费者可以校验自己的校验和。
      needs: 大消息只有部分页落盘时断电。
      guarantee: *dledger-zh

- id: lagging-master
  title: A master does not yet serve what its follower has served
  assessment:
    harm: MINOR
    likelihood: OCCASIONAL
    needs: The master's disk is slow, and a client reads from a follower and then from the master.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger, controller, sync-master, async-master]}
  signatures:
    runs:
      - anomalies: [stale-read, end-offset-regression, not-linearizable]
        match: [{observed: behind-follower}]
  remedy:
    text: No remedy is known.
  analysis:
    effect: A client has read a message from a follower. The master acknowledges later sends, and still says that the queue ends before that message.
    cause: |-
      `asyncPutMessage` acknowledges a send when the commit log has it. Reads and the end of a queue come from the consume queue, which one background thread of each broker builds (`ReputMessageService.doReput`). No send and no read waits for that thread, and no follower waits for its master's thread. The master serves the messages once it has caught up. For the harm to a push consumer, see [`moved-offset`](#moved-offset).
    seen: Seen in two runs in DLedger mode with slaveReadEnable=true, while the master's disk was slow (`disk-link`). A former master, reached by an old route, served offset 90; then the master named 76 as the end.
    diagram: |
      Client->>Follower: read 90
      Follower->>Client: the message
      Master->>Client: SEND_OK for a later send
      Client->>Master: end of the queue?
      Master->>Client: 76
    chinese:
      title: Follower 已提供的消息，Master 尚不能提供
      effect: 客户端已从 Follower 读到某条消息。Master 确认了之后的发送，却仍回答队列在该消息之前结束。
      cause: |-
        消息写入 CommitLog 后，`asyncPutMessage` 即确认发送。读取和队列末尾则来自 ConsumeQueue，它由每个 Broker 的一个后台线程构建（`ReputMessageService.doReput`）。发送和读取都不等待该线程，Follower 也不等待 Master 的线程。Master 追上之后就会提供这些消息。对 Push 消费者的危害见 [`moved-offset`](#moved-offset)。
      seen: 在 DLedger 模式、slaveReadEnable=true 的两次运行中出现，当时 Master 的磁盘很慢（`disk-link`）。客户端经旧路由从原 Master 读到位点 90，随后 Master 回答末尾为 76。
      remedy: 尚无已知对策。
      needs: Master 的磁盘很慢，且客户端先从 Follower 读取，再从 Master 读取。

- id: forgotten-keys
  title: A kill takes older messages out of the index of keys
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: A kill of a broker whose commit log has several files.
    status: REPORTED
    upstream: "#3868 (2022) and #8007 report this cause. Both were closed as stale, and so was the fix #8018."
  releases: {since: 4.1.0, orEarlier: true, seen: [5.5.1]}
  configuration: {unless: {indexFileReadEnable: "false"}}
  signatures:
    runs:
      - anomalies: [not-found-by-key]
        fault: {effects: [ends-process], hits: BROKER, onNode: true}
    images:
      # Until the checkpoint has the time of a full index file, that file counts as unfinished too.
      - anomalies: [not-found-by-key]
        lacks: ['page:checkpoint']
  remedy:
    text: Set messageIndexSafe=true.
    properties: {messageIndexSafe: "true"}
    prevents: true
    trial: It helped in one exploration.
  analysis:
    effect: After an unclean stop, queries by key find only the newest messages.
    cause: "`IndexService.load` deletes every index file that is newer than the checkpoint says, and recovery indexes only the end of the log again."
    seen: Seen in explorations. In a run on Apache RocketMQ, the judge waives keys that a crash removed from the index, since the documentation does not guarantee them.
    command: ordeal explore --system rocketmq:5.5.1 --flush sync --time 600s --seed 1
    diagram: |
      Note over Broker: killed, starts again
      Broker->>Index: delete the unfinished file
      Broker->>Index: add only the newest keys
    chinese:
      title: 进程被杀后，较早的消息从 Key 索引中消失
      effect: 非正常停止后，按 Key 查询只能找到最新的消息。
      cause: "`IndexService.load` 删除所有比检查点记录更新的索引文件，而恢复只为日志末尾重建索引。"
      seen: 在探索中出现。对 Apache RocketMQ 的运行会豁免因崩溃而从索引中消失的 Key，因为文档对此没有保证。
      remedy: 设置 messageIndexSafe=true。
      trial: 在一次探索中有效。
      needs: CommitLog 已有多个文件的 Broker 被杀。
      upstream: "#3868（2022 年）和 #8007 报告了同一原因。两者及修复 #8018 都因长期无人处理而被关闭。"

- id: half-message-flag
  title: A checked transaction loses its flag
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: "No fault: the broker checks back on a transaction."
    status: UNREPORTED
  releases: {since: 4.3.0, seen: [5.1.0, 5.5.0, 5.5.1]}
  configuration: {}
  signatures: {}
  remedy:
    text: Use a property instead of the flag.
    trial: Properties arrived in our runs.
  analysis:
    effect: A message that is committed after a check-back has `getFlag()` 0.
    cause: "`TransactionalMessageBridge.renewHalfMessageInner` does not copy the flag."
    seen: The case `transactions/asked-flag` shows it; no run fails for it.
    diagram: |
      Producer->>Broker: half message, flag 7
      Note over Broker: stores it again to check back
      Broker->>Consumer: flag 0
    chinese:
      title: 被回查的事务消息丢失 flag
      effect: 回查之后才提交的消息，其 `getFlag()` 为 0。
      cause: "`TransactionalMessageBridge.renewHalfMessageInner` 没有复制它。"
      seen: 用例 `transactions/asked-flag` 可以显示它；运行不会因此失败。
      remedy: 用属性代替 flag。
      trial: 属性能够送达。
      needs: 无需故障：Broker 回查一个事务即可。

- id: pop-retry-topic
  title: With pops in RocksDB, a retry comes under the wrong topic
  assessment:
    harm: MINOR
    likelihood: OCCASIONAL
    needs: No fault, but pops in RocksDB, and a client that takes the topic from the message.
    status: UNREPORTED
    upstream: We have not searched for a report.
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": popConsumerKVServiceEnable}
  signatures: {}
  remedy:
    text: No remedy is known. Let the client take the topic from its request.
  analysis:
    effect: A message that comes again names its retry topic and lacks `POP_CK`, although popResponseReturnActualRetryTopic is false.
    cause: "`PopConsumerService.popAsync` rewrites retries if the property is true (line 442 in 5.5.1). Its comment and the default service demand the opposite."
    seen: The case `pop/comes-again` shows it; no run fails for it.
    diagram: |
      Consumer->>Broker: pop a topic
      Broker->>Consumer: a message of the retry topic
    chinese:
      title: POP 状态存放在 RocksDB 时，重试消息的主题不正确
      effect: 尽管 popResponseReturnActualRetryTopic 为 false，再次投递的消息仍带有重试主题，且缺少 `POP_CK`。
      cause: "`PopConsumerService.popAsync` 在该配置为 true 时才改写重试消息（5.5.1 第 442 行），与其注释及默认实现相反。"
      seen: 用例 `pop/comes-again` 可以显示它；运行不会因此失败。
      remedy: 尚无已知对策。请让客户端使用请求中的主题。
      needs: 无需故障，只需 POP 状态存放在 RocksDB，且客户端从消息中读取主题。
      upstream: 我们尚未查找相关报告。

- id: proxy-drops-checks
  title: The proxy never resolves open transactions of a named broker
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A transaction stays open behind a separate proxy, and brokerIP1 is a host name.
    guarantee: &txn A local transaction and its message succeed or fail together (docs/en/Feature.md, section 7).
    status: UNREPORTED
    upstream: "#6909 fixed another wrong broker address in the proxy."
  releases: {since: 5.0.0, seen: [5.5.1]}
  configuration: {proxy: true}
  signatures: {}
  remedy:
    text: No remedy is known. By the source, an IP address in brokerIP1 avoids it.
  analysis:
    effect: If `brokerIP1` is a host name, a separate proxy drops every check-back.
    cause: "`ProxyClientRemotingProcessor` looks the broker up by its socket's address."
    seen: Seen in one run; Ordeal patches this call.
    diagram: |
      Broker->>Proxy: check back
      Note over Proxy: knows the name, not the address
      Proxy-xProducer: never asked
    chinese:
      title: Proxy 永不回查使用主机名的 Broker 的未决事务
      effect: 如果 `brokerIP1` 是主机名，独立部署的 Proxy 会丢弃每一次回查。
      cause: "`ProxyClientRemotingProcessor` 按套接字地址查找 Broker。"
      seen: 在一次运行中出现；Ordeal 对该调用打了补丁。
      remedy: 尚无已知对策。从源码看，在 brokerIP1 中使用 IP 地址可以避免。
      needs: 经独立 Proxy 发送的事务未决，且 brokerIP1 是主机名。
      guarantee: &txn-zh 本地事务与其消息同时成功或同时失败（docs/en/Feature.md 第 7 节）。
      upstream: "#6909 修复了 Proxy 中另一处错误的 Broker 地址。"

- id: proxy-forgets-order
  title: After an outage, the proxy serves a FIFO group out of order
  assessment:
    harm: WRONG
    likelihood: OCCASIONAL
    needs: All brokers are down when the proxy refreshes its cache.
    guarantee: &order Ordered messages of one partition are consumed in strict FIFO order (docs/en/Feature.md, section 2).
    status: UNREPORTED
  releases: {since: 5.0.0, seen: [5.5.1]}
  configuration: {proxy: true}
  signatures:
    runs:
      - anomalies: [order-violation, double-ownership]
        check: ordered-delivery
        trace: "group not found: ordeal-fifo"
        fault: {effects: [ends-process], hits: GROUP, lasts: true}
      - anomalies: [never-delivered]
        check: ordered-delivery
        trace: create new topic .*%RETRY%ordeal-fifo_
        fault: {effects: [ends-process], hits: GROUP, lasts: true}
  remedy:
    text: No remedy is known.
  analysis:
    effect: Several consumers get messages of one queue at once. Their retries go to a topic that ordered pops never read.
    cause: While no broker is registered, `ClusterMetadataService` caches that the group does not exist. The proxy then pops without order.
    seen: Seen with a refresh every second; the default is 20 s. Ordeal patches this in front of other brokers.
    diagram: |
      Proxy-xBroker: settings of the group
      Note over Proxy: no group, so no order
      Proxy->>Broker: plain pop
    chinese:
      title: 中断之后，Proxy 乱序投递 FIFO 消费组的消息
      effect: 多个消费者同时收到同一队列的消息。其重试进入顺序 Pop 从不读取的 Topic。
      cause: 没有 Broker 注册时，`ClusterMetadataService` 会缓存“消费组不存在”。Proxy 随后进行无序的 Pop。
      seen: 在每秒刷新一次时出现；默认为 20 秒。用于其他 Broker 之前时，Ordeal 对此打了补丁。
      remedy: 尚无已知对策。
      needs: Proxy 刷新缓存时，所有 Broker 都已宕机。
      guarantee: &order-zh 同一分区的顺序消息严格按 FIFO 顺序消费（docs/en/Feature.md 第 2 节）。

- id: hidden-for-hours
  title: The proxy hides a message for three hours if its consumer never got it
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: The proxy's answer to a consumer is lost, and the consumer stays online.
    status: DELIBERATE
    upstream: "The renewal for three hours is intended (#6232). #10278 proposes a setting that turns it off."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {proxy: true}
  signatures: {}
  remedy:
    text: Lower renewMaxTimeMillis in the proxy's file to the longest time that a consumer may hold a message.
    trial: With 30000, the same seed passed. Ordeal sets that value, except with --defaults or --like.
  analysis:
    effect: A partition drops the answer to a gRPC push consumer. No consumer gets these messages while that client stays online.
    cause: "`ReceiveMessageActivity` registers each message for renewal before it sends the answer. `DefaultReceiptHandleManager` renews it until `renewMaxTimeMillis`, by default three hours."
    seen: Seen in one run, with two messages, in front of the reference broker, and in one run in front of 5.5.1; we did not wait three hours.
    diagram: |
      Proxy->>Broker: pop
      Proxy-xConsumer: messages
      Proxy->>Broker: keep them invisible, again and again
    chinese:
      title: 消费者未收到的消息会被 Proxy 隐藏三小时
      effect: 网络分区丢弃了发给 gRPC Push 消费者的响应。只要该客户端保持在线，任何消费者都收不到这些消息。
      cause: "`ReceiveMessageActivity` 在发送响应之前就为每条消息登记续期。`DefaultReceiptHandleManager` 会一直续期到 `renewMaxTimeMillis`，默认为三小时。"
      seen: 在一次运行中出现，涉及两条消息，后端为参考 Broker；另有一次后端为 5.5.1；我们没有等待三小时。
      remedy: 在 Proxy 的配置文件中，把 renewMaxTimeMillis 降到消费者持有一条消息的最长时间。
      trial: 设为 30000 后，同一种子的运行通过。除非使用 --defaults 或 --like，Ordeal 会设置该值。
      needs: Proxy 发给消费者的响应丢失，而消费者仍然在线。
      upstream: 续期三小时是有意的设计（#6232）。#10278 建议增加关闭它的配置项。

- id: group-offsets
  title: A fail-over loses the offsets of consumer groups
  assessment:
    harm: WRONG
    likelihood: COMMON
    needs: A fail-over.
    status: FIXED
    upstream: "#10284 reports it."
  releases: {since: 5.5.0, repaired: 5.5.1, seen: [5.5.0]}
  configuration: {topologies: [controller, dledger]}
  signatures:
    runs:
      - anomalies: [forgotten]
        match: [{metadata: group-offset}]
      - anomalies: [group-offset-regression]
        match: [{observed: idle-progress}]
        trace: 'JSONException: not support unquoted name.*"groupTopicMap"'
      - anomalies: [group-offset-regression]
        match: [{offset: 0}]
        fault: {effects: [ends-process, deposes-leader, cuts-network, silences], hits: FAIL_OVER, lasts: true}
  remedy:
    text: Upgrade to 5.5.1.
    trial: One run passed.
  analysis:
    effect: Slaves stop copying offsets once a consumer has pulled.
    cause: fastjson2 fails on the unquoted keys of `pullOffsetTable`.
    seen: Seen in one run.
    run:
      system: rocketmq:5.5.0
      cluster: {topology: controller, nameServers: 1, properties: {allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {workload: queue, timeMillis: 30000, rate: 100, clients: 1}
      faults: {requests: ["kill:leader"]}
    diagram: |
      Master-xSlave: offsets, cannot be parsed
      Note over Slave: becomes master
      Slave->>Consumer: no offset
    chinese:
      title: 故障切换丢失消费组的位点
      effect: 一旦有消费者拉取过消息，Slave 就不再复制位点。
      cause: fastjson2 无法解析 `pullOffsetTable` 中不带引号的键。
      seen: 在一次运行中出现。
      remedy: 升级到 5.5.1。
      trial: 一次运行通过。
      needs: 一次故障切换。
      upstream: "#10284 报告了该问题。"

- id: former-master-id
  title: A former master keeps the id 0 and never replicates
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: The master and the leading controller are killed together.
    status: FIXED
  releases: {since: 5.1.0, orEarlier: true, repaired: 5.1.1, seen: [5.1.0]}
  configuration: {topologies: [controller]}
  signatures:
    runs:
      - anomalies: [inconsistent-offset, nonmonotonic-offset]
        fault: {effects: [ends-process], hits: FAIL_OVER, sinceSeconds: 10, lasts: true}
        beside: divergence
      - anomalies: [divergence]
        match: [{observed: short-queue}]
        fault: {effects: [ends-process], hits: FAIL_OVER, lasts: true, onNode: true}
  remedy:
    text: Upgrade.
    trial: 5.5.0 was free of it in 16 runs.
  analysis:
    effect: A killed master returns before the election, and never replicates from the new master.
    cause: "`ReplicasInfoManager.registerBroker` elects a slave, but gives the caller the master's id."
    seen: Seen in 2 of 2 runs.
    run:
      system: rocketmq:5.1.0
      cluster: {topology: controller, flush: sync}
      load: {workload: durability, timeMillis: 15000, full: true}
      faults: {requests: ["kill:leaders"]}
    diagram: |
      Master->>Controller: restarted, register
      Controller->>Slave: you are master
      Controller->>Master: be a slave, with id 0
    chinese:
      title: 原 Master 保留 id 0，永不复制
      effect: 被杀的 Master 在选举之前恢复，从此一直脱离复制。
      cause: "`ReplicasInfoManager.registerBroker` 选出一个 Slave，却把 Master 的 id 交给了调用方。"
      seen: 2 次运行全部出现。
      remedy: 升级。
      trial: 5.5.0 的 16 次运行均未出现。
      needs: Master 和 Controller 的 Leader 同时被杀。

- id: expired-delays
  title: Delayed messages and timers expire before they are due
  assessment:
    harm: LOSS
    likelihood: OCCASIONAL
    needs: No fault. A delay level, or the 48 hours that a timer may stay in one log file, is longer than fileReservedTime.
    guarantee: *at-least-once
    status: DELIBERATE
    upstream: "Files expire by their age alone, by design. #9006 reports this loss."
  releases: {since: 4.1.0, orEarlier: true, seen: [5.5.1]}
  configuration: {when: WAIT_BEYOND_RETENTION}
  remedy:
    text: Raise fileReservedTime above the longest delay level, and above 48 hours if you send timers. `ordeal lint` compares them, and `ordeal check` counts the messages that a store has lost in this way.
    trial: A broker that kept the file delivered all 13 delayed messages and all 13 timers.
  analysis:
    effect: A broker acknowledges a message whose delay is longer than its retention, deletes the message before it is due, and tells no client.
    cause: |-
      A delayed message waits in the commit log. Its queue entry, or its entry in the timer log, has only its position. `MappedFileQueue.deleteExpiredFileByTime` deletes a log file by the time of its last change, and does not ask whether a message in it still waits.

      When the message is due, `ScheduleMessageService` finds nothing at the position, and goes on to the next entry. `TimerMessageStore` does the same for a timer, and only counts the miss.

      The defaults are safe from this: the longest level is 2 hours, a timer is written again every 48 hours, and files stay for 72 hours. But with the default cleanFileForciblyEnable=true, a disk that is 85 % full loses its oldest files at any age.
    seen: "`StoreFindingsIT` sends messages with a delay of 90 s, and makes their log file 49 hours old. With fileReservedTime=48, the broker delivered 3 of 13 delayed messages and 3 of 13 timers: those in the next file."
    diagram: |
      Producer->>Log: delayed message, SEND_OK
      Note over Log: the file expires
      Scheduler-xLog: due, but not found
      Note over Scheduler: goes on to the next
    chinese:
      title: 延时消息和定时消息在到期前被删除
      effect: Broker 确认了延时长于保留时间的消息，却在到期前将其删除，且不通知任何客户端。
      cause: |-
        延时消息在 CommitLog 中等待，它的队列条目或 TimerLog 条目只记录位置。`MappedFileQueue.deleteExpiredFileByTime` 按最后修改时间删除日志文件，不检查其中是否还有消息在等待。

        消息到期时，`ScheduleMessageService` 在该位置找不到消息，便继续处理下一个条目。`TimerMessageStore` 对定时消息同样如此，只做一次计数。

        默认配置不受影响：最长的延时级别为 2 小时，定时消息每 48 小时重写一次，文件保留 72 小时。但在默认的 cleanFileForciblyEnable=true 下，磁盘使用率达到 85 % 时，最旧的文件无论存在多久都会被删除。
      seen: "`StoreFindingsIT` 发送延时 90 秒的消息，并把其日志文件的时间改为 49 小时之前。fileReservedTime=48 时，13 条延时消息和 13 条定时消息各只投递了 3 条，即位于下一个文件中的消息。"
      remedy: 把 fileReservedTime 调到大于最长的延时级别；如果发送定时消息，还要大于 48 小时。`ordeal lint` 会比较这些值，`ordeal check` 会统计存储因此丢失的消息。
      trial: 保留了该文件的 Broker 投递了全部 13 条延时消息和 13 条定时消息。
      needs: 无需故障。某个延时级别，或定时消息在一个日志文件中可停留的 48 小时，长于 fileReservedTime。
      guarantee: *at-least-once-zh
      upstream: "文件只按时间过期，这是有意的设计。#9006 报告了这种丢失。"

- id: twin-log-file
  title: A log file on two disks makes a start drop messages
  assessment:
    harm: LOSS
    likelihood: RARE
    needs: The commit log is on several disks, and one of them passes 85 % of its space. The broker restarts before it has written a few more files.
    status: REPORTED
    upstream: "#8859 reports the two files, and asks whether a restart is a risk."
  releases: {since: 4.9.2, seen: [4.9.7, 5.1.4, 5.5.1]}
  configuration: {when: SEVERAL_LOG_FOLDERS, topologies: [single, async-master, sync-master, controller]}
  remedy:
    text: Before a start, run `ordeal check` with all folders of the log, and move the empty file away as it says.
    trial: 5.1.4 then served all 120 messages.
  analysis:
    effect: Two folders have a log file of one name, and one of the two is empty. A start can take the empty file for the end of the log, and drop the acknowledged messages of the other.
    cause: |-
      `MultiPathMappedFileQueue.tryCreateMappedFile` chooses a folder by the file's number, among the folders that are not full. It also has the following file created in advance. If the set of full folders changes before that file is needed, the broker creates it again in another folder, and the first copy stays empty.

      At a start, `MappedFileQueue.doLoad` sorts the files of all folders by name, and loads both. Their order is that of a hash set of the folders' paths. If the recovery meets the empty file first, it ends the log there, and cuts the queues to that position.
    seen: "`StoreFindingsIT` loads a store of 120 messages, to which we added the empty file; we know only from the source and the report how a broker leaves one. Each release served 109 messages if it loaded the empty file first, and all 120 in the other order, after a shutdown and after a crash."
    diagram: |
      Broker->>Disk2: create the next file in advance
      Note over Disk2: 85 % full
      Broker->>Disk1: create it again, write messages
      Note over Broker: restart
      Disk2-xBroker: empty, so the log ends here
    chinese:
      title: 同名日志文件位于两块磁盘时，启动会丢弃消息
      effect: 两个目录中有同名的日志文件，其中一个为空。启动时，Broker 可能把空文件当作日志末尾，丢弃另一个文件中已确认的消息。
      cause: |-
        `MultiPathMappedFileQueue.tryCreateMappedFile` 按文件序号在未满的目录中选择一个，并预先创建再下一个文件。如果在用到该文件之前，已满目录的集合发生变化，Broker 会在另一个目录中再次创建它，先前的那个则一直为空。

        启动时，`MappedFileQueue.doLoad` 把所有目录的文件按名称排序，两个文件都会加载，其先后取决于目录路径在哈希集合中的顺序。如果恢复过程先遇到空文件，日志就在此结束，队列也被截断到该位置。
      seen: "`StoreFindingsIT` 加载一个有 120 条消息的存储，空文件是我们添加的；Broker 如何留下这种文件，仅来自源码和上游报告。无论正常关闭还是崩溃之后，各版本先加载空文件时只提供 109 条消息，顺序相反时提供全部 120 条。"
      remedy: 启动之前，对日志的所有目录运行 `ordeal check`，并按提示移走空文件。
      trial: 此后 5.1.4 提供了全部 120 条消息。
      needs: CommitLog 位于多块磁盘，其中一块的使用率超过 85 %；Broker 在再写满几个文件之前重启。
      upstream: "#8859 报告了这两个文件，并询问重启是否有风险。"

- id: same-millisecond-pop
  title: A change of the invisible time in the millisecond of the pop drops messages
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: No fault. The broker handles a pop and a change of the invisible time of its first message in one millisecond. The old and the new time differ by a few seconds at most.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: "#10276 was a similar collision of keys with pops in RocksDB, and is fixed."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {unless: {popConsumerKVServiceEnable: "true"}}
  signatures: {} # the broker logs nothing
  remedy:
    text: Keep pops in RocksDB, with popConsumerKVServiceInit=true and popConsumerKVServiceEnable=true, but see `early-pops`. By the source, a consumer also avoids the defect if it waits 2 ms before the change.
    properties: {popConsumerKVServiceInit: "true", popConsumerKVServiceEnable: "true"}
    trial: With these settings, the run below passed once.
  analysis:
    effect: A message of that pop is neither acknowledged nor delivered again.
    cause: |-
      `PopReviveService` keeps checkpoints in a map. Their key is the topic, group, queue, first offset, time of the pop and broker (lines 396 and 411 in 5.5.1). `ChangeInvisibleTimeProcessor` writes a new checkpoint with the message's offset and the current time (lines 168, 315 and 317), and then acknowledges the message in the old checkpoint. For the first message of a pop, in the same millisecond, both checkpoints have the same key.

      If the service reads both before it has revived the earlier one, the later one replaces it. With a shorter time, the old checkpoint stays, and its acknowledgement cancels the first message. With a longer time, the new checkpoint stays, and nothing brings the other messages of the pop again.
    seen: Seen only in the simulation, where code takes no time, so that the collision is far likelier than on a real broker. In the run below, 1 of 319 messages never came again, and the log of pops shows both checkpoints. Runs have no signature for it, so it is "New" there.
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, nameServers: 1, runtime: simulation, properties: {enablePopLog: "true"}}
      load: {workload: application, timeMillis: 16000, rate: 20, shape: {queues: 2, features: invisible-time}}
      faults: {requests: [], recoveryMillis: 20000}
      seed: 1
    diagram: |
      Consumer->>Broker: pop
      Consumer->>Broker: change the time, same millisecond
      Note over Broker: two checkpoints, one key
      Broker-xConsumer: no retry
    chinese:
      title: 在 Pop 的同一毫秒内修改不可见时间会丢弃消息
      effect: 该次 Pop 中的某条消息既未被确认，也不再重投。
      cause: |-
        `PopReviveService` 把检查点保存在一个 Map 中，键由 Topic、消费组、队列、起始位点、Pop 时间和 Broker 组成（5.5.1 第 396、411 行）。`ChangeInvisibleTimeProcessor` 以消息的位点和当前时间写入新检查点（第 168、315、317 行），然后在旧检查点中确认该消息。对于一次 Pop 的第一条消息，若处于同一毫秒，两个检查点的键相同。

        如果该服务在重投较早的检查点之前读到了两者，较晚的就会覆盖较早的。时间改短时，留下的是旧检查点，针对它的确认取消了第一条消息的重投。时间改长时，留下的是新检查点，该次 Pop 的其他消息不再重投。
      seen: 仅在模拟中出现。模拟中代码不耗时，因此这种冲突远比真实 Broker 上容易发生。下面的运行中，319 条消息有 1 条再未到达，Pop 日志中可见两个检查点。运行中没有它的特征，因此显示为“New”。
      remedy: 设置 popConsumerKVServiceInit=true 和 popConsumerKVServiceEnable=true，把 Pop 状态存入 RocksDB，但请参阅 `early-pops`。从源码看，消费者在修改之前等待 2 毫秒也可避免。
      trial: 使用这些设置时，下面的运行通过了一次。
      needs: 无需故障。Broker 在同一毫秒内处理一次 Pop 和对其第一条消息不可见时间的修改，且新旧时间至多相差几秒。
      guarantee: *at-least-once-zh
      upstream: "#10276 是 Pop 状态存入 RocksDB 时类似的键冲突，已修复。"

- id: compressed-register
  title: A broker that compresses its registration never gets a route
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: No fault. A broker has compressedRegister=true.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": compressedRegister}
  signatures: {} # the cluster never starts, so the run is 'unknown'
  remedy:
    text: Keep the default, compressedRegister=false.
    properties: {compressedRegister: "false"}
    prevents: true
    trial: A simulated broker with this setting registered and served.
  analysis:
    effect: The broker runs, but the NameServers refuse its registration, so clients do not find it.
    cause: "`BrokerOuterAPI.registerBrokerAll` compresses the body (line 525 in 5.5.1), but always sets `compressed=false` in the header (line 517). The NameServer reads the body as plain JSON, and logs `Failed to decode RegisterBrokerBody`."
    seen: Seen in the simulation, and in one run of a real broker. Such a run ends as `unknown`, because the cluster never serves.
    diagram: |
      Broker->>NameServer: compressed body, header says plain
      NameServer-xBroker: cannot decode
    chinese:
      title: 压缩注册信息的 Broker 始终没有路由
      effect: Broker 在运行，但 NameServer 拒绝其注册，客户端因此找不到它。
      cause: "`BrokerOuterAPI.registerBrokerAll` 压缩了请求体（5.5.1 第 525 行），却总在请求头中设置 `compressed=false`（第 517 行）。NameServer 把请求体当作普通 JSON 读取，并记录 `Failed to decode RegisterBrokerBody`。"
      seen: 在模拟中和真实 Broker 的一次运行中出现。集群始终无法提供服务，因此这样的运行以 `unknown` 结束。
      remedy: 保持默认值 compressedRegister=false。
      trial: 使用该设置的模拟 Broker 完成了注册并提供服务。
      needs: 无需故障。Broker 设置了 compressedRegister=true。

- id: double-write-start
  title: A broker that writes its queues to files and RocksDB does not start without a second setting
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: No fault. A broker has rocksdbCQDoubleWriteEnable=true, and the default combineCQUseRocksdbForLmq=false.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": rocksdbCQDoubleWriteEnable, unless: {storeType: defaultRocksDB}}
  signatures: {} # the cluster never starts, so the run is 'unknown'
  remedy:
    text: Also set combineCQUseRocksdbForLmq=true.
    properties: {combineCQUseRocksdbForLmq: "true"}
    prevents: true
    trial: A simulated broker with both settings started and served.
  analysis:
    effect: The broker exits during its start. The only hint is a warning in `lite.log`, which names no setting.
    cause: "With double writes, `BrokerController` always creates a `RocksDBLiteLifecycleManager` (lines 399 and 400 in 5.5.1), even if no lite topic is used. Without combineCQUseRocksdbForLmq, its `init` logs `rocksdbCQ is not ready for LMQ` and aborts the start (lines 111 to 113). The source intends this abort."
    seen: Seen in the simulation, and in one run of a real broker, which exited with code 253 and logged no error. Such a run ends as `unknown`.
    diagram: |
      Broker->>Lite topics: init
      Lite topics-xBroker: not ready for LMQ
      Note over Broker: exits
    chinese:
      title: 队列双写到文件和 RocksDB 的 Broker 缺少另一项配置便无法启动
      effect: Broker 在启动期间退出。唯一的线索是 `lite.log` 中的一条警告，且未指出任何配置项。
      cause: "开启双写时，即使不使用 Lite Topic，`BrokerController` 也总会创建 `RocksDBLiteLifecycleManager`（5.5.1 第 399、400 行）。若未开启 combineCQUseRocksdbForLmq，其 `init` 会记录 `rocksdbCQ is not ready for LMQ` 并中止启动（第 111 至 113 行）。源码有意在此中止。"
      seen: 在模拟中和真实 Broker 的一次运行中出现；该 Broker 以退出码 253 退出，没有记录任何错误。这样的运行以 `unknown` 结束。
      remedy: 同时设置 combineCQUseRocksdbForLmq=true。
      trial: 同时使用两项设置的模拟 Broker 能够启动并提供服务。
      needs: 无需故障。Broker 设置了 rocksdbCQDoubleWriteEnable=true，而 combineCQUseRocksdbForLmq 保持默认值 false。

- id: accelerated-recovery
  title: With accelerated recovery, a new broker fails its first start after a kill
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: A broker with enableAcceleratedRecovery=true is killed soon after its first message, before the next thorough flush of its queues. That flush comes once a minute.
    status: UNREPORTED
    upstream: "#9666 proposed the setting."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {"on": enableAcceleratedRecovery, unless: {storeType: defaultRocksDB}}
  signatures:
    runs:
      - anomalies: [not-serving]
        match: [{observed: process-ended}]
        trace: Accelerated recovery is enabled but checkpoint's logicsPhysicalOffset is invalid
  remedy:
    text: Keep the default, enableAcceleratedRecovery=false.
    properties: {enableAcceleratedRecovery: "false"}
    prevents: true
    trial: A simulated broker with this setting started at once after such a kill.
  analysis:
    effect: The start fails. The next start succeeds, but takes the crash for a clean shutdown, and so skips the recovery from a crash.
    cause: |-
      After a crash, `ConsumeQueueStore.getDispatchFromPhyOffset` throws if the checkpoint has the time of a message, but no position of the queues (lines 120 and 121 in 5.5.1). That state is normal in a new store, because only the thorough flush sets the position (lines 684 to 709).

      The failed start calls `DefaultMessageStore.shutdown`, which deletes the file `abort` (lines 581 and 582). The next start logs `last shutdown normally`.
    seen: Seen in the simulation, and in one run of a real broker. That broker served after its second start, and had all 495 acknowledged messages. We saw no harm from the skipped recovery.
    diagram: |
      Note over Broker: killed in its first minute
      Checkpoint-xBroker: no position, the start fails
      Broker->>Disk: delete abort
      Note over Broker: the next start sees no crash
    chinese:
      title: 开启加速恢复时，新 Broker 被杀后的第一次启动失败
      effect: 启动失败。下一次启动能够成功，但会把崩溃当作正常关闭，因而跳过崩溃恢复。
      cause: |-
        崩溃之后，如果检查点中有消息的时间，却没有队列的位置，`ConsumeQueueStore.getDispatchFromPhyOffset` 就会抛出异常（5.5.1 第 120、121 行）。这种状态在新的存储中是正常的，因为只有彻底刷盘才会设置该位置（第 684 至 709 行）。

        失败的启动会调用 `DefaultMessageStore.shutdown`，删除 `abort` 文件（第 581、582 行）。下一次启动便记录 `last shutdown normally`。
      seen: 在模拟中和真实 Broker 的一次运行中出现。该 Broker 第二次启动后恢复服务，495 条已确认的消息都在。我们没有观察到跳过恢复造成的危害。
      remedy: 保持默认值 enableAcceleratedRecovery=false。
      trial: 使用该设置的模拟 Broker 在同样被杀之后一次启动成功。
      needs: enableAcceleratedRecovery=true 的 Broker 在收到第一条消息后不久、队列下一次彻底刷盘之前被杀。彻底刷盘每分钟一次。
      upstream: "#9666 提出了该配置项。"

- id: skipped-registration
  title: With forceRegister=false, a slave never learns the address of a new master
  assessment:
    harm: OUTAGE
    likelihood: OCCASIONAL
    needs: The master changes in a group with forceRegister=false, and a slave registers with the NameServers before the new master does.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller], "on": forceRegister=false, unless: {enableSplitRegistration: "true"}}
  signatures: {} # healthy slaves log the same line once
  remedy:
    text: Keep the default, forceRegister=true.
    properties: {forceRegister: "true"}
    prevents: true
    trial: With it, the run below passed once.
  analysis:
    effect: The slave copies nothing, and logs `connect to master null failed` every 5 s. With two brokers and minInSyncReplicas=2, the group refuses all sends.
    cause: |-
      `AutoSwitchHAService.changeToSlave` clears the master's address for replication (line 186 in 5.5.1). The slave gets the new address from the answer to a registration (`BrokerController`, lines 2230 and 2231). It registers at once, but the NameServer may not know the new master yet.

      By default, the next periodic registration brings the address. With forceRegister=false, the slave skips that registration as long as its topics have not changed (line 2136).
    seen: Seen only in the simulation, after planned changes of the master. In the run below, the group acknowledged no send in the 60 s after the change. Runs have no signature for it, so it is "New" there.
    run:
      system: rocketmq:5.5.1
      cluster: {topology: controller, flush: sync, nodes: 2, nameServers: 1, runtime: simulation, properties: {forceRegister: "false", allAckInSyncStateSet: "true", minInSyncReplicas: "2"}}
      load: {workload: durability, timeMillis: 10000, rate: 20, clients: 1}
      faults: {requests: ["transfer:follower"], recoveryMillis: 60000}
      seed: 1
    diagram: |
      Slave->>NameServer: register
      NameServer->>Slave: no master
      Master->>NameServer: register
      Note over Slave: never registers again
    chinese:
      title: forceRegister=false 时，Slave 始终得不到新 Master 的地址
      effect: Slave 不复制任何数据，每 5 秒记录一次 `connect to master null failed`。若只有两个 Broker 且 minInSyncReplicas=2，该组拒绝所有发送。
      cause: |-
        `AutoSwitchHAService.changeToSlave` 清除用于复制的 Master 地址（5.5.1 第 186 行）。Slave 从注册的应答中获得新地址（`BrokerController` 第 2230、2231 行）。它会立即注册，但此时 NameServer 可能还不知道新 Master。

        默认情况下，下一次定期注册会带来该地址。forceRegister=false 时，只要 Topic 没有变化，Slave 就跳过定期注册（第 2136 行）。
      seen: 仅在模拟中出现，发生在计划内的 Master 切换之后。下面的运行中，该组在切换后的 60 秒内没有确认任何发送。运行中没有它的特征，因此显示为“New”。
      remedy: 保持默认值 forceRegister=true。
      trial: 设置后，下面的运行通过了一次。
      needs: forceRegister=false 的组切换 Master，且某个 Slave 先于新 Master 向 NameServer 注册。

- id: ended-thread
  title: An error ends a service thread, and the broker stays up without it
  assessment:
    harm: OUTAGE
    likelihood: RARE
    needs: An `Error`, such as an `OutOfMemoryError`, is thrown in a thread that syncs, builds queues or replicates, and the JVM goes on.
    status: UNREPORTED
    upstream: "#7902 was the same defect in `ReputMessageService`, and is fixed for that thread."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {}
  signatures: {} # the error is only in the console's output
  remedy:
    text: No remedy is known. Watch the broker's standard error for `Exception in thread`. By the source, only a restart of the broker reliably brings the thread back.
  analysis:
    effect: A master with SYNC_FLUSH answers sends with `FLUSH_DISK_TIMEOUT`, or a slave falls behind for good. The broker's log files do not name the error.
    cause: |-
      The loops of these threads catch only `Exception`, and `ServiceThread` neither starts an ended thread again nor stops the broker. We saw three such threads end (lines of 5.5.1):

      - `GroupCommitService` (`CommitLog`, line 1775) syncs the log with SYNC_FLUSH.
      - `DispatchService` (`DefaultMessageStore`, line 2955) builds the queues with enableBuildConsumeQueueConcurrently=true.
      - `AutoSwitchHAClient` (line 422) copies the log to a slave in controller mode.
    seen: Seen only in the simulation, which alone has the fault `thread-error`. The injected error stands for a failed allocation nearby; the line that it hits may itself allocate nothing. Runs have no signature for it, so it is "New" there.
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, flush: sync, nameServers: 1, runtime: simulation}
      load: {workload: durability, timeMillis: 6000, rate: 20, clients: 1}
      faults: {requests: ["thread-error:leader@in=GroupCommitService.swapRequests"], recoveryMillis: 20000}
      seed: 1
    diagram: |
      Note over Flusher: an error ends the thread
      Producer->>Broker: send
      Broker-xFlusher: sync
      Broker->>Producer: FLUSH_DISK_TIMEOUT
    chinese:
      title: Error 终止服务线程后，Broker 仍继续运行
      effect: SYNC_FLUSH 的 Master 对发送返回 `FLUSH_DISK_TIMEOUT`，或者 Slave 一直落后。Broker 的日志文件中没有该错误。
      cause: |-
        这些线程的循环只捕获 `Exception`，而 `ServiceThread` 既不重启已终止的线程，也不停止 Broker。我们观察到三个这样的线程终止（行号取自 5.5.1）：

        - `GroupCommitService`（`CommitLog` 第 1775 行）在 SYNC_FLUSH 下负责刷盘。
        - `DispatchService`（`DefaultMessageStore` 第 2955 行）在 enableBuildConsumeQueueConcurrently=true 时构建队列。
        - `AutoSwitchHAClient`（第 422 行）在 Controller 模式下把日志复制到 Slave。
      seen: 仅在模拟中出现，只有模拟才有 `thread-error` 故障。注入的错误代表附近一次失败的内存分配；被命中的那一行本身未必分配内存。运行中没有它的特征，因此显示为“New”。
      remedy: 尚无已知对策。请监控 Broker 标准错误输出中的 `Exception in thread`。从源码看，只有重启 Broker 才能可靠地恢复该线程。
      needs: 负责刷盘、构建队列或复制的线程中抛出 `Error`（例如 `OutOfMemoryError`），而 JVM 继续运行。
      upstream: "#7902 是 `ReputMessageService` 中的同一缺陷，仅该线程已修复。"

- id: rocksdb-truncation
  title: With queues in RocksDB, a truncation cuts a queue too far
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: A slave with storeType=defaultRocksDB truncates its log. By the source, lasting harm also needs its election before it copies another message of the affected queue.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller], "on": storeType=defaultRocksDB}
  signatures: {}
  remedy:
    text: No remedy is known for queues in RocksDB. Queues in files ended at the right offset in the same test.
  analysis:
    effect: The queue ends before messages that the log has kept, and the next send gets an offset that is in use.
    cause: "`RocksDBConsumeQueueOffsetTable.correctMaxCqOffset` searches for the last entry before the cut (line 664 in 5.5.1). When `RocksDBConsumeQueueTable.binarySearchInCQ` meets the entry exactly at the cut, it stops (lines 324 to 329). It returns an earlier probe, or nothing, instead of the entry before."
    seen: Seen only in a test of Apache's store classes, neither in the simulation nor in a real cluster. After `truncateFiles` had kept 49 of 100 messages, the queue ended at offset 1, and the next message got offset 1. Of 30 random sequences of operations, 5 failed.
    repair: In `correctMaxCqOffset`, search for the position one byte before the cut. With this change, the queue ended at 49, and all 30 sequences passed.
    diagram: |
      Slave->>Log: truncate, keep 49 messages
      Slave->>Queue: search for the last kept entry
      Queue-xSlave: ends at 1
    chinese:
      title: 队列存入 RocksDB 时，截断会多截队列
      effect: 队列的末尾位于日志仍保留的消息之前，下一次发送会得到已被使用的位点。
      cause: "`RocksDBConsumeQueueOffsetTable.correctMaxCqOffset` 查找截断点之前的最后一个条目（5.5.1 第 664 行）。`RocksDBConsumeQueueTable.binarySearchInCQ` 遇到恰好位于截断点的条目时便停止（第 324 至 329 行），返回的是较早的一次探测结果或空结果，而不是前一个条目。"
      seen: 仅在针对 Apache 存储类的测试中出现，模拟和真实集群中均未出现。`truncateFiles` 保留 100 条消息中的 49 条后，队列止于位点 1，下一条消息得到位点 1。30 个随机操作序列中有 5 个失败。
      remedy: 对存入 RocksDB 的队列尚无已知对策。同一测试中，文件形式的队列止于正确的位点。
      needs: storeType=defaultRocksDB 的 Slave 截断其日志。从源码看，还需它在复制到该队列的下一条消息之前当选，才会造成持久危害。
      repair: 在 `correctMaxCqOffset` 中改为查找截断点之前一个字节的位置。这样修改后，队列止于 49，30 个序列全部通过。

- id: revived-entries
  title: A second truncation brings dropped queue entries back
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: A broker truncates its log twice, at two changes of the master. A queue loses entries in the first truncation, and gets fewer new messages than that before the second.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller]}
  signatures: {}
  remedy:
    text: No remedy is known.
  analysis:
    effect: The queue ends too late, and its last entries point at the log positions that other messages have now.
    cause: "`ConsumeQueue.truncateDirtyLogicFiles` only moves the write position of the last file, and erases no entry. Its next call reads that file from the beginning, and keeps every entry that points before the new cut (lines 436 to 479 in 5.5.1). The entries that the first call dropped do so, once the log has grown."
    seen: Seen only in walks on Apache's store classes, neither in the simulation nor in a real cluster. In `StoreWalkIT`, a queue with one message serves two after the second truncation.
    diagram: |
      Slave->>Queue: truncate, keep 1 of 2 entries
      Slave->>Log: append to other queues
      Slave->>Queue: truncate at a later position
      Queue-xSlave: has 2 entries again
    chinese:
      title: 第二次截断使已丢弃的队列条目重新出现
      effect: 队列的末尾过于靠后，最后的条目指向如今属于其他消息的日志位置。
      cause: "`ConsumeQueue.truncateDirtyLogicFiles` 只移动最后一个文件的写入位置，不擦除任何条目。下一次调用从头读取该文件，并保留所有指向新截断点之前的条目（5.5.1 第 436 至 479 行）。日志增长之后，第一次调用丢弃的条目便满足这一条件。"
      seen: 仅在针对 Apache 存储类的随机步骤测试中出现，模拟和真实集群中均未出现。在 `StoreWalkIT` 中，只有一条消息的队列在第二次截断后返回两条。
      remedy: 尚无已知对策。
      needs: Broker 在两次 Master 变更中两次截断日志。某个队列在第一次截断中失去条目，且在第二次截断之前收到的新消息少于失去的条目。

- id: concurrent-truncation
  title: With concurrent queue building, messages after a truncation reach no queue
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: A broker with enableBuildConsumeQueueConcurrently=true truncates its log, as at a change of the master.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller], "on": enableBuildConsumeQueueConcurrently}
  signatures: {}
  remedy:
    text: Keep the default, enableBuildConsumeQueueConcurrently=false.
    properties: {enableBuildConsumeQueueConcurrently: "false"}
    prevents: true
    trial: With it, the same walk passed.
  analysis:
    effect: The next messages are acknowledged, and their queue does not serve them.
    cause: "`DefaultMessageStore.truncateDirtyFiles` makes a new `ConcurrentReputMessageService` (line 809 in 5.5.1), whose `batchId` begins at 0 again (line 2976). The store keeps its `DispatchRequestOrderlyQueue`, a ring of 16 batches, with the old read position (line 216). So the dispatcher waits at a later slot than the one that the new batches fill."
    seen: Seen only in walks on Apache's store classes, neither in the simulation nor in a real cluster. In `StoreWalkIT`, the first message after a truncation is not served.
    diagram: |
      Slave->>Log: truncate
      Slave->>Log: append a message
      Log->>Ring: batch 0
      Ring-xQueue: waits for batch 3
    chinese:
      title: 并发构建队列时，截断之后的消息进不了队列
      effect: 随后的消息得到确认，但其队列不返回这些消息。
      cause: "`DefaultMessageStore.truncateDirtyFiles` 新建一个 `ConcurrentReputMessageService`（5.5.1 第 809 行），其 `batchId` 重新从 0 开始（第 2976 行）。存储却保留原有的 `DispatchRequestOrderlyQueue`（容纳 16 批的环形缓冲区）及其旧的读取位置（第 216 行）。因此分发线程等待的槽位晚于新批次写入的槽位。"
      seen: 仅在针对 Apache 存储类的随机步骤测试中出现，模拟和真实集群中均未出现。在 `StoreWalkIT` 中，截断后的第一条消息读不到。
      remedy: 保持默认值 enableBuildConsumeQueueConcurrently=false。
      trial: 这样设置后，同一测试通过。
      needs: enableBuildConsumeQueueConcurrently=true 的 Broker 截断其日志，例如在 Master 变更时。

- id: split-handshake
  title: A slave drops its connection if the master's handshake arrives in two parts
  assessment:
    harm: MINOR
    likelihood: RARE
    needs: A slave reads the header of the master's handshake before the body has arrived.
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [controller]}
  signatures: {}
  remedy:
    text: No remedy is known. The slave tries again by itself.
  analysis:
    effect: The slave logs `State not matched`, closes the connection, and joins at least 5 s later.
    cause: "`AutoSwitchHAConnection` writes the header and the body separately (lines 508 and 515 in 5.5.1). A slave that has read only the header calls `AutoSwitchHAClient.handshakeWithMaster` again, which sends a second handshake (line 309). The master answers both. The slave has by then begun the transfer, and takes the second answer for an error (lines 502 to 508)."
    seen: Seen only in a prototype of the simulation, which gave each write its own delay. The slaves logged the error 120 times, and no send was acknowledged for 300 s. On a real network, we expect it to be rare.
    diagram: |
      Slave->>Master: handshake
      Master->>Slave: header only
      Slave->>Master: handshake again
      Master->>Slave: body
      Master-xSlave: second answer, an error
    chinese:
      title: Master 的握手应答分两段到达时，Slave 会断开连接
      effect: Slave 记录 `State not matched` 并关闭连接，至少晚 5 秒才能加入。
      cause: "`AutoSwitchHAConnection` 分两次写出头部和正文（5.5.1 第 508、515 行）。只读到头部的 Slave 会再次调用 `AutoSwitchHAClient.handshakeWithMaster`，从而第二次发送握手（第 309 行）。Master 对两次都作应答。此时 Slave 已开始传输，便把第二个应答当作错误（第 502 至 508 行）。"
      seen: 仅在模拟的一个原型中出现，该原型给每次写入单独的延迟。Slave 记录该错误 120 次，300 秒内没有任何发送得到确认。我们预计它在真实网络中很少发生。
      remedy: 尚无已知对策。Slave 会自行重试。
      needs: Slave 在正文到达之前读到了 Master 握手应答的头部。

- id: shifted-queue
  title: After a power loss, a new replica serves messages at wrong offsets
  assessment:
    harm: WRONG
    likelihood: RARE
    needs: A queue of a new or emptied broker begins after offset 0, as its log begins later than the group's did. The power fails before the queue's first file is on disk. If less than 8 KiB of it are used, that waits for the kernel, usually 30 s.
    status: UNREPORTED
    upstream: "#7355 has the same line in the log, for another cause."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [async-master, sync-master, controller], unless: {storeType: defaultRocksDB}}
  signatures:
    stores: [moved-message]
    runs:
      - anomalies: [divergence]
        match: [{observed: short-queue}]
        trace: &shifted 'main - \[BUG]logic queue order maybe wrong, expectLogicOffset: \d+ currentLogicOffset: 0 '
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true}
      - anomalies: [damaged-store]
        match: [{store: moved-message}]
        trace: *shifted
        fault: {effects: [drops-unsynced], hits: BROKER, lasts: true}
  remedy:
    text: No remedy is known. By the source, running sync on a broker's machine after it has caught up avoids it.
  analysis:
    effect: The broker serves all messages of the queue at too small offsets, and so other messages than its replicas.
    cause: "`ConsumeQueue.putMessagePositionInfo` pads a queue's first file up to the first offset, but only if this process has created the file (line 860 in 5.5.1). After the power loss, the file is there and empty. Recovery appends the first entry at the beginning of the file, and only logs that it belongs elsewhere (lines 878 to 894)."
    seen: In the simulation, a slave had the 110 messages from offset 93 at the offsets from 0. One run of a real cluster showed it too, and a real cluster with controllers once had the same damage.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: async-master, flush: sync, nodes: 2, nameServers: 1, properties: {mappedFileSizeCommitLog: "65536"}}
      load: {workload: durability, timeMillis: 16000, rate: 5, clients: 1, shape: {topics: 1, queues: 1, messageBytes: 1000}}
      faults:
        pace: eager
        script:
          rounds:
            - - {fault: "disk-loss:follower", durationMillis: 2000}
              - {fault: "power-loss:follower", after: healed, delayMillis: 25000, durationMillis: 2000}
    diagram: |
      Master->>Slave: copy from offset 93
      Note over Slave: power loss, the queue's file is empty
      Note over Slave: puts offset 93 at offset 0
    chinese:
      title: 断电后，新副本在错误的位点上返回消息
      effect: Broker 在过小的位点上返回该队列的所有消息，因此与其他副本返回的消息不同。
      cause: "`ConsumeQueue.putMessagePositionInfo` 会把队列的第一个文件填充到首个位点，但前提是该文件由本进程创建（5.5.1 第 860 行）。断电后，文件存在但内容为空。恢复过程把第一个条目追加到文件开头，只在日志中记录它本应在别处（第 878 至 894 行）。"
      seen: 在模拟中，一个 Slave 把从位点 93 开始的 110 条消息放在了从 0 开始的位点上。真实集群的一次运行也出现了该问题，一个带 Controller 的真实集群也曾出现同样的损坏。
      remedy: 尚无已知对策。从源码看，在 Broker 追平之后于其机器上执行 sync 可以避免。
      needs: 新建或被清空的 Broker 的日志起点晚于整个组，因此其队列从大于 0 的位点开始。队列的第一个文件刷盘之前发生断电；若该文件的已用部分不足 8 KiB，则要等内核回写，通常为 30 秒。
      upstream: "#7355 的日志中有同一行，但原因不同。"

- id: newest-file-only
  title: A new slave copies only the newest file of its master's log
  assessment:
    harm: MINOR
    likelihood: COMMON
    needs: A slave with an empty store joins a fixed master whose commit log has several files.
    status: REPORTED
    upstream: "#3661 asks why, and #9580 asks for a setting that copies the whole log."
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [async-master, sync-master]}
  signatures:
    runs:
      - anomalies: [divergence]
        match: [{observed: late-queue}]
        trace: 'master transfer data from [1-9]\d* to slave\S+ and slave request 0\b'
  remedy:
    text: No remedy is known. By the source, a slave that starts on a copy of the master's store continues at the end of that copy.
  analysis:
    effect: The slave reports that it has caught up, but all older messages are only on the master's disk.
    cause: If a slave reports the position 0, `DefaultHAConnection` begins the transfer at the start of the master's newest file (lines 288 to 299 in 5.5.1).
    seen: Seen in the simulation, with small files. A slave that had lost its disk lacked the first 461 messages of a queue.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: async-master, flush: sync, nodes: 2, nameServers: 1, properties: {mappedFileSizeCommitLog: "65536"}}
      load: {workload: durability, timeMillis: 16000, rate: 20, clients: 1, shape: {topics: 1, queues: 1, messageBytes: 1000}}
      faults: {requests: ["disk-loss:follower"]}
    diagram: |
      Slave->>Master: I have position 0
      Master->>Slave: the newest file
      Note over Slave: lacks all older files
    chinese:
      title: 新的 Slave 只复制 Master 日志的最新文件
      effect: Slave 报告已经追平，但所有更早的消息只存在于 Master 的磁盘上。
      cause: 若 Slave 上报的位置为 0，`DefaultHAConnection` 便从 Master 最新文件的起点开始传输（5.5.1 第 288 至 299 行）。
      seen: 在使用小文件的模拟中出现。一个丢失磁盘的 Slave 缺少某队列的前 461 条消息。
      remedy: 尚无已知对策。从源码看，用 Master 存储的副本启动的 Slave 会从该副本的末尾继续复制。
      needs: 存储为空的 Slave 加入固定的 Master，且该 Master 的 CommitLog 有多个文件。
      upstream: "#3661 询问其原因，#9580 请求增加复制完整日志的配置项。"

- id: uncounted-message
  title: An error just after an append hides the next acknowledged message
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: An `Error`, such as an `OutOfMemoryError`, is thrown in a send thread just after it has appended a message, and the JVM goes on.
    guarantee: *at-least-once
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {}
  signatures:
    stores: [reused-offset]
    runs:
      - anomalies: [unreadable]
        message: SHADOWED
        most: 5
        trace: &repeated 'ReputMessageService - Build consume queue repeatedly, .* Diff: -20$'
        fault: {effects: [fails-thread], hits: LEADER, lasts: true}
      - anomalies: [damaged-store]
        match: [{store: reused-offset}]
        most: 5
        trace: *repeated
        fault: {effects: [fails-thread], hits: LEADER, lasts: true}
  remedy:
    text: No remedy is known. By the source, -XX:+ExitOnOutOfMemoryError avoids it for a full heap, since a start counts the offsets anew.
  analysis:
    effect: The send that met the error fails. The next message of its queue is acknowledged, and no consumer gets it.
    cause: "`CommitLog.asyncPutMessage` appends a message (line 1109 in 5.5.1), and only later advances the queue's offset, which allocates a `Long` (line 1147). After an error in between, the next message gets the same offset. `ConsumeQueue` takes its entry for a repetition, and drops it (line 872)."
    seen: Seen only in the simulation, which alone has the fault `thread-error`. The tenth error inside that method hit line 1140, and hid 1 of 1,184 messages.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, flush: sync, nameServers: 1, runtime: simulation}
      load: {workload: durability, timeMillis: 6000, rate: 20, clients: 1}
      faults:
        pace: eager
        recoveryMillis: 20000
        script:
          rounds:
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
            - [{fault: "thread-error:leader@in=CommitLog.asyncPutMessage", durationMillis: 500}]
      seed: 1
    diagram: |
      Broker->>Log: append A at offset 135
      Note over Broker: error, the offset stays 135
      Broker->>Log: append B at offset 135
      Broker->>Producer: SEND_OK for B
      Log-xQueue: B is dropped
    chinese:
      title: 追加之后紧接着抛出 Error，会隐藏下一条已确认的消息
      effect: 遇到错误的那次发送失败。同一队列的下一条消息得到确认，但没有任何消费者收到它。
      cause: "`CommitLog.asyncPutMessage` 先追加消息（5.5.1 第 1109 行），之后才推进队列位点，而推进时会分配一个 `Long`（第 1147 行）。若两者之间抛出错误，下一条消息便得到同一位点。`ConsumeQueue` 把它的条目当作重复而丢弃（第 872 行）。"
      seen: 仅在模拟中出现，只有模拟才有 `thread-error` 故障。注入该方法的第十个错误命中第 1140 行，1,184 条消息中有 1 条被隐藏。
      remedy: 尚无已知对策。从源码看，堆耗尽时 -XX:+ExitOnOutOfMemoryError 可以避免该问题，因为启动时会重新计算位点。
      needs: 发送线程刚追加完一条消息就抛出 `Error`（例如 `OutOfMemoryError`），而 JVM 继续运行。
      guarantee: *at-least-once-zh

- id: concurrent-dledger
  title: With concurrent queue building, a DLedger group serves no message
  assessment:
    harm: UNDELIVERED
    likelihood: RARE
    needs: No fault. A DLedger group has enableBuildConsumeQueueConcurrently=true.
    guarantee: *at-least-once
    status: UNREPORTED
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {topologies: [dledger], "on": enableBuildConsumeQueueConcurrently, losesTo: [NONE]}
  signatures:
    runs:
      - anomalies: [unreadable]
  remedy:
    text: Keep the default enableBuildConsumeQueueConcurrently=false.
    properties: {enableBuildConsumeQueueConcurrently: "false"}
    prevents: true
    trial: With it, a simulated run served every message.
  analysis:
    effect: The group acknowledges sends, but its queues stay empty. Its logs name no error.
    cause: "`ConcurrentReputMessageService.preCheckMessageAndReturnSize` reads the log as if it had plain messages (lines 3074 to 3096 of `DefaultMessageStore` in 5.5.1). A DLedger entry begins with a header of its own, so the check rejects the first entry, and does so again for ever."
    seen: Seen in the simulation, and in one run of a real cluster, which served none of 191 acknowledged messages.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: dledger, flush: async, nameServers: 1, properties: {enableBuildConsumeQueueConcurrently: "true"}}
      load: {workload: durability, timeMillis: 6000, rate: 20, clients: 1}
      faults: {requests: [], recoveryMillis: 20000}
    diagram: |
      Producer->>Log: send
      Log->>Producer: SEND_OK
      Log-xQueue: the entry has the wrong magic code
    chinese:
      title: 并发构建队列时，DLedger 组不返回任何消息
      effect: 该组确认发送，但其队列始终为空。日志中没有任何错误。
      cause: "`ConcurrentReputMessageService.preCheckMessageAndReturnSize` 按普通消息的格式读取日志（5.5.1 中 `DefaultMessageStore` 第 3074 至 3096 行）。DLedger 条目以自己的头部开始，因此该检查拒绝第一个条目，并一直如此。"
      seen: 在模拟中出现，也在真实集群的一次运行中出现：191 条已确认的消息全部无法读取。
      remedy: 保持默认值 enableBuildConsumeQueueConcurrently=false。
      trial: 这样设置后，一次模拟运行返回了所有消息。
      needs: 无需故障。DLedger 组设置了 enableBuildConsumeQueueConcurrently=true。
      guarantee: *at-least-once-zh

- id: unsynced-firing
  title: A timer that has just fired is lost in a power loss
  assessment:
    harm: UNDELIVERED
    likelihood: OCCASIONAL
    needs: A power loss after a timer has fired, and before the next sync of the commit log. With SYNC_FLUSH, that sync must take longer than the sync of the timers' checkpoint.
    guarantee: *at-least-once
    status: UNREPORTED
    upstream: The source turns the wait off explicitly. We found no report of the loss.
  releases: {since: 5.5.1, orEarlier: true, seen: [5.5.1]}
  configuration: {unless: {timerWheelEnable: "false"}}
  signatures:
    runs:
      - anomalies: [never-delivered]
        message: TIMER
        match: [{observed: only-in-log}]
        most: 20
        fault: {effects: [drops-unsynced], hits: LEADER, withinSeconds: 15}
  remedy:
    text: No remedy is known. By the source, SYNC_FLUSH makes it rare, and flushCommitLogLeastPages=0 shortens the time for ASYNC_FLUSH.
  analysis:
    effect: The timer's message is in no queue, and is never delivered again, although it had been on the disk since it was sent.
    cause: "`TimerMessageStore` writes a due message to its topic without waiting for a disk (`setWaitStoreMsgOK(false)`, line 1262 in 5.5.1). Each second, `TimerFlushService` syncs a checkpoint with the time up to which timers have fired (lines 1867 and 1947), and does not look how far the commit log is synced. The recovery goes on at that time (line 342)."
    seen: With SYNC_FLUSH and a commit log whose sync stalled for 4.5 s, five timers never came, on a real broker and in the simulation. In a simulated run with ASYNC_FLUSH and a quiet broker, four were lost without a stall; a consumer had read those, and runs have no signature for that form.
    simulated: true
    run:
      system: rocketmq:5.5.1
      cluster: {topology: single, flush: sync, nameServers: 1}
      load: {workload: application, timeMillis: 16000, rate: 20, shape: {queues: 2, features: timers}}
      faults:
        pace: eager
        recoveryMillis: 15000
        script:
          rounds:
            - - {fault: "idle:clients", durationMillis: 9000}
              - {fault: "disk-stall:leader@operation=fsync@path=commitlog/**", after: in-force, delayMillis: 2000, durationMillis: 5000}
              - {fault: "power-loss:leader@setup=durable", after: in-force, delayMillis: 4500, durationMillis: 1000}
      seed: 1
    diagram: |
      Timers->>Log: the due message, not synced
      Timers->>Checkpoint: it has fired, synced
      Note over Log,Checkpoint: power loss, the message is gone
      Checkpoint->>Timers: go on behind it
    chinese:
      title: 刚刚触发的定时消息会在断电时丢失
      effect: 该定时消息不在任何队列中，也不会再次投递，尽管它自发送起就已在磁盘上。
      cause: "`TimerMessageStore` 把到期消息写入其 Topic 时不等待磁盘（`setWaitStoreMsgOK(false)`，5.5.1 第 1262 行）。`TimerFlushService` 每秒把检查点刷盘，其中记录定时消息已触发到哪个时刻（第 1867 和 1947 行），却不查看 CommitLog 刷盘到了哪里。恢复从该时刻继续（第 342 行）。"
      seen: 使用 SYNC_FLUSH 且 CommitLog 的刷盘停顿 4.5 秒时，五条定时消息始终未投递，真实 Broker 和模拟中都是如此。在一次使用 ASYNC_FLUSH 且 Broker 空闲的模拟运行中，没有停顿也丢失了四条；消费者已读到这四条，运行没有针对这种形式的特征规则。
      remedy: 尚无已知对策。从源码看，SYNC_FLUSH 使其很少发生，flushCommitLogLeastPages=0 可缩短 ASYNC_FLUSH 下的时间窗口。
      needs: 定时消息触发之后、CommitLog 下一次刷盘之前断电。使用 SYNC_FLUSH 时，该次刷盘必须慢于定时消息检查点的刷盘。
      guarantee: *at-least-once-zh
      upstream: 源码明确关闭了等待。我们没有找到关于该丢失的报告。
