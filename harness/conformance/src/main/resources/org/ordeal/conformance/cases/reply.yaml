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
  reply-offline:
    shows: A reply to a client that is not connected is refused.
    given: [topic]
    steps:
    - reply: {properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1, MSG_TYPE: reply, CLUSTER: $cluster}}
  reply-to-nobody:
    shows: A reply that does not say to whom is refused.
    given: [topic]
    steps:
    - reply: {properties: {CORRELATION_ID: c1}}
  reply-unknown-topic:
    shows: A reply to an unknown topic is an error.
    steps:
    - reply: {properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1}}
  request-message:
    shows: A request keeps the properties that a consumer needs to reply.
    given: [topic, group]
    steps:
    - send: {properties: {REPLY_TO_CLIENT: $client, CORRELATION_ID: c1, MSG_TYPE: request, TTL: 3000}}
    - pull
  reply-field-missing:
    shows: A reply needs the field @value.
    each: [producer, topic, queue, born]
    given: [topic]
    steps:
    - reply: {"@value": null}
