title: Restarts
demands: |
  Clients find the same state after a clean restart of the broker and its NameServer. Each case has two restarts. The reference broker must give the same answers after `kill -9`, a change of leader and back, or a time without a majority.
restarts: [stop, kill, transfer, outage]
properties: {transactionCheckMax: 1000}
cases:
  messages:
    shows: Messages keep their offsets, and are found by tag, key, id and time.
    given: [topic, group, sendBatch, {send: {body: tagged, flag: 5, properties: {TAGS: b, KEYS: j k, mine: é}}, as: sent}, restart]
    steps:
    - {send: {properties: {TAGS: b, KEYS: later}}, only: [queueOffset]}
    - restart
    - {send: {}, only: [queueOffset]}
    - {pull: {subscription: b}, as: read, only: [body, queueOffset, flag, mine, KEYS, bornTimestamp, nextBeginOffset]}
    - {pull: {}, client: follower, until: {messages: "6"}, only: [body, queueOffset]}
    - {queryMessage: {maxNum: 1}, only: [body, queueOffset]}
    - {queryMessage: {key: later, maxNum: 1}, only: [queueOffset]}
    - {viewMessage: {offset: $sent.position}, only: [body, queueOffset]}
    - searchOffset: {timestamp: "$read.message[2].storeTimestamp"}
    expect: [{code: 0, queueOffset: 4}, 0, {code: 0, queueOffset: 5}, {code: 0, messages: 3, body: [two, tagged, message], queueOffset: [1, 3, 4], flag: [0, 5, 0], mine: é, KEYS: [j k, later], bornTimestamp: [$born, $born, $born], nextBeginOffset: 6}, {code: 0, messages: 6, body: [one, two, three, tagged, message, message], queueOffset: [0, 1, 2, 3, 4, 5]}, {code: 0, messages: 1, body: tagged, queueOffset: 3}, {code: 0, messages: 1, queueOffset: 4}, {code: 0, messages: 1, body: tagged, queueOffset: 3}, {code: 0, offset: 4}]
  topic:
    shows: A topic keeps its last settings, and its route.
    given: [topic, {topic: {read: 300, write: 2, order: true, topicSysFlag: 1, topicFilterType: MULTI_TAG, attributes: +message.type=FIFO}}, restart]
    steps:
    - &route {route: {}, until: {code: "0"}, only: [perm, readQueueNums, writeQueueNums, topicSysFlag]}
    - showTopic
    - topic: {read: 3, write: 1, perm: 4}
    - restart
    - *route
    - showTopic
    expect: [{code: 0, readQueueNums: 300, writeQueueNums: 2, perm: 6, topicSysFlag: 1}, {code: 0, readQueueNums: 300, writeQueueNums: 2, perm: 6}, 0, 0, {code: 0, readQueueNums: 3, writeQueueNums: 1, perm: 4, topicSysFlag: 0}, {code: 0, readQueueNums: 3, writeQueueNums: 1, perm: 4}]
  created-by-clients:
    shows: Topics that clients have caused keep their routes and messages.
    given: [group, heartbeat, {send: {queue: 3}, as: sent}, {sendBack: {offset: $sent.position, delayLevel: -1}}, restart, restart]
    steps:
    - *route
    - {route: {topic: $retry}, only: [perm, readQueueNums]}
    - {pull: {queue: 3}, only: [body]}
    - maxOffset: {topic: $dlq}
    expect: [{code: 0, readQueueNums: 4, writeQueueNums: 4, perm: 6, topicSysFlag: 0}, {code: 0, readQueueNums: 1, perm: 6}, {code: 0, messages: 1, body: message}, {code: 0, offset: 1}]
  unusual-names:
    shows: Queues with unusual names and high numbers stay apart.
    given: [{topic: {name: "$topic|%41", read: 300, write: 300}}, {topic: {name: "$topic|A"}}, group, {send: {topic: "$topic|%41", queue: 256, body: high}}, {send: {topic: "$topic|%41"}}, {sendBatch: {topic: "$topic|A"}}, {commit: {topic: "$topic|%41", queue: 256}}, restart, restart]
    steps:
    - {pull: {topic: "$topic|%41", queue: 256}, only: [body]}
    - {pull: {topic: "$topic|%41"}, only: [body]}
    - {pull: {topic: "$topic|A"}, only: [body]}
    - offset: {topic: "$topic|%41", queue: 256}
    expect: [{code: 0, messages: 1, body: high}, {code: 0, messages: 1, body: message}, {code: 0, messages: 3, body: [one, two, three]}, {code: 0, offset: 1}]
  deleted:
    shows: A deleted topic and a deleted group stay deleted.
    given: [topic, {topic: {name: $topic-2}}, group, send, {commit: {topic: $topic-2}}, restart, {deleteTopic: {}, client: follower}, {deleteGroup: {}, client: follower}, forgetTopic, restart]
    steps:
    - {showTopic: {}, only: []}
    - route
    - {allGroups: {}, about: $group, only: [groupName]}
    - offset: {topic: $topic-2, setZeroIfNotFound: false}
    expect: [17, 17, {code: 0, groupName: []}, 22]
  created-again:
    shows: A topic that was created again has only its new messages.
    given: [topic, group, sendBatch, commit, restart, deleteTopic, topic, {send: {body: new}}, restart]
    steps:
    - {pull: {}, only: [body, queueOffset]}
    - offset: {setZeroIfNotFound: false}
    - {send: {}, only: [queueOffset]}
    expect: [{code: 0, messages: 1, body: new, queueOffset: 0}, 22, {code: 0, queueOffset: 1}]
  group:
    shows: A group keeps its last settings.
    given: [topic, send, {group: {body: {groupName: $group, consumeEnable: false, retryMaxTimes: 0, retryQueueNums: 3}}}]
    steps:
    - &pulled {pull: {}, only: [body]}
    - restart
    - {heartbeat: {}, only: []}
    - *pulled
    - &group {showGroup: {}, only: [consumeEnable, retryMaxTimes, retryQueueNums]}
    - group: {body: {groupName: $group, retryMaxTimes: 2}}
    - restart
    - *pulled
    - *group
    expect: [16, 0, 0, 16, {code: 0, consumeEnable: false, retryMaxTimes: 0, retryQueueNums: 3}, 0, 0, {code: 0, messages: 1, body: message}, {code: 0, consumeEnable: true, retryMaxTimes: 2, retryQueueNums: 1}]
  offset:
    shows: The last commit counts, also if it is @value and repeats an earlier commit.
    each: [0, 3, 5000000000]
    given: [topic, group, sendBatch, {commit: {offset: 2}}, {commit: {offset: "@value"}}, restart]
    steps:
    - &offset {offset: {setZeroIfNotFound: false}}
    - commit
    - restart
    - *offset
    - commit: {offset: "@value"}
    - *offset
    expect:
      "0": [{code: 0, offset: 0}, 0, 0, {code: 0, offset: 1}, 0, {code: 0, offset: 0}]
      "3": [{code: 0, offset: 3}, 0, 0, {code: 0, offset: 1}, 0, {code: 0, offset: 3}]
      "5000000000": [{code: 0, offset: 5000000000}, 0, 0, {code: 0, offset: 1}, 0, {code: 0, offset: 5000000000}]
  reset:
    shows: An offset that was reset or copied stays.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, sendBatch, {commit: {offset: 3}}, heartbeat, cloneOffsets, restart]
    steps:
    - {reset: {queueId: 0, offset: 1}, only: []}
    - restart
    - offset
    - offset: {consumerGroup: $group-2}
    expect: [0, 0, {code: 0, offset: 1}, {code: 0, offset: 3}]
  request-mode:
    shows: A group keeps its last mode.
    given: [topic, group, requestMode, restart, heartbeat]
    steps:
    - &assigned {assignment: {}, until: {"body.messageQueueAssignments[0].messageQueue.topic": $topic}}
    - requestMode: {body: {consumerGroup: $group, topic: $topic, mode: PULL, popShareQueueNum: 0}}
    - restart
    - {heartbeat: {}, only: []}
    - *assigned
    expect: [{code: 0, queueId: -1, mode: POP}, 0, 0, 0, {code: 0, queueId: 0, mode: PULL}]
  lock:
    shows: The owner of a lock renews it; a released lock stays free.
    given: [topic, group, lock, restart]
    steps: [lock, lockByOther, unlock, restart, lockByOther, lock]
    expect: [{code: 0, queueId: 0}, {code: 0, queueId: []}, 0, 0, {code: 0, queueId: 0}, {code: 0, queueId: []}]
  subscription:
    shows: A consumer must tell its subscription again.
    given: [topic, group, send, heartbeat, restart, restart]
    steps:
    - members
    - {pull: {sysFlag: 0, subVersion: 1}, only: []}
    expect: [1, 24]
  # A message with a level may come twice if it is due just at a crash.
  waiting:
    shows: Messages with a @name come, and not early.
    each:
    - {name: level, short: {DELAY: 1, TAGS: short}, middle: {DELAY: 3, TAGS: middle}, long: {DELAY: 18, TAGS: long}}
    - {name: timer, short: {TIMER_DELAY_MS: 1500, TAGS: short}, middle: {TIMER_DELAY_SEC: 10, TAGS: middle}, long: {TIMER_DELAY_SEC: 7200, TAGS: long}}
    given: [topic, group, {send: {properties: "@long"}}]
    steps:
    - {send: {properties: "@middle"}, only: []}
    - restart
    - {send: {properties: "@short"}, only: []}
    - restart
    - {pull: {subscription: middle, most: 1}, until: {code: "0"}, notBefore: 9000, only: []}
    - {pull: {subscription: short, most: 1}, until: {code: "0"}, only: []}
    - {pull: {subscription: long}, only: []}
    expect: [0, 0, 0, 0, {code: 0, messages: 1}, {code: 0, messages: 1}, 20]
  delivered:
    shows: Delayed messages that have come do not come again.
    given:
    - topic
    - &level {send: {properties: {DELAY: 1}}}
    - &timer {send: {properties: {TIMER_DELAY_MS: 1500}}}
    - {maxOffset: {}, until: {fields.offset: "2"}}
    - &settled {maxOffset: {}, repeatFor: 2000}
    - restart
    - *level
    - *timer
    - {maxOffset: {}, until: {fields.offset: "4"}}
    - *settled
    - restart
    steps: [*settled]
    expect: [{code: 0, offset: 4}]
  large:
    shows: The largest message is kept, and taken again.
    given: [topic, group, &large {send: {body: {size: 262144}}}, restart, *large, restart]
    steps:
    - {pull: {offset: 1}, only: [body]}
    expect: [{code: 0, messages: 1}]
  recall:
    shows: A recalled message stays recalled.
    given: [topic, group, {send: {properties: {TIMER_DELAY_SEC: 12}}, as: sent}, {send: {body: kept, properties: {TIMER_DELAY_SEC: 14}}}]
    steps:
    - {recall: {recallHandle: $sent.fields.recallHandle}, only: []}
    - restart
    - restart
    - {pull: {most: 1}, until: {code: "0"}, only: [body]}
    expect: [0, 0, 0, {code: 0, messages: 1, body: kept}]
  retry:
    shows: A message is given back by the position that it had before.
    given: [topic, group, {send: {}, as: sent}, restart, {sendBack: {offset: $sent.position, delayLevel: 3}}, restart]
    steps:
    - {pull: {topic: $retry, most: 1}, until: {code: "0"}, only: [body, reconsumeTimes, RETRY_TOPIC]}
    expect: [{code: 0, messages: 1, body: message, reconsumeTimes: 1, RETRY_TOPIC: $topic}]
  transactions:
    shows: The broker still asks about an open transaction, and ends others by their old positions.
    given:
    - topic
    - group
    - send: {body: open, properties: {TRAN_MSG: "true", PGROUP: $group}}
    - {send: {body: rolled-back, properties: &half {TRAN_MSG: "true", PGROUP: producer}}, as: one}
    - {send: {body: committed, properties: *half}, as: two}
    - endTransaction: {decision: 12, tranStateTableOffset: $one.fields.queueOffset, commitLogOffset: $one.position}
    - restart
    - endTransaction: {tranStateTableOffset: $two.fields.queueOffset, commitLogOffset: $two.position}
    - restart
    - producerHeartbeat
    steps:
    - {request: {code: 39, body: messages}, as: question, only: [body]}
    - endTransaction: {producerGroup: $group, fromTransactionCheck: true, tranStateTableOffset: $question.fields.tranStateTableOffset, commitLogOffset: $question.fields.commitLogOffset}
    - {pull: {}, until: {messages: "2"}, only: [body]}
    expect: [{code: 39, messages: 1, body: open}, 0, {code: 0, messages: 2, body: [committed, open]}]
  pop:
    shows: Of popped messages, only the unacknowledged one comes again.
    given: [topic, group, sendBatch, {pop: {queue: 0, invisibleTime: 10000}, as: popped}, {ack: {extraInfo: $popped.receipt}}, {changeInvisible: {offset: 1, extraInfo: $popped.receipt, invisibleTime: 3600000}}]
    steps:
    - {offset: {}, until: {fields.offset: "3"}}
    - restart
    - restart
    - {pop: {most: 1}, until: {code: "0"}, only: [body]}
    expect: [{code: 0, offset: 3}, 0, 0, {code: 0, messages: 1, body: three}]
  pop-receipt:
    shows: A message stays hidden, and its receipt stays valid.
    given: [topic, group, send, {pop: {queue: 0, invisibleTime: 3600000}, as: popped}]
    steps:
    - {offset: {}, until: {fields.offset: "1"}}
    - restart
    - {maxOffset: {topic: $retry_$topic}, repeatFor: 1500}
    - {pop: {}, only: []}
    - restart
    - {changeInvisible: {extraInfo: $popped.receipt, invisibleTime: 1000}, only: []}
    - {pop: {}, until: {code: "0"}, only: [body, reconsumeTimes]}
    expect: [{code: 0, offset: 1}, 0, {code: 0, offset: 0}, 210, 0, 0, {code: 0, messages: 1, body: message, reconsumeTimes: 1}]
  ordered-pop:
    shows: An ordered pop hides its queue until all its messages are acknowledged.
    given: [topic, group, sendBatch, {pop: {queue: 0, most: 2, order: true, invisibleTime: 3600000}, as: popped}, restart]
    steps:
    - &ordered {pop: {queue: 0, order: true}, only: [body]}
    - ack: {offset: 1, extraInfo: $popped.receipt}
    - restart
    - *ordered
    - ack: {offset: 0, extraInfo: $popped.receipt}
    - *ordered
    expect: [210, 0, 0, 210, 0, {code: 0, messages: 1, body: three}]
  values:
    shows: The NameServer keeps the last state of its values.
    given: [putValue, {putValue: {key: gone}}, {putValue: {namespace: $group}}, {putValue: {value: "é \"new\""}}, restart]
    steps:
    - listValues
    - deleteValue: {key: gone}
    - restart
    - listValues
    - getValue: {namespace: $group}
    expect: [{code: 0, k: é "new", gone: v}, 0, 0, {code: 0, k: é "new"}, {code: 0, value: v}]
  lock-of-another:
    shows: "A restart forgets locks: another client gets the queue at once."
    given: [topic, group, lock, restart]
    steps: [lockByOther, restart, lockByOther]
    expect: [{code: 0, queueId: 0}, 0, {code: 0, queueId: 0}]
  committed-again:
    shows: A commit that is repeated after a restart delivers the message a second time.
    given: [topic, {send: {properties: *half}, as: half}, &commit {endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}}, restart, restart]
    steps:
    - *commit
    - {maxOffset: {}, repeatFor: 1500}
    expect: [0, {code: 0, offset: 2}]
  backlog:
    shows: Of many messages with a @name, none is left behind.
    each:
    - {name: level, properties: {DELAY: 2}, count: 200, last: 199}
    - {name: timer, properties: {TIMER_DELAY_SEC: 6}, count: 1100, last: 1099}
    given: [topic, group, {send: {properties: "@properties"}, times: "@count"}, restart, restart]
    steps:
    - {pull: {offset: "@last", most: 1}, until: {code: "0"}, only: []}
    expect: [{code: 0, messages: 1}]
