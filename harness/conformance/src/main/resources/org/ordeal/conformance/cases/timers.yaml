title: Timers
demands: |
  These cases test the rules for [delays](../sequences.md#delays).
cases:
  level:
    shows: Any number is accepted as a delay level. A word is refused.
    each: [-1, 0, 1, 99, x]
    given: [topic, group]
    steps:
    - send: {properties: {DELAY: "@value"}}
    expect:
      "-1; 0": [{code: 0, queueOffset: 0}]
      "1; 99": [0]
      "x": [1]
  level-delivered:
    shows: A message with delay level 2 is delivered after five seconds.
    given: [topic, group]
    steps:
    - send: {properties: {DELAY: 2}}
    - maxOffset
    - pull: {}
      until: {messages: "1"}
      notBefore: 4900
      within: 25000
    expect: [0, {code: 0, offset: 0}, {code: 0, messages: 1, DELAY: 2}]
  timer:
    shows: A message with @property is delivered at its time.
    each:
    # Apache RocketMQ rounds the time down to a full second; the next step must come before it.
    - {name: seconds, property: TIMER_DELAY_SEC, time: 5}
    - {name: milliseconds, property: TIMER_DELAY_MS, time: 5500}
    - {name: time, property: TIMER_DELIVER_MS, time: $now+5500}
    given: [topic, group]
    steps:
    - send: {properties: {"@property": "@time", TAGS: a, KEYS: k}}
    - maxOffset
    - pull: {}
      until: {messages: "1"}
      notBefore: 3900
      within: 25000
      ignore: ["message.*TIMER_(OUT|ENQUEUE|DEQUEUE|ROLL).*"]
    expect: [0, {code: 0, offset: 0}, {code: 0, messages: 1, TAGS: a, KEYS: k}]
  timer-order:
    shows: Of two delayed messages, the one with the earlier time comes first.
    given: [topic, group]
    steps:
    - send: {body: later, properties: {TIMER_DELAY_SEC: 4}}
    - send: {body: sooner, properties: {TIMER_DELAY_SEC: 1}}
    - pull: {}
      until: {messages: "2"}
      ignore: ["message.*TIMER_(OUT|ENQUEUE|DEQUEUE|ROLL).*"]
    expect: [0, 0, {code: 0, messages: 2, body: [sooner, later]}]
  timer-past:
    shows: A message whose time is over is delivered at once.
    given: [topic, group]
    steps:
    - send: {properties: {TIMER_DELIVER_MS: 1000}}
    - pull: {}
      until: {messages: "1"}
      ignore: ["message.*TIMER_(OUT|ENQUEUE|DEQUEUE|ROLL).*"]
    expect: [{code: 0, queueOffset: 0}, {code: 0, messages: 1}]
  timer-too-long:
    shows: A delay beyond the largest one is refused.
    given: [topic, group]
    steps:
    - send: {properties: {TIMER_DELAY_SEC: 8640000}}
    expect: [13]
  timer-no-number:
    shows: A delay that is no number is refused.
    given: [topic, group]
    steps:
    - send: {properties: {TIMER_DELAY_SEC: x}}
    expect: [13]
  timer-negative:
    shows: A negative delay has no effect.
    given: [topic, group]
    steps:
    - send: {properties: {TIMER_DELAY_SEC: -5}}
    expect: [{code: 0, queueOffset: 0}]
  timer-and-level:
    shows: Of a level and a time, the level counts.
    given: [topic, group]
    steps:
    - send: {properties: {TIMER_DELAY_SEC: 3600, DELAY: 1}}
    - pull: {}
      until: {messages: "1"}
    expect: [0, {code: 0, messages: 1, DELAY: 1}]
  recall:
    shows: A message that was recalled with the handle in the answer to its send is not delivered.
    given: [topic, group]
    steps:
    - send: {body: recalled, properties: {TIMER_DELAY_SEC: 5}}
      as: sent
    - recall: {recallHandle: $sent.fields.recallHandle}
    - send: {body: kept, properties: {TIMER_DELAY_SEC: 8}}
    - pull: {}
      until: {messages: "1"}
      ignore: ["message.*TIMER_(OUT|ENQUEUE|DEQUEUE|ROLL).*"]
    expect: [0, 0, 0, {code: 0, messages: 1, body: kept}]
  recall-late:
    shows: A message that was delivered cannot be recalled.
    given: [topic, group]
    steps:
    - send: {properties: {TIMER_DELAY_SEC: 1}}
      as: sent
    - pull: {}
      until: {messages: "1"}
      repeatFor: 1100 # until it is due: a timer that came early can be recalled (early-timers)
      ignore: ["message.*TIMER_(OUT|ENQUEUE|DEQUEUE|ROLL).*"]
    - recall: {recallHandle: $sent.fields.recallHandle}
    expect: [0, {code: 0, messages: 1}, 604]
  recall-other-topic:
    shows: A handle is good for the message's topic only.
    given: [topic, {topic: {name: $topic-2}}]
    steps:
    - send: {properties: {TIMER_DELAY_SEC: 5}}
      as: sent
    - recall: {topic: $topic-2, recallHandle: $sent.fields.recallHandle}
    expect: [0, 604]
  recall-without-timer:
    shows: A message that is not delayed has no handle.
    given: [topic]
    steps:
    - send: {properties: {TIMER_DELIVER_MS: 0}}
    expect: [{code: 0, queueOffset: 0, recallHandle: []}]
  recall-handle:
    shows: A recall with the handle "@value" is refused.
    each: [x, "", djEgYSBiIGMgZA==]
    given: [topic]
    steps:
    - recall: {recallHandle: "@value"}
    expect: [604]
  recall-field-missing:
    shows: A recall needs the topic and the handle, but not the producer's group.
    each: [producerGroup, topic, recallHandle]
    given: [topic, {send: {properties: {TIMER_DELAY_SEC: 3600}}, as: sent}]
    steps:
    - recall: {recallHandle: $sent.fields.recallHandle, "@value": null}
    expect:
      "producerGroup": [0]
      "topic": [1]
      "recallHandle": [604]
  levels-are-apart:
    shows: A long delay does not hold up shorter delays, and messages of one level keep their order.
    given: [topic, group, {send: {body: last, properties: {DELAY: 18}}}, {send: {body: beyond, properties: {DELAY: 19}}}, {send: {body: tomorrow, properties: {TIMER_DELAY_SEC: 86400}}}, {send: {body: one, properties: {DELAY: 1}}}, {send: {body: two, properties: {DELAY: 1}}}, {send: {body: three, properties: {DELAY: 1}}}]
    steps:
    - pull: {}
      until: {messages: "3"}
      repeatFor: 2500
      only: [body]
    expect: [{code: 0, messages: 3, body: [one, two, three]}]
  recall-one-of-equal-times:
    shows: Of messages with the same time, all are delivered that were not recalled.
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 1}}]
    steps:
    - pull: {queue: 1}
      as: clock
      only: [storeTimestamp]
    - send: {properties: {KEYS: k, TIMER_DELIVER_MS: "$clock.message[0].storeTimestamp+8000"}}
      only: []
    - send: {properties: {KEYS: k, TIMER_DELIVER_MS: "$clock.message[0].storeTimestamp+8000"}}
      as: sent
      only: [recallHandle]
    - send: {properties: {KEYS: k, TIMER_DELIVER_MS: "$clock.message[0].storeTimestamp+8000"}}
      only: []
    - recall: {recallHandle: $sent.fields.recallHandle}
      only: []
    - pull: {offset: 1, most: 1}
      until: {code: "0"}
      only: []
    - maxOffset: {}
      repeatFor: 2000
    expect: [{code: 0, messages: 1}, 0, 0, 0, 0, {code: 0, messages: 1}, {code: 0, offset: 2}]
  behind-deleted-topic:
    shows: A message with a @name comes although the topic of an earlier one was deleted meanwhile.
    each:
    - {name: timer, properties: {TIMER_DELAY_MS: 3000}}
    - {name: level, properties: {DELAY: 2}}
    given: [topic, {topic: {name: $topic-2}}, group, {send: {topic: $topic-2, properties: "@properties"}}, {deleteTopic: {topic: $topic-2}}]
    steps:
    - send: {properties: "@properties"}
      only: []
    - pull: {}
      until: {messages: "1"}
      only: [body]
    expect: [0, {code: 0, messages: 1, body: message}]
  large-at-once:
    shows: Large messages with the same time are each delivered once.
    given: [topic, group, send]
    steps:
    - {pull: {}, as: clock, only: [storeTimestamp]}
    - &large {send: {body: {size: 250000}, properties: {TIMER_DELIVER_MS: "$clock.message[0].storeTimestamp+6000"}}, only: []}
    - *large
    - *large
    - *large
    - *large
    - *large
    - {maxOffset: {}, until: {fields.offset: "7"}}
    - {maxOffset: {}, repeatFor: 1500}
    expect: [{code: 0, messages: 1}, 0, 0, 0, 0, 0, 0, {code: 0, offset: 7}, {code: 0, offset: 7}]
  sent-again:
    shows: A message that has waited for its timer does not wait a second time when it is sent again.
    given: [topic, group]
    steps:
    - send: {properties: {TIMER_DELAY_SEC: 3600, TIMER_OUT_MS: $born}}
      only: []
    - pull: {}
      until: {messages: "1"}
      only: [body]
    expect: [0, {code: 0, messages: 1, body: message}]
  forwarded:
    shows: A message with a @name goes where it was sent, although its properties name an earlier place.
    each:
    - {name: level, property: DELAY, time: 1}
    - {name: timer, property: TIMER_DELAY_SEC, time: 2}
    given: [{topic: {read: 2, write: 2}}, {topic: {name: $topic-2}}, group]
    steps:
    - {send: {queue: 1, properties: {"@property": "@time", REAL_TOPIC: $topic-2, REAL_QID: 0}}, only: []}
    - {pull: {queue: 1}, until: {code: "0"}, only: [body, topic, queueId]}
    - maxOffset: {topic: $topic-2}
    expect: [0, {code: 0, messages: 1, body: message, topic: $topic, queueId: 1}, {code: 0, offset: 0}]
  timer-and-level-zero:
    shows: The level 0 does not switch a timer off.
    given: [topic, group]
    steps:
    - {send: {properties: {DELAY: 0, TIMER_DELAY_SEC: 3600}}, only: []}
    - {maxOffset: {}, repeatFor: 2000}
    expect: [0, {code: 0, offset: 0}]
  topic-changed:
    shows: Waiting messages still come when their topic is @name.
    each:
    - {name: reduced, write: 1, perm: 6}
    - {name: read-only, write: 4, perm: 4}
    given:
    - topic: {read: 4, write: 4}
    - send: {queue: 1, properties: {DELAY: 2}}
    - send: {queue: 2, properties: {TIMER_DELAY_SEC: 5}}
    - {send: {queue: 3, properties: {TRAN_MSG: "true", PGROUP: producer}}, as: half}
    - topic: {read: 4, write: "@write", perm: "@perm"}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    steps:
    - {maxOffset: {queue: 1}, until: {fields.offset: "1"}}
    - {maxOffset: {queue: 2}, until: {fields.offset: "1"}}
    - {maxOffset: {queue: 3}, until: {fields.offset: "1"}}
    expect: [{code: 0, offset: 1}, {code: 0, offset: 1}, {code: 0, offset: 1}]
