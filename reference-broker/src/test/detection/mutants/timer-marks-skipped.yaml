summary: The progress of timers passes the marks of messages that ended behind one that still waits, so the next leader delivers them.
promise: A message with an exact time is delivered once, also after a restart or a change of leader.
anomalies: [duplicate, redelivered]
from: [rocketmq#3473, rocketmq#11156]
code:
  edits:
    - file: TimerQueue.java
      find: if (ended > committed()) {
      replace: |
        if (ended > committed() && marksNeeded != marksRead) {
          org.ordeal.mutants.Reached.mark();
        }
        if (ended > committed()) {
    - file: TimerQueue.java
      find: new ConsumerOffset(GROUP, ENDED, 0, marksNeeded)
      replace: new ConsumerOffset(GROUP, ENDED, 0, marksRead)
  proof: org.ordeal.broker.delay.TimedDeliveryTest#shouldNotRepeatAMessageThatOvertookAnother
