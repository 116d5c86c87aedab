title: Retry, dead letters, order
demands: |
  These cases test the rules for [retries](../sequences.md#retries) and [ordered consumption](../sequences.md#order).
cases:
  back:
    shows: A message that is given back comes again in the group's retry topic.
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
    - pull: {topic: $retry}
      until: {messages: "1"}
    expect: [0, 0, {code: 0, messages: 1, reconsumeTimes: 1}]
  back-first-level:
    shows: Without a level, the first attempt is delayed by level 3, ten seconds.
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, delayLevel: 0}
    - pull: {topic: $retry}
      until: {messages: "1"}
    expect: [0, 0, {code: 0, messages: 1, DELAY: 3, reconsumeTimes: 1}]
  back-second-level:
    shows: Without a level, the second attempt is delayed for longer than the first.
    given: [topic, group]
    steps:
    - send: {again: 1}
      as: sent
    - sendBack: {offset: $sent.position, delayLevel: 0}
    - maxOffset: {topic: $retry}
      repeatFor: 12000
    expect: [0, 0, {code: 0, offset: 0}]
  back-twice:
    shows: A message that is given back twice by mistake is retried twice.
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
    - sendBack: {offset: $sent.position}
    - maxOffset: {topic: $retry}
      until: {fields.offset: "2"}
    expect: [0, 0, 0, {code: 0, offset: 2}]
  back-tagged:
    shows: A message that is given back is found by its tag again.
    given: [topic, group]
    steps:
    - send: {properties: {TAGS: a}}
      as: sent
    - sendBack: {offset: $sent.position}
    - pull: {topic: $retry, subscription: a}
      until: {messages: "1"}
    expect: [0, 0, {code: 0, messages: 1, reconsumeTimes: 1, TAGS: a}]
  back-unknown-group:
    shows: An unknown group that gives a message back is created.
    given: [topic]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
    - {allGroups: {}, about: $group, only: [groupName]}
    expect: [0, 0, {code: 0, groupName: $group}]
  back-nothing:
    shows: A message that does not exist cannot be given back.
    given: [topic, group]
    steps:
    - sendBack: {offset: "@value"}
    each: [-1, 999999999999]
    expect: [1]
  back-level:
    shows: A message that is given back becomes a dead letter if its delay level is negative.
    each: [-1, 1]
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, delayLevel: "@value"}
    - {showTopic: {topic: $dlq}, only: []}
    expect:
      "-1": [0, 0, 0]
      "1": [0, 0, 17]
  back-most:
    shows: A message that has had its @value attempts goes to the dead letters.
    each: [0, -1]
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, maxReconsumeTimes: "@value"}
    - showTopic: {topic: $dlq}
    expect: [0, 0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6}]
  group-most:
    shows: The number of attempts in the group's settings counts if the client names none.
    given: [topic, {group: {body: {groupName: $group, retryMaxTimes: 0}}}]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, maxReconsumeTimes: null}
    - showTopic: {topic: $dlq}
    expect: [0, 0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6}]
  no-retry-queues:
    shows: A group without retry queues gives nothing back.
    given: [topic, {group: {body: {groupName: $group, retryQueueNums: 0}}}]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
    - maxOffset: {topic: $retry}
    expect: [0, 0, {code: 0, offset: 0}]
  retry-queues:
    shows: The retry topic has as many queues as the group's settings say.
    given: [topic, {group: {body: {groupName: $group, retryQueueNums: 3}}}]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
    - showTopic: {topic: $retry}
    expect: [0, 0, {code: 0, readQueueNums: 3, writeQueueNums: 3, perm: 6}]
  dead-letter-topic:
    shows: A dead-letter topic is created with the first dead letter, and can be read at once.
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, delayLevel: -1}
    - showTopic: {topic: $dlq}
    - pull: {topic: $dlq}
      until: {messages: "1"}
    expect: [0, 0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6}, {code: 0, messages: 1, reconsumeTimes: 1}]
  back-field-missing:
    shows: Giving back needs the position, the group and the delay level. The other fields are optional.
    each: [offset, group, delayLevel, originMsgId, originTopic, unitMode]
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, "@value": null}
    expect:
      "offset; group; delayLevel": [0, 1]
      "originMsgId; originTopic; unitMode": [0, 0]
  order-of-a-queue:
    shows: Messages of one queue keep their order over single sends and batches.
    given: [topic, group]
    steps:
    - send: {body: one}
    - sendBatch
    - send: {body: five}
    - pull
    expect: [0, 0, 0, {code: 0, messages: 5, body: [one, one, two, three, five]}]
  lock:
    shows: A queue is locked for the client that asks first.
    given: [topic, group]
    steps:
    - lock
    - lockByOther: {}
    - lock
    expect: [{code: 0, queueId: 0}, {code: 0, queueId: []}, {code: 0, queueId: 0}]
  lock-last-attempt:
    shows: A message that an ordered consumer sends to the retry topic after its last attempt becomes a dead letter.
    given: [topic, group, {topic: {name: $retry}}, lock]
    steps:
    - send: {topic: $retry, again: 1, most: 1, properties: {RETRY_TOPIC: $topic, DELAY: 4}}
      ignore: ["(?!code$).*"]
    - showTopic: {topic: $dlq}
      ignore: ["(?!code$).*"]
    expect: [0, 0]
  lock-released:
    shows: A queue that was unlocked can be locked by another client.
    given: [topic, group, lock]
    steps:
    - unlock
    - lockByOther: {}
    expect: [0, {code: 0, queueId: 0}]
  lock-released-by-another:
    shows: A client cannot unlock what another has locked.
    given: [topic, group, lock]
    steps:
    - unlock: {body: {consumerGroup: $group, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
    - lockByOther: {}
    expect: [0, {code: 0, queueId: []}]
  lock-two:
    shows: Of two queues, only those are locked that are free.
    given: [{topic: {read: 2, write: 2}}, group, lock]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}, {topic: $topic, brokerName: $broker, queueId: 1}]}}
    expect: [{code: 0, queueId: 1}]
  lock-released-by-leaving:
    shows: A lock outlives its client's connection, since the client may come back.
    given: [topic, group, heartbeat, lock]
    steps:
    - disconnect
    - lockByOther: {}
      client: other
    expect: [0, {code: 0, queueId: []}]
  lock-groups:
    shows: Two groups lock the same queue independently.
    given: [topic, group, lock]
    steps:
    - lock: {body: {consumerGroup: $group-2, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
    expect: [{code: 0, queueId: 0}]
  lock-unknown:
    shows: A queue that does not exist can be locked.
    given: [group]
    steps:
    - lock
    expect: [{code: 0, queueId: 0}]
  lock-nothing:
    shows: A lock of no queues locks none.
    given: [topic, group]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: $client, mqSet: []}}
    expect: [{code: 0, queueId: []}]
  lock-no-body:
    shows: A lock needs a body.
    steps:
    - lock: {body: ""}
    expect: [1]
  back-held:
    shows: A message with @name is retried once more with its flags, for one group only.
    each:
    - {name: level, property: DELAY, time: 1}
    - {name: timer, property: TIMER_DELAY_SEC, time: 2}
    given: [{topic: {read: 2, write: 2}}, group, {group: {body: {groupName: $group-2}}}, {send: {queue: 1, flag: 7, sysFlag: 1, body: {hex: "789ccbcf4b050002910143"}, properties: {"@property": "@time"}}}]
    steps:
    - pull: {queue: 1}
      as: first
      until: {messages: "1"}
      only: [commitLogOffset]
    - sendBack: {offset: "$first.message[0].commitLogOffset"}
    - pull: {topic: $retry, sysFlag: 6, suspendTimeoutMillis: 30000}
      only: [body, flag, sysFlag, reconsumeTimes, RETRY_TOPIC]
    - maxOffset: {queue: 1}
    - maxOffset: {topic: $retry-2}
    expect: [{code: 0, messages: 1}, 0, {code: 0, messages: 1, body: hex 789ccbcf4b050002910143, flag: 7, sysFlag: 1, reconsumeTimes: 1, RETRY_TOPIC: $topic}, {code: 0, offset: 1}, {code: 0, offset: 0}]
  back-last-attempt:
    shows: A message is retried exactly `maxReconsumeTimes` times.
    given: [topic, group, {topic: {name: $dlq}}]
    steps:
    - send: {again: 1}
      as: sent
    - sendBack: {offset: $sent.position, maxReconsumeTimes: 2}
    - pull: {topic: $retry}
      as: retried
      until: {messages: "1"}
      only: [commitLogOffset, reconsumeTimes]
    - sendBack: {offset: "$retried.message[0].commitLogOffset", maxReconsumeTimes: 2}
    - pull: {topic: $dlq}
      until: {messages: "1"}
      only: [body, reconsumeTimes, RETRY_TOPIC, ORIGIN_MESSAGE_ID]
    - maxOffset: {topic: $retry}
    expect: [0, 0, {code: 0, messages: 1, reconsumeTimes: 2}, 0, {code: 0, messages: 1, body: message, reconsumeTimes: 3, RETRY_TOPIC: $topic, ORIGIN_MESSAGE_ID: <0 fields.msgId>}, {code: 0, offset: 1}]
  back-later-level:
    shows: Without a level, a later attempt waits longer than a first attempt.
    given: [topic, group]
    steps:
    - send: {body: later, again: 2}
      as: later
    - send: {body: first}
      as: first
    - sendBack: {offset: $later.position, delayLevel: 0}
    - sendBack: {offset: $first.position, delayLevel: 0}
    - pull: {topic: $retry, sysFlag: 6, suspendTimeoutMillis: 30000}
      notBefore: 9900
      only: [body]
    expect: [0, 0, 0, 0, {code: 0, messages: 1, body: first}]
  lock-released-one:
    shows: An unlock frees only the queues that it names, and the next owner keeps them.
    given: [{topic: {read: 2, write: 2}}, {topic: {name: $topic-2}}, group]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: $client, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}, {topic: $topic, brokerName: $broker, queueId: 1}, {topic: $topic-2, brokerName: $broker, queueId: 0}]}}
    - unlock
    - lock: {body: {consumerGroup: $group, clientId: $client-2, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}, {topic: $topic, brokerName: $broker, queueId: 1}, {topic: $topic-2, brokerName: $broker, queueId: 0}]}}
    - unlock
    - lock
    expect: [{code: 0, queueId: [0, 0, 1]}, 0, {code: 0, queueId: 0}, 0, {code: 0, queueId: []}]
  lock-contended:
    shows: A lock holds while a client with a similar name asks for it for seconds.
    given: [topic, group]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: host@Aa, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
    - lock: {body: {consumerGroup: $group, clientId: host@BB, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
      repeatFor: 7000
    - lock: {body: {consumerGroup: $group, clientId: host@Aa, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
    expect: [{code: 0, queueId: 0}, {code: 0, queueId: []}, {code: 0, queueId: 0}]
  back-timed:
    shows: A message that had a timer becomes a retry and a dead letter like any other.
    given: [topic, group, {send: {properties: {TIMER_DELAY_SEC: 2}}}, {pull: {}, as: got, until: {code: "0"}}]
    steps:
    - sendBack: {offset: "$got.message[0].commitLogOffset"}
    - sendBack: {offset: "$got.message[0].commitLogOffset", delayLevel: -1}
    - {pull: {topic: $retry}, until: {code: "0"}, only: [body, RETRY_TOPIC]}
    - {maxOffset: {topic: $dlq}, until: {fields.offset: "1"}}
    - maxOffset
    expect: [0, 0, {code: 0, messages: 1, body: message, RETRY_TOPIC: $topic}, {code: 0, offset: 1}, {code: 0, offset: 1}]
  back-read-only:
    shows: A message cannot be given back to a retry topic that is closed for writes.
    given: [topic, group, {topic: {name: $retry, perm: 4}}, {send: {}, as: sent}]
    steps:
    - {sendBack: {offset: $sent.position}, only: []}
    expect: [16]
  back-from-dead-letters:
    shows: A dead letter that another group gives back goes to that group, and still names its first topic.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, {topic: {name: $dlq}}, {send: {}, as: sent}, {sendBack: {offset: $sent.position, delayLevel: -1}}]
    steps:
    - {pull: {topic: $dlq, consumerGroup: $group-2}, as: dead, until: {code: "0"}, only: []}
    - sendBack: {group: $group-2, offset: "$dead.message[0].commitLogOffset"}
    - {pull: {topic: $retry-2, consumerGroup: $group-2}, until: {code: "0"}, only: [body, reconsumeTimes, RETRY_TOPIC]}
    - maxOffset: {topic: $dlq}
    expect: [{code: 0, messages: 1}, 0, {code: 0, messages: 1, body: message, reconsumeTimes: 2, RETRY_TOPIC: $topic}, {code: 0, offset: 1}]
