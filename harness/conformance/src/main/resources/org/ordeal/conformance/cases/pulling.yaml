title: Pulling
demands: |
  These cases test the rules for [pulling](../sequences.md#pulling).
cases:
  all:
    shows: A pull from the start returns all messages in order.
    given: [topic, group, send, send, send]
    steps:
    - pull
    expect: [{code: 0, messages: 3, nextBeginOffset: 3}]
  at-most:
    shows: A pull for @value messages returns at most so many, and one at least.
    each: [0, 1, 2, -1, 1000]
    given: [topic, group, send, send, send]
    steps:
    - pull: {most: "@value"}
    expect:
      "0; 1; -1": [{code: 0, messages: 1, nextBeginOffset: 1}]
      "2": [{code: 0, messages: 2, nextBeginOffset: 2}]
      "1000": [{code: 0, messages: 3, nextBeginOffset: 3}]
  from:
    shows: A pull from a queue of three messages returns the messages from its offset on. Outside the queue, it is told the nearest valid offset.
    each: [-1, 1, 2, 3, 4, 99]
    given: [topic, group, send, send, send]
    steps:
    - pull: {offset: "@value"}
    expect:
      "-1": [{code: 21, nextBeginOffset: 0}]
      "1": [{code: 0, messages: 2, nextBeginOffset: 3}]
      "2": [{code: 0, messages: 1, nextBeginOffset: 3}]
      "3": [{code: 19, nextBeginOffset: 3}]
      "4; 99": [{code: 21, nextBeginOffset: 3}]
  empty-queue-from:
    shows: In an empty queue, only the offset 0 is valid.
    each: [-1, 0, 1, 99]
    given: [topic, group]
    steps:
    - pull: {offset: "@value"}
    expect:
      "-1; 1; 99": [{code: 21, nextBeginOffset: 0}]
      "0": [{code: 19, nextBeginOffset: 0}]
  queue:
    shows: A pull from queue @value of a topic with one queue is refused.
    each: [-1, 1, 99]
    given: [topic, group, send]
    steps:
    - pull: {queue: "@value"}
    expect: [29]
  unknown-topic:
    shows: A pull from an unknown topic is refused.
    given: [group]
    steps:
    - pull
    expect: [17]
  unknown-group:
    shows: A pull of an unknown group creates the group.
    given: [topic, send]
    steps:
    - pull
    - commit
    expect: [{code: 0, messages: 1, nextBeginOffset: 1}, 0]
  permission:
    shows: A pull needs the permission to read (4), here @value.
    each: [0, 2, 4]
    given: [topic, group, send, {topic: {perm: "@value"}}]
    steps:
    - pull
    expect:
      "0; 2": [16]
      "4": [{code: 0, messages: 1, nextBeginOffset: 1}]
  disabled-group:
    shows: A group whose consumption is disabled gets nothing.
    given: [topic, send, {group: {body: {groupName: $group, consumeEnable: false}}}]
    steps:
    - pull
    expect: [16]
  tags:
    shows: A pull returns the messages with the tags that it names. `*` and an empty text select all; a separator alone is refused.
    each:
    - {name: one, tags: a}
    - {name: two, tags: a || b}
    - {name: no-blanks, tags: a||b}
    - {name: all, tags: "*"}
    - {name: empty, tags: ""}
    - {name: none-has, tags: zz}
    - {name: only-bars, tags: "||"}
    - {name: blank, tags: " "}
    given: [topic, group, {send: {properties: {TAGS: a}}}, {send: {properties: {TAGS: b}}}, {send: {properties: {TAGS: c}}}, send]
    steps:
    - pull: {subscription: "@tags"}
    expect:
      "one": [{code: 0, messages: 1, nextBeginOffset: 4, TAGS: a}]
      "two; no-blanks": [{code: 0, messages: 2, nextBeginOffset: 4, TAGS: [a, b]}]
      "all; empty": [{code: 0, messages: 4, nextBeginOffset: 4, TAGS: [a, b, c]}]
      "none-has; blank": [{code: 20, nextBeginOffset: 4}]
      "only-bars": [23]
  tags-of-equal-hash:
    shows: Tags with equal hash codes are told apart by the client, not by the broker.
    given: [topic, group, {send: {properties: {TAGS: Aa}}}, {send: {properties: {TAGS: BB}}}]
    steps:
    - pull: {subscription: Aa}
    expect: [{code: 0, messages: 2, nextBeginOffset: 2, TAGS: [Aa, BB]}]
  expression-unknown:
    shows: An unknown type of expression selects every message.
    given: [topic, group, send]
    steps:
    - pull: {expressionType: NOSUCH, subscription: a}
    expect: [{code: 0, messages: 1, nextBeginOffset: 1}]
  no-subscription:
    shows: Without a subscription in the request and without a heartbeat, a pull is refused.
    given: [topic, group, send]
    steps:
    - pull: {sysFlag: 0}
    expect: [24]
  heartbeat-subscription:
    shows: Without a subscription in the request, that of the heartbeat counts.
    given: [topic, group, {send: {properties: {TAGS: a}}}, {heartbeat: {}}]
    steps:
    - pull: {sysFlag: 0, subVersion: 1, subscription: b}
    expect: [{code: 0, messages: 1, nextBeginOffset: 1, TAGS: a}]
  heartbeat-subscription-old:
    shows: A pull whose subscription is newer than that of the heartbeat is refused.
    given: [topic, group, send, heartbeat]
    steps:
    - pull: {sysFlag: 0, subVersion: 2}
    expect: [25]
  heartbeat-other-topic:
    shows: A group that has not subscribed to a topic cannot pull from it by its heartbeat.
    given: [topic, {topic: {name: $topic-2}}, group, heartbeat]
    steps:
    - pull: {topic: $topic-2, sysFlag: 0, subVersion: 1}
    expect: [24]
  commits:
    shows: A pull with bit 0 of the flag commits an offset too.
    given: [topic, group, send, send]
    steps:
    - pull: {sysFlag: 5, commitOffset: 2, offset: 1}
    - offset: {}
      until: {fields.offset: "2"}
    expect: [{code: 0, messages: 1, nextBeginOffset: 2}, {code: 0, offset: 2}]
  retry-topic:
    shows: A group pulls from its retry topic as from any other.
    given: [group, {heartbeat: {}}, {send: {topic: $retry}}]
    steps:
    - pull: {topic: $retry}
    expect: [{code: 0, messages: 1, nextBeginOffset: 1}]
  lite:
    shows: A lite pull returns the same messages.
    given: [topic, group, send, send]
    steps:
    - pullLite
    expect: [{code: 0, messages: 2, nextBeginOffset: 2}]
  waits-for-message:
    shows: A pull that waits is answered when a message comes.
    given: [topic, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 30000}
      as: waiting
      begin: true
    - send: {}
      client: other
    - answer: {of: waiting}
      within: 15000
    expect: [begun, 0, {code: 0, messages: 1, nextBeginOffset: 1}]
  waits-in-vain:
    shows: A pull that waits is answered when its time is over.
    given: [topic, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 1000}
      notBefore: 900
      within: 20000
    expect: [{code: 19, nextBeginOffset: 0}]
  waits-for-one-of-two-queues:
    shows: A pull that waits is not answered for a message in another queue.
    given: [{topic: {read: 2, write: 2}}, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 30000}
      as: waiting
      begin: true
    - send: {queue: 1}
      client: other
    - send: {queue: 0, body: awaited}
      client: other
    - answer: {of: waiting}
      within: 15000
    expect: [begun, 0, 0, {code: 0, messages: 1, nextBeginOffset: 1, body: awaited}]
  waits-for-tag:
    shows: A pull that waits is not answered for a message with another tag.
    given: [topic, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 30000, subscription: a}
      as: waiting
      begin: true
    - send: {properties: {TAGS: b}}
      client: other
    - send: {properties: {TAGS: a}}
      client: other
    - answer: {of: waiting}
      within: 15000
      raceCode: 20 # Apache RocketMQ wakes all waiting pulls every 5 s, perhaps between the two sends.
    expect: [begun, 0, 0, {code: 0, messages: 1, nextBeginOffset: 2, TAGS: a}]
  beyond-the-end-waits:
    shows: A pull from beyond the end does not wait.
    given: [topic, group, send]
    steps:
    - pull: {offset: 5, sysFlag: 6, suspendTimeoutMillis: 30000}
      within: 15000
    expect: [{code: 21, nextBeginOffset: 1}]
  most-bytes:
    shows: The field `maxMsgBytes` does not limit the answer.
    each: [1, 500, 100000]
    given: [topic, group, {send: {body: {size: 300}}}, {send: {body: {size: 300}}}, {send: {body: {size: 300}}}]
    steps:
    - pull: {maxMsgBytes: "@value"}
    expect: [{code: 0, messages: 3, nextBeginOffset: 3}]
  large:
    shows: A pull returns at most 256 KiB from memory by default, and one message at least.
    given: [topic, group, {send: {body: {size: 200000}}}, {send: {body: {size: 200000}}}]
    steps:
    - pull: {}
    expect: [{code: 0, messages: 1, nextBeginOffset: 1}]
  many-small:
    shows: A pull returns at most 32 messages from memory by default.
    given:
    - topic
    - group
    - sendBatch: {body: {batch: [{body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}]}}
    - sendBatch: {body: {batch: [{body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}, {body: a}]}}
    steps:
    - pull: {most: 100}
      ignore: ["message\\[.*"]
    expect: [{code: 0, messages: 32, nextBeginOffset: 32}]
  field-missing:
    shows: A pull needs its group, topic, queue, offset, maximum and flag. The other fields are optional.
    each: [consumerGroup, topic, queueId, queueOffset, maxMsgNums, sysFlag, commitOffset, suspendTimeoutMillis, subscription, subVersion, expressionType]
    given: [topic, group, send]
    steps:
    - pull: {"@value": null}
    expect:
      "consumerGroup; topic; queueId; queueOffset; maxMsgNums; sysFlag": [1]
      "commitOffset; suspendTimeoutMillis; subscription; subVersion; expressionType": [{code: 0, messages: 1, nextBeginOffset: 1}]
  broadcast-disabled:
    shows: A broadcasting consumer is refused where its group does not allow that.
    given:
    - topic
    - group: {body: {groupName: $group, consumeBroadcastEnable: false}}
    - send
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: BROADCASTING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: "*", subVersion: 1, expressionType: TAG, classFilterMode: false, tagsSet: [], codeSet: []}]}]}}
    steps:
    - pull: {sysFlag: 0, subVersion: 1}
    expect: [16]
  waits-several:
    shows: A message answers all pulls that wait for it.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send]
    steps:
    - pull: {offset: 1, sysFlag: 6, suspendTimeoutMillis: 30000}
      as: first
      begin: true
    - pull: {offset: 1, sysFlag: 6, suspendTimeoutMillis: 30000, consumerGroup: $group-2}
      as: second
      begin: true
    - pull: {offset: 1, sysFlag: 6, suspendTimeoutMillis: 30000}
      client: other
      as: third
      begin: true
    - send: {body: awaited}
    - answer: {of: first}
      within: 15000
      only: [body, nextBeginOffset]
    - answer: {of: second}
      within: 15000
      only: [body, nextBeginOffset]
    - answer: {of: third}
      within: 15000
      only: [body, nextBeginOffset]
    expect: [begun, begun, begun, 0, {code: 0, messages: 1, body: awaited, nextBeginOffset: 2}, {code: 0, messages: 1, body: awaited, nextBeginOffset: 2}, {code: 0, messages: 1, body: awaited, nextBeginOffset: 2}]
  waits-longer-than-others:
    shows: A pull goes on waiting when another pull times out or loses its connection.
    given: [topic, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 30000}
      client: gone
      as: lost
      begin: true
    - pull: {sysFlag: 6, suspendTimeoutMillis: 30000}
      as: waiting
      begin: true
    - disconnect: {}
      client: gone
    - pull: {sysFlag: 6, suspendTimeoutMillis: 500}
    - send
    - answer: {of: waiting}
      within: 15000
      only: [body, nextBeginOffset]
    expect: [begun, begun, 0, {code: 19, nextBeginOffset: 0}, 0, {code: 0, messages: 1, body: message, nextBeginOffset: 1}]
  waits-for-delayed:
    shows: A pull that waits for a tag is answered when a message with @value is due.
    each: [DELAY, TIMER_DELAY_SEC]
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 1, flag: 7, sysFlag: 1, body: {hex: "789ccbcf4b050002910143"}, properties: {"@value": 2, TAGS: a}}}]
    steps:
    - pull: {queue: 1, sysFlag: 6, suspendTimeoutMillis: 30000, subscription: a}
      within: 25000
      only: [body, flag, sysFlag, queueId, nextBeginOffset]
    expect: [{code: 0, messages: 1, body: hex 789ccbcf4b050002910143, flag: 7, sysFlag: 1, queueId: 1, nextBeginOffset: 1}]
  waits-commits-once:
    shows: A pull that has waited does not commit its offset again.
    given: [topic, group, sendBatch]
    steps:
    - pull: {offset: 3, sysFlag: 7, commitOffset: 1, suspendTimeoutMillis: 30000}
      as: waiting
      begin: true
    - offset: {}
      until: {fields.offset: "1"}
    - commit: {offset: 3}
    - send
    - answer: {of: waiting}
      only: [queueOffset]
    - offset: {}
      repeatFor: 500
    expect: [begun, {code: 0, offset: 1}, 0, 0, {code: 0, messages: 1, queueOffset: 3}, {code: 0, offset: 3}]
  commits-not:
    shows: A pull without bit 0 of the flag commits nothing.
    given: [topic, group, sendBatch, commit]
    steps:
    - pull: {offset: 2, commitOffset: 2}
      only: [body]
    - offset: {}
      repeatFor: 500
    expect: [{code: 0, messages: 1, body: three}, {code: 0, offset: 1}]
  sparse:
    shows: Pulls by @name skip no match between long runs of other messages.
    each:
    - {name: tag, type: TAG, text: a}
    - {name: selector, type: SQL92, text: "TAGS = 'a'"}
    given:
    - topic
    - group
    - sendBatch: {body: {batch: [{body: x, times: 32}, {body: one, properties: {TAGS: a}}, {body: two, properties: {TAGS: a}}, {body: x, times: 600}, {body: three, properties: {TAGS: a}}]}}
    steps:
    - pull: {expressionType: "@type", subscription: "@text", most: 1, offset: 1}
      only: [body, nextBeginOffset]
    - pull: {expressionType: "@type", subscription: "@text", offset: 34}
      only: [body, queueOffset, nextBeginOffset]
    - pull: {expressionType: "@type", subscription: "@text", offset: 602}
      only: [body, queueOffset, nextBeginOffset]
    expect: [{code: 0, messages: 1, body: one, nextBeginOffset: 33}, {code: 0, messages: 1, body: three, queueOffset: 634, nextBeginOffset: 635}, {code: 0, messages: 1, body: three, queueOffset: 634, nextBeginOffset: 635}]
  large-between-small:
    shows: A message that does not fit into an answer is the first of the next answer.
    given: [topic, group, {send: {body: {size: 100000}, properties: {TAGS: a}}}, {send: {body: {size: 200000}, properties: {TAGS: a}}}, {send: {properties: {TAGS: a}}}]
    steps:
    - pull: {subscription: a}
      only: [body, nextBeginOffset]
    - pull: {subscription: a, offset: 1}
      only: [body, nextBeginOffset]
    expect: [{code: 0, messages: 1, nextBeginOffset: 1}, {code: 0, messages: 2, nextBeginOffset: 3}]
  tags-unusual:
    shows: Tags are compared whole, also with blanks, capitals, other alphabets or a negative hash code.
    given:
    - topic
    - group
    - sendBatch: {body: {batch: [{body: x, properties: {TAGS: 世界}}, {body: x, properties: {TAGS: a b}}, {body: x, properties: {TAGS: A}}, {body: x, properties: {TAGS: a}}, {body: x, properties: {TAGS: a|b}}, {body: x, properties: {TAGS: shipping}}]}}
    - send: {properties: {XTAGS: a, TAGSX: a, p: TAGS}}
    steps:
    - pull: {subscription: 世界 || a b || shipping}
      only: [TAGS]
    - pull: {subscription: a}
      only: [TAGS]
    - pull: {subscription: a|b}
      only: [TAGS]
    expect: [{code: 0, messages: 3, TAGS: [世界, a b, shipping]}, {code: 0, messages: 1, TAGS: a}, {code: 0, messages: 1, TAGS: a|b}]
  group-changed:
    shows: A change of a group's settings takes effect at once and keeps its offsets.
    given: [topic, group, sendBatch, commit, pull]
    steps:
    - group: {body: {groupName: $group, consumeEnable: false}}
    - pull: {}
      only: []
    - group
    - pull: {}
      only: []
    - offset
    expect: [0, 16, 0, {code: 0, messages: 3}, {code: 0, offset: 1}]
  beyond-one-scan:
    shows: Pulls by @name that follow `nextBeginOffset` find a match behind 16,000 other messages.
    each:
    - {name: tag, type: TAG, text: a}
    - {name: selector, type: SQL92, text: "TAGS = 'a'"}
    given: [topic, group, send, {pull: {}, as: last}, &run {sendBatch: {body: {batch: [{body: x, times: 1000}]}}}, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, *run, {send: {properties: {TAGS: a}}}]
    steps:
    - pull: {expressionType: "@type", subscription: "@text", offset: $last.fields.nextBeginOffset}
      as: last
      until: {fields.nextBeginOffset: "16002"}
      only: [queueOffset, nextBeginOffset]
    expect: [{code: 0, messages: 1, queueOffset: 16001, nextBeginOffset: 16002}]
  waits-then-forbidden:
    shows: A pull that waits gets no message after its @name was closed for reads.
    each:
    - {name: topic, arguments: {perm: 2}}
    - {name: group, arguments: {body: {groupName: $group, consumeEnable: false}}}
    given: [topic, group]
    steps:
    - {pull: {sysFlag: 6, suspendTimeoutMillis: 30000}, as: waiting, begin: true}
    - {"@name": "@arguments", client: other, only: []}
    - {send: {}, client: other, only: []}
    - {answer: {of: waiting}, only: []}
    expect: [begun, 0, 0, 16]
  waits-for-inside-of-batch:
    shows: A pull that waits for a tag is answered by a message in the middle of a batch.
    given: [topic, group]
    steps:
    - {pull: {sysFlag: 6, suspendTimeoutMillis: 30000, subscription: b}, as: waiting, begin: true}
    - {sendBatch: {}, client: other, only: []}
    - {answer: {of: waiting}, within: 15000, raceCode: 20, only: [body]}
    expect: [begun, 0, {code: 0, messages: 1, body: two}]
  commits-lower:
    shows: A pull can commit a lower offset than the group had.
    given: [topic, group, sendBatch, {commit: {offset: 3}}]
    steps:
    - {pull: {sysFlag: 5, offset: 1, commitOffset: 1}, only: []}
    - {offset: {}, repeatFor: 1000}
    expect: [{code: 0, messages: 2}, {code: 0, offset: 1}]
