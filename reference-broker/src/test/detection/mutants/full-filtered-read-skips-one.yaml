summary: A read by tag whose answer is full moves the next offset past the matching message that did not fit.
promise: A subscription to a tag gets every message with this tag, also from a backlog.
anomalies: [skipped-by-tag, poll-skip, never-delivered]
from: [nats-server#6932]
code:
  edits:
    - file: org/ordeal/replication/state/MessageReader.java
      find: |
        if (full) {
      replace: |
        if (full) {
          if (!filter.equals(Replica.TagFilter.ALL)) {
            org.ordeal.mutants.Reached.mark();
            next++;
          }
  proof: org.ordeal.broker.ConsumerRequestsTest#shouldGoOnAtTheMatchingMessageThatDidNotFit
