title: Pop
demands: |
  These cases test the rules for [pops](../sequences.md#pops).
cases:
  pop:
    shows: A pop returns the messages of a topic and what a consumer needs to acknowledge them.
    given: [topic, group, send, send]
    steps:
    - pop: {queue: 0}
    expect: [{code: 0, messages: 2, startOffsetInfo: 0 0 0, msgOffsetInfo: '0 0 0,1'}]
  pop-any-queue:
    shows: With the queue -1, a pop takes from all queues.
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 0}}, {send: {queue: 1}}]
    steps:
    - pop: {}
      ignore: ["fields.*", "message\\[.*"]
    expect: [{code: 0, messages: 2}]
  pop-hidden:
    shows: A message that was popped is hidden from the next pop.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0}
    - pop: {queue: 0}
    expect: [{code: 0, messages: 1}, 210]
  pop-most:
    shows: A pop for @value messages returns at most so many; more than 32 are refused.
    each: [0, 1, 33]
    given: [topic, group, send, send]
    steps:
    - pop: {queue: 0, most: "@value"}
    expect:
      "0": [210]
      "1": [{code: 0, messages: 1}]
      "33": [29]
  pop-new-only:
    shows: With `initMode` 1, a new group still begins at offset 0 while the queue has its first message.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0, initMode: 1}
    expect: [{code: 0, messages: 1}]
  pop-nothing:
    shows: A pop of an empty topic returns nothing.
    given: [topic, group]
    steps:
    - pop: {queue: 0}
    expect: [210]
  pop-waits:
    shows: A pop that waits is answered when a message comes.
    given: [topic, group]
    steps:
    - pop: {queue: 0, pollTime: 20000}
      as: waiting
      begin: true
    - send: {}
      client: other
    - answer: {of: waiting}
      within: 15000
    expect: [begun, 0, {code: 0, messages: 1}]
  pop-waits-in-vain:
    shows: A pop that waits is answered when its time is over.
    given: [topic, group]
    steps:
    # Brokers count from bornTime by their own clock, which may be ahead of ours.
    - pop: {queue: 0, pollTime: 1000, bornTime: $now+2000}
      notBefore: 900
      within: 20000
    expect: [210]
  pop-groups:
    shows: Each group pops all messages.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send]
    steps:
    - pop: {queue: 0}
    - pop: {queue: 0, consumerGroup: $group-2}
    expect: [{code: 0, messages: 1}, {code: 0, messages: 1}]
  pop-after-pulls:
    shows: A pop begins at the offset that the group has committed.
    given: [topic, group, {send: {body: one}}, {send: {body: two}}, {commit: {offset: 1}}]
    steps:
    - pop: {queue: 0}
    expect: [{code: 0, messages: 1, body: two}]
  pop-in-order:
    shows: An ordered pop hides the whole queue until its messages are acknowledged.
    given: [topic, group, send, send]
    steps:
    - pop: {queue: 0, most: 1, order: true}
    - pop: {queue: 0, most: 1, order: true}
    expect: [{code: 0, messages: 1}, 210]
  order-ack:
    shows: The offset of the group follows ordered acknowledgements, and the last one frees the queue.
    given: [topic, group, {send: {body: one}}, {send: {body: two}}, {send: {body: three}}]
    steps:
    - pop: {queue: 0, most: 2, order: true}
      as: popped
      ignore: &brief ["message.*\\.(?!body$|queueOffset$|reconsumeTimes$).*", fields.restNum]
    - ack: {offset: 1, extraInfo: "$popped.receipt"}
    - offset
    - pop: {queue: 0, order: true}
      ignore: *brief
    - ack: {offset: 0, extraInfo: "$popped.receipt"}
    - offset
    - pop: {queue: 0, order: true}
      ignore: *brief
    expect: [{code: 0, messages: 2, body: [one, two]}, 0, {code: 0, offset: 0}, 210, 0, {code: 0, offset: 2}, {code: 0, messages: 1, body: three}]
  order-ack-several:
    shows: Messages of an ordered pop are acknowledged with one request.
    given: [topic, group, send, send, {send: {body: next}}]
    steps:
    - pop: {queue: 0, most: 2, order: true}
      as: popped
      ignore: *brief
    - ackSeveral: {body: {brokerName: $broker, acks: [{c: $group, t: $topic, r: "0", so: 0, q: 0, rq: $popped.fields.reviveQid, pt: $popped.fields.popTime, it: 30000, b: Aw==}]}}
    - pop: {queue: 0, order: true}
      ignore: *brief
    expect: [{code: 0, messages: 2}, 0, {code: 0, messages: 1, body: next}]
  order-comes-again:
    shows: Ordered messages come again from their own queue, counted; a late acknowledgement changes nothing.
    given: [topic, group, {send: {body: one}}, {send: {body: two}}]
    steps:
    - pop: {queue: 0, most: 1, order: true, invisibleTime: 1000}
      as: popped
      ignore: *brief
    - pop: {queue: 0, order: true}
      until: {messages: "2"}
      notBefore: 900
      ignore: *brief
    - ack: {offset: 0, extraInfo: "$popped.receipt"}
    - offset
    expect: [{code: 0, messages: 1, orderCountInfo: 0 0 0, body: one}, {code: 0, messages: 2, orderCountInfo: 0 qo0%0 1;0 0 0, body: [one, two]}, 0, {code: 0, offset: 0}]
  order-attempt:
    shows: A pop with the same attemptId gets the messages again, uncounted; another gets nothing.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0, order: true, attemptId: a}
      ignore: *brief
    - pop: {queue: 0, order: true, attemptId: b}
      ignore: *brief
    - pop: {queue: 0, order: true, attemptId: a}
      ignore: *brief
    expect: [{code: 0, messages: 1, orderCountInfo: 0 0 0}, {code: 210, orderCountInfo: ''}, {code: 0, messages: 1, orderCountInfo: 0 0 0}]
  order-other-queue:
    shows: An ordered pop leaves the other queues free.
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 0}}, {send: {queue: 0}}, {send: {queue: 1, body: other}}]
    steps:
    - pop: {queue: 0, most: 1, order: true}
      ignore: *brief
    - pop: {order: true}
      ignore: *brief
    expect: [{code: 0, messages: 1}, {code: 0, messages: 1, body: other}]
  order-waits:
    shows: An ordered pop that waits is answered when the queue is freed.
    given: [topic, group, send, {send: {body: next}}]
    steps:
    - pop: {queue: 0, most: 1, order: true}
      as: popped
      ignore: *brief
    - pop: {queue: 0, order: true, pollTime: 20000}
      as: waiting
      begin: true
    - ack: {offset: 0, extraInfo: "$popped.receipt"}
      client: other
    - answer: {of: waiting}
      within: 15000
      ignore: *brief
    expect: [{code: 0, messages: 1}, begun, 0, {code: 0, messages: 1, body: next}]
  order-invisible:
    shows: An ordered message whose time is shortened comes again earlier.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0, order: true, invisibleTime: 300000}
      as: popped
      ignore: *brief
    - changeInvisible: {offset: 0, extraInfo: "$popped.receipt", invisibleTime: 1000}
    - pop: {queue: 0, order: true}
      until: {messages: "1"}
      notBefore: 900
      ignore: *brief
    expect: [{code: 0, messages: 1}, 0, {code: 0, messages: 1}]
  order-reset-hidden:
    shows: A reset of the offset in the broker frees a queue that an ordered pop hides.
    given: [topic, group, {send: {body: one}}, {send: {body: two}}, {commit: {offset: 1}}]
    steps:
    - pop: {queue: 0, order: true}
      ignore: &bodies ["fields.*", "message.*\\.(?!body$).*"]
    - reset: {}
      ignore: ["body.*"]
    - pop: {queue: 0, most: 1, order: true}
      ignore: *bodies
    expect: [{code: 0, messages: 1, body: two}, 0, {code: 0, messages: 1, body: one}]
  pop-after-acks:
    shows: A group that got nothing while its messages were hidden gets new messages after it has acknowledged them.
    given: [topic, group, send, send]
    steps:
    - pop: {queue: 0}
      as: popped
      ignore: *brief
    - pop: {queue: 0}
      ignore: *bodies
    - ack: {offset: 0, extraInfo: "$popped.receipt"}
    - ack: {offset: 1, extraInfo: "$popped.receipt"}
    - send: {body: next}
      ignore: ["(?!code$).*"]
    - pop: {queue: 0}
      ignore: *bodies
    expect: [{code: 0, messages: 2}, 210, 0, 0, 0, {code: 0, messages: 1, body: next}]
  pop-new-queue:
    shows: With initMode 1, a group gets all messages of a queue that was added after its first pop.
    given: [topic, group, send, {pop: {initMode: 1}}, {topic: {read: 2, write: 2}}, {send: {queue: 1, body: one}}, {send: {queue: 1, body: two}}]
    steps:
    - pop: {queue: 1, initMode: 1}
      ignore: *bodies
    expect: [{code: 0, messages: 2, body: [one, two]}]
  pop-tag:
    shows: A pop with a tag returns only messages with this tag.
    given: [topic, group, {send: {properties: {TAGS: a}}}, {send: {properties: {TAGS: b}}}]
    steps:
    - pop: {queue: 0, exp: b}
    expect: [{code: 0, messages: 1, TAGS: b}]
  pop-unknown-topic:
    shows: An unknown topic cannot be popped.
    given: [group]
    steps:
    - pop
    expect: [17]
  pop-unknown-group:
    shows: A pop creates an unknown group.
    given: [topic, send]
    steps:
    - pop: {queue: 0}
    - {allGroups: {}, about: $group, only: [groupName]}
    expect: [{code: 0, messages: 1}, {code: 0, groupName: $group}]
  pop-queue-beyond:
    shows: A pop from a queue beyond the last is refused.
    given: [topic, group, send]
    steps:
    - pop: {queue: 9}
    expect: [29]
  pop-permission:
    shows: A pop needs the permission to read (4).
    each: [2, 4]
    given: [topic, group, send, {topic: {perm: "@value"}}]
    steps:
    - pop: {queue: 0}
    expect:
      "2": [16]
      "4": [{code: 0, messages: 1}]
  pop-disabled-group:
    shows: A group whose consumption is disabled gets nothing.
    given: [topic, send, {group: {body: {groupName: $group, consumeEnable: false}}}]
    steps:
    - pop: {queue: 0}
    expect: [16]
  pop-too-late:
    shows: A pop that has waited too long for its turn is dropped.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0, bornTime: 1000}
    expect: [210]
  pop-field-missing:
    shows: A pop needs its group and topic. A missing number counts as 0, and a `bornTime` of 0 is the broker's time.
    each: [consumerGroup, topic, maxMsgNums, invisibleTime, pollTime, bornTime, initMode]
    given: [topic, group, send]
    steps:
    - pop: {queue: 0, "@value": null}
      ignore: ["message\\[.*"]
    expect:
      "consumerGroup; topic": [1]
      "maxMsgNums": [210]
      "invisibleTime; pollTime; bornTime; initMode": [{code: 0, messages: 1}]
  comes-again:
    shows: A message that is not acknowledged in time comes again.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0, invisibleTime: 1000}
    - pop: {queue: -1, invisibleTime: 30000}
      until: {messages: "1"}
      notBefore: 900
      ignore: ["fields.*", "message.*(POP_CK|timestamp|Timestamp|1ST_POP_TIME|Offset|queueId)"]
    expect: [{code: 0, messages: 1}, {code: 0, messages: 1, reconsumeTimes: 1}]
  comes-again-flag:
    shows: A message that comes again has the flag that its producer set.
    given: [topic, group, {send: {flag: 7}}]
    steps:
    - pop: {queue: 0, invisibleTime: 1000}
      ignore: &flags ["fields.*", "message.*\\.(?!flag$|reconsumeTimes$).*"]
    - pop: {queue: -1}
      until: {messages: "1"}
      ignore: *flags
    expect: [{code: 0, messages: 1, flag: 7}, {code: 0, messages: 1, reconsumeTimes: 1, flag: 7}]
  deleted-topic:
    shows: A message that was due to come again is deleted with its topic.
    given: [topic, group, send, {commit: {offset: 0}}, {pop: {queue: 0, invisibleTime: 1000}}]
    steps:
    - maxOffset: {topic: $retry_$topic}
      until: {fields.offset: "1"}
    - deleteTopic
    - topic
    - pop: {}
      ignore: *bodies
    expect: [{code: 0, offset: 1}, 0, 0, 210]
  ack:
    shows: An acknowledged message does not come again, and the others do.
    given: [topic, group, {send: {body: done}}, {send: {body: again}}]
    steps:
    - pop: {queue: 0, invisibleTime: 2000}
      as: popped
    - ack: {offset: 0, extraInfo: "$popped.receipt"}
    - pop: {queue: -1}
      until: {messages: "1"}
      ignore: ["fields.*", "message.*(POP_CK|timestamp|Timestamp|1ST_POP_TIME|Offset|queueId)"]
    expect: [{code: 0, messages: 2, body: [done, again]}, 0, {code: 0, messages: 1, body: again, reconsumeTimes: 1}]
  ack-several:
    shows: Several messages are acknowledged with one request, and only the others come again.
    given: [topic, group, send, send, {send: {body: again}}]
    steps:
    - pop: {queue: 0, invisibleTime: 5000}
      as: popped
    - ackSeveral: {body: {brokerName: $broker, acks: [{c: $group, t: $topic, r: "0", so: 0, q: 0, rq: $popped.fields.reviveQid, pt: $popped.fields.popTime, it: 5000, b: Aw==}]}}
    - pop: {queue: -1, most: 1}
      until: {messages: "1"}
      ignore: ["fields.*", "message.*(ORIGIN_GROUP|POP_CK|timestamp|Timestamp|1ST_POP_TIME|Offset|queueId)"]
    expect: [{code: 0, messages: 3, body: [message, message, again]}, 0, {code: 0, messages: 1, body: again, reconsumeTimes: 1}]
  ack-several-none:
    shows: An acknowledgement of nothing is refused.
    steps:
    - ackSeveral: {body: {brokerName: $broker, acks: []}}
    expect: [208]
  ack-receipt:
    shows: An acknowledgement with the receipt "@value" is refused.
    each: [x, "", 0 1 2 3]
    given: [topic, group, send]
    steps:
    - ack: {extraInfo: "@value"}
    expect: [1]
  ack-offset-beyond:
    shows: An offset beyond the end of the queue cannot be acknowledged.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0}
      as: popped
    - ack: {offset: 99, extraInfo: "$popped.receipt"}
    expect: [{code: 0, messages: 1}, 208]
  ack-field-missing:
    shows: An acknowledgement needs all its fields, but is answered with 0 without its group.
    each: [consumerGroup, topic, queueId, extraInfo, offset]
    given: [topic, group, send, {pop: {queue: 0}, as: popped}]
    steps:
    - ack: {extraInfo: $popped.receipt, "@value": null}
    expect:
      "consumerGroup": [0]
      "topic; queueId; extraInfo; offset": [1]
  invisible:
    shows: A consumer can hide a message for longer; the others come again at their time.
    given: [topic, group, {send: {body: hidden}}, {send: {body: again}}]
    steps:
    - pop: {queue: 0, invisibleTime: 5000}
      as: popped
    - changeInvisible: {offset: 0, extraInfo: "$popped.receipt", invisibleTime: 300000}
    - pop: {queue: -1}
      until: {messages: "1"}
      ignore: ["fields.*", "message.*(POP_CK|timestamp|Timestamp|1ST_POP_TIME|Offset|queueId)"]
      notBefore: 4900
    expect: [{code: 0, messages: 2, body: [hidden, again]}, 0, {code: 0, messages: 1, body: again, reconsumeTimes: 1}]
  invisible-shorter:
    shows: A message whose time is shortened comes again earlier.
    given: [topic, group, send]
    steps:
    - pop: {queue: 0, invisibleTime: 300000}
      as: popped
    - changeInvisible: {offset: 0, extraInfo: "$popped.receipt", invisibleTime: 1000}
    - pop: {queue: -1}
      until: {messages: "1"}
      ignore: ["fields.*", "message.*(POP_CK|timestamp|Timestamp|1ST_POP_TIME|Offset|queueId)"]
    expect: [{code: 0, messages: 1}, 0, {code: 0, messages: 1, reconsumeTimes: 1}]
  invisible-receipt:
    shows: The time of a message cannot be changed with a wrong receipt.
    given: [topic, group, send]
    steps:
    - changeInvisible
    expect: [1]
  waits-several:
    shows: Each of two groups that wait gets its own tag from any queue.
    given: [{topic: {read: 2, write: 2}}, group, {group: {body: {groupName: $group-2}}}]
    steps:
    - pop: {pollTime: 20000, most: 1, exp: a}
      as: first
      begin: true
    - pop: {pollTime: 20000, most: 1, exp: a || b, consumerGroup: $group-2}
      as: second
      begin: true
    # On a busy machine, Apache RocketMQ does not always wake a pop for the first message.
    - send: {queue: 1, properties: {TAGS: a}}
      repeatFor: 4000
      only: []
    - answer: {of: first}
      within: 15000
      only: [body, queueId]
    - answer: {of: second}
      within: 15000
      only: [body, queueId]
    expect: [begun, begun, 0, {code: 0, messages: 1, body: message, queueId: 1}, {code: 0, messages: 1, body: message, queueId: 1}]
  most-of-all-queues:
    shows: The limit of a pop counts for all queues together, and the next pop gets the rest.
    given: [{topic: {read: 2, write: 2}}, group, sendBatch, {sendBatch: {queue: 1}}]
    steps:
    - pop: {most: 4}
      only: []
    - pop: {most: 4}
      only: []
    - pop: {}
      only: []
    expect: [{code: 0, messages: 4}, {code: 0, messages: 2}, 210]
  comes-again-twice:
    shows: A message comes again a second time, with its tag, keys and flags.
    given: [topic, group, {send: {sysFlag: 1, body: {hex: "789ccbcf4b050002910143"}, properties: {TAGS: a, KEYS: k}}}]
    steps:
    - pop: {exp: a, invisibleTime: 1000}
      only: [reconsumeTimes]
    - pop: {exp: a, invisibleTime: 1000}
      until: {messages: "1"}
      only: [reconsumeTimes]
    - pop: {exp: a}
      until: {messages: "1"}
      notBefore: 1900
      only: [body, sysFlag, reconsumeTimes, TAGS, KEYS, UNIQ_KEY]
    expect: [{code: 0, messages: 1, reconsumeTimes: 0}, {code: 0, messages: 1, reconsumeTimes: 1}, {code: 0, messages: 1, body: hex 789ccbcf4b050002910143, sysFlag: 1, reconsumeTimes: 2, TAGS: a, KEYS: k, UNIQ_KEY: $uniq0000}]
  ack-one-queue:
    shows: An acknowledgement counts for its own queue and group only.
    given: [{topic: {read: 2, write: 2}}, group, {group: {body: {groupName: $group-2}}}, {send: {body: zero}}, {send: {queue: 1, body: one}}, {pop: {queue: 1, consumerGroup: $group-2, invisibleTime: 5000}}]
    steps:
    - pop: {invisibleTime: 5000}
      as: popped
      only: [popTime, reviveQid]
    - ack: {queue: 1, extraInfo: "0 $popped.fields.popTime 5000 $popped.fields.reviveQid 0 $broker 1 0"}
    - pop: {}
      until: {code: "0"}
      only: [body]
    - maxOffset: {topic: $retry-2_$topic}
      until: {fields.offset: "1"}
    expect: [{code: 0, messages: 2}, 0, {code: 0, messages: 1, body: zero}, {code: 0, offset: 1}]
  ack-several-with-gap:
    shows: The bits of an acknowledgement count from the first offset of the pop.
    given: [topic, group, send, sendBatch, commit]
    steps:
    - pop: {queue: 0, invisibleTime: 5000}
      as: popped
      only: [popTime, reviveQid, startOffsetInfo, msgOffsetInfo]
    - ackSeveral: {body: {brokerName: $broker, acks: [{c: $group, t: $topic, r: "0", so: 1, q: 0, rq: $popped.fields.reviveQid, pt: $popped.fields.popTime, it: 5000, b: BQ==}]}}
    - pop: {most: 1}
      until: {code: "0"}
      only: [body]
    - maxOffset: {topic: $retry_$topic}
      repeatFor: 1500
    expect: [{code: 0, messages: 3, startOffsetInfo: 0 0 1, msgOffsetInfo: '0 0 1,2,3'}, 0, {code: 0, messages: 1, body: two}, {code: 0, offset: 1}]
  invisible-then-ack:
    shows: A message whose time was changed is acknowledged with its new receipt.
    given: [topic, group, {send: {body: done}}, {send: {body: again}}]
    steps:
    - pop: {queue: 0, invisibleTime: 7000}
      as: popped
      only: [popTime, invisibleTime, reviveQid]
    - changeInvisible: {extraInfo: $popped.receipt, invisibleTime: 5000}
      as: changed
    - ack: {extraInfo: $changed.receipt}
    - pop: {}
      until: {code: "0"}
      only: [body]
    expect: [{code: 0, messages: 2, invisibleTime: 7000}, 0, 0, {code: 0, messages: 1, body: again}]
  order-invisible-longer:
    shows: An ordered message whose time is extended hides its queue beyond the first time, from its own group only.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, sendBatch]
    steps:
    - pop: {queue: 0, most: 1, order: true, invisibleTime: 3000}
      as: popped
      only: [popTime, invisibleTime, reviveQid]
    - changeInvisible: {extraInfo: $popped.receipt, invisibleTime: 300000}
      only: []
    - offset: {}
      repeatFor: 3500
    - pop: {queue: 0, order: true}
      only: []
    - pop: {queue: 0, order: true, consumerGroup: $group-2}
      only: [body]
    expect: [{code: 0, messages: 1, invisibleTime: 3000}, 0, {code: 0, offset: 0}, 210, {code: 0, messages: 3, body: [one, two, three]}]
  pop-after-reset:
    shows: After a reset in the broker, a pop begins at the new offset.
    given: [topic, group, sendBatch, {commit: {offset: 3}}]
    steps:
    - reset: {queueId: 0, offset: 1}
      only: []
    - pop: {queue: 0}
      only: [body]
    expect: [0, {code: 0, messages: 2, body: [two, three]}]
  behind-deleted:
    shows: A message comes again although the @name of an earlier pop was deleted meanwhile.
    each:
    - {name: topic, call: deleteTopic}
    - {name: group, call: deleteGroup}
    given: [topic, {topic: {name: $topic-2}}, group, {group: {body: {groupName: $group-2}}}, send, {send: {topic: $topic-2}}, {pop: {queue: 0, invisibleTime: 3000}}]
    steps:
    - "@call": {}
      only: []
    - pop: {consumerGroup: $group-2, topic: $topic-2, queue: 0, invisibleTime: 4000}
      only: [body]
    - pop: {consumerGroup: $group-2, topic: $topic-2}
      until: {messages: "1"}
      only: [body]
    expect: [0, {code: 0, messages: 1, body: message}, {code: 0, messages: 1, body: message}]
  retries-of-late-group:
    shows: A group that begins at the end of its topic still gets all of its retries.
    given: [topic, group, send, commit, sendBatch, {pop: {queue: 0, initMode: 1, invisibleTime: 2000}}]
    steps:
    - maxOffset: {topic: $retry_$topic}
      until: {fields.offset: "3"}
    - pop: {initMode: 1}
      until: {code: "0"}
      only: []
    expect: [{code: 0, offset: 3}, {code: 0, messages: 3}]
  beyond-one-scan:
    shows: Pops with `order` @value find a tag behind 17,000 other messages.
    each: [false, true]
    given: [topic, group, send, commit, &run {sendBatch: {body: {batch: [{body: x, times: 1000}]}}}, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, {send: {body: wanted, properties: {TAGS: a}}}]
    steps:
    - pop: {queue: 0, exp: a, order: "@value"}
      until: {messages: "1"}
      only: [body]
    expect: [{code: 0, messages: 1, body: wanted}]
  order-ack-several-queues:
    shows: One request acknowledges messages of several queues.
    given: [{topic: {read: 2, write: 2}}, group, send, {send: {queue: 1}}, {send: {queue: 1}}]
    steps:
    - pop: {order: true}
      as: popped
      only: [popTime, reviveQid]
    - ackSeveral: {body: {brokerName: $broker, acks: [{c: $group, t: $topic, r: "0", so: 0, q: 0, rq: $popped.fields.reviveQid, pt: $popped.fields.popTime, it: 30000, b: AQ==}, {c: $group, t: $topic, r: "0", so: 0, q: 1, rq: $popped.fields.reviveQid, pt: $popped.fields.popTime, it: 30000, b: Aw==}]}}
    - offset
    - offset: {queue: 1}
    expect: [{code: 0, messages: 3}, 0, {code: 0, offset: 1}, {code: 0, offset: 2}]
  order-invisible-after-ack:
    shows: An ordered message stays acknowledged when its time is changed.
    given: [topic, group, sendBatch]
    steps:
    - pop: {queue: 0, most: 2, order: true}
      as: popped
      only: [popTime, invisibleTime, reviveQid]
    - ack: {offset: 1, extraInfo: $popped.receipt}
    - changeInvisible: {offset: 1, extraInfo: $popped.receipt}
      only: []
    - ack: {offset: 0, extraInfo: $popped.receipt}
    - offset
    expect: [{code: 0, messages: 2, invisibleTime: 30000}, 0, 0, 0, {code: 0, offset: 2}]
  reduced-topic:
    shows: A queue that can no longer be written is still popped and acknowledged.
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 1}}, {topic: {read: 2, write: 1}}]
    steps:
    - pop: {}
      as: popped
      only: [popTime, reviveQid, body]
    - ack: {queue: 1, extraInfo: "0 $popped.fields.popTime 30000 $popped.fields.reviveQid 0 $broker 1 0"}
    expect: [{code: 0, messages: 1, body: message}, 0]
  retries-of-similar-topic:
    shows: Retries stay when topics with a part of their name are deleted.
    given: [topic, {topic: {name: a_$topic}}, {topic: {name: a_$topic_b}}, {topic: {name: $topic_b}}, group, {send: {topic: a_$topic_b}}, commit, {pop: {topic: a_$topic_b, invisibleTime: 1000}}]
    steps:
    - {maxOffset: {topic: $retry_a_$topic_b}, until: {fields.offset: "1"}}
    - deleteTopic
    - deleteTopic: {topic: a_$topic}
    - deleteTopic: {topic: $topic_b}
    - {pop: {topic: a_$topic_b}, until: {code: "0"}, only: [body, topic]}
    expect: [{code: 0, offset: 1}, 0, 0, 0, {code: 0, messages: 1, body: message, topic: a_$topic_b}]
  retries-beside-backlog:
    shows: A retry comes before a long backlog has ended.
    given: [topic, group, {send: {body: again}}, {pop: {invisibleTime: 1000}}, *run, *run]
    steps:
    - {maxOffset: {topic: $retry_$topic}, until: {fields.offset: "1"}}
    - {pop: {most: 1, invisibleTime: 3600000}, until: {"message[0].body": again}, only: [body]}
    expect: [{code: 0, offset: 1}, {code: 0, messages: 1, body: again}]
  queue-beside-backlog:
    shows: A backlog in one queue does not starve another.
    given: [{topic: {read: 2, write: 2}}, group, *run, *run, {send: {queue: 1}}]
    steps:
    - {pop: {most: 1, invisibleTime: 3600000}, until: {"message[0].queueId": "1"}, only: [queueId]}
    expect: [{code: 0, messages: 1, queueId: 1}]
  retry-acknowledged:
    shows: A retry that is ended by @name does not come a third time.
    each:
    - {name: ack, arguments: {topic: $retry_$topic, extraInfo: $again.receipt}}
    - {name: changeInvisible, arguments: {topic: $retry_$topic, extraInfo: $again.receipt, invisibleTime: 3600000}}
    - {name: ackSeveral, arguments: {body: {brokerName: $broker, acks: [{c: $group, t: $topic, r: "1", so: 0, q: 0, rq: $again.fields.reviveQid, pt: $again.fields.popTime, it: 4000, b: AQ==}]}}}
    given: [topic, group, send, {send: {body: left}}, {pop: {invisibleTime: 1000}}]
    steps:
    - {maxOffset: {topic: $retry_$topic}, until: {fields.offset: "2"}}
    - {pop: {invisibleTime: 4000}, as: again, until: {code: "0"}, only: []}
    - {"@name": "@arguments", only: []}
    - {pull: {topic: $retry_$topic, offset: 2, most: 1}, until: {code: "0"}, only: []}
    - {maxOffset: {topic: $retry_$topic}, repeatFor: 1500}
    expect: [{code: 0, offset: 2}, {code: 0, messages: 2}, 0, {code: 0, messages: 1}, {code: 0, offset: 3}]
  delayed-comes-again:
    shows: A message that had a @name comes again like any other.
    each:
    - {name: level, properties: {DELAY: 1}}
    - {name: timer, properties: {TIMER_DELAY_SEC: 2}}
    given: [topic, group, {send: {properties: "@properties"}}]
    steps:
    - {pop: {invisibleTime: 1000}, until: {code: "0"}, only: []}
    - {pop: {}, until: {code: "0"}, only: [body, reconsumeTimes]}
    - maxOffset
    expect: [{code: 0, messages: 1}, {code: 0, messages: 1, body: message, reconsumeTimes: 1}, {code: 0, offset: 1}]
  ack-between-excluded:
    shows: Of messages that lie far apart between other tags, only the unacknowledged one comes again.
    given: [topic, group, {sendBatch: {body: {batch: [{body: x, times: 40}, {body: done, properties: {TAGS: a}}, {body: x, times: 255}, {body: again, properties: {TAGS: a}}]}}}]
    steps:
    - {pop: {queue: 0, exp: a, invisibleTime: 5000}, as: popped, only: [body, queueOffset]}
    - ack: {offset: 40, extraInfo: $popped.receipt}
    - {pop: {}, until: {code: "0"}, only: [body, reconsumeTimes]}
    expect: [{code: 0, messages: 2, body: [done, again], queueOffset: [40, 296]}, 0, {code: 0, messages: 1, body: again, reconsumeTimes: 1}]
  order-between-excluded:
    shows: Ordered acknowledgements move the offset over messages with other tags.
    given: [topic, group, {sendBatch: {body: {batch: [{body: x}, {body: one, properties: {TAGS: a}}, {body: x, times: 63}, {body: two, properties: {TAGS: a}}, {body: three, properties: {TAGS: a}}]}}}]
    steps:
    - {pop: {queue: 0, exp: a, most: 2, order: true}, as: popped, only: [body, queueOffset]}
    - ack: {offset: 1, extraInfo: $popped.receipt}
    - offset
    - {pop: {queue: 0, exp: a, order: true}, only: []}
    - ack: {offset: 65, extraInfo: $popped.receipt}
    - {pop: {queue: 0, exp: a, order: true}, only: [body]}
    expect: [{code: 0, messages: 2, body: [one, two], queueOffset: [1, 65]}, 0, {code: 0, offset: 65}, 210, 0, {code: 0, messages: 1, body: three}]
  retries-of-former-tag:
    shows: The tag of a pop also counts for messages that come again.
    given: [topic, group, sendBatch, {pop: {invisibleTime: 1000}}]
    steps:
    - {maxOffset: {topic: $retry_$topic}, until: {fields.offset: "3"}}
    - {pop: {exp: b}, until: {code: "0"}, only: [body]}
    expect: [{code: 0, offset: 3}, {code: 0, messages: 1, body: two}]
  ack-repeated:
    shows: An acknowledgement that is sent twice ends its own message only, although another has the same id.
    given: [topic, group, {send: {body: done, properties: {UNIQ_KEY: $uniq-A}}}, {send: {body: again, properties: {UNIQ_KEY: $uniq-A}}}]
    steps:
    - {pop: {queue: 0, invisibleTime: 5000}, as: popped, only: []}
    - {ack: {extraInfo: $popped.receipt}, times: 2}
    - {pop: {}, until: {code: "0"}, only: [body]}
    expect: [{code: 0, messages: 2}, 0, {code: 0, messages: 1, body: again}]
  pop-offset-beyond:
    shows: A group whose offset lay beyond the end of the queue gets new messages.
    given: [topic, group, send, {commit: {offset: 99}}]
    steps:
    - {pop: {queue: 0}, only: []}
    - {send: {body: next}, only: []}
    - {pop: {queue: 0}, until: {code: "0"}, only: [body]}
    expect: [210, 0, {code: 0, messages: 1, body: next}]
  order-after-commit:
    shows: A commit of the unchanged offset does not free a queue that an ordered pop hides.
    given: [topic, group, sendBatch, commit, {pop: {queue: 0, most: 1, order: true, invisibleTime: 300000}}]
    steps:
    - commit
    - {pop: {queue: 0, order: true}, only: []}
    expect: [0, 210]
  order-cloned:
    shows: A group that copies the offsets of another is not held up by the other's ordered pop.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, sendBatch, commit, {pop: {queue: 0, most: 1, order: true}}]
    steps:
    - cloneOffsets: {offline: true}
    - {pop: {queue: 0, order: true, consumerGroup: $group-2}, only: [body]}
    expect: [0, {code: 0, messages: 2, body: [two, three]}]
  popped-then-reset:
    shows: A reset takes back pops with `order` @value.
    each: [false, true]
    given:
    - topic: {read: 2, write: 2}
    - group
    - send: {body: one}
    - {pop: &first {queue: 0, most: 1, order: "@value", invisibleTime: 3600000}, as: popped}
    - ack: {extraInfo: $popped.receipt}
    # With pops in RocksDB, only the next pop commits the offset. It needs a message to succeed.
    - send: {queue: 1}
    - &next {pop: {order: "@value", invisibleTime: 3600000}, until: {code: "0"}}
    - {offset: {}, until: {fields.offset: "1"}}
    - send: {body: two}
    steps:
    - {reset: {queueId: 0, offset: 0}, only: []}
    - {pop: *first, only: [body]}
    expect: [0, {code: 0, messages: 1, body: one}]
  popped-then-deleted:
    shows: A deleted topic forgets pops with `order` @value.
    each: [false, true]
    given: [{topic: {read: 2, write: 2}}, group, send, {pop: *first, as: popped}, {ack: {extraInfo: $popped.receipt}}, {send: {queue: 1}}, *next, {offset: {}, until: {fields.offset: "1"}}, deleteTopic, topic, {send: {body: new}}]
    steps:
    - {pop: *first, only: [body]}
    expect: [{code: 0, messages: 1, body: new}]
