summary: A broker that takes over knows only those offsets of consumer groups that were committed to itself.
promise: The committed offset of a group survives a fail-over.
anomalies: [group-offset-regression]
from: ["alibaba/rocketmq#28"]
code:
  edits:
    - file: OffsetHandler.java
      find: void queryConsumer(Exchange exchange) throws BadRequestException {
      replace: |
        private static final java.util.Set<Object> told = java.util.concurrent.ConcurrentHashMap.newKeySet();

        void queryConsumer(Exchange exchange) throws BadRequestException {
    - file: OffsetHandler.java
      find: long offset = node.replica().consumerOffset(group, topic, queueId);
      replace: |
        long offset = node.replica().consumerOffset(group, topic, queueId);
        if (offset >= 0 && !told.contains(java.util.List.of(group, topic, queueId))) {
          org.ordeal.mutants.Reached.mark();
          offset = -1;
        }
    - file: OffsetHandler.java
      find: var committed = new ConsumerOffset(group, topic, queueId, offset);
      replace: |
        var committed = new ConsumerOffset(group, topic, queueId, offset);
        told.add(java.util.List.of(group, topic, queueId));
run:
  load: {workload: queue}
  faults:
    schedule:
      seed: 1
      durationMillis: 24000
      faults:
        - {atMillis: 16000, durationMillis: 3000, fault: kill, target: leader, nodes: [], attributes: {}}
