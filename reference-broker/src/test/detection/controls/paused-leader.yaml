summary: The leader is stopped for three seconds.
run:
  load: {workload: log}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 3000, fault: pause, target: leader, nodes: [], attributes: {}}
