summary: Every sync takes 300 ms longer.
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 5000, fault: slow-fsync, target: all, nodes: [], attributes: {latency_ms: "300"}}
