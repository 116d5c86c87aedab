summary: The clock of the leader is three seconds ahead.
run:
  load: {workload: log}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 5000, fault: clock, target: leader, nodes: [], attributes: {offset_ms: "3000"}}
