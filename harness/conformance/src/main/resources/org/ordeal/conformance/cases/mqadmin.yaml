title: Output of mqadmin
demands: |
  Operators and scripts read what Apache's `mqadmin` prints. It is made of the broker's answers, so a broker that answers alike makes the tool print alike. The tool here is that of 5.5.0.
cases:
  topicRoute:
    shows: The route of a topic is printed.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - mqadmin: topicRoute -n $nameserver -t $topic
  topicRoute-list:
    shows: The route of a topic is printed as a list.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - mqadmin: topicRoute -n $nameserver -t $topic -l
  topicStatus:
    shows: The queues of a topic are printed with their offsets.
    given: [{topic: {read: 2, write: 2}}, send]
    steps:
    - mqadmin: topicStatus -n $nameserver -t $topic
      about: $broker
  topicList:
    shows: The names of all topics are printed.
    given: [topic]
    steps:
    - mqadmin: topicList -n $nameserver
      about: $topic
  topicClusterList:
    shows: The clusters of a topic are printed.
    given: [topic]
    steps:
    - mqadmin: topicClusterList -n $nameserver -t $topic
  clusterList:
    shows: A cluster is printed with its brokers.
    steps:
    - mqadmin: clusterList -n $nameserver -c $cluster
      about: $broker
      until: {"line[00].00": $cluster}
      ignore: ["line.*\\.(0[3-9]|[1-9].)"]
  updateTopic:
    shows: A topic is created in a cluster.
    steps:
    - mqadmin: updateTopic -n $nameserver -c $cluster -t $topic -r 3 -w 2
    - showTopic
  updateTopic-broker:
    shows: A topic is created on a broker.
    steps:
    - mqadmin: updateTopic -n $nameserver -b $address -t $topic -r 3 -w 2 -p 4
    - showTopic
  updateTopicPerm:
    shows: The permission of a topic is changed.
    given: [topic]
    steps:
    - mqadmin: updateTopicPerm -n $nameserver -b $address -t $topic -p 4
    - showTopic
  deleteTopic:
    shows: A topic is deleted.
    given: [topic]
    steps:
    - mqadmin: deleteTopic -n $nameserver -c $cluster -t $topic
    - showTopic
  updateSubGroup:
    shows: A group is created.
    steps:
    - mqadmin: updateSubGroup -n $nameserver -c $cluster -g $group -r 3 -q 2
    - showGroup
  deleteSubGroup:
    shows: A group is deleted.
    given: [group]
    steps:
    - mqadmin: deleteSubGroup -n $nameserver -b $address -g $group
  consumerProgress:
    shows: The lag of a group is printed.
    given: [topic, group, send, send, {commit: {}}]
    steps:
    - mqadmin: consumerProgress -n $nameserver -g $group -t $topic
      about: $topic
      ignore: ["line.*\\.(0[6-9]|[1-9].)"]
  consumerConnection:
    shows: The clients of a group are printed.
    given: [topic, group, heartbeat]
    steps:
    - mqadmin: consumerConnection -n $nameserver -g $group
      about: $topic
  consumerConnection-none:
    shows: A group without clients has no connections.
    given: [group]
    steps:
    - mqadmin: consumerConnection -n $nameserver -g $group
      about: CODE
  producerConnection:
    shows: The clients of a group of producers are printed.
    given: [topic, producerHeartbeat]
    steps:
    - mqadmin: producerConnection -n $nameserver -g $group -t $topic
      about: $client
  queryMsgByKey:
    shows: Messages with a key are printed.
    given: [topic]
    steps:
    - send: {properties: {KEYS: k}}
    - queryMessage: {key: k}
      until: {code: "0"}
    - mqadmin: queryMsgByKey -n $nameserver -t $topic -k k
  queryMsgByOffset:
    shows: The message at an offset is printed.
    given: [topic, {send: {properties: {TAGS: a, KEYS: k}}}]
    steps:
    - mqadmin: queryMsgByOffset -n $nameserver -t $topic -b $broker -i 0 -o 0
      about: ":"
      ignore: ["line.*\\.0[2-9]", "line.*\\.[1-9].*"]
  printMsg:
    shows: The messages of a topic are printed.
    given: [topic, send]
    steps:
    - mqadmin: printMsg -n $nameserver -t $topic -d true
      about: "BODY:"
      ignore: ["line.*\\.05"] # the stored size, which grows with the name of the cluster
  queryCq:
    shows: The entries of a consume queue are printed.
    given: [topic, {send: {properties: {TAGS: a}}}]
    steps:
    - mqadmin: queryCq -n $nameserver -t $topic -q 0 -i 0 -c 1 -b $address
      about: tagsCode
      ignore: ["line.*\\.0[01]"] # position and size
  cloneGroupOffset:
    shows: The offsets of a group are copied.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, {commit: {}}]
    steps:
    - mqadmin: cloneGroupOffset -n $nameserver -s $group -d $group-2 -t $topic
    - offset: {consumerGroup: $group-2}
  resetOffsetByTime:
    shows: The offsets of a group are reset.
    given: [topic, group, send, send, {commit: {offset: 2}}]
    steps:
    - mqadmin: resetOffsetByTime -n $nameserver -g $group -t $topic -s 0
      about: $broker
    - offset
  skipAccumulatedMessage:
    shows: A group skips what it has not consumed.
    given: [topic, group, send, send, {commit: {}}]
    steps:
    - mqadmin: skipAccumulatedMessage -n $nameserver -g $group -t $topic
      about: $broker
    - offset
  brokerStatus:
    shows: The state of a broker is printed under these names.
    steps:
    - mqadmin: brokerStatus -n $nameserver -b $address
      about: msgPutTotalTodayNow
  kvConfig:
    shows: A value is put and deleted.
    steps:
    - mqadmin: updateKvConfig -n $nameserver -s $topic -k k -v v
    - getValue
    - mqadmin: deleteKvConfig -n $nameserver -s $topic -k k
    - getValue
  updateOrderConf:
    shows: The order of a topic is configured.
    given: [topic]
    steps:
    - mqadmin: updateOrderConf -n $nameserver -t $topic -m put -v $broker:4
    - mqadmin: updateOrderConf -n $nameserver -t $topic -m get
    - mqadmin: updateOrderConf -n $nameserver -t $topic -m delete
  sendMessage:
    shows: A message is sent.
    given: [topic]
    steps:
    - mqadmin: sendMessage -n $nameserver -t $topic -p hello -b $broker -i 0
      about: $broker
  allocateMQ:
    shows: The queues of a topic are shared among clients.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - mqadmin: allocateMQ -n $nameserver -t $topic -i 10.0.0.1,10.0.0.2
  unknown-topic:
    shows: The route of an unknown topic is an error.
    steps:
    - mqadmin: topicRoute -n $nameserver -t $topic
      about: "CODE:"
  queryMsgById:
    shows: The message with an id is printed.
    given: [topic]
    steps:
    - send: {properties: {TAGS: a, KEYS: k}}
      as: sent
    - mqadmin: queryMsgById -n $nameserver -t $topic -i $sent.fields.msgId
      about: ":"
      ignore: ["line.*\\.0[2-9]", "line.*\\.[1-9].*"]
  queryMsgByUniqueKey:
    shows: The message with the id of its producer is printed.
    given: [topic]
    steps:
    - send: {properties: {UNIQ_KEY: "$uniq-A", TAGS: a}}
    - queryMessage: {key: "$uniq-A", _UNIQUE_KEY_QUERY: "true"}
      until: {code: "0"}
    - mqadmin: queryMsgByUniqueKey -n $nameserver -t $topic -i $uniq-A
      about: "Tags:"
  consumeMessage:
    shows: Messages are read from an offset on.
    given: [topic, {send: {body: one}}, {send: {body: two}}]
    steps:
    - mqadmin: consumeMessage -n $nameserver -t $topic -b $broker -i 0 -o 1 -c 1
      about: "BODY"
      ignore: ["line.*\\.05"]
  getBrokerConfig:
    shows: The settings of a broker are printed.
    steps:
    - mqadmin: getBrokerConfig -n $nameserver -b $address
      about: maxMessageSize
  producer:
    shows: All producers of a broker are printed.
    given: [producerHeartbeat]
    steps:
    - mqadmin: producer -b $address
      about: $group
      ignore: ["line.*\\.0[2-9]", "line.*\\.[1-9].*"]
  cleaning:
    shows: "`@value` succeeds, and keeps what has not expired."
    each: [cleanExpiredCQ, cleanUnusedTopic, deleteExpiredCommitLog]
    given: [topic, group, send]
    steps:
    - mqadmin: "@value -n $nameserver -b $address"
    - pull
