summary: The leader is killed.
run:
  load: {workload: durability}
  faults:
    schedule:
      seed: 1
      durationMillis: 12000
      faults:
        - {atMillis: 3000, durationMillis: 3000, fault: kill, target: leader, nodes: [], attributes: {}}
