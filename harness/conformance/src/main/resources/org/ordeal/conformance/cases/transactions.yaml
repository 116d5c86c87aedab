title: Transactions
demands: |
  These cases test the rules for [transactions](../sequences.md#transactions).
cases:
  half-invisible:
    shows: A half message cannot be consumed.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
    - maxOffset
    - pull
    expect: [0, {code: 0, offset: 0}, 19]
  commit:
    shows: A committed message can be consumed once.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset: {}
      until: {fields.offset: "1"}
    - pull
    expect: [0, 0, {code: 0, offset: 1}, {code: 0, messages: 1, sysFlag: 8, PGROUP: producer}]
  rollback:
    shows: A message that is rolled back is never consumed.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {decision: 12, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - send: {body: committed, properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: later
    - endTransaction: {tranStateTableOffset: $later.fields.queueOffset, commitLogOffset: $later.position}
    - pull: {}
      until: {messages: "1"}
    expect: [0, 0, 0, 0, {code: 0, messages: 1, body: committed, sysFlag: 8, PGROUP: producer}]
  commit-one-way:
    shows: Clients end transactions one-way.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {header: {flag: 2}, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset: {}
      until: {fields.offset: "1"}
    expect: [0, ignored, {code: 0, offset: 1}]
  commit-other-group:
    shows: Another group of producers cannot commit.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {producerGroup: other, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset
    expect: [0, 1, {code: 0, offset: 0}]
  commit-wrong-offset:
    shows: A commit with a wrong offset in the half topic is refused.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset+7, commitLogOffset: $half.position}
    - maxOffset
    expect: [0, 1, {code: 0, offset: 0}]
  unknown:
    shows: A producer that does not know the outcome leaves the message invisible.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {header: {flag: 2}, decision: 0, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset
    expect: [0, ignored, {code: 0, offset: 0}]
  committed-twice:
    shows: A second commit delivers the message a second time.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset: {}
      until: {fields.offset: "1"}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - {maxOffset: {}, repeatFor: 1500}
    expect: [0, 0, {code: 0, offset: 1}, 0, {code: 0, offset: 2}]
  committed-after-rollback:
    shows: A commit after a rollback delivers the message.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {decision: 12, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - {maxOffset: {}, repeatFor: 1500}
    expect: [0, 0, 0, {code: 0, offset: 1}]
  commit-nothing:
    shows: A commit at a position without a message is refused.
    given: [topic]
    steps:
    - endTransaction: {commitLogOffset: 999999999999}
    expect: [1]
  half-without-group:
    shows: A half message is accepted without its producer's group.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true"}}
    expect: [0]
  half-unknown-topic:
    shows: A half message to an unknown topic creates the topic.
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
    - showTopic
    expect: [0, {code: 0, readQueueNums: 4, writeQueueNums: 4, perm: 6}]
  half-tagged:
    shows: A committed message has its tags, keys and properties.
    given: [topic, group]
    steps:
    - send: {flag: 3, properties: {TRAN_MSG: "true", PGROUP: producer, TAGS: a, KEYS: k, mine: yours}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - pull: {subscription: a}
      until: {messages: "1"}
    expect: [0, 0, {code: 0, messages: 1, sysFlag: 8, flag: 3, TAGS: a, KEYS: k, mine: yours, PGROUP: producer}]
  half-by-flag:
    shows: The flag of a half message alone makes a message invisible.
    given: [topic, group]
    steps:
    - send: {sysFlag: 4}
    - maxOffset
    expect: [0, {code: 0, offset: 0}]
  asked:
    shows: The broker asks the producer for the state of a transaction that nobody has ended.
    given:
    - topic
    - group
    - producerHeartbeat: {}
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group, TAGS: a}}
    - request: {code: 39, body: messages}
    expect: [0, {code: 39, messages: 1, TRANSACTION_CHECK_TIMES: 1, TAGS: a, PGROUP: $group}]
  asked-flag:
    shows: A message that is committed after a check has lost its flag.
    given:
    - topic
    - group
    - producerHeartbeat
    - send: {flag: 7, properties: {TRAN_MSG: "true", PGROUP: $group}}
    steps:
    - {request: {code: 39, body: messages}, as: question, only: [body]}
    - endTransaction: {producerGroup: $group, fromTransactionCheck: true, tranStateTableOffset: $question.fields.tranStateTableOffset, commitLogOffset: $question.fields.commitLogOffset}
    - {pull: {most: 1}, until: {code: "0"}, only: [flag]}
    expect: [{code: 39, messages: 1, body: message}, 0, {code: 0, messages: 1, flag: 0}]
  asked-again:
    shows: A producer that does not answer is asked again, and told how often.
    given:
    - topic
    - group
    - producerHeartbeat: {}
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group}}
    - request: {code: 39, body: messages}
    - request: {code: 39, body: messages}
    expect: [0, {code: 39, messages: 1, TRANSACTION_CHECK_TIMES: 1, PGROUP: $group}, {code: 39, messages: 1, TRANSACTION_CHECK_TIMES: 2, PGROUP: $group}]
  asked-and-rolled-back:
    shows: The producer's answer to the broker's question can roll the message back.
    given:
    - topic
    - group
    - producerHeartbeat: {}
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group}}
    - request: {code: 39, body: messages}
      as: question
    - endTransaction: {decision: 12, producerGroup: $group, fromTransactionCheck: true, tranStateTableOffset: $question.fields.tranStateTableOffset, commitLogOffset: $question.fields.commitLogOffset}
    - maxOffset
    expect: [0, {code: 39, messages: 1, TRANSACTION_CHECK_TIMES: 1, PGROUP: $group}, 0, {code: 0, offset: 0}]
  asked-and-committed:
    shows: The producer's answer to the broker's question commits the message.
    given:
    - topic
    - group
    - producerHeartbeat: {}
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group}}
    - request: {code: 39, body: messages}
      as: question
    - endTransaction: {producerGroup: $group, fromTransactionCheck: true, tranStateTableOffset: $question.fields.tranStateTableOffset, commitLogOffset: $question.fields.commitLogOffset}
    - pull: {}
      until: {messages: "1"}
    expect: [0, {code: 39, messages: 1, TRANSACTION_CHECK_TIMES: 1, PGROUP: $group}, 0, {code: 0, messages: 1, sysFlag: 8, PGROUP: $group}]
  commit-field-missing:
    shows: A commit needs the group, both offsets and the decision. The other fields are optional.
    each: [producerGroup, tranStateTableOffset, commitLogOffset, decision, fromTransactionCheck, msgId]
    given: [topic]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position, "@value": null}
    expect:
      "producerGroup; tranStateTableOffset; commitLogOffset; decision": [0, 1]
      "fromTransactionCheck; msgId": [0, 0]
  commit-order:
    shows: Messages enter their own queue in the order of their commits, with their flags and keys.
    given: [{topic: {read: 2, write: 2}}, group]
    steps:
    - send: {queue: 1, body: {hex: "789ccbcf4b050002910143"}, sysFlag: 5, properties: {TRAN_MSG: "true", PGROUP: producer, KEYS: k}}
      as: one
    - send: {queue: 1, body: two, properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: two
    - endTransaction: {tranStateTableOffset: $two.fields.queueOffset, commitLogOffset: $two.position}
    - endTransaction: {tranStateTableOffset: $one.fields.queueOffset, commitLogOffset: $one.position}
    - pull: {queue: 1}
      until: {messages: "2"}
      only: [body, sysFlag, queueOffset]
    - queryMessage: {}
      until: {code: "0"}
      only: [body]
    expect: [0, 0, 0, 0, {code: 0, messages: 2, body: [two, hex 789ccbcf4b050002910143], sysFlag: [8, 9], queueOffset: [0, 1]}, {code: 0, messages: 1, body: hex 789ccbcf4b050002910143}]
  commit-retried:
    shows: A committed message that is given back comes again without another commit.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - pull: {}
      as: first
      until: {messages: "1"}
      only: [commitLogOffset]
    - sendBack: {offset: "$first.message[0].commitLogOffset"}
    - pull: {topic: $retry}
      until: {messages: "1"}
      only: [body, reconsumeTimes, RETRY_TOPIC]
    expect: [0, 0, {code: 0, messages: 1}, 0, {code: 0, messages: 1, body: message, reconsumeTimes: 1, RETRY_TOPIC: $topic}]
  open-among-ended:
    shows: A producer that connects later is asked only about the open transaction of its own group.
    given: [topic]
    steps:
    - send: {body: foreign, properties: {TRAN_MSG: "true", PGROUP: $group-2}}
    - send: {body: open, properties: {TRAN_MSG: "true", PGROUP: $group}}
      as: open
    - endTransaction: {header: {flag: 2}, decision: 0, producerGroup: $group, tranStateTableOffset: $open.fields.queueOffset, commitLogOffset: $open.position}
    # In another group: Apache RocketMQ may ask about a transaction that has just ended.
    - send: {body: ended, properties: {TRAN_MSG: "true", PGROUP: $group-2}}
      as: ended
    - endTransaction: {decision: 12, producerGroup: $group-2, tranStateTableOffset: $ended.fields.queueOffset, commitLogOffset: $ended.position}
    - maxOffset: {}
      repeatFor: 2500
    - producerHeartbeat: {}
      only: []
    - request: {code: 39, body: messages}
      only: [body]
    - request: {code: 39, body: messages}
      only: [body]
    expect: [0, 0, ignored, 0, 0, {code: 0, offset: 0}, 0, {code: 39, messages: 1, body: open}, {code: 39, messages: 1, body: open}]
  immunity:
    shows: The producer is not asked before `CHECK_IMMUNITY_TIME_IN_SECONDS`.
    given: [topic, producerHeartbeat]
    steps:
    - send: {born: $now, properties: {TRAN_MSG: "true", PGROUP: $group, CHECK_IMMUNITY_TIME_IN_SECONDS: 6}}
    - request: {code: 39, body: messages}
      notBefore: 4000
      only: [body]
    expect: [0, {code: 39, messages: 1, body: message}]
  producers-in-turn:
    shows: Each producer of the group is asked in turn.
    given: [topic, producerHeartbeat, {heartbeat: {body: {clientID: other, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}, client: other}, &open {send: {properties: {TRAN_MSG: "true", PGROUP: $group}}}, *open]
    steps:
    - {request: {code: 39, body: messages}, only: []}
    - {request: {code: 39, body: messages}, client: other, only: []}
    expect: [{code: 39, messages: 1}, {code: 39, messages: 1}]
  delayed:
    shows: A half message with a @name is not delivered, even after its commit.
    each:
    - {name: level, key: DELAY, wait: 1}
    - {name: timer, key: TIMER_DELAY_SEC, wait: 2}
    given: [topic, {send: {properties: {TRAN_MSG: "true", PGROUP: producer, "@key": "@wait"}}, as: half}]
    steps:
    - {maxOffset: {}, repeatFor: 3500}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - {maxOffset: {}, repeatFor: 8000}
    expect: [{code: 0, offset: 0}, 0, {code: 0, offset: 0}]
