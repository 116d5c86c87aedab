summary: The leader is separated from the others.
run:
  load: {workload: log}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 5000, fault: partition, target: leader, nodes: [], attributes: {}}
