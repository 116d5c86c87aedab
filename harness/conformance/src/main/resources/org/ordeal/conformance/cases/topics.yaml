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
  show:
    shows: A topic is shown as it was created.
    given: [{topic: {read: 8, write: 4, perm: 4}}]
    steps:
    - showTopic
  show-unknown:
    shows: An unknown topic is not shown.
    steps:
    - showTopic
  change:
    shows: A topic is changed by creating it again.
    given: [{topic: {read: 4, write: 4}}]
    steps:
    - topic: {read: 2, write: 2}
    - showTopic
    # The route of Apache RocketMQ may show the old numbers for a moment.
    - route: {}
      until: {"body.queueDatas[0].writeQueueNums": "2"}
  queues:
    shows: A topic may have @value queues.
    each: [-1, 0, 1, 1000]
    steps:
    - topic: {read: "@value", write: "@value"}
    - showTopic
  permission:
    shows: A topic may have the permission @value.
    each: [0, 1, 2, 4, 7, 9]
    steps:
    - topic: {perm: "@value"}
    - showTopic
    - route
  name:
    shows: The name "@topic" is valid or not.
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
  attribute:
    shows: The attributes "@text" are valid or not.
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
  field-missing:
    shows: A topic needs the field @value, or does without it.
    each: [topic, defaultTopic, readQueueNums, writeQueueNums, perm, topicFilterType, topicSysFlag, order]
    steps:
    - topic: {"@value": null}
  order:
    shows: An ordered topic is shown as such.
    steps:
    - topic: {order: true}
    - showTopic
    - route
  list:
    shows: Several topics are created with one request.
    steps:
    - topicList
    - showTopic
  delete:
    shows: A deleted topic has no settings.
    given: [topic, send]
    steps:
    - deleteTopic
    - showTopic
  delete-route:
    shows: A topic that is deleted in the broker and then in the NameServer has no route.
    given: [topic, send]
    steps:
    - deleteTopic
    - forgetTopic
    - route
  reduced:
    shows: Messages in queues that can be read but no longer written are still there.
    given: [{topic: {read: 2, write: 2}}, group, {send: {queue: 1}}]
    steps:
    - topic: {read: 2, write: 1}
    - send: {queue: 1}
    - pull: {queue: 1}
    - route: {}
      until: {"body.queueDatas[0].writeQueueNums": "1"}
  delete-unknown:
    shows: An unknown topic may be deleted.
    steps:
    - deleteTopic
  delete-system:
    shows: The system topic @value cannot be deleted.
    each: [SCHEDULE_TOPIC_XXXX, TBW102, ""]
    steps:
    - deleteTopic: {topic: "@value"}
  deleted-and-created:
    shows: A topic that was deleted and created again is empty.
    given: [topic, send, send, deleteTopic]
    steps:
    - topic
    - maxOffset
    - send
  offsets-of-a-deleted-topic:
    shows: A group's offsets in a deleted topic.
    given: [topic, group, send, {commit: {}}, deleteTopic]
    steps:
    - offset
  statistics:
    shows: The queues of a topic and their offsets are told.
    given: [{topic: {read: 2, write: 2}}, send]
    steps:
    - topicStats
  statistics-unknown:
    shows: An unknown topic has no statistics.
    steps:
    - topicStats
  all:
    shows: The settings of all topics are told.
    given: [topic]
    steps:
    - allTopics: {}
      about: $topic
  system-topics:
    shows: The broker tells its system topics.
    steps:
    - systemTopics
  group:
    shows: A new group has these settings.
    steps:
    - group
    - showGroup
  group-all-settings:
    shows: A group is shown as it was created.
    steps:
    - group: {body: {groupName: $group, consumeEnable: false, consumeFromMinEnable: false, consumeBroadcastEnable: false, consumeMessageOrderly: true, retryQueueNums: 2, retryMaxTimes: 3, brokerId: 0, whichBrokerWhenConsumeSlowly: 1, notifyConsumerIdsChangedEnable: false}}
    - showGroup
  group-retry-topic:
    shows: Whether the retry topic of a new group is there before its first heartbeat.
    given: [group]
    steps:
    - showTopic: {topic: $retry}
  group-unknown:
    shows: An unknown group is shown with the settings that it would get, or not at all.
    steps:
    - showGroup
  group-name:
    shows: The group name "@text" is valid or not.
    each:
    - {name: blank, text: "a b"}
    - {name: empty, text: ""}
    - {name: 255-characters, text: {size: 255}}
    - {name: 256-characters, text: {size: 256}}
    steps:
    - group: {body: {groupName: "@text"}}
  group-no-name:
    shows: A group needs a name.
    steps:
    - group: {body: {}}
  group-no-body:
    shows: The creation of a group needs a body.
    steps:
    - group: {body: ""}
  group-list:
    shows: Several groups are created with one request.
    steps:
    - groupList
    - showGroup
  group-deleted:
    shows: A deleted group has no offsets.
    given: [topic, group, send, {commit: {}}]
    steps:
    - deleteGroup
    - offset
  group-deleted-offsets-kept:
    shows: A group's offsets may survive its deletion.
    given: [topic, group, send, {commit: {}}]
    steps:
    - deleteGroup: {cleanOffset: false}
    - offset
  group-delete-unknown:
    shows: An unknown group may be deleted.
    steps:
    - deleteGroup
  all-groups:
    shows: The settings of all groups are told.
    given: [group]
    steps:
    - allGroups: {}
      about: $group
  groups-of-a-topic:
    shows: The groups that consume a topic are told.
    given: [topic, group, send, {commit: {}}]
    steps:
    - groupsOfTopic
  groups-of-an-unknown-topic:
    shows: Nobody consumes an unknown topic.
    steps:
    - groupsOfTopic
  topics-of-a-group:
    shows: The topics that a group consumes are told.
    given: [topic, group, send, {commit: {}}]
    steps:
    - topicsOfGroup
  topics-of-an-unknown-group:
    shows: An unknown group consumes nothing.
    steps:
    - topicsOfGroup
  created-again-all-queues:
    shows: A topic that is created again has only new messages, and no offsets, in any queue.
    given: [{topic: {read: 2, write: 2}}, group, {sendBatch: {queue: 1}}, {commit: {queue: 1, offset: 2}}, {pull: {queue: 1}}, deleteTopic]
    steps:
    - topic: {read: 2, write: 2}
    - send: {queue: 1, body: new}
    - pull: {queue: 1}
      only: [body, queueOffset, minOffset, maxOffset]
    - offset: {queue: 1, setZeroIfNotFound: false}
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
  change-keeps-attributes:
    shows: A change of a topic keeps the attributes that it does not name.
    given: [{topic: {attributes: +message.type=FIFO}}]
    steps:
    - topic: {read: 2, write: 2}
    - showTopic
