summary: The broker stores only the first 64 bytes of every body.
promise: A consumer gets the body that the producer sent.
anomalies: [unexpected]
code:
  edits:
    - file: org/ordeal/broker/SendHandler.java
      find: checkBody(body, header.sysFlag()); stamp(properties);
      replace: |
        checkBody(body, header.sysFlag());
        if (body.length > 64) {
          org.ordeal.mutants.Reached.mark();
          body = java.util.Arrays.copyOf(body, 64);
        }
        stamp(properties);
  proof: org.ordeal.broker.NothingLeftBehindTest#shouldServeTheWholeBody
scenario:
  workload: durability
  topology: single
  seconds: 8
  rate: 100
  messageBytes: 10000
  faults:
    - {fault: "kill:leader", at: 3000, lasts: 1000}
