title: Transactions
demands: |
  A half message (property `TRAN_MSG`) is invisible until its producer ends the transaction with request 37: `commitOrRollback` is 8 to commit and 12 to roll back.

  - The request names the half message by its position in the commit log and its offset in the half topic. Both must be right, and the group of producers too.
  - If the producer does not say, the broker asks one producer of the group (request 39), again and again, up to `transactionCheckMax` times.
  - Clients end transactions one-way, so a lost request is only seen by the broker's question.
cases:
  half-invisible:
    shows: A half message cannot be consumed.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
    - maxOffset
    - pull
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
  commit-one-way:
    shows: Clients end transactions one-way.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {header: {flag: 2}, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset: {}
      until: {fields.offset: "1"}
  commit-other-group:
    shows: Another group of producers cannot commit.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {producerGroup: other, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset
  commit-wrong-offset:
    shows: A commit with a wrong offset in the half topic is refused.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset+7, commitLogOffset: $half.position}
    - maxOffset
  unknown:
    shows: A producer that does not know the outcome leaves the message invisible.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {header: {flag: 2}, decision: 0, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset
  committed-twice:
    shows: A second commit of the same message is answered like the first.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - maxOffset: {}
      until: {fields.offset: "1"}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
  committed-after-rollback:
    shows: A commit of a message that was rolled back is answered like any other.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {decision: 12, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
  commit-nothing:
    shows: A commit at a position without a message is refused.
    given: [topic]
    steps:
    - endTransaction: {commitLogOffset: 999999999999}
  half-without-group:
    shows: A half message is accepted without its producer's group.
    given: [topic, group]
    steps:
    - send: {properties: {TRAN_MSG: "true"}}
  half-unknown-topic:
    shows: A half message to an unknown topic creates the topic.
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
    - showTopic
  half-tagged:
    shows: A committed message has its tags, keys and properties.
    given: [topic, group]
    steps:
    - send: {flag: 3, properties: {TRAN_MSG: "true", PGROUP: producer, TAGS: a, KEYS: k, mine: yours}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - pull: {subscription: a}
      until: {messages: "1"}
  half-by-flag:
    shows: The flag of a half message alone makes a message invisible.
    given: [topic, group]
    steps:
    - send: {sysFlag: 4}
    - maxOffset
  asked:
    shows: The broker asks the producer for the state of a transaction that nobody has ended.
    given:
    - topic
    - group
    - producerHeartbeat: {}
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group, TAGS: a}}
    - request: {code: 39, body: messages}
  asked-flag:
    shows: A message with a flag is committed after a question.
    given:
    - topic
    - group
    - producerHeartbeat
    - send: {flag: 7, properties: {TRAN_MSG: "true", PGROUP: $group}}
    steps:
    - {request: {code: 39, body: messages}, as: question, only: [body]}
    - endTransaction: {producerGroup: $group, fromTransactionCheck: true, tranStateTableOffset: $question.fields.tranStateTableOffset, commitLogOffset: $question.fields.commitLogOffset}
    - {pull: {most: 1}, until: {code: "0"}, only: [flag]}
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
  commit-field-missing:
    shows: A commit needs the field @value, or does without it.
    each: [producerGroup, tranStateTableOffset, commitLogOffset, decision, fromTransactionCheck, msgId]
    given: [topic]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position, "@value": null}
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
  immunity:
    shows: The producer is not asked before `CHECK_IMMUNITY_TIME_IN_SECONDS`.
    given: [topic, producerHeartbeat]
    steps:
    - send: {born: $now, properties: {TRAN_MSG: "true", PGROUP: $group, CHECK_IMMUNITY_TIME_IN_SECONDS: 6}}
    - request: {code: 39, body: messages}
      notBefore: 4000
      only: [body]
  producers-in-turn:
    shows: Each producer of the group is asked in turn.
    given: [topic, producerHeartbeat, {heartbeat: {body: {clientID: other, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}, client: other}, &open {send: {properties: {TRAN_MSG: "true", PGROUP: $group}}}, *open]
    steps:
    - {request: {code: 39, body: messages}, only: []}
    - {request: {code: 39, body: messages}, client: other, only: []}
  delayed:
    shows: A half message with a @name waits for its commit.
    each:
    - {name: level, key: DELAY, wait: 1}
    - {name: timer, key: TIMER_DELAY_SEC, wait: 2}
    given: [topic, {send: {properties: {TRAN_MSG: "true", PGROUP: producer, "@key": "@wait"}}, as: half}]
    steps:
    - {maxOffset: {}, repeatFor: 3500}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - {maxOffset: {}, repeatFor: 8000}
