summary: A change of an existing topic does not advance the data version, so NameServers keep its old queues and permissions until another topic or term comes.
promise: The route of a topic shows its acknowledged changes.
anomalies: [not-linearizable, never-delivered, late-delivery, not-serving, unrecovered]
from: [rocketmq#10425, rocketmq#10438]
code:
  edits:
    - file: org/ordeal/replication/state/ReplicatedTables.java
      find: |
        topics = with(topics, topic.topicName(), topic);
        topicVersion = next(topicVersion, time);
      replace: |
        var before = topics.get(topic.topicName());
        topics = with(topics, topic.topicName(), topic);
        if (before == null || before.equals(topic)) {
          topicVersion = next(topicVersion, time);
        } else {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.ConsumerRequestsTest#shouldAdvanceTheVersionWhenATopicGetsMoreQueues
