title: Where a group starts, commits and resets
demands: |
  A group's progress is one committed offset for each queue: that of the next message to consume.

  - A new group has none (22), or 0 while the first message of the queue is still in memory. The client then starts at the end, at the start or at a time, as the application has chosen.
  - Every offset can be committed, also a lower one than before (request 15).
  - Offsets can be found by time (request 29), reset (222) and copied to another group (314). A reset by time is told to the consumers that are online, which commit the new offsets.
  - The lag of a group (request 208) is `brokerOffset` - `consumerOffset`.
cases:
  new-group:
    shows: A new group has no offset in a queue with messages, or starts at 0 while the start of the queue is still in memory.
    given: [topic, group, send]
    steps:
    - offset
  new-group-empty-queue:
    shows: A new group has no offset in an empty queue, or 0.
    given: [topic, group]
    steps:
    - offset
  new-group-no-default:
    shows: With setZeroIfNotFound=@value a new group gets 0, or no offset.
    each: ["true", "false"]
    given: [topic, group, send]
    steps:
    - offset: {setZeroIfNotFound: "@value"}
  unknown-group:
    shows: An unknown group has no offset.
    given: [topic, send]
    steps:
    - offset
  unknown-topic:
    shows: No group has an offset in an unknown topic.
    given: [group]
    steps:
    - offset
  queue-beyond:
    shows: No group has an offset in a queue beyond the last.
    given: [topic, group]
    steps:
    - offset: {queue: 9}
  commit:
    shows: A committed offset is returned.
    given: [topic, group, send, send]
    steps:
    - commit
    - offset
  commit-back:
    shows: An offset may be committed that is lower than before.
    given: [topic, group, send, send]
    steps:
    - commit: {offset: 2}
    - commit: {offset: 0}
    - offset
  commit-value:
    shows: Any offset can be committed, such as @value to a queue with one message.
    each: [-1, 999]
    given: [topic, group, send]
    steps:
    - commit: {offset: "@value"}
    - offset
  commit-unknown-group:
    shows: No offset is committed for an unknown group.
    given: [topic, send]
    steps:
    - commit
    - offset
  commit-unknown-topic:
    shows: No offset is committed in an unknown topic.
    given: [group]
    steps:
    - commit
    - offset
  commit-queue-beyond:
    shows: An offset may be committed in a queue beyond the last.
    given: [topic, group, send]
    steps:
    - commit: {queue: 9}
    - offset: {queue: 9}
  commit-one-way:
    shows: A commit may be sent one-way, as clients do when they end.
    given: [topic, group, send, send]
    steps:
    - commit: {header: {flag: 2}}
    - offset: {}
      until: {fields.offset: "1"}
  groups-are-apart:
    shows: Each group has its own offsets.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, send]
    steps:
    - commit: {offset: 1}
    - commit: {offset: 2, consumerGroup: $group-2}
    - offset
    - offset: {consumerGroup: $group-2}
  max:
    shows: The end of a queue is the offset of its next message.
    given: [topic]
    steps:
    - maxOffset
    - send
    - maxOffset
  min:
    shows: The start of a queue from which nothing was deleted is 0.
    given: [topic, send]
    steps:
    - minOffset
  ask:
    shows: "@value has an answer for an unknown topic, and for a queue beyond the last."
    each: [maxOffset, minOffset, searchOffset, earliest]
    given: [{topic: {name: $topic-2}}]
    steps:
    - "@value": {}
    - "@value": {topic: $topic-2, queue: 9}
  ask-empty:
    shows: "@value has an answer for an empty queue."
    each: [maxOffset, minOffset, searchOffset, earliest]
    given: [topic]
    steps:
    - "@value"
  ask-field-missing:
    shows: "@value needs a topic and a queue."
    each: [maxOffset, minOffset, searchOffset, earliest]
    given: [topic]
    steps:
    - "@value": {topic: null}
    - "@value": {queue: null}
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
  search-upper:
    shows: With the boundary "upper", the last offset at or before a time.
    given: [topic, send, send]
    steps:
    - searchOffset: {timestamp: 9999999999999, boundaryType: upper}
    - searchOffset: {timestamp: 0, boundaryType: upper}
  search-exact:
    shows: The offset at the time at which a message was stored is that of the message.
    given: [topic, group, send]
    steps:
    - pull: {}
      as: first
    - searchOffset: {timestamp: "$first.message[0].storeTimestamp"}
  earliest:
    shows: The time of the first message is told.
    given: [topic, group, send]
    steps:
    - pull
    - earliest
  all:
    shows: Slaves and tools get the offsets of all groups.
    given: [topic, group, send, {commit: {}}]
    steps:
    - allOffsets: {}
      about: $group
  reset-offline:
    shows: A reset while no consumer is online is refused, or takes effect in the broker.
    given: [topic, group, send, send, {commit: {offset: 2}}]
    steps:
    - reset
    - offset
  reset-queue:
    shows: A reset of one queue to an offset takes effect in the broker.
    given: [topic, group, send, send, {commit: {offset: 2}}]
    steps:
    - reset: {queueId: 0, offset: 1}
    - offset
  reset-queue-beyond:
    shows: An offset outside the queue is refused by a reset of one queue.
    given: [topic, group, send, {commit: {}}]
    steps:
    - reset: {queueId: 0, offset: 99}
    - offset
  reset-unknown-topic:
    shows: A reset in an unknown topic is refused.
    given: [group]
    steps:
    - reset
  reset-online:
    shows: A reset by time tells the online consumer its new offsets, or takes effect in the broker. The next request to the consumer shows which.
    given: [topic, group, send, send, {commit: {offset: 2}}, heartbeat]
    steps:
    - request
    - reset
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    - request
    - offset
  clone:
    shows: Offsets are copied to another group.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, {commit: {}}]
    steps:
    - cloneOffsets
    - offset: {consumerGroup: $group-2}
  clone-all-topics:
    shows: Without a topic, the offsets in all topics are copied.
    given: [topic, {topic: {name: $topic-2}}, group, {group: {body: {groupName: $group-2}}}, send, {send: {topic: $topic-2}}, {commit: {}}, {commit: {topic: $topic-2}}]
    steps:
    - cloneOffsets: {topic: null}
    - offset: {consumerGroup: $group-2}
    - offset: {consumerGroup: $group-2, topic: $topic-2}
  clone-unknown:
    shows: An unknown group has no offsets to copy.
    given: [topic, {group: {body: {groupName: $group-2}}}]
    steps:
    - cloneOffsets
  lag:
    shows: The lag of a group is the difference of the offsets of broker and consumer.
    given: [topic, group, send, send, send, {commit: {}}]
    steps:
    - consumeStats
  lag-unknown:
    shows: An unknown group has no statistics.
    given: [topic]
    steps:
    - consumeStats
  lag-all-topics:
    shows: Without a topic, all topics of the group are told.
    given: [topic, group, send, {commit: {}}, heartbeat]
    steps:
    - consumeStats: {topic: null}
  time-span:
    shows: The times of the first, the last and the consumed message are told.
    given: [topic, group, send, send, {commit: {}}]
    steps:
    - timeSpan
  correction:
    shows: The lowest offsets of a topic's other groups are told.
    given: [topic, group, send, {commit: {}}]
    steps:
    - correction
  correction-filtered:
    shows: The offsets of the groups in `filterGroups` do not count among the lowest.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, send, {commit: {offset: 2}}, {commit: {consumerGroup: $group-2}}]
    steps:
    - correction
    - correction: {filterGroups: $group-2}
  field-missing:
    shows: A commit needs the field @value.
    each: [consumerGroup, topic, queue, offset]
    given: [topic, group, send]
    steps:
    - commit: {"@value": null}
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
  clone-one-topic:
    shows: A copy has all queues of one topic, and does not follow later commits.
    given: [{topic: {read: 2, write: 2}}, {topic: {name: $topic-2}}, group, {group: {body: {groupName: $group-2}}}, sendBatch, {sendBatch: {queue: 1}}, {sendBatch: {topic: $topic-2}}, {commit: {offset: 3}}, {commit: {queue: 1, offset: 2}}, {commit: {topic: $topic-2}}, {commit: {consumerGroup: $group-2, offset: 2}}]
    steps:
    - cloneOffsets
    - commit: {offset: 1}
    - offset: {consumerGroup: $group-2}
    - offset: {consumerGroup: $group-2, queue: 1}
    - offset: {consumerGroup: $group-2, topic: $topic-2, setZeroIfNotFound: false}
  reset-forward:
    shows: A reset to the end with `isForce` @value concerns every queue.
    each: [true, false]
    given: [{topic: {read: 2, write: 2}}, group, sendBatch, {sendBatch: {queue: 1}}, commit]
    steps:
    - {reset: {timestamp: -1, isForce: "@value"}, only: []}
    - offset
    - offset: {queue: 1}
  reset-one-of-two:
    shows: A reset of one queue to 0 leaves the other.
    given: [{topic: {read: 2, write: 2}}, group, sendBatch, {sendBatch: {queue: 1}}, commit, {commit: {queue: 1}}]
    steps:
    - {reset: {queueId: 0, offset: 0, timestamp: -1}, only: []}
    - offset
    - offset: {queue: 1}
  search-delayed:
    shows: A search by time finds a delayed message by its delivery, not by its send.
    given: [topic, group, send, {send: {properties: {DELAY: 2}}}]
    steps:
    - {maxOffset: {}, until: {fields.offset: "2"}}
    - {send: {}, only: []}
    - {pull: {offset: 1, most: 1}, as: delayed, only: []}
    - searchOffset: {timestamp: "$delayed.message[0].storeTimestamp-1000"}
