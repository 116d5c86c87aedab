title: Sending
demands: |
  A send (requests 310 and 10, batches also 320) names a topic, a queue and the properties of the message.

  - The answer has the message's `queueOffset`, the next one of its queue, and its `msgId`: the address of the broker and the position in the commit log. For a batch these are the first offset and all ids.
  - With the queue -1 the broker chooses one.
  - A broker that does not know the topic creates it from the topic in the field `c` (`TBW102`), if its settings allow this.
  - A message larger than `maxMessageSize` or with more than 32,767 bytes of properties is refused with 13. Nothing of a refused batch is stored.
  - A one-way send has no answer, whatever becomes of it.
cases:
  first:
    shows: The first message of a queue has the offset 0.
    given: [topic]
    steps:
    - send
  second:
    shows: The next message of a queue has the next offset.
    given: [topic]
    steps:
    - send
    - send
  long-header:
    shows: The long request header of older clients is served too.
    given: [topic]
    steps:
    - sendLong
    - pull
  binary-header:
    shows: A message that comes with a binary header is stored like any other.
    given: [topic]
    steps:
    - send: {binary: true}
    - pull
  each-queue-counts-alone:
    shows: Each queue has its own offsets.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - send: {queue: 0}
    - send: {queue: 1}
    - send: {queue: 1}
  any-queue:
    shows: With the queue -1, the broker chooses a queue.
    given: [topic]
    steps:
    - send: {queue: -1}
  queue-beyond:
    shows: A queue beyond the topic's last one is refused.
    given: [topic]
    steps:
    - send: {queue: 1}
    - send: {queue: 99}
  one-way:
    shows: A one-way send has no answer, and the message is stored.
    given: [topic]
    steps:
    - send: {header: {flag: 2}}
    - pull: {}
      until: {messages: "1"}
  one-way-refused:
    shows: A one-way send that is refused has no answer either.
    steps:
    - send: {header: {flag: 2}, pattern: NOSUCH}
  not-waited-for:
    shows: A message whose producer does not wait for the disk (`WAIT`) is answered like any other.
    given: [topic]
    steps:
    - send: {properties: {WAIT: "false"}}
    - pull
  body-empty:
    shows: A message without a body is refused.
    given: [topic]
    steps:
    - send: {body: ""}
  body:
    shows: A body of @value bytes is within the limits, or refused.
    each: [1, 262144, 262145]
    given: [topic]
    steps:
    - send: {body: {size: "@value"}}
  after-a-refusal:
    shows: A message that is refused takes no offset.
    given: [topic]
    steps:
    - send: {body: {size: 262145}}
    - send
    - maxOffset
  properties-length:
    shows: Properties of about @value characters are within the limits, or refused.
    each: [1000, 32000, 32700, 32768, 40000]
    given: [topic]
    steps:
    - send: {properties: {p: {size: "@value"}}}
  permission:
    shows: A topic with the permission @value accepts or refuses a message.
    each: [0, 2, 4]
    given: [{topic: {perm: "@value"}}]
    steps:
    - send
  topic-name:
    shows: The topic name "@topic" is accepted or refused.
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
  system-topic:
    shows: The system topic @value accepts messages, or refuses them.
    each: [TBW102, SELF_TEST_TOPIC, OFFSET_MOVED_EVENT, RMQ_SYS_TRACE_TOPIC]
    steps:
    - send: {topic: "@value"}
      ignore: [fields.queueOffset]
  topic-created:
    shows: A message to an unknown topic creates it with the number of queues that the client names.
    steps:
    - send: {patternQueues: 3}
    - showTopic
  topic-created-most-queues:
    shows: A topic that a message creates has no more queues than the default topic.
    steps:
    - send: {patternQueues: 64}
    - showTopic
  topic-not-created:
    shows: Without a default topic to copy, an unknown topic is refused.
    steps:
    - send: {pattern: NOSUCH}
  field-missing:
    shows: A send needs the field @value, or does without it.
    each: [producer, topic, queue, sysFlag, born, flag, pattern, patternQueues, again, unit, batch, properties]
    given: [topic]
    steps:
    - send: {"@value": null}
  number:
    shows: A send with the word x for the number @value is refused.
    each: [queue, born, flag, sysFlag]
    given: [topic]
    steps:
    - send: {"@value": x}
  batch:
    shows: A batch is stored as one message each, and the answer has the first offset and all ids.
    given: [topic]
    steps:
    - sendBatch
    - pull
  batch-by-send:
    shows: A batch may come with the request of a single message.
    given: [topic]
    steps:
    - send: {batch: true, body: {batch: [{body: a}, {body: b}]}}
    - pull
  batch-too-large:
    shows: A batch that is larger than the largest message is refused, though each message is small enough.
    given: [topic]
    steps:
    - sendBatch: {body: {batch: [{body: {size: 200000}}, {body: {size: 200000}}]}}
    - maxOffset
  batch-delayed:
    shows: The delay of a message in a batch has no effect.
    given: [topic]
    steps:
    - sendBatch: {body: {batch: [{body: a, properties: {DELAY: 1}}, {body: b}]}}
    - maxOffset
  batch-cut:
    shows: A batch that ends in the middle of a message is refused.
    given: [topic]
    steps:
    - sendBatch: {body: {hex: "0000002800000000"}}
  batch-empty:
    shows: An empty batch is refused.
    given: [topic]
    steps:
    - sendBatch: {body: ""}
  batch-retry:
    shows: A batch to a retry topic is refused.
    given: [topic, group]
    steps:
    - sendBatch: {topic: $retry}
  batch-long-topic:
    shows: A batch to a topic name that is too long is refused.
    steps:
    - sendBatch: {topic: {size: 128}}
  retry-topic:
    shows: A message to the retry topic of a group is stored there.
    given: [group]
    steps:
    - send: {topic: $retry}
  retry-topic-unknown-group:
    shows: A message to the retry topic of an unknown group creates the group.
    steps:
    - send: {topic: $retry}
  retry-too-often:
    shows: A message that was retried too often goes to the dead letters.
    given: [group]
    steps:
    - send: {topic: $retry, again: 16, most: 16, properties: {ORIGIN_MESSAGE_ID: x}}
    - showTopic: {topic: $dlq}
  dead-letter-topic:
    shows: A message to a dead-letter topic creates it.
    given: [group]
    steps:
    - send: {topic: $dlq}
  topic-shrunk:
    shows: After the write queues of a topic were reduced, the queues that are gone are refused.
    given: [{topic: {read: 4, write: 4}}, {topic: {read: 4, write: 2}}]
    steps:
    - send: {queue: 1}
    - send: {queue: 3}
  topic-deleted:
    shows: A topic that was deleted is created again by the next message, with empty queues.
    given: [topic, send, deleteTopic]
    steps:
    - send
  same-twice:
    shows: The broker stores a message again that has the same id.
    given: [topic]
    steps:
    - send: {properties: {UNIQ_KEY: 7F0000010001000000000000000000AA}}
    - send: {properties: {UNIQ_KEY: 7F0000010001000000000000000000AA}}
    - maxOffset
  system-flag:
    shows: The system flag @value is kept.
    each: [2, 64]
    given: [topic]
    steps:
    - send: {sysFlag: "@value"}
    - pull
  counted:
    shows: The statistics of a topic count its messages within a minute.
    given: [topic, send, send]
    steps:
    - statistics: {}
      until: {body.statsMinute.sum: "2"}
      ignore: ["body.stats(Hour|Day).*"]
  counted-nothing:
    shows: A topic without messages has no statistics.
    given: [topic]
    steps:
    - statistics
  retry-too-often-delayed:
    shows: A retry that becomes a dead letter does not wait for its delay.
    given: [group, {topic: {name: $dlq}}]
    steps:
    - send: {topic: $retry, again: 17, most: 16, properties: {DELAY: 18}}
      only: []
    - pull: {topic: $dlq}
      until: {messages: "1"}
      only: [body, reconsumeTimes]
