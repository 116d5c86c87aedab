# Requests with which cases are written. fields: names and default values, as they stand in the
# protocol; names: readable names of short fields; answer: kind of the answer's body.
# Source: RequestCode and the request headers of Apache RocketMQ 5.

# Messages
send:
  code: 310
  fields:
    a: producer
    b: $topic
    c: TBW102
    d: 4
    e: 0
    f: 0
    g: $born
    h: 0
    i: {UNIQ_KEY: $unique, WAIT: "true"}
    j: 0
    k: false
    m: false
  names: {producer: a, topic: b, pattern: c, patternQueues: d, queue: e, sysFlag: f, born: g, flag: h, properties: i, again: j, unit: k, most: l, batch: m}
  body: message
sendLong:
  code: 10
  fields:
    producerGroup: producer
    topic: $topic
    defaultTopic: TBW102
    defaultTopicQueueNums: 4
    queueId: 0
    sysFlag: 0
    bornTimestamp: $born
    flag: 0
    properties: {UNIQ_KEY: $unique}
    reconsumeTimes: 0
    unitMode: false
    batch: false
  names: {queue: queueId}
  body: message
sendBatch:
  code: 320
  fields: {a: producer, b: $topic, c: TBW102, d: 4, e: 0, f: 0, g: $born, h: 0, i: {WAIT: "true"}, j: 0, k: false, m: true}
  names: {topic: b, queue: e, properties: i, batch: m}
  body: {batch: [{body: one, properties: {TAGS: a}}, {body: two, properties: {TAGS: b}}, {body: three}]}
sendBack:
  code: 36
  fields: {group: $group, offset: 0, delayLevel: 1, originTopic: $topic, originMsgId: $unique, unitMode: false, maxReconsumeTimes: 16}
pull:
  code: 11
  fields:
    consumerGroup: $group
    topic: $topic
    queueId: 0
    queueOffset: 0
    maxMsgNums: 32
    sysFlag: 4
    commitOffset: 0
    suspendTimeoutMillis: 0
    subscription: "*"
    subVersion: 0
    expressionType: TAG
  names: {queue: queueId, offset: queueOffset, most: maxMsgNums}
  answer: messages
pullLite:
  code: 361
  fields: {consumerGroup: $group, topic: $topic, queueId: 0, queueOffset: 0, maxMsgNums: 32, sysFlag: 12, commitOffset: 0, suspendTimeoutMillis: 0, subscription: "*", subVersion: 0, expressionType: TAG}
  names: {queue: queueId, offset: queueOffset, most: maxMsgNums}
  answer: messages
viewMessage:
  code: 33
  fields: {offset: 0}
  answer: messages
queryMessage:
  code: 12
  fields: {topic: $topic, key: k, maxNum: 32, beginTimestamp: 0, endTimestamp: $now+3600000}
  answer: messages
endTransaction:
  code: 37
  fields: {producerGroup: producer, topic: $topic, tranStateTableOffset: 0, commitLogOffset: 0, commitOrRollback: 8, fromTransactionCheck: false, msgId: x, transactionId: x}
  names: {decision: commitOrRollback}
recall:
  code: 370
  fields: {producerGroup: producer, topic: $topic, recallHandle: x}
reply:
  code: 325
  fields: {a: producer, b: $topic, c: TBW102, d: 4, e: 0, f: 0, g: $born, h: 0, i: {}, j: 0, k: false, m: false}
  names: {producer: a, topic: b, queue: e, born: g, properties: i}
  body: reply

# Pop
# A broker drops a pop that reaches it half a second after its time; a busy machine may be as late.
pop:
  code: 200050
  fields: {consumerGroup: $group, topic: $topic, queueId: -1, maxMsgNums: 32, invisibleTime: 30000, pollTime: 0, bornTime: $now+10000, initMode: 0, expType: TAG, exp: "*", order: false}
  names: {queue: queueId, most: maxMsgNums}
  answer: messages
ack:
  code: 200051
  fields: {consumerGroup: $group, topic: $topic, queueId: 0, extraInfo: x, offset: 0}
  names: {queue: queueId}
ackSeveral: {code: 200151}
changeInvisible:
  code: 200053
  fields: {consumerGroup: $group, topic: $topic, queueId: 0, extraInfo: x, offset: 0, invisibleTime: 30000}
  names: {queue: queueId}

# Offsets
offset:
  code: 14
  fields: {consumerGroup: $group, topic: $topic, queueId: 0}
  names: {queue: queueId}
commit:
  code: 15
  fields: {consumerGroup: $group, topic: $topic, queueId: 0, commitOffset: 1}
  names: {queue: queueId, offset: commitOffset}
maxOffset:
  code: 30
  fields: {topic: $topic, queueId: 0}
  names: {queue: queueId}
minOffset:
  code: 31
  fields: {topic: $topic, queueId: 0}
  names: {queue: queueId}
searchOffset:
  code: 29
  fields: {topic: $topic, queueId: 0, timestamp: 0}
  names: {queue: queueId}
earliest:
  code: 32
  fields: {topic: $topic, queueId: 0}
  names: {queue: queueId}
allOffsets: {code: 43}
reset:
  code: 222
  fields: {topic: $topic, group: $group, timestamp: 0, isForce: true}
cloneOffsets:
  code: 314
  fields: {srcGroup: $group, destGroup: $group-2, topic: $topic, offline: false}
consumeStats:
  code: 208
  fields: {consumerGroup: $group, topic: $topic}
timeSpan:
  code: 303
  fields: {topic: $topic, group: $group}
correction:
  code: 308
  fields: {filterGroups: "", compareGroup: $group, topic: $topic}

# Topics and groups
topic:
  code: 17
  fields: {topic: $topic, defaultTopic: TBW102, readQueueNums: 1, writeQueueNums: 1, perm: 6, topicFilterType: SINGLE_TAG, topicSysFlag: 0, order: false}
  names: {name: topic, read: readQueueNums, write: writeQueueNums}
topicList:
  code: 18
  body: {topicConfigList: [{topicName: $topic, readQueueNums: 1, writeQueueNums: 1, perm: 6}]}
showTopic:
  code: 351
  fields: {topic: $topic}
deleteTopic:
  code: 215
  fields: {topic: $topic}
topicStats:
  code: 202
  fields: {topic: $topic}
statistics:
  code: 315
  fields: {statsName: TOPIC_PUT_NUMS, statsKey: $topic}
allTopics: {code: 21}
systemTopics: {code: 305}
group:
  code: 200
  body: {groupName: $group}
groupList:
  code: 225
  body: {groupConfigList: [{groupName: $group}]}
showGroup:
  code: 352
  fields: {group: $group}
deleteGroup:
  code: 207
  fields: {groupName: $group, cleanOffset: true}
allGroups: {code: 201}
groupsOfTopic:
  code: 300
  fields: {topic: $topic}
topicsOfGroup:
  code: 343
  fields: {group: $group}
subscription:
  code: 345
  fields: {group: $group, topic: $topic}

# The broker and its store
brokerSettings: {code: 26, answer: text}
brokerState: {code: 28}
allConsumeStats:
  code: 317
  fields: {isOrder: false}
queueEntries:
  code: 321
  fields: {topic: $topic, queueId: 0, index: 0, count: 1}
cleanQueues: {code: 306}
cleanTopics: {code: 316}
cleanLog: {code: 329}

# Clients
heartbeat:
  code: 34
  body:
    clientID: $client
    consumerDataSet:
    - groupName: $group
      consumeType: CONSUME_PASSIVELY
      messageModel: CLUSTERING
      consumeFromWhere: CONSUME_FROM_LAST_OFFSET
      unitMode: false
      subscriptionDataSet:
      - {topic: $topic, subString: "*", subVersion: 1, expressionType: TAG, classFilterMode: false, tagsSet: [], codeSet: []}
    producerDataSet: []
producerHeartbeat:
  code: 34
  body: {clientID: $client, consumerDataSet: [], producerDataSet: [{groupName: $group}]}
unregister:
  code: 35
  fields: {clientID: $client, consumerGroup: $group}
members:
  code: 38
  fields: {consumerGroup: $group}
lock:
  code: 41
  body: {consumerGroup: $group, clientId: $client, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}
lockByOther:
  code: 41
  body: {consumerGroup: $group, clientId: other, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}
unlock:
  code: 42
  body: {consumerGroup: $group, clientId: $client, mqSet: [{topic: $topic, brokerName: $broker, queueId: 0}]}
consumers:
  code: 203
  fields: {consumerGroup: $group}
producers:
  code: 204
  fields: {producerGroup: $group}
checkClient:
  code: 46
  body: {clientId: $client, group: $group, namespace: "", subscriptionData: {topic: $topic, subString: "*", expressionType: TAG}}
runningInfo:
  code: 307
  fields: {consumerGroup: $group, clientId: $client, jstackEnable: false}
consumeDirectly:
  code: 309
  fields: {consumerGroup: $group, clientId: $client, msgId: x, brokerName: $broker}
consumerStatus:
  code: 223
  fields: {topic: $topic, group: $group}
assignment:
  code: 400
  body: {clientId: $client, consumerGroup: $group, messageModel: CLUSTERING, strategyName: AVG, topic: $topic}
requestMode:
  code: 401
  body: {consumerGroup: $group, topic: $topic, mode: POP, popShareQueueNum: 0}

# NameServer
route:
  code: 105
  to: nameserver
  fields: {topic: $topic, acceptStandardJsonOnly: true}
clusterInfo: {code: 106, to: nameserver}
topicNames: {code: 206, to: nameserver}
clusterTopics:
  code: 224
  to: nameserver
  fields: {cluster: $cluster}
namesrvSystemTopics: {code: 304, to: nameserver}
putValue:
  code: 100
  to: nameserver
  fields: {namespace: $topic, key: k, value: v}
getValue:
  code: 101
  to: nameserver
  fields: {namespace: $topic, key: k}
deleteValue:
  code: 102
  to: nameserver
  fields: {namespace: $topic, key: k}
listValues:
  code: 219
  to: nameserver
  fields: {namespace: $topic}
forgetTopic:
  code: 216
  to: nameserver
  fields: {topic: $topic}
wipeWrites:
  code: 205
  to: nameserver
  fields: {brokerName: $broker}
allowWrites:
  code: 327
  to: nameserver
  fields: {brokerName: $broker}
members901:
  code: 901
  to: nameserver
  fields: {clusterName: $cluster, brokerName: $broker}
registerBroker:
  code: 103
  to: nameserver
  answer: none # the order of topics, if somebody has ever configured one
  fields: {brokerName: $group, brokerAddr: "10.0.0.1:10911", clusterName: $topic, haServerAddr: "10.0.0.1:10912", brokerId: 0, compressed: false, bodyCrc32: 0}
registerTopics:
  code: 103
  to: nameserver
  answer: none
  fields: {brokerName: $group, brokerAddr: "10.0.0.1:10911", clusterName: $topic, haServerAddr: "10.0.0.1:10912", brokerId: 0, compressed: false, bodyCrc32: 0}
  body: {topicConfigSerializeWrapper: {topicConfigTable: {"$topic": {topicName: $topic, readQueueNums: 3, writeQueueNums: 2, perm: 6}, "$topic-2": {topicName: $topic-2, readQueueNums: 1, writeQueueNums: 1, perm: 4}}, dataVersion: {timestamp: 1, counter: 1, stateVersion: 0}}, filterServerList: []}
registerTopic:
  code: 217
  to: nameserver
  fields: {topic: $topic}
  body: {queueDatas: [{brokerName: $group, readQueueNums: 5, writeQueueNums: 5, perm: 6, topicSysFlag: 0}]}
brokerHeartbeat:
  code: 904
  to: nameserver
  fields: {brokerName: $group, brokerAddr: "10.0.0.1:10911", clusterName: $topic}
dataVersion:
  code: 322
  to: nameserver
  fields: {brokerName: $group, brokerAddr: "10.0.0.1:10911", clusterName: $topic, brokerId: 0}
  body: {timestamp: 1, counter: 1, stateVersion: 0}
unregisterBroker:
  code: 104
  to: nameserver
  fields: {brokerName: $group, brokerAddr: "10.0.0.1:10911", clusterName: $topic, brokerId: 0}
namesrvSettings: {code: 319, to: nameserver, answer: none}
setNamesrv: {code: 318, to: nameserver, body: ""}

# Anything else: code, fields and body are given in the case.
ask: {code: 0}
askNameserver: {code: 0, to: nameserver}
