title: The largest message
demands: |
  A message of `maxMessageSize` grows by its header and properties, and must still be delivered. Before 5.5.1, one with a timer is not. On 5.1.0 it also stops other timers, so this area has a broker of its own.
restarts: [stop]
cases:
  held-back:
    shows: The largest message is held back by a transaction, a level, a retry, a pop and a timer.
    given:
    - topic
    - group
    - {send: {body: &largest {size: 262144}, properties: {TRAN_MSG: "true", PGROUP: producer}}, as: half}
    - endTransaction: {tranStateTableOffset: $half.fields.queueOffset, commitLogOffset: $half.position}
    - {pop: {invisibleTime: 1000}, as: got, until: {code: "0"}}
    - sendBack: {offset: "$got.message[0].commitLogOffset"}
    - send: {body: *largest, properties: {DELAY: 1}}
    steps:
    - {pull: {offset: 1}, until: {code: "0"}, only: [body]}
    - {pull: {topic: $retry}, until: {code: "0"}, only: [body]}
    - {maxOffset: {topic: $retry_$topic}, until: {fields.offset: "1"}}
    - {send: {body: *largest, properties: {TIMER_DELAY_SEC: 2}}, only: []}
    - {pull: {offset: 2, sysFlag: 6, suspendTimeoutMillis: 10000}, only: []}
    expect: [{code: 0, messages: 1}, {code: 0, messages: 1}, {code: 0, offset: 1}, 0, {code: 0, messages: 1}]
  # This stops every queue of 5.1.0. The restart waits until the other case has ended.
  batch-properties:
    shows: A message of a batch may have nearly 32,767 bytes of properties, since the broker adds none.
    given: [topic, restart]
    steps:
    - {sendBatch: {body: {batch: [{body: one, properties: {p: {size: 32750}}}, {body: two}]}}, only: []}
    - {pull: {sysFlag: 6, suspendTimeoutMillis: 3000}, only: [body, p]}
    expect: [0, {code: 0, messages: 2, body: [one, two]}]
