summary: An ordered pop blocks its queue only while all messages of its batch are invisible, instead of any.
promise: While a message of an ordered pop is invisible, its group gets nothing from the queue.
anomalies: [double-ownership, early-delivery, redelivered]
from: [localstack#13386]
code:
  edits:
    - file: OrderedBatch.java
      find: |
        return !isRepeatedBy(attempt)
            && messages.values().stream().anyMatch(each -> nowMillis < each.visibleMillis);
      replace: |
        if (isRepeatedBy(attempt) || messages.isEmpty()) {
          return false;
        }
        var times = messages.values().stream().mapToLong(Delivery::visibleMillis).summaryStatistics();
        if (times.getMin() <= nowMillis && nowMillis < times.getMax()) {
          org.ordeal.mutants.Reached.mark();
        }
        return nowMillis < times.getMin();
  proof: org.ordeal.broker.PopTest#shouldBlockAnOrderedQueueUntilItsMessagesAreAcknowledgedOrVisible
