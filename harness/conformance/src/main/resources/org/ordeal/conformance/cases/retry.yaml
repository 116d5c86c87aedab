title: Retry, dead letters, order
demands: |
  A consumer gives back a message that it could not process (request 36).

  - The broker stores it in `%RETRY%GROUP` after a delay. With `delayLevel` 0 the first delay is level 3 (10 s), and each further one is a level higher.
  - After `maxReconsumeTimes` attempts, or with a negative `delayLevel`, it goes to `%DLQ%GROUP` at once. An operator must allow reads from this topic.
  - A group without retry queues gives nothing back: the answer is a success, and the message is gone.
  - Ordered consumers lock each queue in the broker (requests 41 and 42). A lock belongs to one client of the group.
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
  back-first-level:
    shows: Without a level, the first attempt is delayed by level 3, ten seconds.
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, delayLevel: 0}
    - pull: {topic: $retry}
      until: {messages: "1"}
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
  back-tagged:
    shows: A message that is given back is found by its tag again.
    given: [topic, group]
    steps:
    - send: {properties: {TAGS: a}}
      as: sent
    - sendBack: {offset: $sent.position}
    - pull: {topic: $retry, subscription: a}
      until: {messages: "1"}
  back-unknown-group:
    shows: An unknown group cannot give a message back.
    given: [topic]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
  back-nothing:
    shows: A message that does not exist cannot be given back.
    given: [topic, group]
    steps:
    - sendBack: {offset: "@value"}
    each: [-1, 999999999999]
  back-level:
    shows: A message is given back with the delay level @value.
    each: [-1, 1]
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, delayLevel: "@value"}
  back-most:
    shows: A message that has had its @value attempts goes to the dead letters.
    each: [0, -1]
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, maxReconsumeTimes: "@value"}
    - showTopic: {topic: $dlq}
  group-most:
    shows: The number of attempts in the group's settings counts if the client names none.
    given: [topic, {group: {body: {groupName: $group, retryMaxTimes: 0}}}]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, maxReconsumeTimes: null}
    - showTopic: {topic: $dlq}
  no-retry-queues:
    shows: A group without retry queues gives nothing back.
    given: [topic, {group: {body: {groupName: $group, retryQueueNums: 0}}}]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
    - maxOffset: {topic: $retry}
  retry-queues:
    shows: The retry topic has as many queues as the group's settings say.
    given: [topic, {group: {body: {groupName: $group, retryQueueNums: 3}}}]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position}
    - showTopic: {topic: $retry}
  dead-letter-topic:
    shows: A dead-letter topic is created with the first dead letter; it can be written, and read only after an operator has allowed it.
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, delayLevel: -1}
    - showTopic: {topic: $dlq}
    - pull: {topic: $dlq}
  back-field-missing:
    shows: A message is given back with the field @value, or without it.
    each: [offset, group, delayLevel, originMsgId, originTopic, unitMode]
    given: [topic, group]
    steps:
    - send: {}
      as: sent
    - sendBack: {offset: $sent.position, "@value": null}
  order-of-a-queue:
    shows: Messages of one queue keep their order over single sends and batches.
    given: [topic, group]
    steps:
    - send: {body: one}
    - sendBatch
    - send: {body: five}
    - pull
  lock:
    shows: A queue is locked for the client that asks first.
    given: [topic, group]
    steps:
    - lock
    - lockByOther: {}
    - lock
  lock-last-attempt:
    shows: A message that an ordered consumer sends to the retry topic after its last attempt becomes a dead letter.
    given: [topic, group, {topic: {name: $retry}}, lock]
    steps:
    - send: {topic: $retry, again: 1, most: 1, properties: {RETRY_TOPIC: $topic, DELAY: 4}}
      ignore: ["(?!code$).*"]
    - showTopic: {topic: $dlq}
      ignore: ["(?!code$).*"]
  lock-released:
    shows: A queue that was unlocked can be locked by another client.
    given: [topic, group, lock]
    steps:
    - unlock
    - lockByOther: {}
  lock-released-by-another:
    shows: A client cannot unlock what another has locked.
    given: [topic, group, lock]
    steps:
    - unlock: {body: {consumerGroup: $group, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
    - lockByOther: {}
  lock-two:
    shows: Of two queues, only those are locked that are free.
    given: [{topic: {read: 2, write: 2}}, group, lock]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}, {topic: $topic, brokerName: $broker, queueId: 1}]}}
  lock-released-by-leaving:
    shows: A lock outlives its client's connection, since the client may come back.
    given: [topic, group, heartbeat, lock]
    steps:
    - disconnect
    - lockByOther: {}
      client: other
  lock-groups:
    shows: Two groups lock the same queue independently.
    given: [topic, group, lock]
    steps:
    - lock: {body: {consumerGroup: $group-2, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
  lock-unknown:
    shows: A queue that does not exist can be locked.
    given: [group]
    steps:
    - lock
  lock-nothing:
    shows: A lock of no queues locks none.
    given: [topic, group]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: $client, mqSet: []}}
  lock-no-body:
    shows: A lock needs a body.
    steps:
    - lock: {body: ""}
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
  lock-released-one:
    shows: An unlock frees only the queues that it names, and the next owner keeps them.
    given: [{topic: {read: 2, write: 2}}, {topic: {name: $topic-2}}, group]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: $client, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}, {topic: $topic, brokerName: $broker, queueId: 1}, {topic: $topic-2, brokerName: $broker, queueId: 0}]}}
    - unlock
    - lock: {body: {consumerGroup: $group, clientId: $client-2, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}, {topic: $topic, brokerName: $broker, queueId: 1}, {topic: $topic-2, brokerName: $broker, queueId: 0}]}}
    - unlock
    - lock
  lock-contended:
    shows: A lock holds while a client with a similar name asks for it for seconds.
    given: [topic, group]
    steps:
    - lock: {body: {consumerGroup: $group, clientId: host@Aa, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
    - lock: {body: {consumerGroup: $group, clientId: host@BB, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
      repeatFor: 7000
    - lock: {body: {consumerGroup: $group, clientId: host@Aa, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}}
  back-timed:
    shows: A message that had a timer becomes a retry and a dead letter like any other.
    given: [topic, group, {send: {properties: {TIMER_DELAY_SEC: 2}}}, {pull: {}, as: got, until: {code: "0"}}]
    steps:
    - sendBack: {offset: "$got.message[0].commitLogOffset"}
    - sendBack: {offset: "$got.message[0].commitLogOffset", delayLevel: -1}
    - {pull: {topic: $retry}, until: {code: "0"}, only: [body, RETRY_TOPIC]}
    - {maxOffset: {topic: $dlq}, until: {fields.offset: "1"}}
    - maxOffset
  back-read-only:
    shows: A message cannot be given back to a retry topic that is closed for writes.
    given: [topic, group, {topic: {name: $retry, perm: 4}}, {send: {}, as: sent}]
    steps:
    - {sendBack: {offset: $sent.position}, only: []}
  back-from-dead-letters:
    shows: A dead letter that another group gives back goes to that group, and still names its first topic.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, {topic: {name: $dlq}}, {send: {}, as: sent}, {sendBack: {offset: $sent.position, delayLevel: -1}}]
    steps:
    - {pull: {topic: $dlq, consumerGroup: $group-2}, as: dead, until: {code: "0"}, only: []}
    - sendBack: {group: $group-2, offset: "$dead.message[0].commitLogOffset"}
    - {pull: {topic: $retry-2, consumerGroup: $group-2}, until: {code: "0"}, only: [body, reconsumeTimes, RETRY_TOPIC]}
    - maxOffset: {topic: $dlq}
