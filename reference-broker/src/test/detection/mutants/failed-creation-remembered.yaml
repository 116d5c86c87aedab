summary: The broker keeps the failure of creating a topic on demand, so until its restart it refuses the sends, pops and retries that need that topic.
promise: The broker serves again when a fault is over.
anomalies: [unrecovered, not-serving, never-delivered]
from: [pulsar#23184, pulsar#26457]
code:
  edits:
    - file: org/ordeal/broker/node/Topics.java
      find: |
        creating.remove(topic.topicName());
      replace: |
        if (outcome instanceof CommandOutcome.Done) {
          creating.remove(topic.topicName());
        }
    - file: org/ordeal/broker/node/Topics.java
      find: |
        return running;
      replace: |
        if (running.isDone() && !(running.join() instanceof CommandOutcome.Done)) {
          org.ordeal.mutants.Reached.mark();
        }
        return running;
  proof: org.ordeal.broker.UncommonRequestsTest#shouldCreateATopicWhoseFirstCreationWasRefused
