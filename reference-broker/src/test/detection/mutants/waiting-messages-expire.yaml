summary: Old segments are deleted although they hold delayed or half messages that still wait for their delivery.
promise: A message that the broker holds back does not expire before it is delivered.
anomalies: [never-delivered, lost, committed-missing, never-asked]
from: [rocketmq#9006, pulsar#21898]
code:
  edits:
    - file: org/ordeal/replication/state/Housekeeping.java
      find: |
        var deletable = deletable(closed, now, storage, diskUsed, heldBack);
      replace: |
        var deletable = deletable(closed, now, storage, diskUsed, Long.MAX_VALUE);
        if (deletable.size() > deletable(closed, now, storage, diskUsed, heldBack).size()) {
          org.ordeal.mutants.Reached.mark();
        }
  proof: org.ordeal.replication.RetentionTest#shouldLetAMessageThatIsHeldBackExpireOnlyWhenItIsDone
