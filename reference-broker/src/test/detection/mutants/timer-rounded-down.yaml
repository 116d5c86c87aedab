summary: A timer fires at the beginning of its second instead of at the end, so timed messages come, and popped ones come back, up to a second early.
promise: No message is delivered before its time.
anomalies: [early-delivery, redelivered]
from: [pulsar#10169, pulsar#16068]
code:
  edits:
    - file: org/ordeal/broker/delay/TimerQueue.java
      find: |
        timers.add(TimedDelivery.dueMillis(out));
      replace: |
        timers.add(out);
    - file: org/ordeal/broker/delay/TimerQueue.java
      find: |
        return timers.takeDue(node.clock().millis(), MAX_MESSAGES);
      replace: |
        long now = node.clock().millis();
        var due = timers.takeDue(now, MAX_MESSAGES);
        if (due.stream().anyMatch(timer -> TimedDelivery.dueMillis(timer.dueMillis()) > now)) {
          org.ordeal.mutants.Reached.mark();
        }
        return due;
  proof: org.ordeal.broker.PopTest#shouldGiveAgainWhatIsNotAcknowledgedAndNothingElse
