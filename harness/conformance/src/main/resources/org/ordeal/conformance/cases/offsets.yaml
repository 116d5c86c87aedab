title: Where a group starts, commits and resets
demands: |
  These cases test the rules for [offsets](../sequences.md#offsets).
cases:
  new-group:
    shows: A new group gets the offset 0 while the first message of the queue is still in memory.
    given: [topic, group, send]
    steps:
    - offset
    expect: [{code: 0, offset: 0}]
  new-group-empty-queue:
    shows: A new group has no offset in an empty queue.
    given: [topic, group]
    steps:
    - offset
    expect: [22]
  new-group-no-default:
    shows: A new group gets the offset 0 unless `setZeroIfNotFound` is false.
    each: ["true", "false"]
    given: [topic, group, send]
    steps:
    - offset: {setZeroIfNotFound: "@value"}
    expect:
      "true": [{code: 0, offset: 0}]
      "false": [22]
  unknown-group:
    shows: "An unknown group is treated like a new group: it gets the offset 0 unless `setZeroIfNotFound` is false."
    given: [topic, send]
    steps:
    - offset
    - offset: {setZeroIfNotFound: false}
    expect: [{code: 0, offset: 0}, 22]
  unknown-topic:
    shows: No group has an offset in an unknown topic.
    given: [group]
    steps:
    - offset
    expect: [22]
  queue-beyond:
    shows: No group has an offset in a queue beyond the last.
    given: [topic, group]
    steps:
    - offset: {queue: 9}
    expect: [22]
  commit:
    shows: A committed offset is returned.
    given: [topic, group, send, send]
    steps:
    - commit
    - offset
    expect: [0, {code: 0, offset: 1}]
  commit-back:
    shows: An offset may be committed that is lower than before.
    given: [topic, group, send, send]
    steps:
    - commit: {offset: 2}
    - commit: {offset: 0}
    - offset
    expect: [0, 0, {code: 0, offset: 0}]
  commit-value:
    shows: A commit is not checked against the queue. A negative offset counts as no offset.
    each: [-1, 999]
    given: [topic, group, send]
    steps:
    - commit: {offset: "@value"}
    - offset: {setZeroIfNotFound: false}
    expect:
      "-1": [0, 22]
      "999": [0, {code: 0, offset: 999}]
  commit-unknown-group:
    shows: No offset is committed for an unknown group.
    given: [topic, send]
    steps:
    - commit
    - offset: {setZeroIfNotFound: false}
    expect: [26, 22]
  commit-unknown-topic:
    shows: No offset is committed in an unknown topic.
    given: [group]
    steps:
    - commit
    - offset
    expect: [17, 22]
  commit-queue-beyond:
    shows: An offset may be committed in a queue beyond the last.
    given: [topic, group, send]
    steps:
    - commit: {queue: 9}
    - offset: {queue: 9}
    expect: [0, {code: 0, offset: 1}]
  commit-one-way:
    shows: A commit may be sent one-way, as clients do when they end.
    given: [topic, group, send, send]
    steps:
    - commit: {header: {flag: 2}}
    - offset: {}
      until: {fields.offset: "1"}
    expect: [ignored, {code: 0, offset: 1}]
  groups-are-apart:
    shows: Each group has its own offsets.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, send]
    steps:
    - commit: {offset: 1}
    - commit: {offset: 2, consumerGroup: $group-2}
    - offset
    - offset: {consumerGroup: $group-2}
    expect: [0, 0, {code: 0, offset: 1}, {code: 0, offset: 2}]
  max:
    shows: The end of a queue is the offset of its next message.
    given: [topic]
    steps:
    - maxOffset
    - send
    - maxOffset
    expect: [{code: 0, offset: 0}, 0, {code: 0, offset: 1}]
  min:
    shows: The start of a queue from which nothing was deleted is 0.
    given: [topic, send]
    steps:
    - minOffset
    expect: [{code: 0, offset: 0}]
  ask:
    shows: "@value has an answer for an unknown topic, and for a queue beyond the last."
    each: [maxOffset, minOffset, searchOffset, earliest]
    given: [{topic: {name: $topic-2}}]
    steps:
    - "@value": {}
    - "@value": {topic: $topic-2, queue: 9}
    expect:
      "maxOffset; minOffset; searchOffset": [{code: 0, offset: 0}, {code: 0, offset: 0}]
      "earliest": [{code: 0, timestamp: -1}, {code: 0, timestamp: -1}]
  ask-empty:
    shows: "@value has an answer for an empty queue."
    each: [maxOffset, minOffset, searchOffset, earliest]
    given: [topic]
    steps:
    - "@value"
    expect:
      "maxOffset; minOffset; searchOffset": [{code: 0, offset: 0}]
      "earliest": [{code: 0, timestamp: -1}]
  ask-field-missing:
    shows: "@value needs a topic and a queue."
    each: [maxOffset, minOffset, searchOffset, earliest]
    given: [topic]
    steps:
    - "@value": {topic: null}
    - "@value": {queue: null}
    expect: [1, 1]
  search:
    shows: There is an offset for any time, such as @name.
    each:
    - {name: zero, time: 0}
    - {name: negative, time: -1}
    - {name: future, time: 9999999999999}
    - {name: one-hour-ago, time: $now-3600000}
    given: [topic, send, send]
    steps:
    - searchOffset: {timestamp: "@time"}
    expect:
      "zero; negative; one-hour-ago": [{code: 0, offset: 0}]
      "future": [{code: 0, offset: 2}]
  search-upper:
    shows: With the boundary "upper", a search finds the last offset at or before a time, or else the first offset.
    given: [topic, send, send]
    steps:
    - searchOffset: {timestamp: 9999999999999, boundaryType: upper}
    - searchOffset: {timestamp: 0, boundaryType: upper}
    expect: [{code: 0, offset: 1}, {code: 0, offset: 0}]
  search-exact:
    shows: The offset at the time at which a message was stored is that of the message.
    given: [topic, group, send]
    steps:
    - pull: {}
      as: first
    - searchOffset: {timestamp: "$first.message[0].storeTimestamp"}
    expect: [{code: 0, messages: 1}, {code: 0, offset: 0}]
  earliest:
    shows: The time of the first message is told.
    given: [topic, group, send]
    steps:
    - pull
    - earliest
    expect: [{code: 0, messages: 1}, 0]
  all:
    shows: Slaves and tools get the offsets of all groups.
    given: [topic, group, send, {commit: {}}]
    steps:
    - allOffsets: {}
      about: $group
    expect: [{code: 0, '0': 1}]
  reset-offline:
    shows: A reset takes effect in the broker while no consumer is online.
    given: [topic, group, send, send, {commit: {offset: 2}}]
    steps:
    - reset
    - offset
    expect: [0, {code: 0, offset: 0}]
  reset-queue:
    shows: A reset of one queue to an offset takes effect in the broker.
    given: [topic, group, send, send, {commit: {offset: 2}}]
    steps:
    - reset: {queueId: 0, offset: 1}
    - offset
    expect: [0, {code: 0, offset: 1}]
  reset-queue-beyond:
    shows: An offset outside the queue is refused by a reset of one queue.
    given: [topic, group, send, {commit: {}}]
    steps:
    - reset: {queueId: 0, offset: 99}
    - offset
    expect: [1, {code: 0, offset: 1}]
  reset-unknown-topic:
    shows: A reset in an unknown topic is refused.
    given: [group]
    steps:
    - reset
    expect: [17]
  reset-online:
    shows: A reset takes effect in the broker. A consumer that is online gets no request about it.
    given: [topic, group, send, send, {commit: {offset: 2}}, heartbeat]
    steps:
    - request
    - reset
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    - request
    - offset
    expect: [{code: 40, consumerGroup: $group}, 0, 0, {code: 40, consumerGroup: $group}, {code: 0, offset: 0}]
  clone:
    shows: Offsets are copied to another group.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, {commit: {}}]
    steps:
    - cloneOffsets
    - offset: {consumerGroup: $group-2}
    expect: [0, {code: 0, offset: 1}]
  clone-all-topics:
    shows: A copy without a topic succeeds, but copies no offset.
    given: [topic, {topic: {name: $topic-2}}, group, {group: {body: {groupName: $group-2}}}, send, {send: {topic: $topic-2}}, {commit: {}}, {commit: {topic: $topic-2}}]
    steps:
    - cloneOffsets: {topic: null}
    - offset: {setZeroIfNotFound: false, consumerGroup: $group-2}
    - offset: {setZeroIfNotFound: false, consumerGroup: $group-2, topic: $topic-2}
    expect: [0, 22, 22]
  clone-unknown:
    shows: An unknown group has no offsets to copy.
    given: [topic, {group: {body: {groupName: $group-2}}}]
    steps:
    - cloneOffsets
    expect: [0]
  lag:
    shows: The lag of a group is the difference of the offsets of broker and consumer.
    given: [topic, group, send, send, send, {commit: {}}]
    steps:
    - consumeStats
    expect: [{code: 0, brokerOffset: 3, consumerOffset: 1}]
  lag-unknown:
    shows: The statistics of an unknown group show the offset 0.
    given: [topic]
    steps:
    - consumeStats
    expect: [{code: 0, brokerOffset: 0, consumerOffset: 0}]
  lag-all-topics:
    shows: Without a topic, all topics of the group are told.
    given: [topic, group, send, {commit: {}}, heartbeat]
    steps:
    - consumeStats: {topic: null}
    expect: [{code: 0, brokerOffset: 1, consumerOffset: 1}]
  time-span:
    shows: The times of the first, the last and the consumed message are told.
    given: [topic, group, send, send, {commit: {}}]
    steps:
    - timeSpan
    expect: [{code: 0, minTimeStamp: <time>, maxTimeStamp: <time>, consumeTimeStamp: <time>}]
  correction:
    shows: The lowest offset of a topic's groups is told for each queue.
    given: [topic, group, send, {commit: {}}]
    steps:
    - correction
    expect: [{code: 0, '0': 1}]
  correction-filtered:
    shows: The offsets of the groups in `filterGroups` do not count among the lowest.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, send, {commit: {offset: 2}}, {commit: {consumerGroup: $group-2}}]
    steps:
    - correction
    - correction: {filterGroups: $group-2}
    expect: [{code: 0, '0': 1}, {code: 0, '0': 2}]
  field-missing:
    shows: A commit needs the field @value.
    each: [consumerGroup, topic, queue, offset]
    given: [topic, group, send]
    steps:
    - commit: {"@value": null}
    expect:
      "consumerGroup": [26]
      "topic": [1]
      "queue; offset": [29]
  search-equal-times:
    shows: Of messages with the same time, a search finds the first, or the last with the boundary "upper".
    given: [topic, group, {sendBatch: {body: {batch: [{body: x, times: 7}]}}}]
    steps:
    - pull: {most: 1}
      as: first
      repeatFor: 100
      only: [storeTimestamp]
    - send
    - searchOffset: {timestamp: "$first.message[0].storeTimestamp"}
    - searchOffset: {timestamp: "$first.message[0].storeTimestamp", boundaryType: upper}
    - searchOffset: {timestamp: "$first.message[0].storeTimestamp+1"}
    expect: [{code: 0, messages: 1}, 0, {code: 0, offset: 0}, {code: 0, offset: 6}, {code: 0, offset: 7}]
  others-after:
    shows: After @name, the offsets of other queues, topics and groups are unchanged.
    each:
    - {name: reset, call: reset, arguments: {}}
    - {name: queue-reset, call: reset, arguments: {queueId: 1, offset: 1}}
    - {name: group-deletion, call: deleteGroup, arguments: {}}
    - {name: topic-deletion, call: deleteTopic, arguments: {}}
    given: [{topic: {read: 2, write: 2}}, {topic: {name: $topic-2}}, group, {group: {body: {groupName: $group-2}}}, sendBatch, {sendBatch: {queue: 1}}, {sendBatch: {topic: $topic-2}}, {commit: {offset: 3}}, {commit: {queue: 1, offset: 2}}, {commit: {topic: $topic-2}}, {commit: {consumerGroup: $group-2, offset: 2}}]
    steps:
    - "@call": "@arguments"
      only: []
    - offset: {setZeroIfNotFound: false}
    - offset: {setZeroIfNotFound: false, queue: 1}
    - offset: {setZeroIfNotFound: false, topic: $topic-2}
    - offset: {setZeroIfNotFound: false, consumerGroup: $group-2}
    - pull: {topic: $topic-2, consumerGroup: $group-2}
      only: [body]
    expect:
      "reset": [0, {code: 0, offset: 0}, {code: 0, offset: 0}, {code: 0, offset: 1}, {code: 0, offset: 2}, {code: 0, messages: 3, body: [one, two, three]}]
      "queue-reset": [0, {code: 0, offset: 3}, {code: 0, offset: 1}, {code: 0, offset: 1}, {code: 0, offset: 2}, {code: 0, messages: 3, body: [one, two, three]}]
      "group-deletion": [0, 22, 22, 22, {code: 0, offset: 2}, {code: 0, messages: 3, body: [one, two, three]}]
      "topic-deletion": [0, 22, 22, {code: 0, offset: 1}, 22, {code: 0, messages: 3, body: [one, two, three]}]
  clone-one-topic:
    shows: A copy has all queues of one topic, and does not follow later commits.
    given: [{topic: {read: 2, write: 2}}, {topic: {name: $topic-2}}, group, {group: {body: {groupName: $group-2}}}, sendBatch, {sendBatch: {queue: 1}}, {sendBatch: {topic: $topic-2}}, {commit: {offset: 3}}, {commit: {queue: 1, offset: 2}}, {commit: {topic: $topic-2}}, {commit: {consumerGroup: $group-2, offset: 2}}]
    steps:
    - cloneOffsets
    - commit: {offset: 1}
    - offset: {consumerGroup: $group-2}
    - offset: {consumerGroup: $group-2, queue: 1}
    - offset: {consumerGroup: $group-2, topic: $topic-2, setZeroIfNotFound: false}
    expect: [0, 0, {code: 0, offset: 3}, {code: 0, offset: 2}, 22]
  reset-forward:
    shows: A reset to the end moves every queue forward, whatever `isForce` says.
    each: [true, false]
    given: [{topic: {read: 2, write: 2}}, group, sendBatch, {sendBatch: {queue: 1}}, commit]
    steps:
    - {reset: {timestamp: -1, isForce: "@value"}, only: []}
    - offset
    - offset: {queue: 1}
    expect: [0, {code: 0, offset: 3}, {code: 0, offset: 3}]
  reset-one-of-two:
    shows: A reset of one queue to 0 leaves the other.
    given: [{topic: {read: 2, write: 2}}, group, sendBatch, {sendBatch: {queue: 1}}, commit, {commit: {queue: 1}}]
    steps:
    - {reset: {queueId: 0, offset: 0, timestamp: -1}, only: []}
    - offset
    - offset: {queue: 1}
    expect: [0, {code: 0, offset: 0}, {code: 0, offset: 1}]
  search-delayed:
    shows: A search by time finds a delayed message by its delivery, not by its send.
    given: [topic, group, send, {send: {properties: {DELAY: 2}}}]
    steps:
    - {maxOffset: {}, until: {fields.offset: "2"}}
    - {send: {}, only: []}
    - {pull: {offset: 1, most: 1}, as: delayed, only: []}
    - searchOffset: {timestamp: "$delayed.message[0].storeTimestamp-1000"}
    expect: [{code: 0, offset: 2}, 0, {code: 0, messages: 1}, {code: 0, offset: 1}]
  commit-after-reset:
    shows: After a reset, a commit succeeds but is ignored, until a pull has been told the new offset.
    given: [topic, group, sendBatch, {commit: {offset: 3}}]
    steps:
    - {reset: {}, only: []}
    - commit: {offset: 2}
    - offset
    - {pull: {offset: 3}, only: [nextBeginOffset]}
    expect: [0, 0, {code: 0, offset: 0}, {code: 21, nextBeginOffset: 0}]
  lag-of-all-groups:
    shows: The broker tells the lag of all groups with one request.
    steps:
    - {allConsumeStats: {}, only: [brokerAddr]}
    expect: [{code: 0, brokerAddr: $address}]
