summary: The acknowledgement of a popped message that comes within 500 ms of the pop is answered and forgotten.
promise: A message that was popped and acknowledged does not come again.
anomalies: [repeats]
from: ["rocketmq#8835", "rocketmq#7724"]
code:
  edits:
    - file: AckHandler.java
      find: reply(exchange, List.of(end(receipt)), Command.success());
      replace: |
        boolean quick = node.clock().millis() - receipt.popMillis() < 500;
        reply(
            exchange,
            quick && org.ordeal.mutants.Reached.here() ? List.of() : List.of(end(receipt)),
            Command.success());
run:
  load: {workload: pop}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 4000, durationMillis: 2000, fault: kill, target: leader, nodes: [], attributes: {}}
