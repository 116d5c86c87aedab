title: Rebalance and heartbeats
demands: |
  A client tells the broker its groups and subscriptions in heartbeats (request 34).

  - The broker tells the clients of a group when one joins or leaves (request 40). They ask for all members (request 38), and share the queues among themselves.
  - A client leaves with request 35, with the end of its connection, or after two minutes of silence.
  - A heartbeat with an unknown group does not harm the client's other groups.
  - Operators ask the broker for the clients of a group, and through it each client for its state (307) or to consume a message at once (309).
cases:
  heartbeat:
    shows: A heartbeat is answered with the version of the broker.
    given: [topic, group]
    steps:
    - heartbeat
  heartbeat-twice:
    shows: A second heartbeat changes nothing.
    given: [topic, group]
    steps:
    - heartbeat
    - heartbeat
    - members
  heartbeat-empty:
    shows: A heartbeat without groups is accepted.
    steps:
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: []}}
  heartbeat-body:
    shows: A heartbeat needs a body in JSON, not @name.
    each:
    - {name: none, text: ""}
    - {name: no-json, text: x}
    - {name: list, text: "[]"}
    - {name: object, text: "{}"}
    steps:
    - heartbeat: {body: "@text"}
  heartbeat-unknown-group:
    shows: A heartbeat creates an unknown group and its retry topic.
    given: [topic]
    steps:
    - heartbeat
    - showGroup
    - showTopic: {topic: $retry}
  heartbeat-two-groups:
    shows: A client can be in several groups.
    given: [topic]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}, {groupName: $group-2, consumeType: CONSUME_ACTIVELY, messageModel: BROADCASTING, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
    - members
    - members: {consumerGroup: $group-2}
  members:
    shows: The members of a group are its clients.
    given: [topic, group, heartbeat]
    steps:
    - members
  members-unknown-group:
    shows: An unknown group has no members.
    steps:
    - members
  members-field-missing:
    shows: A question for members needs a group.
    steps:
    - members: {consumerGroup: null}
  joined:
    shows: Members are told when a client joins, the new one too.
    given: [topic, group, heartbeat]
    steps:
    - request: {code: 40}
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    - request: {code: 40}
    - members
  left:
    shows: Members are told when another leaves.
    given:
    - topic
    - group
    - heartbeat
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    steps:
    - request: {code: 40}
    - request: {code: 40}
    - unregister: {clientID: $client-2}
      client: other
    - request: {code: 40}
    - members
  not-told:
    shows: The members of a group are told nothing if its setting `notifyConsumerIdsChangedEnable` is off.
    given: [topic, {group: {body: {groupName: $group, notifyConsumerIdsChangedEnable: false}}}, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group-2, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
    - request: {code: 40}
  unregister:
    shows: A client that leaves is no longer a member.
    given: [topic, group, heartbeat]
    steps:
    - unregister
    - members
  unregister-another:
    shows: A client that leaves one of its groups stays in the others.
    given: [topic, heartbeat, {heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group-2, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}}]
    steps:
    - unregister
    - members
    - members: {consumerGroup: $group-2}
  unregister-unknown:
    shows: A client may leave a group that it is not in.
    given: [group]
    steps:
    - unregister
  unregister-field-missing:
    shows: A client may leave without its name.
    steps:
    - unregister: {clientID: null}
  connections:
    shows: The connections of a group's clients are told with their subscriptions.
    given: [topic, group, heartbeat]
    steps:
    - consumers
  connections-unknown-group:
    shows: An unknown group has no connections.
    steps:
    - consumers
  producers:
    shows: The connections of a group of producers are told.
    given: [producerHeartbeat]
    steps:
    - producers
  producers-unknown:
    shows: An unknown group of producers has no connections.
    steps:
    - producers
  all-producers:
    shows: All producers are told.
    given: [producerHeartbeat]
    steps:
    - ask: {header: {code: 328}}
      about: $group
  subscription:
    shows: The subscription of a group to a topic is told.
    given: [topic, group, heartbeat]
    steps:
    - subscription
  subscription-none:
    shows: A group without clients has no subscription.
    given: [topic, group]
    steps:
    - subscription
  subscription-unlike:
    shows: Where two clients of a group subscribe differently, the last one counts.
    given: [topic, group, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: b, subVersion: 9, expressionType: TAG, classFilterMode: false, tagsSet: [b], codeSet: [98]}]}]}}
      client: other
    - subscription
  subscription-ended:
    shows: A topic that a client no longer names is no longer subscribed.
    given: [topic, group, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
    - subscription
  subscription-changed:
    shows: A newer subscription takes the place of the older one.
    given: [topic, group, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: a, subVersion: 2, expressionType: TAG, classFilterMode: false, tagsSet: [a], codeSet: [97]}]}]}}
    - subscription
  client-settings:
    shows: The subscription "@name" is checked before a client starts.
    each:
    - {name: tag, type: TAG, text: a}
    - {name: selector, type: SQL92, text: a > 1}
    - {name: selector-refused, type: SQL92, text: a > 'x'}
    - {name: unknown, type: NOSUCH, text: a}
    given: [topic, group]
    steps:
    - checkClient: {body: {clientId: $client, group: $group, namespace: "", subscriptionData: {topic: $topic, subString: "@text", expressionType: "@type"}}}
  running-info:
    shows: The broker asks a client for its state, and passes on the answer.
    given: [topic, group, heartbeat]
    steps:
    - runningInfo: {}
      client: operator
      as: asked
      begin: true
    - request: {code: 307, reply: {body: {properties: {a: b}}}}
    - answer: {of: asked}
  running-info-offline:
    shows: A client that is not connected cannot be asked for its state.
    given: [topic, group]
    steps:
    - runningInfo
  consume-directly:
    shows: The broker hands a message to a client at an operator's wish.
    given: [topic, group, heartbeat]
    steps:
    - send: {}
      as: sent
    - consumeDirectly: {msgId: $sent.fields.msgId}
      client: operator
      as: asked
      begin: true
    - request: {code: 309, body: messages, reply: {body: {consumeResult: CR_SUCCESS}}}
    - answer: {of: asked}
  consume-directly-offline:
    shows: No message is handed to a client that is not connected.
    given: [topic, group]
    steps:
    - consumeDirectly
  consumer-status:
    shows: Without clients, a group has no status.
    given: [topic, group]
    steps:
    - consumerStatus
  assignment:
    shows: The broker assigns all queues to the only client of a group.
    given: [{topic: {read: 2, write: 2}}, group, heartbeat]
    steps:
    - assignment
  assignment-offline:
    shows: A client that is not connected gets no queues.
    given: [{topic: {read: 2, write: 2}}, group]
    steps:
    - assignment
  request-mode:
    shows: A group can be switched to pops for a topic.
    given: [topic, group]
    steps:
    - requestMode
  request-mode-refused:
    shows: A retry topic cannot be switched to pops.
    given: [topic, group, heartbeat]
    steps:
    - requestMode: {body: {consumerGroup: $group, topic: $retry, mode: POP, popShareQueueNum: 0}}
  assignment-pop:
    shows: A client that pops gets the queue -1, which stands for all queues of a broker.
    given: [{topic: {read: 2, write: 2}}, group, heartbeat, requestMode]
    steps:
    - assignment
  assignment-shared:
    shows: Two clients share three queues by the strategy @value.
    each: [AVG, AVG_BY_CIRCLE, OTHER]
    given:
    - topic: {read: 3, write: 3}
    - group
    - heartbeat
    - heartbeat: {body: {clientID: zzzz$client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    steps:
    - assignment: {body: {clientId: zzzz$client, consumerGroup: $group, messageModel: CLUSTERING, strategyName: "@value", topic: $topic}}
  assignment-broadcast:
    shows: A client that broadcasts gets all queues, also without a heartbeat.
    given: [topic, group]
    steps:
    - assignment: {body: {clientId: $client, consumerGroup: $group, messageModel: BROADCASTING, strategyName: AVG, topic: $topic}}
  producer-left:
    shows: A producer that leaves has no connection in its group.
    given: [producerHeartbeat]
    steps:
    - unregister: {consumerGroup: null, producerGroup: $group}
    - producers
  disconnected:
    shows: A client whose connection has ended is no longer a member.
    given:
    - topic
    - group
    - heartbeat
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    steps:
    - disconnect: {}
      client: other
    - members: {}
      until: {"body.consumerIdList[1]": absent}
  reconnected:
    shows: A client that has a new connection stays a member when its old connection ends.
    given: [topic, group, heartbeat]
    steps:
    - heartbeat: {}
      client: new
      only: []
    - disconnect: {}
    - members: {}
      repeatFor: 1000
      until: {"body.consumerIdList[1]": absent}
    - pull: {sysFlag: 0, subVersion: 1}
      client: new
      only: []
  disconnected-all-groups:
    shows: The end of a connection removes its client from all groups, and the other members are told.
    given:
    - topic
    - heartbeat
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group-2, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    - heartbeat: {body: {clientID: $client-2, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}
      client: other
    - producerHeartbeat: {}
    steps:
    - request: {code: 40}
    - request: {code: 40}
    - disconnect: {}
      client: other
    - request: {code: 40}
    - members
    - consumers: {consumerGroup: $group-2}
      until: {code: "206"}
    - producers: {}
      until: {"body.connectionSet[1].clientId": absent}
      only: [clientId]
  producer-left-one:
    shows: A producer that leaves removes neither other producers nor its own consumer.
    given:
    - topic
    - heartbeat
    - producerHeartbeat: {}
    - heartbeat: {body: {clientID: $client-2, consumerDataSet: [], producerDataSet: [{groupName: $group}]}}
      client: other
    steps:
    - unregister: {consumerGroup: null, producerGroup: $group}
    - producers: {}
      only: [clientId]
    - members
  subscription-older:
    shows: Pulls follow the newest subscription of their own group, also after an older heartbeat.
    given:
    - topic
    - sendBatch
    - heartbeat
    - pull: {sysFlag: 0, subVersion: 1}
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: a, subVersion: 1700000000000, expressionType: TAG, classFilterMode: false, tagsSet: [a], codeSet: [97]}]}]}}
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group-2, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: b, subVersion: 1700000000001, expressionType: TAG, classFilterMode: false, tagsSet: [b], codeSet: [98]}]}]}}
    - heartbeat
    steps:
    - pull: {sysFlag: 0, subVersion: 1}
      only: [body]
    - pull: {sysFlag: 0, subVersion: 1, consumerGroup: $group-2}
      only: [body]
  connected-twice:
    shows: A client with an old and a new connection is listed.
    given: [topic, group, heartbeat, {heartbeat: {}, client: new}]
    steps: [members]
  assignment-of-three:
    shows: Three clients share the readable queues, with the mode @name.
    each:
    - {name: pull, mode: PULL, queues: 11}
    - {name: pull-few, mode: PULL, queues: 2}
    - {name: pop, mode: POP, queues: 5}
    - {name: pop-few, mode: POP, queues: 2}
    given:
    - topic: {read: "@queues", write: 1}
    - group
    - requestMode: {body: {consumerGroup: $group, topic: $topic, mode: "@mode", popShareQueueNum: 1}}
    - {heartbeat: {body: &third {clientID: c, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}, client: c}
    - {heartbeat: {body: {<<: *third, clientID: a}}, client: a}
    - {heartbeat: {body: {<<: *third, clientID: b}}, client: b}
    - {route: {}, until: {code: "0"}}
    steps:
    - {assignment: {body: &asks {clientId: a, consumerGroup: $group, messageModel: CLUSTERING, strategyName: AVG, topic: $topic}}, only: [queueId]}
    - {assignment: {body: {<<: *asks, clientId: b}}, only: [queueId]}
    - {assignment: {body: {<<: *asks, clientId: c}}, only: [queueId]}
  assignment-enlarged:
    shows: New queues are assigned too.
    given: [topic, group, heartbeat, assignment, {topic: {read: 2, write: 2}}]
    steps:
    - {assignment: {}, until: {"body.messageQueueAssignments[1].messageQueue.queueId": "1"}, only: [queueId]}
