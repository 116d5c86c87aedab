summary: The deletion of a topic leaves its consumer offsets, so groups skip the first messages of a new topic of that name.
promise: A group gets all messages of a topic that was deleted and created again.
anomalies: [never-delivered, poll-skip, resurrected]
from: [rocketmq#4774, kop#530]
code:
  edits:
    - file: ReplicatedTables.java
      find: offsets.keySet().removeIf(key -> key.topic.equals(topic));
      replace: |
        if (offsets.keySet().stream().anyMatch(key -> key.topic.equals(topic))) {
          org.ordeal.mutants.Reached.mark();
        }
        offsets.keySet().removeIf(key -> key.group.equals(topic));
  proof: org.ordeal.broker.ConsumerPositionTest#shouldForgetTheOffsetsOfADeletedTopic
