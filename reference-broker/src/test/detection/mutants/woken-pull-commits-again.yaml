summary: A held pull commits the offset that it came with once more when it wakes, which undoes a later commit or reset.
promise: The offset of a group is the one that was set last.
anomalies: [group-offset-regression, not-linearizable, redelivered]
from: [rocketmq#10087]
code:
  edits:
    - file: org/ordeal/broker/consume/PullHandler.java
      find: |
        check(node, pull.group(), pull.topic(), pull.queueId());
      replace: |
        check(node, pull.group(), pull.topic(), pull.queueId());
        var asked = pull.exchange().fields();
        long carried = asked.large("commitOffset", -1);
        if ((asked.number("sysFlag") & COMMIT_OFFSET) != 0 && carried >= 0 && node.leads()
            && carried != node.replica().consumerOffset(pull.group(), pull.topic(), pull.queueId())) {
          org.ordeal.mutants.Reached.mark();
          var _ = node.commits().commit(new ConsumerOffset(pull.group(), pull.topic(), pull.queueId(), carried));
        }
  proof: org.ordeal.broker.UncommonRequestsTest#shouldKeepAnOffsetThatWasCommittedWhileAPullWasHeld
