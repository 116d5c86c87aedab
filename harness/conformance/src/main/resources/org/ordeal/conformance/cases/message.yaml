title: The message as an application sees it
demands: |
  These cases test the rules for [the layout and the properties of a message](../messages.md).
cases:
  plain:
    shows: A message arrives with its body, flag, time and properties.
    given: [topic]
    steps:
    - send: {flag: 7, properties: {TAGS: a, KEYS: k1 k2, mine: yours}}
    - pull
    expect: [0, {code: 0, messages: 1, flag: 7, TAGS: a, KEYS: k1 k2, mine: yours}]
  property:
    shows: A property arrives as it was sent, unless its value is empty. Then it is dropped.
    each:
    - {name: empty, text: ""}
    - {name: blank, text: " "}
    - {name: unicode, text: "schön 世界"}
    - {name: equals, text: "a=b;c"}
    - {name: newline, text: "a\nb"}
    - {name: long, text: {size: 5000}}
    given: [topic]
    steps:
    - send: {properties: {p: "@text"}}
    - pull
    expect:
      "empty": [0, {code: 0, messages: 1, p: []}]
      "blank": [0, {code: 0, messages: 1, p: ' '}]
      "unicode": [0, {code: 0, messages: 1, p: schön 世界}]
      "equals": [0, {code: 0, messages: 1, p: a=b;c}]
      "newline; long": [0, {code: 0, messages: 1}]
  property-of-the-broker:
    shows: The broker replaces the property @value, which is its own.
    each: [MSG_REGION, TRACE_ON, CLUSTER]
    given: [topic]
    steps:
    - send: {properties: {"@value": mine}}
    - pull
    expect: [{code: 0, MSG_REGION: DefaultRegion, TRACE_ON: true}, {code: 0, messages: 1, MSG_REGION: DefaultRegion, TRACE_ON: true, CLUSTER: $cluster}]
  properties-unended:
    shows: The last separator of the properties may be left out.
    given: [topic]
    steps:
    - send: {properties: "UNIQ_KEY\x01U1\x02a\x01b"}
    - pull
    expect: [0, {code: 0, messages: 1, a: b}]
  properties-none:
    shows: A message may be sent without properties.
    given: [topic]
    steps:
    - send: {properties: ""}
    - pull
    expect: [0, {code: 0, messages: 1}]
  properties-twice:
    shows: Of a property that is there twice, the last value counts.
    given: [topic]
    steps:
    - send: {properties: "a\x011\x02a\x012\x02"}
    - pull
    expect: [0, {code: 0, messages: 1, a: 2}]
  body:
    shows: A body arrives byte for byte.
    each:
    - {name: unicode, text: "schön 世界"}
    - {name: zeros, text: {hex: "0000000000"}}
    - {name: large, text: {size: 100000}}
    given: [topic]
    steps:
    - send: {body: "@text"}
    - pull
    expect:
      "unicode": [0, {code: 0, messages: 1, body: schön 世界}]
      "zeros; large": [0, {code: 0, messages: 1}]
  compressed:
    shows: A compressed body is stored as it is, with its flag.
    given: [topic]
    steps:
    - send: {sysFlag: 1, body: {hex: "789c4bcecf2d284a2d2e4e4d0100188b04b8"}}
    - pull
    expect: [0, {code: 0, messages: 1, body: hex 789c4bcecf2d284a2d2e4e4d0100188b04b8, sysFlag: 1}]
  born-in-the-past:
    shows: The time of birth is the producer's, whatever it says.
    given: [topic]
    steps:
    - send: {born: 1000000000000}
    - pull
    expect: [0, {code: 0, messages: 1, bornTimestamp: 1000000000000}]
  born-zero:
    shows: A time of birth of 0 is kept.
    given: [topic]
    steps:
    - send: {born: 0}
    - pull
    expect: [0, {code: 0, messages: 1, bornTimestamp: 0}]
  flag:
    shows: The flag @value of the application is kept.
    each: [-1, 2147483647]
    given: [topic]
    steps:
    - send: {flag: "@value"}
    - pull
    expect:
      "-1": [0, {code: 0, messages: 1, flag: -1}]
      "2147483647": [0, {code: 0, messages: 1, flag: 2147483647}]
  batch:
    shows: Each message of a batch has its own properties and offset.
    given: [topic]
    steps:
    - sendBatch: {body: {batch: [{body: one, properties: {TAGS: a, KEYS: k, UNIQ_KEY: U1}}, {body: two, properties: {UNIQ_KEY: U2}}]}}
    - pull
    expect: [0, {code: 0, messages: 2, body: [one, two], TAGS: a, KEYS: k}]
  delayed:
    shows: A delayed message keeps its level, and names the topic and queue that it was sent to.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - send: {queue: 1, properties: {DELAY: 1, TAGS: a, KEYS: k}}
    - pull: {queue: 1}
      until: {messages: "1"}
    expect: [0, {code: 0, messages: 1, REAL_TOPIC: $topic, REAL_QID: 1, TAGS: a, KEYS: k, DELAY: 1}]
  retried:
    shows: A message that a consumer gave back names its topic and its first id, and counts the attempts.
    given:
    - topic
    - group
    steps:
    - send: {properties: {TAGS: a, KEYS: k, mine: yours}}
    - pull: {}
      as: first
    - sendBack: {offset: "$first.message[0].commitLogOffset"}
    - pull: {topic: $retry}
      until: {messages: "1"}
    expect: [0, {code: 0, messages: 1, TAGS: a, KEYS: k, mine: yours}, 0, {code: 0, messages: 1, RETRY_TOPIC: $topic, ORIGIN_MESSAGE_ID: <0 fields.msgId>, reconsumeTimes: 1, TAGS: a, KEYS: k, mine: yours}]
  retried-twice:
    shows: A message that was given back twice still names its first id.
    given: [topic, group]
    steps:
    - send
    - pull: {}
      as: first
    - sendBack: {offset: "$first.message[0].commitLogOffset"}
    - pull: {topic: $retry}
      as: second
      until: {messages: "1"}
    - sendBack: {offset: "$second.message[0].commitLogOffset"}
    - pull: {topic: $retry, offset: 1}
      until: {messages: "1"}
    expect: [0, {code: 0, messages: 1}, 0, {code: 0, messages: 1, ORIGIN_MESSAGE_ID: <0 fields.msgId>, reconsumeTimes: 1}, 0, {code: 0, messages: 1, ORIGIN_MESSAGE_ID: <0 fields.msgId>, reconsumeTimes: 2}]
  dead-letter:
    shows: A dead letter names the topic, the first id and the number of attempts.
    given: [topic, group]
    steps:
    - send: {properties: {TAGS: a, KEYS: k}}
    - pull: {}
      as: first
    - sendBack: {offset: "$first.message[0].commitLogOffset", delayLevel: -1}
    - topic: {name: $dlq}
    - pull: {topic: $dlq}
      until: {messages: "1"}
    expect: [0, {code: 0, messages: 1, TAGS: a, KEYS: k}, 0, 0, {code: 0, messages: 1, RETRY_TOPIC: $topic, ORIGIN_MESSAGE_ID: <0 fields.msgId>, reconsumeTimes: 1, TAGS: a, KEYS: k}]
  transaction:
    shows: A committed transactional message has its transaction id and the producer's group.
    given: [topic]
    steps:
    - send: {properties: {TRAN_MSG: "true", PGROUP: producer, TAGS: a, KEYS: k}}
      as: half
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
      until: {code: "0"} # With the memory pool, the half message can be read only some time after its OK.
    - pull: {}
      until: {messages: "1"}
    expect: [0, 0, {code: 0, messages: 1, __transactionId__: $uniq0000, sysFlag: 8, TAGS: a, KEYS: k, PGROUP: producer}]
  by-id:
    shows: A message that is looked up by its position is the same as the one that was pulled.
    given: [topic]
    steps:
    - send: {properties: {TAGS: a}}
    - pull: {}
      as: first
    - viewMessage: {offset: "$first.message[0].commitLogOffset"}
    expect: [0, {code: 0, messages: 1, TAGS: a}, {code: 0, messages: 1, TAGS: a}]
  by-id-nothing:
    shows: Nothing is at the position @value.
    each: [-1, 99999999999]
    steps:
    - viewMessage: {offset: "@value"}
    expect: [1]
  by-key:
    shows: A message is found by each of its keys.
    given: [topic]
    steps:
    - send: {properties: {KEYS: k1 k2}}
    - queryMessage: {key: k2}
      until: {code: "0"}
    - queryMessage: {key: k1}
    expect: [0, {code: 0, messages: 1, KEYS: k1 k2}, {code: 0, messages: 1, KEYS: k1 k2}]
  by-unknown-key:
    shows: A key that no message has finds nothing.
    given: [topic, send]
    steps:
    - queryMessage: {key: nosuch}
    expect: [22]
  by-key-of-another-topic:
    shows: A key is looked up in one topic only.
    given: [topic, {topic: {name: $topic-2}}]
    steps:
    - send: {properties: {KEYS: k}}
    - queryMessage: {key: k}
      until: {code: "0"}
    - queryMessage: {topic: $topic-2, key: k}
    expect: [0, {code: 0, messages: 1, KEYS: k}, 22]
  by-unique-key:
    shows: A message is found by the id that its producer gave.
    given: [topic]
    steps:
    - send: {properties: {UNIQ_KEY: "$uniq-A"}}
    - queryMessage: {key: "$uniq-A", _UNIQUE_KEY_QUERY: "true"}
      until: {code: "0"}
    expect: [0, {code: 0, messages: 1}]
  by-key-too-early:
    shows: A search by key keeps to its time.
    given: [topic]
    steps:
    - send: {properties: {KEYS: k}}
    - queryMessage: {key: k}
      until: {code: "0"}
    - queryMessage: {key: k, endTimestamp: 1000}
    expect: [0, {code: 0, messages: 1, KEYS: k}, 22]
  batch-flags-and-keys:
    shows: Each message of a batch has its own flag, and is found by its own key and position.
    given: [topic, send]
    steps:
    - sendBatch: {body: {batch: [{body: one, flag: 1, properties: {KEYS: k1, p: 世界}}, {body: two, flag: 2, properties: {KEYS: k2 世界}}]}}
      as: sent
    - queryMessage: {key: 世界}
      until: {code: "0"}
      only: [body, flag, queueOffset, p]
    - queryMessage: {key: k1}
      only: [body, flag, queueOffset, p]
    - viewMessage: {offset: "$sent.position[1]"}
      only: [body, flag, queueOffset]
    expect: [0, {code: 0, messages: 1, body: two, flag: 2, queueOffset: 2}, {code: 0, messages: 1, body: one, flag: 1, queueOffset: 1, p: 世界}, {code: 0, messages: 1, body: two, flag: 2, queueOffset: 2}]
  by-shared-key:
    shows: A search finds all messages with the whole key, in any queue, up to `maxNum`.
    given: [{topic: {read: 2, write: 2}}, {send: {properties: {KEYS: k}}}, {send: {queue: 1, properties: {KEYS: a k b}}}, {sendBatch: {body: {batch: [{body: message, times: 3, properties: {KEYS: k}}]}}}, {send: {body: other, properties: {KEYS: K kk}}}]
    steps:
    - queryMessage: {key: kk}
      until: {code: "0"}
      only: [body]
    - queryMessage: {}
      only: [body]
    - queryMessage: {maxNum: 2}
      only: [body]
    - queryMessage: {beginTimestamp: $now+1800000}
      only: []
    expect: [{code: 0, messages: 1, body: other}, {code: 0, messages: 5, body: [message, message, message, message, message]}, {code: 0, messages: 2, body: [message, message]}, 22]
  by-key-of-equal-hash:
    shows: A key is still found after another key with the same hash code.
    given: [topic, {send: {properties: {KEYS: Aa}}}, {send: {properties: {KEYS: BB last}}}]
    steps:
    - queryMessage: {key: last}
      until: {code: "0"}
      only: [KEYS]
    # Apache RocketMQ returns both messages, and the client compares the keys.
    - queryMessage: {key: Aa}
      only: []
      ignore: [messages]
    - queryMessage: {key: BB}
      only: []
      ignore: [messages]
    expect: [{code: 0, messages: 1, KEYS: BB last}, 0, 0]
  by-frequent-key:
    shows: A search by key and time finds an old message behind many with its key.
    given: [topic, group, {send: {body: old, properties: {KEYS: k}}}]
    steps:
    - {pull: {}, as: old, repeatFor: 4000, only: [storeTimestamp]}
    - {sendBatch: {body: {batch: [{body: x, times: 300, properties: {KEYS: k}}]}}, only: []}
    - {queryMessage: {endTimestamp: "$old.message[0].storeTimestamp+1000"}, repeatFor: 1000, only: [body]}
    expect: [{code: 0, messages: 1}, 0, {code: 0, messages: 1, body: old}]
  every-path:
    shows: A message with @name passes a transaction, both delays, both retries and the dead letters.
    each:
    - &usual {name: large-body, topic: $topic, group: $group, body: {size: 250000}, mine: x, tag: a, flag: 0}
    - {<<: *usual, name: largest-properties, body: x, mine: {size: 31500}}
    - {<<: *usual, name: longest-names, body: x, topic: $topic_ttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttttt, group: $group_gggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggggg}
    - {<<: *usual, name: unusual-names, body: x, topic: "$topic_%a|b-c", group: "$group_%d|e-f"}
    - {<<: *usual, name: unusual-text, body: {hex: "00"}, mine: " 值=é 😀 ", tag: 标签, flag: -1}
    given:
    - topic: {name: "@topic", read: 2, write: 2}
    - group: {body: {groupName: "@group"}}
    - send: &shaped {topic: "@topic", queue: 1, body: "@body", flag: "@flag", properties: {mine: "@mine", TAGS: "@tag", TRAN_MSG: "true", PGROUP: producer}}
      as: half
    - endTransaction: {topic: "@topic", tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
      until: {code: "0"}
    - send: {<<: *shaped, properties: {mine: "@mine", TAGS: "@tag", DELAY: 1}}
    - send: {<<: *shaped, properties: {mine: "@mine", TAGS: "@tag", TIMER_DELAY_SEC: 2}}
    steps:
    - {pull: &next {topic: "@topic", consumerGroup: "@group", queue: 1, most: 1, subscription: "@tag"}, as: got, until: &found {code: "0"}, only: &shape [body, mine, TAGS, flag]}
    - {pop: &popped {topic: "@topic", consumerGroup: "@group", most: 1, exp: "@tag", invisibleTime: 1000}, until: *found, only: *shape}
    - sendBack: &back {group: "@group", originTopic: "@topic", offset: "$got.message[0].commitLogOffset"}
    - sendBack: {<<: *back, delayLevel: -1}
    - {pull: {<<: *next, offset: 1}, until: *found, only: *shape}
    - {pull: {<<: *next, offset: 2}, until: *found, only: *shape}
    - {pull: {<<: *next, queue: 0, topic: "%RETRY%@group"}, until: *found, only: *shape}
    - {maxOffset: {topic: "%DLQ%@group"}, until: {fields.offset: "1"}}
    - {pop: {<<: *popped, invisibleTime: 3600000}, until: {"message[0].reconsumeTimes": "1"}, only: [body, mine, TAGS]}
    expect:
      "large-body": [{code: 0, messages: 1, mine: x, TAGS: a, flag: 0}, {code: 0, messages: 1, mine: x, TAGS: a, flag: 0}, 0, 0, {code: 0, messages: 1, mine: x, TAGS: a, flag: 0}, {code: 0, messages: 1, mine: x, TAGS: a, flag: 0}, {code: 0, messages: 1, mine: x, TAGS: a, flag: 0}, {code: 0, offset: 1}, {code: 0, messages: 1, mine: x, TAGS: a}]
      "largest-properties": [{code: 0, messages: 1, body: x, TAGS: a, flag: 0}, {code: 0, messages: 1, body: x, TAGS: a, flag: 0}, 0, 0, {code: 0, messages: 1, body: x, TAGS: a, flag: 0}, {code: 0, messages: 1, body: x, TAGS: a, flag: 0}, {code: 0, messages: 1, body: x, TAGS: a, flag: 0}, {code: 0, offset: 1}, {code: 0, messages: 1, body: x, TAGS: a}]
      "longest-names; unusual-names": [{code: 0, messages: 1, body: x, mine: x, TAGS: a, flag: 0}, {code: 0, messages: 1, body: x, mine: x, TAGS: a, flag: 0}, 0, 0, {code: 0, messages: 1, body: x, mine: x, TAGS: a, flag: 0}, {code: 0, messages: 1, body: x, mine: x, TAGS: a, flag: 0}, {code: 0, messages: 1, body: x, mine: x, TAGS: a, flag: 0}, {code: 0, offset: 1}, {code: 0, messages: 1, body: x, mine: x, TAGS: a}]
      "unusual-text": [{code: 0, messages: 1, mine: ' 值=é 😀 ', TAGS: 标签, flag: -1}, {code: 0, messages: 1, mine: ' 值=é 😀 ', TAGS: 标签, flag: -1}, 0, 0, {code: 0, messages: 1, mine: ' 值=é 😀 ', TAGS: 标签, flag: -1}, {code: 0, messages: 1, mine: ' 值=é 😀 ', TAGS: 标签, flag: -1}, {code: 0, messages: 1, mine: ' 值=é 😀 ', TAGS: 标签, flag: -1}, {code: 0, offset: 1}, {code: 0, messages: 1, mine: ' 值=é 😀 ', TAGS: 标签}]
  every-end:
    shows: With @name, a message is checked, recalled, hidden and acknowledged.
    each:
    - {name: high-queue, queue: 1023, born: $now+0}
    - {name: clock-ahead, queue: 128, born: $now+3600000}
    - {name: clock-behind, queue: 256, born: $born}
    given:
    - topic: {read: 1024, write: 1024}
    - group
    - producerHeartbeat
    - send: &odd {queue: "@queue", born: "@born", body: acknowledged}
    - send: {<<: *odd, body: hidden}
    - send: {<<: *odd, body: again, properties: {DELAY: 1}}
    - {maxOffset: {queue: "@queue"}, until: {fields.offset: "3"}}
    - {pop: {queue: "@queue", invisibleTime: 5000}, as: popped}
    - ack: {queue: "@queue", extraInfo: $popped.receipt}
    - changeInvisible: {queue: "@queue", offset: 1, extraInfo: $popped.receipt, invisibleTime: 3600000}
    steps:
    - {pop: {invisibleTime: 3600000}, until: *found, only: [body]}
    - {send: {<<: *odd, body: recalled, properties: {TIMER_DELAY_SEC: 4}}, as: timed, only: []}
    - {recall: {recallHandle: $timed.fields.recallHandle}, only: []}
    - {send: {<<: *odd, body: timed, properties: {TIMER_DELAY_SEC: 6}}, only: []}
    - {send: {<<: *odd, body: open, properties: {TRAN_MSG: "true", PGROUP: $group}}, only: []}
    - {request: {code: 39, body: messages}, only: [body]}
    - {pull: {queue: "@queue", offset: 3, most: 1}, until: *found, only: [body]}
    expect: [{code: 0, messages: 1, body: again}, 0, 0, 0, 0, {code: 39, messages: 1, body: open}, {code: 0, messages: 1, body: timed}]
  queue-entries:
    shows: An entry of a consume queue has the hash code of the tag.
    given: [topic, {send: {properties: {TAGS: a}}}]
    steps:
    - {queueEntries: {}, only: [tagsCode, minQueueIndex, maxQueueIndex]}
    expect: [{code: 0, tagsCode: 97, minQueueIndex: 0, maxQueueIndex: 1}]
