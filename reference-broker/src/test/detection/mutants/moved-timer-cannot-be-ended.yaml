summary: A recall or an acknowledgement looks only at the first record of its timer, so it is confirmed without effect once the timer has been moved to the end of its queue.
promise: A message that was recalled or acknowledged in time is not delivered.
anomalies: [redelivered, unexpected]
from: [rocketmq#7991]
code:
  edits:
    - file: org/ordeal/broker/delay/TimedDelivery.java
      find: |
        && cancellation.meant.test(message)
      replace: |
        && cancellation.meant.test(message)
        && isFirstRecord(cancellation, message)
    - file: org/ordeal/broker/delay/TimedDelivery.java
      find: |
        private void endAll() {
      replace: |
        private boolean isFirstRecord(Cancellation cancellation, StoredMessage message) throws BadRequestException {
          for (var each : replica.messagesByKey(Replica.TIMER_TOPIC, cancellation.id, 64, 0, Long.MAX_VALUE)) {
            if (StoredMessage.queueOffset(each) < message.queueOffset()
                && StoredMessage.decode(each).properties().equals(message.properties())) {
              org.ordeal.mutants.Reached.mark();
              return false;
            }
          }
          return true;
        }
        private void endAll() {
  proof: org.ordeal.broker.delay.TimedDeliveryTest#shouldMoveAMessageThatHoldsTheProgressBack
