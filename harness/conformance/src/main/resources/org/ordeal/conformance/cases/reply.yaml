title: Request and reply
demands: |
  A request is a message that names its producer's client (`REPLY_TO_CLIENT`) and a `CORRELATION_ID`. The consumer sends the reply to the broker (requests 324 and 325), which pushes it to that client (request 326).

  - The answer to the consumer says whether the client has taken the reply.
  - The broker stores each reply in its topic too.
cases:
  reply:
    shows: A reply is pushed to the client that has asked.
    given:
    - topic
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: [{groupName: $client}]}}
    steps:
    - reply: {topic: $cluster_REPLY_TOPIC, properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1, MSG_TYPE: reply, CLUSTER: $cluster}}
      client: other
      as: replied
      begin: true
    - request: {code: 326, body: text, reply: {code: 0}}
    - answer: {of: replied}
    expect: [begun, 326, 0]
  reply-refused:
    shows: A reply that the client does not take is an error.
    given:
    - topic
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: [{groupName: $client}]}}
    steps:
    - reply: {properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1, MSG_TYPE: reply, CLUSTER: $cluster}}
      client: other
      as: replied
      begin: true
    - request: {code: 326, body: text, reply: {code: 1}}
    - answer: {of: replied}
    expect: [begun, 326, 1]
  reply-offline:
    shows: A reply to a client that is not connected is refused.
    given: [topic]
    steps:
    - reply: {properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1, MSG_TYPE: reply, CLUSTER: $cluster}}
    expect: [1]
  reply-to-nobody:
    shows: A reply that does not say to whom is refused.
    given: [topic]
    steps:
    - reply: {properties: {CORRELATION_ID: c1}}
    expect: [1]
  reply-unknown-topic:
    shows: A reply to an unknown topic creates the topic, even if no client takes the reply.
    steps:
    - reply: {properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1}}
    - {showTopic: {}, only: [topicName]}
    expect: [1, {code: 0, topicName: $topic}]
  request-message:
    shows: A request keeps the properties that a consumer needs to reply.
    given: [topic, group]
    steps:
    - send: {properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1, MSG_TYPE: request, TTL: 3000}}
    - pull
    expect: [0, {code: 0, messages: 1, CORRELATION_ID: c1, REPLY_TO_CLIENT: $client}]
  reply-field-missing:
    shows: A reply without a topic is refused with 29. Without another field and a receiver, it is an error.
    each: [producer, topic, queue, born]
    given: [topic]
    steps:
    - reply: {"@value": null}
    expect:
      "producer; queue; born": [1]
      "topic": [29]
  long-header:
    shows: A reply may have the long names of fields. It is stored even if no client takes it.
    given: [topic]
    steps:
    - sendLong: {header: {code: 324}}
    expect: [1]
