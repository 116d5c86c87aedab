summary: The common properties of a batch follow those of each message without a separator, which changes its last property, usually the tag.
promise: A subscription to a tag gets every message that was sent with this tag.
anomalies: [never-delivered, poll-skip, unexpected]
from: [rocketmq#3476]
code:
  edits:
    - file: SendHandler.java
      find: var properties = MessageProperties.decode(each.properties());
      replace: |
        var shared = new TreeMap<>(common);
        shared.remove(MessageProperties.UNIQ_KEY);
        // trim() also removes the last separator, which is a control character.
        var own = each.properties().trim();
        if (!own.isEmpty()) {
          org.ordeal.mutants.Reached.mark();
        }
        var properties = MessageProperties.decode(own + MessageProperties.encode(shared));
  proof: org.ordeal.broker.NothingLeftBehindTest#shouldKeepThePropertiesOfAMessageInABatch
