title: Requests of the Go and C++ clients
demands: |
  The other areas write requests as Apache's Java client does. Its Go and C++ clients write them differently, and the Python and Node.js clients wrap the C++ client.

  - Their headers have an empty `remark` and no `serializeTypeCurrentRPC`.
  - The Go client writes the hash codes of tags as strings, and the version of a subscription in nanoseconds. It names no topic when it ends a transaction.
  - The C++ client writes some fields as numbers, booleans as 0 or 1, and the enums of a heartbeat as numbers.
headers:
- &go {language: GO, version: 317, remark: "", serializeTypeCurrentRPC: null}
- &cpp {language: CPP, version: 317, remark: "", serializeTypeCurrentRPC: null}
cases:
  go-route:
    shows: Go clients cannot use this NameServer unless it reads their header.
    steps:
    - route: {header: *go, acceptStandardJsonOnly: null}
    expect: [17]
  go-send:
    shows: Go clients cannot use this broker unless it reads their header and stores their message.
    given: [topic]
    steps:
    - {sendLong: {header: *go, maxReconsumeTimes: 0}, only: &stored [queueId, queueOffset]}
    - {sendBatch: {header: *go, l: 0, properties: {WAIT: null}}, only: *stored}
    - maxOffset: {header: *go}
    expect: [{code: 0, queueId: 0, queueOffset: 0}, {code: 0, queueId: 0, queueOffset: 1}, {code: 0, offset: 4}]
  go-consume:
    shows: Go clients cannot consume unless the broker reads their heartbeat and filters by its tags.
    given: [topic, group, {send: {properties: {TAGS: b}}}, {send: {properties: {TAGS: a}}}]
    steps:
    - heartbeat:
        header: *go
        body:
          clientID: $client
          producerDataSet: []
          consumerDataSet:
          - groupName: $group
            consumeType: CONSUME_PASSIVELY
            messageModel: CLUSTERING
            consumeFromWhere: CONSUME_FROM_LAST_OFFSET
            unitMode: false
            subscriptionDataSet:
            - {classFilterMode: false, topic: $topic, subString: a, tagsSet: [a], codeSet: ["97"], subVersion: 1700000000000000000, expressionType: TAG}
      only: []
    - members: {header: *go}
    - {pull: {header: *go, sysFlag: 2, subscription: "", suspendTimeoutMillis: 20000}, only: &read [body, TAGS, nextBeginOffset]}
    expect: [0, {code: 0, consumerIdList: $client}, {code: 0, messages: 1, body: message, TAGS: a, nextBeginOffset: 2}]
  go-offsets:
    shows: Go clients cannot keep their progress unless the broker reads their commits.
    given: [topic, group, send]
    steps:
    - commit: {header: *go}
    - offset: {header: *go}
    - searchOffset: {header: *go}
    expect: [0, {code: 0, offset: 1}, {code: 0, offset: 0}]
  go-order:
    shows: Go clients cannot consume in order unless the broker reads their locks.
    given: [topic, group]
    steps:
    - lock: {header: *go}
    - unlock: {header: *go}
    - lockByOther: {header: *go}
    expect: [{code: 0, queueId: 0}, 0, {code: 0, queueId: 0}]
  go-retry:
    shows: Go clients cannot retry a message unless the broker takes it back.
    given: [topic, group, {send: {}, as: sent}]
    steps:
    - sendBack: {header: *go, offset: $sent.position}
    - {pull: {header: *go, topic: $retry}, until: {messages: "1"}, only: *read}
    expect: [0, {code: 0, messages: 1, body: message, nextBeginOffset: 1}]
  go-transaction:
    shows: Go clients cannot use transactions unless the broker commits without being told the topic.
    given: [topic, group]
    steps:
    - {sendLong: {header: *go, sysFlag: 4, maxReconsumeTimes: 0, properties: {TRAN_MSG: "true", PGROUP: producer}}, as: half, only: []}
    - endTransaction: {header: *go, topic: null, tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - {pull: {header: *go}, until: {messages: "1"}, only: *read}
    expect: [0, 0, {code: 0, messages: 1, body: message, nextBeginOffset: 1}]
  cpp-send:
    shows: C++ clients cannot use this broker unless it reads their header and stores their message.
    given: [topic]
    steps:
    - sendLong:
        header:
          <<: *cpp
          extFields: {producerGroup: producer, topic: $topic, defaultTopic: TBW102, defaultTopicQueueNums: 4, queueId: 0, sysFlag: 0, bornTimestamp: $born, flag: 0, properties: "UNIQ_KEY\x01$unique\x02", reconsumeTimes: "0", unitMode: "0", batch: "0"}
      only: *stored
    - maxOffset: {header: {<<: *cpp, extFields: {topic: $topic, queueId: 0}}}
    expect: [{code: 0, queueId: 0, queueOffset: 0}, {code: 0, offset: 1}]
  cpp-consume:
    shows: C++ clients cannot consume unless the broker reads their heartbeat and their pull.
    given: [topic, group, send]
    steps:
    - heartbeat:
        header: *cpp
        body:
          clientID: $client
          consumerDataSet:
          - {groupName: $group, consumeType: 1, messageModel: 1, consumeFromWhere: 0, subscriptionDataSet: [{topic: $topic, subString: "*", subVersion: "1"}]}
      only: []
    - {consumers: {}, only: [consumeType, messageModel, consumeFromWhere]}
    - pull:
        header:
          <<: *cpp
          extFields: {consumerGroup: $group, topic: $topic, queueId: 0, queueOffset: "0", maxMsgNums: 32, sysFlag: 4, commitOffset: "0", subVersion: "1", suspendTimeoutMillis: "0", subscription: "*"}
      only: *read
    expect: [0, {code: 0, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET}, {code: 0, messages: 1, body: message, nextBeginOffset: 1}]
