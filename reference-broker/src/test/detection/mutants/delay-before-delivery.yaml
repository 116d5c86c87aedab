summary: The leader commits the progress of delayed messages before it delivers them.
promise: A delayed message is delivered after its delay.
anomalies: [never-delivered]
from: [rocketmq#7577]
code:
  edits:
    - file: DelayedDelivery.java
      find: |
        if (!drafts.isEmpty() && !append(drafts)) {
          return;
        }
        progress[queue] = next;
      replace: |
        org.ordeal.mutants.Reached.mark();
        progress[queue] = next;
        replica.commitOffsets(List.of(new ConsumerOffset(GROUP, Topics.SCHEDULE, queue, next))).join();
        if (!drafts.isEmpty()) {
          append(drafts);
        }
  proof: org.ordeal.broker.HeldBackMessagesTest#shouldCommitTheProgressOfDelayedMessagesAfterTheirDelivery
scenario:
  workload: delay
  seconds: 18
  faults:
    # The progress reaches the followers, and what it stands for is still on its way.
    - {fault: "latency:leader@latency_ms=150@jitter_ms=20", at: 3000, lasts: 3500}
    - {fault: "partition:leader", at: 4500, lasts: 2500}
    - {fault: "latency:leader@latency_ms=150@jitter_ms=20", at: 10000, lasts: 3500}
    - {fault: "partition:leader", at: 11500, lasts: 2500}
