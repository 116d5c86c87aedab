summary: A broker registers the number of queues to write as the number to read, so when a topic shrinks, consumers leave the queues that they should drain.
promise: The messages of every readable queue reach their consumers.
anomalies: [never-delivered, vanished]
from: [rocketmq#7951, rocketmq-dashboard#3309]
code:
  edits:
    - file: org/ordeal/broker/Registrar.java
      find: |
        table.set(name, json);
      replace: |
        if (topic.readQueueNums() != topic.writeQueueNums()) {
          org.ordeal.mutants.Reached.mark();
        }
        json.put("readQueueNums", topic.writeQueueNums());
        table.set(name, json);
  proof: org.ordeal.broker.UncommonRequestsTest#shouldKeepQueuesInTheRouteThatAreOnlyRead
