title: Output of mqadmin
demands: |
  Operators and scripts read what Apache's `mqadmin` prints. It is made of the broker's answers, so a broker that answers alike makes the tool print alike. The tool here is that of 5.5.0.
cases:
  topicRoute:
    shows: The route of a topic is printed.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - mqadmin: topicRoute -n $nameserver -t $topic
    expect: [{code: 0, prints: '"readQueueNums":2'}]
  topicRoute-list:
    shows: The route of a topic is printed as a list.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - mqadmin: topicRoute -n $nameserver -t $topic -l
    expect: [{code: 0, prints: '$cluster $broker {0=$address} 2 2 6'}]
  topicStatus:
    shows: The queues of a topic are printed with their offsets.
    given: [{topic: {read: 2, write: 2}}, send]
    steps:
    - mqadmin: topicStatus -n $nameserver -t $topic
      about: $broker
    expect: [{code: 0, prints: $broker 0 0 1 <day> <text> $broker 1 0 0}]
  topicList:
    shows: The names of all topics are printed.
    given: [topic]
    steps:
    - mqadmin: topicList -n $nameserver
      about: $topic
    expect: [{code: 0, prints: $topic}]
  topicClusterList:
    shows: The clusters of a topic are printed.
    given: [topic]
    steps:
    - mqadmin: topicClusterList -n $nameserver -t $topic
    expect: [{code: 0, prints: $cluster}]
  clusterList:
    shows: A cluster is printed with its brokers.
    steps:
    - mqadmin: clusterList -n $nameserver -c $cluster
      about: $broker
      until: {"line[00].00": $cluster}
      ignore: ["line.*\\.(0[3-9]|[1-9].)"]
    expect: [{code: 0, prints: $cluster $broker 0}]
  updateTopic:
    shows: A topic is created in a cluster.
    steps:
    - mqadmin: updateTopic -n $nameserver -c $cluster -t $topic -r 3 -w 2
    - showTopic
    expect: [{code: 0, prints: create topic to $address success}, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 6}]
  updateTopic-broker:
    shows: A topic is created on a broker.
    steps:
    - mqadmin: updateTopic -n $nameserver -b $address -t $topic -r 3 -w 2 -p 4
    - showTopic
    expect: [{code: 0, prints: create topic to $address success}, {code: 0, readQueueNums: 3, writeQueueNums: 2, perm: 4}]
  updateTopicPerm:
    shows: The permission of a topic is changed.
    given: [topic]
    steps:
    - mqadmin: updateTopicPerm -n $nameserver -b $address -t $topic -p 4
    - showTopic
    expect: [{code: 0, prints: update topic perm from 6 to 4 in $address success}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 4}]
  deleteTopic:
    shows: A topic is deleted.
    given: [topic]
    steps:
    - mqadmin: deleteTopic -n $nameserver -c $cluster -t $topic
    - showTopic
    expect: [{code: 0, prints: 'delete topic [$topic] from cluster [$cluster] success'}, 17]
  updateSubGroup:
    shows: A group is created.
    steps:
    - mqadmin: updateSubGroup -n $nameserver -c $cluster -g $group -r 3 -q 2
    - showGroup
    expect: [{code: 0, prints: create subscription group to $address success}, {code: 0, consumeEnable: true, retryMaxTimes: 3, retryQueueNums: 2}]
  deleteSubGroup:
    shows: A group is deleted.
    given: [group]
    steps:
    - mqadmin: deleteSubGroup -n $nameserver -b $address -g $group
    expect: [{code: 0, prints: 'delete subscription group [$group] from broker [$address] success'}]
  consumerProgress:
    shows: The lag of a group is printed.
    given: [topic, group, send, send, {commit: {}}]
    steps:
    - mqadmin: consumerProgress -n $nameserver -g $group -t $topic
      about: $topic
      ignore: ["line.*\\.(0[6-9]|[1-9].)"]
    expect: [{code: 0, prints: $topic $broker 0 2 1 1}]
  consumerConnection:
    shows: The clients of a group are printed.
    given: [topic, group, heartbeat]
    steps:
    - mqadmin: consumerConnection -n $nameserver -g $group
      about: $topic
    expect: [{code: 0, prints: $topic *}]
  consumerConnection-none:
    shows: No connection is printed for a group without clients.
    given: [group]
    steps:
    - mqadmin: consumerConnection -n $nameserver -g $group
      about: ClientId
    expect: [{code: 0, prints: ''}]
  producerConnection:
    shows: The clients of a group of producers are printed.
    given: [topic, producerHeartbeat]
    steps:
    - mqadmin: producerConnection -n $nameserver -g $group -t $topic
      about: $client
    expect: [{code: 0, prints: 0001 $client <address> JAVA V5_3_2}]
  queryMsgByKey:
    shows: Messages with a key are printed.
    given: [topic]
    steps:
    - send: {properties: {KEYS: k}}
    - queryMessage: {key: k}
      until: {code: "0"}
    - mqadmin: queryMsgByKey -n $nameserver -t $topic -k k
    expect: [0, {code: 0, messages: 1, KEYS: k}, {code: 0, prints: $uniq0000 0 0}]
  queryMsgByOffset:
    shows: The message at an offset is printed.
    given: [topic, {send: {properties: {TAGS: a, KEYS: k}}}]
    steps:
    - mqadmin: queryMsgByOffset -n $nameserver -t $topic -b $broker -i 0 -o 0
      about: ":"
      ignore: ["line.*\\.0[2-9]", "line.*\\.[1-9].*"]
    expect: [{code: 0, prints: 'Tags: [a]'}]
  printMsg:
    shows: The messages of a topic are printed.
    given: [topic, send]
    steps:
    - mqadmin: printMsg -n $nameserver -t $topic -d true
      about: "BODY:"
      ignore: ["line.*\\.05"] # the stored size, which grows with the name of the cluster
    expect: [{code: 0, prints: 'BODY: message'}]
  queryCq:
    shows: The entries of a consume queue are printed.
    given: [topic, {send: {properties: {TAGS: a}}}]
    steps:
    - mqadmin: queryCq -n $nameserver -t $topic -q 0 -i 0 -c 1 -b $address
      about: tagsCode
      ignore: ["line.*\\.0[01]"] # position and size
    expect: [{code: 0, prints: tagsCode=97}]
  cloneGroupOffset:
    shows: The offsets of a group are copied.
    given: [topic, group, {group: {body: {groupName: $group-2}}}, send, {commit: {}}, heartbeat, {route: {topic: $retry}, until: {code: "0"}}]
    steps:
    - mqadmin: cloneGroupOffset -n $nameserver -s $group -d $group-2 -t $topic
    - offset: {consumerGroup: $group-2}
    expect: [{code: 0, prints: clone group offset success}, {code: 0, offset: 1}]
  resetOffsetByTime:
    shows: The offsets of a group are reset.
    given: [topic, group, send, send, {commit: {offset: 2}}]
    steps:
    - mqadmin: resetOffsetByTime -n $nameserver -g $group -t $topic -s 0
      about: $broker
    - offset
    expect: [{code: 0, prints: $broker 0 0}, {code: 0, offset: 0}]
  skipAccumulatedMessage:
    shows: A group skips what it has not consumed.
    given: [topic, group, send, send, {commit: {}}]
    steps:
    - mqadmin: skipAccumulatedMessage -n $nameserver -g $group -t $topic
      about: $broker
    - offset
    expect: [{code: 0, prints: $broker 0 2}, {code: 0, offset: 2}]
  brokerStatus:
    shows: The state of a broker is printed under these names.
    steps:
    - mqadmin: brokerStatus -n $nameserver -b $address
      about: msgPutTotalTodayNow
    expect: [{code: 0, prints: 'msgPutTotalTodayNow : <number>'}]
  kvConfig:
    shows: A value is put and deleted.
    steps:
    - mqadmin: updateKvConfig -n $nameserver -s $topic -k k -v v
    - getValue
    - mqadmin: deleteKvConfig -n $nameserver -s $topic -k k
    - getValue
    expect: [{code: 0, prints: create or update kv config to namespace success}, {code: 0, value: v}, {code: 0, prints: delete kv config from namespace success}, 22]
  updateOrderConf:
    shows: The order of a topic is configured.
    given: [topic]
    steps:
    - mqadmin: updateOrderConf -n $nameserver -t $topic -m put -v $broker:4
    - mqadmin: updateOrderConf -n $nameserver -t $topic -m get
    - mqadmin: updateOrderConf -n $nameserver -t $topic -m delete
    expect: [{code: 0, prints: update orderConf success}, {code: 0, prints: get orderConf success}, {code: 0, prints: delete orderConf success}]
  sendMessage:
    shows: A message is sent.
    given: [topic]
    steps:
    - mqadmin: sendMessage -n $nameserver -t $topic -p hello -b $broker -i 0
      about: $broker
    expect: [{code: 0, prints: $broker 0 SEND_OK <id>}]
  allocateMQ:
    shows: The queues of a topic are shared among clients.
    given: [{topic: {read: 2, write: 2}}]
    steps:
    - mqadmin: allocateMQ -n $nameserver -t $topic -i 10.0.0.1,10.0.0.2
    expect: [{code: 0, prints: <text>}]
  unknown-topic:
    shows: No route is printed for an unknown topic.
    steps:
    - mqadmin: topicRoute -n $nameserver -t $topic
      about: brokerName
    expect: [{code: 0, prints: ''}]
  queryMsgById:
    shows: The message with an id is printed.
    given: [topic]
    steps:
    - send: {properties: {TAGS: a, KEYS: k}}
      as: sent
    - mqadmin: queryMsgById -n $nameserver -t $topic -i $sent.fields.msgId
      about: ":"
      ignore: ["line.*\\.0[2-9]", "line.*\\.[1-9].*"]
    expect: [0, {code: 0, prints: 'Tags: [a]'}]
  queryMsgByUniqueKey:
    shows: The message with the id of its producer is printed.
    given: [topic]
    steps:
    - send: {properties: {UNIQ_KEY: "$uniq-A", TAGS: a}}
    - queryMessage: {key: "$uniq-A", _UNIQUE_KEY_QUERY: "true"}
      until: {code: "0"}
    - mqadmin: queryMsgByUniqueKey -n $nameserver -t $topic -i $uniq-A
      about: "Tags:"
    expect: [0, {code: 0, messages: 1, TAGS: a}, {code: 0, prints: 'Tags: [a]'}]
  consumeMessage:
    shows: Messages are read from an offset on.
    given: [topic, {send: {body: one}}, {send: {body: two}}]
    steps:
    - mqadmin: consumeMessage -n $nameserver -t $topic -b $broker -i 0 -o 1 -c 1
      about: "BODY"
      ignore: ["line.*\\.05"]
    expect: [{code: 0, prints: 'BODY: two'}]
  getBrokerConfig:
    shows: The settings of a broker are printed.
    steps:
    - mqadmin: getBrokerConfig -n $nameserver -b $address
      about: maxMessageSize
    expect: [{code: 0, prints: maxMessageSize = 262144}]
  producer:
    shows: All producers of a broker are printed.
    given: [producerHeartbeat]
    steps:
    - mqadmin: producer -b $address
      about: $group
      ignore: ["line.*\\.0[2-9]", "line.*\\.[1-9].*"]
    expect: [{code: 0, prints: producer group}]
  cleaning:
    shows: "`@value` succeeds, and keeps what has not expired."
    each: [cleanExpiredCQ, cleanUnusedTopic, deleteExpiredCommitLog]
    given: [topic, group, send]
    steps:
    - mqadmin: "@value -n $nameserver -b $address"
    - pull
    expect: [{code: 0, prints: success}, {code: 0, messages: 1}]
