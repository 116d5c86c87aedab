title: The life cycle of topics and groups
demands: |
  A topic has read queues, write queues, a permission (4 to read, 2 to write, 1 as a pattern for new topics) and attributes. A group has settings, such as the number of attempts.

  - When the creation of a topic is answered, every NameServer knows its route.
  - To create an existing topic changes it. To reduce it without loss, reduce the write queues first, and the read queues after they have been consumed.
  - A topic is deleted in its brokers (request 215) and then in every NameServer (216), which would keep the route otherwise. Created again, it is empty.
  - System topics cannot be created or deleted.
  - A group is created by an operator, or by the first heartbeat or pull if `autoCreateSubscriptionGroup` allows this.
cases:
  route-at-once:
    shows: The route of a topic is there when its creation is answered.
    steps:
    - topic: {read: 4, write: 4}
    - route
    - topic: {name: $topic-2}
    - route: {topic: $topic-2}
    - topic: {name: $topic-3}
    - route: {topic: $topic-3}
    - topic: {name: $topic-4}
    - route: {topic: $topic-4}
    - topic: {name: $topic-5}
    - route: {topic: $topic-5}
    expect: [0, {code: 0, readQueueNums: 4, writeQueueNums: 4, perm: 6, '"0"': $address}, 0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, '"0"': $address}, 0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, '"0"': $address}, 0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, '"0"': $address}, 0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, '"0"': $address}]
  show:
    shows: A topic is shown as it was created.
    given: [{topic: {read: 8, write: 4, perm: 4}}]
    steps:
    - showTopic
    expect: [{code: 0, readQueueNums: 8, writeQueueNums: 4, perm: 4}]
  show-unknown:
    shows: An unknown topic is not shown.
    steps:
    - showTopic
    expect: [17]
  change:
    shows: A topic is changed by creating it again.
    given: [{topic: {read: 4, write: 4}}]
    steps:
    - topic: {read: 2, write: 2}
    - showTopic
    # The route of Apache RocketMQ may show the old numbers for a moment.
    - route: {}
      until: {"body.queueDatas[0].writeQueueNums": "2"}
    expect: [0, {code: 0, readQueueNums: 2, writeQueueNums: 2, perm: 6}, {code: 0, readQueueNums: 2, writeQueueNums: 2, perm: 6, '"0"': $address}]
  queues:
    shows: A topic may have @value queues.
    each: [-1, 0, 1, 1000]
    steps:
    - topic: {read: "@value", write: "@value"}
    - showTopic
    expect:
      "-1": [0, {code: 0, readQueueNums: -1, writeQueueNums: -1, perm: 6}]
      "0": [0, {code: 0, readQueueNums: 0, writeQueueNums: 0, perm: 6}]
      "1": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6}]
      "1000": [0, {code: 0, readQueueNums: 1000, writeQueueNums: 1000, perm: 6}]
  permission:
    shows: A topic may have the permission @value.
    each: [0, 1, 2, 4, 7, 9]
    steps:
    - topic: {perm: "@value"}
    - showTopic
    - route
    expect:
      "0": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 0}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 0, '"0"': $address}]
      "1": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 1}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 1, '"0"': $address}]
      "2": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 2}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 2, '"0"': $address}]
      "4": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 4}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 4, '"0"': $address}]
      "7": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 7}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 7, '"0"': $address}]
      "9": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 9}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 9, '"0"': $address}]
  name:
    shows: A topic name has 1 to 127 letters, digits and the signs %, |, _ and -, and is not the name of a system topic.
    each:
    - {name: blank, topic: "a b"}
    - {name: at-sign, topic: "a@b"}
    - {name: empty, topic: ""}
    - {name: unicode, topic: "schön"}
    - {name: percent, topic: "$topic%x"}
    - {name: 127-characters, topic: {size: 127}}
    - {name: 128-characters, topic: {size: 128}}
    - {name: 300-characters, topic: {size: 300}}
    - {name: system, topic: SCHEDULE_TOPIC_XXXX}
    - {name: default, topic: TBW102}
    steps:
    - topic: {name: "@topic"}
    expect:
      "blank; at-sign; empty; unicode; 128-characters; 300-characters; system; default": [29]
      "percent; 127-characters": [0]
  attribute:
    shows: Known attributes are set with `+name=value`. Anything else is refused, and creates no topic.
    each:
    - {name: fifo, text: +message.type=FIFO}
    - {name: delay, text: +message.type=DELAY}
    - {name: transaction, text: +message.type=TRANSACTION}
    - {name: normal, text: +message.type=NORMAL}
    - {name: unknown-type, text: +message.type=XX}
    - {name: unknown, text: +nosuch=1}
    - {name: no-sign, text: message.type=FIFO}
    - {name: removed, text: -message.type}
    - {name: two, text: "+message.type=FIFO,+cleanup.policy=DELETE"}
    - {name: no-value, text: +message.type}
    steps:
    - topic: {attributes: "@text"}
    - showTopic
    expect:
      "fifo; two": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, type: FIFO}]
      "delay": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, type: DELAY}]
      "transaction": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, type: TRANSACTION}]
      "normal": [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, type: NORMAL}]
      "unknown-type; unknown; no-sign; removed; no-value": [1, 17]
  field-missing:
    shows: A topic needs its name, numbers of queues, permission and filter type. The other fields are optional.
    each: [topic, defaultTopic, readQueueNums, writeQueueNums, perm, topicFilterType, topicSysFlag, order]
    steps:
    - topic: {"@value": null}
    expect:
      "topic; readQueueNums; writeQueueNums; perm; topicFilterType": [1]
      "defaultTopic; topicSysFlag; order": [0]
  order:
    shows: An ordered topic is shown as such.
    steps:
    - topic: {order: true}
    - showTopic
    - route
    expect: [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, order: true}, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6, '"0"': $address}]
  list:
    shows: Several topics are created with one request.
    steps:
    - topicList
    - showTopic
    expect: [0, {code: 0, readQueueNums: 1, writeQueueNums: 1, perm: 6}]
  delete:
    shows: A deleted topic has no settings.
    given: [topic, send]
    steps:
    - deleteTopic
    - showTopic
    expect: [0, 17]
  delete-route:
    shows: A topic that is deleted in the broker and then in the NameServer has no route.
    given: [topic, send]
    steps:
    - deleteTopic
    - forgetTopic
    - route
    expect: [0, 0, 17]
  reduced:
    shows: A queue beyond the write queues leaves the route for writes, but still takes and serves messages.
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 1}}]
    steps:
    - topic: {read: 2, write: 1}
    - send: {queue: 1}
    - pull: {queue: 1}
    - route: {}
      until: {"body.queueDatas[0].writeQueueNums": "1"}
    expect: [0, {code: 0, queueOffset: 1}, {code: 0, messages: 2}, {code: 0, readQueueNums: 2, writeQueueNums: 1, perm: 6, '"0"': $address}]
  delete-unknown:
    shows: An unknown topic may be deleted.
    steps:
    - deleteTopic
    expect: [0]
  delete-system:
    shows: The system topic @value cannot be deleted.
    each: [SCHEDULE_TOPIC_XXXX, TBW102, ""]
    steps:
    - deleteTopic: {topic: "@value"}
    expect: [29]
  deleted-and-created:
    shows: A topic that was deleted and created again is empty.
    given: [topic, send, send, deleteTopic]
    steps:
    - topic
    - maxOffset
    - send
    expect: [0, {code: 0, offset: 0}, {code: 0, queueOffset: 0}]
  offsets-of-a-deleted-topic:
    shows: Offsets are deleted with their topic.
    given: [topic, group, send, {commit: {}}, deleteTopic]
    steps:
    - offset
    expect: [22]
  statistics:
    shows: The queues of a topic and their offsets are told.
    given: [{topic: {read: 2, write: 2}}, send]
    steps:
    - topicStats
    expect: [{code: 0, minOffset: [0, 0], maxOffset: [1, 0]}]
  statistics-unknown:
    shows: An unknown topic has no statistics.
    steps:
    - topicStats
    expect: [17]
  all:
    shows: The settings of all topics are told.
    given: [topic]
    steps:
    - allTopics: {}
      about: $topic
    expect: [{code: 0, topicName: $topic}]
  system-topics:
    shows: The broker tells its system topics.
    steps:
    - systemTopics
    expect: [0]
  group:
    shows: A new group has these settings.
    steps:
    - group
    - showGroup
    expect: [0, {code: 0, consumeEnable: true, retryMaxTimes: 16, retryQueueNums: 1}]
  group-all-settings:
    shows: A group is shown as it was created.
    steps:
    - group: {body: {groupName: $group, consumeEnable: false, consumeFromMinEnable: false, consumeBroadcastEnable: false, consumeMessageOrderly: true, retryQueueNums: 2, retryMaxTimes: 3, brokerId: 0, whichBrokerWhenConsumeSlowly: 1, notifyConsumerIdsChangedEnable: false}}
    - showGroup
    expect: [0, {code: 0, consumeEnable: false, retryMaxTimes: 3, retryQueueNums: 2}]
  group-retry-topic:
    shows: A new group has no retry topic before its first heartbeat.
    given: [group]
    steps:
    - showTopic: {topic: $retry}
    expect: [17]
  group-unknown:
    shows: A request to show an unknown group creates the group with the default settings.
    given: [topic]
    steps:
    - showGroup
    - commit
    expect: [{code: 0, consumeEnable: true, retryMaxTimes: 16, retryQueueNums: 1}, 0]
  group-name:
    shows: A group name has 1 to 120 letters, digits and the signs %, |, _ and -.
    each:
    - {name: blank, text: "a b"}
    - {name: empty, text: ""}
    - {name: 120-characters, text: {size: 120}}
    - {name: 121-characters, text: {size: 121}}
    steps:
    - group: {body: {groupName: "@text"}}
    expect:
      "blank; empty; 121-characters": [29]
      "120-characters": [0]
  group-no-name:
    shows: A group needs a name.
    steps:
    - group: {body: {}}
    expect: [29]
  group-no-body:
    shows: A request to create a group succeeds without a body.
    steps:
    - group: {body: ""}
    expect: [0]
  group-list:
    shows: Several groups are created with one request.
    steps:
    - groupList
    - {allGroups: {}, about: $group, only: [groupName]}
    expect: [0, {code: 0, groupName: $group}]
  group-deleted:
    shows: A deleted group has no offsets.
    given: [topic, group, send, {commit: {}}]
    steps:
    - deleteGroup
    - offset: {setZeroIfNotFound: false}
    expect: [0, 22]
  group-deleted-offsets-kept:
    shows: Without `cleanOffset`, the offsets of a group survive its deletion.
    given: [topic, group, send, {commit: {}}]
    steps:
    - deleteGroup: {cleanOffset: false}
    - offset
    expect: [0, {code: 0, offset: 1}]
  group-delete-unknown:
    shows: An unknown group may be deleted.
    steps:
    - deleteGroup
    expect: [0]
  all-groups:
    shows: The settings of all groups are told.
    given: [group]
    steps:
    - allGroups: {}
      about: $group
    expect: [{code: 0, groupName: $group}]
  groups-of-a-topic:
    shows: The groups that consume a topic are told.
    given: [topic, group, send, {commit: {}}]
    steps:
    - groupsOfTopic
    expect: [{code: 0, groupList: $group}]
  groups-of-an-unknown-topic:
    shows: Nobody consumes an unknown topic.
    steps:
    - groupsOfTopic
    expect: [{code: 0, groupList: []}]
  topics-of-a-group:
    shows: The topics that a group consumes are told.
    given: [topic, group, send, {commit: {}}]
    steps:
    - topicsOfGroup
    expect: [{code: 0, topicList: $topic}]
  topics-of-an-unknown-group:
    shows: An unknown group consumes nothing.
    steps:
    - topicsOfGroup
    expect: [{code: 0, topicList: []}]
  created-again-all-queues:
    shows: A topic that is created again has only new messages, and no offsets, in any queue.
    given: [{topic: {read: 2, write: 2}}, group, {sendBatch: {queue: 1}}, {commit: {queue: 1, offset: 2}}, {pull: {queue: 1}}, deleteTopic]
    steps:
    - topic: {read: 2, write: 2}
    - send: {queue: 1, body: new}
    - pull: {queue: 1}
      only: [body, queueOffset, minOffset, maxOffset]
    - offset: {queue: 1, setZeroIfNotFound: false}
    expect: [0, {code: 0, queueOffset: 0}, {code: 0, messages: 1, body: new, queueOffset: 0, minOffset: 0, maxOffset: 1}, 22]
  reduced-and-enlarged:
    shows: A queue that is removed and added again has its messages and offsets.
    given: [{topic: {read: 2, write: 2}}, group, {sendBatch: {queue: 1}}, {commit: {queue: 1}}, topic]
    steps:
    - topic: {read: 3, write: 3}
    - send: {queue: 1}
    - send: {queue: 2}
    - pull: {queue: 1}
      only: [body]
    - offset: {queue: 1}
    expect: [0, {code: 0, queueOffset: 3}, {code: 0, queueOffset: 0}, {code: 0, messages: 4, body: [one, two, three, message]}, {code: 0, offset: 1}]
  change-keeps-attributes:
    shows: A change of a topic keeps the attributes that it does not name.
    given: [{topic: {attributes: +message.type=FIFO}}]
    steps:
    - topic: {read: 2, write: 2}
    - showTopic
    expect: [0, {code: 0, readQueueNums: 2, writeQueueNums: 2, perm: 6, type: FIFO}]
  cleaning:
    shows: The requests that clean the store keep what has not expired.
    given: [topic, send]
    steps:
    - cleanQueues
    - cleanTopics
    - cleanLog
    - {pull: {}, only: [body]}
    expect: [0, 0, 0, {code: 0, messages: 1, body: message}]
  without-queues:
    shows: A topic without queues takes and serves no message.
    given: [{topic: {read: 0, write: 0}}, group]
    steps:
    - {send: {}, only: []}
    - {send: {queue: -1}, only: []}
    - {pull: {}, only: []}
    expect: [29, 1, 29]
