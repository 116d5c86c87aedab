# Twelve bugs that DLedger or Apache RocketMQ (up to 5.3.3) fixed, put back into 5.5.1 and the DLedger that it ships.
# Rule of selection, written before the histories were read:
# A commit is a candidate if it is no merge and its subject matches (any case)
# fix|bug|loss|lost|miss|error|fail|wrong|incorrect|npe|exception|avoid|prevent|cannot|can't|unable.
# DLedger: walk the commits of master that touch main code, newest first, and take the first four that qualify.
# RocketMQ: walk the commits of the tag rocketmq-all-5.3.3 that touch main code of store, broker or controller and
# have an issue number in their subject, newest first, from behind the oldest one that held-out.yaml took. Take the
# first eight that qualify, and more if DLedger yields fewer than four.
# A candidate qualifies if it (1) is not taken, and not about light queues, the tiered store, the proxy or ACL;
# (2) loses, hides, alters, skips or never delivers acknowledged messages, topics, groups or progress, or keeps a
# broker or group from starting or serving (not a mere repeat, a delay or one failed request); (3) has repaired code
# that still exists in 5.5.1; and (4) still does that harm when put back, with any settings that the release offers.
# How rare the trigger is does not count.
# Conditions 2 and 4 were judged by reading for those passed over. The close ones in DLedger: 282 and 278 (the repair
# is not in the shipped jar), 162 (needs a member of an older release), 142 (no lasting harm). In RocketMQ: 7283
# (passing), 7031 and 6881 (repeats), 6810 (replies fail, and are not acknowledged).
# The number is the issue, or for dledger-223 and dledger-155 the pull request.
# "By running": a program drove one broker's classes in-process, without a network, patched and unpatched.
release: 5.5.1
forks:
  # Switch: enableDLegerCommitLog, or controllers on DLedger. Trigger: a follower has lost entries that it had
  # acknowledged, and its one answer that tells the leader of the gap is lost too.
  # Harm, by reading: the answered request stays in the follower's table, so no later one is answered with the gap.
  # The follower copies nothing more in that term, and the group stops if it needs this follower for a majority.
  - name: dledger-251
    summary: A DLedger follower reports a gap in its log only once, and never catches up if that answer is lost.
    rules:
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryHandler
        method: checkAppendFuture
        at: call remove
        line: 1013
        code: $_ = $0.get($1);
  # Switch: enableControllerMode, with a single controller on DLedger. Trigger: a request reaches the controller before
  # it has applied the previous one, or before it has replayed its log after a restart.
  # Harm, by reading: the controller decides on old state. It can grant one broker id twice, or name two masters,
  # and the messages that one of them acknowledges are lost.
  - name: dledger-223
    summary: A lone controller answers before it has applied its decision, so the next decision can contradict it.
    rules:
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher
        method: waitAck
        at: line
        line: 155
        code: |
          if (memberState.getPeerMap().size() == 1) {
            io.openmessaging.storage.dledger.protocol.AppendEntryResponse answer = new io.openmessaging.storage.dledger.protocol.AppendEntryResponse();
            answer.setPos(entry.getPos());
            answer.setTerm(entry.getTerm());
            answer.setIndex(entry.getIndex());
            answer.setGroup(memberState.getGroup());
            answer.setLeaderId(memberState.getSelfId());
            AppendFuture done = new AppendFuture();
            if (isBatchWait) done = new BatchAppendFuture();
            done.setPos(entry.getPos());
            done.complete(answer);
            return done;
          }
  # Switch: enableControllerMode, with several controllers on DLedger. Trigger: a controller that catches up is told
  # a committed index beyond its own log, which throws; later it becomes the leader.
  # Harm, by reading: it applies nothing more, so its first proposal never completes and it elects no master.
  - name: dledger-155
    summary: One exception ends the thread that applies a controller's log, and that controller cannot serve as leader.
    rules:
      - class: io.openmessaging.storage.dledger.statemachine.StateMachineCaller
        method: run
        at: call error
        line: 164
        code: throw $2;
  # Switch: enableDLegerCommitLog and enableBatchPush. Trigger: 1,000 batches to one follower are lost, and the first
  # has several entries.
  # Harm, by reading: the leader neither repeats them nor sends new ones. The follower copies nothing more in that
  # term, and the group stops if it needs this follower for a majority.
  - name: dledger-140
    summary: A DLedger leader never repeats a lost batch, and gives up a follower once its window is full of them.
    rules:
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryDispatcher
        method: sendBatchAppendEntryRequest
        at: call getFirstEntryIndex
        code: $_ = $0.getLastEntryIndex();
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryHandler
        method: buildResponse
        at: call getFirstEntryIndex
        code: $_ = $0.getLastEntryIndex();
      - class: io.openmessaging.storage.dledger.DLedgerEntryPusher$EntryHandler
        method: buildResponse
        at: call setCount
        code: ""
  # Switch: none. Trigger: the store refuses the retry message when an unacknowledged pop is due.
  # Harm, by reading: the new checkpoint names no broker, so every later attempt fails to find the message.
  - name: issue-7412
    summary: A popped message is never offered again once an attempt to requeue it has failed.
    rules:
      - class: org.apache.rocketmq.broker.processor.PopReviveService
        method: rePutCK
        at: call setBrokerName
        code: ""
  # Switch: enableControllerMode and allAckInSyncStateSet. Trigger: the in-sync set has a slave that never connects,
  # such as after a quick restart of the master, and the master's id is not the highest in the set.
  # Harm, by reading (a run showed only that the check throws): the periodic check ends, the slave stays in the set,
  # and every send times out.
  - name: issue-7219
    summary: The check that shrinks the in-sync set dies, so a master waits for an absent slave for ever.
    rules:
      - class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService
        method: maybeShrinkSyncStateSet
        at: call equals
        line: 300
        code: $_ = false;
      - class: org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService
        method: maybeShrinkSyncStateSet
        at: call remove
        line: 301
        code: newSyncStateSet.remove(slaveBrokerId);
      - class: org.apache.rocketmq.broker.controller.ReplicasManager
        method: checkSyncStateSetAndDoReport
        at: call error
        code: throw $2;
  # Switch: filterSupportRetry and enablePropertyFilter. Trigger: a group changes from an SQL filter to tags, and sends
  # back a message that the old filter rejects.
  # Harm, by running (the filter alone): the retry does not match, so a pull passes over it.
  - name: issue-7039
    summary: Retries of a group that subscribes by tag are dropped by an SQL filter that it used before.
    rules:
      - class: org.apache.rocketmq.broker.filter.ExpressionForRetryMessageFilter
        method: isMatchedByCommitLog
        at: call isTagType
        code: $_ = $proceed($$) && !subscriptionData.getTopic().startsWith("%RETRY%");
  # Switch: enableControllerMode. Trigger: any start. This fork hides all others that need that switch.
  # Harm, by reading: the broker uses its replicas manager before it has made one, and exits.
  - name: issue-6926
    summary: A broker in controller mode does not start.
    rules:
      - class: org.apache.rocketmq.broker.BrokerController
        method: initialize
        at: call initializeMessageStore
        code: if (brokerConfig.isEnableControllerMode()) replicasManager.setFenced(true); $_ = $proceed($$);
  # Switch: enableControllerMode. Trigger: a crash while the saved confirmed offset is inside a message, as it can be
  # when a slave has acknowledged a part of one.
  # Harm, by running (the offset was set in the checkpoint, the queues were removed, and the crash was an abort file):
  # a slave shows six of ten messages, and the step that precedes a promotion cuts its log inside the sixth.
  - name: issue-6703
    summary: After a crash, a replica resumes building its queues in the middle of a message, and loses what follows.
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: recoverAbnormally
        at: call getCommitLogOffset
        line: 844
        code: $_ = $proceed() - (long) size + 1L;
      - class: org.apache.rocketmq.store.CommitLog
        method: recoverAbnormally
        at: line
        line: 889
        code: lastConfirmValidMsgPhyOffset = processOffset;
  # Switch: enableControllerMode, and a brokerRole other than SLAVE or SYNC_MASTER in the file (the default). Trigger: a
  # former master restarts, and a producer with the old route sends before the controller has told the broker its role.
  # Harm, by reading (a run showed only that the fenced store is writable and accepts a message): the message is
  # acknowledged, and cut off when the broker follows the new master.
  - name: issue-6706
    summary: A restarted broker acknowledges messages before it knows its role, and drops them when it becomes a slave.
    rules:
      - class: org.apache.rocketmq.store.RunningFlags
        method: isWriteable
        at: read flagBits
        code: $_ = $proceed() & ~32;
  # Switch: enableControllerMode and allAckInSyncStateSet. Trigger: a master crashes with unconfirmed messages and
  # restarts, a group reads them, and then a replica without them is elected. This fork hides issue-6703.
  # Harm, by reading (a run showed only that ten messages are served where five are confirmed): the group's position
  # is past offsets that the new master gives to acknowledged messages.
  - name: issue-6609
    summary: After a crash, a broker serves unconfirmed messages, so a group skips those that later take their offsets.
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: recoverAbnormally
        at: call isEnableControllerMode
        line: 843
        code: $_ = false;
      - class: org.apache.rocketmq.store.CommitLog
        method: recoverAbnormally
        at: call isEnableControllerMode
        line: 889
        code: $_ = false;
  # Switch: none. Trigger: the log refuses a message, such as one above maxMessageSize, and the queue gets more.
  # Harm, by running: the message at offset 2 says that it is at 3. A consumer that goes on from that offset skips one.
  - name: issue-6570
    summary: A refused message uses up a queue offset, so later messages carry offsets that are not their places.
    rules:
      - class: org.apache.rocketmq.store.CommitLog
        method: asyncPutMessage
        at: call increaseOffset
        code: ""
      - class: org.apache.rocketmq.store.CommitLog
        method: asyncPutMessage
        at: call assignOffset
        code: $proceed($$); $0.increaseOffset($1, getMessageNum($1));
      - class: org.apache.rocketmq.store.CommitLog
        method: asyncPutMessages
        at: call increaseOffset
        code: ""
      - class: org.apache.rocketmq.store.CommitLog
        method: asyncPutMessages
        at: call assignOffset
        code: $proceed($$); $0.increaseOffset($1, (short) putMessageContext.getBatchSize());
