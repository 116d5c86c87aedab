summary: A half message with a delay is held back like any delayed message, which overwrites its real topic, so no commit delivers it.
promise: The message of a committed transaction reaches its topic, also if it has a delay.
anomalies: [committed-missing, never-delivered, never-asked]
from: [rocketmq#1540, rocketmq#527, rocketmq#9924]
code:
  edits:
    - file: org/ordeal/broker/send/SendHandler.java
      find: |
        int sysFlag = sysFlag(header, topic);
      replace: |
        int sysFlag = sysFlag(header, topic);
        var delayLevel = properties.get(MessageProperties.DELAY);
    - file: org/ordeal/broker/send/SendHandler.java
      find: |
        sysFlag &= ~TRANSACTION_BITS;
      replace: |
        sysFlag &= ~TRANSACTION_BITS;
        if (delayLevel != null) {
          properties.put(MessageProperties.DELAY, delayLevel);
        }
        var heldBack = delayed.divert(target, targetQueue, properties);
        if (heldBack != null) {
          org.ordeal.mutants.Reached.mark();
          target = heldBack.topic();
          targetQueue = heldBack.queueId();
        }
  proof: org.ordeal.broker.HeldBackMessagesTest#shouldCommitAHalfMessageThatHasADelayLevel
