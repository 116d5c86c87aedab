summary: The broker stores only the first 64 bytes of every body.
promise: A consumer gets the body that the producer sent.
anomalies: [unexpected]
code:
  edits:
    - file: org/ordeal/broker/SendHandler.java
      find: checkBody(body, header); stamp(properties);
      replace: |
        checkBody(body, header);
        if (body.length > 64) {
          org.ordeal.mutants.Reached.mark();
          body = java.util.Arrays.copyOf(body, 64);
        }
        stamp(properties);
run:
  cluster: {topology: single}
  load: {workload: durability, rate: 100, shape: {messageBytes: 10000}}
  faults:
    schedule:
      seed: 1
      durationMillis: 8000
      faults:
        - {atMillis: 3000, durationMillis: 1000, fault: kill, target: leader, nodes: [], attributes: {}}
