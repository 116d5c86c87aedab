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
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group, TAGS: a}}
    - request: {code: 39, body: messages}
  asked-again:
    shows: A producer that does not answer is asked again, and told how often.
    given:
    - topic
    - group
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: $group}}
    - request: {code: 39, body: messages}
    - request: {code: 39, body: messages}
  asked-and-rolled-back:
    shows: The producer's answer to the broker's question can roll the message back.
    given:
    - topic
    - group
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}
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
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}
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
