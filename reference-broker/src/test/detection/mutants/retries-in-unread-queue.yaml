summary: Retries are spread over as many queues as the group's settings name, though its retry topic was made with fewer, so nobody reads some of them.
promise: A message that a consumer gives back comes again.
anomalies: [never-delivered]
from: [rocketmq#3953]
code:
  edits:
    - file: org/ordeal/broker/send/SendBackHandler.java
      find: |
        int queueId = ThreadLocalRandom.current().nextInt(queues);
      replace: |
        var owner = target.startsWith(Topics.RETRY_PREFIX) ? node.groups().find(target.substring(Topics.RETRY_PREFIX.length())) : null;
        int queueId = ThreadLocalRandom.current().nextInt(owner == null ? queues : Math.max(queues, owner.retryQueues()));
        if (queueId >= queues) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.LikeApacheTest#shouldPutRetriesWhereConsumersReadThoughRetryQueueNumsWasRaised
