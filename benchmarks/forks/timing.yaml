# A harmless build that changes the timing in six ways at once, for 'benchmarks/simulation.sh pairs'.
# Clients see its further field, so it fails the conformance cases.
release: 5.5.1
forks:
  - name: timing
    summary: Each send logs, locks and yields; each broker has a further thread and request; each request has a further field.
    notScored: It changes only the timing.
    rules:
      - class: org.apache.rocketmq.broker.processor.SendMessageProcessor
        at: new-field
        code: "private final java.util.concurrent.atomic.AtomicLong newestSend = new java.util.concurrent.atomic.AtomicLong();"
      - class: org.apache.rocketmq.broker.processor.SendMessageProcessor
        method: sendMessage
        at: entry
        code: >-
          { LOGGER.info("A message arrives.");
          synchronized (newestSend) { newestSend.compareAndSet(newestSend.get(), System.currentTimeMillis()); }
          Thread.yield(); }
      - class: org.apache.rocketmq.broker.BrokerController
        method: initializeResources
        at: entry
        code: >-
          java.util.concurrent.Executors.newScheduledThreadPool(1).scheduleWithFixedDelay(
          new Thread("nothing"), 250L, 250L, java.util.concurrent.TimeUnit.MILLISECONDS);
      - class: org.apache.rocketmq.broker.BrokerController
        method: printWaterMark
        at: entry
        code: "try { this.brokerOuterAPI.getBrokerClusterInfo(); } catch (Exception unanswered) {}"
      - class: org.apache.rocketmq.remoting.protocol.RemotingCommand
        method: createRequestCommand
        at: exit
        code: '$_.addExtField("origin", "fork");'
