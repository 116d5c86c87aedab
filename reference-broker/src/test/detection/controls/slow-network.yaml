summary: All traffic of the leader is delayed by 100 ms.
run:
  load: {workload: log}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 5000, fault: latency, target: leader, nodes: [], attributes: {latency_ms: "100", jitter_ms: "20"}}
