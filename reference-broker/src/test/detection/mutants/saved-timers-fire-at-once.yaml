summary: The files of a queue keep only 32 bits of the field that holds the time of a timer, so after a restart or a change of leader all timers that a checkpoint has saved fire at once.
promise: No message is delivered before its time.
anomalies: [early-delivery, redelivered]
from: [pulsar#22716]
code:
  edits:
    - file: ConsumeQueue.java
      find: |-
        encode(bytes, waiting.first + i, waiting.positions[i], waiting.sizes[i], waiting.tags[i]);
      replace: |
        encode(bytes, waiting.first + i, waiting.positions[i], waiting.sizes[i], (int) waiting.tags[i]);
    - file: TimerQueue.java
      find: |-
        return timers.takeDue(node.clock().millis(), MAX_MESSAGES);
      replace: |
        var due = timers.takeDue(node.clock().millis(), MAX_MESSAGES);
        if (due.stream().anyMatch(timer -> timer.dueMillis() <= TimedDelivery.dueMillis(Integer.MAX_VALUE))) {
          org.ordeal.mutants.Reached.mark();
        }
        return due;
  proof: org.ordeal.broker.DeliveryRulesTest#shouldKeepTheTimeOfAMessageOverARestart
