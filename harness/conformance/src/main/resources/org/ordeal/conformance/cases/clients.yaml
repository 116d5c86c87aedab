title: Rebalance and heartbeats
demands: |
  These cases test the rules for [consumer groups](../sequences.md#consumer-groups).
cases:
  heartbeat:
    shows: The answer to a heartbeat asks for the subscriptions in the next heartbeat too.
    given: [topic, group]
    steps:
    - heartbeat
    expect: [{code: 0, IS_SUB_CHANGE: true}]
  heartbeat-twice:
    shows: A second heartbeat changes nothing.
    given: [topic, group]
    steps:
    - heartbeat
    - heartbeat
    - members
    expect: [0, 0, {code: 0, consumerIdList: $client}]
  heartbeat-empty:
    shows: A heartbeat without groups is accepted.
    steps:
    - heartbeat: {body: {clientID: $client, consumerDataSet: [], producerDataSet: []}}
    expect: [0]
  heartbeat-body:
    shows: The body of a heartbeat must be a JSON object, which may be empty.
    each:
    - {name: none, text: ""}
    - {name: no-json, text: x}
    - {name: list, text: "[]"}
    - {name: object, text: "{}"}
    steps:
    - heartbeat: {body: "@text"}
    expect:
      "none; no-json; list": [1]
      "object": [0]
  heartbeat-unknown-group:
    shows: A heartbeat creates an unknown group and its retry topic.
    given: [topic]
    steps:
    - heartbeat
    - {allGroups: {}, about: $group, only: [groupName]}
    - showTopic: {topic: $retry}
    expect: [0, {code: 0, groupName: $group}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6}]
  heartbeat-two-groups:
    shows: A client can be in several groups.
    given: [topic]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}, {groupName: $group-2, consumeType: CONSUME_ACTIVELY, messageModel: BROADCASTING, consumeFromWhere: CONSUME_FROM_FIRST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
    - members
    - members: {consumerGroup: $group-2}
    expect: [0, {code: 0, consumerIdList: $client}, {code: 0, consumerIdList: $client}]
  members:
    shows: The members of a group are its clients.
    given: [topic, group, heartbeat]
    steps:
    - members
    expect: [{code: 0, consumerIdList: $client}]
  members-unknown-group:
    shows: A question for the members of a group without clients is an error.
    steps:
    - members
    expect: [1]
  members-field-missing:
    shows: A question for members needs a group.
    steps:
    - members: {consumerGroup: null}
    expect: [1]
  joined:
    shows: Members are told when a client joins, the new one too.
    given: [topic, group, heartbeat]
    steps:
    - request: {code: 40}
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    - request: {code: 40}
    - members
    expect: [{code: 40, consumerGroup: $group}, 0, {code: 40, consumerGroup: $group}, {code: 0, consumerIdList: [$client, $client-2]}]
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
    expect: [{code: 40, consumerGroup: $group}, {code: 40, consumerGroup: $group}, 0, {code: 40, consumerGroup: $group}, {code: 0, consumerIdList: $client}]
  not-told:
    shows: The members of a group are told nothing if its setting `notifyConsumerIdsChangedEnable` is off.
    given: [topic, {group: {body: {groupName: $group, notifyConsumerIdsChangedEnable: false}}}, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group-2, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
    - request: {code: 40}
    expect: [0, {code: 40, consumerGroup: $group-2}]
  unregister:
    shows: A client that leaves is no longer a member.
    given: [topic, group, heartbeat]
    steps:
    - unregister
    - members
    expect: [0, 1]
  unregister-another:
    shows: A client that leaves one of its groups stays in the others.
    given: [topic, heartbeat, {heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group-2, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}}]
    steps:
    - unregister
    - members
    - members: {consumerGroup: $group-2}
    expect: [0, 1, {code: 0, consumerIdList: $client}]
  unregister-unknown:
    shows: A client may leave a group that it is not in.
    given: [group]
    steps:
    - unregister
    expect: [0]
  unregister-field-missing:
    shows: A client may leave without its name.
    steps:
    - unregister: {clientID: null}
    expect: [0]
  connections:
    shows: The connections of a group's clients are told with their subscriptions.
    given: [topic, group, heartbeat]
    steps:
    - consumers
    expect: [{code: 0, clientId: $client}]
  connections-unknown-group:
    shows: An unknown group has no connections.
    steps:
    - consumers
    expect: [206]
  producers:
    shows: The connections of a group of producers are told.
    given: [producerHeartbeat]
    steps:
    - producers
    expect: [{code: 0, clientId: $client}]
  producers-unknown:
    shows: An unknown group of producers has no connections.
    steps:
    - producers
    expect: [1]
  all-producers:
    shows: All producers are told.
    given: [producerHeartbeat]
    steps:
    - ask: {header: {code: 328}}
      about: $group
    expect: [{code: 0, clientId: $client}]
  subscription:
    shows: The subscription of a group to a topic is told.
    given: [topic, group, heartbeat]
    steps:
    - subscription
    expect: [{code: 0, subString: '*'}]
  subscription-none:
    shows: A group without clients has no subscription.
    given: [topic, group]
    steps:
    - subscription
    expect: [{code: 0, subString: []}]
  subscription-unlike:
    shows: Where two clients of a group subscribe differently, the last one counts.
    given: [topic, group, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client-2, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: b, subVersion: 9, expressionType: TAG, classFilterMode: false, tagsSet: [b], codeSet: [98]}]}]}}
      client: other
    - subscription
    expect: [0, {code: 0, subString: b}]
  subscription-ended:
    shows: A topic that a client no longer names is no longer subscribed.
    given: [topic, group, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
    - subscription
    expect: [0, {code: 0, subString: []}]
  subscription-changed:
    shows: A newer subscription takes the place of the older one.
    given: [topic, group, heartbeat]
    steps:
    - heartbeat: {body: {clientID: $client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: [{topic: $topic, subString: a, subVersion: 2, expressionType: TAG, classFilterMode: false, tagsSet: [a], codeSet: [97]}]}]}}
    - subscription
    expect: [0, {code: 0, subString: a}]
  client-settings:
    shows: A client can have its subscription checked. An invalid condition and an unknown type are refused.
    each:
    - {name: tag, type: TAG, text: a}
    - {name: selector, type: SQL92, text: a > 1}
    - {name: selector-refused, type: SQL92, text: a > 'x'}
    - {name: unknown, type: NOSUCH, text: a}
    given: [topic, group]
    steps:
    - checkClient: {body: {clientId: $client, group: $group, namespace: "", subscriptionData: {topic: $topic, subString: "@text", expressionType: "@type"}}}
    expect:
      "tag; selector": [0]
      "selector-refused; unknown": [23]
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
    expect: [begun, {code: 307, consumerGroup: $group}, 0]
  running-info-offline:
    shows: A client that is not connected cannot be asked for its state.
    given: [topic, group]
    steps:
    - runningInfo
    expect: [1]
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
    expect: [0, begun, {code: 309, messages: 1, consumerGroup: $group}, {code: 0, consumeResult: CR_SUCCESS}]
  consume-directly-offline:
    shows: No message is handed to a client that is not connected.
    given: [topic, group, {send: {}, as: sent}]
    steps:
    - consumeDirectly: {msgId: $sent.fields.msgId}
    expect: [1]
  consumer-status:
    shows: Without clients, a group has no status.
    given: [topic, group]
    steps:
    - consumerStatus
    expect: [1]
  assignment:
    shows: The broker assigns all queues to the only client of a group.
    given: [{topic: {read: 2, write: 2}}, group, heartbeat]
    steps:
    - assignment
    expect: [{code: 0, queueId: [0, 1], mode: [PULL, PULL]}]
  assignment-offline:
    shows: A client that is not connected gets no queues.
    given: [{topic: {read: 2, write: 2}}, group]
    steps:
    - assignment
    expect: [{code: 0, queueId: []}]
  request-mode:
    shows: A group can be switched to pops for a topic.
    given: [topic, group]
    steps:
    - requestMode
    expect: [0]
  request-mode-refused:
    shows: A retry topic cannot be switched to pops.
    given: [topic, group, heartbeat]
    steps:
    - requestMode: {body: {consumerGroup: $group, topic: $retry, mode: POP, popShareQueueNum: 0}}
    expect: [16]
  assignment-pop:
    shows: A client that pops gets the queue -1, which stands for all queues of a broker.
    given: [{topic: {read: 2, write: 2}}, group, heartbeat, requestMode]
    steps:
    - assignment
    expect: [{code: 0, queueId: -1, mode: POP}]
  assignment-shared:
    shows: Two clients share three queues by the strategy that the request names. An unknown strategy assigns nothing.
    each: [AVG, AVG_BY_CIRCLE, OTHER]
    given:
    - topic: {read: 3, write: 3}
    - group
    - heartbeat
    - heartbeat: {body: {clientID: zzzz$client, producerDataSet: [], consumerDataSet: [{groupName: $group, consumeType: CONSUME_PASSIVELY, messageModel: CLUSTERING, consumeFromWhere: CONSUME_FROM_LAST_OFFSET, unitMode: false, subscriptionDataSet: []}]}}
      client: other
    steps:
    - assignment: {body: {clientId: zzzz$client, consumerGroup: $group, messageModel: CLUSTERING, strategyName: "@value", topic: $topic}}
    expect:
      "AVG": [{code: 0, queueId: 2, mode: PULL}]
      "AVG_BY_CIRCLE": [{code: 0, queueId: 1, mode: PULL}]
      "OTHER": [{code: 0, queueId: []}]
  assignment-broadcast:
    shows: A client that broadcasts gets all queues, also without a heartbeat.
    given: [topic, group]
    steps:
    - assignment: {body: {clientId: $client, consumerGroup: $group, messageModel: BROADCASTING, strategyName: AVG, topic: $topic}}
    expect: [{code: 0, queueId: 0, mode: PULL}]
  producer-left:
    shows: A producer that leaves has no connection in its group.
    given: [producerHeartbeat]
    steps:
    - unregister: {consumerGroup: null, producerGroup: $group}
    - producers
    expect: [0, 1]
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
    expect: [0, {code: 0, consumerIdList: $client}]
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
    expect: [0, 0, {code: 0, consumerIdList: $client}, 19]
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
    expect: [{code: 40, consumerGroup: $group}, {code: 40, consumerGroup: $group}, 0, {code: 40, consumerGroup: $group}, {code: 0, consumerIdList: $client}, 206, {code: 0, clientId: $client}]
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
    expect: [0, {code: 0, clientId: $client-2}, {code: 0, consumerIdList: $client}]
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
    expect: [{code: 0, messages: 1, body: one}, {code: 0, messages: 1, body: two}]
  connected-twice:
    shows: A client with an old and a new connection is listed twice.
    given: [topic, group, heartbeat, {heartbeat: {}, client: new}]
    steps: [members]
    expect: [{code: 0, consumerIdList: [$client, $client]}]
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
    expect:
      "pull": [{code: 0, queueId: [0, 1, 2, 3]}, {code: 0, queueId: [4, 5, 6, 7]}, {code: 0, queueId: [10, 8, 9]}]
      "pull-few": [{code: 0, queueId: 0}, {code: 0, queueId: 1}, {code: 0, queueId: []}]
      "pop": [{code: 0, queueId: [0, 1, 2, 3]}, {code: 0, queueId: [2, 3, 4]}, {code: 0, queueId: [0, 1, 4]}]
      "pop-few": [{code: 0, queueId: 0}, {code: 0, queueId: 1}, {code: 0, queueId: 0}]
  assignment-enlarged:
    shows: New queues are assigned too.
    given: [topic, group, heartbeat, assignment, {topic: {read: 2, write: 2}}]
    steps:
    - {assignment: {}, until: {"body.messageQueueAssignments[1].messageQueue.queueId": "1"}, only: [queueId]}
    expect: [{code: 0, queueId: [0, 1]}]
  broker-state:
    shows: A broker tells its settings and its state.
    steps:
    - {brokerSettings: {}, about: maxMessageSize, ignore: [fields.version]}
    - {brokerState: {}, only: []}
    expect: [{code: 0, prints: maxMessageSize=262144}, 0]
  consumer-status-online:
    shows: The broker asks each client of a group for its offsets.
    given: [topic, group, heartbeat]
    steps:
    - {consumerStatus: {}, client: operator, as: asked, begin: true}
    - request: {code: 221, reply: {body: {messageQueueTable: {}}}}
    - answer: {of: asked}
    expect: [begun, 221, 0]
