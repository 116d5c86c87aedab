summary: The broker keeps filtering by the old tags of a group that changes its subscription while it has a consumer online.
promise: A group gets the messages of the tags that it has subscribed last.
anomalies: [skipped-by-tag, never-delivered]
from: [rocketmq-client-go#720, rocketmq#6679, rocketmq#92]
code:
  edits:
    - file: org/ordeal/broker/node/Clients.java
      find: |
        var old = entry.subscriptions.get(each.topic());
      replace: |
        var old = entry.subscriptions.get(each.topic());
        if (old != null && old.version() <= each.version() && !old.expression().equals(each.expression())) {
          org.ordeal.mutants.Reached.mark();
          each = new Subscription(each.topic(), old.expression(), old.type(), each.version());
        }
  proof: org.ordeal.broker.ConsumerRequestsTest#shouldTakeTheTagsOfANewerSubscription
