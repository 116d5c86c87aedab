title: NameServer
demands: |
  Brokers register their address and their topics with every NameServer (request 103), and clients ask for the route of a topic (105): the brokers that have it, and its queues on each.

  - NameServers do not know each other. Each answers from what the brokers have told it.
  - Brokers of one name are a group: the master has the id 0. A route names all of them.
  - An operator can close a broker for writes (205), and open it again (327): the routes then say so, and the broker does not.
  - A NameServer also keeps values by namespace and key.
cases:
  route:
    shows: The route of a topic names its brokers and queues.
    given: [{topic: {read: 4, write: 2}}]
    steps:
    - route
    expect: [{code: 0, readQueueNums: 4, writeQueueNums: 2, perm: 6, '"0"': $address}]
  route-json:
    shows: Old clients get a route whose JSON has numbers as keys.
    given: [topic]
    steps:
    - route: {acceptStandardJsonOnly: null, header: {version: 317}}
    expect: [{code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, '0': $address}]
  route-unknown:
    shows: An unknown topic has no route.
    steps:
    - route
    expect: [17]
  route-name:
    shows: The default topic, the cluster, the broker and the topic for self-tests have routes. An empty name has none.
    each: [TBW102, $cluster, $broker, "", SELF_TEST_TOPIC]
    steps:
    - route: {topic: "@value"}
    expect:
      "TBW102": [{code: 0, readQueueNums: 8, writeQueueNums: 8, perm: 7, '"0"': $address}]
      "$cluster": [{code: 0, readQueueNums: 16, writeQueueNums: 16, perm: 7, '"0"': $address}]
      "$broker": [{code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 7, '"0"': $address}]
      "(empty)": [17]
      "SELF_TEST_TOPIC": [{code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, '"0"': $address}]
  route-field-missing:
    shows: A request without a topic finds no route.
    steps:
    - route: {topic: null}
    expect: [17]
  clusters:
    shows: The NameServer tells its clusters and the addresses of their brokers.
    steps:
    - clusterInfo: {}
      about: $broker
    expect: [{code: 0, '0': $address}]
  topics:
    shows: The NameServer tells the names of all topics.
    given: [topic]
    steps:
    - topicNames: {}
      about: $topic
    expect: [{code: 0, topicList: $topic}]
  topics-of-a-cluster:
    shows: The NameServer tells the topics of a cluster.
    given: [topic]
    steps:
    - clusterTopics: {}
      about: $topic
    expect: [{code: 0, topicList: $topic}]
  topics-of-an-unknown-cluster:
    shows: An unknown cluster has no topics.
    steps:
    - clusterTopics: {cluster: nosuch}
    expect: [{code: 0, topicList: []}]
  unit-topics:
    shows: The topics of units are told with the code @value.
    each: [311, 312, 313]
    steps:
    - askNameserver: {header: {code: "@value"}}
    expect: [{code: 0, topicList: []}]
  value:
    shows: A value is kept under a namespace and a key.
    steps:
    - putValue
    - getValue
    - listValues
    - deleteValue
    - getValue
    expect: [0, {code: 0, value: v}, {code: 0, k: v}, 0, 22]
  value-none:
    shows: There is no value under an unknown key.
    steps:
    - getValue
    - listValues
    - deleteValue
    expect: [22, 22, 0]
  value-replaced:
    shows: A second value takes the place of the first.
    given: [putValue]
    steps:
    - putValue: {value: w}
    - getValue
    - deleteValue
    expect: [0, {code: 0, value: w}, 0]
  value-field-missing:
    shows: A value needs its namespace and its key. The value itself is optional.
    each: [namespace, key, value]
    steps:
    - putValue: {"@value": null}
    expect:
      "namespace; key": [1]
      "value": [0]
  brokers-of-a-group:
    shows: The members of a broker group are told.
    steps:
    - members901
    - members901: {brokerName: nosuch}
    expect: [{code: 0, '0': $address}, 0]
  forget-topic:
    shows: A topic can be deleted in the NameServer alone.
    given: [registerTopics]
    steps:
    - forgetTopic
    - route
    expect: [0, 17]
  wipe-unknown:
    shows: Closing or opening an unknown broker succeeds, and changes no topic.
    steps:
    - wipeWrites: {brokerName: nosuch}
    - allowWrites: {brokerName: nosuch}
    expect: [{code: 0, wipeTopicCount: 0}, {code: 0, addTopicCount: 0}]
  register:
    shows: A broker registers and appears in a cluster of its own.
    steps:
    - registerBroker: {body: {topicConfigSerializeWrapper: {topicConfigTable: {}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - clusterInfo: {}
      about: $group
    - unregisterBroker
    - clusterInfo: {}
      about: $group
      until: {body: "{}"}
    expect: [0, {code: 0, '0': '10.0.0.1:10911'}, 0, 0]
  # Not without brokerName or brokerAddr: Apache's NameServer keeps the nameless broker until it ends,
  # and mqadmin clusterList then fails for all clusters that come behind it.
  register-field-missing:
    shows: A registration needs `brokerId`, but not `clusterName`.
    each: [clusterName, brokerId]
    steps:
    - registerBroker: {"@value": null}
    expect:
      "clusterName": [0]
      "brokerId": [1]
  unregister-unknown:
    shows: An unknown broker may take itself off.
    steps:
    - unregisterBroker
    expect: [0]
  settings:
    shows: The NameServer tells its settings.
    steps:
    - namesrvSettings
    expect: [0]
  setting:
    shows: A request to change settings succeeds if it repeats a value, names an unknown setting, or is empty.
    each:
    - {name: known, text: returnOrderTopicConfigToBroker=true}
    - {name: unknown, text: nosuch=1}
    - {name: none, text: ""}
    steps:
    - setNamesrv: {body: "@text"}
    expect: [0]
  unknown-code:
    shows: An unknown request is refused.
    steps:
    - askNameserver: {header: {code: 9998}}
    expect: [3]
  wipe:
    shows: The routes show when an operator closes a broker for writes, and opens it again.
    steps:
    - registerBroker: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 3, writeQueueNums: 2, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - wipeWrites: {brokerName: $group}
    - route: {topic: $topic-2}
    - allowWrites: {brokerName: $group}
    - route: {topic: $topic-2}
    - unregisterBroker
    expect: [0, {code: 0, wipeTopicCount: 2}, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 4, '"0"': '10.0.0.1:10911'}, {code: 0, addTopicCount: 2}, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}, 0]
  register-with-topic:
    shows: The topics of a broker that registers have a route.
    steps:
    - registerBroker: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 3, writeQueueNums: 2, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - route: {topic: $topic-2}
    - unregisterBroker
    - route: {topic: $topic-2}
      until: {code: "17"}
    expect: [0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}, 0, 17]
  register-two:
    shows: The route of a topic names all brokers that have it.
    steps:
    - registerBroker: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 3, writeQueueNums: 2, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - registerBroker: {brokerName: $group-2, brokerAddr: "10.0.0.2:10911", body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 3, writeQueueNums: 2, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - route: {topic: $topic-2}
    - unregisterBroker
    - route: {topic: $topic-2}
      until: {"body.queueDatas[1].brokerName": absent}
    - unregisterBroker: {brokerName: $group-2, brokerAddr: "10.0.0.2:10911"}
    expect: [0, 0, {code: 0, readQueueNums: [3, 3], writeQueueNums: [2, 2], perm: [6, 6], '"0"': ['10.0.0.1:10911', '10.0.0.2:10911']}, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.2:10911'}, 0]
  register-slave:
    shows: A slave is registered under the name of its master, and told the master's address.
    steps:
    - registerBroker: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 3, writeQueueNums: 2, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - registerBroker: {brokerId: 1, brokerAddr: "10.0.0.2:10911", body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 3, writeQueueNums: 2, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - clusterInfo: {}
      about: $group
    - unregisterBroker: {brokerId: 1, brokerAddr: "10.0.0.2:10911"}
    - unregisterBroker
    expect: [0, {code: 0, masterAddr: '10.0.0.1:10911'}, {code: 0, '0': '10.0.0.1:10911', '1': '10.0.0.2:10911'}, 0, 0]
  register-older:
    shows: A registration without a newer version of the topics does not change the routes.
    steps:
    - registerBroker: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 3, writeQueueNums: 2, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - registerBroker: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 9, writeQueueNums: 9, perm: 6, topicSysFlag: 0}, "$topic-3": {topicName: $topic-3, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicSysFlag: 0}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}
    - route: {topic: $topic-2}
    - unregisterBroker
    expect: [0, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}, 0]
  silent:
    shows: A master that is silent for its `heartbeatTimeoutMillis` leaves the route, and its slave stays. The master can register again.
    steps:
    - registerTopics: {brokerId: 1, brokerAddr: "10.0.0.2:10911"}
    - registerTopics: {heartbeatTimeoutMillis: 3000}
      client: master
    - route: {}
      until: {'body.brokerDatas[0].brokerAddrs."0"': absent}
      notBefore: 2900
      within: 25000
    - registerTopics: {}
      client: restarted
    - route
    expect: [0, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"1"': '10.0.0.2:10911'}, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911', '"1"': '10.0.0.2:10911'}]
  renewed:
    shows: A broker outlives its timeout while it sends @value.
    each: [brokerHeartbeat, dataVersion]
    given: [{registerTopics: {heartbeatTimeoutMillis: 5000}}]
    steps:
    # NameServers look for silent brokers every 5 s.
    - "@value": {}
      repeatFor: 10500
    - route
    expect:
      "brokerHeartbeat": [0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}]
      "dataVersion": [{code: 0, timestamp: 1}, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}]
  former-master-silent:
    shows: The timeout of a former master leaves its successor in the route.
    steps:
    - registerTopics: {heartbeatTimeoutMillis: 2000}
      client: former
    - registerTopics: {brokerAddr: "10.0.0.2:10911", body: &successor {topicConfigSerializeWrapper: {topicConfigTable: {"$topic": {topicName: $topic, readQueueNums: 4, writeQueueNums: 2, perm: 6}, "$topic-2": {topicName: $topic-2, readQueueNums: 1, writeQueueNums: 1, perm: 4}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 1}}, filterServerList: []}}
    - route: {}
      repeatFor: 7500
    expect: [0, 0, {code: 0, readQueueNums: 4, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.2:10911'}]
  former-master:
    shows: A former master that @name leaves its successor in the route.
    each:
    - {name: unregisters, call: unregisterBroker, arguments: {}}
    - {name: disconnects, call: disconnect, arguments: {to: nameserver}}
    - {name: registers, call: registerTopics, arguments: {}}
    steps:
    - registerTopics: {}
      client: former
    - registerTopics: {brokerId: 1, brokerAddr: "10.0.0.2:10911"}
    - registerTopics: {brokerAddr: "10.0.0.2:10911", body: *successor}
    - "@call": "@arguments"
      client: former
      only: []
    - route: {}
      repeatFor: 1000
    expect: [0, 0, 0, 0, {code: 0, readQueueNums: 4, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.2:10911'}]
  reconnected:
    shows: A broker leaves the route with its latest connection, not with an earlier connection.
    steps:
    - registerTopics: {}
      client: earlier
    - registerTopics: {}
      client: latest
    - disconnect: {to: nameserver}
      client: earlier
    - route: {}
      repeatFor: 1000
    - disconnect: {to: nameserver}
      client: latest
    - route: {}
      until: {code: "17"}
    expect: [0, 0, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}, 0, 17]
  slave-left:
    shows: A slave changes no queues, neither when it registers nor when it leaves.
    given: [registerTopics]
    steps:
    - registerTopics: {brokerId: 1, brokerAddr: "10.0.0.2:10911", haServerAddr: "10.0.0.2:10912", body: &newer {topicConfigSerializeWrapper: {topicConfigTable: {"$topic": {topicName: $topic, readQueueNums: 9, writeQueueNums: 2, perm: 6}, "$topic-2": {topicName: $topic-2, readQueueNums: 1, writeQueueNums: 1, perm: 4}}, dataVersion: {timestamp: 1, counter: 2, stateVersion: 0}}, filterServerList: []}}
      client: slave
    - route
    - unregisterBroker: {brokerId: 1, brokerAddr: "10.0.0.2:10911"}
      client: slave
    - route: {}
      until: {'body.brokerDatas[0].brokerAddrs."1"': absent}
    expect: [0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911', '"1"': '10.0.0.2:10911'}, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}]
  register-newer:
    shows: A newer version of the topics changes the routes, and a broker can ask whether its version is known.
    steps:
    - dataVersion
    - registerTopics
    - dataVersion
    - registerTopics: {body: *newer}
    - dataVersion
    - route
    expect: [{code: 0, changed: true}, 0, {code: 0, changed: false}, 0, {code: 0, changed: true}, {code: 0, readQueueNums: 9, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.1:10911'}]
  wipe-one-of-two:
    shows: A closed broker stays closed when it registers unchanged. Other brokers stay open.
    given: [registerTopics]
    steps:
    - registerTopics: {brokerName: $group-2, brokerAddr: "10.0.0.2:10911"}
      client: other
    - wipeWrites: {brokerName: $group}
    - registerTopics
    - route
    - route: {topic: $topic-2}
    expect: [0, {code: 0, wipeTopicCount: 2}, 0, {code: 0, readQueueNums: [3, 3], writeQueueNums: [2, 2], perm: [4, 6], '"0"': ['10.0.0.1:10911', '10.0.0.2:10911']}, {code: 0, readQueueNums: [1, 1], writeQueueNums: [1, 1], perm: [4, 4], '"0"': ['10.0.0.1:10911', '10.0.0.2:10911']}]
  forget-topic-in-a-cluster:
    shows: A topic that is deleted in one cluster stays in the others.
    given: [registerTopics]
    steps:
    - registerTopics: {clusterName: $topic-2, brokerName: $group-2, brokerAddr: "10.0.0.2:10911"}
      client: other
    - forgetTopic: {clusterName: $topic}
    - route
    - clusterTopics: {cluster: $topic}
    expect: [0, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6, '"0"': '10.0.0.2:10911'}, {code: 0, topicList: $topic-2}]
  values-are-apart:
    shows: The deletion of a value leaves other keys and namespaces alone.
    given: [putValue, {putValue: {key: k2, value: schön 世界}}, {putValue: {namespace: $topic-2, value: w}}]
    steps:
    - deleteValue
    - listValues
    - getValue: {namespace: $topic-2}
    expect: [0, {code: 0, k2: schön 世界}, {code: 0, value: w}]
  register-compressed:
    shows: A registration may be compressed.
    # OrdealPacked1 has 3 queues to read and 2 to write; OrdealPacked2 has 1 and 5, and is read-only.
    given: [{registerTopics: {compressed: true, body: {hex: "78da636060d0a9564ace2fcd2b492d52b232d4512a2e492c490d4b2d2acecccf53b232d0512ac9cc4d050ae61600a56b191818988058d1bf28253531272031393b35c550c158c148c14c21d8d3cfddc7353ec4d15da1ba165d919182a182a982098622a6e85820c900005d1e2462"}}}]
    steps:
    - {route: {topic: OrdealPacked1}, about: $group, only: &queues [readQueueNums, writeQueueNums, perm]}
    - {route: {topic: OrdealPacked2}, about: $group, only: *queues}
    expect: [{code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}, {code: 0, readQueueNums: 1, writeQueueNums: 5, perm: 4}]
  acting-master:
    shows: The route of a slave that acts as master is read-only until the master is back.
    given: [{registerTopics: {enableActingMaster: true}, client: master}, {registerTopics: {enableActingMaster: true, brokerId: 1, brokerAddr: "10.0.0.2:10911"}}]
    steps:
    - {route: {}, only: *queues}
    - {disconnect: {to: nameserver}, client: master}
    - {route: {}, until: {"body.queueDatas[0].perm": "4"}, only: *queues}
    - {registerTopics: {enableActingMaster: true}, client: master}
    - {route: {}, only: *queues}
    expect: [{code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 4}, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}]
  register-one-topic-first:
    shows: A new topic that is told before the first full registration does not hide the other topics.
    steps:
    - {registerTopics: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic-2": {topicName: $topic-2, readQueueNums: 1, writeQueueNums: 1, perm: 4}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}}, only: []}
    - registerTopics
    - {route: {}, only: *queues}
    expect: [1, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}]
  register-lower-counter:
    shows: A broker whose version of the topics starts anew changes the routes.
    given: [{registerTopics: {body: *newer}}]
    steps:
    - registerTopics: {body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic": {topicName: $topic, readQueueNums: 5, writeQueueNums: 5, perm: 6}, "$topic-2": {topicName: $topic-2, readQueueNums: 1, writeQueueNums: 1, perm: 4}}, dataVersion: {timestamp: 2, counter: 0, stateVersion: 0}}, filterServerList: []}}
    - {route: {}, only: *queues}
    expect: [0, {code: 0, readQueueNums: 5, writeQueueNums: 5, perm: 6}]
  promoted-same-version:
    shows: The queues of a slave count when it becomes master, although its version is unchanged.
    given: [{registerTopics: {}, client: former}, {registerTopics: {brokerId: 1, brokerAddr: "10.0.0.2:10911", body: *newer}}]
    steps:
    - {unregisterBroker: {}, client: former}
    - {route: {}, until: {'body.brokerDatas[0].brokerAddrs."0"': absent}, only: *queues}
    - registerTopics: {brokerAddr: "10.0.0.2:10911", body: *newer}
    - {route: {}, only: *queues}
    expect: [0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}, 0, {code: 0, readQueueNums: 9, writeQueueNums: 2, perm: 6}]
  acting-master-promoted:
    shows: A read-only route can be written again when the slave becomes master.
    given: [{registerTopics: {enableActingMaster: true, brokerId: 1}}]
    steps:
    - {route: {}, only: *queues}
    - registerTopics: {enableActingMaster: true}
    - {route: {}, only: *queues}
    expect: [{code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 4}, 0, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}]
  unregister-reconnected:
    shows: A broker can take itself off over a new connection.
    given: [{registerTopics: {}, client: earlier}]
    steps:
    - unregisterBroker
    - {route: {}, repeatFor: 3000, only: []}
    expect: [0, 17]
  system-topics:
    shows: The name of a broker counts as a system topic.
    steps:
    - {namesrvSystemTopics: {}, about: $broker}
    expect: [{code: 0, topicList: $broker}]
  register-topic:
    shows: A single topic can be registered for a known broker.
    given: [registerTopics]
    steps:
    - registerTopic: {topic: $topic-3}
    - {route: {topic: $topic-3}, only: *queues}
    expect: [0, {code: 0, readQueueNums: 5, writeQueueNums: 5, perm: 6}]
