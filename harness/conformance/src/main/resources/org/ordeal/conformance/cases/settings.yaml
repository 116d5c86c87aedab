title: Other settings
demands: |
  This broker creates no topics or groups by itself, has no long polling, has the delay levels `2s 4s`, and keeps timers for a year.
restarts: [stop]
properties:
  autoCreateTopicEnable: false
  autoCreateSubscriptionGroup: false
  longPollingEnable: false
  messageDelayLevel: 2s 4s
  timerMaxDelaySec: 31536000
  defaultMessageRequestMode: POP
  enablePropertyFilter: false
  rejectTransactionMessage: true
cases:
  unknown-topic:
    shows: A message creates no topic.
    steps: [{send: {}, only: []}, route]
    expect: [17, 17]
  unknown-group:
    shows: An unknown group gets nothing, and does not disturb the other groups of its client.
    given: [topic, {send: {}, as: sent}, {group: {body: {groupName: $group-2}}}]
    steps:
    - heartbeat:
        body:
          clientID: $client
          producerDataSet: [{groupName: $group}]
          consumerDataSet:
          - &member {groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}
          - {<<: *member, groupName: $group-2}
      only: []
    - {pull: {}, only: []}
    - {pop: {}, only: []}
    - sendBack: {offset: $sent.position}
    - members: {consumerGroup: $group-2}
    - {producers: {}, only: []}
    expect: [0, 26, 26, 26, {code: 0, consumerIdList: $client}, 0]
  retries:
    shows: Retries and dead letters still get their topics, and the last level.
    given: [topic, group, {send: {}, as: sent}, {pop: {invisibleTime: 1000}}]
    steps:
    - sendBack: {offset: $sent.position, delayLevel: 0}
    - sendBack: {offset: $sent.position, delayLevel: -1}
    - {pull: {topic: $retry}, until: {code: "0"}, notBefore: 3900, only: [body]}
    - {pop: {}, until: {code: "0"}, only: [body]}
    - {route: {topic: $dlq}, until: {code: "0"}, only: []}
    - maxOffset: {topic: $dlq}
    expect: [0, 0, {code: 0, messages: 1, body: message}, {code: 0, messages: 1, body: message}, 0, {code: 0, offset: 1}]
  level:
    shows: The level @value has the longest delay.
    each: [2, 18]
    given: [topic, group]
    steps:
    - {send: {properties: {DELAY: "@value"}}, only: []}
    - {pull: {}, until: {code: "0"}, notBefore: 3900, only: [body]}
    expect: [0, {code: 0, messages: 1, body: message}]
  far-timers:
    shows: Timers of weeks wait, and hold up no others.
    given: [topic, group]
    steps:
    - {send: {properties: {TIMER_DELAY_SEC: 2592000}}, only: []}
    - {send: {properties: {TIMER_DELAY_MS: 4294968296}}, only: []}
    - {send: {body: soon, properties: {TIMER_DELAY_SEC: 3}}, only: []}
    - {pull: {}, until: {code: "0"}, only: [body]}
    expect: [0, 0, 0, {code: 0, messages: 1, body: soon}]
  short-polling:
    shows: A pull waits only for a second.
    given: [topic, group]
    steps:
    - {pull: {sysFlag: 6, suspendTimeoutMillis: 25000}, notBefore: 900, within: 15000, only: []}
    expect: [19]
  default-mode:
    shows: Groups pop by default, but pull their retries.
    given: [topic, group, heartbeat]
    steps:
    - {assignment: {}, until: {"body.messageQueueAssignments[0].messageQueue.topic": $topic}}
    - assignment: {body: {clientId: $client, consumerGroup: $group, messageModel: CLUSTERING, strategyName: AVG, topic: $retry}}
      until: {"body.messageQueueAssignments[0].messageQueue.topic": $retry}
    expect: [{code: 0, queueId: -1, mode: POP}, {code: 0, queueId: 0, mode: PULL}]
  switched-off:
    shows: Selectors and transactions are refused.
    given: [topic, group]
    steps:
    - {send: {properties: {TRAN_MSG: "true", PGROUP: producer}}, only: []}
    - {pull: {expressionType: SQL92, subscription: a > 1}, only: []}
    expect: [16, 1]
