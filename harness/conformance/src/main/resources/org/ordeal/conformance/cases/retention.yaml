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
  queue-files:
    shows: A queue of several files goes on after @value expired messages.
    each: [1199, 1200, 1201]
    given: [topic, group, {sendBatch: {body: {batch: [{body: x, times: "@value"}]}}}, expire]
    steps:
    - maxOffset
    - {sendBatch: {}, only: [queueOffset]}
    - {minOffset: {}, until: {fields.offset: "@value"}}
    - restart
    - {pull: {offset: "@value", most: 1}, only: *places}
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
  settings:
    shows: Topics, groups and modes outlive the files of their time.
    given: [{topic: {read: 3, write: 2, order: true, attributes: +message.type=FIFO}}, {group: {body: {groupName: $group, retryMaxTimes: 2}}}, requestMode, {commit: {offset: 0}}, expire, restart, heartbeat]
    steps:
    - showTopic
    - {showGroup: {}, only: [retryMaxTimes]}
    - offset: {setZeroIfNotFound: false}
    - {assignment: {}, until: {"body.messageQueueAssignments[0].messageQueue.topic": $topic}}
  waits:
    shows: A pull that waits is still answered when a message comes.
    given: [topic, group, sendBatch, expire, restart]
    steps:
    - {pull: {offset: 3, sysFlag: 6, suspendTimeoutMillis: 30000}, as: waiting, begin: true}
    - {send: {}, client: other, only: []}
    - {answer: {of: waiting}, within: 15000, only: [queueOffset]}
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
