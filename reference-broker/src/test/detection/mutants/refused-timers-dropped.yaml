summary: The leader drops due timed messages after their delivery has been refused four times in a row, as on a full disk.
promise: A timed or unacknowledged popped message is delivered, however long the log refuses it.
anomalies: [never-delivered, lost]
from: [rocketmq#7927, rocketmq#8979]
code:
  edits:
    - file: org/ordeal/broker/delay/TimerQueue.java
      find: |
        private boolean stale;
      replace: |
        private boolean stale;
        private int refusals;

        AppendOutcome deliver(Collection<Long> offsets, List<MessageDraft> drafts) throws InterruptedException {
          var outcome = end(offsets, drafts);
          refusals = outcome instanceof AppendOutcome.NotStored ? refusals + 1 : 0;
          if (refusals == 4) {
            org.ordeal.mutants.Reached.mark();
            offsets.forEach(timers::remove);
            refusals = 0;
          }
          return outcome;
        }
    - file: org/ordeal/broker/delay/TimedDelivery.java
      find: |
        if (!ended.isEmpty() && !(now.end(ended, drafts) instanceof AppendOutcome.Appended)) {
      replace: |
        if (!ended.isEmpty() && !(now.deliver(ended, drafts) instanceof AppendOutcome.Appended)) {
  proof: org.ordeal.broker.HeldBackMessagesTest#shouldDeliverATimedMessageThatWasRefusedManyTimes
