title: Requests at the same time
demands: |
  Two requests that come together have the effect of one after the other. Most cases repeat their requests for seconds, with small random offsets.
restarts: [stop]
properties: {brokerFastFailureEnable: false}
cases:
  pull-and-send:
    shows: A pull that begins to wait gets a message that comes just then.
    given: [topic, group]
    steps:
    - race: {for: 4000}
    - {send: {}, client: other, as: sent, begin: true}
    - {pull: {offset: $round, sysFlag: 6, suspendTimeoutMillis: 20000}, until: {code: "0"}, within: 15000, only: []}
    - {answer: {of: sent}, only: []}
    expect: [begun, {code: 0, messages: 1}, 0]
  two-pops:
    shows: One of two pops with `order` @value gets the message.
    each: [false, true]
    given: [topic, group]
    steps:
    - race: {for: 4000}
    - {send: {}, only: []}
    - {pop: &pop {queue: 0, order: "@value", invisibleTime: 300000}, as: one, begin: true}
    - {pop: *pop, client: other, as: two, begin: true}
    - {answer: {of: [one, two]}, as: popped, only: []}
    - {answer: {of: [one, two]}, only: []}
    - ack: {offset: $round, extraInfo: $popped.receipt}
    expect: [0, begun, begun, {code: 0, messages: 1}, 210, 0]
  two-acks:
    shows: Two acknowledgements of an ordered pop both count.
    given: [topic, group]
    steps:
    - race: {for: 4000}
    - {send: {}, as: first, only: []}
    - {send: {}, as: second, only: []}
    - {pop: {queue: 0, order: true, invisibleTime: 300000}, as: popped, only: []}
    - {ack: {offset: $first.fields.queueOffset, extraInfo: $popped.receipt}, as: one, begin: true}
    - {ack: {offset: $second.fields.queueOffset, extraInfo: $popped.receipt}, client: other}
    - answer: {of: one}
    expect: [0, 0, {code: 0, messages: 2}, begun, 0, 0]
  two-locks:
    shows: One of two clients gets a free lock.
    given: [topic, group]
    steps:
    - race: {for: 4000}
    - {lock: {}, as: one, begin: true}
    - {lockByOther: {}, client: other, as: two, begin: true}
    - answer: {of: [one, two]}
    - answer: {of: [one, two]}
    - unlock
    - unlock: {body: {consumerGroup: $group, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
    expect: [begun, begun, 0, {code: 0, lockOKMQSet: []}, 0, 0]
  commits:
    shows: Commits for different queues and groups all count.
    given: [{topic: {read: 2, write: 2}}, group, {group: {body: {groupName: $group-2}}}, commit, {commit: {consumerGroup: $group-2}}]
    steps:
    - race: {for: 4000}
    # The first keeps the broker busy, so that the two of one group wait together.
    - {commit: {consumerGroup: $group-2, offset: $round}, as: one, begin: true}
    - {commit: {queue: 1, offset: $round}, as: two, begin: true}
    - commit: {offset: $round}
    - answer: {of: one}
    - answer: {of: two}
    - {offset: {}, until: {fields.offset: $round}, only: []}
    - {offset: {queue: 1}, until: {fields.offset: $round}, only: []}
    - {offset: {consumerGroup: $group-2}, until: {fields.offset: $round}, only: []}
    expect: [begun, begun, 0, 0, 0, 0, 0, 0]
  first-sends:
    shows: Two first messages of a topic are both stored.
    given: [group]
    steps:
    - race: {for: 1500}
    - {send: {topic: $topic_$round}, as: one, begin: true}
    - {send: {topic: $topic_$round}, client: other, only: []}
    - {answer: {of: one}, only: []}
    - {pull: {topic: $topic_$round}, until: {messages: "2"}, only: [queueOffset]}
    expect: [begun, 0, 0, {code: 0, messages: 2, queueOffset: [0, 1]}]
  broken-frames:
    shows: Connections that end within a large frame hold up no others.
    given: [topic]
    steps:
    - race: {for: 4000}
    - {frame: {header: "{}", length: 16777000}, client: broken, begin: true}
    - {disconnect: {}, client: broken}
    - {send: {body: {size: 250000}}, within: 15000, only: []}
    expect: [0, 0, 0]
  slow-reader:
    shows: A client that reads nothing for seconds misses no message, and is served again.
    given: [topic, group, {send: {body: {size: 250000}}, as: sent}]
    steps:
    - {pull: {offset: 1, sysFlag: 6, suspendTimeoutMillis: 50000}, as: waiting, begin: true}
    - {viewMessage: {offset: $sent.position}, unread: 64}
    - {maxOffset: {}, client: other, repeatFor: 3000}
    - {send: {}, client: other, only: []}
    - {answer: {of: waiting}, only: [nextBeginOffset]}
    - {pull: {offset: 1}, until: {code: "0"}, only: [body]}
    expect: [begun, 0, {code: 0, offset: 1}, 0, {code: 0, messages: 1, nextBeginOffset: 2}, {code: 0, messages: 1, body: message}]
  among-many:
    shows: A timer and a receipt work while over 10,000 other messages come again.
    given:
    - topic
    - topic: {name: $topic-2}
    - group
    - send
    - {pop: {queue: 0, invisibleTime: 3600000}, as: popped}
    - send: {properties: {TIMER_DELAY_SEC: 15}}
    - {sendBatch: {topic: $topic-2, body: {batch: [{body: x, times: 1000}]}}, times: 11}
    - {pop: {topic: $topic-2, invisibleTime: 1000}, until: {code: "0"}, times: 343}
    - {pull: {topic: $retry_$topic-2, offset: 10500, most: 1}, until: {code: "0"}}
    steps:
    - {maxOffset: {}, until: {fields.offset: "2"}}
    - {changeInvisible: {extraInfo: $popped.receipt, invisibleTime: 1000}, only: []}
    - {maxOffset: {topic: $retry_$topic}, until: {fields.offset: "1"}}
    - maxOffset
    expect: [{code: 0, offset: 2}, 0, {code: 0, offset: 1}, {code: 0, offset: 2}]
