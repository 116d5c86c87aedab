# The words of docs/protocol/requests.md. Its answer codes and exchanges come from the recordings.
# Source: RequestCode, ResponseCode and the headers of Apache RocketMQ 5.5.1.
codes:
  0: success
  1: system error; also a missing field or an unreadable body
  2: the server is busy
  3: request not supported
  10: stored, but the disk did not confirm in time
  11: stored, but no slave is available
  12: stored, but no slave confirmed in time
  13: illegal message
  14: service not available, for example on a slave or with a full disk
  16: no permission
  17: no such topic
  19: no message yet
  20: ask again at once
  21: the offset has moved
  22: not found
  23: the subscription cannot be read
  24: no subscription
  25: the broker has an older subscription
  26: no such group
  29: invalid parameter
  206: no consumer is online
  208: no such message
  209: too many pops wait
  210: nothing came in time
  215: flow control
  501: not the leader of this queue
  604: illegal operation
  1500: the server is shutting down; connect again

# Fields that mean the same in most requests, as "TYPE MEANING". A request may have meanings of its own.
meanings:
  topic: string the topic
  queueId: int32 the queue
  consumerGroup: string the consumer group
  group: string the consumer group
  producerGroup: string the producer group
  clientId: string the `clientID` of the client's heartbeat
  brokerName: string the name of the broker
  brokerAddr: string the broker's `HOST:PORT`
  brokerId: int64 0 for a master
  clusterName: string the name of the cluster
  haServerAddr: string the `HOST:PORT` for replication
  namespace: string the namespace
  key: string the key
  value: string the value
  offset: int64 the offset
  timestamp: int64 the time
  defaultTopic: string the pattern from which a send creates an unknown topic, `TBW102`
  defaultTopicQueueNums: int32 the number of queues of such a topic; at most that of the pattern
  sysFlag: int32 the [system flag](messages.md#the-system-flag); 0 for a plain message
  bornTimestamp: int64 the present time at the producer
  flag: int32 any number of the application
  properties: string the [properties](messages.md#properties)
  reconsumeTimes: int32 the number of retries so far; 0 for a new message
  maxReconsumeTimes: int32 the maximum number of retries; by default the group's `retryMaxTimes`, 16
  unitMode: boolean send false
  batch: boolean whether the body is a [batch](messages.md#a-batch)
  msgId: string the [id of the stored copy](messages.md#the-two-ids)
  queueOffset: int64 the offset of the message; of the first if there are several. For a delayed or half message, it belongs to an internal queue.
  transactionId: string the `UNIQ_KEY` of the message
  recallHandle: string the handle by which request 370 cancels a timer
  MSG_REGION: string the broker's region
  TRACE_ON: boolean whether clients may trace messages
  topicSysFlag: int32 flags for deployments in units; otherwise 0
  groupSysFlag: int32 flags of the group's settings; usually 0
  commitOffset: int64 the offset of the next message to process
  maxMsgNums: int32 the maximum number of messages, up to 32
  commitLogOffset: int64 the position of the half message
  tranStateTableOffset: int64 the offset of the half message in the broker's internal queue
  extraInfo: string the [receipt](sequences.md#the-receipt)
  invisibleTime: int64 the duration for which messages are hidden
  popTime: int64 the time from which `invisibleTime` counts
  reviveQid: int32 an internal queue, which the receipt names

# By code. fields, answer: names, with ? for an optional field. like: the request that has the same
# fields. example: the case whose exchange is shown; by default the first in which it succeeds.
requests:
  10:
    name: SEND_MESSAGE
    does: "[Stores a message](sequences.md#sending). The body is that of the message. Request 310 is the same with shorter names."
    fields: producerGroup? topic defaultTopic? defaultTopicQueueNums? queueId sysFlag bornTimestamp flag properties? reconsumeTimes? unitMode? maxReconsumeTimes? batch?
    answer: &sent msgId queueId queueOffset transactionId? recallHandle? MSG_REGION TRACE_ON
  11:
    name: PULL_MESSAGE
    does: "[Reads a queue](sequences.md#pulling). The answer's body has [stored messages](messages.md#a-stored-message)."
    fields: consumerGroup topic queueId queueOffset maxMsgNums sysFlag commitOffset? suspendTimeoutMillis? subscription? expressionType? subVersion? maxMsgBytes?
    answer: nextBeginOffset minOffset maxOffset suggestWhichBrokerId topicSysFlag groupSysFlag forbiddenType?
    meanings:
      queueOffset: int64 the first offset to read
      sysFlag: int32 a sum of 1 (commit), 2 (wait) and 4 (the request has a subscription)
      commitOffset: int64 the offset to commit; needed with `sysFlag & 1`
      suspendTimeoutMillis: int64 the longest wait; needed with `sysFlag & 2`
      subscription: &expression string tags or a condition; by default `*`, all messages
      expressionType: &type string `TAG`, the default, or `SQL92`
      subVersion: int64 the version of the subscription; needed without `sysFlag & 4`, and with `SQL92`
      maxMsgBytes: int32 has no effect
      nextBeginOffset: int64 the `queueOffset` for the next pull
      minOffset: int64 the oldest offset of the queue
      maxOffset: int64 the offset that the next new message will get
      suggestWhichBrokerId: int64 the broker to pull from next; 0 is the master
      forbiddenType: int32 with code 16, what is closed; 1 broker, 2 group, 3 topic, 4 broadcasting
  12:
    name: QUERY_MESSAGE
    does: Finds messages by a key. The answer's body has stored messages, also those whose key only has the same hash code.
    fields: topic key maxNum beginTimestamp endTimestamp _UNIQUE_KEY_QUERY?
    answer: indexLastUpdateTimestamp indexLastUpdatePhyoffset
    meanings:
      key: string one of the `KEYS`, or the `UNIQ_KEY`
      maxNum: int32 the maximum number of messages
      beginTimestamp: int64 the earliest time of storage
      endTimestamp: int64 the latest time of storage
      _UNIQUE_KEY_QUERY: boolean whether the key is a `UNIQ_KEY`
      indexLastUpdateTimestamp: int64 the time of the newest message in the index
      indexLastUpdatePhyoffset: int64 the position of that message
  14:
    name: QUERY_CONSUMER_OFFSET
    does: Returns [the offset of a group](sequences.md#offsets).
    fields: consumerGroup topic queueId setZeroIfNotFound?
    answer: offset
    meanings:
      setZeroIfNotFound: boolean false asks for code 22 if the group has never committed
  15:
    name: UPDATE_CONSUMER_OFFSET
    does: Commits [the offset of a group](sequences.md#offsets). The group and the topic must exist.
    fields: consumerGroup topic queueId commitOffset
  17:
    name: UPDATE_AND_CREATE_TOPIC
    does: Creates or changes a topic on this broker.
    fields: topic readQueueNums writeQueueNums perm topicFilterType defaultTopic? topicSysFlag? order? attributes?
    example: topics/route-at-once
    meanings:
      readQueueNums: int32 the number of queues for consumers
      writeQueueNums: int32 the number of queues for producers
      perm: int32 a sum of 4 (read), 2 (write) and 1 (pattern for new topics); usually 6
      topicFilterType: string send `SINGLE_TAG`
      defaultTopic: string has no effect
      order: boolean whether the topic is marked as ordered
      attributes: string changes, separated by commas; `+message.type=FIFO` sets an attribute, and `-message.type` removes it
  18:
    name: UPDATE_AND_CREATE_TOPIC_LIST
    does: Creates or changes several topics.
  21:
    name: GET_ALL_TOPIC_CONFIG
    does: Returns the settings of all topics.
    answer: totalTopicNum
    meanings:
      totalTopicNum: int32 the number of topics
  26:
    name: GET_BROKER_CONFIG
    does: Returns the broker's settings. The answer's body has lines `NAME=VALUE`.
  28:
    name: GET_BROKER_RUNTIME_INFO
    does: Returns the broker's state and counters, as strings in the object `table`.
  29:
    name: SEARCH_OFFSET_BY_TIMESTAMP
    does: Returns the first offset that was stored at or after a time, or else the end of the queue.
    fields: topic queueId timestamp boundaryType?
    answer: offset
    meanings:
      boundaryType: string `upper` asks for the last offset at or before the time
  30:
    name: GET_MAX_OFFSET
    does: Returns the offset that the next message of a queue will get; 0 for an unknown queue.
    fields: topic queueId
    answer: offset
    example: sending/same-twice
  31:
    name: GET_MIN_OFFSET
    does: Returns the oldest offset of a queue that has not expired. It has the fields of [request 30](#request-30).
    like: 30
  32:
    name: GET_EARLIEST_MSG_STORETIME
    does: Returns the time of a queue's oldest message; -1 if there is none.
    fields: topic queueId
    answer: timestamp
  33:
    name: VIEW_MESSAGE_BY_ID
    does: Returns the stored message at a position.
    fields: offset
    meanings:
      offset: &position int64 the message's position (`commitLogOffset`), not its offset in the queue
  34:
    name: HEART_BEAT
    does: Makes this connection a member of [the groups in the body](sequences.md#consumer-groups).
    answer: IS_SUPPORT_HEART_BEAT_V2 IS_SUB_CHANGE
    example: clients/heartbeat
    meanings:
      IS_SUPPORT_HEART_BEAT_V2: boolean offers shortened heartbeats; a client may ignore it
      IS_SUB_CHANGE: boolean true asks for a full heartbeat next time
  35:
    name: UNREGISTER_CLIENT
    does: Removes this connection from a group.
    fields: clientID? consumerGroup? producerGroup?
    meanings:
      clientID: string as in the heartbeat
  36:
    name: CONSUMER_SEND_MSG_BACK
    does: Gives a pulled message back for a [retry](sequences.md#retries).
    fields: group offset delayLevel maxReconsumeTimes? originTopic? originMsgId? unitMode?
    meanings:
      offset: *position
      delayLevel: int32 a delay level; 0 lets the broker choose; -1 makes a dead letter
      originTopic: string the message's topic, for tracing
      originMsgId: string the message's `UNIQ_KEY`, for tracing
  37:
    name: END_TRANSACTION
    does: Commits or rolls back a [transaction](sequences.md#transactions).
    fields: producerGroup tranStateTableOffset commitLogOffset commitOrRollback fromTransactionCheck? msgId? transactionId? topic?
    meanings:
      commitOrRollback: int32 8 commits, 12 rolls back, 0 leaves it open
      fromTransactionCheck: boolean whether request 39 has asked for it
      msgId: &unique string the `UNIQ_KEY` of the message
  38:
    name: GET_CONSUMER_LIST_BY_GROUP
    does: Returns the client ids of a group's members; code 1 if there are none.
    fields: consumerGroup
  39:
    name: CHECK_TRANSACTION_STATE
    does: Asks a producer to end a [transaction](sequences.md#transactions), one-way. The body is the half message as a stored message, with its real topic.
    fields: tranStateTableOffset commitLogOffset msgId transactionId offsetMsgId topic bname
    example: transactions/asked
    meanings:
      msgId: *unique
      offsetMsgId: string the id of the stored copy
      topic: string the broker's internal topic for half messages
      bname: string the name of the broker
  40:
    name: NOTIFY_CONSUMER_IDS_CHANGED
    does: Tells a consumer that [its group](sequences.md#consumer-groups) has changed, one-way.
    fields: consumerGroup
  41:
    name: LOCK_BATCH_MQ
    does: Takes or renews [locks of queues](sequences.md#order). The client holds only the queues in the answer's `lockOKMQSet`.
  42:
    name: UNLOCK_BATCH_MQ
    does: Releases the client's locks of these queues.
  43:
    name: GET_ALL_CONSUMER_OFFSET
    does: Returns the offsets of all groups, by `TOPIC@GROUP` and queue.
  46:
    name: CHECK_CLIENT_CONFIG
    does: Checks whether the broker can read a subscription.
  100:
    name: PUT_KV_CONFIG
    does: Stores a value in this NameServer.
    fields: namespace key value?
  101:
    name: GET_KV_CONFIG
    does: Returns a value.
    fields: namespace key
    answer: value
  102:
    name: DELETE_KV_CONFIG
    does: Deletes a value.
    fields: namespace key
  103:
    name: REGISTER_BROKER
    does: Registers a broker and its topics. A broker sends it to every NameServer, every 30 s and after each change. Changed topics need another `dataVersion`. The registration ends with its connection.
    fields: clusterName brokerName brokerAddr brokerId haServerAddr compressed? bodyCrc32? heartbeatTimeoutMillis? enableActingMaster?
    answer: masterAddr? haServerAddr?
    example: nameserver/register-with-topic
    meanings:
      compressed: boolean false for a body in JSON
      bodyCrc32: int32 the CRC of the body, as in a message; 0 is not checked
      heartbeatTimeoutMillis: int64 the silence after which the broker is forgotten; by default 120 s
      enableActingMaster: boolean whether a slave may stand in for reads
      masterAddr: string for a slave, the `HOST:PORT` of its master
  104:
    name: UNREGISTER_BROKER
    does: Removes a broker from the routes.
    fields: clusterName brokerName brokerAddr brokerId
  105:
    name: GET_ROUTEINFO_BY_TOPIC
    does: Returns [the route of a topic](sequences.md#routing).
    fields: topic acceptStandardJsonOnly?
    meanings:
      acceptStandardJsonOnly: boolean asks for standard JSON even if `version` is below 401
  106:
    name: GET_BROKER_CLUSTER_INFO
    does: Returns all brokers, and the clusters that they belong to. The keys of `brokerAddrs` have [no quotes](frames.md#json-bodies).
  200:
    name: UPDATE_AND_CREATE_SUBSCRIPTIONGROUP
    does: |-
      Creates a consumer group, or replaces its settings: a setting that the body leaves out returns to its default. Request 352 shows all settings. These change the answers of a broker:

      | member of the body | default | meaning |
      |---|---|---|
      | `groupName` | | the name; required |
      | `consumeEnable` | `true` | `false` refuses pulls and pops with 16 |
      | `consumeBroadcastEnable` | `true` | `false` refuses the pulls of broadcasting members with 16 |
      | `retryQueueNums` | `1` | the number of queues of its retry topic |
      | `retryMaxTimes` | `16` | the default for `maxReconsumeTimes` |
      | `notifyConsumerIdsChangedEnable` | `true` | `false` switches request 40 off |
      | `brokerId`, `whichBrokerWhenConsumeSlowly` | `0`, `1` | the `suggestWhichBrokerId` of pulls, if slaves serve reads |
    example: topics/group
  201:
    name: GET_ALL_SUBSCRIPTIONGROUP_CONFIG
    does: Returns the settings of all groups.
    answer: totalGroupNum
    meanings:
      totalGroupNum: int32 the number of groups
  202:
    name: GET_TOPIC_STATS_INFO
    does: Returns the offsets of a topic's queues.
    fields: topic
  203:
    name: GET_CONSUMER_CONNECTION_LIST
    does: Returns the connections and subscriptions of a consumer group.
    fields: consumerGroup
  204:
    name: GET_PRODUCER_CONNECTION_LIST
    does: Returns the connections of a producer group.
    fields: producerGroup
  205:
    name: WIPE_WRITE_PERM_OF_BROKER
    does: Removes the permission to write from a broker's routes.
    fields: brokerName
    answer: wipeTopicCount
    example: nameserver/wipe
    meanings:
      wipeTopicCount: int32 the number of topics
  206:
    name: GET_ALL_TOPIC_LIST_FROM_NAMESERVER
    does: Returns the names of all topics.
  207:
    name: DELETE_SUBSCRIPTIONGROUP
    does: Deletes a consumer group.
    fields: groupName cleanOffset?
    meanings:
      groupName: string the consumer group
      cleanOffset: boolean whether its offsets are deleted too
  208:
    name: GET_CONSUME_STATS
    does: Returns the progress of a group, in one topic or in all. Its lag is `brokerOffset` - `consumerOffset`.
    fields: consumerGroup topic?
  215:
    name: DELETE_TOPIC_IN_BROKER
    does: Deletes a topic with its messages and offsets. Send request 216 afterwards.
    fields: topic
  216:
    name: DELETE_TOPIC_IN_NAMESRV
    does: Deletes the route of a topic, in one cluster or in all.
    fields: topic clusterName?
  217:
    name: REGISTER_TOPIC_IN_NAMESRV
    does: Adds one topic to the routes of registered brokers.
    fields: topic
  219:
    name: GET_KVLIST_BY_NAMESPACE
    does: Returns all values of a namespace.
    fields: namespace
  220:
    name: RESET_CONSUMER_CLIENT_OFFSET
    does: Tells a consumer to go on at the offsets in the body, one-way. The keys of `offsetTable` are [objects](frames.md#json-bodies). 5.5.1 sends it only with `useServerSideResetOffset=false`.
    fields: topic group timestamp isForce
    meanings:
      isForce: &force boolean has no effect here
  221:
    name: GET_CONSUMER_STATUS_FROM_CLIENT
    does: Asks a consumer for its offsets. The body of its answer has `messageQueueTable`, a map from queues to offsets.
    fields: topic group
  222:
    name: INVOKE_BROKER_TO_RESET_OFFSET
    does: "[Resets the offsets](sequences.md#offsets) of a group, and returns them."
    fields: topic group timestamp isForce? queueId? offset?
    meanings:
      timestamp: int64 the time to go to; -1 for the end
      isForce: *force
      queueId: int32 only this queue
      offset: int64 with `queueId`, the offset to go to in place of a time
  223:
    name: INVOKE_BROKER_TO_GET_CONSUMER_STATUS
    does: Sends request 221 to the members of a group, and returns their offsets in `consumerTable`, by client id.
    fields: topic group
  224:
    name: GET_TOPICS_BY_CLUSTER
    does: Returns the names of a cluster's topics.
    fields: cluster
    meanings:
      cluster: string the name of the cluster
  225:
    name: UPDATE_AND_CREATE_SUBSCRIPTIONGROUP_LIST
    does: Creates or changes several consumer groups.
  300:
    name: QUERY_TOPIC_CONSUME_BY_WHO
    does: Returns the groups that consume a topic.
    fields: topic
  303:
    name: QUERY_CONSUME_TIME_SPAN
    does: Returns the times of each queue's first, last and last consumed message.
    fields: topic group
  304:
    name: GET_SYSTEM_TOPIC_LIST_FROM_NS
    does: Returns the names of clusters and brokers, which are system topics.
  305:
    name: GET_SYSTEM_TOPIC_LIST_FROM_BROKER
    does: Returns the names of the broker's system topics.
  306:
    name: CLEAN_EXPIRED_CONSUMEQUEUE
    does: Deletes the files of queues whose messages have all expired.
  307:
    name: GET_CONSUMER_RUNNING_INFO
    does: Asks for the state of a consumer. The broker passes the request on to that client, and returns its answer.
    fields: consumerGroup clientId jstackEnable?
    meanings:
      jstackEnable: boolean whether a thread dump is wanted
  308:
    name: QUERY_CORRECTION_OFFSET
    does: Returns for each queue the lowest offset of a topic's groups.
    fields: topic compareGroup filterGroups?
    meanings:
      compareGroup: string a group; where it is behind the lowest offset, the answer has the largest int64
      filterGroups: string groups that do not count, separated by commas
  309:
    name: CONSUME_MESSAGE_DIRECTLY
    does: Has a consumer process one message. The broker passes the request on to that client, with the stored message as its body, and returns its answer.
    fields: consumerGroup clientId msgId brokerName? groupSysFlag?
  310:
    name: SEND_MESSAGE_V2
    does: "[Stores a message](sequences.md#sending). The body is that of the message."
    fields: a? b c? d? e f g h i? j? k? l? m?
    answer: *sent
    meanings:
      a: string the producer group
      b: string the topic
      c: string `TBW102`; needed, with `d`, to create an unknown topic from this pattern
      d: int32 the number of queues of such a topic; at most that of the pattern, 8
      e: int32 the queue; -1 lets the broker choose
      f: int32 the [system flag](messages.md#the-system-flag); 0 for a plain message
      g: int64 the present time, which becomes `bornTimestamp`
      h: int32 any number of the application, which becomes `flag`
      i: string the [properties](messages.md#properties)
      j: int32 `reconsumeTimes`; 0 for a new message
      k: boolean `unitMode`; send false
      l: int32 `maxReconsumeTimes`; a message to a retry topic becomes a dead letter if `j` is higher
      m: boolean whether the body is a [batch](messages.md#a-batch)
  311:
    name: GET_UNIT_TOPIC_LIST
    does: Returns the topics with `topicSysFlag & 1`.
  312:
    name: GET_HAS_UNIT_SUB_TOPIC_LIST
    does: Returns the topics with `topicSysFlag & 2`.
  313:
    name: GET_HAS_UNIT_SUB_UNUNIT_TOPIC_LIST
    does: Returns the topics whose `topicSysFlag & 3` is 2.
  314:
    name: CLONE_GROUP_OFFSET
    does: Copies a group's offsets in one topic to another group.
    fields: srcGroup destGroup topic offline?
    meanings:
      srcGroup: string the group to copy from
      destGroup: string the group to copy to
      offline: boolean true copies even if the members of `srcGroup` subscribe only to other topics
  315:
    name: VIEW_BROKER_STATS_DATA
    does: Returns a counter for the last minute, hour and day.
    fields: statsName statsKey
    meanings:
      statsName: string the counter, such as `TOPIC_PUT_NUMS` or `GROUP_GET_NUMS`
      statsKey: string a topic, or `TOPIC@GROUP`
  316:
    name: CLEAN_UNUSED_TOPIC
    does: Deletes the files of queues whose topic no longer exists.
  317:
    name: GET_BROKER_CONSUME_STATS
    does: Returns in `consumeStatsList` what request 208 returns, for all groups, and their whole lag in `totalDiff`.
    fields: isOrder
    meanings:
      isOrder: boolean true counts only ordered topics
  318:
    name: UPDATE_NAMESRV_CONFIG
    does: Changes settings of the NameServer. The body has lines `NAME=VALUE`.
  319:
    name: GET_NAMESRV_CONFIG
    does: Returns the NameServer's settings. The answer's body has lines `NAME=VALUE`.
  320:
    name: SEND_BATCH_MESSAGE
    does: Stores a [batch](messages.md#a-batch); `m` is true. The answer's `msgId` has all ids, separated by commas. It has the fields of [request 310](#request-310).
    like: 310
  321:
    name: QUERY_CONSUME_QUEUE
    does: Returns entries of a queue's index, each with a position (`physicOffset`), a size (`physicSize`) and the hash code of a tag.
    fields: topic queueId index count
    meanings:
      index: int64 the first offset
      count: int32 the maximum number of entries
  322:
    name: QUERY_DATA_VERSION
    does: Asks whether the NameServer has the `dataVersion` in the body, and renews the registration.
    fields: clusterName brokerName brokerAddr brokerId
    answer: changed
    meanings:
      changed: boolean true if the broker must register again
  324:
    name: SEND_REPLY_MESSAGE
    does: Does the same as request 325. It has the fields of [request 10](#request-10).
    like: 10
  325:
    name: SEND_REPLY_MESSAGE_V2
    does: Passes a [reply](cases/reply.md) on to the client that its property `REPLY_TO_CLIENT` names, and stores it. It has the fields of [request 310](#request-310).
    like: 310
  326:
    name: PUSH_REPLY_MESSAGE_TO_CLIENT
    does: Hands a reply to a client, which answers with code 0. The body is that of the reply.
    fields: producerGroup topic defaultTopic defaultTopicQueueNums queueId sysFlag bornTimestamp flag properties reconsumeTimes unitMode bornHost storeHost storeTimestamp
    meanings:
      bornHost: string the `HOST:PORT` of the client that replies
      storeHost: string the broker's `HOST:PORT`
      storeTimestamp: int64 the present time at the broker
  327:
    name: ADD_WRITE_PERM_OF_BROKER
    does: Undoes request 205.
    fields: brokerName
    answer: addTopicCount
    example: nameserver/wipe
    meanings:
      addTopicCount: int32 the number of topics
  328:
    name: GET_ALL_PRODUCER_INFO
    does: Returns the connections of all producer groups.
  329:
    name: DELETE_EXPIRED_COMMITLOG
    does: Starts to delete the expired files of the commit log.
  343:
    name: QUERY_TOPICS_BY_CONSUMER
    does: Returns the topics that a group consumes.
    fields: group
  345:
    name: QUERY_SUBSCRIPTION_BY_CONSUMER
    does: Returns a group's subscription to a topic.
    fields: group topic
  351:
    name: GET_TOPIC_CONFIG
    does: Returns the settings of a topic.
    fields: topic
  352:
    name: GET_SUBSCRIPTIONGROUP_CONFIG
    does: Returns the settings of a group. It creates an unknown group if the broker allows that.
    fields: group
  361:
    name: LITE_PULL_MESSAGE
    does: Reads a queue like request 11. Apache's broker serves it with other threads. It has the fields of [request 11](#request-11).
    like: 11
  370:
    name: RECALL_MESSAGE
    does: Cancels a message that waits for its [timer](sequences.md#delays).
    fields: topic recallHandle producerGroup?
    answer: msgId MSG_REGION
    meanings:
      msgId: *unique
  400:
    name: QUERY_ASSIGNMENT
    does: Returns a member's share of a topic's queues, and whether to pull or pop them. `strategyName` is `AVG` or `AVG_BY_CIRCLE`.
  401:
    name: SET_MESSAGE_REQUEST_MODE
    does: Sets the `mode` that request 400 returns, `PULL` or `POP`. With `popShareQueueNum` N, a member also pops the queues of the next N members; with 0, all queues.
  901:
    name: GET_BROKER_MEMBER_GROUP
    does: Returns the addresses of the brokers with one name.
    fields: clusterName brokerName
  904:
    name: BROKER_HEARTBEAT
    does: Renews the registration of a broker.
    fields: clusterName brokerName brokerAddr
  200050:
    name: POP_MESSAGE
    does: "[Takes messages and hides them](sequences.md#pops). The answer's body has [stored messages](messages.md#a-stored-message)."
    fields: consumerGroup topic queueId maxMsgNums invisibleTime pollTime? bornTime? initMode? exp? expType? order? attemptId?
    answer: popTime invisibleTime reviveQid restNum startOffsetInfo msgOffsetInfo orderCountInfo?
    example: pop/pop-hidden
    meanings:
      queueId: int32 the queue; -1 for all queues of this broker
      pollTime: int64 the longest wait for a message, counted from `bornTime`; 0 for none
      bornTime: int64 the client's time; 0 or absent for the broker's time. If the broker's clock is over 500 ms past `bornTime` + `pollTime`, it answers 210 at once. The cases send a later time, to allow for a busy machine.
      initMode: int32 where a new group starts; 0 at the oldest message; 1 at the newest, unless offset 0 is still in memory
      exp: *expression
      expType: *type
      order: boolean true for an [ordered pop](sequences.md#ordered-pops)
      attemptId: string a unique text for each ordered pop; the same if the pop is repeated
      restNum: int64 an estimate of the number of messages that are left
      startOffsetInfo: string the first offset that was read in each queue, for the [receipt](sequences.md#the-receipt)
      msgOffsetInfo: string the offsets of the messages, by queue
      orderCountInfo: string the numbers of earlier deliveries of an ordered pop
  200051:
    name: ACK_MESSAGE
    does: Acknowledges a popped message.
    fields: consumerGroup topic queueId offset extraInfo
    meanings: &popped
      topic: string the topic, or its retry topic if the receipt says so
  200053:
    name: CHANGE_MESSAGE_INVISIBLETIME
    does: Hides a popped message for another duration, and replaces its receipt.
    fields: consumerGroup topic queueId offset extraInfo invisibleTime
    answer: popTime invisibleTime reviveQid
    example: pop/invisible
    meanings: *popped
  200151:
    name: BATCH_ACK_MESSAGE
    does: >-
      Acknowledges several popped messages. `acks` has an entry for each pop and queue. `c` is the group, and `t` the original topic.
      `so`, `pt`, `it`, `rq`, `r` and `q` are the values 1 to 5 and 7 of the [receipt](sequences.md#the-receipt).
      `c`, `t`, `r` and `b` are strings, and the others numbers; the broker also reads quoted numbers. `brokerName` is from the route.
      `b` is a bit set in Base64. For the offset `so` + N, set `1 << N % 8` in byte `N / 8`.
    example: pop/ack-several
