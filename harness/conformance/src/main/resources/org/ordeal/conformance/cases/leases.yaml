title: Long waits
demands: |
  A lock ends 60 s after its last renewal, and a membership 120 s after the last heartbeat. These cases run beside all others.
cases:
  lock-renewed:
    shows: A renewal extends a lock.
    given: [topic, group]
    steps:
    - {lock: {}, repeatFor: 40000}
    - {lockByOther: {}, repeatFor: 45000}
    expect: [{code: 0, queueId: 0}, {code: 0, queueId: []}]
  lock-ended:
    shows: A lock that is not renewed goes to the client that keeps asking.
    given: [topic, group]
    steps:
    - lock
    - {lockByOther: {}, repeatFor: 50000}
    - {lockByOther: {}, until: {"body.lockOKMQSet[0].queueId": "0"}, notBefore: 59000}
    - lock
    - unlock
    - lock
    expect: [{code: 0, queueId: 0}, {code: 0, queueId: []}, {code: 0, queueId: 0}, {code: 0, queueId: []}, 0, {code: 0, queueId: []}]
  member-renewed:
    shows: Heartbeats extend a membership.
    given: [topic, group, producerHeartbeat]
    steps:
    - {heartbeat: {}, repeatFor: 34000, only: []}
    - {producerHeartbeat: {}, only: []}
    - {members: {}, repeatFor: 98000}
    - {producers: {}, only: [clientId]}
    expect: [0, 0, {code: 0, consumerIdList: $client}, {code: 0, clientId: $client}]
  member-silent:
    shows: A connected client without heartbeats leaves its group.
    given: [topic, group, heartbeat]
    steps:
    - {members: {}, repeatFor: 110000}
    - heartbeat: {body: {clientID: other, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
      only: []
    - {request: {code: 40}, client: other, only: []}
    - {members: {}, client: other, until: {"body.consumerIdList[1]": absent}}
    expect: [{code: 0, consumerIdList: $client}, 0, 40, {code: 0, consumerIdList: other}]
  connection:
    shows: A connection outlasts a large request and a long poll of 35 s.
    given: [topic, group, {send: {body: {size: 250000}}}]
    steps:
    - {pull: {offset: 1, sysFlag: 6, suspendTimeoutMillis: 50000}, as: waiting, begin: true}
    - {maxOffset: {}, client: other, repeatFor: 35000}
    - {send: {}, client: other, only: []}
    - {answer: {of: waiting}, only: [body]}
    expect: [begun, {code: 0, offset: 1}, 0, {code: 0, messages: 1, body: message}]
  delay:
    shows: A message with a @name of a minute comes after that time.
    each:
    - {name: level, properties: {DELAY: 5}}
    - {name: timer, properties: {TIMER_DELAY_SEC: 60}}
    given: [topic, group]
    steps:
    - {send: {properties: "@properties"}, only: []}
    - {maxOffset: {}, repeatFor: 50000}
    - {pull: {}, until: {code: "0"}, notBefore: 58000, only: [body]}
    - {maxOffset: {}, repeatFor: 3000}
    expect: [0, {code: 0, offset: 0}, {code: 0, messages: 1, body: message}, {code: 0, offset: 1}]
  given-up:
    shows: A transaction that nobody ends is set aside, not delivered.
    given: [topic, producerHeartbeat, {send: {properties: {TRAN_MSG: "true", PGROUP: $group, KEYS: $topic}}}]
    steps:
    - {maxOffset: {}, repeatFor: 50000}
    - {queryMessage: {topic: TRANS_CHECK_MAX_TIME_TOPIC, key: $topic}, until: {code: "0"}, only: [body, REAL_TOPIC]}
    - maxOffset
    expect: [{code: 0, offset: 0}, {code: 0, messages: 1, body: message, REAL_TOPIC: $topic}, {code: 0, offset: 0}]
