title: Sending
demands: |
  These cases test the rules for [sending](../sequences.md#sending).
cases:
  first:
    shows: The first message of a queue has the offset 0.
    given: [topic]
    steps:
    - send
    expect: [{code: 0, queueOffset: 0}]
  second:
    shows: The next message of a queue has the next offset.
    given: [topic]
    steps:
    - send
    - send
    expect: [{code: 0, queueOffset: 0}, {code: 0, queueOffset: 1}]
  long-header:
    shows: The long request header of older clients is served too.
    given: [topic]
    steps:
    - sendLong
    - pull
    expect: [{code: 0, queueOffset: 0}, {code: 0, messages: 1}]
  binary-header:
    shows: A message that comes with a binary header is stored like any other.
    given: [topic]
    steps:
    - send: {binary: true}
    - pull
    expect: [{code: 0, queueOffset: 0}, {code: 0, messages: 1}]
  each-queue-counts-alone:
    shows: Each queue has its own offsets.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - send: {queue: 0}
    - send: {queue: 1}
    - send: {queue: 1}
    expect: [{code: 0, queueOffset: 0}, {code: 0, queueOffset: 0}, {code: 0, queueOffset: 1}]
  any-queue:
    shows: With the queue -1, the broker chooses a queue.
    given: [topic]
    steps:
    - send: {queue: -1}
    expect: [{code: 0, queueId: 0, queueOffset: 0}]
  queue-beyond:
    shows: A queue beyond the topic's last one is refused.
    given: [topic]
    steps:
    - send: {queue: 1}
    - send: {queue: 99}
    expect: [29, 29]
  one-way:
    shows: A one-way send has no answer, and the message is stored.
    given: [topic]
    steps:
    - send: {header: {flag: 2}}
    - pull: {}
      until: {messages: "1"}
    expect: [ignored, {code: 0, messages: 1, flag: 0}]
  one-way-refused:
    shows: A one-way send that is refused has no answer either.
    steps:
    - send: {header: {flag: 2}, pattern: NOSUCH}
    expect: [ignored]
  not-waited-for:
    shows: A message whose producer does not wait for the disk (`WAIT`) is answered like any other.
    given: [topic]
    steps:
    - send: {properties: {WAIT: "false"}}
    - pull
    expect: [{code: 0, queueOffset: 0}, {code: 0, messages: 1}]
  body-empty:
    shows: A message without a body is refused.
    given: [topic]
    steps:
    - send: {body: ""}
    expect: [1]
  body:
    shows: A body may have up to `maxMessageSize` bytes, here 262,144.
    each: [1, 262144, 262145]
    given: [topic]
    steps:
    - send: {body: {size: "@value"}}
    expect:
      "1; 262144": [{code: 0, queueOffset: 0}]
      "262145": [13]
  after-a-refusal:
    shows: A message that is refused takes no offset.
    given: [topic]
    steps:
    - send: {body: {size: 262145}}
    - send
    - maxOffset
    expect: [13, {code: 0, queueOffset: 0}, {code: 0, offset: 1}]
  properties-length:
    shows: Properties may have up to 32,767 bytes, including those that the broker adds.
    each: [1000, 32000, 32700, 32768, 40000]
    given: [topic]
    steps:
    - send: {properties: {p: {size: "@value"}}}
    expect:
      "1000; 32000": [{code: 0, queueOffset: 0}]
      "32700; 32768; 40000": [13]
  permission:
    shows: The broker stores a message whatever the permission of its topic is. Only clients check it.
    each: [0, 2, 4]
    given: [{topic: {perm: "@value"}}]
    steps:
    - send
    expect: [{code: 0, queueOffset: 0}]
  topic-name:
    shows: A topic name has 1 to 127 letters, digits and the signs %, |, _ and -. A send to another name is refused.
    each:
    - {name: blank, topic: "a b"}
    - {name: at-sign, topic: "a@b"}
    - {name: slash, topic: "a/b"}
    - {name: empty, topic: ""}
    - {name: percent, topic: "%$topic"}
    - {name: dash, topic: "$topic-_x"}
    - {name: too-long, topic: {size: 128}}
    steps:
    - send: {topic: "@topic"}
    expect:
      "blank; at-sign; slash; empty; too-long": [29]
      "percent; dash": [{code: 0, queueOffset: 0}]
  system-topic:
    shows: Some system topics refuse messages.
    each: [TBW102, SELF_TEST_TOPIC, OFFSET_MOVED_EVENT, RMQ_SYS_TRACE_TOPIC]
    steps:
    - send: {topic: "@value"}
      ignore: [fields.queueOffset]
    expect:
      "TBW102; RMQ_SYS_TRACE_TOPIC": [0]
      "SELF_TEST_TOPIC; OFFSET_MOVED_EVENT": [16]
  topic-created:
    shows: A message to an unknown topic creates it with the number of queues that the client names.
    steps:
    - send: {patternQueues: 3}
    - showTopic
    expect: [{code: 0, queueOffset: 0}, {code: 0, readQueueNums: 3, writeQueueNums: 3, perm: 6}]
  topic-created-most-queues:
    shows: A topic that a message creates has no more queues than the default topic.
    steps:
    - send: {patternQueues: 64}
    - showTopic
    expect: [{code: 0, queueOffset: 0}, {code: 0, readQueueNums: 8, writeQueueNums: 8, perm: 6}]
  topic-not-created:
    shows: Without a default topic to copy, an unknown topic is refused.
    steps:
    - send: {pattern: NOSUCH}
    expect: [17]
  field-missing:
    shows: A send needs its topic, queue, flags and time of birth. The other fields are optional.
    each: [producer, topic, queue, sysFlag, born, flag, pattern, patternQueues, again, unit, batch, properties]
    given: [topic]
    steps:
    - send: {"@value": null}
    expect:
      "producer; pattern; patternQueues; again; unit; batch; properties": [{code: 0, queueOffset: 0}]
      "topic; queue; sysFlag; born; flag": [1]
  number:
    shows: A send with the word x for the number @value is refused.
    each: [queue, born, flag, sysFlag]
    given: [topic]
    steps:
    - send: {"@value": x}
    expect: [1]
  batch:
    shows: A batch is stored as one message each, and the answer has the first offset and all ids.
    given: [topic]
    steps:
    - sendBatch
    - pull
    expect: [{code: 0, queueOffset: 0}, {code: 0, messages: 3, body: [one, two, three]}]
  batch-by-send:
    shows: A batch may come with the request of a single message.
    given: [topic]
    steps:
    - send: {batch: true, body: {batch: [{body: a}, {body: b}]}}
    - pull
    expect: [{code: 0, queueOffset: 0}, {code: 0, messages: 2, body: [a, b]}]
  batch-too-large:
    shows: A batch that is larger than the largest message is refused, though each message is small enough.
    given: [topic]
    steps:
    - sendBatch: {body: {batch: [{body: {size: 200000}}, {body: {size: 200000}}]}}
    - maxOffset
    expect: [1, {code: 0, offset: 0}]
  batch-delayed:
    shows: The delay of a message in a batch has no effect.
    given: [topic]
    steps:
    - sendBatch: {body: {batch: [{body: a, properties: {DELAY: 18}}, {body: b}]}}
    - {maxOffset: {}, until: {fields.offset: "2"}}
    expect: [{code: 0, queueOffset: 0}, {code: 0, offset: 2}]
  batch-cut:
    shows: A batch that ends in the middle of a message is refused.
    given: [topic]
    steps:
    - sendBatch: {body: {hex: "0000002800000000"}}
    expect: [1]
  batch-empty:
    shows: An empty batch is refused.
    given: [topic]
    steps:
    - sendBatch: {body: ""}
    expect: [1]
  batch-retry:
    shows: A batch to a retry topic is refused.
    given: [topic, group]
    steps:
    - sendBatch: {topic: $retry}
    expect: [13]
  batch-long-topic:
    shows: A batch to a topic name that is too long is refused.
    steps:
    - sendBatch: {topic: {size: 128}}
    expect: [29]
  retry-topic:
    shows: A message to the retry topic of a group is stored there.
    given: [group]
    steps:
    - send: {topic: $retry}
    expect: [{code: 0, queueOffset: 0}]
  retry-topic-unknown-group:
    shows: A message to the retry topic of an unknown group creates the group.
    steps:
    - send: {topic: $retry}
    - {allGroups: {}, about: $group, only: [groupName]}
    expect: [{code: 0, queueOffset: 0}, {code: 0, groupName: $group}]
  retry-too-often:
    shows: A message to a retry topic becomes a dead letter only if `reconsumeTimes` exceeds the maximum.
    given: [group]
    steps:
    - send: {topic: $retry, again: 16, most: 16, properties: {ORIGIN_MESSAGE_ID: x}}
    - showTopic: {topic: $dlq}
    - {send: {topic: $retry, again: 17, most: 16}, only: []}
    - {maxOffset: {topic: $dlq}, until: {fields.offset: "1"}}
    expect: [{code: 0, queueOffset: 0}, 17, 0, {code: 0, offset: 1}]
  dead-letter-topic:
    shows: A message to a dead-letter topic creates it.
    given: [group]
    steps:
    - send: {topic: $dlq}
    - {showTopic: {topic: $dlq}, only: [topicName]}
    expect: [{code: 0, queueOffset: 0}, {code: 0, topicName: '%DLQ%$group'}]
  topic-shrunk:
    shows: A queue accepts messages until both the write queues and the read queues have been reduced.
    given: [{topic: {read: 4, write: 4}}, {topic: {read: 4, write: 2}}]
    steps:
    - send: {queue: 1}
    - send: {queue: 3}
    - topic: {read: 2, write: 2}
    - send: {queue: 3}
    expect: [{code: 0, queueOffset: 0}, {code: 0, queueOffset: 0}, 0, 29]
  topic-deleted:
    shows: A topic that was deleted is created again by the next message, with empty queues.
    given: [topic, send, deleteTopic]
    steps:
    - send
    expect: [{code: 0, queueOffset: 0}]
  same-twice:
    shows: The broker stores a message again that has the same id.
    given: [topic]
    steps:
    - send: {properties: {UNIQ_KEY: 7F0000010001000000000000000000AA}}
    - send: {properties: {UNIQ_KEY: 7F0000010001000000000000000000AA}}
    - maxOffset
    expect: [{code: 0, queueOffset: 0}, {code: 0, queueOffset: 1}, {code: 0, offset: 2}]
  system-flag:
    shows: The system flag @value is kept.
    each: [2, 64]
    given: [topic]
    steps:
    - send: {sysFlag: "@value"}
    - pull
    expect:
      "2": [{code: 0, queueOffset: 0}, {code: 0, messages: 1, sysFlag: 2}]
      "64": [{code: 0, queueOffset: 0}, {code: 0, messages: 1, sysFlag: 64}]
  counted:
    shows: The statistics of a topic count its messages within a minute.
    given: [topic, send, send]
    steps:
    - statistics: {}
      until: {body.statsMinute.sum: "2"}
      ignore: ["body.stats(Hour|Day).*"]
    expect: [{code: 0, sum: 2}]
  counted-nothing:
    shows: A topic without messages has no statistics.
    given: [topic]
    steps:
    - statistics
    expect: [1]
  retry-too-often-delayed:
    shows: A retry that becomes a dead letter does not wait for its delay.
    given: [group, {topic: {name: $dlq}}]
    steps:
    - send: {topic: $retry, again: 17, most: 16, properties: {DELAY: 18}}
      only: []
    - pull: {topic: $dlq}
      until: {messages: "1"}
      only: [body, reconsumeTimes]
    expect: [0, {code: 0, messages: 1, body: message, reconsumeTimes: 17}]
