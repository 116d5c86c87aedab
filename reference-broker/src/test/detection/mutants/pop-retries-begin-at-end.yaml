summary: A pop group that begins at the end of its topic also begins at the end of its retry topic, and skips the first messages that come back.
promise: A popped message that is not acknowledged is delivered again.
anomalies: [never-delivered]
from: [rocketmq#8402, rocketmq#8404]
code:
  edits:
    - file: org/ordeal/broker/consume/PopHandler.java
      find: |
        return pop.initMode() == FROM_FIRST || min == 0 || !queue.topic().equals(pop.topic())
      replace: |
        long last = replica.maxOffset(queue.topic(), queue.queueId()) - 1;
        if (pop.initMode() != FROM_FIRST && !queue.topic().equals(pop.topic()) && last > min) {
          org.ordeal.mutants.Reached.mark();
          return last;
        }
        return pop.initMode() == FROM_FIRST || min == 0 || !queue.topic().equals(pop.topic())
  proof: org.ordeal.broker.PopTest#shouldGiveAllRetriesToAGroupThatBeginsAtTheEnd
