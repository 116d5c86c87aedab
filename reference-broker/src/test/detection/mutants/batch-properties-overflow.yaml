summary: The length of the properties is not checked for the messages of a batch, so with what the broker adds it can overflow, and every member halts at that entry.
promise: No message of a producer stops the cluster.
anomalies: [unrecovered, not-serving, unreadable]
from: [rocketmq#3786, rocketmq#3788]
code:
  edits:
    - file: org/ordeal/broker/send/SendHandler.java
      find: |
        each.body(),
        encode(properties)));
      replace: |
        each.body(),
        MessageProperties.encode(properties)));
    - file: org/ordeal/replication/state/MessageCodec.java
      find: |
        check(draft, topics[i], properties[i]);
      replace: |
        check(draft, topics[i], drafts.size() > 1 ? new byte[0] : properties[i]);
        if (properties[i].length > MessageDraft.MAX_PROPERTIES_BYTES) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.broker.UncommonRequestsTest#shouldRefuseABatchWhosePropertiesBecomeTooLong
