title: Pulling
demands: |
  A pull (requests 11 and 361) names a queue and an offset. `nextBeginOffset`, `minOffset` and `maxOffset` in the answer say where to go on.

  - 0: there are messages in the body, in order, without gaps except for those that the subscription excludes.
  - 19: there is no message yet. With bit 1 of `sysFlag` the broker holds the request until one comes, for at most `suspendTimeoutMillis`.
  - 20: there are messages, none of which the subscription includes. The client asks again from `nextBeginOffset`.
  - 21: the offset is outside the queue. The client goes on at `nextBeginOffset`.
  - With bit 2 of `sysFlag` the request has a subscription. Without it, that of the group's heartbeats counts; 24 and 25 say that there is none, or only an older one.
  - The broker compares hash codes of tags. The client must compare the tags.
cases:
  all:
    shows: A pull from the start returns all messages in order.
    given: [topic, group, send, send, send]
    steps:
    - pull
  at-most:
    shows: A pull for @value messages returns at most so many, and one at least.
    each: [0, 1, 2, -1, 1000]
    given: [topic, group, send, send, send]
    steps:
    - pull: {most: "@value"}
  from:
    shows: A pull from the offset @value of a queue with three messages returns those behind it, or says where to go on.
    each: [-1, 1, 2, 3, 4, 99]
    given: [topic, group, send, send, send]
    steps:
    - pull: {offset: "@value"}
  empty-queue-from:
    shows: A pull from the offset @value of an empty queue waits, or says where to go on.
    each: [-1, 0, 1, 99]
    given: [topic, group]
    steps:
    - pull: {offset: "@value"}
  queue:
    shows: A pull from queue @value of a topic with one queue is refused.
    each: [-1, 1, 99]
    given: [topic, group, send]
    steps:
    - pull: {queue: "@value"}
  unknown-topic:
    shows: A pull from an unknown topic is refused.
    given: [group]
    steps:
    - pull
  unknown-group:
    shows: A pull of an unknown group creates the group.
    given: [topic, send]
    steps:
    - pull
    - showGroup
  permission:
    shows: A pull needs the permission to read (4), here @value.
    each: [0, 2, 4]
    given: [topic, group, send, {topic: {perm: "@value"}}]
    steps:
    - pull
  disabled-group:
    shows: A group whose consumption is disabled gets nothing.
    given: [topic, send, {group: {body: {groupName: $group, consumeEnable: false}}}]
    steps:
    - pull
  tags:
    shows: A pull with the tag expression "@tags" returns the messages with these tags.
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
  tags-of-equal-hash:
    shows: Tags with equal hash codes are told apart by the client, not by the broker.
    given: [topic, group, {send: {properties: {TAGS: Aa}}}, {send: {properties: {TAGS: BB}}}]
    steps:
    - pull: {subscription: Aa}
  expression-unknown:
    shows: An unknown type of expression is refused, or taken for none.
    given: [topic, group, send]
    steps:
    - pull: {expressionType: NOSUCH, subscription: a}
  no-subscription:
    shows: Without a subscription in the request and without a heartbeat, a pull is refused.
    given: [topic, group, send]
    steps:
    - pull: {sysFlag: 0}
  heartbeat-subscription:
    shows: Without a subscription in the request, that of the heartbeat counts.
    given: [topic, group, {send: {properties: {TAGS: a}}}, {heartbeat: {}}]
    steps:
    - pull: {sysFlag: 0, subVersion: 1}
  heartbeat-subscription-old:
    shows: A pull whose subscription is newer than that of the heartbeat is refused.
    given: [topic, group, send, heartbeat]
    steps:
    - pull: {sysFlag: 0, subVersion: 2}
  heartbeat-other-topic:
    shows: A group that has not subscribed to a topic cannot pull from it by its heartbeat.
    given: [topic, {topic: {name: $topic-2}}, group, heartbeat]
    steps:
    - pull: {topic: $topic-2, sysFlag: 0, subVersion: 1}
  commits:
    shows: A pull with bit 0 of the flag commits an offset too.
    given: [topic, group, send, send]
    steps:
    - pull: {sysFlag: 5, commitOffset: 2, offset: 1}
    - offset: {}
      until: {code: "0"}
  retry-topic:
    shows: A group pulls from its retry topic as from any other.
    given: [group, {heartbeat: {}}, {send: {topic: $retry}}]
    steps:
    - pull: {topic: $retry}
  lite:
    shows: A lite pull returns the same messages.
    given: [topic, group, send, send]
    steps:
    - pullLite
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
  waits-in-vain:
    shows: A pull that waits is answered when its time is over.
    given: [topic, group]
    steps:
    - pull: {sysFlag: 6, suspendTimeoutMillis: 1000}
      notBefore: 900
      within: 20000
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
  beyond-the-end-waits:
    shows: A pull from beyond the end does not wait.
    given: [topic, group, send]
    steps:
    - pull: {offset: 5, sysFlag: 6, suspendTimeoutMillis: 30000}
      within: 15000
  most-bytes:
    shows: A pull for at most @value bytes returns one message at least.
    each: [1, 500, 100000]
    given: [topic, group, {send: {body: {size: 300}}}, {send: {body: {size: 300}}}, {send: {body: {size: 300}}}]
    steps:
    - pull: {maxMsgBytes: "@value"}
  large:
    shows: A pull returns at most 256 KiB from memory by default, and one message at least.
    given: [topic, group, {send: {body: {size: 200000}}}, {send: {body: {size: 200000}}}]
    steps:
    - pull: {}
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
  field-missing:
    shows: A pull needs the field @value, or does without it.
    each: [consumerGroup, topic, queueId, queueOffset, maxMsgNums, sysFlag, commitOffset, suspendTimeoutMillis, subscription, subVersion, expressionType]
    given: [topic, group, send]
    steps:
    - pull: {"@value": null}
  broadcast-disabled:
    shows: A broadcasting consumer is refused where its group does not allow that.
    given:
    - topic
    - group: {body: {groupName: $group, consumeBroadcastEnable: false}}
    - send
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: BROADCASTING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: "*", subVersion: 1, expressionType: TAG, classFilterMode: false, tagsSet: [], codeSet: []}]}]}}
    steps:
    - pull: {sysFlag: 0, subVersion: 1}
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
  waits-for-delayed:
    shows: A pull that waits for a tag is answered when a message with @value is due.
    each: [DELAY, TIMER_DELAY_SEC]
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 1, flag: 7, sysFlag: 1, body: {hex: "789ccbcf4b050002910143"}, properties: {"@value": 2, TAGS: a}}}]
    steps:
    - pull: {queue: 1, sysFlag: 6, suspendTimeoutMillis: 30000, subscription: a}
      within: 25000
      only: [body, flag, sysFlag, queueId, nextBeginOffset]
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
  commits-not:
    shows: A pull without bit 0 of the flag commits nothing.
    given: [topic, group, sendBatch, commit]
    steps:
    - pull: {offset: 2, commitOffset: 2}
      only: [body]
    - offset: {}
      repeatFor: 500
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
  large-between-small:
    shows: A message that does not fit into an answer is the first of the next answer.
    given: [topic, group, {send: {body: {size: 100000}, properties: {TAGS: a}}}, {send: {body: {size: 200000}, properties: {TAGS: a}}}, {send: {properties: {TAGS: a}}}]
    steps:
    - pull: {subscription: a}
      only: [body, nextBeginOffset]
    - pull: {subscription: a, offset: 1}
      only: [body, nextBeginOffset]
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
  waits-for-inside-of-batch:
    shows: A pull that waits for a tag is answered by a message in the middle of a batch.
    given: [topic, group]
    steps:
    - {pull: {sysFlag: 6, suspendTimeoutMillis: 30000, subscription: b}, as: waiting, begin: true}
    - {sendBatch: {}, client: other, only: []}
    - {answer: {of: waiting}, within: 15000, raceCode: 20, only: [body]}
  commits-lower:
    shows: A pull can commit a lower offset than the group had.
    given: [topic, group, sendBatch, {commit: {offset: 3}}]
    steps:
    - {pull: {sysFlag: 5, offset: 1, commitOffset: 1}, only: []}
    - {offset: {}, repeatFor: 1000}
