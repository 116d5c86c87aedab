title: Expired messages
demands: |
  Old files of the log are deleted, but offsets go on, and settings stay. In each case, files expire and the broker is restarted. The reference broker must give the same answers from a member that got its state as a snapshot.
restarts: [stop, replace, rejoin]
cases:
  whole-queue:
    shows: A queue whose messages have all expired keeps its end.
    given: [topic, group, sendBatch, commit, expire]
    steps:
    - &expired {minOffset: {}, until: {fields.offset: "3"}}
    - &behind {pull: {offset: 1}, only: &places [body, queueOffset, nextBeginOffset, minOffset, maxOffset]}
    - {pull: {offset: 3}, only: *places}
    - restart
    - offset
    - maxOffset
    - {send: {}, only: [queueOffset]}
    - *behind
    - {pull: {offset: 3}, only: *places}
    expect: [{code: 0, offset: 3}, {code: 21, nextBeginOffset: 3, minOffset: 3, maxOffset: 3}, {code: 19, nextBeginOffset: 3, minOffset: 3, maxOffset: 3}, 0, {code: 0, offset: 1}, {code: 0, offset: 3}, {code: 0, queueOffset: 3}, {code: 21, nextBeginOffset: 3, minOffset: 3, maxOffset: 4}, {code: 0, messages: 1, body: message, queueOffset: 3, nextBeginOffset: 4, minOffset: 3, maxOffset: 4}]
  beginning:
    shows: Every search begins at the oldest message that is left.
    given: [topic, group, send, send, {send: {body: old, properties: {KEYS: k}}, as: old}, expire, {send: {body: new, properties: {KEYS: k}}}, send]
    steps:
    - *expired
    - searchOffset
    - {queryMessage: {}, until: {code: "0"}, only: [body]}
    - {viewMessage: {offset: $old.position}, only: []}
    - {sendBack: {offset: $old.position}, only: []}
    - restart
    - *behind
    - {pull: {offset: 99}, only: *places}
    - {pull: {offset: 3, most: 1}, only: [storeTimestamp]}
    - earliest
    - searchOffset
    - {queryMessage: {maxNum: 1}, only: [body]}
    - {topicStats: {}, only: *places}
    expect: [{code: 0, offset: 3}, {code: 0, offset: 3}, {code: 0, messages: 1, body: new}, 1, 1, 0, {code: 21, nextBeginOffset: 3, minOffset: 3, maxOffset: 5}, {code: 21, nextBeginOffset: 5, minOffset: 3, maxOffset: 5}, {code: 0, messages: 1}, 0, {code: 0, offset: 3}, {code: 0, messages: 1, body: new}, {code: 0, minOffset: 3, maxOffset: 5}]
  queue-files:
    shows: A queue of several files goes on after @value expired messages.
    each: [1199, 1201]
    given: [topic, group, {sendBatch: {body: {batch: [{body: x, times: "@value"}]}}}, expire]
    steps:
    - maxOffset
    - {sendBatch: {}, only: [queueOffset]}
    - {minOffset: {}, until: {fields.offset: "@value"}}
    - restart
    - {pull: {offset: "@value", most: 1}, only: *places}
    expect:
      "1199": [{code: 0, offset: 1199}, {code: 0, queueOffset: 1199}, {code: 0, offset: 1199}, 0, {code: 0, messages: 1, body: one, queueOffset: 1199, nextBeginOffset: 1200, minOffset: 1199, maxOffset: 1202}]
      "1201": [{code: 0, offset: 1201}, {code: 0, queueOffset: 1201}, {code: 0, offset: 1201}, 0, {code: 0, messages: 1, body: one, queueOffset: 1201, nextBeginOffset: 1202, minOffset: 1201, maxOffset: 1204}]
  # Apache's minOffset after the restart is 0 or 1200: it keeps the full file if it cleans up before the send.
  queue-files-1200:
    shows: A queue goes on after all messages of a full file have expired.
    given: [topic, group, {sendBatch: {body: {batch: [{body: x, times: 1200}]}}}, expire]
    steps:
    - maxOffset
    - {sendBatch: {}, only: [queueOffset]}
    - {minOffset: {}, until: {fields.offset: "1200"}}
    - restart
    - {pull: {offset: 1200, most: 1}, only: [body, queueOffset, nextBeginOffset, maxOffset]}
    expect: [{code: 0, offset: 1200}, {code: 0, queueOffset: 1200}, {code: 0, offset: 1200}, 0, {code: 0, messages: 1, body: one, queueOffset: 1200, nextBeginOffset: 1201, maxOffset: 1203}]
  new-group:
    shows: A new group has no offset, and a reset leads to the oldest message.
    given: [topic, group, sendBatch, expire, sendBatch]
    steps:
    - *expired
    - restart
    - offset
    - commit: {offset: 6}
    - {reset: {timestamp: 1}, only: []}
    - offset
    expect: [{code: 0, offset: 3}, 0, 22, 0, 0, {code: 0, offset: 3}]
  pop:
    shows: A pop of a group that is @name finds the messages that are left.
    each:
    - {name: new, first: group, pop: {queue: 0}}
    - {name: late, first: group, pop: {queue: 0, initMode: 1}}
    - {name: slow, first: commit, pop: {queue: 0, initMode: 1}}
    - {name: ordered, first: commit, pop: {queue: 0, order: true}}
    given: [topic, group, sendBatch, "@first", expire, sendBatch]
    steps:
    - *expired
    - restart
    - {pop: "@pop", as: popped, until: {code: "0"}, only: [queueOffset]}
    - ack: {offset: 5, extraInfo: $popped.receipt}
    expect:
      "new; slow; ordered": [{code: 0, offset: 3}, 0, {code: 0, messages: 3, queueOffset: [3, 4, 5]}, 0]
      "late": [{code: 0, offset: 3}, 0, {code: 0, messages: 1, queueOffset: 5}, 0]
  settings:
    shows: Topics, groups and modes outlive the files of their time.
    given: [{topic: {read: 3, write: 2, order: true, attributes: +message.type=FIFO}}, {group: {body: {groupName: $group, retryMaxTimes: 2}}}, requestMode, {commit: {offset: 0}}, expire, restart, heartbeat]
    steps:
    - showTopic
    - {showGroup: {}, only: [retryMaxTimes]}
    - offset: {setZeroIfNotFound: false}
    - {assignment: {}, until: {"body.messageQueueAssignments[0].messageQueue.topic": $topic}}
    expect: [{code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}, {code: 0, retryMaxTimes: 2}, {code: 0, offset: 0}, {code: 0, queueId: -1, mode: POP}]
  waits:
    shows: A pull that waits is still answered when a message comes.
    given: [topic, group, sendBatch, expire, restart]
    steps:
    - {pull: {offset: 3, sysFlag: 6, suspendTimeoutMillis: 30000}, as: waiting, begin: true}
    - {send: {}, client: other, only: []}
    - {answer: {of: waiting}, within: 15000, only: [queueOffset]}
    expect: [begun, 0, {code: 0, messages: 1, queueOffset: 3}]
  # Each kind waits in a file of its own, longer than the kind before it, so that none protects
  # another. Apache RocketMQ keeps these files only because it deletes nothing in its first minute.
  held-back:
    shows: Delays, open transactions and timers end as usual, before and after the deletion.
    given:
    - topic
    - group
    - send: {body: level, properties: {DELAY: 3}}
    - &fill {send: {topic: $topic-2, body: {size: 262000}}}
    - *fill
    - *fill
    - *fill
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group}}
    - *fill
    - *fill
    - *fill
    - *fill
    - send: {body: timer, properties: {TIMER_DELAY_SEC: 22}}
    - expire
    steps:
    - {maxOffset: {}, until: {fields.offset: "2"}}
    - {maxOffset: {topic: TRANS_CHECK_MAX_TIME_TOPIC}, until: {fields.offset: "1"}}
    - restart
    - {producerHeartbeat: {}, only: []}
    - {send: {body: later, properties: {TRAN_MSG: "true", PGROUP: $group}}, only: []}
    - {send: {body: later, properties: {DELAY: 1}}, only: []}
    - {send: {body: later, properties: {TIMER_DELAY_SEC: 2}}, only: []}
    - {request: {code: 39, body: messages}, only: [body]}
    - {pull: {offset: 2}, until: {messages: "2"}, only: [body]}
    expect: [{code: 0, offset: 2}, {code: 0, offset: 1}, 0, 0, 0, 0, 0, {code: 39, messages: 1, body: later}, {code: 0, messages: 2, body: [later, later]}]
